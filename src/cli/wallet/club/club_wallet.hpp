// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>

#include "cli/wallet/backend/wallet_backend.hpp"
#include "club/club_report.hpp"
#include "club/treasury.hpp"

namespace bezant::cli {

/// Returns the path of the file that caches a wallet's books.
[[nodiscard]] inline std::string books_file_of(const std::string& wallet) {
    return wallet + ".books";
}

/// Whether a payment with this id is confirmed or pending.
[[nodiscard]] inline bool has_paid(const WalletStatement& statement, const OrderId& id) {
    return std::ranges::any_of(statement, [&](const StatementRow& row) {
        return row.is_outgoing && !has_failed(row.status) && std::ranges::count(row.ids, id) > 0;
    });
}

/// A wallet on a network with a currency, with its club's books. It brings the facts to a Treasury,
/// which decides, and writes that one's entries.
class ClubWallet {
public:
    enum class Use : std::uint8_t {
        glance,  ///< it stores no label, and asks and warns of nothing
        report,  ///< likewise, and the books have all balances
        list,    ///< the books have all balances and, if the password can be had, all names
        decide,  ///< they have the names, and are checked against the wallet's statement
    };

    /// Reads the books. For `list` and `decide` it refuses a wallet that has handed over. The
    /// wallet must outlive the result.
    [[nodiscard]] static Result<std::unique_ptr<ClubWallet>> open(WalletBackend& wallet,
                                                                  const WalletLocation& location,
                                                                  Use use);

    /// Valid until the next call of another method, and so is all that it returns.
    [[nodiscard]] const Treasury& treasury() const { return *treasury_; }
    /// For `Use::list`, `open` succeeds without a server, because a label needs none. This then has
    /// the error, and the books are as the device last knew them.
    [[nodiscard]] const Result<void>& first_reading() const { return first_reading_; }
    /// The statement as of the last `settle`.
    [[nodiscard]] const WalletStatement& statement() const { return statement_; }
    [[nodiscard]] const RegisterKeys& keys() const { return cache_.keys; }
    [[nodiscard]] std::string money(Amount amount) const {
        return money_text(amount, wallet_.currency());
    }
    /// Returns a request with its link.
    [[nodiscard]] ListedRequest listed(const RequestReport& request);

    /// Lets the next reading store labels, as for `Use::decide`.
    void use_to_decide() { use_ = Use::decide; }
    /// Reads statement and books again, once no entry of the wallet is pending.
    [[nodiscard]] Result<void> settle();
    /// Gets the password, unless it has it, and derives the keys of the register. Returns the seed.
    [[nodiscard]] Result<SecretBytes<64>> unlock();
    /// Whether the club has a register, and a person, a file or the node has the password for it.
    [[nodiscard]] bool can_enter();
    /// Settles, and gets the keys. It fails unless the wallet is the treasurer's.
    [[nodiscard]] Result<void> prepare_entry();

    enum class Asking : std::uint8_t { at_terminal, never };
    /// Says what a change does, enters it, and returns when it is final. After a failure, the
    /// command that has planned it can be repeated.
    [[nodiscard]] Result<void> enter(Result<RegisterChange> change,
                                     Asking asking = Asking::at_terminal);
    /// Before members are paid by name: a person confirms their proposed addresses. One that stays
    /// unconfirmed is a doubt, and so is a member who has left.
    [[nodiscard]] Result<void> confirm_addresses(std::span<const KnownMember* const> payees);

    ClubWallet(WalletBackend& wallet, const WalletLocation& location, Use use, ClubIdentity club);

private:
    [[nodiscard]] bool can_unlock() const;
    [[nodiscard]] Result<void> follow(const DeviceRecords& device);
    [[nodiscard]] Result<void> read();
    void save();

    WalletBackend& wallet_;
    Use use_;
    ClubIdentity club_;
    Doubts doubts_;
    bool has_password_file_;
    std::string file_;  ///< of the wallet; empty if it is not on this machine
    bool has_secret_ = false;
    Result<void> first_reading_;
    BooksCache cache_;
    WalletStatement statement_;
    std::optional<SecretBytes<64>> seed_;
    std::optional<light::Link> invitation_;
    std::optional<Treasury> treasury_;
};

/// A wallet and its books.
struct OpenClub {
    Backend wallet;
    std::unique_ptr<ClubWallet> club;
};

/// Opens both. It refuses a network without a currency.
[[nodiscard]] Result<OpenClub> open_club(const WalletLocation& location, WalletUse wallet_use,
                                         ClubWallet::Use use);

}  // namespace bezant::cli
