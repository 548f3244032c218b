#!/usr/bin/python3 -IS
"""The `matriarch` of staged cases: runs the program, and records it if the program dies by a signal.

A shell or a pipeline hides such a death behind the status of a later command. twin.py installs this script as
bin/matriarch in its directory, which also has the link `program` and the record `crashes`.
"""

import os
import signal
import sys

FORWARDED = {signal.SIGHUP, signal.SIGINT, signal.SIGQUIT, signal.SIGTERM}


def original_environment():
    """Python may have added LC_CTYPE to os.environ."""
    with open("/proc/self/environ", "rb") as file:
        return dict(entry.split(b"=", 1) for entry in file.read().split(b"\0") if b"=" in entry)


def run(program, arguments):
    """Returns the program's exit status, or the negative number of the signal that ended it."""
    awaited = FORWARDED | {signal.SIGCHLD}
    mask = signal.pthread_sigmask(signal.SIG_BLOCK, awaited)
    child = os.posix_spawn(program, arguments, original_environment(), setsigmask=mask,
                           setsigdef=(signal.SIGPIPE, signal.SIGXFSZ))
    # Only the program may keep its pipes open.
    os.closerange(0, 256)
    while True:
        received = signal.sigwait(awaited)
        if received in FORWARDED:
            os.kill(child, received)
        elif (ended := os.waitpid(child, os.WNOHANG))[0]:
            return os.waitstatus_to_exitcode(ended[1])


def main():
    directory = os.path.dirname(os.path.dirname(os.path.abspath(__file__)))
    arguments = ["matriarch", *sys.argv[1:]]
    status = run(f"{directory}/program", arguments)
    if status < 0:
        with open(f"{directory}/crashes", "a", encoding="utf-8") as record:
            record.write(f"{signal.Signals(-status).name} ended {' '.join(arguments)!a}\n")
    os._exit(128 - status if status < 0 else status)


main()
