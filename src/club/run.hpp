// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <string>

#include <optional>
#include "core/base/time.hpp"
#include "core/ledger/parameters.hpp"

namespace bezant {

// A *run* is one use of a table or a list of dues, under a name such as "June". The name tells a
// repeat, which completes the run, from a new month, which pays or asks all again
// (docs/wallet-reference.md, "Tables").

/// Without a name, what was done longer ago may belong to another month.
inline constexpr Duration unnamed_repeat_max = seconds(std::int64_t{20} * 86'400);
/// A name that was used longer ago may belong to another year.
inline constexpr Duration named_repeat_max = seconds(std::int64_t{300} * 86'400);

/// What a run must know of the wallet besides its statement and its requests.
struct RunFacts {
    Time now;  ///< by the wallet's clock, which may be that of a node
    /// Its chain has a forced handover. A payment of the blocks that this undid can still come
    /// back, also if the wallet is from a backup and knows nothing of it.
    bool has_undone_blocks = false;
    /// No rule checks the dates of signed blocks, so a payout that seems old may be a recent one.
    bool has_signed_blocks = false;
    std::uint32_t requests_left = UINT32_MAX;  ///< see UserWallet::requests_left
    std::uint32_t gap_limit = 0;
    /// With a currency, the chain knows what a run has paid, and each run needs a name.
    std::optional<Currency> currency{};
};

/// What the treasurer has said about a run.
struct RunTerms {
    std::string name{};  ///< empty for none; case, accents and most spaces do not count
    /// Rows that only resemble paid ones are paid, too.
    bool may_repeat = false;

    /// Returns the time before which nothing can be part of a repeat of this run.
    [[nodiscard]] Time earliest(Time now) const {
        return now - (name.empty() ? unnamed_repeat_max : named_repeat_max);
    }
};

}  // namespace bezant
