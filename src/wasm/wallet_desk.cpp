// SPDX-License-Identifier: Apache-2.0
// The desk is the treasurer's page. This file parses her orders, and makes the payments that
// `next_step` (club/orders/order.hpp) decides on. A sheet is a pasted spreadsheet of members,
// and a card is a member's paper wallet. The page repeats an order until all its steps are done.
#include <algorithm>

#include "club/orders/member_sheet.hpp"
#include "core/crypto/aead.hpp"
#include "core/ledger/currency.hpp"
#include "wallet/books/payment_advice.hpp"
#include "wasm/wallet.hpp"
#include "web/api/failure_json.hpp"
#include "web/api/json_members.hpp"

namespace bezant::web::wallet {

namespace {

/// These names are in the order of ClubOrder::Kind. The desk does not use the later kinds.
constexpr auto desk_order_names = std::to_array<std::string_view>(
    {"add",     "replace",  "confirm", "lose",  "rename",   "leave",  "topUp",
     "expense", "refund",   "cashOut", "book",  "tickOff",  "cancel", "moveIn",
     "charge",  "withdraw", "bar",     "price", "handOver", "zone"});

Result<PublicKeyHash> typed_card(const Call& call) {
    const auto link = typed_link(call, call.text("code"));
    if (!link) return unexpected{link.error()};
    if (link->card || link->voucher)
        return unexpected{input_error(phrase("this is a secret code, which the desk must not get"),
                                      phrase("use the public code"))};
    const auto address = typed_address(call, link->address);
    if (!address) return unexpected{address.error()};
    return address->owner;
}

Result<SealKey> key_of_texts(const Call& call) {
    const auto seed = seed_of(call);
    if (!seed) return unexpected{seed.error()};
    return SealKey{tagged_hash("bezant/desk-text", seed->view()).bytes};
}

/// Decrypts the order's `sealedText` (see `seal_text`); without one, returns its plain `text`.
Result<std::string> text_of_order(const Call& call) {
    if (call.text("sealedText").empty()) return call.text("text");
    const auto key = key_of_texts(call);
    if (!key) return unexpected{key.error()};
    const Bytes sealed = bytes_in(member_of(call.request, "sealedText"));
    Decoder in{sealed};
    const auto nonce = in.fixed<SealNonce>("nonce");
    const ByteView box = in.raw(in.left(), "text");
    const auto padded =
        in.failed() ? std::nullopt : xchacha20_poly1305_decrypt(box, *key, nonce, {});
    if (padded) return std::string{padded->begin(), std::ranges::find(*padded, Byte{0})};
    return unexpected{input_error(phrase("another treasurer has entered this"))};
}

std::string unit_in(const Call& call) { return own_unit_of(call.parameters()); }

/// Reads a `Sheet`, with the meaning that the treasurer has given its columns.
Result<MemberSheet> sheet_in(const Call& call, const json::value& pasted) {
    auto sheet = MemberSheet::of(text_in(pasted, "text"), unit_in(call));
    const auto& chosen = items_of(member_of(pasted, "columns"));
    if (!sheet || chosen.size() != sheet->columns.size()) return sheet;
    sheet->heading_rows =
        static_cast<std::size_t>(number_in(pasted, "headingRows", sheet->rows.size()).value_or(0));
    for (std::size_t i = 0; i < chosen.size(); ++i) {
        sheet->columns[i] = static_cast<SheetColumn>(
            std::ranges::find(sheet_column_names, std::string_view{chosen[i].as_string()}) -
            sheet_column_names.begin());
    }
    return sheet;
}

/// Parses the members that a `moveIn` order imports. Its text is a JSON `Sheet` with their `cards`.
Result<std::vector<Newcomer>> people_of_order(const Call& call, const std::string& text) {
    const json::value pasted = json_or_null(text);
    const auto sheet = sheet_in(call, pasted);
    auto people = sheet ? sheet->people() : unexpected{sheet.error()};
    const auto& cards = items_of(member_of(pasted, "cards"));
    for (std::size_t i = 0; people && i < std::min(cards.size(), people->size()); ++i)
        (*people)[i].card = owner_of_address(cards[i].as_string(), call.parameters().address_prefix)
                                .value_or(PublicKeyHash{});
    return people;
}

Result<void> read_amounts(const Call& call, ClubOrder& order) {
    for (const json::value& each : items_of(member_of(call.request, "rates"))) {
        const auto rate = cents_in_cell(std::string{each.as_string()}, unit_in(call));
        if (!rate) return unexpected{rate.error()};
        if (*rate < 0)
            return unexpected{
                input_error(phrase("only a balance can be below 0"), phrase("check the amount"))};
        order.rates.push_back(amount_of(*rate));
    }
    if (call.text("amount").empty()) return {};
    const auto amount = typed_cents(call);
    if (!amount) return unexpected{amount.error()};
    order.amount = is_true_in(call.request, "isReversal") ? -cents_of(*amount) : cents_of(*amount);
    return {};
}

/// Returns what the treasurer sees of a sheet's members before she prints their cards.
Result<json::object> preview_of(const MemberSheet& sheet, const Treasury& treasury) {
    const auto people = sheet.people();
    const auto arrivals = people ? arrivals_of(*people, treasury) : unexpected{people.error()};
    if (!arrivals) return unexpected{arrivals.error()};
    json::array rows;
    std::array<Cents, 2> sums{};
    for (std::size_t i = 0; i < people->size(); ++i) {
        const Newcomer& person = (*people)[i];
        const Arrival& arrival = (*arrivals)[i];
        const Cents balance = arrival.is_left_out ? 0 : arrival.opened.value_or(person.balance);
        sums.at(balance < 0 ? 1 : 0) += std::abs(balance);
        rows.push_back({{"name", person.name},
                        {"credit", text_unless_zero(amount_of(balance))},
                        {"debt", text_unless_zero(amount_of(-balance))},
                        {"rate", arrival.needs_rate ? to_text(person.rate.value()) : ""},
                        {"needsCard", arrival.needs_card},
                        {"isLeftOut", arrival.is_left_out},
                        {"isOpened", arrival.opened.has_value()}});
    }
    std::string total;  // the sheet's last row, if that has totals and no member
    for (const std::string& cell : sheet.rows.back())
        if (sheet.heading_rows + people->size() < sheet.rows.size() && !cell.empty())
            total += (total.empty() ? "" : " · ") + cell;
    json::array warnings;
    if (const auto doubt = sheet.doubt_about_total(*people))
        warnings.push_back(phrase_json(doubt->text));
    for (const Warning& each : doubts_about(*people, *arrivals, treasury))
        warnings.push_back(phrase_json(each.text));
    return json::object{{"people", std::move(rows)},
                        {"credits", cents_text(sums[0])},
                        {"debts", cents_text(sums[1])},
                        {"total", total},
                        {"warnings", std::move(warnings)}};
}

/// The desk waits while this is true. Otherwise it could report an order as done before that is
/// final, or print a card for a member to whom a pending entry gives one.
bool has_pending_payment(const WalletStatement& statement) {
    return std::ranges::any_of(statement, [](const StatementRow& row) {
        return row.is_outgoing && row.status == PaymentStatus::waiting;
    });
}

Answer read_sheet(const Call& call) {
    const auto sheet = sheet_in(call, call.request);
    const auto treasury = sheet ? named_treasury(call) : unexpected{sheet.error()};
    if (!treasury) return unexpected{treasury.error()};
    if (has_pending_payment(call.statement())) return too_early();
    json::array columns;
    json::array samples;
    for (std::size_t at = 0; at < sheet->columns.size(); ++at) {
        columns.emplace_back(sheet_column_names.at(std::to_underlying(sheet->columns[at])));
        json::array cells;
        for (std::size_t i = std::max<std::size_t>(sheet->heading_rows, 1) - 1;
             i < sheet->rows.size() && cells.size() < 3; ++i)
            if (!sheet->rows[i][at].empty()) cells.emplace_back(sheet->rows[i][at]);
        samples.emplace_back(std::move(cells));
    }
    auto preview = preview_of(*sheet, *treasury);
    json::object answer{{"columns", std::move(columns)},
                        {"samples", std::move(samples)},
                        {"headingRows", sheet->heading_rows}};
    if (preview) answer["preview"] = *preview;
    if (preview) return answer;
    answer["row"] = std::exchange(preview.error().where, {});
    answer["problem"] = failure_json(preview.error());
    return answer;
}

Result<ClubOrder> desk_order_of(const Call& call) {
    using enum ClubOrder::Kind;
    const auto index =
        std::ranges::find(desk_order_names, call.text("kind")) - desk_order_names.begin();
    // A browser's history may have an order that only an earlier version knew.
    if (index == std::ssize(desk_order_names))
        return unexpected{input_error(phrase("this is an order of an earlier version"),
                                      phrase("look whether the books have it"))};
    const auto text = text_of_order(call);
    if (!text) return unexpected{text.error()};
    ClubOrder order{
        .kind = static_cast<ClubOrder::Kind>(index),
        .text = *text,
        .keeps_rates = is_true_in(call.request, "keepsRates"),
        .booking = booking_called(call.text("booking")).value_or(RowKind{}),
        .day = static_cast<std::uint16_t>(number_in(call.request, "day", UINT16_MAX).value_or(0)),
        .cancelled = fixed_from_hex<MemberId>(call.text("cancelled")).value_or(MemberId{}),
        .sale = {fixed_from_hex_reversed<TransactionId>(call.text("id")).value_or(TransactionId{}),
                 static_cast<std::uint32_t>(
                     number_in(call.request, "output", UINT32_MAX).value_or(0))},
        .request = address_from_text(call.text("request"), call.parameters().address_prefix)
                       .value_or(Address{}),
        .key = std::string{random_key_prefix} + call.text("key"),
        .head = fixed_from_hex<Hash256>(call.text("head"))};
    if (order.kind == move_in) {
        auto people = people_of_order(call, std::exchange(order.text, {}));
        if (!people) return unexpected{people.error()};
        order.people = *std::move(people);
    }
    if (auto plain = light::check_note(order.text); !plain) return unexpected{plain.error()};
    for (const json::value& id : items_of(member_of(call.request, "members")))
        order.members.push_back(fixed_from_hex<MemberId>(id.as_string()).value());
    if (auto read = read_amounts(call, order); !read) return unexpected{read.error()};
    if (order.kind == add || order.kind == replace || order.kind == confirm || order.kind == bar) {
        const auto card = typed_card(call);
        if (!card) return unexpected{card.error()};
        order.card = *card;
    }
    if (order.kind != hand_over || call.text("code").empty()) return order;
    order.successor = key_in_code(call.text("code"), call.parameters().genesis_hash);
    if (order.successor) return order;
    return unexpected{input_error(phrase("this is no code of a successor in this club"),
                                  phrase("ask for it again, and copy all of it"))};
}

Result<Receipt> merge_coins(const Call& call) {
    if (auto unlocked = unlock(call); !unlocked) return unexpected{unlocked.error()};
    const UserWallet wallet = call.decider();
    const auto receipt =
        call.light().apply(wallet.sign(wallet.planner().merge(Amount{UINT64_MAX}, {})));
    call.light().lock();
    if (receipt) return *receipt;
    return unexpected{explain_refusal(receipt.error(), {}, call.decider(), FrontEnd::phone)};
}

/// Makes the step's payment if `isAgreed` is set. Otherwise it pays nothing, and checks that the
/// wallet could pay (except for a merge). `pass_on` pays all its money to the present treasurer.
Result<std::optional<Receipt>> make_payment(const Call& call, const OrderStep& step) {
    using enum OrderStep::Kind;
    const bool is_agreed = is_true_in(call.request, "isAgreed");
    if (step.kind == done || (step.kind == merge && !is_agreed)) return std::nullopt;
    SendOrder order = order_for(step.payouts, call.parameters().address_prefix);
    if (step.kind == pass_on) {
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

std::span<const Route> desk_routes() {
    static constexpr auto all = std::to_array<Route>({
        {"/desk", desk_view},
        {"/deskStep", desk_step},
        {"/sealText", seal_text},
        {"/readSheet", read_sheet},
        {"/cashOut", cash_out},
        {"/report", report},
        {"/journal", journal},
        {"/challenge", sign_challenge},
    });
    return all;
}

Result<Amount> typed_cents(const Call& call) {
    auto amount = typed_amount(call.text("amount"));
    if (!amount || !is_fractional(*amount, call.parameters().currency)) return amount;
    return unexpected{input_error(phrase(to_text(SendError::fractional_amount)))};
}

Result<Treasury> named_treasury(const Call& call) {
    const auto seed = seed_of(call);
    if (!seed) return unexpected{seed.error()};
    if (!call.club) return unexpected{input_error(phrase("this network has no treasurer"))};
    if (auto read = await_club(call, true); !read) return unexpected{read.error()};
    const ClubIdentity& club = call.club->club();
    const ClubBooks& books = call.club->treasury().books();
    return Treasury{
        books, RegisterKeys::of(*seed, club, books.book), {.zone = call.text("deviceZone")}};
}

Answer desk_step(const Call& call) {
    const auto order = desk_order_of(call);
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
    const auto paid = step ? make_payment(call, *step) : unexpected{step.error()};
    if (!paid) return unexpected{paid.error()};
    // `head` is the register's last entry that the treasurer has seen, or the one just made. The
    // order's next step brings it back, so that a stale order cannot overrule a later entry.
    const bool has_entered = *paid && step->kind == OrderStep::Kind::enter;
    const PublicKeyHash party = order->party();
    json::array says;
    json::array warnings;
    for (const Phrase& each : step->says) says.push_back(phrase_json(each));
    for (const Warning& each : step->warnings) warnings.push_back(phrase_json(each.text));
    return json::value{
        {"isDone", step->kind == OrderStep::Kind::done},
        {"isLast", step->kind == OrderStep::Kind::pay || step->kind == OrderStep::Kind::pass_on},
        {"says", std::move(says)},
        {"warnings", std::move(warnings)},
        {"address", party.is_zero() ? "" : call.text_of({party})},
        {"head",
         to_hex(has_entered ? (*paid)->payment.view()
                            : order->head.value_or(treasury->club_register().head).view())}};
}

// Encrypts an order's text, which may have a member's name, because the browser's history keeps the
// order. The padding hides how long a name is.
Answer seal_text(const Call& call) {
    std::string text = call.text("text");
    const auto key = key_of_texts(call);
    if (!key) return unexpected{key.error()};
    const auto nonce = fixed_from_hex<SealNonce>(call.text("nonce")).value();
    text.resize((text.size() / light::note_bytes_max + 1) * light::note_bytes_max);
    return json::value(to_hex(nonce.view()) +
                       to_hex(xchacha20_poly1305_encrypt(as_bytes(text), *key, nonce, {})));
}

Answer sign_challenge(const Call& call) {
    const auto seed = seed_of(call);
    if (!seed) return unexpected{seed.error()};
    return json::value(to_hex(signed_challenge(bytes_in(member_of(call.request, "challenge")),
                                               *seed, call.club.value().club())));
}

}  // namespace bezant::web::wallet
