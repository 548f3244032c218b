"""Pictures as SVG, which is text: a review shows what has changed."""

import html
import re

COLOURS = {31: "#ff7b72", 32: "#56d364", 33: "#e3b341", 34: "#79c0ff", 35: "#d2a8ff", 36: "#56d4dd"}
LETTER, LINE, MARGIN = 8.4, 19, 16


def frame(width, lines, parts):
    height = lines * LINE + 2 * MARGIN
    return "\n".join([
        f'<svg xmlns="http://www.w3.org/2000/svg" width="{width:.0f}" height="{height}" viewBox="0 0 {width:.0f} {height}"'
        ' font-family="DejaVu Sans Mono, Menlo, Consolas, monospace" font-size="14" fill="#e6edf3">',
        '<rect width="100%" height="100%" rx="6" fill="#161b22"/>', *parts, "</svg>\n"])


def text(x, line, content):
    return f'<text x="{x:.0f}" y="{MARGIN + line * LINE + 14}" xml:space="preserve">{content}</text>'


def terminal(output):
    """What a program wrote, with its colours."""
    parts, widest, style = [], 0, {}
    lines = output.rstrip().split("\n")
    for number, line in enumerate(lines):
        pieces, spans = re.split(r"\x1b\[([\d;]*)m", line), ""
        for index, piece in enumerate(pieces):
            for code in map(int, (piece or "0").split(";")) if index % 2 else ():
                style = {} if code == 0 else style | {
                    1: {"font-weight": "bold"}, 2: {"opacity": ".65"}}.get(code, {"fill": COLOURS.get(code, "#e6edf3")})
            if piece and not index % 2:
                attributes = "".join(f' {name}="{value}"' for name, value in style.items())
                spans += f"<tspan{attributes}>{html.escape(piece)}</tspan>" if style else html.escape(piece)
        widest = max(widest, len("".join(pieces[::2])))
        parts += [text(MARGIN, number, spans)] if spans else []
    return frame(widest * LETTER + 3 * MARGIN, len(lines), parts)


def timeline(update):
    """A bar for each step, and the writer's pauses in red."""
    assert update["rows"] and update["pauses"], "Tests/Integration/Manual/record-update records a real one"
    rows = [(title, start, end, COLOURS[34]) for title, start, end in update["steps"]]
    rows += [("writes pause", start, end, COLOURS[31]) for start, end in update["pauses"]]
    left, scale = MARGIN + (max(len(row[0]) for row in rows) + 2) * LETTER, 380 / update["seconds"]
    parts = [text(MARGIN, 0, f'{update["seconds"]:.0f} s in all. Rows written: {update["rows"]}, lost: {update["lost"]}')]
    for line, (title, start, end, colour) in enumerate(rows, 2):
        parts += [
            text(MARGIN, line, html.escape(title)),
            f'<rect x="{left + start * scale:.0f}" y="{MARGIN + line * LINE + 3}" width="{max(2, (end - start) * scale):.0f}"'
            f' height="13" fill="{colour}"/>',
            text(left + end * scale + 8, line, f"{end - start:.1f} s")]
    return frame(left + 380 + 5 * MARGIN, len(rows) + 2, parts)
