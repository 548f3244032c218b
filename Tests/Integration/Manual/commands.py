"""docs/reference/commands.md, from the program's help texts."""

import collections
import re


def commands(parent, above=""):
    for command in parent.get("subcommands", []):
        if command.get("shouldDisplay", True) and command["commandName"] != "help":
            yield above + command["commandName"], command
            yield from commands(command, command["commandName"] + " ")


def options(command):
    """Yields the name and the list item of each option."""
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


def prose(text):
    """A help text as Markdown: its indented lines become code blocks."""
    return re.sub(r"(?m)^(?=  )", "  ", text.strip("\n"))


def anchor(name):
    return f"[`{name}`](#{name.replace(' ', '-')})"


def common_options(root):
    """The options that many commands share, grouped by the commands that accept them."""
    users = collections.defaultdict(list)
    for name, command in commands(root):
        for option in options(command):
            users[option].append(name)
    groups = collections.defaultdict(list)
    for option, names in users.items():
        if len(names) > 5 and option[0] != "--format":
            groups[tuple(names)].append(option)
    return groups


def page(root):
    groups = common_options(root)
    shared = {option for group in groups.values() for option in group}
    parts = [
        "# Commands and options",
        "<!-- Generated from the help texts. Tests/Integration/Manual/draw updates this page. -->",
        "`matriarch COMMAND --help` and `man matriarch-COMMAND` show the same information.",
        "\n".join(["| Command | Description |", "|---|---|"]
                  + [f"| {anchor(name)} | {command['abstract']} |" for name, command in commands(root)]),
        "## Common options"]
    for names, group in groups.items():
        parts += [f"For {', '.join(f'`{name}`' for name in names)}:", "\n".join(line for _, line in group)]
    for title in "Exit codes", "Environment variables":
        parts += [f"## {title}", prose(re.search(rf"{title}.*\n\n((?:  .*\n?)+)", root["discussion"])[1])]
    for name, command in commands(root):
        aliases = "".join(f" Alias: `{' '.join(name.split()[:-1] + [alias])}`." for alias in command.get("aliases", []))
        description, examples = command["discussion"].split("Examples:\n")
        own = "\n".join(option[1] for option in options(command) if option not in shared)
        parts += [f"## {name}", command["abstract"] + aliases, prose(description), own, "Examples:", prose(examples)]
    return "\n\n".join(filter(None, parts)) + "\n"
