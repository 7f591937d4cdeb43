// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "core/base/bytes.hpp"
#include "core/crypto/hash.hpp"

namespace bezant::rpc {

/// A user who may call the node with a password. Only a salted hash of the password is kept, so the
/// configuration of a node holds no secret. The text form NAME:SALT$HASH is that of bitcoind's
/// `rpcauth`, and so is the hash: HMAC-SHA256 with the text of the salt as the key. It is computed
/// quickly, so the password must be too long to be guessed.
struct RpcUser {
    std::string name;  ///< without a colon
    std::string salt;
    Hash256 hash;

    friend bool operator==(const RpcUser&, const RpcUser&) = default;
};

/// Makes a user from a name and a password. `salt` must be random.
[[nodiscard]] RpcUser make_rpc_user(std::string_view name, std::string_view password,
                                    ByteView salt);

/// Returns the user as NAME:SALT$HASH.
[[nodiscard]] std::string to_text(const RpcUser& user);
/// Reads a user in the form NAME:SALT$HASH.
[[nodiscard]] std::optional<RpcUser> rpc_user_from_text(std::string_view text);

/// Whether this is the user's name and password, written NAME:PASSWORD. The time does not reveal
/// how much of the password was right.
[[nodiscard]] bool is_named_by(const RpcUser& user, std::string_view name_and_password);

}  // namespace bezant::rpc
