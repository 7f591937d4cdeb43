// SPDX-License-Identifier: Apache-2.0
#include "node/rpc/http/rpc_user.hpp"

#include <fmt/format.h>

#include "core/base/hex.hpp"
#include "core/crypto/hmac_sha256.hpp"
#include "system/http/access.hpp"

namespace bezant::rpc {

RpcUser make_rpc_user(std::string_view name, std::string_view password, ByteView salt) {
    RpcUser user{.name = std::string{name}, .salt = to_hex(salt), .hash = {}};
    user.hash = hmac_sha256(as_bytes(user.salt), as_bytes(password));
    return user;
}

std::string to_text(const RpcUser& user) {
    return fmt::format("{}:{}${}", user.name, user.salt, to_hex(user.hash.view()));
}

std::optional<RpcUser> rpc_user_from_text(std::string_view text) {
    const std::size_t colon = text.find(':');
    const std::size_t dollar = text.rfind('$');
    if (colon == text.npos || colon == 0 || dollar == text.npos || dollar <= colon + 1)
        return std::nullopt;
    const auto hash = fixed_from_hex<Hash256>(text.substr(dollar + 1));
    if (!hash) return std::nullopt;
    return RpcUser{.name = std::string{text.substr(0, colon)},
                   .salt = std::string{text.substr(colon + 1, dollar - colon - 1)},
                   .hash = *hash};
}

bool is_named_by(const RpcUser& user, std::string_view name_and_password) {
    const std::size_t colon = name_and_password.find(':');
    if (colon == name_and_password.npos || name_and_password.substr(0, colon) != user.name)
        return false;
    const Hash256 hash =
        hmac_sha256(as_bytes(user.salt), as_bytes(name_and_password.substr(colon + 1)));
    return system::equal_in_constant_time(to_hex(hash.view()), to_hex(user.hash.view()));
}

}  // namespace bezant::rpc
