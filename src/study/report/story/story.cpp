// SPDX-License-Identifier: Apache-2.0
#include "study/report/story/story.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <initializer_list>
#include <utility>

#include "core/base/hex.hpp"
#include "core/base/text_encoding.hpp"
#include "sim/mining/hash_rate.hpp"
#include "sim/results/rule_words.hpp"
#include "sim/results/wording.hpp"
#include "study/report/blocks/report_choice.hpp"
#include "study/report/wrapped_text.hpp"

namespace bezant::report {

namespace {

/// A double spend needs a cheat and two payees.
constexpr std::uint32_t story_participants_min = 3;
/// An altered block needs another one after it.
constexpr std::uint32_t story_rounds_min = 2;
constexpr std::uint32_t story_rounds_max = 20;
constexpr std::size_t story_name_width_max = 40;

/// Flags, and what they are for.
using NextSteps = std::initializer_list<std::pair<std::string_view, std::string_view>>;
const NextSteps after_classroom{{"--view", "pay, mine and cheat yourself, in a browser"},
                                {"--save mine.toml", "write this run as a file, and make it yours"},
                                {"--attack majority", "let a cheat have most of the mining power"},
                                {"--verbose", "see every key, hash and signature"}};
const NextSteps after_exercise{{"--view", "watch it in a browser"},
                               {"--verbose", "see every key and hash"},
                               {"--out results", "keep ledger and tables"}};

/// Prints the paragraphs of a section.
struct Narrator {
    std::ostream& out;
    const TextStyle& style;
    const People& people;

    void title(std::string_view text) const { out << '\n' << heading(style, text); }
    void say(std::string_view label, std::string_view text, Tone tone = Tone::accent) const {
        out << wrapped(style, fmt::format("  {:<8}", label), text, tone);
    }
    [[nodiscard]] std::string digits(const BlockHash& hash) const {
        return short_digits(style, to_hex_reversed(hash.view()));
    }

    void tell(const AlteredPast& past) const {
        const std::string& cheat = people.name(past.cheat);
        const std::uint32_t height = past.height.value;
        const std::size_t others = people.world().size() - 1;
        title("What if a cheat alters the past?");
        say("Alter", fmt::format("On a copy of this network, {0} wants the money back. {0} changes "
                                 "the payee in block {1} from {2} to {0}, and signs again. That "
                                 "turns the block's hash {3} into {4}",
                                 cheat, height, people.name(past.payee), digits(past.true_hash),
                                 digits(past.altered_hash)));
        if (!past.refused_by.empty()) {
            say("Notice",
                fmt::format("{} {} that block: {}.", people.named(sim::named(past.refused_by)),
                            past.refused_by.size() == 1 ? "refuses" : "refuse",
                            past.rule == to_text(Reason::insufficient_work)
                                ? "the new hash is not below the target"
                                : sim::rule_text(past.rule)),
                Tone::good);
        }
        const std::string next =
            past.height < past.chain_height
                ? fmt::format(" But block {} points to the old hash, not to this one.", height + 1)
                : "";
        say("Retry", fmt::format("{} mines the block again, until its hash {} is below the "
                                 "target.{} The altered chain has {}, and the true one {}.",
                                 cheat, digits(past.mined_hash), next,
                                 counted(height, "block", "blocks"), past.chain_height.value));
        say("Result",
            fmt::format("{} others keep the true chain: only a longer one replaces it. "
                        "{} would have to mine faster than all of them together.",
                        past.unmoved == others ? fmt::format("The {}", others)
                                               : fmt::format("{} of the {}", past.unmoved, others),
                        cheat),
            past.unmoved == others ? Tone::good : Tone::bad);
    }

    void tell(const SpentTwice& twice) const {
        const auto& [first, second] = twice.payments;
        title("What if a cheat spends one coin twice?");
        say("Spend", fmt::format("{} signs two payments of the same coin of {} BZT, one to {} and "
                                 "one to {}: a double spend. Both signatures are good.",
                                 people.name(twice.cheat), to_text(twice.coin),
                                 people.name(first.payee), people.name(second.payee)));
        say("Relay",
            fmt::format(
                "Everybody keeps the payment that arrives first: {} for {}, {} for {}. Only a "
                "block can decide.",
                first.holders, people.name(first.payee), second.holders,
                people.name(second.payee)));
        const auto [lost, won] =
            std::ranges::minmax(twice.payments, {}, &SpentTwice::Payment::confirming);
        say("Result",
            fmt::format("{} mines block {}, which pays {}, and all {} accept it. The coin is now "
                        "spent, so the payment to {} is invalid. A payee should wait for a block.",
                        people.name(twice.miner), twice.height.value, people.name(won.payee),
                        won.confirming, people.name(lost.payee)),
            Tone::good);
    }

    /// Prints as many balances in a line as fit.
    void tell(const std::vector<Amount>& balances) const {
        constexpr std::size_t indent = 10;
        std::string line;
        for (sim::ParticipantId who = 0; who < balances.size(); ++who) {
            const std::string entry =
                fmt::format("{} {}{}", people.name(who), to_text(balances[who]),
                            who + 1 == balances.size() ? "." : ",");
            if (!line.empty() && indent + display_width(line + entry) > style.columns)
                say("", std::exchange(line, ""));
            line += entry + ' ';
        }
        say("", line);
    }
};

/// Whether blocks take many hashes, everybody mines, and nobody has half of the hash rate.
/// Otherwise the story's conclusions would be wrong.
bool does_work_protect(const sim::Scenario& scenario) {
    constexpr std::uint64_t hashes_min = 1'000;
    const std::vector<sim::HashRate> rates = sim::hash_rates(scenario);
    const auto [least, most] = std::ranges::minmax(rates, {}, &sim::HashRate::per_million_seconds);
    return scenario.network.hashes_per_block.value_or(hashes_min) >= hashes_min &&
           scenario.hash_rate_changes.empty() && least.per_million_seconds > 0 &&
           most.per_million_seconds < sim::sum_of(rates).per_million_seconds / 2;
}

bool is_disturbed(const sim::Scenario& scenario) {
    return !scenario.faults.empty() || !scenario.actions.empty();
}

}  // namespace

bool can_tell_cheats(const sim::Scenario& scenario) {
    constexpr std::uint64_t hashes_max = std::uint64_t{1} << 24U;  // they repeat all mining
    return !is_disturbed(scenario) && does_work_protect(scenario) &&
           scenario.workload.rounds >= story_rounds_min &&
           scenario.participants >= story_participants_min &&
           scenario.network.hashes_per_block.value_or(0) <= hashes_max;
}

bool is_story(const sim::Scenario& scenario, std::span<const std::string> labels) {
    if (std::ranges::any_of(labels, [](const std::string& name) {
            return display_width(name) > story_name_width_max;
        }))
        return false;
    const sim::NetworkSettings& network = scenario.network;
    const bool is_plain =
        scenario.attack.kind == sim::AttackKind::none && scenario.chaos.until == Duration{} &&
        scenario.churn.until == Duration{} && !scenario.discovery.on &&
        scenario.model == sim::Model::ledger && network.proof_of_work == ProofOfWork::searched &&
        network.signers == 0 && network.rules == "classroom" &&
        scenario.workload.kind == sim::WorkloadKind::rounds &&
        scenario.workload.rounds <= story_rounds_max &&
        scenario.participants <= participants_listed_max;
    const bool is_classroom =
        scenario.name == "classroom" && scenario.workload.payments_per_round > 0 &&
        (can_tell_cheats(scenario) || (network.difficulty && !is_disturbed(scenario)));
    return is_plain && (is_exercise(scenario) || is_classroom);
}

std::string question_of(const sim::Scenario& scenario) {
    return fmt::format(
        "{} people keep one ledger: the list of who has paid whom. Usually a bank keeps it, and "
        "everybody must trust the bank not to block, invent or change a payment. Here there is no "
        "bank. Each person has a copy, and talks only to neighbours. How can the copies stay the "
        "same, even if somebody cheats?",
        scenario.participants == 10 ? "Ten" : fmt::format("{}", scenario.participants));
}

void print_ending(std::ostream& out, const TextStyle& style, const People& people,
                  const sim::Summary& summary, const Cheats& cheats, std::string_view command) {
    const Narrator narrator{out, style, people};
    if (cheats.altered_past) narrator.tell(*cheats.altered_past);
    if (cheats.spent_twice) narrator.tell(*cheats.spent_twice);
    const auto& ledger = summary.ledger;
    narrator.title("What this run has shown");
    const std::uint64_t pending = summary.transactions.pending;
    narrator.say("Ledger",
                 fmt::format("Without a bank, all {} agree on {} with {}.{}", people.world().size(),
                             counted(summary.blocks.main_chain, "block", "blocks"),
                             counted(summary.transactions.confirmed, "payment", "payments"),
                             pending == 0 ? ""
                                          : fmt::format(" {} more {} pending.", pending,
                                                        pending == 1 ? "is" : "are")));
    if (cheats.altered_past && cheats.spent_twice) {
        narrator.say(
            "Safety",
            "Signatures let only the owner spend a coin. Work makes it too costly to alter "
            "the past. The chain lets each coin be spent only once.");
    }
    narrator.say("Money", fmt::format("It adds up: {} BZT at the start + {} BZT mined = {} BZT:",
                                      to_text(ledger.allocated),
                                      to_text(Amount{ledger.issued.value - ledger.allocated.value}),
                                      to_text(ledger.balances)));
    narrator.tell(ledger.by_participant);
    narrator.title("Try next");
    for (const auto& [flags, purpose] :
         is_exercise(people.world().scenario()) ? after_exercise : after_classroom)
        out << wrapped(style, fmt::format("  {} {:<19}", command, flags), purpose, Tone::strong);
}

}  // namespace bezant::report
