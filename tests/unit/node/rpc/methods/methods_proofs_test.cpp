// SPDX-License-Identifier: Apache-2.0
// gettxoutproof and verifytxoutproof without an index; methods_index_test.cpp has one.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "node/rpc/inclusion_proof.hpp"
#include "node/rpc/json/ledger_json.hpp"
#include "tests/support/document_examples.hpp"
#include "tests/unit/node/rpc/caller.hpp"

namespace bezant::test {
namespace {

/// A block has its reward and six payments to Bob.
class ProofMethods : public testing::Test {
public:
    ProofMethods() {
        for (std::uint32_t coin = 0; coin < 6; ++coin)
            payments.push_back(node.payment(node.coin(coin), bob));
        block = node.extend(payments, Amount{6'000});
        for (const Transaction& each : node.archive().assemble(block).transactions)
            ids.emplace_back(rpc::shown_hash(transaction_id(each)));
    }

    static std::string asking(const json::array& which, const json::value& where = nullptr) {
        return json::serialize(json::array{which, where});
    }
    [[nodiscard]] json::value hash_of(BlockIndex index) const {
        return json::value(rpc::shown_hash(node.archive().blocks()[index].hash));
    }
    Bytes prove(const json::array& which, const json::value& where = nullptr) {
        return from_hex(caller.result("gettxoutproof", asking(which, where)).as_string()).value();
    }
    json::array verified(const Bytes& proof) {
        return caller.result("verifytxoutproof", arguments(to_hex(proof))).as_array();
    }

    FakeNode node;
    Caller caller{node};
    const Person bob{"bob"};
    std::vector<Transaction> payments;
    BlockIndex block;
    json::array ids;
};

TEST_F(ProofMethods, AnyTransactionsOfABlockAreProvedInItsOrder) {
    for (unsigned chosen = 1; chosen < 1U << ids.size(); ++chosen) {
        json::array some;
        for (std::size_t i = 0; i < ids.size(); ++i)
            if ((chosen >> i & 1U) != 0) some.push_back(ids[i]);
        EXPECT_EQ(verified(prove(json::array(some.rbegin(), some.rend()))), some);
    }
}

TEST_F(ProofMethods, TheGenesisBlockIsItsOwnProof) {
    const json::array id{rpc::shown_hash(node.coin(0).outpoint.transaction)};
    EXPECT_EQ(verified(prove(id)), id) << "its first six outputs are spent";
}

TEST_F(ProofMethods, NoChangedByteProvesAnything) {
    const Bytes good = prove({ids[2], ids[6]});
    for (std::size_t at = 0; at < good.size(); ++at) {
        Bytes changed = good;
        changed[at] ^= 1U;
        if (caller.error("verifytxoutproof", arguments(to_hex(changed))) != 0) continue;
        EXPECT_TRUE(verified(changed).empty()) << at;
    }
}

TEST_F(ProofMethods, AWrongProofGivesAnEmptyList) {
    const auto good = rpc::inclusion_proof_from_bytes(prove({ids[1], ids[2]})).value();
    std::vector<rpc::InclusionProof> wrong(5, good);
    wrong[0].entries.clear();
    wrong[1].entries[1] = good.entries[0];
    std::ranges::reverse(wrong[2].entries);
    wrong[3].entries[1].transaction.inputs[0].signature.bytes[0] ^= 1U;
    for (auto& entry : wrong[4].entries) ++entry.proof.count;
    EXPECT_EQ(proven_ids(wrong[4]).size(), 2U) << "only the block shows a wrong count";
    for (const rpc::InclusionProof& each : wrong) EXPECT_TRUE(verified(encoded(each)).empty());
}

TEST_F(ProofMethods, AStaleBlockGivesAProofThatIsRefused) {
    const Bytes before = prove({ids[1]});
    node.extend(node.extend(genesis_index));
    EXPECT_EQ(prove({ids[1]}, hash_of(block)), before);
    EXPECT_EQ(caller.error("gettxoutproof", asking({ids[1]})), -5);
    EXPECT_EQ(caller.error("verifytxoutproof", arguments(to_hex(before))), -5);
    FakeNode other;
    EXPECT_EQ(Caller{other}.error("verifytxoutproof", arguments(to_hex(before))), -5);
}

TEST_F(ProofMethods, ASpentPaymentNeedsItsBlockOrAnUnspentNeighbour) {
    node.extend({node.payment(coin_of(payments[0], 0, bob), bob)}, Amount{1'000});
    EXPECT_THAT(caller.complaint("gettxoutproof", asking({ids[1]})),
                testing::AllOf(testing::HasSubstr("--index"), testing::HasSubstr("'blockhash'")));
    EXPECT_EQ(verified(prove({ids[1]}, hash_of(block))), json::array{ids[1]});
    EXPECT_EQ(verified(prove({ids[1], ids[2]})).size(), 2U);
}

TEST_F(ProofMethods, ErrorsHaveTheCodesOfBitcoind) {
    const json::value unknown(std::string(64, 'a'));
    const auto error = [&](const json::array& which, const json::value& where = nullptr) {
        return caller.error("gettxoutproof", asking(which, where));
    };
    EXPECT_EQ(error({}), -8);
    EXPECT_EQ(error({ids[1], ids[1]}), -8);
    EXPECT_EQ(error({ids[1], "ab"}), -8);
    EXPECT_EQ(error({unknown}), -5);
    EXPECT_EQ(error({ids[1], unknown}), -5);
    EXPECT_EQ(error({ids[1]}, unknown), -5);
    EXPECT_EQ(error({ids[1]}, hash_of(genesis_index)), -5);
    EXPECT_EQ(error({ids[1]}, hash_of(node.announce(block))), -1);
    EXPECT_EQ(caller.error("verifytxoutproof", arguments("xy")), -8);
    EXPECT_EQ(caller.error("verifytxoutproof", arguments(to_hex(prove({ids[1]})) + "00")), -1);
    EXPECT_THAT(caller.complaint("verifytxoutproof", arguments("01000000ff")),
                testing::HasSubstr("previous block"));
}

TEST(InclusionProofDocument, TheExampleProvesItsPayment) {
    const std::string shown = example("inclusion_proof");
    expect_fields_in_tables(shown);
    const Block block = block_from_bytes(bytes_of_example(example("block"))).value();
    const auto proof = rpc::inclusion_proof_from_bytes(bytes_of_example(shown)).value();
    EXPECT_EQ(proof.header, block.header);
    EXPECT_EQ(proven_ids(proof), std::vector{transaction_id(block.transactions.back())});
    EXPECT_EQ(encoded(proof), bytes_of_example(shown));
}

}  // namespace
}  // namespace bezant::test
