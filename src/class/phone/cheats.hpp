// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <string>

#include "class/phone/own_ledger.hpp"

namespace bezant::web {

/// The ways in which a student can cheat, and what came of the last one. The room hands each to
/// other phones, which decide.
class Cheats {
public:
    /// The ledger and the outbox must outlive this object.
    Cheats(OwnLedger& ledger, Outbox& outbox) : ledger_(ledger), outbox_(outbox) {}

    /// Pays 1 BZT of a coin to one student, and of the same coin to another one. The rest is
    /// change. Of a coin below 2 BZT it pays half.
    [[nodiscard]] Result<void> spend_twice(const PublicKey& one, const PublicKey& other);
    /// Pays the victim's largest coin to oneself, under the victim's public key.
    [[nodiscard]] Result<void> forge(const PublicKey& victim);
    /// Mines a block with a reward of 1,000 BZT, at full speed.
    [[nodiscard]] Result<void> inflate();
    /// Raises an amount in the newest block that has a payment, without redoing the work.
    [[nodiscard]] Result<void> tamper();
    /// Sends a cheat again that nobody has answered, if it is time.
    void repeat();
    /// Takes an item `verdict`: another phone has refused a cheat.
    void note_verdict(const json::value& item);

    /// Founds a team, in whose chain the coin of the newest own payment goes to oneself.
    [[nodiscard]] Result<void> lead();
    /// Joins the team. The phone does not mine until it has the team's plan.
    void follow();
    /// Takes an item `plan`, and begins the secret chain anew.
    void take_plan(const json::value& item, bool is_leader);
    void take_secret_block(const Block& block);
    /// False while a block of this member would not take the payment back.
    [[nodiscard]] bool may_mine() const;
    /// Asks the room to give the secret chain to the public faces of all members.
    [[nodiscard]] Result<void> publish();

    /// Returns nothing before the first cheat.
    [[nodiscard]] std::optional<page::Cheat> last_cheat() const;

private:
    struct Tried {
        std::string_view name;
        std::size_t neighbours = 0;
        std::vector<TransactionIndex> payments{};  ///< two of the same coin
        std::uint32_t height = 0;                  ///< of the block that was sent
        std::map<Seat, std::string> verdicts{};
        json::object item{};  ///< to send again; empty once it is answered
        std::uint32_t number = 0;
        std::uint32_t tries = 0;
        Time sent_at{};
    };

    [[nodiscard]] Result<void> check_neighbours() const;
    void note(Tried tried);
    void send(Tried& tried);
    void send_block(std::string_view name, const Block& block, Height height);
    void submit_plan();

    OwnLedger& ledger_;
    Outbox& outbox_;
    std::deque<Tried> tried_;  ///< the newest last
    std::uint32_t next_number_ = 0;
    Time sent_at_;
    /// The payments that the team's chain must have, parents first. The last one is the rival.
    std::vector<TransactionIndex> plan_;
};

}  // namespace bezant::web
