// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>

#include "cli/wallet/backend/wallet_backend.hpp"
#include "club/club_report.hpp"
#include "club/orders/order.hpp"

namespace bezant::cli {

/// Returns the path of the file that caches a wallet's books.
[[nodiscard]] inline std::string books_file_of(const std::string& wallet) {
    return wallet + ".books";
}

[[nodiscard]] inline json::value cents_in_json(Cents cents) {
    return difference_in_json(amount_of(cents), amount_of(-cents));
}

/// Connects one command's wallet to its club's books. It fetches the club's payments, lets a
/// `Treasury` or an order decide, asks the user, and sends the resulting payments and entries.
class ClubDriver {
public:
    /// Says how much of the books a command needs. The code compares these values by their order.
    /// Members' names are encrypted in the register; the wallet stores them as address labels.
    enum class Use : std::uint8_t {
        board,   ///< the register; asks for no password, and stores no address label
        glance,  ///< as `board`, plus the payments that show which dues are paid
        report,  ///< as `glance`, plus all balances
        list,    ///< all balances, and all names if the password is available; stores labels
        decide,  ///< as `list`, but calls `settle`; only the treasurer gets all balances
    };

    /// Reads the books. For `list` and `decide` it refuses a former treasurer's wallet. The wallet
    /// must outlive the result.
    [[nodiscard]] static Result<std::unique_ptr<ClubDriver>> open(WalletBackend& wallet,
                                                                  const WalletLocation& location,
                                                                  Use use);

    /// The result, and all that it returns, is valid until a non-const method is called.
    [[nodiscard]] const Treasury& treasury() const { return *treasury_; }
    /// Returns the outcome of the first read. For `Use::list`, `open` succeeds without a server, so
    /// that an address can be labelled offline. The books then come from the cache.
    [[nodiscard]] const Result<void>& first_reading() const { return first_reading_; }
    /// Returns the wallet's statement (its payments, row by row) as of the last `settle`.
    [[nodiscard]] const WalletStatement& statement() const { return statement_; }
    [[nodiscard]] const RegisterKeys& keys() const { return cache_.keys; }
    [[nodiscard]] std::string money(Amount amount) const {
        return money_text(amount, wallet_.currency());
    }
    /// Returns a payment request as commands list it, with the link that its payer opens.
    [[nodiscard]] ListedRequest listed(const RequestReport& request);

    /// Switches to `Use::decide` for all later reads.
    void use_to_decide() { use_ = Use::decide; }
    /// Drops the cached payments, so all are fetched again. The journal rows of undone blocks stay.
    void forget_chain();
    /// Reads the statement and the books again, until no entry of this wallet is pending. It fails
    /// after 20 seconds, or if the books lack a confirmed payment by this wallet.
    [[nodiscard]] Result<void> settle();
    /// Gets the password if needed, derives the keys to the register's names, and returns the seed.
    [[nodiscard]] Result<SecretBytes<64>> unlock();
    /// Calls `unlock` if some names are still encrypted, and a password file or a terminal exists.
    [[nodiscard]] Result<void> read_names();
    /// Whether this wallet may write entries, and is unlocked or can get its password.
    [[nodiscard]] bool can_enter();
    /// Gets the register's keys, and calls `settle`. It fails unless the wallet is the treasurer's.
    [[nodiscard]] Result<void> prepare_entry();

    /// `at_terminal` prints a change, and asks for consent if there is a terminal. `always` fails
    /// without a terminal, and advises --yes. `told` (--yes) only prints. `never` does neither.
    enum class Asking : std::uint8_t { at_terminal, always, told, never };
    /// Describes a change, writes it in one or more entries, and returns when those are final. A
    /// failure can leave a part written; repeating the command writes the rest.
    [[nodiscard]] Result<void> enter(Result<RegisterChange> change,
                                     Asking asking = Asking::at_terminal);

    /// Says what this command did for an order: nothing if an earlier command had completed it.
    struct Outcome {
        bool has_entered = false;
        std::optional<MadePayment> paid{};
        std::optional<SinglePayout> single{};  ///< the plan of a top-up, expense or refund
    };
    /// Describes an order, has the user accept its doubts, enters the change `first` if given, and
    /// then sends the order's entries and payment. Entries are final on return; the payment may be
    /// pending. A repeated order with the same idempotency key does only what is missing.
    [[nodiscard]] Result<Outcome> carry_out(ClubOrder order, Asking asking = Asking::at_terminal,
                                            const RegisterChange& first = {});
    /// Lets a person at a terminal choose the time zone of a club that has none.
    [[nodiscard]] Result<void> ask_for_zone();
    /// Asks at a terminal to confirm these members' proposed addresses, and enters them. Such an
    /// address comes from a label or a redeemed voucher, which a stranger may have used.
    [[nodiscard]] Result<void> confirm_addresses(const std::vector<std::string>& names);
    /// Confirms likewise, and fails unless each can be paid and the user accepts all doubts left.
    [[nodiscard]] Result<void> check_payees(const std::vector<std::string>& names);

    ClubDriver(WalletBackend& wallet, const WalletLocation& location, Use use, ClubIdentity club);

private:
    [[nodiscard]] bool can_unlock() const;
    [[nodiscard]] Result<void> follow(const DeviceRecords& device);
    [[nodiscard]] Result<void> read();
    void save();
    [[nodiscard]] Result<TransactionId> send_entry(std::span<const Payout> rows);
    [[nodiscard]] Result<void> take_step(const OrderStep& step, ClubOrder& order, Outcome& outcome);

    WalletBackend& wallet_;
    Use use_;
    ClubIdentity club_;
    Doubts doubts_;
    bool has_password_file_;
    std::string file_;         ///< the wallet's path; empty if the file is not on this machine
    bool has_secret_ = false;  ///< the wallet file has a seed, so it is not watch-only
    Result<void> first_reading_;
    BooksCache cache_;
    WalletStatement statement_;
    std::optional<SecretBytes<64>> seed_;
    std::optional<light::Link> invitation_;
    std::optional<ClubBooks> books_;
    std::optional<Treasury> treasury_;
};

/// Copies the notes of a treasurer's expenses into the register, if the last payment is final
/// within 3 seconds. A failure is at most a warning, because the money is already sent. It does
/// nothing for another wallet, or without a register. `payments` must not be empty.
void enter_purposes(std::span<const TransactionId> payments, WalletBackend& wallet,
                    const WalletLocation& location);

/// Returns a row of the journal as one line of a list, without its member.
[[nodiscard]] std::string line_of(const JournalRow& row, Cents amount, const Treasury& treasury,
                                  const TimeZone& zone);

struct OpenClub {
    Backend wallet;
    std::unique_ptr<ClubDriver> club;
};

/// Opens a wallet and its club's books. It refuses a network without a currency.
[[nodiscard]] Result<OpenClub> open_club(const WalletLocation& location, WalletUse wallet_use,
                                         ClubDriver::Use use);

}  // namespace bezant::cli
