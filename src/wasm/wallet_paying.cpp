// SPDX-License-Identifier: Apache-2.0
// How the wallet in a browser requests and makes payments. A `Call` is one request of the page, and
// `call.club` is set only in a club. To pay, the page calls `payee` to parse a link, `quote` to
// show the cost, and `pay`. The last two check the order and look for an earlier payment of it.
#include <algorithm>

#include "core/base/text_encoding.hpp"
#include "core/ledger/address.hpp"
#include "core/ledger/currency.hpp"
#include "core/text/table.hpp"
#include "wallet/books/order_ids.hpp"
#include "wallet/books/payment_advice.hpp"
#include "wallet/light/link_epoch.hpp"
#include "wallet/light/picture.hpp"
#include "wallet/light/redemption.hpp"
#include "wasm/wallet.hpp"

namespace bezant::web::wallet {

namespace {

std::string trimmed(const std::string& text) {
    constexpr std::string_view spaces = " \t\r\n";
    const std::size_t first = text.find_first_not_of(spaces);
    if (first == std::string::npos) return {};
    return text.substr(first, text.find_last_not_of(spaces) + 1 - first);
}

/// Returns the order's idempotency key. The page draws it at random, and keeps it across reloads.
std::string idempotency_key_of(const page::Order& sent) {
    return sent.key.empty() ? "" : std::string{random_key_prefix} + sent.key;
}

/// An order, and what the register says of it.
struct CheckedOrder {
    SendOrder order;
    ClubPayment club;
};

/// Builds the page's order. The register overrules the link's amount: a drink with a price costs
/// that times `quantity`, and dues are capped at what is still owed.
Result<CheckedOrder> order_of(const Call& call, const page::Order& sent) {
    const auto address = typed_address(call, sent.address);
    if (!address) return unexpected{address.error()};
    const auto amount = typed_amount(sent.amount);
    if (!amount) return unexpected{amount.error()};
    const std::string note = trimmed(sent.note);
    if (const auto plain = light::check_note(note); !plain) return unexpected{plain.error()};
    auto club = ask_register(call, *address, *amount, sent.quantity.value_or(1));
    if (!club) return unexpected{club.error()};
    // Settled dues are refused, unless this wallet has paid them. They then become an ordinary
    // request, so that `paid_before` finds that payment, and the page asks before it pays again.
    if (club->kind == ClubPayment::Kind::dues && club->amount == Amount{}) {
        if (!call.decider().paid_to(*address).newest)
            return unexpected{
                input_error(phrase("these dues are paid already"), phrase("do not pay them"))};
        club = ClubPayment{.amount = *amount};
    }
    const bool is_once = sent.kind == light::Link::Kind::once && !sent.may_repeat;
    const bool is_dues = club->kind == ClubPayment::Kind::dues;
    // This wallet's earlier payments count towards `requested`. For dues it is the debt plus this
    // wallet's booked payments, for another one-time request its amount, and otherwise 0.
    const Amount requested = is_dues ? club->requested : is_once ? club->amount : Amount{};
    return CheckedOrder{{.outputs = {{club->amount, address->owner}},
                         .fee = {},
                         .idempotency_key = idempotency_key_of(sent),
                         .label = club->kind == ClubPayment::Kind::other ? note : "",
                         .requested = requested,
                         .purposes = {{address->topic}}},
                        *club};
}

/// Fails unless the register is read up to the wallet's tip, because the payee's card may have been
/// reported lost. Two payees are exempt, so that a server cannot block them by withholding the
/// register: a treasurer, who has no card, and a non-member's sign, which risks only its price.
Result<void> await_register_for(const Call& call, const Address& payee) {
    if (!call.club) return {};
    const Register& book = call.club->treasury().club_register();
    const bool is_sign =
        is_kind(payee.topic, TopicKind::standing) && !book.member_at.contains(payee.owner);
    return is_sign || book.is_office(payee.owner) ? Result<void>{} : await_club(call, false);
}

Error error_of(SendError error, const Call& call, const SendOrder& order) {
    return explain_refusal(error, order, call.decider(), FrontEnd::phone);
}

/// `by` tells the page what paid: this "call", an earlier try of this "order", or an "other" order.
page::Paid paid_answer(const Call& call, const Receipt& receipt, std::string_view by) {
    const PaymentFacts* payment = call.light().books().graph().find(receipt.payment);
    CHECK(payment != nullptr, "a wallet keeps its own payments");
    return {entry_of(call, *payment), by};
}

/// In a club, returns the payment that was already made under the order's idempotency key. It runs
/// before `order_of`, because the register may by now refuse the order, or change its amount.
std::optional<page::Paid> paid_by_key(const Call& call, const page::Order& sent) {
    const PaymentFacts* const paid =
        call.club && !idempotency_key_of(sent).empty()
            ? call.light().books().payment_with(id_of_key(idempotency_key_of(sent), 0))
            : nullptr;
    if (paid == nullptr) return std::nullopt;
    return paid_answer(call, {paid->id, {}, {}}, "order");
}

/// Returns an earlier payment of this order or, unless it `may_repeat`, a similar one from any
/// device; the page then asks the owner. Dues may repeat, as they are capped at what is owed.
std::optional<page::Paid> paid_before(const Call& call, const CheckedOrder& checked,
                                      bool may_repeat) {
    may_repeat = may_repeat || checked.club.kind == ClubPayment::Kind::dues;
    const auto earlier = call.decider().paid_before(checked.order, may_repeat);
    if (!earlier) return std::nullopt;
    return paid_answer(call, earlier->receipt, earlier->is_of_order ? "order" : "other");
}

/// Whether this sum, with all that any device has paid in the last 24 hours, exceeds the owner's
/// `limit` for paying without a password (0 if it is missing). A card never needs a password.
bool needs_password(const Call& call, Amount sum) {
    if (!call.context.card.empty()) return false;
    add(sum, call.decider().spent_after(unix_seconds(call.now) - 86'400));
    return sum > amount_from_text(call.context.limit).value_or(Amount{});
}

/// Maps each known payee name, normalised by `likeness_of`, to its payees. The names come from
/// address labels, from payments (see `keep_name`), and from the register for the bar.
std::multimap<std::string, PublicKeyHash> paid_names(const Call& call) {
    const light::LightWallet& light = call.light();
    std::multimap<std::string, PublicKeyHash> names;
    for (const auto& [subject, name] : light.stored().records.labels) {
        if (subject.first != LabelKind::address) break;  // the addresses' labels sort first
        const Address address = address_of_record({subject.second}, light.keyring());
        if (!light.keyring().path_of(address.owner))
            names.emplace(likeness_of(name), address.owner);
    }
    for (const PaymentFacts* payment : light.books().own_payments()) {
        const std::string name =
            light.stored().records.fact(FactKind::further_name, payment->id.bytes);
        const auto item = name.empty() ? std::nullopt : light.books().item_of(payment);
        if (item && item->payment.counterparts.size() == 1)
            names.emplace(likeness_of(name), item->payment.counterparts[0].owner);
    }
    if (call.club && !call.club->treasury().club_register().bars.empty()) {
        const BarRecord& bar = call.club->treasury().club_register().bars.back();
        names.emplace(likeness_of(bar.name), bar.owner);
    }
    return names;
}

bool was_paid_as(const std::multimap<std::string, PublicKeyHash>& names, const std::string& name,
                 const PublicKeyHash& payee) {
    const auto [first, end] = names.equal_range(likeness_of(name));
    return std::any_of(first, end, [&](const auto& each) { return each.second == payee; });
}

/// Returns what the wallet knows of a payee. `is_name_taken` warns of an impostor: the name that
/// the link claims is known, but only for other payees.
page::Acquaintance acquaintance_of(const Call& call, const PublicKeyHash& payee,
                                   const std::string& claimed) {
    const auto names = paid_names(call);
    const bool was_paid = call.decider().has_paid(payee);
    const bool is_her_name = was_paid_as(names, claimed, payee);
    const std::string label =
        call.light().stored().records.label({LabelKind::address, payee.bytes});
    const bool is_her_alias = is_her_name && likeness_of(label) != likeness_of(claimed);
    const bool is_name_known =
        !likeness_of(claimed).empty() && names.contains(likeness_of(claimed));
    page::Acquaintance known{
        .was_paid = was_paid, .name = {}, .is_name_taken = is_name_known && !is_her_name};
    if (was_paid) known.name = is_her_alias ? claimed : label;
    return known;
}

/// Returns the one address that all vouchers are redeemed to, so a retry makes the same payment.
Result<Address> address_for_vouchers(const Call& call) {
    if (call.parameters().currency)
        return call.decider().address_for(topic_of(TopicKind::redemption, {}));
    light::LightWallet& own = call.light();
    const WalletRecords& records = own.stored().records;
    for (const PublicKeyHash& owner : records.redeeming_owners())
        if (own.keyring().path_of(owner)) return Address{owner};
    const auto path = call.decider().next_address(UserWallet::AddressUse::one_payer);
    if (!path) return unexpected{input_error(phrase(to_text(path.error())))};
    const PublicKeyHash owner = public_key_hash(own.keyring().public_key(*path));
    WalletRecords changes = records.changes_for(owner, {voucher_label});
    changes.add(changes.changes_for(owner, {.mark = AddressMark::redeems}));
    own.apply(ChangeSet{.records = std::move(changes), .issued = *path});
    return Address{owner};
}

/// Stores the name that the payee's link has claimed: as the label of her address if that has no
/// label or mark yet, and otherwise with the payment.
void keep_name(const Call& call, const Output& paid, const TransactionId& payment,
               const std::string& name) {
    light::LightWallet& own = call.light();
    if (likeness_of(name).empty() || !light::check_note(name) || is_ours(paid, own.keyring()))
        return;
    const WalletRecords& records = own.stored().records;
    const std::string label = records.label({LabelKind::address, paid.owner.bytes});
    if (likeness_of(label) == likeness_of(name)) return;
    ChangeSet changes;
    if (label.empty() && records.mark_of(paid.owner) == AddressMark::none) {
        changes.records = records.changes_for(paid.owner, {name});
    } else {
        changes.records.set_fact(FactKind::further_name, payment.bytes, name);
    }
    own.apply(std::move(changes));
}

}  // namespace

Result<Amount> typed_amount(const std::string& typed) {
    const std::vector<Amount> readings = readings_of(typed);
    const Amount amount =
        amount_from_text(typed).value_or(readings.size() == 1 ? readings[0] : Amount{});
    if (amount > Amount{}) return amount;
    return unexpected{
        input_error(phrase("the amount is not a number above 0, or has too many decimals"),
                    phrase("write it as 2.50 or 2,50"))};
}

Result<Address> typed_address(const Call& call, const std::string& text) {
    const auto address = address_on(call.parameters(), text);
    if (address) return *address;
    const AddressReason reason = address.error().reason;
    if (reason == AddressReason::other_network)
        return unexpected{input_error(phrase("the address belongs to another network"),
                                      phrase("this wallet cannot pay it"))};
    if (reason == AddressReason::unknown_version)
        return unexpected{input_error(phrase("the address has an unknown version"),
                                      phrase("ask the payee for another one"))};
    return unexpected{
        input_error(phrase("the address is invalid"), phrase("check it for typing errors"))};
}

Result<light::Link> typed_link(const Call& call, const std::string& text) {
    std::string address = text;
    std::erase_if(address, [](char each) { return each > '\0' && each <= ' '; });
    const auto link = text.find_first_of("#/") != std::string::npos
                          ? light::link_from_text(text)
                          : Result<light::Link>{light::Link{.server = {}, .address = address}};
    if (!link || link->network.empty() ||
        link->network == light::fingerprint_of(call.parameters().genesis_hash))
        return link;
    return unexpected{input_error(phrase("the link is for another network than {network}",
                                         {{"network", title_of(call.parameters())}}),
                                  phrase("this wallet cannot pay it"))};
}

Result<Receipt> pay_unlocking(const Call& call, const SendOrder& order) {
    if (auto unlocked = Routes::unlock(call); !unlocked) return unexpected{unlocked.error()};
    const auto receipt = call.light().pay(order, call.now);
    call.light().lock();
    if (receipt) return *receipt;
    if (receipt.error() != SendError::fee_too_high)
        return unexpected{error_of(receipt.error(), call, order)};
    return unexpected{
        input_error(phrase("the fee has risen, so nothing was paid"), phrase("check the new fee"))};
}

Result<std::vector<std::string>> Routes::amount(const Call& /*call*/, const Only<"text">& typed) {
    std::vector<std::string> readings;
    for (const Amount each : readings_of(typed.value)) readings.push_back(to_text(each));
    if (readings.empty()) return unexpected{typed_amount("").error()};
    return readings;
}

Result<std::string> Routes::payable(const Call& call) {
    const SendOrder order{
        .outputs = {Output{}},
        .fee = {.units_per_byte = call.light().source().fee_rate(call.now).value_or(0)}};
    return to_text(call.decider().planner().payable(order));
}

Result<std::string> Routes::picture(const Call& call, const Only<"address">& typed) {
    const auto address = typed_address(call, typed.value);
    if (!address) return unexpected{address.error()};
    return light::picture_of(address->owner);
}

// Builds the payment that moves a voucher's coin to this wallet, and returns a request that submits
// it to each synced server. The payment is not stored, because the voucher can rebuild it.
Result<std::vector<page::Post>> Routes::redeem(const Call& call, const page::Redemption& request) {
    const BlockHash& genesis = call.parameters().genesis_hash;
    const light::Link link = light::link_from_text(request.link).value_or(light::Link{});
    if (!link.voucher || !link.amount || link.network != light::fingerprint_of(genesis))
        return unexpected{input_error(phrase("this is no whole voucher of {network}",
                                             {{"network", title_of(call.parameters())}}),
                                      phrase("scan it again"))};
    const light::LightWallet& own = call.light();
    for (const PaymentFacts* spender : own.books().graph().spenders(link.voucher->coin))
        if (own.books().counts(spender))
            return unexpected{input_error(phrase("this wallet has used this voucher already"))};
    const std::vector<std::string> servers = own.source().synced_servers(call.now);
    if (servers.empty()) return unexpected{error_of(SendError::scanning, call, {})};
    // A club's voucher is for one member, and the treasurer may register the redeeming wallet as
    // hers. So a wallet that is already in use needs the user's consent (`is_meant`). An empty
    // list of requests tells the page to ask for it.
    const bool is_in_use = !own.stored().payments.empty() || !own.stored().records.requests.empty();
    if (is_in_use && !request.is_meant) return {};
    if (const auto warning = light::epoch_warning(link, own, call.now);
        warning && !request.is_warned)
        return unexpected{*warning};
    const auto owner = address_for_vouchers(call);
    if (!owner) return unexpected{owner.error()};
    const light::Submit offer{redemption_of(*link.voucher, *link.amount, *owner,
                                            own.source().fee_rate(call.now).value_or(0), genesis)};
    std::vector<page::Post> offers;
    for (const std::string& server : servers)
        offers.push_back({server + std::string{light::request_path},
                          to_hex(encoded(light::Request{genesis, offer}))});
    return offers;
}

// Reads the servers' replies to the requests of `redeem`. One that accepts the payment is enough.
Result<void> Routes::redeemed(const Call& /*call*/,
                              const Only<"replies", std::vector<std::string>>& replies) {
    Error failure = input_error(
        phrase("the server says that this voucher was used or taken back"),
        phrase("if it is not in your history, show it to the person who gave it to you"));
    for (const std::string& reply : replies.value) {
        const auto outcome = light::redeemed_in(bytes_of(reply), {});
        if (outcome == light::Redeemed::now) return {};
        if (!outcome)
            failure =
                environment_error(phrase("no server takes the voucher now"),
                                  phrase("keep it, check the connection, and try again later"));
    }
    return unexpected{failure};
}

Result<page::PaymentRequest> Routes::receive(const Call& call, const page::Receiving& request) {
    RequestTerms terms{.note = trimmed(request.note),
                       .is_standing = request.is_standing,
                       .key = std::string{random_key_prefix} + request.key};
    if (!trimmed(request.amount).empty()) {
        const auto amount = typed_amount(request.amount);
        if (!amount) return unexpected{amount.error()};
        terms.amount = *amount;
    }
    if (!light::check_note(call.context.own_name))
        return unexpected{
            input_error(phrase("the name is not one short line of text"), phrase("change it"))};
    const auto made = call.light().request(terms, call.now);
    if (!made) return unexpected{made.error()};
    return request_of(call, *made);
}

page::Payee payee_of(const light::Link& link) {
    return {.address = ascii_lower_case(link.address),
            .amount = link.amount ? to_text(*link.amount) : "",
            .note = link.note,
            .kind = link.kind,
            .claimed_name = link.name,
            .epoch = link.epoch};
}

Result<page::Payee> Routes::payee(const Call& call, const Only<"text">& typed) {
    const auto link = typed_link(call, typed.value);
    if (!link) return unexpected{link.error()};
    call.light().source().note_leads(*link);
    if (link->address.empty())
        return unexpected{input_error(phrase("this names nobody to pay"),
                                      phrase("ask the payee for an address"))};
    if (const auto address = typed_address(call, link->address); !address)
        return unexpected{address.error()};
    return payee_of(*link);
}

Result<std::optional<page::Failure>> Routes::check_link(const Call& call, const LinkText& text) {
    const light::Link link = light::link_from_text(text.value).value_or(light::Link{});
    call.light().source().note_leads(link);
    const auto warning = light::epoch_warning(link, call.light(), call.now);
    return warning ? std::optional{failure_of(*warning)} : std::nullopt;
}

Result<std::optional<page::ClubPayee>> Routes::club_payee(const Call& call,
                                                          const page::Order& sent) {
    const auto checked = order_of(call, sent);
    if (!checked) return unexpected{checked.error()};
    const ClubPayment& payment = checked->club;
    if (payment.kind == ClubPayment::Kind::other) return std::nullopt;
    constexpr std::array kinds{"", "sign", "dues", "cashOut"};
    return page::ClubPayee{.kind = kinds.at(std::to_underlying(payment.kind)),
                           .bar = payment.bar,
                           .note = payment.note,
                           .run = payment.run,
                           .price = text_unless_zero(payment.price),
                           .is_for_other = payment.is_for_other};
}

Result<std::variant<page::Quote, page::Paid>> Routes::quote(const Call& call,
                                                            const page::Order& sent) {
    if (auto paid = paid_by_key(call, sent)) return *std::move(paid);
    auto checked = order_of(call, sent);
    if (!checked) return unexpected{checked.error()};
    if (auto paid = paid_before(call, *checked, sent.may_repeat)) return *std::move(paid);
    SendOrder& order = checked->order;
    const light::LightWallet& light = call.light();
    order.fee.units_per_byte = light.source().fee_rate(call.now).value_or(0);
    const auto plan = call.decider().quote(order);
    if (!plan) return unexpected{error_of(plan.error(), call, order)};
    if (auto known = await_register_for(call, order.payee_at(0)); !known)
        return unexpected{known.error()};
    // The page shows the last payment of this amount to the payee; of any amount for a priced sign.
    const auto amount = checked->club.price > Amount{} ? std::nullopt : std::optional{plan->paid};
    const auto earlier = call.decider().paid_to(order.payee_at(0), amount).newest;
    Amount total = plan->paid;
    add(total, plan->fee);
    page::Quote quote{
        .payee = acquaintance_of(call, order.outputs.front().owner, sent.claimed_name),
        .needs_password = needs_password(call, total),
        .amount = to_text(plan->paid),
        .fee = to_text(plan->fee),
        .total = to_text(total),
        .fee_rate = order.fee.units_per_byte,
        .is_own = is_ours(order.outputs.front(), light.keyring())};
    if (earlier) quote.earlier = entry_of(call, *light.books().graph().find(earlier->payment));
    return quote;
}

// Pays once for each idempotency key: a repeat returns the earlier payment. `fee` and `total` are
// from the quote that the owner has seen. It pays nothing if the fee would be higher, if a club's
// register has changed the total, or if the sum needs a password and none is given.
Result<page::Paid> Routes::pay(const Call& call, const page::QuotedOrder& sent) {
    if (auto paid = paid_by_key(call, sent)) return *std::move(paid);
    auto checked = order_of(call, sent);
    if (!checked) return unexpected{checked.error()};
    if (auto paid = paid_before(call, *checked, sent.may_repeat)) return *std::move(paid);
    SendOrder& order = checked->order;
    if (auto known = await_register_for(call, order.payee_at(0)); !known)
        return unexpected{known.error()};
    order.fee = {.units_per_byte = sent.fee_rate,
                 .fee_max = amount_from_text(sent.fee).value_or(Amount{})};
    Amount total = order.outputs.front().amount;
    add(total, order.fee.fee_max);
    if (call.club && total != amount_from_text(sent.total).value_or(total))
        return unexpected{input_error(phrase("the amount has changed, so nothing was paid"),
                                      phrase("check the amount"))};
    if (call.context.password.empty() && needs_password(call, total))
        return unexpected{input_error(phrase("this is above your limit, so nothing was paid"),
                                      phrase("type your password"))};
    const auto receipt = pay_unlocking(call, order);
    if (!receipt) return unexpected{receipt.error()};
    if (checked->club.kind == ClubPayment::Kind::other)
        keep_name(call, order.outputs.front(), receipt->payment, sent.claimed_name);
    return paid_answer(call, *receipt, "call");
}

// The bar refunds a member at her present address, so it must have read the register.
Result<page::Refunded> Routes::refund(const Call& call, const page::SaleName& name) {
    if (auto read = call.club ? await_club(call, false) : Result<void>{}; !read)
        return unexpected{read.error()};
    WalletStatement rows = call.statement();
    // Treasury::refund fails on a stuck earlier refund. This wallet resubmits it, so it counts.
    for (StatementRow& row : rows) row.is_stuck = false;
    const auto sale = std::ranges::find_if(rows, [&](const StatementRow& row) {
        const auto& [id, output] = name;
        return row.payment == id.value && row.output == output.value && row.payer &&
               row.status == PaymentStatus::confirmed;
    });
    if (!call.club || sale == rows.end())
        return unexpected{input_error(phrase("this payment cannot be refunded now"))};
    auto plan = call.club->treasury().refund(*sale, std::nullopt, rows);
    if (!plan) return unexpected{plan.error()};
    const Amount rest = plan->payout.amount;
    if (rest > Amount{} && call.context.password.empty() && needs_password(call, rest))
        return page::Refunded{/*needs_password=*/true};
    if (rest > Amount{}) {
        plan->payout.note.clear();
        SendOrder order = order_for({&plan->payout, 1}, call.parameters().address_prefix);
        order.label = sale->note;
        if (const auto paid = pay_unlocking(call, order); !paid) return unexpected{paid.error()};
    }
    return page::Refunded{/*needs_password=*/false};
}

Result<void> Routes::withdraw(const Call& call, const Only<"address">& typed) {
    const auto address = typed_address(call, typed.value);
    auto changes = address ? call.decider().withdraw(*address) : unexpected{address.error()};
    if (!changes) return unexpected{changes.error()};
    call.light().apply(*std::move(changes));
    return {};
}

Result<void> Routes::abandon(const Call& call, const Only<"id", TransactionId>& id) {
    const auto done = call.light().abandon(id.value, call.now);
    if (!done) return unexpected{done.error()};
    return {};
}

}  // namespace bezant::web::wallet
