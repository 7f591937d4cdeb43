// SPDX-License-Identifier: Apache-2.0
// The OnceRule of a network without a currency. Its ledger has no order ids, so only the wallet's
// records say which order a payment was for. A record has an idempotency key, the digest of the
// order, and the receipt of its payment.
#include <algorithm>

#include "core/crypto/hash.hpp"
#include "wallet/books/orders.hpp"

namespace bezant {

namespace {

class OnceByRecords final : public OnceRule {
public:
    using OnceRule::OnceRule;

    // Returns the receipt of the order's earlier payment, unless that has failed.
    [[nodiscard]] Result<std::optional<Receipt>, SendError> made_before(
        const SendOrder& order) const override {
        const auto key_records = records_of(order);
        // Earlier releases deleted an abandoned payment, but kept its record.
        const auto status_of = [&](const IdempotencyRecord* record) {
            const PaymentFacts* const payment = books_.graph().find(record->receipt.payment);
            return payment == nullptr ? PaymentStatus::abandoned : books_.status_of(payment);
        };
        // Pick the best record (false sorts first): a live payment before a lost one, and that
        // before an abandoned one. Among equals, prefer this very order, then a confirmed payment.
        const auto best =
            std::ranges::min_element(key_records, {}, [&](const IdempotencyRecord* record) {
                const PaymentStatus status = status_of(record);
                return std::tuple{status == PaymentStatus::abandoned, has_failed(status),
                                  record->order != digest_of(order),
                                  status != PaymentStatus::confirmed};
            });
        if (best == key_records.end()) return std::nullopt;
        if (status_of(*best) != PaymentStatus::abandoned && (*best)->order != digest_of(order))
            return unexpected{SendError::key_of_another};
        if (!has_failed(status_of(*best))) return (*best)->receipt;
        // The blocks that the wallet lacks may confirm the payment that seems to have failed.
        if (source.lacks_seen_blocks) return unexpected{SendError::scanning};
        return std::nullopt;
    }

    // Returns the newest payment that resembles the order, among those made on another device or
    // before a restore (`source.found`). Returns null if a record or the user's comment explains
    // it. A recorded key is searched too, as another device may have repeated its failed payment.
    [[nodiscard]] const PaymentFacts* may_have_paid(const SendOrder& order) const override {
        if (!order.has_named_key()) return nullptr;
        const PaymentFacts* newest = nullptr;
        for (const TransactionId& id : source.found()) {
            const PaymentFacts* const payment = books_.graph().find(id);
            if (payment == nullptr || has_failed(books_.status_of(payment)) ||
                !repeats(order, *payment) || !concerns({}, payment->spent, keyring_))
                continue;
            if (newest == nullptr || payment->seen_height > newest->seen_height) newest = payment;
        }
        if (newest == nullptr || !records_.label({LabelKind::payment, newest->id.bytes}).empty())
            return nullptr;
        const auto names_newest = [&](const auto& each) {
            return each.second.receipt.payment == newest->id;
        };
        return std::ranges::any_of(records_.orders, names_newest) ? nullptr : newest;
    }

    [[nodiscard]] Result<std::set<TransactionId>, SendError> attempts_at(
        const SendOrder& order) const override {
        std::set<TransactionId> attempts;
        for (const IdempotencyRecord* record : records_of(order))
            attempts.insert(record->receipt.payment);
        return attempts;
    }

    // These five hooks matter only with topics and order ids. Here an address serves one request,
    // no id sets an order apart or excludes a failed payment, and any key may own the first input.
    [[nodiscard]] bool serves_one_request(const Address& /*payee*/) const override { return true; }
    [[nodiscard]] bool is_distinct(const SendOrder& /*order*/) const override { return false; }
    [[nodiscard]] bool is_excluded(const PaymentFacts& /*failed*/,
                                   bool /*is_attempt*/) const override {
        return false;
    }
    void add_coins(const SendOrder& /*order*/,
                   std::vector<keys::SpentCoin>& /*coins*/) const override {}
    [[nodiscard]] bool needs_sweep(const keys::CoinChoice& /*choice*/) const override {
        return false;
    }

    // Returns the payment's outputs: those of the order, and the change.
    [[nodiscard]] Result<Decided<std::vector<Output>>, SendError> lay_out(
        keys::CoinChoice& choice, SendOrder order, Random random) const override {
        Decided<std::vector<Output>> layout{std::move(order.outputs)};
        std::vector<Output>& outputs = layout.value;
        if (order.meaning != keys::AmountMeaning::paid) outputs.front().amount = choice.paid;
        if (choice.change == Amount{}) return layout;
        layout.changes.issued = next_change_key();
        if (!layout.changes.issued) return unexpected{SendError::no_key_for_change};
        // A random position, so that the order does not reveal which output is change.
        Random place{random.next() + choice.change.value};
        const auto index = static_cast<std::ptrdiff_t>(place.below(outputs.size() + 1));
        outputs.insert(
            outputs.begin() + index,
            {choice.change, public_key_hash(keyring_.public_key(*layout.changes.issued))});
        return layout;
    }

    void record(const SendOrder& order, const Receipt& receipt,
                WalletRecords& changes) const override {
        if (!order.idempotency_key.empty())
            changes.orders.insert({key_of(order), {key_of(order), digest_of(order), receipt}});
    }

private:
    [[nodiscard]] Hash256 key_of(const SendOrder& order) const {
        return Sha256{}
            .update(first_owner().view())
            .update(as_bytes(order.idempotency_key))
            .finish();
    }

    /// Returns the records of the order's idempotency key, under `key_of` and under the plain hash
    /// that earlier light wallets used. There are several if earlier payments have failed, or if
    /// the stores of earlier releases were merged.
    [[nodiscard]] std::vector<const IdempotencyRecord*> records_of(const SendOrder& order) const {
        std::vector<const IdempotencyRecord*> all;
        if (order.idempotency_key.empty()) return all;
        for (const Hash256& key : {key_of(order), sha256(as_bytes(order.idempotency_key))}) {
            for (auto [each, end] = records_.orders.equal_range(key); each != end; ++each)
                all.push_back(&each->second);
        }
        return all;
    }

    /// Returns a fresh change key within the gap limit, so that a restored wallet finds it.
    /// Otherwise it reuses the key after the last paid one, or returns nothing if that is missing.
    [[nodiscard]] std::optional<keys::KeyPath> next_change_key() const {
        constexpr auto branch = keys::KeyBranch::change;
        const std::uint32_t paid_end = restorable_keys(branch);
        if (const auto fresh = keyring_.next_to_issue(branch);
            fresh && fresh->index < paid_end + keyring_.gap_limit(branch))
            return *fresh;
        const std::size_t change_key_count = keyring_.keys().back().keys.size();
        if (paid_end == change_key_count) return std::nullopt;
        return keys::KeyPath{branch, paid_end};
    }
};

}  // namespace

std::shared_ptr<const OnceRule> once_by_records(WalletBooks& books, const keys::Keyring& keyring,
                                                const WalletRecords& records, SourceFacts source) {
    return std::make_shared<OnceByRecords>(books, keyring, records, std::move(source));
}

}  // namespace bezant
