import os
import pathlib
import types

DATA = pathlib.Path(os.environ["PGDATA"])


def initialize(create_new, sysid):
    with (DATA.parent / "commits").open("a") as file:
        print(sysid, file=file)
    if os.environ.pop("FAIL_AFTER_COMMIT", None):
        (DATA / "postgresql.auto.conf").write_text("shared_buffers = nonsense\n")
    return True


def get_dcs(settings):
    cluster = types.SimpleNamespace(leader=types.SimpleNamespace(name=settings["name"]))
    return types.SimpleNamespace(get_cluster=lambda: cluster, take_leader=lambda: True, refresh_lease=lambda: False,
                                 initialize=initialize, delete_sync_state=lambda: True)
