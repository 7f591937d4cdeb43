// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/text_encoding.hpp"
#include "tests/unit/club/club_audit.hpp"

namespace bezant::test {

/// The chain, the model and the people on which the actions of a club's years work.
class ClubWorld {
public:
    using Kind = Intent::Kind;

    explicit ClubWorld(std::uint64_t seed) : random_(seed) {}

    std::set<std::string> seen;

protected:
    struct Member {
        std::string first_name;
        std::size_t wallet = 0;  ///< that she has now
    };

    void expect(bool holds, const std::string& breach) {
        if (!holds && breach_.empty()) breach_ = breach;
    }

    void recount() {
        model_ = {};
        for (const ChainPayment& each : chain_.payments)
            for (const Intent& intent : intents_[each.id]) model_.add(each.id, intent);
        model_.close();
        expect(model_.breach.empty(), model_.breach);
    }

    /// Some payments stay on their way, and their device crashes. Returns whether it is confirmed.
    bool submit(const std::optional<Transaction>& payment, std::vector<Intent> intents) {
        if (!payment) return false;
        intents_[transaction_id(*payment)] = std::move(intents);
        if (random_.chance(1, 10)) {
            on_their_way_.push_back(*payment);
            return false;
        }
        expect(chain_.confirm(*payment), "the ledger refuses a new payment");
        recount();
        return true;
    }

    bool enter(ClubSitting& at, RegisterChange change, std::vector<Intent> intents) {
        return change.records.empty() ||
               submit(at.sign(at.treasury->entry_of(change.records)), std::move(intents));
    }

    ClubDevice& device_of(std::size_t wallet) {
        return devices_.try_emplace({wallet, random_.below(2)}, ClubDevice{wallet}).first->second;
    }

    ClubSitting treasurer() { return {chain_, device_of(model_.treasurers.back())}; }

    /// Returns one of the register's members, as the model has them.
    std::optional<std::size_t> some_member() {
        if (model_.names.empty()) return std::nullopt;
        return std::next(model_.names.begin(),
                         static_cast<std::ptrdiff_t>(random_.below(model_.names.size())))
            ->first;
    }

    /// Returns a text as somebody may type it.
    std::string typed(const std::string& text) {
        return std::array{text, folded(text), decomposed(text), "\u200e" + text}.at(
            random_.below(4));
    }

    std::string name_of(std::size_t person) const {
        return model_.names.contains(person) ? model_.names.at(person) : people_[person].first_name;
    }

    std::string text_of(const Address& address) const {
        return address_of(address, chain_.parameters().address_prefix);
    }

    std::string some_run() {
        return fmt::format("Май {}", chain_.height() / 30 + random_.below(2));
    }

    Random random_;
    PlainClub chain_;
    ClubModel model_;
    std::vector<Member> people_;
    std::size_t wallets_ = bar_wallet;
    std::map<std::pair<std::size_t, std::uint64_t>, ClubDevice> devices_;
    std::map<std::size_t, ClubDevice> backups_;
    std::map<TransactionId, std::vector<Intent>> intents_;
    std::vector<Transaction> on_their_way_;
    std::string story_;
    std::string breach_;
};

}  // namespace bezant::test
