// SPDX-License-Identifier: Apache-2.0
#include "core/ledger/parameters_codec.hpp"
#include "core/ledger/certificate.hpp"

#include <algorithm>
#include <array>

#include "core/base/text_encoding.hpp"
#include "core/ledger/address.hpp"
#include "core/ledger/stated_rules.hpp"

namespace bezant {

namespace {

constexpr std::string_view lower_case_and_digits = "abcdefghijklmnopqrstuvwxyz0123456789";

/// Stands in the place of the schedule, so that older programs refuse a signed network.
constexpr std::uint8_t signed_schedule = 128;
/// The same for a signed network with a currency.
constexpr std::uint8_t currency_schedule = 129;
/// Is added to the schedule if the work is sampled, so that the genesis block commits to that.
constexpr std::uint8_t sampled_mark = 64;

bool has_rules_of_signers(const Parameters& parameters) {
    if (!parameters.is_signed()) return true;
    Parameters expected = parameters;
    set_signers(expected, parameters.signers);
    return expected == parameters && is_valid_list(parameters.signers);
}

bool is_word(std::string_view text, std::size_t bytes_max, std::string_view also = "") {
    return !text.empty() && text.size() <= bytes_max && std::ranges::all_of(text, [&](char letter) {
        return lower_case_and_digits.contains(letter) || also.contains(letter);
    });
}

bool is_short_line(std::string_view text, std::size_t bytes_max) {
    return !text.empty() && text.size() <= bytes_max && is_one_line(text);
}

bool has_valid_currency(const Parameters& parameters) {
    const std::optional<Currency>& currency = parameters.currency;
    return !currency || (parameters.is_signed() && bezant::is_valid(*currency) &&
                         parameters.address_prefix.size() <= topic_prefix_bytes_max);
}

bool allocates_hundredths(const Transaction& coinbase) {
    return std::ranges::all_of(coinbase.outputs, [](const Output& each) {
        return each.amount > Amount{} && each.amount.value % hundredth.value == 0;
    });
}

bool is_genesis(const Parameters& parameters) {
    const Block& block = parameters.genesis;
    const auto first = target_from_compact(parameters.first_target());
    return block.transactions.size() == 1 && block.transactions.front().is_coinbase() &&
           block.transactions.front().lock_height == Height{0} && block.header.previous.is_zero() &&
           block.header.merkle_root == merkle_root(block) && first &&
           first <= target_from_compact(parameters.target_limit) &&
           parameters.genesis_hash == block_hash(block.header) &&
           checked_maximum_supply(parameters).has_value() &&
           (!parameters.currency || allocates_hundredths(block.transactions.front()));
}

struct FieldCheck {
    std::string_view field;
    bool (*is_valid)(const Parameters&);
};

// The checks are in the order of the fields. Each looks at its own field and those before it.
constexpr std::array<FieldCheck, 12> field_checks{{
    {"name", [](const Parameters& p) { return is_word(p.name, network_name_bytes_max, "-_"); }},
    {"address prefix",
     [](const Parameters& p) { return is_word(p.address_prefix, address_prefix_bytes_max); }},
    {"schedule", [](const Parameters& p) { return p.schedule <= TargetSchedule::bounded; }},
    {"target limit",
     [](const Parameters& p) { return target_from_compact(p.target_limit).has_value(); }},
    {"block interval", [](const Parameters& p) { return p.block_interval_seconds > 0; }},
    {"half life", [](const Parameters& p) { return p.half_life_seconds > 0; }},
    {"halving interval", [](const Parameters& p) { return p.halving_interval > 0; }},
    {"block bytes",
     [](const Parameters& p) {
         return p.block_bytes_max >= block_bytes_least && p.block_bytes_max <= block_bytes_most;
     }},
    {"transaction bytes",
     [](const Parameters& p) {
         return p.transaction_bytes_max >= transaction_bytes_min &&
                p.transaction_bytes_max <= p.block_bytes_max;
     }},
    {"signer", has_rules_of_signers},
    {"currency", has_valid_currency},
    {genesis_field, is_genesis},
}};

// Returns true for a field without a check.
bool is_valid(std::string_view field, const Parameters& parameters) {
    return std::ranges::all_of(field_checks, [&](const FieldCheck& check) {
        return check.field != field || check.is_valid(parameters);
    });
}

Block decode_genesis(Decoder& in) {
    const std::uint32_t length = in.u32("genesis length");
    auto genesis = block_from_bytes(in.raw(length, genesis_field));
    if (!genesis) {
        in.fail(DecodeReason::bad_value, genesis_field);
        return {};
    }
    return std::move(*genesis);
}

}  // namespace

std::optional<std::string_view> invalid_field(const Parameters& parameters) {
    for (const FieldCheck& check : field_checks) {
        if (!check.is_valid(parameters)) return check.field;
    }
    return std::nullopt;
}

namespace {

void encode_rules(Encoder& out, const Parameters& parameters) {
    out.text(parameters.name);
    out.text(parameters.address_prefix);
    const std::uint8_t of_signers = parameters.currency ? currency_schedule : signed_schedule;
    const auto of_miners = static_cast<std::uint8_t>(static_cast<int>(parameters.schedule) +
                                                     (is_sampled(parameters) ? sampled_mark : 0));
    out.u8(parameters.is_signed() ? of_signers : of_miners);
    out.u32(parameters.target_limit.value);
    out.u32(parameters.block_interval_seconds);
    out.u32(parameters.half_life_seconds);
    out.u64(parameters.initial_subsidy.value);
    out.u32(parameters.halving_interval);
    out.u32(parameters.coinbase_maturity);
    out.u32(parameters.block_bytes_max);
    out.u32(parameters.transaction_bytes_max);
    out.u32(parameters.future_seconds_max);
    if (parameters.is_signed()) encode(out, parameters.signers);
    if (parameters.currency) encode(out, *parameters.currency);
}

Bytes bytes_of_rules(const Parameters& parameters) {
    Bytes bytes;
    Encoder out{bytes};
    encode_rules(out, parameters);
    return bytes;
}

/// Whether the name and the first target alone say what the rules are.
bool has_built_in_rules(const Parameters& parameters, CompactTarget first) {
    auto built_in = built_in_parameters(parameters.name);
    if (!built_in) return false;
    if (built_in->schedule == TargetSchedule::fixed) built_in->target_limit = first;
    return bytes_of_rules(*built_in) == bytes_of_rules(parameters);
}

}  // namespace

void set_genesis(Parameters& parameters, std::uint32_t time, CompactTarget first,
                 std::span<const Output> allocation) {
    const Bytes rules = bytes_of_rules(parameters);
    const std::string network = has_built_in_rules(parameters, first)
                                    ? parameters.name
                                    : std::string(rules.begin(), rules.end());
    parameters.genesis = make_genesis(network, time, first, allocation);
    parameters.genesis_hash = block_hash(parameters.genesis.header);
}

bool commits_to_rules(const Parameters& parameters) {
    Parameters again = parameters;
    set_genesis(again, parameters.genesis.header.time, parameters.first_target(),
                parameters.genesis.transactions.front().outputs);
    return again.genesis_hash == parameters.genesis_hash;
}

bool has_sampled_genesis(Parameters parameters) {
    parameters.proof_of_work = ProofOfWork::sampled;
    return !parameters.is_signed() && commits_to_rules(parameters);
}

bool contradicts_genesis(const Parameters& parameters) {
    if (commits_to_rules(parameters)) return false;
    return parameters.is_signed() || !built_in_parameters(parameters.name) ||
           parameters.genesis_hash == built_in_parameters("main").value().genesis_hash ||
           has_sampled_genesis(parameters);
}

void encode(Encoder& out, const Currency& currency) {
    out.text(currency.title);
    out.text(currency.unit);
}

Currency decode_currency(Decoder& in) {
    Currency currency{in.text(title_bytes_max, "title"), in.text(unit_bytes_max, "unit")};
    if (!is_valid(currency)) in.fail(DecodeReason::bad_value, "currency");
    return currency;
}

bool is_valid(const Currency& currency) {
    return is_short_line(currency.title, title_bytes_max) &&
           is_short_line(currency.unit, unit_bytes_max);
}

void encode(Encoder& out, const Parameters& parameters) {
    encode_rules(out, parameters);
    out.u32(static_cast<std::uint32_t>(encoded_size(parameters.genesis)));
    encode(out, parameters.genesis);
}

namespace {

Parameters decode_fields(Decoder& in, bool accepts_mark) {
    Parameters parameters;
    const auto set = [&](auto& member, std::string_view field, auto value) {
        member = std::move(value);
        if (!is_valid(field, parameters)) in.fail(DecodeReason::bad_value, field);
    };
    const auto set_u32 = [&](std::uint32_t& member, std::string_view field) {
        set(member, field, in.u32(field));
    };
    set(parameters.name, "name", in.text(network_name_bytes_max, "name"));
    set(parameters.address_prefix, "address prefix",
        in.text(address_prefix_bytes_max, "address prefix"));
    std::uint8_t schedule = in.u8("schedule");
    if (accepts_mark && schedule >= sampled_mark && schedule < signed_schedule) {
        parameters.proof_of_work = ProofOfWork::sampled;
        schedule = static_cast<std::uint8_t>(schedule - sampled_mark);
    }
    const bool is_signed = schedule == signed_schedule || schedule == currency_schedule;
    if (!is_signed) set(parameters.schedule, "schedule", TargetSchedule{schedule});
    set(parameters.target_limit, "target limit", CompactTarget{in.u32("target limit")});
    set_u32(parameters.block_interval_seconds, "block interval");
    set_u32(parameters.half_life_seconds, "half life");
    set(parameters.initial_subsidy, "initial subsidy", Amount{in.u64("initial subsidy")});
    set_u32(parameters.halving_interval, "halving interval");
    set_u32(parameters.coinbase_maturity, "coinbase maturity");
    set_u32(parameters.block_bytes_max, "block bytes");
    set_u32(parameters.transaction_bytes_max, "transaction bytes");
    set_u32(parameters.future_seconds_max, "future seconds");
    if (is_signed) {
        parameters.proof_of_work = ProofOfWork::none;
        set(parameters.signers, "signer", decode_signers(in));
    }
    if (schedule == currency_schedule) set(parameters.currency, "currency", decode_currency(in));
    Block genesis = decode_genesis(in);
    parameters.genesis_hash = block_hash(genesis.header);
    set(parameters.genesis, genesis_field, std::move(genesis));
    return parameters;
}

}  // namespace

Parameters decode_parameters(Decoder& in) { return decode_fields(in, false); }

Parameters decode_marked_parameters(Decoder& in) {
    Parameters parameters = decode_fields(in, true);
    // After an error, such as a truncated input, there may be no genesis block.
    if (!in.error() && is_sampled(parameters) && !commits_to_rules(parameters))
        in.fail(DecodeReason::bad_value, genesis_field);
    return parameters;
}

}  // namespace bezant
