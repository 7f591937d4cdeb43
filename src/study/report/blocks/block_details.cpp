// SPDX-License-Identifier: Apache-2.0
#include "study/report/blocks/block_details.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "core/base/text_encoding.hpp"
#include "sim/results/wording.hpp"

namespace bezant::report {

namespace {

constexpr std::uint32_t first_nonces_shown = 3;

void print_try(const Fields& fields, const BlockHeader& header, std::uint32_t nonce) {
    fields.digits(fmt::format("{:>8}", nonce), hash_digits(header, nonce),
                  nonce == header.nonce ? Tone::strong : Tone::faint);
}

/// Returns the participants that accepted a block, in order of time.
std::vector<sim::ParticipantId> acceptors_of(const sim::BlockHistory& history) {
    std::vector<sim::ParticipantId> acceptors;
    for (sim::ParticipantId who = 0; who < history.reached.size(); ++who)
        if (history.reached[who]) acceptors.push_back(who);
    std::ranges::stable_sort(acceptors, {}, [&](auto who) { return *history.reached[who]; });
    return acceptors;
}

}  // namespace

std::vector<std::string> checks_of(const ShownBlock& block, const Parameters& parameters) {
    std::vector<std::string> checks;
    if (parameters.proof_of_work == ProofOfWork::searched)
        checks.emplace_back("the target is the right one, and the hash is below it");
    checks.emplace_back(parameters.is_signed()
                            ? "the previous block is final, and more than two thirds of the "
                              "signers have signed this one"
                            : "the previous block is valid, and the new block's time fits");
    checks.push_back(fmt::format("the hash fits the reward and the {}",
                                 counted(block.payments().size(), "payment", "payments")));
    checks.emplace_back(fmt::format("the {}'s signature matches its public key",
                                    parameters.is_signed() ? "proposer" : "miner"));
    std::size_t coins = 0;
    for (const SpendingTransaction& payment : block.payments()) coins += payment.spent.size();
    if (coins > 0) {
        checks.push_back(fmt::format("the payments spend {} that nobody has spent before",
                                     counted(coins, "coin", "coins")));
        checks.emplace_back("the owner of each coin has signed the payment");
        checks.emplace_back("no payment gives out more than its coins are worth");
    }
    checks.push_back(fmt::format("the reward is at most {} BZT plus the fees",
                                 to_text(subsidy_at(block.height, parameters))));
    return checks;
}

// A simulated miner tries the nonces of a header in order, from zero (sim::NonceSearch). So the
// hashes that are computed again here are those that it got.
void BlockDetails::print_search(BlockIndex index, const ShownBlock& block) const {
    const sim::ObservedWorld& world = people_.world();
    if (world.archive().parameters().proof_of_work != ProofOfWork::searched) return;
    const std::uint32_t found = block.header.nonce;
    const sim::BlockHistory* history = world.history(index);
    if (of_real_nodes_ || history == nullptr || !history->miner) {
        fields_.text("search",
                     "The miner does not report which nonces it tried. The first nonces and the "
                     "one that it found give this header these hashes:");
    } else if (found == 0) {
        fields_.text("search", fmt::format("The first nonce that {} tried on this header gave a "
                                           "hash below the target:",
                                           people_.name(*history->miner)));
    } else {
        fields_.text("search",
                     fmt::format("{} tried {} nonces on this header, from 0 on. Only the "
                                 "last gave a hash below the target:",
                                 people_.name(*history->miner), grouped(std::uint64_t{found} + 1)));
    }
    for (std::uint32_t nonce = 0; nonce < std::min(found, first_nonces_shown); ++nonce)
        print_try(fields_, block.header, nonce);
    if (found > first_nonces_shown) fields_.text("", "…");
    print_try(fields_, block.header, found);
}

void BlockDetails::print_checks(BlockIndex index, const ShownBlock& block) const {
    fields_.text("checks", "Each participant accepts the block only if");
    for (const std::string& check : checks_of(block, people_.world().archive().parameters()))
        fields_.text("", "- " + check);
    print_acceptance(index);
}

void BlockDetails::print_acceptance(BlockIndex index) const {
    const sim::BlockHistory* history = people_.world().history(index);
    if (history == nullptr) return;
    std::vector<sim::ParticipantId> acceptors = acceptors_of(*history);
    const std::size_t all = acceptors.size();
    acceptors.resize(std::min(all, participants_listed_max));
    std::size_t width = 0;
    for (const sim::ParticipantId who : acceptors)
        width = std::max(width, display_width(origin_of(*history, who)));
    std::vector<std::string> rows;
    for (const sim::ParticipantId who : acceptors) {
        rows.push_back(fmt::format("{}  passed all checks after {}",
                                   padded(origin_of(*history, who), width),
                                   sim::span_text(*history->reached[who])));
    }
    if (all > acceptors.size())
        rows.push_back(fmt::format("and {} more", grouped(all - acceptors.size())));
    if (of_real_nodes_) rows.emplace_back("Real nodes do not report who told them.");
    fields_.rows("accepted", rows);
}

/// Says how a participant came by a block: "Bob, told by Alice:".
std::string BlockDetails::origin_of(const sim::BlockHistory& history,
                                    sim::ParticipantId who) const {
    const std::string& name = people_.name(who);
    if (history.miner == who) return name + ", the miner:";
    const auto way = ways_.blocks.find(history.block);
    if (way == ways_.blocks.end() || !way->second.senders.contains(who)) return name + ":";
    return fmt::format("{}, told by {}:", name, people_.name(way->second.senders.at(who)));
}

void BlockDetails::print_transactions(BlockIndex index, const ShownBlock& block) const {
    const Archive& archive = people_.world().archive();
    for (std::size_t position = 0; position < block.transactions.size(); ++position) {
        fields_.title(transaction_title(block.height, position), Tone::accent);
        print_transaction(fields_, block.transactions[position], archive.parameters(),
                          people_.names_of_owners());
        if (const auto way = ways_.payments.find(archive.body(index)[position]);
            way != ways_.payments.end())
            fields_.text("spread", way->second.text(way->second.receivers, people_));
    }
}

}  // namespace bezant::report
