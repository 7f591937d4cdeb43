// SPDX-License-Identifier: Apache-2.0
// Builds what the browser's wallet shows. `Routes::view`, near the end, fills a `page::View` with
// balance, history, requests and the bar's sales. The functions above it each convert one part.
#include <algorithm>

#include "club/till.hpp"
#include "core/ledger/address.hpp"
#include "core/ledger/currency.hpp"
#include "wallet/books/order_ids.hpp"
#include "wallet/books/refunds.hpp"
#include "wallet/books/statement.hpp"
#include "wasm/wallet.hpp"

namespace bezant::web::wallet {

namespace {

/// The till (the bar's screen of sales) highlights its newest sale only for this long, so that a
/// guest cannot claim a second drink with an old payment.
constexpr std::int64_t fresh_sale_seconds = 180;

/// Returns the first payee of an outgoing payment, or else the wallet's first address that it pays.
std::string paid_address(const light::LightWallet& light, const PaymentFacts& payment,
                         bool is_outgoing) {
    const Transaction& transaction = payment.transaction;
    for (std::size_t i = 0; i < transaction.outputs.size(); ++i) {
        if (!is_reference(transaction, i) &&
            is_ours(transaction.outputs[i], light.keyring()) != is_outgoing)
            return address_of(address_paid_by(transaction, i),
                              light.stored().parameters.address_prefix);
    }
    return {};
}

/// Returns the balance that the owner sees. It includes the change of her unconfirmed payments.
Amount own_money(const WalletBalance& balance) {
    Amount own = balance.spendable;
    add(own, balance.waiting_change);
    return own;
}

std::vector<page::Server> servers_of(const light::LightWallet& light, Time now) {
    const std::vector<std::string> synced = light.source().synced_servers(now);
    std::vector<page::Server> servers;
    for (const light::KnownServer& server : light.stored().servers)
        servers.push_back({{server.url}, {std::ranges::count(synced, server.url) > 0}});
    return servers;
}

std::vector<page::Problem> problems_of(const light::LightWallet& light, Time now) {
    std::vector<page::Problem> problems;
    for (const light::Problem& problem : light.source().problems(now))
        problems.push_back({to_text(problem.kind), problem.text, phrase_json(problem.phrase)});
    return problems;
}

/// Returns a payment's note, or else the first note among the wallet's addresses that it pays.
std::string note_of(const light::LightWallet& light, const PaymentFacts& payment) {
    const WalletRecords& records = light.stored().records;
    std::string note = records.label({LabelKind::payment, payment.id.bytes});
    for (std::size_t i = 0; i < payment.transaction.outputs.size() && note.empty(); ++i) {
        if (const auto address = light.books().income_at(&payment, i))
            note = is_kind(address->topic, TopicKind::redemption)
                       ? voucher_label
                       : records.label_in(payment, address->key());
    }
    return note;
}

/// Returns whether a payment pays an address to which the wallet redeems vouchers.
bool redeems_voucher(const light::LightWallet& light, const PaymentFacts& payment) {
    for (std::size_t i = 0; i < payment.transaction.outputs.size(); ++i) {
        const auto address = light.books().income_at(&payment, i);
        if (address && (is_kind(address->topic, TopicKind::redemption) ||
                        light.stored().records.mark_of(address->key()) == AddressMark::redeems))
            return true;
    }
    return false;
}

/// Returns how many items the amount buys; 1 if it is no multiple of the price.
std::uint64_t quantity_of(Amount amount, Amount price) {
    return price > Amount{} && amount.value % price.value == 0 ? amount.value / price.value : 1;
}

/// Labels a row of the history from the club's register, so that a restored wallet shows the same.
/// For a refund, `payment` is the refunded purchase. "Treasurer" includes former ones.
void label_from_register(const Call& call, const PaymentFacts& payment, page::Entry& entry) {
    const Register& book = call.club->treasury().club_register();
    const Address paid = address_paid_by(payment.transaction, 0);
    const bool to_this_wallet = paid.owner == call.club->club().own;
    const std::vector<Input>& inputs = payment.transaction.inputs;
    const PublicKeyHash payer =
        inputs.empty() ? paid.owner : public_key_hash(inputs.front().public_key);
    const bool from_treasurer = book.is_office(payer);
    const bool to_treasurer = book.is_office(paid.owner);
    if (const auto sign = book.signs.find(paid); sign != book.signs.end()) {
        entry.name = !to_this_wallet && book.is_bar(paid.owner) ? book.bars.back().name : "";
        entry.note = sign->second.record.note;
        entry.quantity =
            quantity_of(payment.transaction.outputs[0].amount, sign->second.record.price);
    } else if (const auto charge = book.charges.find(paid.topic);
               charge != book.charges.end() && to_treasurer) {
        entry.purpose = "dues";
        entry.name = charge->second.note;
        entry.note = charge->second.run;
    } else if (to_treasurer && is_kind(paid.topic, TopicKind::cash_out)) {
        entry.purpose = "cashOut";
    } else if (to_this_wallet && is_kind(paid.topic, TopicKind::refund)) {
        // This wallet lacks the purchase, because the member made it with an earlier card.
        entry.is_refund = book.is_bar(payer) || from_treasurer;
    } else if (to_this_wallet && from_treasurer && !to_treasurer) {
        entry.purpose = is_kind(paid.topic, TopicKind::top_up) ? "topUp" : "fromClub";
    } else if (book.is_bar(payer) && to_treasurer) {
        entry.purpose = "takings";
    } else if (const auto card = present_card_of(book, payer);
               card && !card->is_zero() && payer != paid.owner &&
               card == present_card_of(book, paid.owner)) {
        entry.purpose = "move";  // between two cards of the same member, or of the bar
    }
}

/// Returns the newest `count` sales and the daily totals. `spare` is the balance less the last
/// hour's sales, which may still need a refund.
page::Till shown_till(const Call& call, std::size_t count) {
    const light::LightWallet& light = call.light();
    const Register empty_register{.board = {}, .head = {}};
    const Till till = till_of(light.books(), light.keyring(), light.stored().records,
                              (call.club ? call.club->treasury().club_register() : empty_register),
                              zone_of(call), call.now, count);
    std::vector<page::Sale> sales;
    for (const Sale& sale : till.newest) {
        page::Sale entry{entry_of(call, *sale.payment)};
        entry.amount = to_text(sale.amount);
        entry.note = sale.note;
        entry.time = sale.time;
        entry.output = sale.output;
        entry.price = text_unless_zero(sale.price);
        entry.is_short = sale.amount < sale.price;
        entry.is_foreign = sale.is_foreign;
        entry.is_outdated = sale.is_outdated;
        entry.quantity = quantity_of(sale.amount, sale.price);
        if (sale.refund) entry.refund = page::PaymentState::of(*sale.refund);
        entry.can_refund = sale.can_refund;
        entry.is_fresh = sale.time > unix_seconds(call.now) - fresh_sale_seconds;
        sales.push_back(std::move(entry));
    }
    const auto spare = checked_subtract(own_money(light.books().balance()), till.last_hour);
    return {.sales = std::move(sales),
            .hour = till_day_start_hour,
            .zone = call.context.zone,
            .today = {till.today.count, to_text(till.today.sum)},
            .yesterday = {till.yesterday.count, to_text(till.yesterday.sum)},
            .spare = text_unless_zero(spare.value_or(Amount{})),
            .clock_error_minutes = till.clock_error.value_or(Duration{}).microseconds / 60'000'000};
}

/// Returns the purchase that a payment refunds, if there is one.
const PaymentFacts* purchase_of(const light::LightWallet& light, const PaymentFacts& payment) {
    for (std::size_t i = 0; i < payment.transaction.outputs.size(); ++i)
        if (light.books().income_at(&payment, i))
            return purchase_refunded_by(payment, i, light.books());
    return nullptr;
}

/// Returns the name of an outgoing payment's only payee: the name recorded with this payment, or
/// else the label of the payee's address.
std::string payee_name_of(const light::LightWallet& light, const PaymentFacts& payment) {
    const WalletPayment meaning = light.books().item_of(&payment).value().payment;
    if (meaning.sent <= meaning.received || meaning.counterparts.size() != 1) return {};
    const WalletRecords& records = light.stored().records;
    const std::string recorded_name = records.fact(FactKind::further_name, payment.id.bytes);
    return recorded_name.empty()
               ? records.label({LabelKind::address, meaning.counterparts[0].owner.bytes})
               : recorded_name;
}

/// Describes a forced handover that the user may accept: its signers, and the payments it undoes.
std::optional<page::Handover> handover_of(const Call& call) {
    const auto terms = call.light().source().handover();
    if (!terms) return std::nullopt;
    page::Handover handover;
    for (const PublicKey& key : terms->signers) handover.signers.push_back(to_hex(key.view()));
    for (const TransactionId& id : terms->undone)
        handover.undone.push_back(entry_of(call, *call.light().books().graph().find(id)));
    return handover;
}

/// Whether a failed payment has order ids, and other, final payments have paid each order in full.
bool was_paid_again(const WalletBooks& books, const Transaction& payment) {
    bool has_id = false;
    for (std::size_t i = 0; i < payment.outputs.size(); ++i) {
        for (const OrderId& id : ids_after(payment, i)) {
            has_id = true;
            if (paid_under(books, id, true) < payment.outputs[i].amount) return false;
        }
    }
    return has_id;
}

/// Returns the wallet's own lost payments whose payees are still unpaid. It leaves out those that
/// the owner knows of: their ids are in `seen`, or she has abandoned them.
std::vector<page::Entry> failures_of(const Call& call, const std::vector<std::string>& seen) {
    const WalletBooks& books = call.light().books();
    std::vector<page::Entry> failures;
    for (const PaymentFacts* payment : books.failed()) {
        if (books.status_of(payment) == PaymentStatus::lost &&
            payment_state(books, *payment) == PaymentState::failed &&
            !was_paid_again(books, payment->transaction) &&
            std::ranges::count(seen, to_hex_reversed(payment->id.view())) == 0)
            failures.push_back(entry_of(call, *payment));
    }
    return failures;
}

/// The newest payments, as the page lists them.
struct History {
    std::vector<const PaymentFacts*> payments;
    std::size_t unlisted_crumbs = 0;  ///< payments that are left out between those
    bool has_older = false;
};

/// Lists the newest `count` payments. Those that bring only crumbs have a separate limit of
/// `count / 10`, so that nobody can cheaply push real payments off the screen.
History history_of(const light::LightWallet& light, std::uint64_t count) {
    History history;
    std::uint64_t crumbs = 0;
    std::uint64_t others = 0;
    light.books().visit_history(nullptr, [&](const PaymentFacts* payment) {
        if (others == count) {
            history.has_older = true;
            return false;
        }
        const bool is_crumb = gives_only_crumbs(*payment, light.keyring());
        ++(is_crumb ? crumbs : others);
        if (is_crumb && crumbs > count / 10) {
            ++history.unlisted_crumbs;
        } else {
            history.payments.push_back(payment);
        }
        return true;
    });
    return history;
}

/// Returns all standing requests and the newest `count` others. Each names only those of its
/// payments that `history` lists.
std::vector<page::PaymentRequest> requests_of(const Call& call, const History& history,
                                              std::size_t count) {
    std::vector<TransactionId> listed;
    for (const PaymentFacts* payment : history.payments) listed.push_back(payment->id);
    std::ranges::sort(listed);
    std::vector<page::PaymentRequest> requests;
    for (RequestReport& each : call.decider().requests(count)) {
        std::erase_if(each.payments, [&](const TransactionId& id) {
            return !std::ranges::binary_search(listed, id);
        });
        requests.push_back(request_of(call, each));
    }
    return requests;
}

}  // namespace

page::PaymentRequest request_of(const Call& call, const RequestReport& report) {
    light::Link link = light::link_to(report, call.light().source().invitation(call.context.page),
                                      call.parameters().address_prefix);
    link.server.clear();
    link.name = call.context.own_name;
    page::PaymentRequest request{payee_of(link), to_text(link), report.request.time, report.state};
    request.received = text_unless_zero(report.received);
    request.waiting = text_unless_zero(report.waiting);
    request.payments = report.payments;
    return request;
}

// Converts a payment to a row of the history. A refund shows the name and note of its purchase.
page::Entry entry_of(const Call& call, const PaymentFacts& payment) {
    const light::LightWallet& light = call.light();
    const auto item = light.books().item_of(&payment);
    CHECK(item, "the payments of a history concern the wallet");
    const WalletPayment& meaning = item->payment;
    const bool is_outgoing = meaning.sent > meaning.received;
    const Amount amount = is_outgoing ? Amount{meaning.sent.value - meaning.received.value}
                                      : Amount{meaning.received.value - meaning.sent.value};
    const PaymentFacts* const purchase = is_outgoing ? nullptr : purchase_of(light, payment);
    const PaymentFacts& described = purchase == nullptr ? payment : *purchase;
    const bool is_refund =
        purchase != nullptr ||
        (is_outgoing && is_kind(address_paid_by(payment.transaction, 0).topic, TopicKind::refund));
    page::Entry entry{
        .id = payment.id,
        .is_outgoing = is_outgoing,
        .is_reward = meaning.kind == PaymentKind::coinbase,
        .is_voucher = !is_outgoing && redeems_voucher(light, payment),
        .is_refund = is_refund,
        .state = page::PaymentState::of(payment_state(light.books(), payment)),
        .status = item->status,
        .can_abandon = item->status == PaymentStatus::waiting && call.decider().abandon(payment.id),
        .is_undone = item->is_undone,
        .is_final = item->is_final,
        .amount = to_text(checked_subtract(amount, meaning.fee).value_or(Amount{})),
        .fee = text_unless_zero(meaning.fee),
        .address = paid_address(light, payment, is_outgoing),
        .note = note_of(light, described),
        .name = payee_name_of(light, described),
        .time = item->time,
        .confirmations = item->confirmations,
        .weighed_confirmations = item->weighed_confirmations,
        .height = item->block ? std::optional{item->block->height} : std::nullopt};
    if (call.club) label_from_register(call, described, entry);
    return entry;
}

Result<page::View> Routes::view(const Call& call, const page::Viewing& request) {
    const light::LightWallet& light = call.light();
    const light::Progress progress = light.source().progress();
    const WalletBalance balance = light.books().balance();
    const History listed = history_of(light, request.entries);
    std::vector<page::Entry> history;
    for (const PaymentFacts* payment : listed.payments) history.push_back(entry_of(call, *payment));
    auto requests = requests_of(call, listed, request.entries);
    const bool has_older_requests = requests.size() < light.stored().records.requests.size();
    const auto proof = light.source().proof();
    return page::View{.name = title_of(call.parameters()),
                      .unit = own_unit_of(call.parameters()),
                      .state = light.source().state(call.now),
                      .problems = problems_of(light, call.now),
                      .progress = {light.stored().chain.start(), progress.checked, progress.scanned,
                                   progress.target},
                      .balance = {.own = to_text(own_money(balance)),
                                  .incoming = text_unless_zero(balance.waiting_incoming),
                                  .immature = text_unless_zero(balance.immature)},
                      .servers = servers_of(light, call.now),
                      .new_servers = light.source().new_servers(),
                      .offered_servers = light.source().offered_servers(request.further_servers),
                      .entries = request.entries,
                      .history = std::move(history),
                      .failures = failures_of(call, request.seen_failures.or_empty()),
                      .has_older = listed.has_older,
                      .unlisted_crumbs = listed.unlisted_crumbs,
                      .handover = handover_of(call),
                      .proof = proof ? to_hex(file_with(*proof)) : "",
                      .requests = std::move(requests),
                      .has_older_requests = has_older_requests,
                      .till = shown_till(call, request.entries),
                      .club = club_of(call),
                      .needs_keys = call.decider().needs_keys_to_request()};
}

Result<std::string> Routes::statement(const Call& call) {
    if (call.light().source().state(call.now) != WalletState::up_to_date)
        return unexpected{environment_error(phrase("the wallet is not up to date"),
                                            phrase("try again when it is"))};
    return statement_csv(statement_json(call.statement(), call.parameters().address_prefix));
}

}  // namespace bezant::web::wallet
