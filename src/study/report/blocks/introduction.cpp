// SPDX-License-Identifier: Apache-2.0
#include "study/report/blocks/introduction.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "core/base/hex.hpp"
#include "core/base/text_encoding.hpp"
#include "core/ledger/address.hpp"
#include "study/report/wrapped_text.hpp"

namespace bezant::report {

namespace {

/// This many participants of a large network are introduced.
constexpr std::size_t introduced_of_many = 10;
constexpr std::size_t neighbours_named_max = 6;
/// With longer names a participant takes several lines instead of a row of the table.
constexpr std::size_t introduced_name_width_max = 30;

struct Introduction {
    std::ostream& out;
    const TextStyle& style;
    const People& people;
    const sim::Graph& graph;
    const IdentityOf& identity_of;
    ReportChoice choice;

    [[nodiscard]] std::string neighbours_of(sim::ParticipantId who) const {
        if (people.world().scenario().discovery.on) return "those that it finds";
        std::vector<std::string> names;
        for (const sim::NodeIndex other : graph.neighbours(who))
            names.push_back(people.name(other));
        if (names.empty()) return "none";
        return listed(
            names, choice.detail == Detail::full ? participants_listed_max : neighbours_named_max);
    }

    void print_row(sim::ParticipantId who, std::size_t name_width) const {
        const std::string key = short_digits(style, to_hex(identity_of(who).key.view()));
        out << wrapped(style,
                       fmt::format("  {}  {}  ", padded(people.numbered(who), name_width), key),
                       neighbours_of(who));
    }

    void print_titles(std::size_t name_width) const {
        const std::size_t key_width =
            display_width(short_digits(style, to_hex(PublicKey{}.view())));
        out << toned(style, Tone::faint,
                     fmt::format("  {}  {}  neighbours", padded("", name_width),
                                 padded("public key", key_width)))
            << '\n';
    }

    void print_fields(sim::ParticipantId who) const {
        const Fields fields{out, style};
        const Identity identity = identity_of(who);
        const std::string key = to_hex(identity.key.view());
        fields.title(people.numbered(who), Tone::strong);
        if (choice.detail == Detail::full) {
            fields.digits("key", key);
            fields.text("address",
                        address_of(identity.owners.front(),
                                   people.world().archive().parameters().address_prefix));
        } else {
            fields.text("key", short_digits(style, key));
        }
        fields.text("linked to", neighbours_of(who));
    }

    /// An exercise can be checked by hand, so it says what everybody starts with.
    void print_balances() const {
        const sim::Scenario& scenario = people.world().scenario();
        const auto& balances = scenario.network.balances;
        if (!is_exercise(scenario)) return;
        std::vector<std::string> parts;
        for (const auto& [who, balance] : balances)
            parts.push_back(fmt::format("{} {} BZT", people.name(who), to_text(balance)));
        if (balances.size() < people.world().size())
            parts.push_back(fmt::format(
                "{} {} BZT", balances.empty() ? "each participant" : "each of the others",
                to_text(scenario.network.allocation)));
        out << wrapped(
            style, "  ",
            fmt::format("The start block gives {}.", listed(parts, participants_listed_max)));
    }

    [[nodiscard]] std::string explanation() const {
        if (choice.is_story)
            return "Each owns coins, which are like banknotes of any value, in bezants (BZT). Each "
                   "signs with a secret key, and others check that with the public key.";
        const std::string text =
            choice.of_real_nodes
                ? "Each signs its blocks with a secret key, and the others check that with its "
                  "public key. Its wallet has further keys, which sign payments."
                : "Each signs its payments and blocks with a secret key, and the others check that "
                  "with its public key.";
        if (const std::size_t signers = people.world().archive().parameters().signers.size()) {
            if (signers == 1)
                return text + fmt::format(" Nobody mines: a block is final when {} has signed it.",
                                          people.name(0));
            return text + fmt::format(
                              " Nobody mines: the first {} take turns to propose a block, and it "
                              "is final when {} of them have signed it.",
                              signers, quorum_of(signers));
        }
        if (people.world().archive().parameters().proof_of_work == ProofOfWork::searched)
            return text + " A miner tries nonces until the hash of its block is below the target.";
        return text + " Nobody tries nonces in this run: chance decides who finds a block.";
    }
};

}  // namespace

void print_introduction(std::ostream& out, const TextStyle& style, const People& people,
                        const sim::Graph& graph, const IdentityOf& identity_of,
                        ReportChoice choice) {
    const Introduction introduction{out, style, people, graph, identity_of, choice};
    const std::size_t all = people.world().size();
    const std::size_t shown = all <= participants_listed_max ? all : introduced_of_many;
    std::size_t name_width = 0;
    for (sim::ParticipantId who = 0; who < shown; ++who)
        name_width = std::max(name_width, display_width(people.numbered(who)));
    const bool is_table = choice.detail != Detail::full && name_width <= introduced_name_width_max;
    out << '\n' << heading(style, "Participants");
    out << wrapped(style, "  ", introduction.explanation()) << (choice.is_story ? "" : "\n");
    if (is_table) introduction.print_titles(name_width);
    for (sim::ParticipantId who = 0; who < shown; ++who) {
        if (is_table) {
            introduction.print_row(who, name_width);
        } else {
            introduction.print_fields(who);
        }
    }
    introduction.print_balances();
    if (shown < all) {
        out << fmt::format("  and {} more; {} FOLDER writes all public keys to participants.json\n",
                           grouped(all - shown), choice.of_real_nodes ? "--data" : "--out");
    }
}

}  // namespace bezant::report
