// SPDX-License-Identifier: Apache-2.0
#include "club/dues.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "club/member_name.hpp"
#include "core/base/hex.hpp"
#include "core/base/text_encoding.hpp"
#include "core/text/table.hpp"
#include "wallet/books/statement.hpp"

namespace bezant {

namespace {

Result<void> check_kept(const Due& due, const KnownRequest& request, const RunTerms& run,
                        Time now) {
    const auto refusal = [&](std::string what, std::string advice) {
        return unexpected{Error{due.where, std::move(what), std::move(advice)}};
    };
    const std::string naming = run.name.empty()
                                   ? "for new dues, name their run, such as --run June"
                                   : "for a new year, add the year to the name of the run";
    if ((request.has_money || !run.name.empty()) &&
        request.time < unix_seconds(run.earliest(now))) {
        return refusal(fmt::format("{} has {}a request with this note, of {}", due.member,
                                   request.has_money ? "paid " : "", statement_time(request.time)),
                       naming + "; 'bezant wallet requests' has the old links");
    }
    if (request.amount == due.amount) return {};
    return refusal(
        due.member + " has a request with this note and another amount",
        "ask for the difference with another note, or withdraw the wrong request; " + naming);
}

/// A wallet may skip half of its gap before its next request, so the advice doubles the limit.
Error error_of_long_list(std::uint32_t needed, const RunFacts& facts) {
    const std::uint32_t left = facts.requests_left - std::min(facts.requests_left, spare_requests);
    const std::uint32_t enough = (2 * (facts.gap_limit + needed - left) + 99) / 100 * 100;
    return input_error(
        fmt::format("the list needs {} new addresses, and the gap limit leaves {}", needed, left),
        enough > keys::gap_limit_max
            ? "shorten the list, or wait until earlier requests are paid"
            : fmt::format("allow more with 'bezant wallet gap-limit WALLET {}', and write that "
                          "number down with the seed phrase",
                          enough));
}

}  // namespace

RequestTerms terms_of(const Due& due, const std::string& note, const RunTerms& run,
                      bool has_currency) {
    RequestTerms terms{due.amount, note_of_dues(note, run.name, due.member)};
    terms.run = run.name;
    terms.member = due.member;
    if (!has_currency) return terms;
    terms.key =
        fmt::format("dues\n{}\n{}\n{}", likeness_of(note), likeness_of(run.name), due.member);
    return terms;
}

std::string key_of_dues(const MemberId& member, const std::string& note, const std::string& run) {
    return fmt::format("charge\n{}\n{}\n{}", to_hex(member.view()), likeness_of(run_spelling(note)),
                       likeness_of(run_spelling(run)));
}

Result<DuesPlan> plan_dues(std::span<const Due> dues, std::span<const KnownRequest> known,
                           const std::string& note, const RunTerms& run, const RunFacts& facts) {
    std::multimap<std::string, std::size_t> positions;
    for (std::size_t i = known.size(); i > 0; --i)
        positions.emplace(likeness_of(run_spelling(known[i - 1].note)), i - 1);
    // Only the name of a run may be spelt in another way: Müller is not Möller.
    const auto find = [&](const Due& due) {
        const std::string wanted = terms_of(due, note, run).note;
        const auto [first, end] = positions.equal_range(likeness_of(run_spelling(wanted)));
        const auto found = std::find_if(first, end, [&](const auto& each) {
            const std::string text = decomposed(known[each.second].note);
            return run.name.empty() ? text == decomposed(wanted)
                                    : text.ends_with(": " + decomposed(due.member));
        });
        return found == end ? positions.end() : found;
    };
    std::map<std::string, std::string_view> notes;  // by their outlines
    for (const KnownRequest& each : known) notes[outline_of(each.note)] = each.note;
    DuesPlan plan;
    std::uint32_t needed = 0;
    for (const Due& due : dues) {
        const auto found = find(due);
        if (found == positions.end()) {
            const auto like = notes.find(outline_of(terms_of(due, note, run).note));
            if (like != notes.end() && like->second.ends_with(": " + due.member))
                plan.similar_note = like->second;
            plan.kept.emplace_back();
            ++needed;
            continue;
        }
        const KnownRequest& request = known[found->second];
        if (auto checked = check_kept(due, request, run, facts.now); !checked)
            return unexpected{checked.error()};
        plan.kept.emplace_back(found->second);
        plan.remarks += fmt::format("{}: {} keeps the request of {}{}\n", due.where, due.member,
                                    statement_time(request.time),
                                    request.has_money ? ", which has got money" : "");
    }
    if (needed > 0 && needed + spare_requests > facts.requests_left)
        return unexpected{error_of_long_list(needed, facts)};
    return plan;
}

}  // namespace bezant
