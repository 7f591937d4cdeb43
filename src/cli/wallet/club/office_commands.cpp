// SPDX-License-Identifier: Apache-2.0
// Changes a club's treasurer. The successor runs `bezant wallet take-over`, which prints a code.
// The treasurer then runs `bezant wallet hand-over CODE`.
#include <fmt/format.h>

#include <algorithm>
#include <boost/json.hpp>

#include "cli/wallet/club/club_driver.hpp"
#include "cli/wallet/payment_state.hpp"
#include "cli/wallet/wallet_commands.hpp"

namespace bezant::cli {

namespace {

struct OfficeFlags {
    WalletLocation location;
    std::string code;
    bool is_agreed = false;
};

/// Prints the successor's code: her public key with a checksum. Asking for the password proves that
/// she can open the wallet that will receive all of the club's money.
Result<void> print_code(const OfficeFlags& flags) {
    const auto opened = open_club(flags.location, WalletUse::pay, ClubDriver::Use::glance);
    if (!opened) return unexpected{opened.error()};
    const auto seed = opened->club->unlock();
    if (!seed) return unexpected{seed.error()};
    const Treasury& treasury = opened->club->treasury();
    const ClubIdentity& club = treasury.books().club;
    if (treasury.is_treasurer())
        return unexpected{input_error("this is the treasurer's wallet already",
                                      "run this command with the wallet of the successor")};
    // A key keeps its role in the register for ever, but a former treasurer may take over again.
    const bool has_other_role = !treasury.club_register().is_free(club.own);
    if (has_other_role && !treasury.has_handed_over()) {
        return unexpected{
            input_error("this is the wallet of a member or of the bar, and the club's money needs "
                        "one of its own",
                        "make a new one with 'bezant wallet create'")};
    }
    const std::string code = successor_code(*seed, club);
    const std::string address = address_of(club.own, club.prefix);
    print_result(flags.location.is_json, {{"code", code}, {"address", address}},
                 fmt::format("This wallet's address is {}\nGive the treasurer this command. The "
                             "code is no secret.\nbezant wallet hand-over {}\n",
                             address, code));
    return {};
}

/// Makes the successor the treasurer, for good, and then pays her this wallet's whole balance. It
/// first enters the drafts (names, dues and notes that only this device has), or she would lack
/// them. In a former treasurer's wallet, it only passes the balance on to the present treasurer.
Result<void> hand_over(const OfficeFlags& flags) {
    const auto opened = open_club(flags.location, WalletUse::pay, ClubDriver::Use::glance);
    if (!opened) return unexpected{opened.error()};
    ClubDriver& club = *opened->club;
    const auto successor = key_in_code(flags.code, club.treasury().books().club.genesis);
    const bool needs_valid_code = !flags.code.empty() || club.treasury().is_treasurer();
    if (!successor && needs_valid_code)
        return unexpected{
            usage_error("this is no code of a successor in this club",
                        "copy the whole line that 'bezant wallet take-over' prints for her")};
    Result<RegisterChange> drafts = RegisterChange{};
    if (club.treasury().is_treasurer()) {
        club.use_to_decide();  // reads the whole books from now on
        if (const auto seed = club.unlock(); !seed) return unexpected{seed.error()};
        // `settle` waits until no register entry of this wallet is pending.
        if (auto up_to_date = club.settle(); !up_to_date) return up_to_date;
        drafts = club.treasury().drafts(club.statement());
    }
    if (!drafts) return unexpected{drafts.error()};
    const ClubOrder order{.kind = ClubOrder::Kind::hand_over, .successor = successor};
    // `told` (--yes) only prints the change. `always` asks, and fails without a terminal.
    const auto consent = flags.is_agreed ? ClubDriver::Asking::told : ClubDriver::Asking::always;
    const auto outcome = club.carry_out(order, consent, *drafts);
    if (!outcome) return unexpected{outcome.error()};
    const std::string address = address_of(club.treasury().club_register().treasurer(),
                                           club.treasury().books().club.prefix);
    const std::optional<MadePayment>& paid = outcome->paid;
    const Amount moved = paid ? paid->amount : Amount{};
    print_result(
        flags.location.is_json, {{"treasurer", address}, {"amount", in_json(moved)}},
        fmt::format("The new treasurer gets {}. Old links and signs still pay this wallet, so keep "
                    "it, and pass such money on with 'bezant wallet hand-over'.\n",
                    club.money(moved)));
    if (paid && !flags.location.is_json) say_finality(*opened->wallet, {&paid->txid, 1});
    return {};
}

}  // namespace

Command add_wallet_take_over(CLI::App& wallet) {
    CLI::App* app = wallet.add_subcommand(
        "take-over", "Print the code with which a treasurer hands over to this wallet");
    const auto flags = std::make_shared<OfficeFlags>();
    add_wallet_location(*app, flags->location);
    app->footer("Example: bezant wallet take-over --wallet nora.bzw");
    return {app, [flags] { return exit_code_of(print_code(*flags)); }};
}

Command add_wallet_hand_over(CLI::App& wallet) {
    CLI::App* app =
        wallet.add_subcommand("hand-over", "Give a club's register and money to a new treasurer");
    const auto flags = std::make_shared<OfficeFlags>();
    app->add_option("code", flags->code, "What 'bezant wallet take-over' has printed for her");
    app->add_flag("--yes", flags->is_agreed, "Do not ask");
    add_wallet_location(*app, flags->location);
    app->footer(
        "It can be repeated, and then passes on the money that has come in since.\nExample: bezant "
        "wallet hand-over 3b6a…91c4");
    return {app, [flags] { return exit_code_of(hand_over(*flags)); }};
}

}  // namespace bezant::cli
