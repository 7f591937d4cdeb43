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

/// A wallet on a network with a currency, with its club's books. It brings the facts to a Treasury
/// or an order, which decides, and makes the payments.
class ClubDriver {
public:
    enum class Use : std::uint8_t {
        board,   ///< it stores no label, asks and warns of nothing, and may lack the dues
        glance,  ///< likewise, but it has the dues
        report,  ///< likewise, and the books have all balances
        list,    ///< the books have all balances and, if the password can be had, all names
        decide,  ///< they have the names, and are checked against the wallet's statement
    };

    /// Reads the books. For `list` and `decide` it refuses a wallet that has handed over. The
    /// wallet must outlive the result.
    [[nodiscard]] static Result<std::unique_ptr<ClubDriver>> open(WalletBackend& wallet,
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
    /// Lets the next reading fetch all payments again. The rows of undone blocks stay.
    void forget_chain();
    /// Reads statement and books again, once no entry of the wallet is pending.
    [[nodiscard]] Result<void> settle();
    /// Gets the password, unless it has it, and derives the keys of the register. Returns the seed.
    [[nodiscard]] Result<SecretBytes<64>> unlock();
    /// Does that if the treasurer's device lacks names, and the password can be had.
    [[nodiscard]] Result<void> read_names();
    /// Whether the club has a register, and a person, a file or the node has the password for it.
    [[nodiscard]] bool can_enter();
    /// Settles, and gets the keys. It fails unless the wallet is the treasurer's.
    [[nodiscard]] Result<void> prepare_entry();

    /// With `always`, a script does nothing, and is told to add --yes. With `told` it has done so.
    enum class Asking : std::uint8_t { at_terminal, always, told, never };
    /// Says what a change does, enters it, and returns when it is final. After a failure, the
    /// command that has planned it can be repeated.
    [[nodiscard]] Result<void> enter(Result<RegisterChange> change,
                                     Asking asking = Asking::at_terminal);

    /// What this command has done for an order. That is nothing if an earlier one has done it all.
    struct Outcome {
        bool has_entered = false;
        std::optional<MadePayment> paid{};
        std::optional<SinglePayout> single{};  ///< see OrderStep
    };
    /// Says what an order does, settles its doubts, and takes its steps, after entering `first`. It
    /// waits for entries, but not for a last payment.
    [[nodiscard]] Result<Outcome> carry_out(ClubOrder order, Asking asking = Asking::at_terminal,
                                            const RegisterChange& first = {});
    /// Lets a person at a terminal choose the time zone of a club that has none.
    [[nodiscard]] Result<void> ask_for_zone();
    /// Before members are paid by name, a person at a terminal confirms their proposed addresses.
    [[nodiscard]] Result<void> confirm_addresses(const std::vector<std::string>& names);
    /// Does that, and settles the doubts that are left about these members.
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
    std::string file_;  ///< of the wallet; empty if it is not on this machine
    bool has_secret_ = false;
    Result<void> first_reading_;
    BooksCache cache_;
    WalletStatement statement_;
    std::optional<SecretBytes<64>> seed_;
    std::optional<light::Link> invitation_;
    std::optional<ClubBooks> books_;
    std::optional<Treasury> treasury_;
};

/// Enters the notes of a treasurer's payments as their purposes, once those are final. It only
/// warns of a failure, because the payments are made. It does nothing for another wallet, or
/// without a register.
void enter_purposes(std::span<const TransactionId> payments, WalletBackend& wallet,
                    const WalletLocation& location);

/// Returns a row of the journal as one line of a list, without its member.
[[nodiscard]] std::string line_of(const JournalRow& row, Cents amount, const Treasury& treasury,
                                  const TimeZone& zone);

/// A wallet and its books.
struct OpenClub {
    Backend wallet;
    std::unique_ptr<ClubDriver> club;
};

/// Opens both. It refuses a network without a currency.
[[nodiscard]] Result<OpenClub> open_club(const WalletLocation& location, WalletUse wallet_use,
                                         ClubDriver::Use use);

}  // namespace bezant::cli
