// SPDX-License-Identifier: Apache-2.0
// A treasurer pays on a network with a currency, while the generator of operators restores backups
// and forces handovers. She has two devices, restores them from her words, corrects amounts, and
// gives payments up. Others bring her old payments back. No chain pays an order twice, and each
// order is paid in the end, or refused with an error.
#include "club/payout_table.hpp"
#include "tests/seeds.hpp"
#include "tests/unit/core/participant/signing/operators.hpp"
#include "tests/unit/wallet/keys/wallets.hpp"
#include "wallet/books/order_ids.hpp"
#include "wallet/books/user_wallet.hpp"

namespace bezant::test {
namespace {

const keys::Keyring& treasurer() {
    static const keys::Keyring keyring = keys::keyring_of(7);
    return keyring;
}

/// Two thirds of the coins are on the lasting key. The others need a sweep.
std::vector<Output> treasury() {
    std::vector<Output> coins;
    coins.reserve(12);
    for (std::uint32_t i = 0; i < 12; ++i)
        coins.push_back({bezants(20 + i), keys::owner_at(treasurer(), keys::receiving(i % 3 / 2))});
    return coins;
}

/// The chain and the mempool of one machine, as they are at one moment.
class MachineView final : public LedgerView {
public:
    explicit MachineView(const Twins::Machine& machine) : machine_(machine) {
        for (std::uint32_t height = 0; height <= machine.height(); ++height)
            blocks.push_back(
                machine.archive.assemble(machine.participant->chain().block_at(Height{height})));
        for (const Block& block : blocks) {
            for (const Transaction& each : block.transactions) {
                for (const Input& input : each.inputs) coins_.erase(input.previous);
                for (std::uint32_t i = 0; i < each.outputs.size(); ++i)
                    coins_.insert({transaction_id(each), i});
            }
        }
    }

    [[nodiscard]] const Parameters& parameters() const override {
        return machine_.archive.parameters();
    }
    [[nodiscard]] BlockIndex tip() const override { return BlockIndex{machine_.height()}; }
    [[nodiscard]] Height height_of(BlockIndex tip) const override { return Height{tip.value}; }
    [[nodiscard]] Height fork_height(BlockIndex one, BlockIndex /*other*/) const override {
        return height_of(one);
    }
    [[nodiscard]] bool has_block(BlockIndex /*tip*/, Height height,
                                 const BlockHash& block) const override {
        return block_hash(blocks.at(height.value).header) == block;
    }
    [[nodiscard]] bool has_coin(const OutPoint& coin) const override {
        return coins_.contains(coin);
    }
    [[nodiscard]] double work_of_newest(std::uint32_t /*blocks*/) const override { return 0; }
    [[nodiscard]] double usual_work() const override { return 0; }
    [[nodiscard]] bool holds(const TransactionId& payment) const override {
        return machine_.participant->mempool().find(payment).has_value();
    }
    [[nodiscard]] bool allows_child_of(std::span<const TransactionId> parents) const override {
        return std::ranges::all_of(parents, [&](const TransactionId& id) { return holds(id); });
    }
    [[nodiscard]] Ancestry ancestry_of(const TransactionId& /*id*/) const override { return {}; }
    [[nodiscard]] std::vector<TransactionId> descendants_of(
        const TransactionId& payment) const override {
        return {payment};
    }
    [[nodiscard]] std::vector<keys::SpentCoin> coins_of(
        const TransactionId& /*id*/) const override {
        return {};
    }

    /// Returns the amounts that the chain pays an owner.
    [[nodiscard]] std::vector<Amount> paid_to(const PublicKeyHash& owner) const {
        std::vector<Amount> amounts;
        for (const Block& block : blocks)
            for (const Transaction& each : block.transactions)
                for (const Output& output : each.outputs)
                    if (output.owner == owner) amounts.push_back(output.amount);
        return amounts;
    }

    std::vector<Block> blocks;

private:
    const Twins::Machine& machine_;
    std::set<OutPoint> coins_;
};

/// One look of a device at a machine. The device keeps what it learns, and has no other records.
class Sitting {
public:
    Sitting(PaymentGraph& known, const Twins::Machine& machine, Time now) : view_(machine) {
        const auto learn = [&](PaymentFacts facts) {
            if (concerns(facts.transaction, facts.spent, treasurer())) known.add(std::move(facts));
        };
        for (std::uint32_t height = 0; height < view_.blocks.size(); ++height) {
            const Block& block = view_.blocks[height];
            for (std::uint32_t i = 0; i < block.transactions.size(); ++i) {
                PaymentFacts facts = facts_of(block.transactions[i], {}, Height{height}, now);
                facts.sightings.insert(
                    {Height{height}, i, block_hash(block.header), block.header.time});
                learn(std::move(facts));
            }
        }
        for (const TransactionIndex each : machine.participant->mempool().payments())
            learn(facts_of(machine.archive.transactions()[each].transaction, {},
                           Height{machine.height() + 1}, now));
        books_.emplace(known, treasurer(), view_).update(false);
        wallet.emplace(
            *books_, treasurer(), records_,
            SourceFacts{.now = now, .found = {}, .is_on_its_way = [this](const PaymentFacts& each) {
                            return view_.holds(each.id);
                        }});
    }

    [[nodiscard]] const WalletBooks& books() const { return *books_; }

    [[nodiscard]] WalletStatement statement() const {
        return wallet_statement(*books_, treasurer(), records_);
    }

    std::optional<UserWallet> wallet;

private:
    MachineView view_;
    WalletRecords records_;
    std::optional<WalletBooks> books_;
};

/// Each payee occurs in one order, so a chain shows how often that was paid.
struct Order {
    enum class Kind : std::uint8_t { key, request, table };
    Kind kind{};
    std::string name;
    std::vector<Output> rows{};
};

class Treasurer {
public:
    explicit Treasurer(std::uint64_t seed) : history_(seed, {}, treasury()) {
        history_.after_action = [this] {
            for (auto left = random_.below(4); left > 0; --left) act();
            check_chains();
        };
    }

    /// Returns the first breach of an invariant, or nothing.
    std::string live() {
        if (history_.live().empty()) complete_all();
        return club_.breach.empty() ? "" : club_.breach + '\n' + history_.story;
    }

    std::set<std::string> seen;  ///< kinds of outcome

private:
    enum class Outcome : std::uint8_t { paid, paid_before, refused };

    Twins::Machine* some_machine() {
        const std::size_t first = random_.index_below(Club::size);
        for (std::size_t i = 0; i < Club::size; ++i)
            if (club_.is_up((first + i) % Club::size)) return &club_[(first + i) % Club::size];
        return nullptr;
    }

    void act() {
        Twins::Machine* const machine = some_machine();
        if (machine == nullptr) return;
        PaymentGraph& device = devices_.at(random_.index_below(devices_.size()));
        const std::uint64_t choice = random_.below(16);
        if (choice < 3 || orders_.empty()) add_order();
        Order& order = choice < 3 ? orders_.back() : orders_[random_.index_below(orders_.size())];
        history_.story += fmt::format("  treasurer: {} with {}\n", choice, order.name);
        if (choice == 3) order.rows.front().amount.value += hundredth.value;
        if (choice < 9) {
            pay(order, device, *machine);
        } else if (choice < 12) {
            device = {};
        } else if (choice < 14) {
            abandon_stuck(device, *machine);
        } else {
            for (const Transaction& each : signed_)
                if (random_.chance(3, 4)) submit(*machine, each);
        }
    }

    void add_order() {
        Order& order = orders_.emplace_back(static_cast<Order::Kind>(random_.below(3)),
                                            fmt::format("order {}", orders_.size()));
        for (std::size_t i = order.kind == Order::Kind::table ? 3 : 1; i > 0; --i)
            order.rows.push_back({bezants(1), {{++payees_}}});
    }

    void submit(Twins::Machine& machine, const Transaction& payment) {
        if (machine.participant)
            club_.world.give(machine, PaymentSubmitted{machine.archive.add_transaction(payment)});
    }

    void abandon_stuck(PaymentGraph& device, const Twins::Machine& machine) const {
        std::vector<PaymentFacts> given_up;
        {
            const Sitting sitting{device, machine, club_.world.now};
            for (const PaymentFacts* each : sitting.books().waiting())
                if (const auto changes = sitting.wallet->abandon(each->id))
                    std::ranges::copy(changes->payments, std::back_inserter(given_up));
        }
        for (const PaymentFacts& each : given_up) device.overrule(each);
    }

    /// Returns what is left to pay of an order; nothing if the wallet refuses the table.
    std::optional<SendOrder> rest_of(const Order& order, const Sitting& sitting) {
        SendOrder rest;
        if (order.kind != Order::Kind::table) {
            rest.add_payee({order.rows[0].owner, topic_of(TopicKind::request, order.name)},
                           order.rows[0].amount);
            if (order.kind == Order::Kind::key) rest.idempotency_key = order.name;
            if (order.kind == Order::Kind::request) rest.requested = order.rows[0].amount;
            return rest;
        }
        std::vector<ListedPayout> table;
        table.reserve(order.rows.size());
        for (const Output& row : order.rows)
            table.push_back({"", {address_of(row.owner, "tbzt"), row.amount}});
        const auto plan = plan_table(table, sitting.statement(), {order.name},
                                     {.now = club_.world.now,
                                      .has_signed_blocks = true,
                                      .currency = club_.world.rules.currency});
        if (!plan) return std::nullopt;
        // A table may be paid in parts.
        for (std::size_t i = 0; i < plan->rows.size() && (i == 0 || random_.chance(2, 3)); ++i) {
            rest.add_payee({order.rows[plan->rows[i]].owner}, order.rows[plan->rows[i]].amount);
            rest.purposes.back().id = plan->ids[i];
        }
        return rest;
    }

    Outcome pay(const Order& order, PaymentGraph& device, Twins::Machine& machine) {
        ChangeSet changes;
        {
            const Sitting sitting{device, machine, club_.world.now};
            const auto rest = rest_of(order, sitting);
            if (rest && rest->outputs.empty()) return Outcome::paid_before;
            const auto paid = rest ? std::optional{sitting.wallet->pay(*rest)} : std::nullopt;
            if (!paid || !*paid) return Outcome::refused;
            changes = (*paid)->changes;
        }
        if (!changes.made) return Outcome::paid_before;
        for (const PaymentFacts& each : changes.payments)
            if (device.find(each.id) == nullptr) seen.insert("swept");
        if (!begun_.insert(order.name).second && order.kind != Order::Kind::table)
            seen.insert("paid again");
        changes.payments.push_back(*changes.made);
        for (const PaymentFacts& each : changes.payments) {
            device.overrule(each);
            signed_.push_back(each.transaction);
            submit(machine, each.transaction);
        }
        return Outcome::paid;
    }

    void check_chains() {
        for (std::size_t i = 0; i < Club::size; ++i) {
            if (!club_.is_up(i)) continue;
            const MachineView view{club_[i]};
            for (Byte payee = 1; payee <= payees_; ++payee)
                if (view.paid_to({{payee}}).size() > 1) club_.breach = "an order is final twice";
        }
    }

    /// She repeats each order until the wallet pays no more, and then all old payments come back.
    void complete_all() {
        Twins::Machine& machine = *some_machine();
        for (const Order& order : orders_) {
            PaymentGraph& device = devices_.at(random_.index_below(devices_.size()));
            Outcome outcome = Outcome::paid;
            for (int left = 8; left > 0 && outcome == Outcome::paid; --left) {
                abandon_stuck(device, machine);
                outcome = pay(order, device, machine);
                club_.pass_time();
            }
            judge(order, outcome, MachineView{machine});
        }
        for (const Transaction& each : signed_) submit(machine, each);
        club_.pass_time();
        check_chains();
    }

    /// Only an amount that was corrected after its payment is a reason to refuse.
    void judge(const Order& order, Outcome outcome, const MachineView& chain) {
        const auto is_paid = [&](const Output& row) {
            return chain.paid_to(row.owner) == std::vector{row.amount};
        };
        const Output& first = order.rows.front();
        const bool is_corrected = !chain.paid_to(first.owner).empty() && !is_paid(first);
        if (is_corrected) seen.insert("corrected too late");
        if (is_corrected
                ? outcome != Outcome::refused
                : outcome != Outcome::paid_before || !std::ranges::all_of(order.rows, is_paid))
            club_.breach = order.name + " is dropped";
    }

    History history_;
    Club& club_ = history_.club();
    Random& random_ = club_.world.random;
    std::array<PaymentGraph, 2> devices_;
    std::vector<Order> orders_;
    std::set<std::string> begun_;
    std::vector<Transaction> signed_;
    Byte payees_ = 0;
};

TEST(Orders, NoneIsFinalTwiceOrDroppedInSilence) {
    std::set<std::string> seen;
    for (std::uint64_t seed = 0; seed < std::max<std::uint64_t>(seeds_to_try(60), 20); ++seed) {
        Treasurer treasurer{seed};
        ASSERT_EQ(treasurer.live(), "") << "seed " << seed;
        seen.merge(treasurer.seen);
    }
    EXPECT_EQ(seen, (std::set<std::string>{"corrected too late", "paid again", "swept"}));
}

}  // namespace
}  // namespace bezant::test
