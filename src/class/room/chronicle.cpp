// SPDX-License-Identifier: Apache-2.0
// What the chronicle makes of the phones' reports.
#include "class/room/chronicle.hpp"

#include <algorithm>

#include <fmt/format.h>
#include "core/ledger/codec.hpp"
#include "core/rules/sound_payment.hpp"
#include "core/rules/transaction_format.hpp"
#include "web/finding.hpp"

namespace bezant::web {

namespace {

/// This many new bytes of a block cost as much of a seat's budget as one payment.
constexpr std::size_t bytes_per_cost = 2'500;

Parameters parameters_of_class(const ClassState& state) {
    std::vector<PublicKey> owners;
    for (Seat seat = 0; seat < state.owners; ++seat) owners.push_back(state.students[seat].key);
    return class_parameters(state.id, state.start_time, owners);
}

std::vector<page::PaymentNumber> difference_of(const std::set<std::uint32_t>& all,
                                               const std::set<std::uint32_t>& left) {
    std::vector<page::PaymentNumber> rest;
    for (const std::uint32_t number : all)
        if (!left.contains(number)) rest.emplace_back(number);
    return rest;
}

}  // namespace

Chronicle::Chronicle(const ClassState& state)
    : state_(state),
      archive_(parameters_of_class(state), signatures_, {.secret = DigestHasher{}(state.secret)}),
      facts_(recording_, archive_,
             {.elapsed = [this] { return now_; },
              .owner_of = [this](const PublicKeyHash& owner) { return owner_of(owner); },
              .was_mined = [this](BlockIndex block) { return was_mined(block); }}) {}

void Chronicle::advance(Duration passed) {
    now_ = now_ + passed;
    if (!recording_.has_ended()) recording_.advance(now_);
}

std::optional<Seat> Chronicle::owner_of(const PublicKeyHash& owner) const {
    for (auto seat = static_cast<Seat>(seats_.size()); seat < state_.students.size(); ++seat)
        seats_.emplace(public_key_hash(state_.students[seat].key), seat);
    const auto found = seats_.find(owner);
    return found == seats_.end() ? std::nullopt : std::optional{found->second};
}

std::optional<BlockIndex> Chronicle::known(const BlockHash& hash) const {
    const auto block = archive_.blocks().find(hash);
    return block && archive_.has_body(*block) && !baseless_.contains(*block) ? block : std::nullopt;
}

std::optional<TransactionIndex> Chronicle::known(const FullTransactionId& id) const {
    const auto payment = archive_.transactions().find(id);
    if (!payment || archive_.transactions()[*payment].transaction.is_coinbase())
        return std::nullopt;
    return spent_by(*payment) ? payment : std::nullopt;
}

std::optional<std::vector<Output>> Chronicle::spent_by(TransactionIndex payment) const {
    std::vector<Output> spent;
    for (const CoinIndex coin : archive_.transactions()[payment].spends) {
        const Output* output = archive_.coins().output(coin);
        if (output == nullptr) return std::nullopt;
        spent.push_back(*output);
    }
    return spent;
}

bool Chronicle::is_sound(TransactionIndex payment) {
    const auto spent = spent_by(payment);
    if (!spent) return false;
    const auto [verdict, is_new] = sound_.try_emplace(payment, false);
    if (!is_new) return verdict->second;
    PaymentBatch batch{archive_.parameters(), archive_.supply_max()};
    verdict->second = batch.add(0, archive_.transactions()[payment].transaction, *spent) &&
                      !batch.verify(signatures_).empty();
    return verdict->second;
}

bool Chronicle::was_mined(BlockIndex block) {
    if (archive_.header_violation(block) != nullptr) return false;
    const Block whole = archive_.assemble(block);
    const Transaction& coinbase = whole.transactions.front();
    const Hash256 message =
        coinbase_signature_message(coinbase, whole.header.previous, payments_merkle_root(whole),
                                   archive_.parameters().genesis_hash);
    return verify(coinbase.inputs.front().public_key, message.view(),
                  coinbase.inputs.front().signature);
}

bool Chronicle::are_rivals(TransactionIndex one, TransactionIndex other) {
    const TransactionFact& first = archive_.transactions()[one];
    const TransactionFact& second = archive_.transactions()[other];
    return first.id != second.id && is_sound(one) && is_sound(other) &&
           std::ranges::find_first_of(first.spends, second.spends) != first.spends.end();
}

bool Chronicle::is_double_spend(Seat who, TransactionIndex one, TransactionIndex other) {
    const auto is_own = [&](TransactionIndex payment) {
        return archive_.transactions()[payment].transaction.inputs.front().public_key ==
               state_.students[who].key;
    };
    return is_own(one) && is_own(other) && are_rivals(one, other);
}

/// A known payment takes no more memory, but still some room in the journal.
std::int64_t Chronicle::cost_of(const Block& block) const {
    if (known(block_hash(block.header))) return 0;
    std::size_t bytes = 0;
    for (const Transaction& each : block.transactions)
        bytes += encoded_size(each) / (known(full_transaction_id(each)) ? 10 : 1);
    return static_cast<std::int64_t>(1 + bytes / bytes_per_cost);
}

std::optional<BlockIndex> Chronicle::keep(const Block& block) {
    const Parameters& rules = archive_.parameters();
    const auto is_payment = [&](const Transaction& each) {
        return check_payment_format(each, rules, archive_.supply_max()).has_value();
    };
    if (block.header.target != rules.target_limit || !known(block.header.previous) ||
        encoded_size(block) > rules.block_bytes_max || block.transactions.empty() ||
        !block.transactions.front().is_coinbase() ||
        !std::all_of(block.transactions.begin() + 1, block.transactions.end(), is_payment))
        return std::nullopt;
    const auto added = archive_.add_block(block);
    return added ? std::optional{*added} : std::nullopt;
}

std::optional<TransactionIndex> Chronicle::keep(Transaction payment) {
    if (!check_payment_format(payment, archive_.parameters(), archive_.supply_max()))
        return std::nullopt;
    return archive_.add_transaction(std::move(payment));
}

std::optional<BlockIndex> Chronicle::learn(const Block& block) {
    if (const auto index = known(block_hash(block.header))) return index;
    // No phone takes such a block yet, so the room must not count it as the best.
    const Time time = Time{} + seconds(state_.start_time) + now();
    if (block.header.time > unix_seconds(time) + archive_.parameters().future_seconds_max)
        return std::nullopt;
    const auto kept = keep(block);
    if (!kept) return std::nullopt;
    for (const TransactionIndex payment : archive_.body(*kept))
        if (!spent_by(payment)) baseless_.insert(*kept);
    return known(block_hash(block.header));
}

std::optional<TransactionIndex> Chronicle::learn(Transaction payment) {
    const auto kept = keep(std::move(payment));
    return kept && spent_by(*kept) ? kept : std::nullopt;
}

std::uint32_t Chronicle::show(TransactionIndex payment) {
    if (!facts_.has(payment))
        write("payment",
              json::value(to_hex(encoded(archive_.transactions()[payment].transaction))));
    return facts_.number_of(payment);
}

std::uint32_t Chronicle::show(BlockIndex block) {
    std::vector<BlockIndex> hidden;
    for (BlockIndex next = block; !facts_.has(next); next = archive_.blocks()[next].parent)
        hidden.push_back(next);
    for (; !hidden.empty(); hidden.pop_back()) {
        const Block whole = archive_.assemble(hidden.back());
        write("block", json::value(to_hex(encoded(whole))));
        const std::uint32_t number = facts_.number_of(hidden.back());
        const auto miner = owner_of(public_key_hash(whole.transactions[0].inputs[0].public_key));
        if (miner && was_mined(hidden.back())) add(page::BlockEvent{"mined", *miner, number});
    }
    return facts_.number_of(block);
}

void Chronicle::note_presence(Seat who, bool is_there) {
    if (standings_[who].is_there == is_there) return;
    if (is_there) return add(page::BlockEvent{"started", who, standings_[who].tip});
    add(page::ParticipantEvent{"stopped", who});
}

void Chronicle::note_link(sim::Edge link, bool is_open) {
    if (links_.contains(link) == is_open) return;
    add(page::LinkEvent{is_open ? "connected" : "disconnected", link.low, link.high});
}

void Chronicle::note_all_away() {
    for (const sim::Edge link : std::set{links_}) note_link(link, false);
    for (Seat seat = 0; seat < seats_max; ++seat) note_presence(seat, false);
}

void Chronicle::note_mining(Seat who, bool is_on) {
    if (standings_[who].mines != is_on) add(page::ParticipantEvent{is_on ? "mines" : "rests", who});
}

void Chronicle::note_tip(Seat who, BlockIndex block, const std::set<TransactionIndex>& pool) {
    const BlockTree& blocks = archive_.blocks();
    if (!is_valid(block) || blocks[block].work < blocks[tip_of(who)].work) return;
    const std::uint32_t tip = show(block);
    std::set<std::uint32_t> held;
    for (const TransactionIndex payment : pool)
        if (facts_.has(payment) && records_pools() && is_sound(payment))
            held.insert(facts_.number_of(payment));
    const Standing& before = standings_[who];
    if (tip == before.tip && held == before.pool) return;
    add(page::TipEvent{.who = who,
                       .block = tip,
                       .removed = difference_of(before.pool, held),
                       .added = difference_of(held, before.pool)});
}

void Chronicle::note_payment(Seat who, TransactionIndex payment, bool is_own) {
    if ((!is_own && (!facts_.has(payment) || !records_pools())) || !is_sound(payment)) return;
    const Transaction& whole = archive_.transactions()[payment].transaction;
    if (is_own && whole.inputs.front().public_key != state_.students[who].key) return;
    const std::uint32_t number = show(payment);
    if (!standings_[who].pool.contains(number))
        add(page::PaymentEvent{is_own ? "paid" : "held", who, number});
}

void Chronicle::note_refusal(Seat who, BlockIndex block) {
    const Rejection* rejection = archive_.header_violation(block);
    if (rejection == nullptr) rejection = archive_.validate_block(block);
    if (rejection == nullptr || !facts_.has(block)) return;
    const std::uint32_t number = facts_.number_of(block);
    if (!standings_[who].refused.emplace(true, number).second) return;
    add(page::BlockRefusal{.who = who,
                           .block = number,
                           .rule = to_text(rejection->reason),
                           .detail = finding_of(*rejection)});
}

void Chronicle::note_refusal(Seat who, TransactionIndex payment,
                             std::optional<TransactionIndex> held) {
    if (!facts_.has(payment) || !records_pools()) return;
    const std::uint32_t number = facts_.number_of(payment);
    if (!standings_[who].refused.emplace(false, number).second) return;
    if (held && facts_.has(*held) && are_rivals(*held, payment)) {
        add(page::PaymentRefusal{.who = who, .payment = number, .rule = "conflict", .detail = ""});
        return add(page::DoubleSpendEvent{
            .who = who, .payment = facts_.number_of(*held), .refused = number});
    }
    const BlockIndex tip = tip_of(who);
    const auto verdict = archive_.check_payment_on(payment, next(archive_.blocks().height_of(tip)),
                                                   archive_.coins_at(tip));
    if (verdict) return;
    add(page::PaymentRefusal{.who = who,
                             .payment = number,
                             .rule = to_text(verdict.error().reason),
                             .detail = finding_of(verdict.error())});
}

bool Chronicle::note_cheat(Seat who, std::string_view name, BlockIndex block, bool is_again) {
    if (is_valid(block)) return false;
    add_cheat(who, name, {true, show(block)}, is_again);
    return true;
}

bool Chronicle::note_cheat(Seat who, std::span<const TransactionIndex> payments, bool is_again) {
    const bool is_twice = payments.size() == 2 && is_double_spend(who, payments[0], payments[1]);
    if (!is_twice && (payments.size() != 1 || is_sound(payments[0]))) return false;
    const auto rival = is_twice ? std::optional{show(payments.front())} : std::nullopt;
    add_cheat(who, is_twice ? "twice" : "forge", {false, show(payments.back())}, is_again, rival);
    return true;
}

/// Two cheats can be the same block or payment. Each is followed by refusals of its own.
void Chronicle::add_cheat(Seat who, std::string_view name, std::pair<bool, std::uint32_t> subject,
                          bool is_again, std::optional<std::uint32_t> rival) {
    if (is_again && standings_[who].cheats.contains(subject)) return;
    for (Standing& standing : standings_) standing.refused.erase(subject);
    page::CheatEvent event{.who = who, .cheat = name, .rival = rival};
    if (subject.first) event.block = subject.second;
    if (!subject.first) event.payment = subject.second;
    add(event);
}

void Chronicle::note_transfer(Seat from, Seat to, bool is_block, std::uint32_t number,
                              Duration arrives) {
    if (!is_block && !records_pools()) return;
    json::value transfer{{"from", from},
                         {"to", to},
                         {"isBlock", is_block},
                         {"number", number},
                         {"arrives", arrives.microseconds}};
    if (apply_transfer(transfer)) write("transfer", std::move(transfer));
}

void Chronicle::record_publication(const std::vector<Seat>& team, std::uint32_t payment) {
    page::FaultEvent event = fault_of(Action::publish, {team.front()});
    event.team.emplace(team.begin(), team.end());
    event.payment = payment;
    add(event);
}

page::FaultEvent Chronicle::fault_of(Action action, const std::vector<Seat>& students) const {
    // The name for programs, and the sentence with the students' names
    constexpr auto texts = std::to_array<std::pair<std::string_view, std::string_view>>(
        {{"split", "The teacher cuts the network in two"},
         {"heal", "The teacher heals all links"},
         {"disconnect", "The teacher cuts the link between {} and {}"},
         {"reconnect", "The teacher heals the link between {} and {}"},
         {"publication", "{} publishes blocks that were mined in secret"}});
    const auto& [name, sentence] = texts.at(static_cast<std::size_t>(action));
    std::array<std::string, 2> names;
    for (std::size_t i = 0; i < students.size(); ++i)
        names.at(i) = state_.students[students[i]].name;
    return {.fault = page::ClassFault{name},
            .participants = std::vector<page::ParticipantNumber>{students.begin(), students.end()},
            .detail = fmt::format(fmt::runtime(sentence), names[0], names[1])};
}

BlockIndex Chronicle::common_tip() const {
    const BlockTree& blocks = archive_.blocks();
    std::map<BlockIndex, std::size_t> followers;
    std::map<BlockIndex, std::size_t> present;
    for (Seat seat = 0; seat < state_.students.size(); ++seat) {
        ++followers[tip_of(seat)];
        if (standings_[seat].is_there) ++present[tip_of(seat)];
    }
    const auto by_count = [&](const auto& each) {
        return std::pair{each.second, blocks.height_of(each.first)};
    };
    const bool is_over = std::ranges::count(standings_, true, &Standing::is_there) < 2;
    const BlockIndex branch =
        is_over ? genesis_index : std::ranges::max_element(present, {}, by_count)->first;
    std::erase_if(followers,
                  [&](const auto& each) { return !blocks.is_ancestor(branch, each.first); });
    // Those who have left may know more than those who have come. But no single one is believed.
    const auto rank = [&](const auto& each) {
        std::size_t holders = 0;
        for (const auto& [tip, count] : followers)
            holders += blocks.is_ancestor(each.first, tip) ? count : 0;
        return std::pair{std::min<std::size_t>(holders, 2), blocks.height_of(each.first)};
    };
    return std::ranges::max_element(followers, {}, rank)->first;
}

std::size_t Chronicle::holders_of(TransactionIndex payment) {
    if (!facts_.has(payment)) return 0;
    const std::uint32_t number = facts_.number_of(payment);
    return static_cast<std::size_t>(std::ranges::count_if(
        standings_, [&](const Standing& standing) { return standing.pool.contains(number); }));
}

}  // namespace bezant::web
