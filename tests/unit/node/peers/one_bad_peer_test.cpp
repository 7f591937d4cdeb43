// SPDX-License-Identifier: Apache-2.0
// Three honest participants in a line, and a malicious peer connected to the one in the middle. The
// others notice nothing: payments and blocks arrive as fast as without it, and memory is bounded.
#include <gtest/gtest.h>

#include <functional>

#include "tests/support/byte_world.hpp"

namespace bezant::test {
namespace {

constexpr std::size_t middle = 0;
constexpr std::size_t payer_at = 1;
constexpr std::size_t miner_at = 2;
constexpr int rounds = 12;
constexpr std::size_t coins = 1'000;

struct Delays {
    Duration payment;  ///< longest time until a payment has passed the one in the middle
    Duration block;
};

class Line {
public:
    /// What the malicious peer does in each round, after a payment was made and before it is sent.
    using Misdeed = std::function<void(Line&, const Transaction&)>;

    Line() : world_(parameters(), {.delay = milliseconds(50), .has_stores = true}) {
        for (int i = 0; i < 3; ++i) world_.add();
        world_.connect(payer_at, middle);
        world_.connect(middle, miner_at);
        world_.run_for(seconds(1));
    }

    Delays run(const Misdeed& misdeed) {
        Delays longest;
        for (int round = 0; round < rounds; ++round) {
            const Transaction payment = pay({{Amount{99'000'000}, payer_.owner}});
            if (misdeed) misdeed(*this, payment);
            world_.pay(payer_at, payment);
            longest.payment =
                std::max(longest.payment,
                         time_until([&] { return has(miner_at, full_transaction_id(payment)); }));
            world_.happen(miner_at, BlockGranted{});
            longest.block =
                std::max(longest.block,
                         time_until([&] { return world_.tip(payer_at) == world_.tip(miner_at); }));
        }
        return longest;
    }
    [[nodiscard]] std::size_t memory_bytes() { return world_.memory_bytes(middle); }
    [[nodiscard]] const std::string& blamed() const { return world_.blamed(); }

    // What the malicious peer can use.

    /// Sends a message to the participant in the middle, and reconnects first if it was
    /// disconnected. The malicious peer answers pings and requests nothing.
    void say(const std::function<Message(Archive&)>& message) {
        if (!bad_ || !world_.is_connected(middle, *bad_)) dial();
        world_.says(middle, *bad_, encoded(message));
    }
    void offer(const Transaction& payment) {
        say([&](Archive& facts) {
            return Inventory{.payments = {facts.add_transaction(payment)}};
        });
        say([&](Archive& facts) {
            return PaymentMessage{.payment = facts.add_transaction(payment)};
        });
    }
    Transaction pay(std::vector<Output> outputs) {
        const Spend spend = coin(next_coin_++);
        return make_payment(std::span{&spend, 1}, std::move(outputs), world_.parameters());
    }
    [[nodiscard]] Spend coin(std::uint32_t number) const {
        return {{genesis_payment_, number}, {bezants(1), payer_.owner}, &payer_};
    }
    [[nodiscard]] const Parameters& parameters_used() const { return world_.parameters(); }
    [[nodiscard]] const Person& payer() const { return payer_; }
    [[nodiscard]] const BlockHeader& tip_header() {
        return world_.archive(middle).blocks()[world_[middle].chain().tip()].header;
    }
    [[nodiscard]] Height height() const { return world_[middle].chain().height(); }

private:
    Parameters parameters() {
        const std::vector<Output> allocation(coins, {.amount = bezants(1), .owner = payer_.owner});
        Parameters parameters = built_in_parameters("local", allocation).value();
        parameters.proof_of_work = ProofOfWork::sampled;
        return parameters;
    }
    /// Encodes a message about blocks and payments of its own.
    Bytes encoded(const std::function<Message(Archive&)>& message) {
        DirectVerifier verifier;
        Archive facts{world_.parameters(), verifier};
        const Message said = message(facts);
        return encode_message(said, facts);
    }
    void dial() {
        bad_ = world_.stranger(middle, {}, std::nullopt, [this](const Bytes& heard) {
            DirectVerifier verifier;
            Archive facts{world_.parameters(), verifier};
            const Message message = decode_message(heard, facts);
            if (const auto* ping = std::get_if<Ping>(&message))
                say([&](Archive&) { return Pong{.nonce = ping->nonce}; });
        });
    }
    template <class Condition>
    Duration time_until(const Condition& holds) {
        const Time begin = world_.now();
        while (!holds() && world_.now() - begin < seconds(600)) world_.run_for(milliseconds(50));
        return world_.now() - begin;
    }
    bool has(std::size_t i, const FullTransactionId& id) {
        const auto payment = world_.archive(i).transactions().find(id);
        return payment && world_[i].mempool().contains(*payment);
    }

    Person payer_{"payer"};
    ByteWorld world_;
    TransactionId genesis_payment_ =
        transaction_id(world_.parameters().genesis.transactions.front());
    std::uint32_t next_coin_ = 0;
    std::optional<PeerId> bad_;
};

Delays usual_delays() {
    static const Delays usual = Line{}.run({});
    EXPECT_LT(usual.payment, seconds(10));
    EXPECT_LT(usual.block, seconds(10));
    return usual;
}

void expect_no_harm(const Line::Misdeed& misdeed, Duration allowance = {}) {
    const Delays usual = usual_delays();
    Line line;
    const Delays delays = line.run(misdeed);
    EXPECT_LE(delays.payment, usual.payment + allowance + seconds(1));
    EXPECT_LE(delays.block, usual.block + allowance + seconds(1));
    EXPECT_LE(line.memory_bytes(), 160'000'000U);
    EXPECT_EQ(line.blamed(), "");
}

std::vector<Output> many_outputs(const Person& owner, std::uint64_t each) {
    return std::vector<Output>(2'300, {.amount = Amount{each}, .owner = owner.owner});
}

// The payment is requested from it first, and from others after a timeout.
TEST(OneBadPeer, AnnouncesPaymentsFirstAndNeverSendsThem) {
    expect_no_harm(
        [](Line& line, const Transaction& payment) {
            line.say([&](Archive& facts) {
                return Inventory{.payments = {facts.add_transaction(payment)}};
            });
        },
        ParticipantOptions{}.request_timeout);
}

TEST(OneBadPeer, FloodsWithOrphans) {
    expect_no_harm([next = 0](Line& line, const Transaction&) mutable {
        for (int i = 0; i < 50; ++i) {
            Transaction orphan;
            for (int input = 0; input < 700; ++input) {
                const Hash256 unknown = sha256(as_bytes(std::to_string(++next)));
                orphan.inputs.push_back(
                    {{TransactionId{unknown.bytes}, 0}, line.payer().public_key, {}});
            }
            orphan.outputs = {{Amount{1}, line.payer().owner}};
            line.offer(orphan);
        }
    });
}

// Payments that spend the same coin, for fees that are never paid.
TEST(OneBadPeer, FloodsWithConflicts) {
    expect_no_harm([each = std::uint64_t{1'000}](Line& line, const Transaction&) mutable {
        for (int i = 0; i < 60; ++i) {
            const Spend spend = line.coin(coins - 1);
            line.offer(make_payment(std::span{&spend, 1}, many_outputs(line.payer(), ++each),
                                    line.parameters_used()));
        }
    });
}

/// Makes the headers of a branch longer than the chain, on top of a block that claims too much
/// money.
std::vector<BlockHeader> bad_branch(Line& line, std::uint32_t length) {
    std::vector<BlockHeader> headers{line.tip_header()};
    for (std::uint32_t i = 1; i <= length; ++i) {
        const BlockPosition position{.previous = block_hash(headers.back()),
                                     .height = Height{line.height().value + i},
                                     .time = headers.back().time + 1,
                                     .target = headers.back().target};
        headers.push_back(
            make_block(position, line.payer(), {}, Amount{1}, line.parameters_used()).header);
    }
    headers.erase(headers.begin());
    return headers;
}

TEST(OneBadPeer, AnnouncesLongBranchesAndNeverSendsTheirBlocks) {
    expect_no_harm([](Line& line, const Transaction&) {
        line.say([&](Archive&) { return NewHeaders{.headers = bad_branch(line, 12)}; });
    });
}

TEST(OneBadPeer, FloodsWithIdsOfUnknownPayments) {
    expect_no_harm([next = 0](Line& line, const Transaction&) mutable {
        for (int i = 0; i < 20; ++i)
            line.say([&](Archive& facts) {
                Inventory inventory;
                for (std::size_t k = 0; k < inventory_per_message_max; ++k)
                    inventory.payments.push_back(facts.name_transaction(
                        FullTransactionId{sha256(as_bytes(std::to_string(++next))).bytes}));
                return inventory;
            });
    });
}

}  // namespace
}  // namespace bezant::test
