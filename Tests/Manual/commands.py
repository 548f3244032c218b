"""docs/commands.md, from the program's help texts."""

import collections
import re


def commands(parent, above=""):
    for command in parent.get("subcommands", []):
        if command.get("shouldDisplay", True) and command["commandName"] != "help":
            yield above + command["commandName"], command
            yield from commands(command, command["commandName"] + " ")


def options(command):
    """Each as its name and its line."""
    for option in command.get("arguments", []):
        names = [("--" if name["kind"] == "long" else "-") + name["name"] for name in option.get("names", [])]
        if not option["shouldDisplay"] or {"--help", "--version"} & set(names):
            continue
        name = ", ".join(names) or option["valueName"].upper()
        value = " " + option["valueName"].upper() if option["kind"] == "option" else ""
        words = " ".join(option.get("abstract", "").split())
        if values := option.get("allValues"):
            words += f" One of: {', '.join(values)}."
        if option["kind"] == "option" and option.get("defaultValue"):
            words += f" Default: {option['defaultValue']}."
        yield name, f"- `{name}{value}`: {words.strip()}".rstrip(": ")


def page(root):
    counts = collections.Counter(option for _, command in commands(root) for option in options(command))
    shared = [option for option, count in counts.items() if count > 5]
    parts = [
        "# Commands and options",
        "<!-- Tests/Manual/draw writes this page from the help texts. -->",
        "`matriarch COMMAND --help` and `man matriarch-COMMAND` say more. Many commands share these:",
        "\n".join(line for _, line in shared)]
    for title, heading in ("Exit codes", "Exit codes:"), ("Variables", "Environment variables"):
        lines = re.search(rf"{heading}.*\n\n((?:  .*\n?)+)", root["discussion"])[1]
        parts += [f"## {title}", re.sub(r"(?m)^", "  ", lines.rstrip())]
    for name, command in commands(root):
        also = ", ".join(f"`{option[0]}`" for option in options(command) if option in shared)
        own = "\n".join(option[1] for option in options(command) if option not in shared)
        parts += [f"## {name}", command["abstract"] + (f" Takes {also}." if also else "")] + ([own] if own else [])
    return "\n\n".join(parts) + "\n"
