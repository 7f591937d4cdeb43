// SPDX-License-Identifier: Apache-2.0
#include "study/report/story/first_block.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "core/base/hex.hpp"
#include "study/report/blocks/block_details.hpp"
#include "study/report/wrapped_text.hpp"

namespace bezant::report {

namespace {

constexpr std::size_t hops_told_max = 6;
constexpr std::uint32_t failed_nonces_told = 2;
/// Enough digits to compare a hash with the target.
constexpr std::size_t compared_digits = 24;

struct FirstBlock {
    std::ostream& out;
    const TextStyle& style;
    const People& people;
    const Ways& ways;
    BlockIndex index;
    const Archive& archive = people.world().archive();
    ShownBlock block = shown_block(archive, index);
    std::string miner = people.name_of(public_key_hash(archive.outline(index).miner));

    void say(std::string_view verb, std::string_view text) const {
        out << wrapped(style, fmt::format("  {:<10}", verb), text, Tone::accent);
    }
    void step(std::string_view verb, std::string_view text) const {
        out << '\n';
        say(verb, text);
    }
    void row(std::string_view lead, std::string_view text) const {
        out << wrapped(style, fmt::format("              {}", lead), text);
    }

    void print_signing() const {
        const SpendingTransaction& payment = block.payments().front();
        const PaymentStory story = story_of(payment, people.names_of_owners());
        const Signature& signature = payment.transaction.inputs.front().signature;
        say("Sign",
            fmt::format("{0} pays {1} {2} BZT, and signs the payment. Only {0}'s secret key can "
                        "make the signature {3}, and it fits only this payment. So nobody else "
                        "can spend {0}'s coins or alter it.",
                        story.payer, story.payee, to_text(story.amount),
                        short_digits(style, to_hex(signature.view()))));
    }

    void print_spreading() const {
        const auto way = ways.payments.find(archive.body(index)[1]);
        if (way == ways.payments.end()) return;
        step("Broadcast", "Each neighbour validates the payment, and passes it on:");
        const auto hops = way->second.by_hops();
        for (std::size_t hop = 0; hop < std::min(hops.size(), hops_told_max); ++hop)
            row(fmt::format("hop {}  ", hop + 1), way->second.text(hops[hop], people));
        if (hops.size() > hops_told_max) row("", fmt::format("and so on, to hop {}", hops.size()));
    }

    void print_number(std::string_view label, const std::string& hex, std::string_view note) const {
        row(fmt::format("{:<13}", label),
            fmt::format("{}…{}", hex.substr(0, compared_digits), note));
    }

    // A simulated miner tries the nonces of a header in order, from zero (sim::NonceSearch).
    void print_mining() const {
        step("Mine",
             fmt::format(
                 "Adding a block of payments to the ledger costs work, and so would altering one. "
                 "A block counts only if its hash, a fingerprint of all its bytes, is below a "
                 "target. So a miner changes a number in the block, the "
                 "nonce, again and again. {} succeeds:",
                 miner));
        print_number("target", target_digits(block.header), "");
        const std::uint32_t found = block.header.nonce;
        for (std::uint32_t nonce = 0; nonce < std::min(found, failed_nonces_told); ++nonce) {
            print_number(fmt::format("nonce {}", nonce), hash_digits(block.header, nonce),
                         " is too high");
        }
        print_number(fmt::format("nonce {}", grouped(found)), hash_digits(block.header, found),
                     " is below the target");
    }

    void print_chaining() const {
        step("Chain",
             "Each block has a hash pointer: the hash of the block before it, back to a start "
             "block. "
             "The miner earns new money, and the payers' fees.");
        print_brief_block({out, style}, block, people.names_of_owners());
    }

    void print_checking() const {
        const sim::BlockHistory* history = people.world().history(index);
        const auto way = ways.blocks.find(index);
        if (history == nullptr || history->reached.empty() || way == ways.blocks.end()) return;
        const sim::ParticipantId neighbour = way->second.receivers.front();
        if (!history->reached[neighbour]) return;
        step("Validate", fmt::format("{} broadcasts the block. {} trusts nobody, and checks that",
                                     miner, people.name(neighbour)));
        for (const std::string& check : checks_of(block, archive.parameters()))
            row(style.unicode ? "✓ " : "+ ", check);
        say("", fmt::format("All check like this. The block reaches {} in {}.",
                            counted(way->second.receivers.size(), "other", "others"),
                            counted(way->second.by_hops().size(), "hop", "hops")));
    }
};

}  // namespace

void print_first_block(std::ostream& out, const TextStyle& style, const People& people,
                       const Ways& ways, BlockIndex block) {
    const FirstBlock first{out, style, people, ways, block};
    first.print_signing();
    first.print_spreading();
    first.print_mining();
    first.print_chaining();
    first.print_checking();
}

}  // namespace bezant::report
