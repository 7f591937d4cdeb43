// SPDX-License-Identifier: Apache-2.0
// Sockets of the C library. Every socket is simulated, so no byte leaves the real process.
#include <netinet/in.h>
#include <sys/ioctl.h>
#include <sys/socket.h>

#include <cerrno>
#include <cstring>

#include "core/base/check.hpp"
#include "tests/torture/machine/replace.hpp"
#include "tests/torture/machine/socket.hpp"

namespace bezant::torture {

namespace {

Socket& socket_at(int number) {
    auto* const socket = dynamic_cast<Socket*>(descriptor_at(number));
    CHECK(socket != nullptr, "a socket is open while it is used");
    return *socket;
}

Endpoint endpoint_of(const sockaddr_in* address) {
    return {ntohl(address->sin_addr.s_addr), ntohs(address->sin_port)};
}

int tell(Endpoint endpoint, sockaddr_in* address, socklen_t* length) {
    if (address == nullptr) return 0;
    *address = {.sin_family = AF_INET,
                .sin_port = htons(endpoint.port),
                .sin_addr = {htonl(endpoint.address)},
                .sin_zero = {}};
    *length = sizeof(*address);
    return 0;
}

/// Tries until a blocking socket has done something.
template <class Attempt>
ssize_t transfer(int number, const Attempt& attempt) {
    step();
    const InMachine in_machine;
    Socket& socket = socket_at(number);
    for (;; wait_on(&socket)) {
        const Result<std::size_t, int> count = attempt(socket);
        if (count) return static_cast<ssize_t>(*count);
        if (count.error() != EAGAIN || !socket.is_blocking) return failed(count.error());
    }
}

}  // namespace

BEZANT_REPLACE(int, socket, (int family, int, int)) {
    if (family != AF_INET) return failed(EAFNOSUPPORT);
    const InMachine in_machine;
    return add_descriptor(std::make_shared<Socket>(this_host()));
}

BEZANT_REPLACE(int, bind, (int number, const sockaddr_in* address, socklen_t)) {
    socket_at(number).local = endpoint_of(address);
    return 0;
}

BEZANT_REPLACE(int, listen, (int number, int)) {
    const InMachine in_machine;
    const auto listening = socket_at(number).listen();
    return listening ? 0 : failed(listening.error());
}

BEZANT_REPLACE(int, accept, (int number, sockaddr_in* address, socklen_t* length)) {
    const InMachine in_machine;
    const auto accepted = socket_at(number).accept();
    if (!accepted) return failed(EAGAIN);
    tell(accepted->remote, address, length);
    return add_descriptor(accepted);
}

BEZANT_REPLACE(int, connect, (int number, const sockaddr_in* address, socklen_t)) {
    const InMachine in_machine;
    socket_at(number).connect(endpoint_of(address));
    return failed(EINPROGRESS);
}

BEZANT_REPLACE(int, getsockname, (int number, sockaddr_in* address, socklen_t* length)) {
    return tell(socket_at(number).local, address, length);
}

BEZANT_REPLACE(int, getpeername, (int number, sockaddr_in* address, socklen_t* length)) {
    const Socket& socket = socket_at(number);
    return socket.is_connected() ? tell(socket.remote, address, length) : failed(ENOTCONN);
}

BEZANT_REPLACE(int, setsockopt, (int, int, int, const void*, socklen_t)) { return 0; }

BEZANT_REPLACE(int, getsockopt, (int number, int level, int name, int* value, socklen_t*)) {
    *value = level == SOL_SOCKET && name == SO_ERROR ? socket_at(number).error() : 0;
    return 0;
}

BEZANT_REPLACE(int, ioctl, (int number, unsigned long request, int* value)) {
    if (descriptor_at(number) == nullptr) return BEZANT_REAL(ioctl)(number, request, value);
    if (request == FIONBIO) socket_at(number).is_blocking = *value == 0;
    if (request == FIONREAD) *value = static_cast<int>(socket_at(number).unread());
    return 0;
}

BEZANT_REPLACE(int, shutdown, (int number, int how)) {
    const InMachine in_machine;
    if (how != SHUT_RD) socket_at(number).end_sending();
    return 0;
}

BEZANT_REPLACE(ssize_t, send, (int number, const char* bytes, std::size_t count, int)) {
    return transfer(number, [&](Socket& socket) { return socket.send({bytes, count}); });
}

BEZANT_REPLACE(ssize_t, recv, (int number, char* room, std::size_t count, int)) {
    return transfer(number, [&](Socket& socket) { return socket.receive({room, count}); });
}

BEZANT_REPLACE(ssize_t, sendmsg, (int number, const msghdr* message, int)) {
    const InMachine in_machine;
    std::string bytes;
    for (const iovec& part : std::span{message->msg_iov, message->msg_iovlen})
        bytes.append(static_cast<const char*>(part.iov_base), part.iov_len);
    return replaced_send(number, bytes.data(), bytes.size(), 0);
}

BEZANT_REPLACE(ssize_t, recvmsg, (int number, msghdr* message, int)) {
    for (const iovec& part : std::span{message->msg_iov, message->msg_iovlen}) {
        if (part.iov_len != 0)
            return replaced_recv(number, static_cast<char*>(part.iov_base), part.iov_len, 0);
    }
    return 0;
}

}  // namespace bezant::torture
