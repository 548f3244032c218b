"""A logical replication consumer that answers keepalives as Supabase's Realtime does: with the position plus one.

It uses libpq directly, because psycopg2 would answer with the exact position.
"""

import ctypes
import struct

LIBPQ = ctypes.CDLL("libpq.so.5")
LIBPQ.PQconnectdb.restype = LIBPQ.PQexec.restype = ctypes.c_void_p


def stream(address, slot):
    """Creates a temporary slot, and returns when the connection ends."""
    connection = ctypes.c_void_p(LIBPQ.PQconnectdb(
        f"{address} replication=database connect_timeout=5 application_name=realtime_replication_connection".encode()))
    for command in (f"CREATE_REPLICATION_SLOT {slot} TEMPORARY LOGICAL pgoutput NOEXPORT_SNAPSHOT",
                    f"START_REPLICATION SLOT {slot} LOGICAL 0/0 (proto_version '1', publication_names 'supabase_realtime')"):
        LIBPQ.PQclear(ctypes.c_void_p(LIBPQ.PQexec(connection, command.encode())))
    buffer = ctypes.c_void_p()
    while (size := LIBPQ.PQgetCopyData(connection, ctypes.byref(buffer), 0)) > 0:
        message = ctypes.string_at(buffer, size)
        LIBPQ.PQfreemem(buffer)
        if message.startswith(b"k"):
            position = struct.unpack_from("!Q", message, 1)[0] + 1
            reply = struct.pack("!cQQQQ?", b"r", position, position, position, 0, False)
            LIBPQ.PQputCopyData(connection, reply, len(reply))
            LIBPQ.PQflush(connection)
    LIBPQ.PQfinish(connection)
