#pragma once

/// A socket that listens at that place, or an error number below 0.
int matriarch_listen(const char *host, const char *port);

/// The next connection, on which nothing waits, and which no child gets.
int matriarch_accept(int socket);
