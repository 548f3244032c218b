#define _GNU_SOURCE
#include "listen.h"

#include <errno.h>
#include <netdb.h>
#include <sys/socket.h>
#include <unistd.h>

int matriarch_listen(const char *host, const char *port) {
    struct addrinfo *found, wanted = {.ai_socktype = SOCK_STREAM, .ai_flags = AI_PASSIVE};
    if (getaddrinfo(host, port, &wanted, &found)) return -EADDRNOTAVAIL;
    int yes = 1, result = socket(found->ai_family, SOCK_STREAM | SOCK_CLOEXEC, 0);
    if (result < 0) {
        result = -errno;
    } else if (setsockopt(result, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes) ||
               bind(result, found->ai_addr, found->ai_addrlen) || listen(result, 64)) {
        int code = errno;
        close(result);
        result = -code;
    }
    freeaddrinfo(found);
    return result;
}

int matriarch_accept(int socket) { return accept4(socket, 0, 0, SOCK_CLOEXEC | SOCK_NONBLOCK); }
