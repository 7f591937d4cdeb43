// SPDX-License-Identifier: Apache-2.0
// Answers requests of the desk, the treasurer's page. `desk_step` parses an order, asks `next_step`
// what is left to do, and makes that payment. The page repeats the order until all steps are done.
// `read_sheet` previews a pasted spreadsheet of members, which a `moveIn` order then imports.
#include <algorithm>

#include "core/crypto/aead.hpp"
#include "core/ledger/currency.hpp"
#include "wallet/books/payment_advice.hpp"
#include "wasm/desk.hpp"

namespace bezant::web::wallet {

namespace {

/// Returns the key hash in a card's public code.
Result<PublicKeyHash> typed_card(const Call& call, const std::string& code) {
    const auto link = typed_link(call, code);
    if (!link) return unexpected{link.error()};
    if (link->card || link->voucher)
        return unexpected{input_error(phrase("this is a secret code, which the desk must not get"),
                                      phrase("use the public code"))};
    const auto address = typed_address(call, link->address);
    if (!address) return unexpected{address.error()};
    return address->owner;
}

Result<SealKey> text_encryption_key(const Call& call) {
    const auto seed = seed_of(call);
    if (!seed) return unexpected{seed.error()};
    return SealKey{tagged_hash("bezant/desk-text", seed->view()).bytes};
}

/// Decrypts the order's `sealed_text` (see `seal_text`); without one, returns its plain `text`.
Result<std::string> text_of_order(const Call& call, const page::DeskOrder& sent) {
    if (sent.sealed_text.or_empty().empty()) return sent.text.or_empty();
    const auto key = text_encryption_key(call);
    if (!key) return unexpected{key.error()};
    const Bytes sealed = bytes_of(*sent.sealed_text);
    Decoder in{sealed};
    const auto nonce = in.fixed<SealNonce>("nonce");
    const ByteView box = in.raw(in.left(), "text");
    const auto padded =
        in.failed() ? std::nullopt : xchacha20_poly1305_decrypt(box, *key, nonce, {});
    if (padded) return std::string{padded->begin(), std::ranges::find(*padded, Byte{0})};
    return unexpected{input_error(phrase("another treasurer has entered this"))};
}

std::string unit_in(const Call& call) { return own_unit_of(call.parameters()); }

/// Reads a sheet, with the meaning that the treasurer has given its columns.
Result<MemberSheet> sheet_in(const Call& call, const page::Sheet& pasted) {
    auto sheet = MemberSheet::of(pasted.text, unit_in(call));
    const auto chosen = pasted.columns.or_empty();
    if (!sheet || chosen.size() != sheet->columns.size()) return sheet;
    const std::size_t heading_rows = pasted.heading_rows.or_empty();
    sheet->heading_rows = heading_rows <= sheet->rows.size() ? heading_rows : 0;
    for (std::size_t i = 0; i < chosen.size(); ++i) sheet->columns[i] = chosen[i].as<SheetColumn>();
    return sheet;
}

/// Parses the members that a `moveIn` order imports. Its text is a JSON `Sheet` with their `cards`.
Result<std::vector<Newcomer>> people_of_order(const Call& call, const std::string& text) {
    const auto pasted = request_in<page::Sheet>(json_or_null(text));
    const auto sheet = sheet_in(call, pasted);
    auto people = sheet ? sheet->people() : unexpected{sheet.error()};
    const auto cards = pasted.cards.or_empty();
    for (std::size_t i = 0; people && i < std::min(cards.size(), people->size()); ++i)
        (*people)[i].card =
            owner_of_address(cards[i], call.parameters().address_prefix).value_or(PublicKeyHash{});
    return people;
}

Result<void> read_amounts(const Call& call, const page::DeskOrder& sent, ClubOrder& order) {
    for (const std::string& each : sent.rates.or_empty()) {
        const auto rate = cents_in_cell(each, unit_in(call));
        if (!rate) return unexpected{rate.error()};
        if (*rate < 0)
            return unexpected{
                input_error(phrase("only a balance can be below 0"), phrase("check the amount"))};
        order.rates.push_back(amount_of(*rate));
    }
    if (sent.amount.or_empty().empty()) return {};
    const auto amount = typed_cents(call, *sent.amount);
    if (!amount) return unexpected{amount.error()};
    order.amount = sent.is_reversal.or_empty() ? -cents_of(*amount) : cents_of(*amount);
    return {};
}

/// Returns what the treasurer sees of a sheet's members before she prints their cards.
Result<page::SheetPreview> preview_of(const MemberSheet& sheet, const Treasury& treasury) {
    const auto people = sheet.people();
    const auto arrivals = people ? arrivals_of(*people, treasury) : unexpected{people.error()};
    if (!arrivals) return unexpected{arrivals.error()};
    page::SheetPreview preview;
    Cents credits = 0;
    Cents debts = 0;
    for (std::size_t i = 0; i < people->size(); ++i) {
        const Newcomer& person = (*people)[i];
        const Arrival& arrival = (*arrivals)[i];
        // An opening balance that the books have already (`opened`) replaces the sheet's.
        const Cents balance = arrival.is_left_out ? 0 : arrival.opened.value_or(person.balance);
        (balance < 0 ? debts : credits) += std::abs(balance);
        preview.people.push_back({.name = person.name,
                                  .credit = text_unless_zero(amount_of(balance)),
                                  .debt = text_unless_zero(amount_of(-balance)),
                                  .rate = arrival.needs_rate ? to_text(person.rate.value()) : "",
                                  .needs_card = arrival.needs_card,
                                  .is_left_out = arrival.is_left_out,
                                  .is_opened = arrival.opened.has_value()});
    }
    preview.credits = cents_text(credits);
    preview.debts = cents_text(debts);
    const bool ends_with_total = sheet.heading_rows + people->size() < sheet.rows.size();
    for (const std::string& cell : sheet.rows.back())
        if (ends_with_total && !cell.empty())
            preview.total += (preview.total.empty() ? "" : " · ") + cell;
    if (const auto doubt = sheet.doubt_about_total(*people))
        preview.warnings.push_back(phrase_json(doubt->text));
    for (const Warning& each : doubts_about(*people, *arrivals, treasury))
        preview.warnings.push_back(phrase_json(each.text));
    return preview;
}

/// While this is true, requests fail with `too_early`, and are repeated later. Otherwise the desk
/// could report an order as done before it is final, or print a second card for a member.
bool has_pending_payment(const WalletStatement& statement) {
    return std::ranges::any_of(statement, [](const StatementRow& row) {
        return row.is_outgoing && row.status == PaymentStatus::waiting;
    });
}

/// Converts the page's order, in which most fields are optional texts, into a ClubOrder.
Result<ClubOrder> desk_order_of(const Call& call, const page::DeskOrder& sent) {
    using enum ClubOrder::Kind;
    // A browser's history may have an order that only an earlier version knew.
    if (sent.kind.empty())
        return unexpected{input_error(phrase("this is an order of an earlier version"),
                                      phrase("look whether the books have it"))};
    const auto text = text_of_order(call, sent);
    if (!text) return unexpected{text.error()};
    ClubOrder order{
        .kind = sent.kind.as<ClubOrder::Kind>(),
        .text = *text,
        .keeps_rates = sent.keeps_rates.or_empty(),
        .booking = booking_called(sent.booking.or_empty()).value_or(RowKind{}),
        .day = sent.day.or_empty(),
        .cancelled = fixed_from_hex<MemberId>(sent.cancelled.or_empty()).value_or(MemberId{}),
        .sale = {sent.id.or_empty(), sent.output.or_empty()},
        .request = address_from_text(sent.request.or_empty(), call.parameters().address_prefix)
                       .value_or(Address{}),
        .key = std::string{random_key_prefix} + sent.key,
        .head = fixed_from_hex<Hash256>(sent.head.or_empty())};
    if (order.kind == move_in) {
        auto people = people_of_order(call, std::exchange(order.text, {}));
        if (!people) return unexpected{people.error()};
        order.people = *std::move(people);
    }
    if (auto plain = light::check_note(order.text); !plain) return unexpected{plain.error()};
    for (const std::string& id : sent.members.or_empty())
        order.members.push_back(fixed_from_hex<MemberId>(id).value());
    if (auto read = read_amounts(call, sent, order); !read) return unexpected{read.error()};
    if (order.kind == add || order.kind == replace || order.kind == confirm || order.kind == bar) {
        const auto card = typed_card(call, sent.code.or_empty());
        if (!card) return unexpected{card.error()};
        order.card = *card;
    }
    if (order.kind != hand_over || sent.code.or_empty().empty()) return order;
    order.successor = key_in_code(sent.code.or_empty(), call.parameters().genesis_hash);
    if (order.successor) return order;
    return unexpected{input_error(phrase("this is no code of a successor in this club"),
                                  phrase("ask for it again, and copy all of it"))};
}

Result<Receipt> merge_coins(const Call& call) {
    if (auto unlocked = Routes::unlock(call); !unlocked) return unexpected{unlocked.error()};
    const UserWallet wallet = call.decider();
    const auto receipt =
        call.light().apply(wallet.sign(wallet.planner().merge(Amount{UINT64_MAX}, {})));
    call.light().lock();
    if (receipt) return *receipt;
    return unexpected{explain_refusal(receipt.error(), {}, call.decider(), FrontEnd::phone)};
}

/// Makes the step's payment if the treasurer has agreed. Otherwise it pays nothing, and only checks
/// that the wallet could pay (except for a merge).
Result<std::optional<Receipt>> make_payment(const Call& call, const OrderStep& step,
                                            bool is_agreed) {
    using enum OrderStep::Kind;
    if (step.kind == done || (step.kind == merge && !is_agreed)) return std::nullopt;
    SendOrder order = order_for(step.payouts, call.parameters().address_prefix);
    if (step.kind == pass_on) {  // a former treasurer pays all her money to the present one
        order.outputs = {{{}, call.club->treasury().club_register().treasurer()}};
        order.meaning = keys::AmountMeaning::all;
        order.label = handover_label;
    }
    if (!is_agreed) {
        const auto plan = call.decider().quote(order);
        if (plan) return std::nullopt;
        return unexpected{explain_refusal(plan.error(), order, call.decider(), FrontEnd::phone)};
    }
    const auto receipt = step.kind == merge ? merge_coins(call) : pay_unlocking(call, order);
    if (!receipt) return unexpected{receipt.error()};
    return *receipt;
}

}  // namespace

std::optional<Answer> desk_answer(std::string_view name, const Call& call,
                                  const json::value& request) {
    return answer_by<DeskRoutes>(name, call, request);
}

Result<Amount> typed_cents(const Call& call, const std::string& typed) {
    auto amount = typed_amount(typed);
    if (!amount || !is_fractional(*amount, call.parameters().currency)) return amount;
    return unexpected{input_error(phrase(to_text(SendError::fractional_amount)))};
}

// Returns the club's books, with the members' names decrypted by the treasurer's seed.
Result<Treasury> named_treasury(const Call& call) {
    const auto seed = seed_of(call);
    if (!seed) return unexpected{seed.error()};
    if (!call.club) return unexpected{input_error(phrase("this network has no treasurer"))};
    if (auto read = await_club(call, true); !read) return unexpected{read.error()};
    const ClubIdentity& club = call.club->club();
    const ClubBooks& books = call.club->treasury().books();
    return Treasury{
        books, RegisterKeys::of(*seed, club, books.book), {.zone = call.context.device_zone}};
}

Result<page::SheetReading> DeskRoutes::read_sheet(const Call& call, const page::Sheet& pasted) {
    const auto sheet = sheet_in(call, pasted);
    const auto treasury = sheet ? named_treasury(call) : unexpected{sheet.error()};
    if (!treasury) return unexpected{treasury.error()};
    if (has_pending_payment(call.statement())) return too_early();
    page::SheetReading reading;
    reading.heading_rows = sheet->heading_rows;
    // The page shows three sample cells of each column, from the last heading row on.
    const std::size_t first_row = std::max<std::size_t>(sheet->heading_rows, 1) - 1;
    for (std::size_t column = 0; column < sheet->columns.size(); ++column) {
        reading.columns.push_back(page::SheetColumn::of(sheet->columns[column]));
        std::vector<std::string>& cells = reading.samples.emplace_back();
        for (std::size_t row = first_row; row < sheet->rows.size() && cells.size() < 3; ++row)
            if (!sheet->rows[row][column].empty()) cells.push_back(sheet->rows[row][column]);
    }
    auto preview = preview_of(*sheet, *treasury);
    if (preview) {
        reading.preview = *std::move(preview);
    } else {
        reading.row = std::exchange(preview.error().where, {});
        reading.problem = failure_of(preview.error());
    }
    return reading;
}

Result<page::DeskStep> DeskRoutes::desk_step(const Call& call, const page::DeskOrder& sent) {
    const auto order = desk_order_of(call, sent);
    const auto treasury = order ? named_treasury(call) : unexpected{order.error()};
    if (!treasury) return unexpected{treasury.error()};
    const RunFacts run{.now = call.now,
                       .has_signed_blocks = call.parameters().is_signed(),
                       .currency = call.parameters().currency};
    const WalletStatement statement = call.statement();
    if (has_pending_payment(statement)) return too_early();
    const SecretBytes<64> seed = seed_of(call).value();
    const auto step = next_step(
        *order, {*treasury, statement, &seed, run, call.light().books().free_coins().size()});
    const auto paid =
        step ? make_payment(call, *step, sent.is_agreed.or_empty()) : unexpected{step.error()};
    if (!paid) return unexpected{paid.error()};
    // `head` is the register's last entry that the treasurer has seen, or the one just made. The
    // page sends it back with the next step, so that a stale order cannot overrule a later entry.
    const bool has_entered = *paid && step->kind == OrderStep::Kind::enter;
    const PublicKeyHash party = order->party();
    page::DeskStep shown{
        .is_done = step->kind == OrderStep::Kind::done,
        .is_last = step->kind == OrderStep::Kind::pay || step->kind == OrderStep::Kind::pass_on,
        .address = party.is_zero() ? "" : call.text_of({party}),
        .head = to_hex(has_entered ? (*paid)->payment.view()
                                   : order->head.value_or(treasury->club_register().head).view())};
    for (const Phrase& each : step->says) shown.says.push_back(phrase_json(each));
    for (const Warning& each : step->warnings) shown.warnings.push_back(phrase_json(each.text));
    return shown;
}

// Encrypts an order's text, which may be a member's name, so that the browser's history can keep
// it. The padding hides the name's length.
Result<std::string> DeskRoutes::seal_text(const Call& call, const Only<"text">& plain) {
    std::string text = plain.value;
    const auto key = text_encryption_key(call);
    if (!key) return unexpected{key.error()};
    const auto nonce = fixed_from_hex<SealNonce>(call.context.nonce).value();
    text.resize((text.size() / light::note_bytes_max + 1) * light::note_bytes_max);
    return to_hex(nonce.view()) +
           to_hex(xchacha20_poly1305_encrypt(as_bytes(text), *key, nonce, {}));
}

// Signs a node's challenge with the wallet's first key, to prove who is asking.
Result<std::string> DeskRoutes::challenge(const Call& call, const Only<"challenge">& hex) {
    const auto seed = seed_of(call);
    if (!seed) return unexpected{seed.error()};
    return to_hex(signed_challenge(bytes_of(hex.value), *seed, call.club.value().club()));
}

}  // namespace bezant::web::wallet
