// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <map>
#include <optional>
#include <string>

#include "class/phone/own_ledger.hpp"

namespace bezant::web {

/// The ways in which a student can cheat, and what came of the last one. Each is sent to the
/// neighbours, which decide.
class Cheats {
public:
    /// The ledger must outlive this object.
    explicit Cheats(OwnLedger& ledger) : ledger_(ledger) {}

    /// Pays the largest coin to one student, and to another one as well. Every other neighbour
    /// hears first of the second payment.
    [[nodiscard]] Result<void> spend_twice(const PublicKey& one, const PublicKey& other);
    /// Pays the victim's largest coin to oneself, under the victim's public key.
    [[nodiscard]] Result<void> forge(const PublicKey& victim);
    /// Mines a block with a reward of 1,000 BZT, at full speed.
    [[nodiscard]] Result<void> inflate();
    /// Raises an amount in the newest block that has a payment, without redoing the work.
    [[nodiscard]] Result<void> tamper();
    /// Begins a secret chain in which the coin of the newest own payment goes to oneself.
    [[nodiscard]] Result<void> take_back();
    /// Hands the secret chain to the public face, which announces it.
    [[nodiscard]] Result<void> publish();

    /// A neighbour has refused something from this phone.
    void note_verdict(Seat neighbour, const std::string& rule);

    /// A `Cheat` of page/src/class/protocol.ts; null before the first one.
    [[nodiscard]] json::value in_json() const;

private:
    struct Tried {
        std::string_view name;
        std::size_t neighbours = 0;
        std::vector<TransactionIndex> payments{};  ///< two of the same coin
        std::uint32_t height = 0;                  ///< of the block that was sent
        std::map<Seat, std::string> verdicts{};
    };

    [[nodiscard]] Result<void> check_neighbours() const;
    void note(std::string_view name, std::vector<TransactionIndex> payments = {},
              Height height = {});

    OwnLedger& ledger_;
    std::optional<Tried> last_;
};

}  // namespace bezant::web
