// SPDX-License-Identifier: Apache-2.0
#include "core/participant/wallet.hpp"

#include <algorithm>

#include "core/base/check.hpp"
#include "core/base/prefetch.hpp"
#include "core/ledger/reference.hpp"

namespace bezant {

namespace {

/// How a coin of this wallet can be used now.
enum class CoinUse : std::uint8_t {
    none,       ///< spent, or created by a payment that is gone
    spendable,  ///< confirmed and mature
    immature,
    waiting,   ///< of a payment in the pool
    reserved,  ///< confirmed, and spent by a payment in the pool
};

/// Returns the greatest height whose block rewards can be spent in the next block, by the rule
/// immature_coinbase.
Height reward_height_max(const LocalChain& chain, const Archive& archive) {
    const std::uint64_t next = std::uint64_t{chain.height().value} + 1;
    const std::uint64_t maturity = archive.parameters().coinbase_maturity;
    return Height{static_cast<std::uint32_t>(next < maturity ? 0 : next - maturity)};
}

class CoinUses {
public:
    CoinUses(const LocalChain& chain, const Mempool& pool, const Archive& archive)
        : chain_(chain), pool_(pool), reward_height_max_(reward_height_max(chain, archive)) {}

    [[nodiscard]] CoinUse of(CoinIndex coin) const {
        const CoinLookup confirmed = chain_.coin(coin);
        const bool reserved = pool_.spender(coin).has_value();
        if (confirmed.state == CoinState::unspent) {
            const bool is_immature =
                confirmed.coin.coinbase && confirmed.coin.height > reward_height_max_;
            if (is_immature) return CoinUse::immature;
            return reserved ? CoinUse::reserved : CoinUse::spendable;
        }
        if (confirmed.state == CoinState::spent || reserved) return CoinUse::none;
        const bool waits = pool_.coin(coin, chain_.tip()).state == CoinState::unspent;
        return waits ? CoinUse::waiting : CoinUse::none;
    }

private:
    const LocalChain& chain_;
    const Mempool& pool_;
    Height reward_height_max_;
};

// The sum cannot overflow: all coins together are at most the supply, which fits in 64 bits.
void add(Amount& sum, Amount amount) {
    const auto result = checked_add(sum, amount);
    CHECK(result, "a wallet holds no more than the supply");
    sum = *result;
}

void add(Balance& balance, Amount amount, CoinUse use) {
    if (use == CoinUse::none) return;
    if (use == CoinUse::spendable) add(balance.spendable, amount);
    if (use == CoinUse::immature) add(balance.immature, amount);
    add(use == CoinUse::waiting ? balance.incoming : balance.confirmed, amount);
}

}  // namespace

Wallet::Wallet(std::unique_ptr<const Signer> key)
    : key_(std::move(key)), public_key_(key_->public_key()), owner_(public_key_hash(public_key_)) {
    as_payer_.add(public_key_);
    as_payee_.add(owner_);
}

Wallet::Standing Wallet::standing_of(const OwnCoin& own, const Mempool& pool) {
    if (pool.spender(own.coin)) return Standing::reserved;
    return pool.creates(own.coin) ? Standing::waiting : Standing::confirmed;
}

/// Removes a coin and returns it as it was remembered.
std::optional<Wallet::OwnCoin> Wallet::take_out(const OwnCoin& own) {
    for (Coins& some : coins_) {
        const auto known = some.take(own);
        if (!known) continue;
        if (&some == &coins(Standing::confirmed)) confirmed_sum_ -= known->amount.value;
        return known;
    }
    return std::nullopt;
}

/// Adds a coin that is not remembered, with its current standing.
void Wallet::insert(const OwnCoin& own, const Mempool& pool) {
    const Standing standing = standing_of(own, pool);
    coins(standing).insert(own);
    if (standing == Standing::confirmed) confirmed_sum_ += own.amount.value;
}

/// Remembers the coin, with its current standing.
void Wallet::put(const OwnCoin& own, const Mempool& pool) {
    insert(take_out(own).value_or(own), pool);
}

void Wallet::put_if_known(const OwnCoin& own, const Mempool& pool) {
    if (const auto known = take_out(own)) insert(*known, pool);
}

Wallet::OwnCoin Wallet::coin_of(const TransactionFact& transaction, std::uint32_t output) const {
    const Transaction& content = transaction.transaction;
    return {.amount = content.outputs[output].amount,
            .outpoint = {.transaction = transaction.id, .index = output},
            .coin = transaction.creates[output],
            .coinbase_height = content.is_coinbase() ? content.lock_height : Height{},
            .is_change = is_payer_of(content)};
}

/// Calls `function` with each output of the transaction that belongs to this wallet.
template <class Function>
void Wallet::for_each_output(const TransactionFact& transaction, const Function& function) const {
    if (!transaction.parties.may_include(as_payee_)) return;
    const auto& outputs = transaction.transaction.outputs;
    for (std::uint32_t i = 0; i < outputs.size(); ++i) {
        if (outputs[i].owner == owner_ && !is_reference(transaction.transaction, i))
            function(coin_of(transaction, i));
    }
}

void Wallet::watch(const TransactionFact& transaction, const Mempool& pool) {
    for_each_output(transaction, [&](const OwnCoin& own) { put(own, pool); });
}

void Wallet::watch_output(const TransactionFact& transaction, std::uint32_t output,
                          const Mempool& pool) {
    put(coin_of(transaction, output), pool);
}

void Wallet::watch_coin(CoinIndex coin, const LocalChain& chain, const CoinTable& coins,
                        const Mempool& pool) {
    const CoinLookup found = chain.coin(coin);
    if (found.state != CoinState::unspent) return;
    put({.amount = found.coin.output.amount,
         .outpoint = coins.outpoint(coin),
         .coin = coin,
         .coinbase_height = found.coin.coinbase ? found.coin.height : Height{}},
        pool);
}

void Wallet::forget_outputs(const TransactionFact& transaction) {
    for_each_output(transaction, [this](const OwnCoin& own) { take_out(own); });
}

/// Calls `function` with each coin of this wallet that the transaction, a valid one, spends. Only
/// amount, index and outpoint are set.
template <class Function>
void Wallet::for_each_spent(const TransactionFact& transaction, const CoinTable& coins,
                            const Function& function) const {
    if (!transaction.parties.may_include(as_payer_)) return;
    for (std::size_t i = 0; i < transaction.spends.size(); ++i) {
        const Input& input = transaction.transaction.inputs[i];
        if (input.public_key != public_key_) continue;
        const CoinIndex coin = transaction.spends[i];
        function(OwnCoin{
            .amount = coins.output(coin)->amount, .outpoint = input.previous, .coin = coin});
    }
}

void Wallet::add_pending(const TransactionFact& payment, const CoinTable& coins,
                         const Mempool& pool) {
    if (!may_be_party_to(payment)) return;
    watch(payment, pool);
    for_each_spent(payment, coins, [&](const OwnCoin& own) { put_if_known(own, pool); });
}

void Wallet::remove_pending(const TransactionFact& payment, const CoinTable& coins,
                            const Mempool& pool) {
    forget_outputs(payment);
    for_each_spent(payment, coins, [&](const OwnCoin& own) { put_if_known(own, pool); });
}

void Wallet::confirm(const TransactionFact& transaction, const CoinTable& coins,
                     const Mempool& pool) {
    if (!may_be_party_to(transaction)) return;
    watch(transaction, pool);
    for_each_spent(transaction, coins, [this](const OwnCoin& own) { take_out(own); });
}

void Wallet::unconfirm(const TransactionFact& transaction, const LocalChain& chain,
                       const CoinTable& coins, const Mempool& pool) {
    for_each_spent(transaction, coins, [&](OwnCoin own) {
        const Coin known = chain.coin(own.coin).coin;
        if (known.coinbase) own.coinbase_height = known.height;
        put(own, pool);
    });
    forget_outputs(transaction);
}

void Wallet::keep_unspent(const LocalChain& chain) {
    std::vector<OwnCoin> gone;
    for (const Coins& some : coins_) {
        some.for_each([&](const OwnCoin& own) {
            if (chain.coin(own.coin).state != CoinState::unspent) gone.push_back(own);
        });
    }
    for (const OwnCoin& own : gone) take_out(own);
}

std::size_t Wallet::coin_count() const {
    std::size_t count = 0;
    for (const Coins& some : coins_) count += some.size();
    return count;
}

void Wallet::hold_facts(HeldFacts& held) const {
    for (const Coins& some : coins_)
        some.for_each([&](const OwnCoin& own) { held.hold(own.coin); });
}

bool Wallet::is_payer_of(const Transaction& transaction) const {
    return !transaction.is_coinbase() && !transaction.inputs.empty() &&
           transaction.inputs.front().public_key == public_key_;
}

bool Wallet::is_party_to(const Transaction& transaction) const {
    return is_payer_of(transaction) ||
           std::ranges::count(transaction.outputs, owner_, &Output::owner) > 0;
}

// With all calls inlined, the look-ups of coins do not read the outputs, which are not needed.
[[gnu::flatten]] Balance Wallet::balance(const LocalChain& chain, const Mempool& pool,
                                         const Archive& archive) const {
    Balance balance;
    const CoinUses uses{chain, pool, archive};
    const auto count = [&](std::span<const OwnCoin> page) {
        for (const OwnCoin& own : page) prefetch_line(&archive.coins().outpoint(own.coin));
        for (const OwnCoin& own : page) add(balance, own.amount, uses.of(own.coin));
        return true;
    };
    for (const Coins& some : coins_) some.read_pages(count);
    return balance;
}

Amount Wallet::confirmed(const LocalChain& chain) const {
    Amount sum{confirmed_sum_};
    coins(Standing::reserved).for_each([&](const OwnCoin& own) {
        if (chain.coin(own.coin).state == CoinState::unspent) add(sum, own.amount);
    });
    return sum;
}

/// Offers coins to `takes`, the largest first, and adds those that it takes to the sum, until that
/// is at least `needed`.
template <class Condition>
void Wallet::add_largest(const Coins& coins, Amount needed, Amount& sum, const Condition& takes) {
    coins.read_pages([&](std::span<const OwnCoin> page) {
        for (const OwnCoin& own : page) {
            if (sum >= needed) return false;
            if (takes(own)) add(sum, own.amount);
        }
        return true;
    });
}

Amount Wallet::spendable(Amount enough, const LocalChain& chain, const Archive& archive) const {
    const Height mature = reward_height_max(chain, archive);
    Amount sum;
    add_largest(coins(Standing::confirmed), enough, sum,
                [&](const OwnCoin& own) { return own.is_mature(mature); });
    return sum;
}

/// Chooses coins worth at least `needed`. Returns nothing if there are not enough.
std::optional<Wallet::Choice> Wallet::choose(Amount needed, const LocalChain& chain,
                                             const Mempool& pool, const Archive& archive) const {
    Choice choice;
    const auto choose_of = [&](Standing standing, const auto& may_be_spent) {
        add_largest(coins(standing), needed, choice.sum, [&](const OwnCoin& own) {
            if (!may_be_spent(own)) return false;
            choice.coins.push_back(&own);
            return true;
        });
    };
    const Height mature = reward_height_max(chain, archive);
    choose_of(Standing::confirmed, [&](const OwnCoin& own) { return own.is_mature(mature); });
    const CoinUses uses{chain, pool, archive};
    choose_of(Standing::waiting, [&](const OwnCoin& own) {
        return own.is_change && uses.of(own.coin) == CoinUse::waiting;
    });
    if (choice.sum < needed) return std::nullopt;
    return choice;
}

Result<Transaction, PayError> Wallet::pay(const PayOrder& order, const LocalChain& chain,
                                          const Mempool& pool, const Archive& archive) const {
    auto drafted = draft(order, chain, pool, archive);
    if (!drafted) return unexpected{drafted.error()};
    const Signature signature = key_->sign(drafted->message.view());
    for (Input& input : drafted->payment.inputs) input.signature = signature;
    return std::move(drafted->payment);
}

Result<Wallet::Draft, PayError> Wallet::draft(const PayOrder& order, const LocalChain& chain,
                                              const Mempool& pool, const Archive& archive) const {
    if (order.amount == Amount{}) return unexpected{PayError::amount_zero};
    const auto needed = checked_add(order.amount, order.fee);
    if (!needed) return unexpected{PayError::amount_overflow};
    const auto choice = choose(*needed, chain, pool, archive);
    if (!choice) return unexpected{PayError::insufficient_funds};
    const auto change = checked_subtract(choice->sum, *needed);
    CHECK(change, "the chosen coins are worth the needed amount");
    return draft_of(order, *choice, *change, archive.parameters().genesis_hash);
}

Wallet::Draft Wallet::draft_of(const PayOrder& order, const Choice& choice, Amount change,
                               const BlockHash& genesis) const {
    Transaction payment;
    std::vector<Output> spent;
    for (const OwnCoin* own : choice.coins) {
        payment.inputs.push_back(
            {.previous = own->outpoint, .public_key = public_key_, .signature = {}});
        spent.push_back({.amount = own->amount, .owner = owner_});
    }
    payment.outputs.push_back({.amount = order.amount, .owner = order.to});
    if (change != Amount{}) payment.outputs.push_back({.amount = change, .owner = owner_});
    const Hash256 message = signature_message(payment, spent, genesis);
    return {.payment = std::move(payment), .message = message};
}

std::size_t Wallet::memory_bytes() const {
    std::size_t bytes = 0;
    for (const Coins& some : coins_) bytes += some.memory_bytes();
    return bytes;
}

}  // namespace bezant
