"""The parts of `make release-test` and `make drills`. Split a part that takes more than 20 minutes on two cores."""

import dataclasses
import itertools
import os
import pathlib
import re
import shutil
from collections.abc import Iterator


@dataclasses.dataclass(frozen=True)
class Part:
    """A command with a result of its own. `minutes` is the estimate that applies until the part has passed once."""

    name: str
    command: list[str]
    minutes: int
    is_for_release: bool = False
    needs_lab: bool = True
    variables: dict[str, str] = dataclasses.field(default_factory=dict)
    # The part's position among the parts of its suite.
    position: int = 0

    def is_named(self, name: str) -> bool:
        """`BackupTests` also names each part into which that suite is split."""
        return self.name == name or self.name.startswith(name + "-")


@dataclasses.dataclass(frozen=True)
class Tests:
    """Some tests of a lab suite, by their function names. Without names: those that no other part of the suite has.

    `shards` divides the tests' cases among several parts (Tests/Drills/Shard.swift).
    """

    minutes: int
    names: str = ""
    shards: int = 1
    release: bool = False


# A suite that is not listed is one drill. The comments name the bugs that the release's parts have found.
SUITES = {
    "ApplicationTests": [Tests(14)],
    "BackupPageTests": [Tests(14)],
    "BackupTests": [Tests(15, "anyMoment", shards=6), Tests(13, "killed", shards=3), Tests(12)],
    # After a slow reload, HAProxy routed writes to a replica.
    "EncryptedTests": [Tests(6, "otherAuthority", release=True), Tests(10, "fromPlain killed"), Tests(10)],
    # A member that had lost its data was restarted instead of replaced.
    "EtcdMembersTests": [Tests(5, release=True)],
    # `start` refused after a clean stop, because a member's WAL position could not be read.
    "EveryFeatureTests": [Tests(8, "procedures", release=True), Tests(15)],
    # A replaced leader kept confirming writes on the sessions of an old HAProxy process. Each shard is one seed.
    "FaultDrillTests": [Tests(8, "replacedLeader", release=True), Tests(10, "falseAlarms"), Tests(20, shards=5)],
    "FaultTests": [Tests(14, "kill", shards=2), Tests(13, "server", shards=3), Tests(13)],
    "FirstScreenTests": [Tests(2, release=True)],
    "ComebackTests": [Tests(10)],
    "HarmlessChangesTests": [Tests(10)],
    # After a killed switchover, the pooler released its clients too early.
    "HeldClientsTests": [Tests(8, release=True)],
    "LateAddressTests": [Tests(18)],
    "MigrationTests": [Tests(7, "sessionMode", release=True), Tests(15, "guide"), Tests(14, "faults"),
                       Tests(7, "managedService"), Tests(10)],
    "DiagnosisTests": [Tests(14)],
    "OperateTests": [Tests(6, release=True)],
    "OwnFailoverTests": [Tests(18)],
    # `recover` could not compare a member whose WAL position was unknown.
    "RecoverTests": [Tests(12, release=True)],
    "RegionsTests": [Tests(18, "quiet", shards=6), Tests(17, "changes"), Tests(17)],
    "RenewalTests": [Tests(14, shards=2)],
    "RevertDrillTests": [Tests(14)],
    "EnvironmentsDrillTests": [Tests(18)],
    "SitesDrillTests": [Tests(18, "switches"), Tests(18, "kills"), Tests(18, "changes"), Tests(12)],
    "MonitoringDrillTests": [Tests(14)],
    "SecretsNowhereTests": [Tests(16, shards=3)],
    "TakeoverPageTests": [Tests(12)],
    "ThreeServerTests": [Tests(18)],
    # The later tests continue with the image that the first one rolls out.
    "UpgradeTests": [Tests(10, "builtImage"), Tests(8, "powerFailureAfterCommit"), Tests(17)],
}
LAB_TEST = ["make", "lab-test"]


def suite_parts(suite: str, variant: str = "", **variables: str) -> Iterator[Part]:
    """The parts that together run each test of a suite once."""
    def pattern(names: list[str]) -> str:
        return rf"{suite}/({'|'.join(names)})\b"

    selections = SUITES.get(suite, [Tests(10)])
    named = [name for tests in selections for name in tests.names.split()]
    positions = itertools.count()
    for tests in selections:
        names = tests.names.split()
        options = [f"SUITE={pattern(names) if names else suite}"] + ([f"SKIP={pattern(named)}"] if named and not names else [])
        # Without MATRIARCH_FAULTS, tests have only a few cases.
        shards = tests.shards if "MATRIARCH_FAULTS" in variables else 1
        for shard in range(1, shards + 1):
            words = [variant, suite, names[0] if names else "rest" if named else "", str(shard) if shards > 1 else ""]
            yield Part("-".join(filter(None, words)), LAB_TEST + options, tests.minutes, tests.release and not variant,
                       variables={**variables, "MATRIARCH_SHARD": f"{shard}/{shards}"}, position=next(positions))


def all_parts() -> list[Part]:
    sources = "".join(path.read_text() for path in pathlib.Path("Tests/Drills").glob("*.swift"))
    parts = [
        Part("test-optimised", ["make", "test-optimised"], 15, is_for_release=True),
        # `start` let a member with older data lead.
        Part("simulation", ["make", "simulate-commit"], 10, is_for_release=True, needs_lab=False),
        # An alias made a man page impossible to index.
        Part("man-pages", ["make", "man-test"], 1, is_for_release=True, needs_lab=False),
        Part("one-upgrade", LAB_TEST + ["SUITE=UpgradeTests/guide"], 7, is_for_release=True),
        Part("six-faults", LAB_TEST + ["SUITE=FaultTests"], 9, is_for_release=True),
    ]
    # `make integration` runs the main job.
    for suite in sorted(set(re.findall(r"\b(?:struct|class|actor) (\w+Tests)\b", sources)) - {"MainJobTests"}):
        parts += suite_parts(suite, MATRIARCH_FAULTS="all")
    for suite in ("MainJobTests", "ThreeServerTests", "MajorVersionTests", "UpgradeTests"):
        parts += suite_parts(suite, "newest", MATRIARCH_LAB_AGE="newest")
    if minio := os.environ.get("MINIO") or shutil.which("minio"):
        for suite in ("BackupTests", "EveryFeatureTests"):
            parts += suite_parts(suite, "minio", MATRIARCH_LAB_MINIO=minio)
    return parts + [
        Part("lab-publish", ["Tests/Lab/test_publish.py"], 1, needs_lab=False),
        Part("published-images", ["scripts/with-lab", "Tests/Lab/published-images"], 3),
        # About half of each estimate below is an optimized build, which is reused until the sources change.
        Part("fuzz-short", ["make", "fuzz-short"], 18, needs_lab=False),
        Part("mutate", ["make", "mutate"], 25, needs_lab=False),
        *(Part(f"package-test-{name}", ["make", "package-test", f"DEBIAN={name}"], 25) for name in ("bookworm", "trixie")),
    ]
