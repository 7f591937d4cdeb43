// SPDX-License-Identifier: Apache-2.0
#include "tests/torture/phone_audit.hpp"

#include <fmt/format.h>

namespace bezant::torture {

namespace {

std::string place_line(const TransactionId& id, const BlockHash& block, std::size_t height,
                       std::size_t position) {
    return fmt::format("{} as transaction {} of block {} at height {}", hash_text(id), position,
                       hash_text(block), height);
}

std::string amounts_line(const TransactionId& id, Amount received, Amount sent) {
    return fmt::format("{} with {} units received and {} sent", hash_text(id), received.value,
                       sent.value);
}

std::string coin_line(const OutPoint& coin, Amount amount, std::size_t confirmations) {
    return fmt::format("the coin {}:{} of {} units with {} confirmations",
                       hash_text(coin.transaction), coin.index, amount.value, confirmations);
}

void expect_among(const std::set<std::string>& lines, const std::set<std::string>& all,
                  std::string_view complaint) {
    for (const std::string& line : lines)
        if (!all.contains(line)) broken(Promise::wallet, fmt::format("{} {}", complaint, line));
}

}  // namespace

PhoneAudit::PhoneAudit(World& world) : world_(world) {
    start_thread([this] { keep_comparing(); });
}

PhoneAudit::Statement PhoneAudit::said_by(light::LightWallet& wallet, bool is_complete) {
    const WalletBooks& books = wallet.books();
    Statement said;
    std::set<std::string> money;
    books.visit_history(nullptr, [&](const PaymentFacts* payment) {
        const HistoryItem item = books.item_of(payment).value();
        if (item.status != PaymentStatus::confirmed) return true;
        const Sighting& seen = item.block.value();
        said.places.insert(place_line(payment->id, seen.block, seen.height.value, seen.position));
        money.insert(amounts_line(payment->id, item.payment.received, item.payment.sent));
        return true;
    });
    if (!is_complete) return said;
    for (const UnspentCoin& coin : books.unspent()) {
        if (coin.confirmations > 0)
            money.insert(coin_line(coin.outpoint, coin.output.amount, coin.confirmations));
    }
    said.money = std::move(money);
    return said;
}

// It runs for nearly every tip, so it counts only this wallet's coins, unlike a Recount.
PhoneAudit::Statement PhoneAudit::counted_for(const Phone& phone, const Chain& chain) {
    Statement counted;
    std::set<std::string> money;
    std::map<OutPoint, std::pair<Amount, std::size_t>> coins;  // with their confirmations
    const auto count = [&](std::size_t height, std::size_t position) {
        const Transaction& payment = chain[height]->transactions[position];
        Amount received;
        Amount sent;
        for (const Input& input : payment.inputs)
            if (const auto coin = coins.extract(input.previous)) add(sent, coin.mapped().first);
        for (std::uint32_t i = 0; i < payment.outputs.size(); ++i) {
            const Output& output = payment.outputs[i];
            if (!phone.plan.keyring->path_of(output.owner)) continue;
            add(received, output.amount);
            coins[{transaction_id(payment), i}] = {output.amount, chain.size() - height};
        }
        if (received == Amount{} && sent == Amount{}) return;
        const TransactionId id = transaction_id(payment);
        counted.places.insert(place_line(id, block_hash(chain[height]->header), height, position));
        money.insert(amounts_line(id, received, sent));
    };
    for (std::size_t height = 0; height < chain.size(); ++height)
        for (std::size_t i = 0; i < chain[height]->transactions.size(); ++i) count(height, i);
    for (const auto& [at, coin] : coins) money.insert(coin_line(at, coin.first, coin.second));
    counted.money = std::move(money);
    return counted;
}

void PhoneAudit::compare(const Phone& phone, const Statement& said, const Chain& chain) {
    const Statement counted = counted_for(phone, chain);
    const std::string who = fmt::format("{} at height {}", phone.name, chain.size() - 1);
    expect_among(said.places, counted.places, who + " invents");
    if (!said.money) return;
    expect_among(counted.places, said.places, who + " lacks");
    expect_among(*said.money, counted.money.value(), who + " invents");
    expect_among(counted.money.value(), *said.money, who + " lacks");
    world_.count(Counted::light_recount);
}

void PhoneAudit::note(Phone& phone) {
    light::LightWallet* const wallet = phone.wallet();
    if (wallet == nullptr) return;
    const light::Progress progress = wallet->source().progress();
    const auto problems = wallet->source().problems(now());
    for (const light::Problem& problem : problems) {
        if (is_lie(problem.kind))
            broken(Promise::blame, fmt::format("{} says: {}", phone.name, problem.text));
    }
    const bool is_complete = wallet->source().state(now()) == WalletState::up_to_date &&
                             wallet->source().is_settled() && progress.scanned == progress.checked;
    Statement said = said_by(*wallet, is_complete);
    Statement& last = (is_complete ? last_full_ : last_)[phone.name];
    if (std::exchange(last, said) == said) return;
    const std::string tip = hash_text(wallet->stored().chain.tip().name().hash);
    open_.push_back({&phone, tip, std::move(said)});
    wake(&open_);
}

// A chain that no node can give any more, after a crash or a lost store, is not compared.
void PhoneAudit::keep_comparing() {
    for (;; open_.pop_front()) {
        while (open_.empty()) wait_on(&open_);
        const Claim& claim = open_.front();
        for (Node& node : world_.nodes) {
            const auto chain = world_.ledger.chain(node, claim.tip);
            if (!chain) continue;
            compare(*claim.phone, claim.statement, *chain);
            break;
        }
    }
}

void PhoneAudit::check(Phone& phone, const Recount& recount) {
    compare(phone, said_by(*phone.wallet(), true), recount.blocks);
}

}  // namespace bezant::torture
