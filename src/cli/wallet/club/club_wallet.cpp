// SPDX-License-Identifier: Apache-2.0
#include "cli/wallet/club/club_wallet.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "cli/wallet/payment_state.hpp"
#include "system/files.hpp"
#include "system/os/terminal.hpp"

namespace bezant::cli {

namespace {

constexpr std::chrono::seconds entry_wait_max{20};
constexpr std::size_t books_file_bytes_max = 2'000'000'000;

unexpected<Error> pending_entry() {
    return unexpected{environment_error(
        "an entry of the register is pending, because the signers have not signed it yet",
        "see 'bezant status'; when it is final, repeat this command")};
}

bool is_at_terminal() { return system::is_terminal(system::standard_input); }

}  // namespace

ClubWallet::ClubWallet(WalletBackend& wallet, const WalletLocation& location, Use use,
                       ClubIdentity club)
    : wallet_(wallet),
      use_(use),
      club_(std::move(club)),
      doubts_(location.doubts),
      has_password_file_(!location.password_file.empty()),
      file_(wallet.file()) {
    if (file_.empty()) return;
    if (const auto file = node::read_wallet_file(file_)) {
        club_.account = file->account;
        has_secret_ = file->secret.has_value();
    }
    if (const auto bytes = system::read_file(books_file_of(file_), books_file_bytes_max))
        cache_ = BooksCache::from_bytes(*bytes, club_);
}

Result<std::unique_ptr<ClubWallet>> ClubWallet::open(WalletBackend& wallet,
                                                     const WalletLocation& location, Use use) {
    auto identity = wallet.identity();
    if (!identity) return unexpected{identity.error()};
    auto club = std::make_unique<ClubWallet>(wallet, location, use, *std::move(identity));
    club->first_reading_ = use == Use::decide ? club->settle() : club->read();
    const Result<void>& done = club->first_reading_;
    if (!done &&
        (use != Use::list || done.error().kind != ErrorKind::environment || !club->treasury_))
        return unexpected{done.error()};
    if (!done || use == Use::glance || use == Use::report) return club;
    if (club->treasury().has_handed_over()) {
        return unexpected{input_error(
            "this wallet has handed the club over, so its names and runs are out of date",
            "use the new treasurer's wallet with --wallet FILE; 'bezant wallet hand-over' passes "
            "on money that has come in since")};
    }
    if (club->treasury().members().has_unread_names() && club->can_unlock())
        if (const auto seed = club->unlock(); !seed) return unexpected{seed.error()};
    const Treasury& treasury = club->treasury();
    if (treasury.is_treasurer() && treasury.book().skipped > 0)
        print_warning(fmt::format(
            "this program skips {} of the register's records; a later version may know them",
            treasury.book().skipped));
    if (treasury.is_treasurer() && !treasury.may_enter())
        print_warning(
            "this club has no register yet, so only this device knows its members; 'bezant wallet "
            "register' starts one");
    return club;
}

bool ClubWallet::can_unlock() const {
    return has_secret_ && (has_password_file_ || is_at_terminal());
}

bool ClubWallet::can_enter() {
    return treasury().may_enter() &&
           (can_unlock() || (treasury().has_keys() && wallet_.is_unlocked()));
}

// The file is only a cache, so a command works without it.
void ClubWallet::save() {
    if (file_.empty()) return;
    const auto written = system::write_private_file(books_file_of(file_), cache_.bytes(club_),
                                                    system::Existing::replace, file_);
    if (!written && use_ != Use::glance) print_warning(written.error().message());
}

Result<void> ClubWallet::follow(const DeviceRecords& device) {
    const auto last = wallet_.known_block_from(Height{UINT32_MAX});
    if (!last) return unexpected{last.error()};
    ClubChain& chain = cache_.chain;
    const std::pair before{chain.tip, chain.owners.size()};
    const ChainSource source = std::bind_front(&WalletBackend::payments_of, &wallet_);
    auto undone = chain.follow(club_, source, *last, BooksScope::office);
    if (undone.value_or(0) > 0) {
        print_warning(
            fmt::format("a forced handover has undone {} of the register's entries; check 'bezant "
                        "wallet members', and repeat what is missing",
                        *undone));
    }
    if (undone && (use_ == Use::report || use_ == Use::list ||
                   Register::of(club_, chain.payments).treasurer() == club_.own)) {
        std::set<PublicKeyHash> labelled;
        for (const auto& [owner, label] : device.labels) labelled.insert(owner);
        undone = chain.follow(club_, source, *last, BooksScope::everybody, labelled);
    }
    if (before != std::pair{chain.tip, chain.owners.size()}) save();
    if (!undone) return unexpected{undone.error()};
    return {};
}

Result<void> ClubWallet::read() {
    auto labels = wallet_.payees();
    const auto requests = labels ? wallet_.requests() : unexpected{labels.error()};
    if (!requests) return unexpected{requests.error()};
    DeviceRecords device{*std::move(labels), voucher_names_in(statement_)};
    for (const ListedRequest& each : *requests) device.requests.push_back(each.report);
    auto followed = follow(device);
    treasury_.emplace(club_, cache_.chain, cache_.keys, device);
    if (!followed || use_ == Use::glance || use_ == Use::report) return followed;
    // A long statement takes its time, so a list asks for it only if its notes may name a voucher.
    const auto lacks_name = [&](const ClubBooks::Funding& each) {
        const KnownMember* const holder = treasury().members().holder_of(each.coin);
        return each.issuer == club_.own && !each.is_back &&
               (holder == nullptr || holder->name.empty());
    };
    if (statement_.empty() && std::ranges::any_of(treasury().books().vouchers, lacks_name)) {
        const auto rows = wallet_.statement();
        if (!rows) return unexpected{rows.error()};
        device.voucher_names = voucher_names_in(*rows);
        treasury_.emplace(club_, cache_.chain, cache_.keys, device);
    }
    for (const auto& [owner, label] : treasury().members().new_labels())
        if (auto stored = wallet_.name_payee(address_of(owner, club_.prefix), label); !stored)
            return stored;
    return {};
}

Result<void> ClubWallet::settle() {
    for (const auto end = std::chrono::steady_clock::now() + entry_wait_max;
         std::chrono::steady_clock::now() < end;) {
        auto rows = wallet_.statement();
        if (!rows) return unexpected{rows.error()};
        statement_ = *std::move(rows);
        if (auto known = read(); !known) return known;
        const auto pending = treasury().check(statement_);
        if (!pending) return unexpected{pending.error()};
        if (*pending == nullptr) return {};
        std::ignore = await_block(wallet_, (*pending)->payment, end);
    }
    return pending_entry();
}

Result<SecretBytes<64>> ClubWallet::unlock() {
    if (seed_) return *seed_;
    auto seed = wallet_.seed();
    if (!seed) return seed;
    seed_ = *seed;
    const bool had_keys = treasury().has_keys();
    cache_.keys = RegisterKeys::of(*seed, club_, treasury().book());
    if (!had_keys) save();
    if (auto known = read(); !known) return unexpected{known.error()};
    return seed;
}

Result<void> ClubWallet::prepare_entry() {
    if (!treasury().is_treasurer()) {
        return unexpected{input_error(
            fmt::format("only the treasurer can do this, whose wallet has the address {}",
                        address_of(treasury().book().treasurer(), club_.prefix)),
            "name that wallet with --wallet FILE; 'bezant wallet hand-over' makes another one the "
            "treasurer's")};
    }
    if (!treasury().has_keys() || can_unlock())
        if (const auto seed = unlock(); !seed) return unexpected{seed.error()};
    return settle();
}

ListedRequest ClubWallet::listed(const RequestReport& request) {
    if (!invitation_)
        invitation_ = wallet_.invitation().value_or(
            light::Link{.server = {}, .network = light::fingerprint_of(club_.genesis)});
    return {request, link_to(request, *invitation_, club_.prefix)};
}

Result<void> ClubWallet::enter(Result<RegisterChange> change, Asking asking) {
    if (!change) return unexpected{change.error()};
    if (change->records.empty()) return {};
    if (asking == Asking::at_terminal) {
        say_aside(change->description);
        if (auto agreed = ask_to_go_on("Enter this in the register, for good?"); !agreed)
            return agreed;
    }
    while (!change->records.empty()) {
        const Hash256 head = treasury().book().head;
        const auto paid = wallet_.send_many(treasury().entry_of(change->records), {}, {}, {});
        const auto state =
            paid ? await_block(wallet_, *paid, std::chrono::steady_clock::now() + entry_wait_max)
                 : std::nullopt;
        if (!paid) wallet_.fetch_news(std::chrono::steady_clock::now() + entry_wait_max);
        if (auto known = read(); !known) return paid ? known : unexpected{paid.error()};
        if (paid && treasury().book().head.bytes == paid->bytes) continue;
        if (paid && change->records.empty() &&
            std::ranges::count(treasury().book().entries, *paid) > 0)
            break;
        if (treasury().book().head != head)
            return unexpected{environment_error("another device has changed the register meanwhile",
                                                "repeat this command")};
        if (!paid) {
            Error failure = paid.error();
            failure.advice += fmt::format("{}the register lacks this change, so repeat the command",
                                          failure.advice.empty() ? "" : "; ");
            return unexpected{failure};
        }
        if (!state || !has_failed(state->status)) return pending_entry();
        return unexpected{
            environment_error("another device has paid at the same time, so nothing was entered",
                              "repeat this command")};
    }
    return {};
}

Result<void> ClubWallet::confirm_addresses(std::span<const KnownMember* const> payees) {
    // Without a register, an address that the treasurer has typed cannot be confirmed any further.
    std::set<std::optional<PublicKeyHash>> by_voucher;
    for (const ClubBooks::Funding& each : treasury().books().vouchers) by_voucher.insert(each.user);
    std::set<std::string> proposed;
    for (const KnownMember* each : payees) {
        if (each->has_left) {
            if (auto meant = doubts_.settle(Doubt::left, each->shown() + " has left the club",
                                            "Pay anyway?");
                !meant)
                return meant;
        }
        if (!each->is_confirmed && treasury().is_treasurer() &&
            (treasury().may_enter() || by_voucher.contains(each->address)))
            proposed.insert(each->shown());
    }
    if (proposed.empty()) return {};
    if (doubts_.accepts(Doubt::unconfirmed) || !is_at_terminal() || !can_enter()) {
        return doubts_.settle(
            Doubt::unconfirmed,
            fmt::format(
                "the address of {} is not confirmed, so a stranger who has used the voucher "
                "would get the money; 'bezant wallet register' confirms it",
                fmt::join(proposed, ", ")),
            "Pay anyway?");
    }
    if (auto ready = prepare_entry(); !ready) return ready;
    std::vector<const KnownMember*> people;
    for (const std::string& name : proposed) {
        const auto found = treasury().members().payee(name);
        if (!found) return unexpected{found.error()};
        people.push_back(*found);
    }
    say_aside(
        "Confirm that each has used her own voucher, or compare the address with her phone's:\n");
    return enter(treasury().confirm(people));
}

Result<OpenClub> open_club(const WalletLocation& location, WalletUse wallet_use,
                           ClubWallet::Use use) {
    auto wallet = open_backend(location, wallet_use);
    const auto facts = wallet ? (*wallet)->run_facts() : unexpected{wallet.error()};
    if (!facts) return unexpected{facts.error()};
    if (!facts->currency)
        return unexpected{input_error("members have no lasting address on this network",
                                      "that needs a club with its own unit; see 'bezant club'")};
    auto club = ClubWallet::open(**wallet, location, use);
    if (!club) return unexpected{club.error()};
    return OpenClub{*std::move(wallet), *std::move(club)};
}

}  // namespace bezant::cli
