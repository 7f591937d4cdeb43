// SPDX-License-Identifier: Apache-2.0
#include "core/ledger/parameters_codec.hpp"

#include <gtest/gtest.h>

#include <functional>

namespace bezant {
namespace {

Parameters local() {
    const Output gift{bezants(10), PublicKeyHash{}};
    return built_in_parameters("local", std::span{&gift, 1}).value();
}

struct Mistake {
    std::string_view field;
    std::function<void(Parameters&)> make;
};

// Changes the genesis block and everything that depends on it.
auto genesis_with(void (*change)(Block&)) {
    return [change](Parameters& p) {
        change(p.genesis);
        p.genesis.header.merkle_root = merkle_root(p.genesis);
        p.genesis_hash = block_hash(p.genesis.header);
    };
}

std::vector<Mistake> mistakes() {
    return {
        {"name", [](Parameters& p) { p.name = ""; }},
        {"name", [](Parameters& p) { p.name = "Local"; }},
        {"name", [](Parameters& p) { p.name = "a\nb"; }},
        {"address prefix", [](Parameters& p) { p.address_prefix = ""; }},
        {"address prefix", [](Parameters& p) { p.address_prefix = "t-bzt"; }},
        {"schedule", [](Parameters& p) { p.schedule = TargetSchedule{5}; }},
        {"target limit", [](Parameters& p) { p.target_limit = CompactTarget{0}; }},
        {"target limit", [](Parameters& p) { p.target_limit = CompactTarget{0x1d0000ff}; }},
        {"block interval", [](Parameters& p) { p.block_interval_seconds = 0; }},
        {"half life", [](Parameters& p) { p.half_life_seconds = 0; }},
        {"halving interval", [](Parameters& p) { p.halving_interval = 0; }},
        {"block bytes", [](Parameters& p) { p.block_bytes_max = block_bytes_least - 1; }},
        {"block bytes", [](Parameters& p) { p.block_bytes_max = block_bytes_most + 1; }},
        {"transaction bytes", [](Parameters& p) { p.transaction_bytes_max = 9; }},
        {"transaction bytes",
         [](Parameters& p) { p.transaction_bytes_max = p.block_bytes_max + 1; }},
        {"genesis block", genesis_with([](Block& b) { b.transactions.clear(); })},
        {"genesis block", genesis_with([](Block& b) { b.transactions.emplace_back(); })},
        {"genesis block", genesis_with([](Block& b) { b.transactions[0].inputs.clear(); })},
        {"genesis block", genesis_with([](Block& b) { b.transactions[0].lock_height.value = 1; })},
        {"genesis block", genesis_with([](Block& b) { b.header.previous.bytes[0] = 1; })},
        {"genesis block", genesis_with([](Block& b) { b.header.target.value = 0x2100ffff; })},
        {"genesis block",
         genesis_with([](Block& b) { b.transactions[0].outputs[0].amount.value = UINT64_MAX; })},
        {"genesis block",
         [](Parameters& p) { ++p.genesis.transactions[0].outputs[0].amount.value; }},
    };
}

Result<Parameters, DecodeError> from_bytes(ByteView bytes) {
    return whole<Parameters>(bytes, decode_parameters);
}

TEST(ParametersCodec, GivesBackWhatWasWritten) {
    for (const std::string_view name : {"main", "test", "local", "classroom"}) {
        const Parameters parameters = built_in_parameters(name).value();
        EXPECT_EQ(from_bytes(encoded(parameters)).value(), parameters);
    }
    EXPECT_EQ(from_bytes(encoded(local())).value(), local());
}

TEST(ParametersCodec, NamesEveryInvalidFieldBeforeAndAfterEncoding) {
    for (const Mistake& mistake : mistakes()) {
        Parameters parameters = local();
        mistake.make(parameters);
        EXPECT_EQ(invalid_field(parameters), mistake.field);
        const auto read = from_bytes(encoded(parameters));
        ASSERT_FALSE(read) << mistake.field;
        EXPECT_EQ(read.error().reason, DecodeReason::bad_value);
        EXPECT_EQ(read.error().field, mistake.field);
    }
}

TEST(ParametersCodec, RefusesTheGenesisHashOfAnotherBlock) {
    Parameters parameters = local();
    parameters.genesis_hash.bytes[0] ^= 1;
    EXPECT_EQ(invalid_field(parameters), "genesis block");
}

TEST(ParametersCodec, ReportsTheOffsetOfAnInvalidField) {
    Parameters parameters = local();
    parameters.halving_interval = 0;
    // name 1 + 5, prefix 1 + 4, schedule 1, target 4, interval 4, half life 4, subsidy 8
    EXPECT_EQ(from_bytes(encoded(parameters)).error().offset, 32U);
}

TEST(ParametersCodec, LongTextsAreRefused) {
    Parameters parameters = local();
    parameters.name.assign(network_name_bytes_max, 'n');
    parameters.address_prefix.assign(address_prefix_bytes_max, 'p');
    EXPECT_EQ(from_bytes(encoded(parameters)).value(), parameters);
    parameters.address_prefix.push_back('p');
    EXPECT_EQ(invalid_field(parameters), "address prefix");
    EXPECT_EQ(from_bytes(encoded(parameters)).error().reason, DecodeReason::too_many);
    parameters.name.push_back('n');
    EXPECT_EQ(invalid_field(parameters), "name");
    EXPECT_EQ(from_bytes(encoded(parameters)).error().field, "name");
}

TEST(ParametersCodec, RefusesEveryTruncation) {
    const Bytes bytes = encoded(local());
    for (std::size_t size = 0; size < bytes.size(); ++size) {
        ASSERT_FALSE(from_bytes(ByteView{bytes}.first(size))) << size;
    }
}

TEST(ParametersCodec, RefusesAGenesisBlockShorterThanItsLength) {
    Bytes bytes = encoded(local());
    const std::size_t length_offset = bytes.size() - encoded_size(local().genesis) - 4;
    ++bytes[length_offset];
    bytes.push_back(0);
    const auto read = from_bytes(bytes);
    ASSERT_FALSE(read);
    EXPECT_EQ(read.error().field, "genesis block");
    EXPECT_EQ(read.error().offset, length_offset + 4);
}

TEST(ParametersCodec, SizesMayReachTheirLimits) {
    Parameters parameters = local();
    parameters.block_bytes_max = block_bytes_most;
    parameters.transaction_bytes_max = transaction_bytes_min;
    EXPECT_EQ(invalid_field(parameters), std::nullopt);
    parameters.block_bytes_max = parameters.transaction_bytes_max = block_bytes_least;
    EXPECT_EQ(invalid_field(parameters), std::nullopt);
}

TEST(ParametersCodec, NetworksWithOtherRulesHaveAnotherGenesisBlock) {
    const auto genesis_of = [](Parameters parameters, CompactTarget first) {
        set_genesis(parameters, 1'000, first, {});
        return parameters.genesis;
    };
    const CompactTarget hard{0x1c00ffff};
    for (const char* name : {"local", "test"}) {
        Parameters parameters = built_in_parameters(name).value();
        if (parameters.schedule == TargetSchedule::fixed) parameters.target_limit = hard;
        EXPECT_EQ(genesis_of(parameters, hard), make_genesis(name, 1'000, hard, {}));
        ++parameters.coinbase_maturity;
        EXPECT_NE(genesis_of(parameters, hard), make_genesis(name, 1'000, hard, {}));
        parameters.name = "own";
        EXPECT_NE(genesis_of(parameters, hard), make_genesis("own", 1'000, hard, {}));
    }
}

}  // namespace
}  // namespace bezant
