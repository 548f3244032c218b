"""Prints tables, and summarizes the measured times for each kind of fault. This module judges nothing."""

import dataclasses
import statistics
from collections.abc import Iterable, Mapping

from .schedule import FAULTS, Round

COLUMNS = {"Fault": 36, "Runs": 4, "Pause: least": 12, "median": 7, "most": 7, "Row blocked: most": 17, "Target": 16}


@dataclasses.dataclass(frozen=True)
class Measurement:
    """The times of one round, in seconds."""

    round: Round
    # The longest pause of any client whose own proxy survived.
    pause: float
    # The longest time in which nobody could update the shared row.
    blocked: float


def table_row(columns: Mapping[str, int], *cells: object) -> str:
    return "| " + " | ".join(str(cell).ljust(width) for cell, width in zip(cells, columns.values(), strict=True)) + " |"


def table_head(columns: Mapping[str, int]) -> list[str]:
    return [table_row(columns, *columns), table_row(columns, *("-" * width for width in columns.values()))]


def summary(measurements: Iterable[Measurement]) -> list[str]:
    kinds: dict[str, list[Measurement]] = {}
    for measurement in measurements:
        kinds.setdefault(measurement.round.kind, []).append(measurement)
    lines = table_head(COLUMNS)
    for kind, runs in sorted(kinds.items()):
        fault, pauses = FAULTS[runs[0].round.fault], [run.pause for run in runs]
        times = (min(pauses), statistics.median(pauses), max(pauses), max(run.blocked for run in runs))
        target = "" if fault.target is None else f"{'row' if fault.orphans_lock else 'pause'}: {fault.target} s"
        lines.append(table_row(COLUMNS, kind, len(runs), *(f"{time:.1f} s" for time in times), target))
    return lines
