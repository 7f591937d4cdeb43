// SPDX-License-Identifier: Apache-2.0
#include "cli/class/rooms/parcel.hpp"

#include <sys/socket.h>

#include <array>
#include <cstring>

namespace bezant::cli {

namespace {

/// A message of sendmsg and recvmsg with room for one descriptor (SCM_RIGHTS in unix(7)).
struct Envelope {
    explicit Envelope(std::string& text) : part{.iov_base = text.data(), .iov_len = text.size()} {
        message.msg_iov = &part;
        message.msg_iovlen = 1;
        message.msg_control = control.data();
        message.msg_controllen = control.size();
    }
    Envelope(const Envelope&) = delete;
    Envelope& operator=(const Envelope&) = delete;
    ~Envelope() = default;

    iovec part;
    alignas(cmsghdr) std::array<char, CMSG_SPACE(sizeof(int))> control{};
    msghdr message{};
};

}  // namespace

bool send_parcel(int channel, std::string_view text, int socket) {
    if (text.size() > parcel_bytes_max) return false;
    std::string copy{text};
    Envelope envelope{copy};
    cmsghdr* const rights = CMSG_FIRSTHDR(&envelope.message);
    if (rights == nullptr) return false;
    rights->cmsg_level = SOL_SOCKET;
    rights->cmsg_type = SCM_RIGHTS;
    rights->cmsg_len = CMSG_LEN(sizeof socket);
    std::memcpy(CMSG_DATA(rights), &socket, sizeof socket);
    return sendmsg(channel, &envelope.message, MSG_DONTWAIT | MSG_NOSIGNAL) > 0;
}

std::optional<Parcel> receive_parcel(int channel) {
    Parcel parcel{.text = std::string(parcel_bytes_max, ' ')};
    Envelope envelope{parcel.text};
    const ssize_t bytes = recvmsg(channel, &envelope.message, 0);
    if (bytes <= 0) return std::nullopt;
    if (const cmsghdr* const rights = CMSG_FIRSTHDR(&envelope.message))
        std::memcpy(&parcel.socket, CMSG_DATA(rights), sizeof parcel.socket);
    parcel.text.resize(static_cast<std::size_t>(bytes));
    return parcel;
}

}  // namespace bezant::cli
