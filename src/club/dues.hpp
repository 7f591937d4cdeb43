// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "club/run.hpp"
#include "wallet/books/order_ids.hpp"
#include "wallet/books/user_wallet.hpp"

namespace bezant {

// Which members of a list still need a request. The note of a request is the only record of that.

/// The note of all dues that an order charges. A page translates it.
inline constexpr const char* dues_note = "Dues";

/// A row of a list of members who are to pay.
struct Due {
    std::string where;  ///< file and line, for messages
    std::string member;
    Amount amount;
};

/// A request that the wallet has.
struct KnownRequest {
    std::string note;
    Amount amount;
    std::int64_t time = 0;  ///< when it was made, in seconds since 1970
    bool has_money = false;
};

/// Returns the terms of a member's request.
/// With a currency it has a key, which depends on no amount: the same dues have the same topic on
/// each device, and the member's wallet pays them once.
[[nodiscard]] RequestTerms terms_of(const Due& due, const std::string& note, const RunTerms& run,
                                    bool has_currency = false);

/// Returns the key of the dues of a register's member. It does not reveal her name.
[[nodiscard]] std::string key_of_dues(const MemberId& member, const std::string& note,
                                      const std::string& run);

struct DuesPlan {
    /// For each row the position of the known request that it keeps; nothing if it needs a new one.
    std::vector<std::optional<std::size_t>> kept;
    std::string remarks;  ///< a line for each row that keeps its request
    /// The note of a known request that is merely similar to a new one for the same member;
    /// otherwise empty. A person must confirm that these are other dues.
    std::string similar_note{};
};

/// A list leaves so many addresses, so that the wallet can still ask for money or take a voucher
/// back.
inline constexpr std::uint32_t spare_requests = 20;

/// Lets a member keep a known request with her note; of several, the last. It fails if that has
/// another amount, or is too old for a repeat (RunTerms::earliest) and has got money or a named
/// run. It also fails if the wallet could not make all new requests.
[[nodiscard]] Result<DuesPlan> plan_dues(std::span<const Due> dues,
                                         std::span<const KnownRequest> known,
                                         const std::string& note, const RunTerms& run,
                                         const RunFacts& facts);

}  // namespace bezant
