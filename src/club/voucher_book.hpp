// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <span>
#include <string>
#include <vector>

#include "club/payout_table.hpp"
#include "wallet/books/order_ids.hpp"
#include "wallet/books/vouchers/voucher.hpp"

namespace bezant {

/// A voucher whose payment is confirmed, and that its issuer has not taken back. It may be used.
struct IssuedVoucher {
    std::uint32_t number = 0;  ///< from 1, in the order of the chain; taking one back changes none
    Voucher voucher;
    Amount amount;     ///< what its holder gets
    std::string name;  ///< of the member; empty after the wallet was restored from its seed phrase
    std::int64_t time = 0;  ///< of its block, in seconds since 1970
    OrderId id{};           ///< of its funding, on a network with a currency

    /// A treasurer lacks the secrets of the vouchers that were used before her term.
    [[nodiscard]] bool has_secret() const { return !voucher.secret.is_zero(); }
};

/// A row of a list of members who are to get vouchers.
struct VoucherOrder {
    std::string where;  ///< file and line, for messages
    std::string name;
    Amount amount;
    MemberId member{};  ///< on a network with a currency
};

/// The vouchers that a wallet has issued. They follow from its statement and its seed alone, so no
/// crash can leave a second record out of step (docs/design/light.md, "Vouchers and tables").
class VoucherBook {
public:
    /// `prefix` is that of the network's addresses. The book is empty until `read`.
    VoucherBook(const SecretBytes<64>& seed, std::string prefix,
                std::optional<Currency> currency = {})
        : seed_(seed), prefix_(std::move(prefix)), currency_(std::move(currency)) {}

    /// Lets the book use these vouchers of former treasurers, whose rows `read` must then get.
    void inherit(std::span<const Voucher::Secret> secrets) {
        for (const Voucher::Secret& secret : secrets) inherited_[voucher_owner(secret)] = secret;
    }

    /// Gives the names of these orders to the vouchers whose ids show that they are for them. It
    /// holds until the next `read`.
    void recognise(std::span<const VoucherOrder> orders);

    /// Returns how much more a voucher's coin has than its holder gets.
    [[nodiscard]] Amount reserve() const { return currency_ ? Amount{} : voucher_reserve; }

    /// Replaces the content by that of a complete statement. Fails if a payment for vouchers is
    /// stuck, because it may yet be confirmed. The coins that are `used` have not come back,
    /// although they may have paid the wallet for something.
    [[nodiscard]] Result<void> read(const WalletStatement& statement,
                                    const std::set<OutPoint>& used = {});

    [[nodiscard]] const std::vector<IssuedVoucher>& issued() const { return issued_; }
    /// Returns those, and the ones that were taken back.
    [[nodiscard]] const std::vector<IssuedVoucher>& all() const { return all_; }

    /// Returns the first voucher of this name, or null. It is valid until the next `read`.
    [[nodiscard]] const IssuedVoucher* named(std::string_view name) const;
    /// Whether a payment for a voucher, or back from one, is pending. The list may then change
    /// with the next block, so nothing may be decided or printed from it.
    [[nodiscard]] bool has_pending() const { return has_pending_; }

    /// Returns the orders whose names have no voucher yet. It refuses an amount below 0.01,
    /// and one that differs from the name's voucher. Unless `may_repeat`, it also refuses if a
    /// member may have a voucher under another spelling, or among those without names.
    [[nodiscard]] Result<std::vector<VoucherOrder>> unfunded(std::span<const VoucherOrder> orders,
                                                             bool may_repeat) const;
    /// Returns the outputs of one payment that funds these orders, which must keep their order.
    /// The salt must be drawn at random for each payment, or two members would get the same key.
    /// With a currency, each has the first id of its member that is free. So an undone voucher and
    /// its repeat are never both funded.
    [[nodiscard]] std::vector<Payout> payouts_for(std::span<const VoucherOrder> orders,
                                                  const PublicKeyHash& salt) const;
    /// Returns the idempotency key for that payment. Two commands that have read the same
    /// statement get the same key, so only one of them pays.
    [[nodiscard]] std::string next_idempotency_key() const;

private:
    SecretBytes<64> seed_;
    std::string prefix_;
    std::optional<Currency> currency_;
    std::map<PublicKeyHash, Voucher::Secret> inherited_;
    std::vector<IssuedVoucher> all_;
    std::vector<IssuedVoucher> issued_;
    std::size_t payments_ = 0;  ///< for vouchers, with those that have failed
    std::set<OrderId> used_ids_;
    bool has_pending_ = false;
};

}  // namespace bezant
