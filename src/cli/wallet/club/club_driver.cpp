// SPDX-License-Identifier: Apache-2.0
// Reads a club's books for one command, and writes to its register. `follow` fetches the club's
// payments, `read` builds a `Treasury` from them, and `settle` repeats that while an entry is
// pending. `enter` and `carry_out` write entries. `Use` says how much of the books a command needs,
// in rising order: `board` (the register), `glance` (dues), `report` (balances), `list`, `decide`.
#include "cli/wallet/club/club_driver.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "cli/wallet/payment_state.hpp"
#include "cli/wallet/zones.hpp"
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

unexpected<Error> changed_meanwhile() {
    return unexpected{environment_error("another device has changed the register meanwhile",
                                        "repeat this command")};
}

/// Prints what is about to be done, and gets the user's consent, as far as `asking` requires.
Result<void> ask_consent(const std::string& lines, ClubDriver::Asking asking) {
    using enum ClubDriver::Asking;
    if (asking == never) return {};
    say_aside(lines);
    if (asking == always && !system::is_terminal(system::standard_input))
        return unexpected{usage_error("nothing was done", "check these lines, and add --yes")};
    return asking == told ? Result<void>{} : ask_to_go_on("Enter this in the register, for good?");
}

bool is_at_terminal() { return system::is_terminal(system::standard_input); }

}  // namespace

ClubDriver::ClubDriver(WalletBackend& wallet, const WalletLocation& location, Use use,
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

Result<std::unique_ptr<ClubDriver>> ClubDriver::open(WalletBackend& wallet,
                                                     const WalletLocation& location, Use use) {
    auto identity = wallet.identity();
    if (!identity) return unexpected{identity.error()};
    auto club = std::make_unique<ClubDriver>(wallet, location, use, *std::move(identity));
    club->first_reading_ = use == Use::decide ? club->settle() : club->read();
    if (const Result<void>& reading = club->first_reading_; !reading) {
        const bool may_use_cached_books =
            use == Use::list && reading.error().kind == ErrorKind::environment && club->treasury_;
        if (may_use_cached_books) return club;
        return unexpected{reading.error()};
    }
    // Only `list` and `decide` go on to read the members' names.
    if (use <= Use::report) return club;
    if (club->treasury().has_handed_over()) {
        return unexpected{input_error(
            "this wallet has handed the club over, so its names and runs are out of date",
            "use the new treasurer's wallet with --wallet FILE; 'bezant wallet hand-over' passes "
            "on money that has come in since")};
    }
    if (auto named = club->read_names(); !named) return unexpected{named.error()};
    const Treasury& treasury = club->treasury();
    if (treasury.is_treasurer() && treasury.club_register().skipped > 0)
        print_warning(fmt::format(
            "this program skips {} of the register's records; a later version may know them",
            treasury.club_register().skipped));
    if (treasury.is_treasurer() && !treasury.may_enter())
        print_warning(
            "this club has no register yet, so only this device knows its members; 'bezant wallet "
            "register' starts one");
    return club;
}

bool ClubDriver::can_unlock() const {
    return has_secret_ && (has_password_file_ || is_at_terminal());
}

Result<void> ClubDriver::read_names() {
    if (!treasury().members().has_unread_names() || !can_unlock()) return {};
    const auto seed = unlock();
    return seed ? Result<void>{} : unexpected{seed.error()};
}

bool ClubDriver::can_enter() {
    return treasury().may_enter() &&
           (can_unlock() || (treasury().has_keys() && wallet_.is_unlocked()));
}

// The file is only a cache, so a command works without it.
void ClubDriver::save() {
    if (file_.empty()) return;
    const auto written = system::write_private_file(books_file_of(file_), cache_.bytes(club_),
                                                    system::Existing::replace, file_);
    if (!written && use_ > Use::glance) print_warning(written.error().message());
}

void ClubDriver::forget_chain() {
    cache_.chain = {.revision = cache_.chain.revision + 1, .undone = cache_.chain.undone};
    save();
}

/// Updates the cached payments to the wallet's tip. It first fetches those for the register and the
/// dues. If the command needs balances, or the wallet is the treasurer's, it then fetches the rest.
Result<void> ClubDriver::follow(const DeviceRecords& device) {
    const auto now = wallet_.chain();
    if (!now) return unexpected{now.error()};
    ClubChain& chain = cache_.chain;
    const std::pair before{chain.tip, chain.owners.size()};
    const ChainSource source = std::bind_front(&WalletBackend::payments_of, &wallet_);
    // `undone_entries` is a Result: as a condition it tests for success, not for a count above 0.
    auto undone_entries = chain.follow(club_, source, now->tip,
                                       use_ == Use::board ? BooksScope::board : BooksScope::office);
    if (undone_entries.value_or(0) > 0) {
        print_warning(
            fmt::format("a forced handover has undone {} of the register's entries; check 'bezant "
                        "wallet members', and repeat what is missing",
                        *undone_entries));
    }
    const bool needs_balances = use_ == Use::report || use_ == Use::list;
    if (undone_entries &&
        (needs_balances || Register::of(club_, chain.payments).treasurer() == club_.own)) {
        std::set<PublicKeyHash> labelled;
        for (const auto& [owner, entry] : device.payees) labelled.insert(owner);
        undone_entries = chain.follow(club_, source, now->tip, BooksScope::everybody, labelled);
    }
    if (before != std::pair{chain.tip, chain.owners.size()}) save();
    if (!undone_entries) return unexpected{undone_entries.error()};
    return {};
}

/// Rebuilds `treasury_`, even if no server answers, and warns of newly undone journal rows.
Result<void> ClubDriver::read() {
    const auto payees = wallet_.payees();
    const auto requests = payees ? wallet_.requests() : unexpected{payees.error()};
    if (!requests) return unexpected{requests.error()};
    DeviceRecords device{.voucher_names = voucher_names_in(statement_), .zone = local_zone_name()};
    for (const auto& [address, label, mark] : *payees) {
        if (const auto owner = owner_of_address(address, club_.prefix))
            device.payees.emplace(*owner, AddressEntry{label, mark.value_or(AddressMark::none)});
    }
    for (const ListedRequest& each : *requests) device.requests.push_back(each.report());
    const std::vector<JournalRow> undone_before = cache_.chain.undone;
    auto followed = follow(device);
    if (books_) books_->follow(cache_.chain);
    if (!books_) books_.emplace(club_, cache_.chain);
    treasury_.emplace(*books_, cache_.keys, device);
    for (const JournalRow& row : books_->undone) {
        const auto is_same = [&](const JournalRow& each) {
            return each.identity() == row.identity();
        };
        if (std::ranges::none_of(undone_before, is_same))
            print_warning(fmt::format("undone, and no longer counted: {}  {}",
                                      line_of(row, row.amount, treasury(), {}),
                                      treasury().name_of(row.member)));
    }
    if (!followed || use_ <= Use::report) return followed;
    // The wallet's statement says for whom it has funded each voucher. Reading it can be slow, so
    // do that only if the holder of such a voucher has no name, and the voucher was not taken back.
    const auto lacks_name = [&](const ClubBooks::Funding& each) {
        const KnownMember* const holder = treasury().members().holder_of(each.coin);
        return each.issuer == club_.own && !each.is_back &&
               (holder == nullptr || holder->name.empty());
    };
    if (statement_.empty() && std::ranges::any_of(treasury().books().vouchers, lacks_name)) {
        const auto rows = wallet_.statement();
        if (!rows) return unexpected{rows.error()};
        device.voucher_names = voucher_names_in(*rows);
        treasury_.emplace(*books_, cache_.keys, device);
    }
    // Store in the wallet what the books say of addresses. These are not entries of the register.
    for (const auto& [owner, entry] : treasury().members().new_entries())
        if (auto stored = wallet_.set_entry(address_of(owner, club_.prefix), entry); !stored)
            return stored;
    return {};
}

/// Reads the books again until no entry of this wallet is pending.
Result<void> ClubDriver::settle() {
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

Result<SecretBytes<64>> ClubDriver::unlock() {
    if (seed_) return *seed_;
    auto seed = wallet_.seed();
    if (!seed) return seed;
    seed_ = *seed;
    const bool had_keys = treasury().has_keys();
    cache_.keys = RegisterKeys::of(*seed, club_, treasury().club_register());
    if (!had_keys) save();
    if (auto known = read(); !known) return unexpected{known.error()};
    return seed;
}

Result<void> ClubDriver::prepare_entry() {
    if (!treasury().is_treasurer()) {
        return unexpected{input_error(
            fmt::format("only the treasurer can do this, whose wallet has the address {}",
                        address_of(treasury().club_register().treasurer(), club_.prefix)),
            "name that wallet with --wallet FILE; 'bezant wallet hand-over' makes another one the "
            "treasurer's")};
    }
    if (!treasury().has_keys() || (can_unlock() && !wallet_.is_unlocked()))
        if (const auto seed = unlock(); !seed) return unexpected{seed.error()};
    return settle();
}

ListedRequest ClubDriver::listed(const RequestReport& request) {
    if (!invitation_)
        invitation_ = wallet_.invitation().value_or(
            light::Link{.server = {}, .network = light::fingerprint_of(club_.genesis)});
    return rpc::listed_request(request, *invitation_, club_.prefix);
}

/// Sends one entry, and succeeds only when it is final and in the register. Each entry names the
/// previous one, the register's `head`. If two devices name the same head, only one succeeds.
Result<TransactionId> ClubDriver::send_entry(std::span<const Payout> rows) {
    const Hash256 old_head = treasury().club_register().head;
    auto paid = wallet_.send_many(rows, {}, {}, {});
    const auto end = std::chrono::steady_clock::now() + entry_wait_max;
    const auto state = paid ? await_block(wallet_, *paid, end) : std::nullopt;
    if (!paid) wallet_.fetch_news(end);
    if (auto known = read(); !known) return unexpected{paid ? known.error() : paid.error()};
    if (paid && std::ranges::count(treasury().club_register().entries, *paid) > 0) return paid;
    if (treasury().club_register().head != old_head) return changed_meanwhile();
    if (!paid) {
        paid.error().advice +=
            fmt::format("{}the register lacks this change, so repeat the command",
                        paid.error().advice.empty() ? "" : "; ");
        return paid;
    }
    if (!state || !has_failed(state->status)) return pending_entry();
    return unexpected{environment_error(
        "another device has paid at the same time, so nothing was entered", "repeat this command")};
}

Result<void> ClubDriver::enter(Result<RegisterChange> change, Asking asking) {
    if (!change) return unexpected{change.error()};
    if (change->records.empty()) return {};
    if (auto agreed = ask_consent(change->description, asking); !agreed) return agreed;
    while (!change->records.empty()) {  // `entry_of` removes the records that fit one entry
        const auto entry = send_entry(treasury().entry_of(change->records));
        if (!entry) return unexpected{entry.error()};
        if (!change->records.empty() && treasury().club_register().head.bytes != entry->bytes)
            return changed_meanwhile();
    }
    return {};
}

/// Performs one step of an order: it passes all money on to the treasurer, merges coins, pays, or
/// writes an entry. A step that sets `outcome.paid` is the order's last.
Result<void> ClubDriver::take_step(const OrderStep& step, ClubOrder& order, Outcome& outcome) {
    using enum OrderStep::Kind;
    if (step.kind == pass_on) {
        const std::string address =
            address_of(treasury().club_register().treasurer(), club_.prefix);
        return wallet_.send({}, {address, "all", handover_label}, {},
                            [&](const MadePayment& made) { outcome.paid = made; });
    }
    if (step.kind == merge) {
        const auto gathered = gather_coins(wallet_);
        return gathered ? settle() : gathered;
    }
    const auto sent =
        step.kind == pay ? wallet_.send_many(step.payouts, {}, {}, {}) : send_entry(step.payouts);
    if (!sent) return unexpected{sent.error()};
    if (step.kind == pay) {
        outcome.paid = {.txid = *sent, .amount = step.payouts.front().amount};
        return {};
    }
    outcome.has_entered = true;
    order.head = Hash256{sent->bytes};
    return settle();
}

// A club from release 0.4.0 has no time zone. Either answer enters one, so the user is asked once.
Result<void> ClubDriver::ask_for_zone() {
    const Register& book = treasury().club_register();
    const std::string zone = local_zone_name();
    if (!is_at_terminal() || book.entries.empty() || !book.zone.empty() || zone.empty()) return {};
    const bool is_local =
        ask_to_go_on(fmt::format("Count the club's days in {}? Otherwise they stay in UTC.", zone))
            .has_value();
    const auto done =
        carry_out({.kind = ClubOrder::Kind::zone, .text = is_local ? zone : "UTC"}, Asking::told);
    return done ? Result<void>{} : unexpected{done.error()};
}

Result<ClubDriver::Outcome> ClubDriver::carry_out(ClubOrder order, Asking asking,
                                                  const RegisterChange& first) {
    using enum ClubOrder::Kind;
    // Only the treasurer gives orders, except for refunds and a former treasurer passing money on.
    const bool needs_treasurer =
        order.kind != refund && !(order.kind == hand_over && treasury().has_handed_over());
    auto done = needs_treasurer ? prepare_entry() : settle();
    if (done && needs_treasurer && order.kind != zone) done = ask_for_zone();
    const auto run = done ? wallet_.run_facts() : unexpected{done.error()};
    if (!run) return unexpected{run.error()};
    Outcome outcome;
    while (!outcome.paid) {
        const auto step = next_step(order, {treasury(), statement_, seed_ ? &*seed_ : nullptr, *run,
                                            order.kind == hand_over ? wallet_.coin_count() : 0});
        if (!step) return unexpected{step.error()};
        outcome.single = step->single;
        if (step->kind == OrderStep::Kind::done) break;
        // Before the first step, get the user's consent, and enter the change `first`. Then pin the
        // register's head, so that the order enters nothing once another device has made an entry.
        if (!order.head) {
            std::string lines = first.description;
            for (const Phrase& each : step->says) lines += to_text(each) + '\n';
            const PublicKeyHash party = order.party();
            if (!party.is_zero()) lines += address_of(party, club_.prefix) + '\n';
            done = doubts_.settle(step->warnings);
            if (done) done = ask_consent(lines, needs_treasurer ? asking : Asking::never);
            const bool has_first = !first.records.empty();
            if (done && has_first) done = enter(first, Asking::never);
            if (done && has_first) done = settle();
            if (!done) return unexpected{done.error()};
            order.head = treasury().club_register().head;
            if (has_first) continue;  // the register has changed, so plan the step again
        }
        done = take_step(*step, order, outcome);
        if (done) continue;
        if (!order.key.empty() && done.error().kind == ErrorKind::environment)
            done.error().advice += ". So that it counts once, " + key_advice(order.key);
        return unexpected{done.error()};
    }
    return outcome;
}

Result<void> ClubDriver::confirm_addresses(const std::vector<std::string>& names) {
    const auto proposed = [&] {
        std::vector<const KnownMember*> people;
        for (const std::string& name : names)
            if (const auto found = treasury().members().payee(name);
                found && !(*found)->is_confirmed)
                people.push_back(*found);
        return people;
    };
    if (proposed().empty() || doubts_.accepts(Doubt::unconfirmed) || !is_at_terminal() ||
        !can_enter())
        return {};
    if (auto ready = prepare_entry(); !ready) return ready;
    say_aside(
        "Confirm that each has used her own voucher, or compare the address with her phone's:\n");
    return enter(treasury().confirm(proposed()));
}

Result<void> ClubDriver::check_payees(const std::vector<std::string>& names) {
    if (auto confirmed = confirm_addresses(names); !confirmed) return confirmed;
    std::vector<const KnownMember*> people;
    for (const std::string& name : names) {
        const auto found = treasury().members().payee(name);
        if (!found) return unexpected{found.error()};
        people.push_back(*found);
    }
    return doubts_.settle(treasury().doubts_about(people));
}

void enter_purposes(std::span<const TransactionId> payments, WalletBackend& wallet,
                    const WalletLocation& location) {
    const auto opened = ClubDriver::open(wallet, location, ClubDriver::Use::board);
    if (!opened) return;
    ClubDriver& club = **opened;
    if (!club.treasury().is_treasurer() || club.treasury().club_register().entries.empty()) return;
    const auto state = await_block(wallet, payments.back(),
                                   std::chrono::steady_clock::now() + std::chrono::seconds{3});
    if (state && state->final && club.can_enter() && club.prepare_entry()) {
        WalletStatement rows = club.statement();
        std::erase_if(rows, [&](const StatementRow& row) {
            return std::ranges::count(payments, row.payment) == 0;
        });
        if (club.enter(club.treasury().explain(rows), ClubDriver::Asking::never)) return;
    }
    print_warning(
        "only this device knows the note, until you run 'bezant wallet register' with the "
        "password");
}

std::string line_of(const JournalRow& row, Cents amount, const Treasury& treasury,
                    const TimeZone& zone) {
    const std::string text = treasury.text_of(row);
    const std::string entered = statement_time(zone.local(row.time)).substr(0, 10);
    return fmt::format("{}{:>12}  {}{}{}{}", statement_time(row.date(zone)), cents_text(amount),
                       row.name(), text.empty() ? "" : ": ", text,
                       row.day > 0 ? " (entered on " + entered + ")" : "");
}

Result<OpenClub> open_club(const WalletLocation& location, WalletUse wallet_use,
                           ClubDriver::Use use) {
    auto wallet = open_backend(location, wallet_use);
    const auto facts = wallet ? (*wallet)->run_facts() : unexpected{wallet.error()};
    if (!facts) return unexpected{facts.error()};
    if (!facts->currency)
        return unexpected{input_error("members have no lasting address on this network",
                                      "that needs a club with its own unit; see 'bezant club'")};
    auto club = ClubDriver::open(**wallet, location, use);
    if (!club) return unexpected{club.error()};
    return OpenClub{*std::move(wallet), *std::move(club)};
}

}  // namespace bezant::cli
