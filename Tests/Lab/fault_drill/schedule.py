"""The applies and faults that a seed selects."""

import dataclasses
import enum
import random
from collections.abc import Iterable

from . import manifest


class Victim(enum.Enum):
    LEADER = "the leader"
    REPLICA = "a replica"
    # In quorum mode, that is any replica of the quorum. Without synchronous replication, it is any replica.
    STANDBY = "a synchronous standby"
    # The member to which a switchover has just moved the leader role.
    SUCCESSOR = "the new leader of a switchover"


@dataclasses.dataclass(frozen=True)
class Fault:
    # The `lab fault` commands that start and end it.
    start: str
    end: str
    # With `None`, the seed selects the victim and the duration.
    victim: Victim | None = None
    # How long it lasts at least. With `None`, it lasts until after the failover.
    seconds: int | None = None
    # The project's target in seconds: for the pause in writes or, with `orphans_lock`, for the blocked row.
    target: int | None = None
    # Whether a transaction through the victim's pooler has locked the shared row when the fault starts.
    orphans_lock: bool = False

    @property
    def spares_proxies(self) -> bool:
        """Whether the victim's own HAProxy and pooler can still reach every other member."""
        return self.end not in ("start", "heal")

    @property
    def spares_postgres(self) -> bool:
        """Whether a replaced leader's PostgreSQL could go on confirming writes."""
        return self.end not in ("start", "unhang-recovery")


# With `fast` timing, the key of a silent member expires within this time, and the leader then changes the quorum.
KEY_EXPIRY = 25
FAULTS = {
    "power-cut": Fault("kill", "start"),
    "hung-patroni": Fault("hang-patroni", "unhang-patroni"),
    "crashed-patroni": Fault("crash-patroni", "start-patroni"),
    "partition": Fault("partition", "heal"),
    "leader-power-cut": Fault("kill", "start", Victim.LEADER, target=26),
    "frozen-leader": Fault("freeze-member", "thaw-member", Victim.LEADER, target=26),
    "frozen-postmaster": Fault("freeze-postmaster", "thaw-postgres", Victim.LEADER, KEY_EXPIRY),
    "hung-recovery": Fault("hang-recovery", "unhang-recovery", Victim.LEADER, target=17),
    "reboot": Fault("shut-down", "start", Victim.LEADER, target=5),
    # Patroni may rightly promote nobody until the new leader has recorded its standbys, so no failover is required.
    "cut-after-switchover": Fault("kill", "start", Victim.SUCCESSOR, 40),
    "standby-power-cut": Fault("kill", "start", Victim.STANDBY, KEY_EXPIRY, target=1),
    "frozen-standby": Fault("freeze-member", "thaw-member", Victim.STANDBY, KEY_EXPIRY, target=1),
    "frozen-walreceiver": Fault("freeze-walreceiver", "thaw-postgres", Victim.STANDBY, KEY_EXPIRY, target=1),
    "orphaned-lock": Fault("kill", "start", Victim.REPLICA, 1, target=20, orphans_lock=True),
}
# A rolling update takes as long as a fault, so it is rare.
CHANGE_WEIGHTS = {manifest.RELOAD: 4, manifest.PARAMETER: 2, manifest.ROLLING_UPDATE: 1, None: 3}


@dataclasses.dataclass(frozen=True)
class Round:
    """An optional apply, followed by one fault."""

    change: str | None
    fault: str
    victim: Victim
    # How long the fault lasts. With `None`, it lasts until after the failover.
    seconds: int | None
    # Selects one of the two replicas, where either can be the victim.
    replica: int = 0

    def __str__(self) -> str:
        duration = "until after the failover" if self.seconds is None else f"for {self.seconds} s"
        return f"{self.change or 'no apply'}, then {self.fault} of {self.victim.value} {duration}"

    @property
    def kind(self) -> str:
        """The name under which the summary groups this round."""
        if FAULTS[self.fault].victim:
            return self.fault
        return f"{self.fault} of {self.victim.value}" + ("" if self.seconds is None else ", brief")


def rounds(seed: int, count: int, faults: Iterable[str], with_applies: bool = True) -> list[Round]:
    """The rounds of a seed. A larger count only appends rounds, and each fault occurs once before any repeats."""
    chance = random.Random(seed)
    names, remaining, result = sorted(set(faults)), [], []
    while len(result) < count:
        remaining = remaining or chance.sample(names, len(names))
        if not result:
            # After a reload, the old HAProxy process keeps its sessions, but no longer checks who the leader is.
            failovers = [name for name in remaining if FAULTS[name].seconds is None]
            name, change, kind = (failovers or remaining)[0], manifest.RELOAD, 0.0
        else:
            name, kind = remaining[0], chance.random()
            change = chance.choices(list(CHANGE_WEIGHTS), list(CHANGE_WEIGHTS.values()))[0]
        remaining.remove(name)
        victim, seconds = FAULTS[name].victim, FAULTS[name].seconds
        if victim is None:
            victim = Victim.LEADER if kind < 0.8 else Victim.REPLICA
            # The leader's lock expires after 18 to 30 s, so these faults end before, during or after the failover.
            seconds = None if kind < 0.6 else chance.randint(5, 40)
        result.append(Round(change if with_applies else None, name, victim, seconds, chance.randrange(2)))
    return result
