"""Edits of the manifest that `init` wrote. They work on the text, so that the rest of the file stays as it is."""

import re

RELOAD, PARAMETER, ROLLING_UPDATE = "HAProxy reload", "parameter", "rolling update"
# For each change: the line that opens a mapping, the key to set in that mapping, and the key's value.
EDITS = {
    RELOAD: ("haproxy:", "maxConnections", "{}"),
    PARAMETER: ("      parameters:", "log_min_duration_statement", "{}"),
    ROLLING_UPDATE: ("postgres:", "environment", '{{ FAULT_DRILL: "{}" }}'),
}
MARK = re.compile(r"  # fault drill, edit (\d+)")


def changed(text: str, change: str) -> str:
    """The manifest with a value that it has not had before, so that the apply always has something to do."""
    parent, key, value = EDITS[change]
    number = max(map(int, MARK.findall(text)), default=0) + 1
    lines = [line for line in text.split("\n") if not (MARK.search(line) and line.lstrip().startswith(f"{key}:"))]
    if parent not in lines:
        raise ValueError(f"the manifest has no line {parent!r}. Update EDITS to match what init writes")
    indent = " " * (len(parent) - len(parent.lstrip()) + 2)
    lines.insert(lines.index(parent) + 1, f"{indent}{key}: {value.format(2500 + number)}  # fault drill, edit {number}")
    return "\n".join(lines)


def asynchronous(text: str) -> str:
    """The manifest with `synchronous: false`, in place of that key and the lines that are nested in it."""
    text, count = re.subn(r"(?m)^postgres:\n", r"\g<0>  synchronous: false\n", re.sub(r"(?m)^( +)synchronous:.*\n(\1 .*\n)*", "", text))
    if count != 1:
        raise ValueError("the manifest has no line 'postgres:'")
    return text
