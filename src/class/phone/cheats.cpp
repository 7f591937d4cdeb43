// SPDX-License-Identifier: Apache-2.0
#include "class/phone/cheats.hpp"

#include <algorithm>

#include "class/phone/funds.hpp"
#include "class/phone/judge.hpp"
#include "core/chain/local_chain.hpp"
#include "core/ledger/codec.hpp"
#include "core/ledger/target.hpp"
#include "core/mempool/mempool.hpp"
#include "core/participant/limits.hpp"
#include "sim/attacks/support/altered_block.hpp"
#include "sim/attacks/support/branch.hpp"
#include "sim/attacks/support/crafted_payment.hpp"

namespace bezant::web {

namespace {

constexpr Amount greedy_reward = bezants(1'000);
constexpr Amount paid_twice = bezants(1);
constexpr Amount tampered_by = bezants(100);
/// A cheat without an answer is sent again after this time, which takes half of a seat's budget.
constexpr Duration verdict_wait = seconds(2);
constexpr std::size_t cheats_kept = 16;

json::array payments_in_hex(const Archive& archive, std::span<const TransactionIndex> payments) {
    json::array list;
    for (const TransactionIndex payment : payments)
        list.emplace_back(to_hex(encoded(archive.transactions()[payment].transaction)));
    return list;
}

/// Makes a payment of the coin, which names `owner` and is signed by the phone. It pays `part` and
/// returns the rest, or else pays all.
TransactionIndex crafted(OwnLedger& ledger, const sim::NamedCoin& coin, const PublicKey& owner,
                         const PublicKey& to, std::optional<Amount> part = std::nullopt) {
    std::vector<Output> outputs{
        {.amount = part.value_or(coin.output.amount), .owner = public_key_hash(to)}};
    if (const Amount rest{coin.output.amount.value - outputs.front().amount.value};
        rest != Amount{})
        outputs.push_back({.amount = rest, .owner = coin.output.owner});
    return ledger.archive().add_transaction(
        sim::craft_payment(coin, std::move(outputs), {.public_key = owner, .key = ledger.key()},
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

/// The payments after a block that are needed to make a coin, parents first.
std::vector<TransactionIndex> makers_of(CoinIndex coin, BlockIndex base, const OwnLedger& ledger) {
    std::vector<TransactionIndex> makers;
    std::vector<CoinIndex> needed{coin};
    std::vector<TransactionIndex> later = payments_after(base, ledger);
    for (; !later.empty(); later.pop_back()) {
        const TransactionFact& fact = ledger.archive().transactions()[later.back()];
        if (std::ranges::find_first_of(fact.creates, needed) == fact.creates.end()) continue;
        makers.insert(makers.begin(), later.back());
        needed.insert(needed.end(), fact.spends.begin(), fact.spends.end());
    }
    return makers;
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
    return unexpected(
        input_error(phrase("You have no neighbour just now"), phrase("Try again in a moment")));
}

void Cheats::note(Tried tried) {
    tried.neighbours = ledger_.face().neighbours().size();
    tried.number = next_number_++;
    if (tried_.size() == cheats_kept) tried_.pop_front();
    tried_.push_back(std::move(tried));
    if (!tried_.back().item.empty()) send(tried_.back());
}

void Cheats::send(Tried& tried) {
    tried.item["kind"] = "cheat";
    tried.item["cheat"] = tried.name;
    tried.item["number"] = tried.number;
    tried.item["tries"] = tried.tries++;
    tried.sent_at = sent_at_ = ledger_.now();
    outbox_.add(tried.item);
}

void Cheats::send_block(std::string_view name, const Block& block, Height height) {
    note({.name = name, .height = height.value, .item = {{"block", to_hex(encoded(block))}}});
}

void Cheats::repeat() {
    if (tried_.empty() || ledger_.now() < sent_at_ + verdict_wait) return;
    Tried& longest = *std::ranges::min_element(tried_, {}, [](const Tried& tried) {
        return std::pair{tried.item.empty(), tried.sent_at};
    });
    if (!longest.item.empty()) send(longest);
}

void Cheats::note_verdict(const json::value& item) {
    const auto tried = std::ranges::find(tried_, index_in(item, "number"), &Tried::number);
    if (tried == tried_.end()) return;
    tried->verdicts.try_emplace(index_in(item, "seat"), text_in(item, "rule"));
    tried->item.clear();
}

Result<void> Cheats::spend_twice(const PublicKey& one, const PublicKey& other) {
    if (auto connected = check_neighbours(); !connected) return connected;
    if (one == other)
        return unexpected(
            input_error(phrase("Both payments go to the same student"), phrase("Choose two")));
    const PublicKey self = ledger_.key().public_key();
    const Archive& archive = ledger_.archive();
    const auto coin = funds_of(ledger_).largest;
    if (!coin)
        return unexpected(
            input_error(phrase("You have no coin to spend just now"),
                        phrase("Wait for the next block, or ask somebody to pay you")));
    const Amount part = std::min(paid_twice, Amount{(coin->output.amount.value + 1) / 2});
    const TransactionIndex first = crafted(ledger_, *coin, self, one, part);
    const TransactionIndex second = crafted(ledger_, *coin, self, other, part);
    note({.name = "twice",
          .payments = {first, second},
          .item = {{"payments", payments_in_hex(archive, std::array{first, second})}}});
    ledger_.submit(first);
    return {};
}

Result<void> Cheats::forge(const PublicKey& victim) {
    if (auto connected = check_neighbours(); !connected) return connected;
    const auto coin =
        sim::largest_coin(ledger_.archive(), ledger_.face().tip(), public_key_hash(victim));
    if (!coin)
        return unexpected(
            input_error(phrase("This student has no coin"), phrase("Choose another one")));
    const TransactionIndex forged = crafted(ledger_, *coin, victim, ledger_.key().public_key());
    note({.name = "forge",
          .item = {{"payments", payments_in_hex(ledger_.archive(), {&forged, 1})}}});
    return {};
}

Result<void> Cheats::inflate() {
    if (auto connected = check_neighbours(); !connected) return connected;
    const Parameters& parameters = ledger_.archive().parameters();
    Block block = ledger_.face().participant().next_block(ledger_.now());
    sim::sign_as_miner(block, greedy_reward, ledger_.key(), parameters);
    block.header.merkle_root = merkle_root(block);
    sim::redo_work(block.header, parameters);
    send_block("inflate", block, block.transactions.front().lock_height);
    return {};
}

Result<void> Cheats::tamper() {
    if (auto connected = check_neighbours(); !connected) return connected;
    const Archive& archive = ledger_.archive();
    BlockIndex old = ledger_.face().tip();
    // Neighbours do not look at a block that is much deeper.
    for (std::uint64_t depth = 0; archive.body(old).size() < 2; ++depth) {
        if (old == genesis_index || depth > depth_kept_max / 2)
            return unexpected(input_error(phrase("No recent block has a payment"),
                                          phrase("Pay somebody, and wait for a block")));
        old = archive.blocks()[old].parent;
    }
    Block block = archive.assemble(old);
    block.transactions.back().outputs.front().amount.value += tampered_by.value;
    block.header.merkle_root = merkle_root(block);
    send_block("tamper", block, archive.blocks().height_of(old));
    return {};
}

Result<void> Cheats::lead() {
    const auto paid = newest_paid(ledger_);
    if (!paid)
        return unexpected(
            input_error(phrase("You have no payment to take back"), phrase("Pay somebody")));
    const Archive& archive = ledger_.archive();
    const LocalChain& chain = ledger_.face().participant().chain();
    const BlockIndex base =
        chain.block_at(Height{chain.height().value - ledger_.confirmations(*paid)});
    const CoinIndex spent = archive.transactions()[*paid].spends.front();
    const sim::NamedCoin coin{.name = archive.coins().outpoint(spent),
                              .output = *archive.coins().output(spent)};
    const PublicKey self = ledger_.key().public_key();
    std::vector<TransactionIndex> payments = makers_of(spent, base, ledger_);
    payments.push_back(crafted(ledger_, coin, self, self));
    plan_ = payments;
    ledger_.begin_secret(base);
    submit_plan();
    if (!may_mine()) {
        ledger_.end_secret();
        return unexpected(input_error(phrase("Your last payment builds on too many others"),
                                      phrase("Wait for a block, and pay again")));
    }
    note({.name = "team", .payments = {*paid, payments.back()}});
    payments.insert(payments.begin(), *paid);
    outbox_.add({{"kind", "team"},
                 {"step", "lead"},
                 {"base", to_hex(archive.blocks()[base].hash.view())},
                 {"payments", payments_in_hex(archive, payments)}});
    return {};
}

void Cheats::follow() {
    plan_.clear();
    ledger_.begin_secret(genesis_index);
    outbox_.add({{"kind", "team"}, {"step", "follow"}});
}

void Cheats::take_plan(const json::value& item, bool is_leader) {
    const auto from = ledger_.archive().blocks().find(fixed_in<BlockHash>(member_of(item, "from")));
    const auto payments = payments_in(ledger_, member_of(item, "payments"));
    if (!from || !ledger_.face().participant().chain().is_connected(*from) || payments.size() < 2)
        return;
    plan_.assign(payments.begin() + 1, payments.end());
    ledger_.begin_secret(*from);
    submit_plan();
    // The page was loaded again.
    if (is_leader && tried_.empty())
        note({.name = "team", .payments = {payments.front(), payments.back()}});
}

/// The payments are valid only once the secret chain has their coins, and a reward is ripe.
void Cheats::submit_plan() {
    if (may_mine()) return;
    for (const TransactionIndex payment : plan_)
        ledger_.secret_face()->handle(PaymentSubmitted{.payment = payment});
}

void Cheats::take_secret_block(const Block& block) {
    if (Face* secret = ledger_.secret_face()) secret->handle(BlockSubmitted{.block = Boxed{block}});
    submit_plan();
}

bool Cheats::may_mine() const {
    const Face* secret = ledger_.secret_face();
    if (secret == nullptr) return true;
    return !plan_.empty() && (secret->participant().mempool().contains(plan_.back()) ||
                              sim::is_confirmed(ledger_.archive(), plan_.back(), secret->tip()));
}

Result<void> Cheats::publish() {
    const Face* secret = ledger_.secret_face();
    const BlockTree& blocks = ledger_.archive().blocks();
    const BlockIndex theirs = ledger_.face().tip();
    if (secret == nullptr || blocks[secret->tip()].work <= blocks[theirs].work)
        return unexpected(
            input_error(phrase("Your team's chain is not longer than that of the class"),
                        phrase("Go on mining, or give up")));
    outbox_.add({{"kind", "team"}, {"step", "publish"}});
    return {};
}

std::optional<page::Cheat> Cheats::last_cheat() const {
    if (tried_.empty()) return std::nullopt;
    const Tried& last = tried_.back();
    page::Cheat cheat{.name = last.name, .neighbours = last.neighbours, .height = last.height};
    for (const auto& [seat, rule] : last.verdicts) {
        cheat.verdicts.push_back(rule);
        cheat.refusers.push_back(seat);
    }
    for (const TransactionIndex payment : last.payments) {
        cheat.confirmations.push_back(ledger_.confirmations(payment));
        cheat.waits = cheat.waits || ledger_.face().participant().mempool().contains(payment);
    }
    return cheat;
}

}  // namespace bezant::web
