// SPDX-License-Identifier: Apache-2.0
// Opens a wallet for a payment, and checks the payee first. A check either refuses the payment, or
// raises a doubt with `Doubts::settle`, which succeeds only if the user accepts the warning.
#include "cli/wallet/club/club_payee.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "cli/wallet/club/club_driver.hpp"
#include "cli/wallet/typed_amount.hpp"
#include "club/club_payment.hpp"

namespace bezant::cli {

namespace {

Result<void> resolve_member_name(WalletBackend& wallet, const WalletLocation& location,
                                 Payee& payee) {
    const auto club = ClubDriver::open(wallet, location, ClubDriver::Use::decide);
    if (!club) return unexpected{club.error()};
    const Treasury& treasury = (*club)->treasury();
    const auto member = treasury.members().payee(payee.address);
    if (!member) return unexpected{member.error()};
    payee.member = (*member)->shown();
    payee.address = address_of((*member)->address.value(), treasury.books().club.prefix);
    return (*club)->check_payees({payee.member});
}

/// Asks whether to pay a request although the club's books cannot be read: it may be withdrawn, or
/// paid in cash or by another wallet. This is only a doubt, so that no server can stop a payment.
/// It asks nothing if this wallet has paid the request in full, because it will not pay it again.
Result<void> doubt_unread_books(WalletBackend& wallet, const Payee& payee, const Doubts& doubts,
                                const Error& why) {
    const Address address =
        address_from_text(payee.address, prefix_of_address(payee.address)).value_or(Address{});
    Amount paid;
    for (const StatementRow& row : wallet.statement().value_or(WalletStatement{})) {
        if (row.is_outgoing && !has_failed(row.status) && row.address == address)
            add(paid, row.amount);
    }
    if (paid >= payee.requested) return {};
    return doubts.settle(
        Doubt::unread_books,
        fmt::format("the club's books cannot be read, so this may be paid already: {}", why.what),
        "Pay anyway?");
}

/// Asks whether to pay although the register cannot be read: the payee's card may be lost. If the
/// wallet is not up to date, that is the likely cause, and is reported instead.
Result<void> doubt_unread_register(WalletBackend& wallet, const Doubts& doubts, const Error& why) {
    if (const auto known = wallet.statement(); !known && !doubts.accepts(Doubt::unread_books))
        return unexpected{known.error()};
    return doubts.settle(
        Doubt::unread_books,
        fmt::format("the club's register cannot be read, so the payee's card may be lost: {}",
                    why.what),
        "Pay anyway?");
}

/// Refuses to pay more than is still owed, if others have paid a part of these dues. Otherwise it
/// sets `payee.requested` to what this wallet has to pay in all, with its earlier payments.
Result<void> check_dues(WalletBackend& wallet, const WalletLocation& location, Payee& payee,
                        const Address& address) {
    const auto club = ClubDriver::open(wallet, location, ClubDriver::Use::glance);
    const auto statement = club ? wallet.statement() : unexpected{club.error()};
    if (!statement) return doubt_unread_books(wallet, payee, location.doubts, statement.error());
    const Amount amount = amount_from_text(payee.amount).value_or(payee.requested);
    const auto bill =
        club_payment((*club)->treasury(), address, amount, 1, [&] { return *statement; });
    if (!bill) return unexpected{bill.error()};
    if (bill->kind != ClubPayment::Kind::dues) return {};
    // `bill->requested` is the member's debt plus this wallet's booked payments, so it is below the
    // link's amount if others have paid. `bill->amount` is `amount`, capped at what is left to pay.
    if (bill->requested < payee.requested && bill->amount < amount) {
        return unexpected{input_error(
            fmt::format("{} of these dues was paid from another wallet, by another link or in cash",
                        (*club)->money(Amount{payee.requested.value - bill->requested.value})),
            bill->amount == Amount{}
                ? "nothing is left to pay"
                : fmt::format("name at most {} as the amount", to_text(bill->amount)))};
    }
    payee.requested = bill->requested;
    return {};
}

/// Checks a payment against the club's register and books. `key` is the idempotency key.
Result<void> check_with_books(WalletBackend& wallet, const WalletLocation& location, Payee& payee,
                              const std::string& key) {
    const auto address = address_from_text(payee.address, prefix_of_address(payee.address));
    if (!address) return {};
    const bool is_request =
        payee.requested > Amount{} && is_kind(address->topic, TopicKind::request);
    const bool is_sign = is_kind(address->topic, TopicKind::standing);
    const auto club = ClubDriver::open(wallet, location, ClubDriver::Use::board);
    if (!club && is_request)
        return doubt_unread_books(wallet, payee, location.doubts, club.error());
    // Guests can pay a sign at the bar even while no server delivers the register.
    if (!club && is_sign && club.error().kind == ErrorKind::environment) return {};
    if (!club) return doubt_unread_register(wallet, location.doubts, club.error());
    const Treasury& treasury = (*club)->treasury();
    const Register& club_register = treasury.club_register();
    // For the treasurer, `with_history({})` returns only the payments of the other treasurers. The
    // ledger accepts an order id once per payer, so it would not stop a repeat of theirs.
    if (!key.empty() && used_ids(treasury.with_history({})).contains(id_of_key(key, 0)))
        return unexpected{input_error("a former treasurer has paid with this idempotency key",
                                      "for a new payment, use a new key")};
    const bool empties_treasury = payee.amount == "all" && treasury.is_treasurer() &&
                                  !club_register.entries.empty() &&
                                  address->owner != club_register.treasurer();
    if (empties_treasury)
        return unexpected{input_error(
            "this would move all of the club's money, but not its register",
            "to change the treasurer, use 'bezant wallet hand-over'; otherwise name the amount")};
    const bool is_former_card =
        !is_sign &&
        present_card_of(club_register, address->owner).value_or(address->owner) != address->owner;
    if (is_former_card)
        return location.doubts.settle(Doubt::lost_wallet,
                                      "the payee's wallet was reported as lost, or was replaced",
                                      "Pay anyway?");
    if (is_request && club_register.needs_later_version)
        return doubt_unread_books(wallet, payee, location.doubts,
                                  input_error("they need a later version of this program", {}));
    // A request is for dues if a charge has its topic, and its payee is or was the treasurer.
    if (is_request && club_register.charges.contains(address->topic))
        return check_dues(wallet, location, payee, *address);
    if (!is_sign) return {};
    // This fails for a withdrawn sign, for example, or for the wallet's own.
    const auto bill = club_payment(treasury, *address, {}, 1, {});
    return bill ? Result<void>{} : unexpected{bill.error()};
}

}  // namespace

Result<Backend> open_to_pay(WalletLocation location, WalletUse use, Payee& payee,
                            const std::string& idempotency_key) {
    auto wallet = open_backend(location, use);
    if (!wallet) return wallet;
    const auto currency = (*wallet)->currency();
    // Only the currency tells whether an amount such as "1,50" is valid.
    if (!payee.doubtful_amount.empty())
        if (const auto amount = typed_amount(payee.doubtful_amount, currency); !amount)
            return unexpected{amount.error()};
    if (!payee.network.empty()) {
        const auto genesis = (*wallet)->genesis();
        if (!genesis) return unexpected{genesis.error()};
        if (auto fits = check_network(payee.network, *genesis); !fits)
            return unexpected{fits.error()};
    }
    // An order whose idempotency key has paid already pays nothing. So its doubts are accepted, and
    // `check_with_books` only updates `payee.requested`, but cannot refuse it.
    const bool is_repeat = currency && !idempotency_key.empty() &&
                           used_ids((*wallet)->statement().value_or(WalletStatement{}))
                               .contains(id_of_key(idempotency_key, 0));
    if (is_repeat) location.doubts.accept_all();
    const std::string warning = (*wallet)->epoch_warning(payee.epoch);
    payee.is_epoch_unknown = !warning.empty();
    if (payee.is_epoch_unknown) {
        const auto accepted = location.doubts.settle(Doubt::other_signers, warning, "Pay anyway?");
        if (!accepted) return unexpected{accepted.error()};
    }
    if (!currency) return wallet;
    if (looks_like_name(payee.address))
        if (auto found = resolve_member_name(**wallet, location, payee); !found)
            return unexpected{found.error()};
    if (is_repeat && payee.requested == Amount{}) return wallet;
    const auto checked = check_with_books(**wallet, location, payee, idempotency_key);
    if (!checked && !is_repeat) return unexpected{checked.error()};
    return wallet;
}

}  // namespace bezant::cli
