// SPDX-License-Identifier: Apache-2.0
// Adding headers, transactions and bodies to an archive one by one.
#include <gtest/gtest.h>

#include <set>

#include "core/chain/archive.hpp"
#include "tests/seeds.hpp"
#include "tests/support/broken_payment.hpp"
#include "tests/unit/core/chain/shared_archive.hpp"

namespace bezant {
namespace {

using test::ChainBuilder;
using test::SharedArchive;

class ArchiveIntake : public testing::Test {
protected:
    ChainBuilder builder{1};
    DirectVerifier verifier;
    Archive archive{builder.parameters(), verifier};
};

TEST_F(ArchiveIntake, AddsValidHeadersOnly) {
    builder.grow_tree(60, 30);
    std::set<Reason> refused;
    for (std::size_t i = 1; i < builder.size(); ++i) {
        const BlockHeader& header = builder[i].block.header;
        const bool has_parent = archive.blocks().find(header.previous).has_value();
        for (int again = 0; again < 2; ++again) {
            const auto taken = archive.add_valid_header(header);
            ASSERT_EQ(taken.has_value(), has_parent && !builder[i].bad_header);
            ASSERT_EQ(archive.blocks().find(builder[i].hash).has_value(), taken.has_value());
            if (!taken) refused.insert(taken.error().reason);
        }
    }
    EXPECT_EQ(refused, (std::set{Reason::unknown_parent, Reason::time_too_early}));
}

TEST_F(ArchiveIntake, RefusesAHeaderOnAnInvalidOne) {
    const std::size_t bad = builder.grow_too_early(0);
    const std::size_t child = builder.grow(bad, 0);
    ASSERT_TRUE(archive.add_header(builder[bad].block.header));
    for (int again = 0; again < 2; ++again) {
        EXPECT_EQ(archive.add_valid_header(builder[bad].block.header).error().reason,
                  Reason::time_too_early);
        EXPECT_EQ(archive.add_valid_header(builder[child].block.header).error().reason,
                  Reason::invalid_parent);
    }
    EXPECT_EQ(archive.blocks().size(), 2U);
}

TEST_F(ArchiveIntake, AddsATransactionAtTheIndexOfItsName) {
    const Transaction payment = *builder.new_payment(builder[0].coins, Height{1});
    const TransactionIndex named = archive.name_transaction(full_transaction_id(payment));
    EXPECT_FALSE(archive.transactions().is_known(named));
    EXPECT_EQ(archive.add_transaction(payment), named);
    EXPECT_EQ(archive.transactions()[named].transaction, payment);
}

TEST_F(ArchiveIntake, AssemblesABodyFromKnownAndNewTransactions) {
    for (std::uint64_t round = 0; round < test::seeds_to_try(40); ++round) {
        const Block& block = builder[builder.grow(0, 6)].block;
        const BlockIndex index = *archive.add_header(block.header);
        std::vector<BodyPart> parts;
        for (const Transaction& transaction : block.transactions) {
            parts.emplace_back(transaction);
            if (builder.random().chance(1, 2)) parts.back() = archive.add_transaction(transaction);
        }
        std::vector<BodyPart> wrong = parts;
        wrong.push_back(parts.front());
        EXPECT_EQ(archive.add_body(index, wrong).error().reason, Reason::merkle_root_mismatch);
        EXPECT_FALSE(archive.has_body(index));
        ASSERT_TRUE(archive.add_body(index, parts));
        ASSERT_EQ(archive.assemble(index), block);
        const auto* body = archive.body(index).data();
        EXPECT_TRUE(archive.add_body(index, parts)) << "the body is known already";
        EXPECT_EQ(archive.add_body(index, wrong).error().reason, Reason::merkle_root_mismatch);
        EXPECT_EQ(archive.body(index).data(), body) << "references stay valid";
        EXPECT_EQ(archive.validate_block(index), nullptr);
    }
}

/// Accepts signatures that are expected to be valid, and verifies none.
class Later final : public SignatureVerifier {
public:
    [[nodiscard]] bool is_valid(const PublicKey&, const Hash256&, const Signature&) override {
        ADD_FAILURE() << "the signature was made by this program";
        return false;
    }
    void expect_valid(const PublicKey&, const Hash256&, const Signature&) override { ++expected; }

    std::size_t expected = 0;
};

TEST_F(ArchiveIntake, DoesNotVerifyOwnSignaturesAtOnce) {
    Later later;
    Archive trusting{builder.parameters(), later};
    const Transaction payment = *builder.new_payment(builder[0].coins, Height{1});
    const TransactionIndex index = trusting.add_transaction(payment);
    trusting.vouch_for(index);
    EXPECT_EQ(later.expected, payment.inputs.size());
    EXPECT_TRUE(trusting.transactions()[index].fee);
    EXPECT_TRUE(trusting.check_payment_on(index, Height{1}, trusting.coins_at(genesis_index)));
}

TEST_F(ArchiveIntake, ChecksAllButTheSignaturesOfAnOwnPayment) {
    const Transaction payment = *builder.new_payment(builder[0].coins, Height{1});
    for (const test::PaymentBreach& breach : test::payment_breaches) {
        if (breach.reason == Reason::bad_signature) continue;
        Transaction broken = payment;
        test::break_payment(broken, breach, builder);
        const TransactionIndex index = archive.add_transaction(broken);
        archive.vouch_for(index);
        const auto fee =
            archive.check_payment_on(index, Height{1}, archive.coins_at(genesis_index));
        ASSERT_FALSE(fee) << to_text(breach.reason);
        EXPECT_EQ(fee.error().reason, breach.reason);
    }
}

TEST_F(ArchiveIntake, DoesNotTrustTheSignaturesOfAnOwnPaymentThatBreaksARule) {
    Later later;
    Archive trusting{builder.parameters(), later};
    Transaction payment = *builder.new_payment(builder[0].coins, Height{1});
    payment.outputs.front().amount = bezants(100);
    trusting.vouch_for(trusting.add_transaction(payment));
    EXPECT_EQ(later.expected, 0U);
}

TEST_F(ArchiveIntake, KeepsTheFeeThatWasFoundBefore) {
    const Transaction payment = *builder.new_payment(builder[0].coins, Height{1});
    const PaymentFindings found{.id = transaction_id(payment), .fee = Amount{7}};
    const TransactionIndex index =
        archive.add_transaction(payment, full_transaction_id(payment), &found);
    EXPECT_EQ(archive.transactions()[index].id, found.id);
    EXPECT_EQ(archive.transactions()[index].fee, found.fee);
}

}  // namespace
}  // namespace bezant
