// SPDX-License-Identifier: Apache-2.0
#include "class/phone/cheats.hpp"

#include <algorithm>

#include "core/chain/local_chain.hpp"
#include "core/ledger/target.hpp"
#include "core/mempool/mempool.hpp"
#include "core/participant/limits.hpp"
#include "sim/attacks/support/altered_block.hpp"
#include "sim/attacks/support/branch.hpp"
#include "sim/attacks/support/crafted_payment.hpp"

namespace bezant::web {

namespace {

constexpr Amount greedy_reward = bezants(1'000);
constexpr Amount tampered_by = bezants(100);

/// Makes a payment of the whole coin, which names `owner` and is signed by the phone.
TransactionIndex crafted(OwnLedger& ledger, const sim::NamedCoin& coin, const PublicKey& owner,
                         const PublicKey& to) {
    const Output output{.amount = coin.output.amount, .owner = public_key_hash(to)};
    return ledger.archive().add_transaction(
        sim::craft_payment(coin, {output}, {.public_key = owner, .key = ledger.key()},
                           ledger.archive().parameters().genesis_hash));
}

/// The payments of the public chain after a block, and then those of the pool.
std::vector<TransactionIndex> payments_after(BlockIndex base, const OwnLedger& ledger) {
    const Archive& archive = ledger.archive();
    std::vector<TransactionIndex> payments;
    for (const BlockIndex block : sim::branch_to(ledger.face().tip(), base, archive.blocks()))
        std::ranges::copy(archive.body(block).subspan(1), std::back_inserter(payments));
    std::ranges::copy(ledger.face().participant().mempool().payments(),
                      std::back_inserter(payments));
    return payments;
}

/// The newest payment of this phone to somebody else that waits or is confirmed.
std::optional<TransactionIndex> newest_paid(const OwnLedger& ledger) {
    const PublicKey self = ledger.key().public_key();
    const auto& all = ledger.payments();
    const auto found = std::find_if(all.rbegin(), all.rend(), [&](TransactionIndex payment) {
        const Transaction& whole = ledger.archive().transactions()[payment].transaction;
        return whole.inputs.front().public_key == self &&
               std::ranges::any_of(
                   whole.outputs,
                   [&](const Output& output) { return output.owner != public_key_hash(self); }) &&
               (ledger.confirmations(payment) > 0 ||
                ledger.face().participant().mempool().contains(payment));
    });
    return found == all.rend() ? std::nullopt : std::optional{*found};
}

}  // namespace

Result<void> Cheats::check_neighbours() const {
    if (!ledger_.face().neighbours().empty()) return {};
    return unexpected(input_error("You have no neighbour just now", "Try again in a moment"));
}

void Cheats::note(std::string_view name, std::vector<TransactionIndex> payments, Height height) {
    last_ = Tried{.name = name,
                  .neighbours = ledger_.face().neighbours().size(),
                  .payments = std::move(payments),
                  .height = height.value};
}

Result<void> Cheats::spend_twice(const PublicKey& one, const PublicKey& other) {
    if (auto connected = check_neighbours(); !connected) return connected;
    if (one == other)
        return unexpected(input_error("Both payments go to the same student", "Choose two"));
    const PublicKey self = ledger_.key().public_key();
    const Archive& archive = ledger_.archive();
    const auto coin = sim::largest_coin(archive, ledger_.face().tip(), public_key_hash(self));
    const auto index = coin ? archive.coins().find(coin->name) : std::nullopt;
    if (!coin || !index || ledger_.face().participant().mempool().spender(*index))
        return unexpected(input_error("You have no coin to spend just now",
                                      "Wait for the next block, or ask somebody to pay you"));
    const TransactionIndex first = crafted(ledger_, *coin, self, one);
    const TransactionIndex second = crafted(ledger_, *coin, self, other);
    note("twice", {first, second});
    ledger_.face().offer(second, 2);
    ledger_.submit(first);
    return {};
}

Result<void> Cheats::forge(const PublicKey& victim) {
    if (auto connected = check_neighbours(); !connected) return connected;
    const auto coin =
        sim::largest_coin(ledger_.archive(), ledger_.face().tip(), public_key_hash(victim));
    if (!coin) return unexpected(input_error("This student has no coin", "Choose another one"));
    note("forge");
    ledger_.face().offer(crafted(ledger_, *coin, victim, ledger_.key().public_key()));
    return {};
}

Result<void> Cheats::inflate() {
    if (auto connected = check_neighbours(); !connected) return connected;
    const Parameters& parameters = ledger_.archive().parameters();
    Block block = ledger_.face().participant().next_block(ledger_.now());
    sim::sign_as_miner(block, greedy_reward, ledger_.key(), parameters);
    block.header.merkle_root = merkle_root(block);
    sim::redo_work(block.header, parameters);
    note("inflate", {}, block.transactions.front().lock_height);
    ledger_.face().push(block);
    return {};
}

Result<void> Cheats::tamper() {
    if (auto connected = check_neighbours(); !connected) return connected;
    const Archive& archive = ledger_.archive();
    BlockIndex old = ledger_.face().tip();
    // Neighbours do not look at a block that is much deeper.
    for (std::uint64_t depth = 0; archive.body(old).size() < 2; ++depth) {
        if (old == genesis_index || depth > depth_kept_max / 2)
            return unexpected(
                input_error("No recent block has a payment", "Pay somebody, and wait for a block"));
        old = archive.blocks()[old].parent;
    }
    Block block = archive.assemble(old);
    block.transactions.back().outputs.front().amount.value += tampered_by.value;
    block.header.merkle_root = merkle_root(block);
    note("tamper", {}, archive.blocks().height_of(old));
    ledger_.face().push(block);
    return {};
}

Result<void> Cheats::take_back() {
    const auto paid = newest_paid(ledger_);
    if (!paid) return unexpected(input_error("You have no payment to take back", "Pay somebody"));
    const Archive& archive = ledger_.archive();
    const LocalChain& chain = ledger_.face().participant().chain();
    const BlockIndex base =
        chain.block_at(Height{chain.height().value - ledger_.confirmations(*paid)});
    const CoinIndex spent = archive.transactions()[*paid].spends.front();
    const sim::NamedCoin coin{.name = archive.coins().outpoint(spent),
                              .output = *archive.coins().output(spent)};
    const PublicKey self = ledger_.key().public_key();
    const TransactionIndex rival = crafted(ledger_, coin, self, self);
    Face& secret = ledger_.begin_secret(base);
    // One of the earlier payments may create the coin.
    for (const TransactionIndex earlier : payments_after(base, ledger_)) {
        if (earlier == *paid) break;
        secret.handle(PaymentSubmitted{.payment = earlier});
    }
    secret.handle(PaymentSubmitted{.payment = rival});
    note("team", {*paid, rival});
    return {};
}

Result<void> Cheats::publish() {
    const Face* secret = ledger_.secret_face();
    const BlockTree& blocks = ledger_.archive().blocks();
    const BlockIndex theirs = ledger_.face().tip();
    if (secret == nullptr || blocks[secret->tip()].work <= blocks[theirs].work)
        return unexpected(input_error("Your team's chain is not longer than that of the class",
                                      "Go on mining, or give up"));
    const BlockIndex ours = secret->tip();
    for (const BlockIndex block : sim::branch_to(ours, theirs, blocks))
        ledger_.submit(ledger_.archive().assemble(block));
    return {};
}

void Cheats::note_verdict(Seat neighbour, const std::string& rule) {
    if (last_) last_->verdicts.try_emplace(neighbour, rule);
}

json::value Cheats::in_json() const {
    if (!last_) return nullptr;
    json::array rules;
    for (const auto& [neighbour, rule] : last_->verdicts) rules.emplace_back(rule);
    json::array confirmations;
    for (const TransactionIndex payment : last_->payments)
        confirmations.emplace_back(ledger_.confirmations(payment));
    return {{"name", last_->name},
            {"neighbours", last_->neighbours},
            {"height", last_->height},
            {"verdicts", std::move(rules)},
            {"confirmations", std::move(confirmations)}};
}

}  // namespace bezant::web
