// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <map>
#include <memory>

#include "core/crypto/ed25519.hpp"

namespace bezant {

struct KeyMultiples;

/// Counts the signatures of each key, and gives the keys that sign often a table. With its key's
/// table, `verify_each` is faster; `bezant bench signatures` says how much. Six hours of
/// iblock-30 take 1.12 times as long without tables (Zen 3). Memory: at most 8 MB.
class FrequentKeys {
public:
    /// A key gets its table after this many signatures. By then, verifying them has cost more than
    /// the table does.
    static constexpr unsigned uses_before_table = 64;
    /// The first keys that sign often keep their tables; later ones get none.
    static constexpr std::size_t tables_max = 256;
    /// Counting begins anew when so many keys without a table have signed.
    static constexpr std::size_t counts_max = 4'096;

    FrequentKeys();
    FrequentKeys(const FrequentKeys&) = delete;
    FrequentKeys& operator=(const FrequentKeys&) = delete;
    ~FrequentKeys();

    /// Counts a signature of the key, and returns the key's table, or nullptr. A table never
    /// changes and lasts as long as this object, so other threads may read it.
    [[nodiscard]] const KeyMultiples* count_use(const PublicKey& key);

private:
    std::map<PublicKey, std::unique_ptr<const KeyMultiples>> tables_;
    std::map<PublicKey, unsigned> uses_;  ///< of keys without a table
};

}  // namespace bezant
