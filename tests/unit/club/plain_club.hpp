// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "club/orders/order.hpp"
#include "club/till.hpp"
#include "core/ledger/parameters_codec.hpp"
#include "tests/unit/wallet/keys/wallets.hpp"
#include "tests/unit/wallet/light/plain_node.hpp"

namespace bezant::test {

struct ClubKeys {
    SecretBytes<64> seed;
    keys::Keyring keyring;
    PublicKeyHash owner;
};

/// Returns the wallet with this number. The first one founds the club.
inline const ClubKeys& club_keys(std::size_t number) {
    static std::map<std::size_t, ClubKeys> all;
    if (!all.contains(number)) {
        const auto who = static_cast<Byte>(number + 1);
        const keys::Keyring keyring = keys::keyring_of(who, 2);
        all.emplace(number, ClubKeys{keys::secret_of(who).seed(), keyring,
                                     keys::owner_at(keyring, keys::receiving(0))});
    }
    return all.at(number);
}

/// A club's ledger with one payment in each block, and no mempool. It has the rules that the books
/// rely on: a coin is spent once, and a payer uses an id once.
class PlainClub final : public LedgerView {
public:
    static constexpr std::uint32_t block_seconds = 86'400;

    PlainClub() : rules_(light::local_network()) {
        rules_.currency = {"Chess Club", "Pawn"};
        // With several coins, two payments need not share one.
        set_genesis(rules_, rules_.genesis.header.time, rules_.genesis.header.target,
                    std::vector<Output>(4, {bezants(25'000), club_keys(0).owner}));
        undo(0);
    }

    std::vector<ChainPayment> payments;
    std::map<OutPoint, Output> coins;

    /// Returns false if the ledger refuses the payment.
    bool confirm(const Transaction& payment) {
        for (const OutPoint& claim : claims_of(payment))
            if (coins.contains(claim) == is_id_coin(claim)) return false;
        payments.push_back(chain_payment(payment, Height{height() + 1}, 1, time_at(height() + 1)));
        hashes_.push_back({Sha256{}
                               .update(hashes_.back().view())
                               .update(payments.back().id.view())
                               .finish()
                               .bytes});
        for (const Input& input : payment.inputs) coins.erase(input.previous);
        create_coins(payment);
        return true;
    }

    /// Takes the newest blocks off the chain, as a forced handover does, and returns their
    /// payments.
    std::vector<Transaction> undo(std::size_t blocks) {
        const std::vector<ChainPayment> all = std::exchange(payments, {});
        coins.clear();
        hashes_ = {rules_.genesis_hash};
        create_coins(rules_.genesis.transactions.front());
        std::vector<Transaction> undone;
        for (const ChainPayment& each : all)
            if (each.height.value + blocks > all.size() || !confirm(each.transaction))
                undone.push_back(each.transaction);
        return undone;
    }

    [[nodiscard]] std::uint32_t height() const {
        return static_cast<std::uint32_t>(payments.size());
    }
    [[nodiscard]] std::uint32_t time_at(std::uint32_t height) const {
        return rules_.genesis.header.time + height * block_seconds;
    }
    [[nodiscard]] BlockName name_at(std::uint32_t height) const {
        return {Height{height}, hashes_.at(height)};
    }
    [[nodiscard]] ClubIdentity identity(const ClubKeys& keys) const {
        return {rules_.genesis_hash, rules_.genesis.transactions.front(), rules_.address_prefix,
                keys.owner, keys::test_account};
    }

    /// Answers as an honest server does.
    [[nodiscard]] FetchedPayments fetch(std::span<const PublicKeyHash> owners,
                                        const BlockName& after, const BlockName& last) const {
        FetchedPayments fetched{.is_other_chain = name_at(after.height.value) != after};
        const std::set<PublicKeyHash> wanted{owners.begin(), owners.end()};
        const auto is_wanted = [&](const Output& each) { return wanted.contains(each.owner); };
        for (std::uint32_t at = after.height.value; at < last.height.value; ++at)
            if (wanted.contains(payments[at].payer) ||
                std::ranges::any_of(payments[at].transaction.outputs, is_wanted))
                fetched.payments.push_back(payments[at]);
        return fetched;
    }

    [[nodiscard]] const Parameters& parameters() const override { return rules_; }
    [[nodiscard]] BlockIndex tip() const override { return BlockIndex{height()}; }
    [[nodiscard]] Height height_of(BlockIndex tip) const override { return Height{tip.value}; }
    [[nodiscard]] Height fork_height(BlockIndex one, BlockIndex /*other*/) const override {
        return height_of(one);
    }
    [[nodiscard]] bool has_block(BlockIndex /*tip*/, Height height,
                                 const BlockHash& block) const override {
        return hashes_.at(height.value) == block;
    }
    [[nodiscard]] bool has_coin(const OutPoint& coin) const override {
        return coins.contains(coin);
    }
    [[nodiscard]] double work_of_newest(std::uint32_t blocks) const override { return blocks; }
    [[nodiscard]] double usual_work() const override { return 1; }
    [[nodiscard]] bool holds(const TransactionId& /*payment*/) const override { return false; }
    [[nodiscard]] bool allows_child_of(std::span<const TransactionId> parents) const override {
        return parents.empty();
    }
    [[nodiscard]] Ancestry ancestry_of(const TransactionId& /*id*/) const override { return {}; }
    [[nodiscard]] std::vector<TransactionId> descendants_of(
        const TransactionId& /*id*/) const override {
        return {};
    }
    [[nodiscard]] std::vector<keys::SpentCoin> coins_of(
        const TransactionId& /*id*/) const override {
        return {};
    }

private:
    void create_coins(const Transaction& payment) {
        const TransactionId id = transaction_id(payment);
        for (std::uint32_t i = 0; i < payment.outputs.size(); ++i)
            coins[coin_created_by(payment, id, i)] = output_stored_for(payment, i);
    }

    Parameters rules_;
    std::vector<BlockHash> hashes_;
};

/// What a device keeps. It has forgotten its undone payments, so only the ledger protects it.
struct ClubDevice {
    std::size_t wallet = 0;
    WalletRecords records{};
    Bytes books_file{};
};

/// One look of a device at the chain, as a command takes it. It is valid until the chain changes.
class ClubSitting {
public:
    ClubSitting(const PlainClub& chain, ClubDevice& own)
        : device(own), keys(club_keys(own.wallet)), chain_(chain) {
        const auto learn = [&](const Transaction& payment, std::uint32_t height) {
            PaymentFacts facts =
                facts_of(payment, {}, Height{height}, from_unix_seconds(chain.time_at(height)));
            facts.sightings.insert({Height{height}, std::min(height, 1U),
                                    chain.name_at(height).hash, chain.time_at(height)});
            if (concerns(payment, facts.spent, keys.keyring)) graph_.add(std::move(facts));
        };
        learn(chain.parameters().genesis.transactions.front(), 0);
        for (const ChainPayment& each :
             chain.fetch({&keys.owner, 1}, chain.name_at(0), chain.name_at(chain.height()))
                 .payments)
            learn(each.transaction, each.height.value);
        books_.emplace(graph_, keys.keyring, chain).update(false);
        wallet.emplace(*books_, keys.keyring, device.records,
                       SourceFacts{.now = facts().now, .found = {}, .is_on_its_way = {}});
        statement = wallet_statement(*books_, keys.keyring, device.records);
        read_books();
    }

    [[nodiscard]] RunFacts facts() const {
        return {.now = from_unix_seconds(chain_.time_at(chain_.height() + 1)),
                .has_signed_blocks = true,
                .currency = chain_.parameters().currency};
    }

    /// Signs an order, and keeps its notes. Returns nothing if the wallet refuses, or has paid it.
    std::optional<Transaction> sign(const SendOrder& order) {
        const auto paid = wallet->pay(order);
        if (!paid || !paid->changes.made) return std::nullopt;
        device.records.add(paid->changes.records);
        return paid->changes.made->transaction;
    }

    std::optional<Transaction> sign(std::span<const Payout> payouts, const std::string& run = {}) {
        SendOrder order = order_for(payouts, chain_.parameters().address_prefix);
        order.run = run;
        return sign(order);
    }

    [[nodiscard]] Result<OrderStep> step_of(const ClubOrder& order) const {
        return next_step(order, {*treasury, statement, &keys.seed, facts()});
    }

    /// Without `has_books`, the vouchers know only this wallet's statement.
    [[nodiscard]] VoucherBook vouchers(bool has_books = true) const {
        VoucherBook book{keys.seed, chain_.parameters().address_prefix,
                         chain_.parameters().currency};
        book.inherit(cache.keys.vouchers);
        (has_books ? treasury->read_vouchers(book, statement) : book.read(statement)).value();
        return book;
    }

    [[nodiscard]] Till till() const {
        return till_of(*books_, keys.keyring, device.records, treasury->club_register(), {},
                       facts().now, 100);
    }

    ClubDevice& device;
    const ClubKeys& keys;
    std::optional<UserWallet> wallet;
    WalletStatement statement;
    BooksCache cache;
    std::optional<ClubBooks> books;
    std::optional<Treasury> treasury;

private:
    void read_books() {
        const ClubIdentity club = chain_.identity(keys);
        cache = BooksCache::from_bytes(device.books_file, club);
        const ChainSource source = std::bind_front(&PlainClub::fetch, &chain_);
        cache.chain.follow(club, source, chain_.name_at(chain_.height()), BooksScope::everybody)
            .value();
        cache.keys = RegisterKeys::of(keys.seed, club, Register::of(club, cache.chain.payments));
        device.books_file = cache.bytes(club);
        DeviceRecords known{.voucher_names = voucher_names_in(statement),
                            .requests = wallet->requests()};
        for (const auto& [subject, label] : device.records.labels) {
            const PublicKeyHash owner = address_of_record({subject.second}, keys.keyring).owner;
            if (subject.first != LabelKind::address || owner == keys.owner) continue;
            const AddressEntry entry{label, device.records.mark_of(owner)};
            if (entry != AddressEntry{}) known.payees[owner] = entry;
        }
        treasury.emplace(books.emplace(club, cache.chain), cache.keys, known);
        for (const auto& [owner, entry] : treasury->members().new_entries())
            device.records.add(device.records.changes_for(owner, entry));
    }

    const PlainClub& chain_;
    PaymentGraph graph_;
    std::optional<WalletBooks> books_;
};

}  // namespace bezant::test
