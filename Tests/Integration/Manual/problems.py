"""The reference of problem codes: an index, and one page for each topic."""

import re


def anchor(heading):
    return re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-")


def pages(whole):
    """Splits what `matriarch explain --format markdown` prints. Yields paths in docs/reference, and their texts."""
    introduction, *sections = whole.split("\n## ")
    (_, _, by_kind), *topics = [section.partition("\n") for section in sections]
    files = {title: re.sub("-+", "-", anchor(title)) + ".md" for title, _, _ in topics}
    homes = {anchor(name): files[title] for title, _, text in topics for name in re.findall(r"(?m)^### (.*)", text)}

    def relink(text, file):
        """The program's links are relative to docs, or lead to a heading of the whole text."""
        def target(link):
            page, _, name = link[1].partition("#")
            if page:
                return f"]({'../../' if file else '../'}{link[1]})"
            home = homes.get(name)
            return f"]({'' if home == file else f'problems/{home}' if not file else home or '../problems.md'}#{name})"

        return re.sub(r"\]\(([^):]*)\)", target, text)

    listed = "".join(f"- [{title}](problems/{file})\n" for title, file in files.items())
    yield "problems.md", f"{introduction}\n## Topics\n\n{listed}\n## Index by kind\n{relink(by_kind, None)}"
    notice = re.search("<!--.*-->", introduction)[0]
    for title, _, text in topics:
        body = re.sub(r"(?m)^###", "##", relink(text, files[title]))
        yield f"problems/{files[title]}", f"# Problem codes: {title}\n\n{notice}\n\n[All topics](../problems.md)\n{body}"
