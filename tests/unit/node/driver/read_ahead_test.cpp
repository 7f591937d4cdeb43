// SPDX-License-Identifier: Apache-2.0
// Messages with blocks wait until their payments are verified, and later messages wait behind them.
#include "node/driver/read_ahead.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <latch>
#include <map>

#include "core/ledger/codec.hpp"
#include "core/participant/messages/message_codec.hpp"
#include "tests/support/chain_builder.hpp"
#include "tests/unit/node/loop.hpp"

namespace bezant::node {
namespace {

using test::ChainBuilder;
using testing::ElementsAre;

constexpr PeerId alice{1};
constexpr PeerId bob{2};

/// Passes everything on, and notes how many signatures are verified together.
class WatchedVerifier final : public SignatureVerifier {
public:
    explicit WatchedVerifier(SignatureVerifier& target) : target_(target) {}

    [[nodiscard]] bool is_valid(const PublicKey& key, const Hash256& message,
                                const Signature& signature) override {
        return target_.is_valid(key, message, signature);
    }
    [[nodiscard]] std::vector<bool> are_valid(std::span<const SignedHash> signatures) override {
        together.push_back(signatures.size());
        return target_.are_valid(signatures);
    }

    std::vector<std::size_t> together;

private:
    SignatureVerifier& target_;
};

class ReadAheadTest : public testing::Test {
protected:
    ReadAheadTest() {
        std::size_t parent = 0;
        for (int i = 0; i < 8; ++i) path_.push_back(parent = builder_.grow(parent, 6));
        for (const std::size_t number : path_) {
            const Block& block = builder_[number].block;
            indices_.push_back(*archive_.add_header(block.header));
            payments_ += block.transactions.size() - 1;
        }
    }

    static Bytes message_of(const Block& block) { return encode_block_message(encoded(block)); }
    Bytes message_of(std::size_t position) { return message_of(builder_[path_[position]].block); }
    Bytes message_of(const Transaction& payment) {
        return encode_message(NewPayment{.payment = Boxed{payment}, .full_id = {}}, archive_);
    }
    std::vector<Transaction> payments_to_come();
    /// Returns payments of which each spends the coin of the one before.
    std::vector<Transaction> relay(std::size_t count) const {
        std::vector<Transaction> payments;
        test::Spend coin = ChainBuilder::spend_of(builder_[0].block.transactions.front(), 0);
        while (payments.size() < count) {
            payments.push_back(
                test::make_payment(std::span{&coin, 1}, {coin.coin}, builder_.parameters()));
            coin = ChainBuilder::spend_of(payments.back(), 0);
        }
        return payments;
    }
    Bytes ping(std::uint64_t nonce) { return encode_message(Ping{.nonce = nonce}, archive_); }

    void take(PeerId peer, const Message& message) {
        if (const auto* heard = std::get_if<Ping>(&message))
            taken_.push_back("ping " + std::to_string(heard->nonce));
        if (std::holds_alternative<Malformed>(message)) taken_.emplace_back("malformed");
        if (const auto* payment = std::get_if<NewPayment>(&message)) {
            taken_.push_back("payment " + std::to_string(payments_taken_.size()));
            payments_taken_.push_back(*payment->payment);
        }
        const auto* block = std::get_if<NewBlock>(&message);
        if (block != nullptr) take(*block);
        from_.push_back(peer);
        heard_[peer].push_back(encode_message(message, archive_));
    }
    void take(const NewBlock& message) {
        const auto found = std::ranges::find(path_, message.block->header,
                                             [&](std::size_t number) -> const BlockHeader& {
                                                 return builder_[number].block.header;
                                             });
        taken_.push_back("block " + std::to_string(found - path_.begin()));
        found_.push_back(message.found);
        (void)archive_.add_block(*message.block, message.found.get());
    }
    bool until_taken(std::size_t count) {
        return test::run_until(loop_, [&] { return taken_.size() == count; });
    }
    /// Returns how many payments were found valid ahead of time.
    [[nodiscard]] std::size_t sound() const {
        std::size_t count = 0;
        for (const auto& found : found_) {
            if (found == nullptr) continue;
            count += static_cast<std::size_t>(std::ranges::count_if(
                found->fees, [](const auto& fee) { return fee.has_value(); }));
        }
        return count;
    }

    ChainBuilder builder_{7};
    DirectVerifier verifier_;
    Archive archive_{builder_.parameters(), verifier_};
    std::vector<std::size_t> path_;
    std::vector<BlockIndex> indices_;
    std::size_t next_ = 0;  ///< position of the block that payments_to_come() returned
    std::size_t payments_ = 0;
    std::size_t coins_sought_ = 0;
    std::vector<std::string> taken_;
    std::vector<PeerId> from_;
    std::map<PeerId, std::vector<Bytes>> heard_;
    std::vector<Transaction> payments_taken_;
    std::vector<NewPayment> verified_payments_;
    std::vector<std::shared_ptr<const BlockFindings>> found_;
    std::set<BlockIndex> unwanted_;
    std::optional<PeerId> stranger_;  ///< from whom no payment was requested
    WatchedVerifier watched_{archive_.signatures()};
    std::vector<std::size_t>& together_ = watched_.together;
    boost::asio::io_context loop_;

    std::unique_ptr<system::CheckingPool> pool_ =
        std::make_unique<system::CheckingPool>(builder_.parameters(), 2);
    ReadAhead ahead_{
        loop_.get_executor(),
        archive_,
        watched_,
        *pool_,
        {.take = [this](PeerId peer,
                        ByteView bytes) { take(peer, decode_message(bytes, archive_)); },
         .take_block = [this](PeerId peer, const NewBlock& block) { take(peer, Message{block}); },
         .take_payment =
             [this](PeerId peer, const NewPayment& payment) {
                 verified_payments_.push_back(payment);
                 take(peer, Message{payment});
             },
         .is_body_wanted =
             [this](BlockIndex block) {
                 return !archive_.has_body(block) && !unwanted_.contains(block);
             },
         .is_payment_awaited = [this](PeerId peer,
                                      const FullTransactionId&) { return peer != stranger_; },
         .find_coin =
             [this](const OutPoint& outpoint) {
                 ++coins_sought_;
                 return archive_.find_coin(outpoint);
             }}};

    void TearDown() override { pool_.reset(); }
};

TEST_F(ReadAheadTest, KeepsTheOrderOfMessages) {
    ahead_.arrived(alice, ping(1));
    EXPECT_THAT(taken_, ElementsAre("ping 1")) << "it need not wait";
    ahead_.arrived(alice, message_of(0));
    ahead_.arrived(bob, ping(2));
    ahead_.arrived(bob, message_of(1));
    ahead_.arrived(alice, ping(3));
    ASSERT_TRUE(until_taken(5));
    EXPECT_THAT(taken_, ElementsAre("ping 1", "block 0", "ping 2", "block 1", "ping 3"));
    EXPECT_THAT(from_, ElementsAre(alice, alice, bob, bob, alice));
}

TEST_F(ReadAheadTest, VerifiesPaymentsThatSpendCoinsOfWaitingBlocks) {
    ASSERT_GT(payments_, 10U);
    for (std::size_t i = 0; i < path_.size(); ++i) ahead_.arrived(alice, message_of(i));
    ASSERT_TRUE(until_taken(path_.size()));
    EXPECT_EQ(sound(), payments_);
    for (std::size_t i = 0; i < path_.size(); ++i) {
        EXPECT_EQ(found_[i]->full_ids, identify(builder_[path_[i]].block).full_ids);
        EXPECT_EQ(found_[i]->ids, identify(builder_[path_[i]].block).ids);
        EXPECT_EQ(archive_.validate_block(indices_[i]), nullptr);
        EXPECT_EQ(archive_.sums(indices_[i]).fees, builder_[path_[i]].effect.fees);
    }
    EXPECT_EQ(archive_.signatures_verified(), path_.size()) << "only the coinbases' signatures";
}

TEST_F(ReadAheadTest, SkipsPaymentsOfUnknownCoins) {
    for (std::size_t i = path_.size(); i-- > 0;) ahead_.arrived(alice, message_of(i));
    ASSERT_TRUE(until_taken(path_.size()));
    EXPECT_LT(sound(), payments_);
    for (const BlockIndex block : indices_) EXPECT_EQ(archive_.validate_block(block), nullptr);
}

TEST_F(ReadAheadTest, DoesNotAcceptAnInvalidPayment) {
    const std::size_t forged = builder_.grow_forged(path_.back());
    (void)archive_.add_header(builder_[forged].block.header);
    for (std::size_t i = 0; i < path_.size(); ++i) ahead_.arrived(alice, message_of(i));
    ahead_.arrived(bob, message_of(builder_[forged].block));
    ASSERT_TRUE(until_taken(path_.size() + 1));
    EXPECT_FALSE(found_.back()->fees.at(1));
}

TEST_F(ReadAheadTest, DoesNoWorkForUnwantedBlocks) {
    Block false_body = builder_[path_[0]].block;
    false_body.transactions.push_back(false_body.transactions.back());
    Block unknown = builder_[path_[1]].block;
    ++unknown.header.nonce;
    unwanted_.insert(indices_[2]);
    for (const Bytes& message : {message_of(false_body), message_of(unknown), message_of(2)})
        ahead_.arrived(alice, message);
    EXPECT_EQ(taken_.size(), 3U) << "passed on at once";
    EXPECT_THAT(found_, testing::Each(nullptr));
    ahead_.arrived(alice, message_of(3));
    ahead_.arrived(bob, message_of(3));
    ASSERT_TRUE(until_taken(4));
    EXPECT_NE(found_.back(), nullptr);
    EXPECT_EQ(from_.back(), bob) << "the second copy is passed on as a message";
}

TEST_F(ReadAheadTest, FinishesAllMessagesOfAPeer) {
    ahead_.arrived(alice, message_of(0));
    ahead_.arrived(bob, message_of(1));
    ahead_.arrived(alice, ping(1));
    ahead_.finish(bob);
    EXPECT_GE(taken_.size(), 2U) << "the order is kept";
    ahead_.finish(alice);
    EXPECT_THAT(taken_, ElementsAre("block 0", "block 1", "ping 1"));
}

/// Returns the payments of the first block with several, after adding the blocks before it.
std::vector<Transaction> ReadAheadTest::payments_to_come() {
    while (builder_[path_[next_]].block.transactions.size() < 4) {
        (void)archive_.add_block(builder_[path_[next_]].block);
        EXPECT_EQ(archive_.validate_block(indices_[next_]), nullptr);
        ++next_;
    }
    const std::vector<Transaction>& all = builder_[path_[next_]].block.transactions;
    return {all.begin() + 1, all.end()};
}

TEST_F(ReadAheadTest, VerifiesPaymentsTogetherThatArriveTogether) {
    const std::vector<Transaction> payments = payments_to_come();
    ASSERT_GT(payments.size(), 2U);
    for (const Transaction& payment : payments) ahead_.arrived(alice, message_of(payment));
    ahead_.arrived(bob, ping(1));
    EXPECT_THAT(taken_, ElementsAre("ping 1")) << "it need not wait for them";
    ASSERT_TRUE(until_taken(payments.size() + 1));
    EXPECT_EQ(payments_taken_, payments) << "in their order";
    ASSERT_THAT(together_, testing::SizeIs(1));
    EXPECT_GE(together_.front(), payments.size());

    const std::size_t verified = archive_.signatures_verified();
    (void)archive_.add_block(builder_[path_[next_]].block);
    EXPECT_EQ(archive_.validate_block(indices_[next_]), nullptr);
    EXPECT_EQ(archive_.signatures_verified(), verified + 1) << "only the coinbase's signature";
}

TEST_F(ReadAheadTest, LetsNoPongOvertakeThePaymentsOfItsPeer) {
    const std::vector<Transaction> payments = payments_to_come();
    for (const Transaction& payment : payments) ahead_.arrived(alice, message_of(payment));
    const Bytes pong = encode_message(Pong{.nonce = 1}, archive_);
    ahead_.arrived(alice, pong);
    ahead_.finish(alice);
    ASSERT_EQ(heard_[alice].size(), payments.size() + 1);
    EXPECT_EQ(heard_[alice].back(), pong);
}

TEST_F(ReadAheadTest, KeepsTheOrderOfEachPeerInAnyMixture) {
    std::vector<Bytes> messages{ping(1), encode_message(Pong{.nonce = 2}, archive_)};
    for (const std::size_t number : path_) {
        const Block& block = builder_[number].block;
        for (const Transaction& payment : std::span{block.transactions}.subspan(1))
            messages.push_back(message_of(payment));
    }
    Random random{27};
    std::map<PeerId, std::vector<Bytes>> said;
    for (int i = 0; i < 2'000; ++i) {
        // While a block waits for threads, no payment is gathered. So blocks join in later.
        if (i == 1'000) {
            for (std::size_t position = 0; position < path_.size(); ++position)
                messages.push_back(message_of(position));
        }
        const PeerId peer = random.chance(1, 2) ? alice : bob;
        const Bytes& message = messages[random.below(random.chance(1, 4) ? 2 : messages.size())];
        said[peer].push_back(message);
        ahead_.arrived(peer, message);
        if (random.chance(1, 20)) loop_.poll();
    }
    ahead_.finish(alice);
    ahead_.finish(bob);
    EXPECT_GT(together_.size(), 10U) << "payments did wait";
    EXPECT_TRUE(heard_ == said);
}

TEST_F(ReadAheadTest, PassesPaymentsOnWithTheirIdsAndFees) {
    const std::vector<Transaction> payments = payments_to_come();
    for (const Transaction& payment : payments) ahead_.arrived(alice, message_of(payment));
    ahead_.finish(alice);
    Amount fees;
    for (const NewPayment& each : verified_payments_) {
        EXPECT_EQ(each.full_id, full_transaction_id(*each.payment));
        EXPECT_EQ(each.found->id, transaction_id(*each.payment));
        fees.value += each.found->fee.value().value;
    }
    EXPECT_EQ(verified_payments_.size(), payments.size());
    EXPECT_EQ(fees, builder_[path_[next_]].effect.fees);
}

TEST_F(ReadAheadTest, GivesNoFeeToAForgedPaymentAmongSoundOnes) {
    std::vector<Transaction> payments = payments_to_come();
    for (Transaction& forged : payments) {
        for (Input& input : forged.inputs) {
            input.signature.bytes[40] ^= 1U;
            for (const Transaction& payment : payments) ahead_.arrived(alice, message_of(payment));
            ahead_.finish(alice);
            ASSERT_EQ(verified_payments_.size(), payments.size());
            for (const NewPayment& each : std::exchange(verified_payments_, {}))
                EXPECT_EQ(each.found->fee.has_value(), *each.payment != forged);
            input.signature.bytes[40] ^= 1U;
        }
    }
}

TEST_F(ReadAheadTest, PassesPaymentsOnBeforeABlock) {
    const std::vector<Transaction> payments = payments_to_come();
    for (const Transaction& payment : payments) ahead_.arrived(alice, message_of(payment));
    EXPECT_THAT(payments_taken_, testing::IsEmpty());
    ahead_.arrived(bob, message_of(next_));
    EXPECT_EQ(payments_taken_, payments) << "it may contain them";
}

TEST_F(ReadAheadTest, PassesPaymentsOnWhenTheirPeerLeaves) {
    const std::vector<Transaction> payments = payments_to_come();
    for (const Transaction& payment : payments) ahead_.arrived(alice, message_of(payment));
    ahead_.finish(bob);
    EXPECT_THAT(payments_taken_, testing::IsEmpty());
    ahead_.finish(alice);
    EXPECT_EQ(payments_taken_, payments);
}

TEST_F(ReadAheadTest, VerifiesPaymentsTogetherThatSpendEachOther) {
    std::vector<Transaction> payments;
    for (const std::size_t number : path_) {
        const std::vector<Transaction>& all = builder_[number].block.transactions;
        payments.insert(payments.end(), all.begin() + 1, all.end());
    }
    ahead_.verify_together(payments);
    const std::size_t without_coinbases = archive_.signatures_verified();
    EXPECT_GT(without_coinbases, 0U) << "those whose coins are known";
    for (const Transaction& payment : payments) ahead_.arrived(alice, message_of(payment));
    ASSERT_TRUE(until_taken(payments.size()));
    EXPECT_EQ(payments_taken_, payments);
    EXPECT_EQ(archive_.signatures_verified(), without_coinbases);
}

TEST_F(ReadAheadTest, VerifiesNoPaymentThatWasNotRequested) {
    stranger_ = alice;
    const std::vector<Transaction> payments = payments_to_come();
    for (const Transaction& payment : payments) ahead_.arrived(alice, message_of(payment));
    EXPECT_EQ(payments_taken_, payments) << "passed on at once";
    EXPECT_THAT(together_, testing::IsEmpty());
}

TEST_F(ReadAheadTest, LimitsTheWaitingBytes) {
    ahead_.arrived(alice, message_of(0));
    const Bytes long_message(read_ahead_bytes_max, Byte{255});
    ahead_.arrived(bob, long_message);
    EXPECT_EQ(taken_.size(), 2U) << "it waited for the oldest";
}

TEST_F(ReadAheadTest, PassesAMalformedPaymentOnAtOnce) {
    Bytes message = message_of(relay(1).front());
    message.pop_back();
    ahead_.arrived(alice, message);
    EXPECT_THAT(taken_, ElementsAre("malformed"));
}

TEST_F(ReadAheadTest, LetsASinglePaymentWaitAFewMillisecondsForOthers) {
    const Bytes message = message_of(relay(1).front());
    const auto began = std::chrono::steady_clock::now();
    ahead_.arrived(alice, message);
    ASSERT_TRUE(until_taken(1));
    EXPECT_GE(std::chrono::steady_clock::now() - began, std::chrono::milliseconds{4});
}

TEST_F(ReadAheadTest, VerifiesAChainOfPaymentsAsSoonAsItHas32Signatures) {
    for (const Transaction& payment : relay(32)) {
        EXPECT_THAT(taken_, testing::IsEmpty());
        ahead_.arrived(alice, message_of(payment));
    }
    EXPECT_THAT(together_, ElementsAre(32));
    EXPECT_THAT(verified_payments_, testing::SizeIs(32));
}

TEST_F(ReadAheadTest, VerifiesNoOffspringOfAPaymentWhoseCoinIsUnknown) {
    const std::vector<Transaction> payments = relay(4);
    ahead_.verify_together(std::span{payments}.subspan(1));
    EXPECT_EQ(archive_.signatures_verified(), 0U);
}

TEST_F(ReadAheadTest, KeepsNothingOfPaymentsThatItHasVerifiedOnRequest) {
    const std::vector<Transaction> payments = relay(2);
    ahead_.verify_together(std::span{payments}.first(1));
    ahead_.arrived(alice, message_of(payments.back()));
    EXPECT_THAT(taken_, ElementsAre("payment 0")) << "the coin that it spends is unknown";
}

TEST_F(ReadAheadTest, DoesNotVerifyAgainWhatWasValidInARivalBlock) {
    (void)payments_to_come();
    Block rival = builder_[path_[next_]].block;
    ahead_.arrived(alice, message_of(rival));
    ahead_.finish(alice);
    ASSERT_EQ(archive_.validate_block(indices_[next_]), nullptr);
    do {
        ++rival.header.nonce;
    } while (!archive_.add_header(rival.header));
    coins_sought_ = 0;
    ahead_.arrived(alice, message_of(rival));
    ASSERT_THAT(found_, testing::SizeIs(2)) << "passed on at once";
    ASSERT_NE(found_.back(), nullptr);
    EXPECT_EQ(found_.back()->fees, found_.front()->fees);
    EXPECT_EQ(coins_sought_, 0U);
}

/// Keeps both threads of the pool from their work.
class ReadAheadWithBusyThreads : public ReadAheadTest {
protected:
    ReadAheadWithBusyThreads() {
        const Output coin = builder_.output_of(payment_.inputs.front().previous);
        for (int i = 0; i < 2; ++i) {
            (void)pool_->begin({{.payment = &payment_, .spent = {coin}}}, [this] {
                busy_.count_down();
                released_.wait();
            });
        }
        busy_.wait();
    }
    void TearDown() override {
        released_.count_down();
        ReadAheadTest::TearDown();
    }

    const Transaction payment_ = relay(1).front();
    std::latch busy_{2};
    std::latch released_{1};
};

TEST_F(ReadAheadWithBusyThreads, LetsTheLoopVerifyEverything) {
    for (std::size_t i = 0; i < path_.size(); ++i) ahead_.arrived(alice, message_of(i));
    ASSERT_LT(taken_.size(), path_.size());
    loop_.poll();
    EXPECT_EQ(taken_.size(), path_.size());
    EXPECT_EQ(sound(), payments_);
}

TEST_F(ReadAheadWithBusyThreads, LetsMessagesWaitUpToTheLimitAndNoFurther) {
    (void)payments_to_come();
    const Bytes block = message_of(next_);
    ahead_.arrived(alice, block);
    ahead_.arrived(bob, Bytes(read_ahead_bytes_max - block.size(), Byte{255}));
    EXPECT_EQ(taken_.size(), 0U);
    ahead_.arrived(bob, Bytes(1, Byte{255}));
    EXPECT_EQ(taken_.size(), 3U);
}

}  // namespace
}  // namespace bezant::node
