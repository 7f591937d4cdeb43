// SPDX-License-Identifier: Apache-2.0
#include "lab/judge/narrator.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdlib>

#include "core/ledger/codec.hpp"

namespace bezant::lab {

namespace {

std::string giver(const std::optional<std::string>& from) {
    return from ? *from + " sends your node" : "Your node gets";
}

/// Joins the parts, of which only the first are written if there are many.
std::string listed(std::vector<std::string> parts, std::string_view none) {
    constexpr std::size_t parts_max = 5;
    if (parts.empty()) return std::string{none};
    if (const std::size_t count = parts.size(); count > parts_max) {
        parts.resize(2);
        parts.push_back(fmt::format("and {} more", count - 2));
    }
    return fmt::format("{}", fmt::join(parts, ", "));
}

}  // namespace

std::string money(Amount amount) {
    std::string text = to_text(amount);
    text.erase(text.find_last_not_of('0') + 1);
    if (text.ends_with('.')) text.pop_back();
    return text + " BZT";
}

std::string capitalised(std::string text) {
    if (!text.empty() && text[0] >= 'a' && text[0] <= 'z')
        text[0] = static_cast<char>(text[0] - 'a' + 'A');
    return text;
}

Narrator::Narrator(const Setting& setting, const PublicKeyHash& own)
    : setting_(setting), own_(own) {
    const Transaction& allocation = setting.parameters.genesis.transactions.front();
    blocks_[setting.parameters.genesis_hash] = {.height = Height{0}, .name = "genesis"};
    transactions_.push_back({allocation, transaction_id(allocation), "the coinbase of genesis"});
    if (const auto found = setting.names.find(own); found != setting.names.end())
        lines_.push_back(fmt::format("Your node runs as {}.", found->second));
}

void Narrator::add_step(const std::string& sentence) {
    lines_.push_back(fmt::format("Event {}: {}", event_, sentence));
}

void Narrator::tell(const NodeEvent& event, std::uint64_t number, std::uint32_t time) {
    event_ = number;
    if (const auto* paid = std::get_if<PaymentArrives>(&event)) {
        const bool is_new = find(paid->payment) == nullptr;
        add_step(fmt::format("{} {}.", giver(paid->from), name(paid->payment)));
        if (is_new) tell_payment(paid->payment);
    } else if (const auto* arrived = std::get_if<BlockArrives>(&event)) {
        tell_arrival(*arrived, time);
    } else if (const auto* order = std::get_if<Pay>(&event)) {
        add_step(fmt::format("Your node is asked to pay {} to {}, with a fee of {}.",
                             money(order->amount), name(order->owner), money(order->fee)));
    } else if (std::holds_alternative<Mine>(event)) {
        add_step("Your node is asked to mine.");
    } else if (const auto* connection = std::get_if<PeerConnects>(&event)) {
        add_step(connection->peer + " connects.");
    } else if (const auto* request = std::get_if<BlockRequested>(&event)) {
        add_step(fmt::format("{} asks your node for {}.", request->from, name(request->hash)));
    }
}

void Narrator::tell_arrival(const BlockArrives& event, std::uint32_t time) {
    const Block& block = event.block;
    const std::string sentence = fmt::format("{} {}", giver(event.from), name(block));
    const auto [told, is_new] = told_blocks_.try_emplace(block_hash(block.header), block);
    if (!is_new && told->second == block) return add_step(sentence + " again.");
    told->second = block;
    add_step(is_new ? fmt::format("{}, on {}.", sentence, name(block.header.previous))
                    : sentence + " again, with the same header and other contents.");
    // A block's time is told only if it is unusual.
    if (std::abs(std::int64_t{block.header.time} - time) >
        std::int64_t{5} * setting_.parameters.block_interval_seconds)
        lines_.push_back(
            fmt::format("   time: {}, and the event's is {}", block.header.time, time));
    tell_contents(block);
}

void Narrator::tell_made(const Transaction& payment) {
    lines_.push_back(fmt::format("   It makes {}.", name(payment)));
    tell_payment(payment);
}

void Narrator::tell_made(const Block& block) {
    const std::string own_name = name(block);
    lines_.push_back(fmt::format("   It makes {}, on {}.", own_name, name(block.header.previous)));
    tell_contents(block);
}

void Narrator::tell_contents(const Block& block) {
    // Telling is quadratic, and nothing in such a block matters but its size.
    if (encoded_size(block) > std::size_t{2} * setting_.parameters.block_bytes_max) return;
    for (const Transaction& transaction : block.transactions) {
        const bool is_new = find(transaction) == nullptr;
        if (transaction.is_coinbase()) {
            if (is_new) {
                transactions_.push_back(
                    {transaction, transaction_id(transaction), "the coinbase of " + name(block)});
            }
            lines_.push_back("   coinbase: " + outputs_of(transaction));
        } else if (is_new) {
            tell_payment(transaction);
        } else {
            lines_.push_back("   " + name(transaction));
        }
    }
}

void Narrator::tell_payment(const Transaction& payment) {
    std::vector<std::string> coins;
    coins.reserve(payment.inputs.size());
    for (const Input& input : payment.inputs) coins.push_back(name(input.previous));
    const std::string own_name = name(payment);
    const Named& first = *std::ranges::find(transactions_, transaction_id(payment), &Named::id);
    if (first.transaction != payment) {
        lines_.push_back(fmt::format("   {}: {} with another signature", own_name, first.name));
        return;
    }
    lines_.push_back(fmt::format("   {}: spends {}; gives {}{}", own_name, listed(coins, "nothing"),
                                 outputs_of(payment),
                                 payment.lock_height == Height{0}
                                     ? std::string{}
                                     : fmt::format("; lock height {}", payment.lock_height.value)));
}

std::string Narrator::outputs_of(const Transaction& transaction) const {
    std::vector<std::string> outputs;
    outputs.reserve(transaction.outputs.size());
    for (const Output& output : transaction.outputs)
        outputs.push_back(fmt::format("{} to {}", money(output.amount), name(output.owner)));
    return listed(outputs, "nothing");
}

std::string Narrator::name(const PublicKeyHash& owner) const {
    if (owner == own_) return "you";
    const auto found = setting_.names.find(owner);
    return found == setting_.names.end() ? "a stranger" : found->second;
}

std::string Narrator::whose(const PublicKeyHash& owner) const {
    return owner == own_ ? "your" : name(owner) + "'s";
}

const Narrator::Named* Narrator::find(const Transaction& transaction) const {
    const auto found = std::ranges::find(transactions_, transaction, &Named::transaction);
    return found == transactions_.end() ? nullptr : &*found;
}

std::string Narrator::name(const Transaction& transaction) {
    if (const Named* known = find(transaction)) return known->name;
    std::string text = fmt::format("payment {}", ++payments_);
    if (setting_.is_pictured && !transaction.inputs.empty() && !transaction.outputs.empty()) {
        const Output& paid = transaction.outputs.front();
        text = fmt::format("{} payment of {} to {}",
                           whose(public_key_hash(transaction.inputs.front().public_key)),
                           money(paid.amount), name(paid.owner));
    }
    transactions_.push_back({transaction, transaction_id(transaction), std::move(text)});
    return transactions_.back().name;
}

std::string Narrator::name(const BlockHash& block) {
    const auto found = blocks_.find(block);
    return found == blocks_.end() ? "an unknown block" : found->second.name;
}

// The height of an orphan is the one that its coinbase states.
std::string Narrator::name(const Block& block) {
    const BlockHash& parent = block.header.previous;
    if (!blocks_.contains(parent) && !block.transactions.empty() &&
        block.transactions.front().lock_height > Height{1})
        note(parent, Height{block.transactions.front().lock_height.value - 1});
    const Height height = blocks_.contains(parent) ? next(blocks_[parent].height) : Height{1};
    NamedBlock& named = note(block_hash(block.header), height);
    if (setting_.is_pictured && named.height > Height{0} && !block.transactions.empty() &&
        block.transactions.front().is_coinbase()) {
        named.name = fmt::format(
            "{} block {}",
            whose(public_key_hash(block.transactions.front().inputs.front().public_key)),
            height.value);
    }
    return named.name;
}

Narrator::NamedBlock& Narrator::note(const BlockHash& block, Height height) {
    const auto rivals = std::ranges::count_if(
        blocks_, [&](const auto& other) { return other.second.height == height; });
    std::string text = fmt::format("block {}", height.value);
    if (rivals > 0) text += static_cast<char>('a' + rivals % 26);
    if (setting_.is_pictured) text = fmt::format("the missing block {}", height.value);
    return blocks_.try_emplace(block, NamedBlock{height, std::move(text)}).first->second;
}

std::string Narrator::name(const OutPoint& coin) const {
    const auto maker = std::ranges::find(transactions_, coin.transaction, &Named::id);
    if (maker == transactions_.end()) return "an unknown coin";
    if (coin.index >= maker->transaction.outputs.size())
        return fmt::format("the output with index {} of {}", coin.index, maker->name);
    const Output& output = maker->transaction.outputs[coin.index];
    return fmt::format("{} coin of {}{}", whose(output.owner), money(output.amount),
                       maker == transactions_.begin() ? "" : " from " + maker->name);
}

std::vector<Transaction> Narrator::with_id(const TransactionId& id) const {
    std::vector<Transaction> all;
    for (const Named& each : transactions_) {
        if (each.id == id) all.push_back(each.transaction);
    }
    return all;
}

}  // namespace bezant::lab
