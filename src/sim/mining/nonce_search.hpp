// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>

#include "core/base/time.hpp"
#include "core/crypto/mining_kernel.hpp"
#include "core/participant/effects.hpp"
#include "sim/mining/hash_rate.hpp"

namespace bezant::sim {

/// A real search for a nonce under a virtual clock: attempt i, counted from 1, of a miner with rate
/// h ends i / h after the job began.
///
/// Nonces are searched in slices, each when virtual time reaches it, so that little is hashed for
/// jobs that are replaced. The result does not depend on the size of slices or on the speed of the
/// machine.
class NonceSearch {
public:
    NonceSearch(const MiningJob& job, Time began, HashRate rate, std::uint64_t slice_nonces);

    [[nodiscard]] std::uint64_t job() const { return job_; }
    /// The virtual time at which the next slice begins.
    [[nodiscard]] Time next_slice() const { return after(searched_); }
    /// The number of nonces in the slices so far.
    [[nodiscard]] std::uint64_t searched() const { return searched_; }

    /// Whether all nonces have been tried.
    [[nodiscard]] bool is_exhausted() const { return searched_ >= nonces_end; }

    struct Found {
        std::uint32_t nonce = 0;
        Time at;
    };
    /// Searches the next slice; there must be one.
    std::optional<Found> search_slice();

private:
    static constexpr std::uint64_t nonces_end = std::uint64_t{1} << 32U;

    [[nodiscard]] Time after(std::uint64_t attempts) const {
        return began_ + time_of_hashes(attempts, rate_);
    }

    MiningWork work_;
    std::uint64_t job_;
    Time began_;
    HashRate rate_;
    std::uint64_t slice_nonces_;
    std::uint64_t searched_ = 0;
};

/// Returns a good size of slices: a quarter of a virtual second, so that little is hashed in vain,
/// but enough nonces for the mining kernel to be efficient.
[[nodiscard]] std::uint64_t slice_nonces(HashRate rate);

}  // namespace bezant::sim
