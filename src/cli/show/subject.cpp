// SPDX-License-Identifier: Apache-2.0
#include "cli/show/subject.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <set>

#include "core/base/hex.hpp"
#include "core/base/suggestion.hpp"
#include "core/base/text_encoding.hpp"
#include "core/ledger/address.hpp"
#include "sim/topology/foreign_text.hpp"

namespace bezant::show {

namespace {

constexpr std::size_t hash_digits_min = 4;
constexpr std::size_t matches_named_max = 5;
/// A longer number that is no height of the chain is taken for the beginning of a hash.
constexpr std::size_t height_digits_max = 7;

struct Match {
    Subject subject;
    std::string text;  ///< what to write for it alone, and what it is
};
using Matches = std::vector<Match>;

/// Returns the beginning of a hash or an address as reports write it: "00ab…", "stranger 00ab".
std::string beginning_in(std::string_view word) {
    for (const std::string_view dots : {"…", "..."})
        if (word.ends_with(dots)) word.remove_suffix(dots.size());
    if (constexpr std::string_view stranger = "stranger "; word.starts_with(stranger))
        word.remove_prefix(stranger.size());
    return ascii_lower_case(word);
}

/// Reads a number without a leading zero, with which the hashes of blocks begin.
std::optional<std::uint32_t> plain_number(std::string_view word) {
    if (word.size() > 1 && word.starts_with('0')) return std::nullopt;
    std::uint32_t number = 0;
    const auto [end, error] = std::from_chars(word.data(), word.data() + word.size(), number);
    if (error != std::errc{} || end != word.data() + word.size()) return std::nullopt;
    return number;
}

bool looks_like_height(std::string_view word) {
    return word.size() <= height_digits_max && plain_number(word);
}

bool is_hexadecimal(std::string_view text) {
    return !text.empty() && text.find_first_not_of("0123456789abcdef") == text.npos;
}

/// A name counts as it is written, or else in any case of its ASCII letters.
Matches participants_called(std::string_view word, const Names& names) {
    const std::vector<Holder>& all = names.participants();
    Matches exact;
    Matches similar;
    for (std::size_t number = 0; number < all.size(); ++number) {
        if (ascii_lower_case(all[number].name) != ascii_lower_case(word)) continue;
        (all[number].name == word ? exact : similar)
            .push_back({all[number], fmt::format("'#{}' is {}", number, all[number].name)});
    }
    if (!exact.empty()) return exact;
    const auto number = word.starts_with('#') ? plain_number(word.substr(1)) : std::nullopt;
    if (number && *number < all.size()) return {{all[*number], {}}};
    return similar;
}

std::set<PublicKeyHash> owners_in(const IndexedLedger& ledger, const Names& names) {
    std::set<PublicKeyHash> owners;
    for (const Holder& participant : names.participants())
        owners.insert(participant.owners.begin(), participant.owners.end());
    for (const auto& indexed : ledger.transactions()) {
        const Transaction& transaction = ledger.transaction(indexed.place);
        for (const Output& output : transaction.outputs)
            if (output.amount > Amount{}) owners.insert(output.owner);
        if (indexed.place.position == 0 && indexed.place.height != Height{})
            owners.insert(public_key_hash(transaction.inputs.front().public_key));
    }
    return owners;
}

std::set<PublicKey> keys_in(const IndexedLedger& ledger, const Names& names) {
    std::set<PublicKey> keys;
    for (const Holder& participant : names.participants()) keys.insert(*participant.key);
    for (const auto& indexed : ledger.transactions()) {
        if (indexed.place.height == Height{}) continue;
        for (const Input& input : ledger.transaction(indexed.place).inputs)
            keys.insert(input.public_key);
    }
    return keys;
}

Matches addresses_beginning(const std::string& beginning, const IndexedLedger& ledger,
                            const Names& names) {
    Matches matches;
    for (const PublicKeyHash& owner : owners_in(ledger, names)) {
        const std::string address = address_of(owner, ledger.parameters().address_prefix);
        if (address.starts_with(beginning)) matches.push_back({names.holder_of(owner), address});
    }
    return matches;
}

Matches hashes_beginning(const std::string& beginning, const IndexedLedger& ledger,
                         const Names& names) {
    constexpr std::size_t further_digits = 8;
    Matches matches;
    const auto offer = [&](const std::string& digits, const auto& make) {
        if (!digits.starts_with(beginning)) return false;
        Match& match = matches.emplace_back(make());
        match.text = digits.substr(0, beginning.size() + further_digits) + " is " + match.text;
        return true;
    };
    for (Height height; height.value < ledger.blocks().size(); height = next(height)) {
        offer(to_hex_reversed(block_hash(ledger.blocks()[height.value].header).view()),
              [&] { return Match{height, fmt::format("block {}", height.value)}; });
    }
    for (const auto& indexed : ledger.transactions()) {
        const Place place = indexed.place;
        const auto make = [&] {
            return Match{place,
                         ascii_lower_case(report::transaction_title(place.height, place.position))};
        };
        if (!offer(to_hex_reversed(indexed.id.view()), make))
            offer(to_hex_reversed(full_transaction_id(ledger.transaction(place)).view()), make);
    }
    const auto offer_holder = [&](ByteView bytes, const PublicKeyHash& owner, const char* what) {
        offer(to_hex(bytes),
              [&] { return Match{names.holder_of(owner), what + names.name_of(owner)}; });
    };
    for (const PublicKey& key : keys_in(ledger, names))
        offer_holder(key.view(), public_key_hash(key), "the key of ");
    for (const PublicKeyHash& owner : owners_in(ledger, names))
        offer_holder(owner.view(), owner, "the hash of the key of ");
    return matches;
}

Error ambiguity(std::string_view word, const Matches& matches) {
    std::string advice = "write one of them in full, or more of it:";
    for (std::size_t i = 0; i < std::min(matches.size(), matches_named_max); ++i)
        advice += "\n    " + matches[i].text;
    if (matches.size() > matches_named_max)
        advice += fmt::format("\n    and {} more", matches.size() - matches_named_max);
    return usage_error(fmt::format("{} fits {} things", sim::in_quotes(word), matches.size()),
                       advice);
}

Error unknown_name(std::string_view word, const Names& names) {
    const std::string quoted = sim::in_quotes(word);
    if (names.participants().empty()) {
        return usage_error(
            fmt::format("{} is no height, hash or address, and no names are known", quoted),
            "a ledger has no names: keep the participants.json of its run beside it, or write an "
            "address");
    }
    std::vector<std::string_view> all;
    for (const Holder& participant : names.participants()) all.push_back(participant.name);
    const auto meant = nearest(word, all);
    return usage_error(
        fmt::format("no participant is called {}", quoted),
        meant ? fmt::format("did you mean '{}'?", *meant)
              : fmt::format("write a height, a hash, an address, a name such as '{}', or a number "
                            "from '#0' to '#{}'",
                            all.front(), all.size() - 1));
}

/// Explains why a word fits nothing, by what it looks like.
Error unknown_word(std::string_view word, const IndexedLedger& ledger, const Names& names) {
    constexpr std::size_t address_bytes_min = 61;
    const std::string quoted = sim::in_quotes(word);
    const std::string beginning = beginning_in(word);
    const std::string& prefix = ledger.parameters().address_prefix;
    if (looks_like_height(word)) {
        return usage_error(
            fmt::format("there is no block {}", word),
            fmt::format("write a height from 0 to {}", ledger.account().height.value));
    }
    if (is_hexadecimal(beginning) && beginning.size() >= hash_digits_min) {
        return usage_error(fmt::format("no block, payment or key begins with {}", quoted),
                           "compare the digits; only the main chain is shown, without stale blocks "
                           "and payments that wait");
    }
    if (is_hexadecimal(beginning) && beginning.find_first_of("0123456789") != beginning.npos) {
        return usage_error(
            fmt::format("{} is too short for a hash", quoted),
            fmt::format("write {} digits or more, or a height without a leading zero",
                        hash_digits_min));
    }
    if (word.size() >= address_bytes_min && word.contains('1')) {
        if (const auto owner = address_from_text(word, prefix); !owner)
            return usage_error(owner.error().text, "copy the address again");
    }
    if (beginning.starts_with(prefix + '1')) {
        return usage_error(fmt::format("no address in the ledger begins with {}", quoted),
                           "compare the letters, or write the whole address");
    }
    return unknown_name(word, names);
}

}  // namespace

Result<Subject> find_subject(std::string_view word, const IndexedLedger& ledger,
                             const Names& names) {
    if (const auto number = plain_number(word); number && *number < ledger.blocks().size())
        return Height{*number};
    const std::string& prefix = ledger.parameters().address_prefix;
    if (const auto address = address_on(ledger.parameters(), word))
        return names.holder_of(address->owner);
    const std::string beginning = beginning_in(word);
    Matches matches = participants_called(word, names);
    if (matches.empty() && beginning.starts_with(prefix + '1'))
        matches = addresses_beginning(beginning, ledger, names);
    if (matches.empty() && is_hexadecimal(beginning) && beginning.size() >= hash_digits_min &&
        !looks_like_height(word))
        matches = hashes_beginning(beginning, ledger, names);
    if (matches.empty()) return unexpected{unknown_word(word, ledger, names)};
    if (matches.size() > 1) return unexpected{ambiguity(word, matches)};
    return std::move(matches.front().subject);
}

}  // namespace bezant::show
