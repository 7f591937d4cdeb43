// SPDX-License-Identifier: Apache-2.0
// The backend for a light wallet, which asks its servers.
#include <fmt/format.h>

#include <algorithm>

#include "cli/wallet/backend/wallet_backend.hpp"
#include "cli/wallet/club/wallet_server.hpp"
#include "cli/wallet/light/light_driver.hpp"
#include "core/base/hex.hpp"
#include "core/ledger/address.hpp"
#include "core/text/shell_word.hpp"
#include "node/rpc/json/wallet_json.hpp"
#include "node/wallet/random_key.hpp"
#include "system/wall_clock.hpp"
#include "wallet/books/order_ids.hpp"
#include "wallet/books/payment_advice.hpp"
#include "wallet/light/link_epoch.hpp"

namespace bezant::cli {

namespace {

using system::time_of_day;

/// Moves the servers that the wallet's owner added ahead of those learned from signers' notices.
void prefer_owners(std::vector<std::string>& urls, const light::LightWallet& wallet) {
    std::ranges::stable_partition(urls, [&](const std::string& url) {
        return std::ranges::find(wallet.stored().servers, url, &light::KnownServer::url)->source ==
               light::KnownServer::Source::owner;
    });
}

/// Returns a link to join the wallet's network. It names one of the owner's servers if there is
/// any, and among equals prefers a synced one, which has lately told its tip and all payments.
light::Link invitation_of(const light::LightWallet& wallet) {
    std::vector<std::string> urls = wallet.source().synced_servers(time_of_day());
    for (const light::KnownServer& server : wallet.stored().servers) urls.push_back(server.url);
    // The server's web page can read a voucher's key from the link, so the server must be trusted.
    prefer_owners(urls, wallet);
    return wallet.source().invitation(urls.empty() ? "" : urls.front());
}

/// Returns the servers to ask for a club's books, in order; at least one. A server cannot invent a
/// payment, but it can omit one, and it learns the addresses. So the owner's servers come first,
/// and one that was caught omitting a payment is not asked while another is synced.
std::vector<std::string> servers_for_books(const light::LightWallet& wallet) {
    std::vector<std::string> urls = wallet.source().synced_servers(time_of_day());
    for (const light::Problem& problem : wallet.source().problems(time_of_day())) {
        if (problem.kind == light::ProblemKind::leaves_out) std::erase(urls, problem.server);
    }
    prefer_owners(urls, wallet);
    if (urls.empty()) urls.push_back(invitation_of(wallet).server);
    return urls;
}

class ServerBackend final : public WalletBackend {
public:
    ServerBackend(std::unique_ptr<LightDriver> driver, bool is_json)
        : driver_(std::move(driver)), wallet_(driver_->wallet()), is_json_(is_json) {}

    Result<BlockHash> genesis() override { return rules().genesis_hash; }

    std::optional<Currency> currency() override { return rules().currency; }

    Result<ChainFacts> chain() override {
        const light::Checkpoint& tip = wallet_.stored().chain.tip();
        return ChainFacts{{tip.height(), tip.hash}, rules().is_signed()};
    }

    std::optional<rpc::PaymentProgress> payment(const TransactionId& id) override {
        return wallet_.books()
            .item_of(wallet_.books().graph().find(id))
            .transform(rpc::progress_of);
    }

    void fetch_news(std::chrono::steady_clock::time_point end) override {
        wallet_.source().wake();
        if (driver_->sync(LightDriver::Offers::send, end)) driver_->warn();
    }

    Result<rpc::Balances> balances() override {
        std::vector<std::string> warnings;
        for (const light::Problem& each : wallet_.source().problems(time_of_day()))
            if (is_json_) warnings.push_back(each.text);
        return rpc::balances_of(wallet_.books(), std::move(warnings));
    }

    Result<std::vector<ListedPayment>> history(const HistoryQuery& query) override {
        const WalletBooks& books = wallet_.books();
        std::vector<ListedPayment> page;
        const PaymentFacts* const after = query.after ? books.graph().find(*query.after) : nullptr;
        books.visit_history(after, [&](const PaymentFacts* payment) {
            if (page.size() == query.count) return false;
            const std::int64_t time = books.item_of(payment).value().time;
            if (time >= query.since.value_or(0) && time <= query.until.value_or(UINT32_MAX))
                page.push_back(rpc::listed_payment(*payment, books, wallet_.keyring(),
                                                   wallet_.stored().records));
            return true;
        });
        return page;
    }

    Result<std::vector<ListedRequest>> requests() override {
        return rpc::listed_requests(decider().requests(), invitation_of(wallet_),
                                    rules().address_prefix);
    }

    std::size_t coin_count() override { return wallet_.books().free_coins().size(); }

    Result<void> check_complete(std::string_view consequence) override {
        driver_->warn();
        return driver_->check_up_to_date(consequence);
    }

    Result<WalletStatement> statement() override {
        wallet_.source().wake();
        auto known = driver_->sync();
        if (known) known = check_complete("so payments may be missing");
        if (!known) return unexpected{known.error()};
        return wallet_statement(wallet_.books(), wallet_.keyring(), wallet_.stored().records);
    }

    Result<json::value> printed_statement() override {
        const auto rows = statement();
        if (!rows) return unexpected{rows.error()};
        return json::value(statement_json(*rows, rules().address_prefix));
    }

    Result<RunFacts> run_facts() override {
        const std::optional<light::Finality>& finality = wallet_.stored().finality;
        return RunFacts{.now = time_of_day(),
                        .has_undone_blocks = finality && finality->epochs.is_forced_from({}),
                        .has_signed_blocks = finality.has_value(),
                        .requests_left = decider().requests_left(),
                        .gap_limit = wallet_.keyring().gap_limit(),
                        .currency = rules().currency};
    }

    Result<bool> owns(const std::string& address) override {
        const auto read = address_named(address);
        if (!read) return unexpected{read.error()};
        return wallet_.keyring().path_of(read->owner).has_value();
    }

    Result<light::Link> invitation() override { return invitation_of(wallet_); }

    std::string epoch_warning(const light::Fingerprint& epoch) override {
        const auto warning =
            light::epoch_warning({.server = {}, .epoch = epoch}, wallet_, time_of_day());
        return warning ? light::terminal_text(*warning) : "";
    }

    Result<std::int64_t> rescan() override {
        wallet_.source().rescan();
        auto done = driver_->refresh();
        if (done) done = check_synced("and its next command reads the rest");
        if (!done) return unexpected{done.error()};
        return wallet_.source().progress().scanned.value;
    }

    // With a currency, this is the wallet's first address with a new topic. If no server is synced,
    // it still returns an address, with a warning that it may have been used.
    Result<std::string> new_address(const std::string& label) override {
        ChangeSet changes;
        Address address = decider().address_for(new_topic(time_of_day(), node::key_or_random({})));
        if (!rules().currency) {
            const auto path = decider().next_address(UserWallet::AddressUse::any);
            if (!path) return unexpected{input_error(std::string{to_text(path.error())})};
            address = {public_key_hash(wallet_.keyring().public_key(*path))};
            changes.issued = *path;
        }
        if (!label.empty())
            changes.records = wallet_.stored().records.changes_for(address.key(), {label});
        wallet_.apply(std::move(changes));
        if (auto saved = driver_->save(); !saved) return unexpected{saved.error()};
        if (const auto synced = driver_->check_synced("so this address may have been used");
            !synced)
            print_warning(synced.error().what);
        return address_of(address, rules().address_prefix);
    }

    Result<ListedRequest> request(const RequestTerms& terms) override {
        // Sync before each further request: during a long list the servers' last answers may grow
        // too old, and the derived keys may run out.
        auto ready = std::exchange(has_requested_, true) ? driver_->refresh() : Result<void>{};
        if (!ready) return unexpected{ready.error()};
        // With a currency, a request has its own topic and uses up no address, so needs no server.
        if (auto synced = check_synced("so it cannot know which addresses were paid");
            !synced && !rules().currency)
            return unexpected{synced.error()};
        if (driver_->has_secret() && decider().needs_keys_to_request()) {
            fmt::print(stderr, "the wallet derives more addresses with its password\n");
            if (auto unlocked = unlock(); !unlocked) return unexpected{unlocked.error()};
        }
        RequestTerms with_key = terms;
        with_key.key = node::key_or_random(terms.key);
        const auto made = wallet_.request(with_key, time_of_day());
        if (!made) return unexpected{made.error()};
        if (auto saved = driver_->save(); !saved) return unexpected{saved.error()};
        return rpc::listed_request(*made, invitation_of(wallet_), rules().address_prefix);
    }

    Result<void> withdraw(const std::string& address) override {
        const auto read = address_named(address);
        if (!read) return unexpected{read.error()};
        auto changes = decider().withdraw(*read);
        if (!changes) return unexpected{changes.error()};
        wallet_.apply(*std::move(changes));
        return driver_->save();
    }

    Result<std::vector<rpc::ListedPayee>> payees() override {
        return rpc::listed_payees(wallet_.stored().records, wallet_.keyring(),
                                  rules().address_prefix, true);
    }

    Result<void> set_entry(const std::string& address, const AddressEntry& entry) override {
        const auto read = address_named(address);
        if (!read) return unexpected{read.error()};
        if (auto plain = light::check_note(entry.name); !plain) return plain;
        wallet_.apply({.records = wallet_.stored().records.changes_for(read->owner, entry)});
        return driver_->save();
    }

    Result<ClubIdentity> identity() override {
        return ClubIdentity{rules().genesis_hash, rules().genesis.transactions.front(),
                            rules().address_prefix,
                            public_key_hash(lasting_key_of(wallet_.keyring()))};
    }

    Result<FetchedPayments> payments_of(std::span<const PublicKeyHash> owners,
                                        const BlockName& after, const BlockName& last) override {
        if (book_servers_.empty()) book_servers_ = servers_for_books(wallet_);
        for (;;) {
            auto fetched = WalletServer{book_servers_.front(), rules().genesis_hash}.payments_of(
                owners, after, last);
            if (!fetched) book_servers_.erase(book_servers_.begin());
            if (fetched || book_servers_.empty()) return fetched;
        }
    }

    std::string file() override { return driver_->path(); }
    bool is_unlocked() override { return wallet_.keyring().is_unlocked(); }

    Result<void> comment(const TransactionId& id, const std::string& text) override {
        if (auto plain = light::check_note(text); !plain) return plain;
        if (wallet_.books().graph().find(id) == nullptr)
            return unexpected{
                input_error("the wallet has no payment of this id", "copy it from the history")};
        wallet_.apply({.records = {.labels = {{{LabelKind::payment, id.bytes}, text}}}});
        return driver_->save();
    }

    // Opening the wallet asked the servers about the payment, but did not resubmit it. If one
    // claims to have it, it is now submitted to the others, because that server may be lying. The
    // payment is kept if no server is synced, or if it is confirmed or still on its way to a block.
    Result<void> abandon(const TransactionId& id) override {
        if (wallet_.source().is_delivered(id)) {
            wallet_.source().wake();
            if (auto synced = driver_->sync(); !synced) return synced;
        }
        if (auto synced = check_synced("so the payment is kept"); !synced) return synced;
        if (auto given_up = wallet_.abandon(id, time_of_day()); !given_up) return given_up;
        return driver_->save();
    }

    Result<rpc::QuotedPayment> prepare(const PaymentFlags& flags, const Payee& payee) override {
        const auto order = order_of(flags, payee);
        if (!order) return unexpected{order.error()};
        const UserWallet now = decider();
        const auto plan = now.quote(*order);
        if (!plan) return refusal_of(plan.error(), *order);
        const auto payment = wallet_.apply(now.prepare(*order));
        if (!payment) return refusal_of(payment.error(), *order);
        if (auto saved = driver_->save(); !saved) return unexpected{saved.error()};
        driver_->warn();
        return rpc::QuotedPayment{plan->paid, plan->fee, keys::to_hex_text(*payment)};
    }

    Result<void> submit(const Transaction& payment, const std::function<void()>& report) override {
        auto kept = wallet_.submit(payment, time_of_day());
        if (kept) return deliver(transaction_id(payment), report);
        auto synced = check_synced("and does not know the coins of this payment");
        return synced ? kept : synced;
    }

    Result<void> unlock() override { return driver_->unlock(); }

    Result<SecretBytes<64>> seed() override { return driver_->unlock_for_seed(); }

    // If the key or the request was paid before, nothing is signed: the earlier payment is reported
    // and delivered again. A random key stands in for a missing one; an error names it for a retry.
    Result<void> send(const PaymentFlags& flags, const Payee& payee, const std::string& key,
                      const PaymentReport& report) override {
        if (auto plain = light::check_note(payee.note); !plain) {
            plain.error().where = "--note";
            return unexpected{as_kind(ErrorKind::usage, plain.error())};
        }
        auto order = order_of(flags, payee);
        if (!order) return unexpected{order.error()};
        order->idempotency_key = node::key_or_random(key);
        order->label = payee.note;
        const auto before = decider().made_before(*order);
        if (!before) return refusal_of(before.error(), *order);
        if (!*before) {
            const auto plan = decider().quote(*order);
            if (!plan) return refusal_of(plan.error(), *order);
            say_aside("paying " + cost_text(plan->paid, plan->fee, payee, rules().currency) + '\n');
        }
        const auto receipt = *before ? **before : pay(*order);
        if (!receipt) return unexpected{receipt.error()};
        const MadePayment paid{.txid = receipt->payment,
                               .amount = receipt->paid,
                               .fee = receipt->fee,
                               .repeated = before->has_value()};
        return deliver(paid.txid, [&] { report(paid); }, order->idempotency_key);
    }

    Result<TransactionId> send_many(std::span<const Payout> payouts, const FeeFlags& fee,
                                    const std::string& key, const std::string& run) override {
        if (auto unlocked = unlock(); !unlocked) return unexpected{unlocked.error()};
        SendOrder order = order_for(payouts, rules().address_prefix);
        order.fee = fee_order_of(fee);
        order.idempotency_key = key;
        order.run = run;
        const auto receipt = pay(order);
        if (!receipt) return unexpected{receipt.error()};
        if (auto sent = deliver(receipt->payment, [] {}); !sent) return unexpected{sent.error()};
        return receipt->payment;
    }

    // It plans once to fail before asking for the password, and again because unlocking syncs.
    Result<void> pay_itself(const OwnPayment& own, const PaymentReport& report) override {
        const SendOrder order{.outputs = {}, .fee = fee_order_of(own.fee)};
        const auto plan = [&] {
            if (own.pending)
                return decider().planner().bump(*own.pending, order.fee, wallet_.keyring());
            return decider().planner().merge(own.largest_coin.value_or(Amount{UINT64_MAX}),
                                             order.fee);
        };
        if (const auto trial = plan(); !trial) return refusal_of(trial.error(), order);
        if (auto unlocked = unlock(); !unlocked) return unlocked;
        const auto receipt = wallet_.apply(decider().sign(plan()));
        if (!receipt) return refusal_of(receipt.error(), order);
        const MadePayment paid = rpc::payment_to_itself(
            *receipt, order.fee, wallet_.stored().payments.at(receipt->payment).transaction);
        return deliver(paid.txid, [&] { report(paid); });
    }

private:
    [[nodiscard]] const Parameters& rules() const { return wallet_.stored().parameters; }
    /// Returns the wallet's decision logic, valid until the wallet changes or asks its servers.
    [[nodiscard]] UserWallet decider() const { return wallet_.at(time_of_day()); }

    /// Prints the wallet's problems, and fails if no server has told it all payments.
    Result<void> check_synced(std::string_view consequence) {
        driver_->warn();
        return driver_->check_synced(consequence);
    }

    [[nodiscard]] Result<Address> address_named(const std::string& text) const {
        const auto address = address_on(rules(), text);
        if (address) return *address;
        return unexpected{input_error(address.error().text, "copy the whole address")};
    }

    /// Returns the fee rate and limit of the flags; by default the servers' advice and 0.1 BZT.
    [[nodiscard]] FeeOrder fee_order_of(const FeeFlags& flags) const {
        const std::uint64_t advised = wallet_.source().fee_rate(time_of_day()).value_or(0);
        return {.units_per_byte = flags.fee_rate ? *flags.fee_rate : advised,
                .fee_max = amount_from_text(flags.max_fee).value_or(keys::fee_max_default)};
    }

    [[nodiscard]] Result<SendOrder> order_of(const PaymentFlags& flags, const Payee& payee) const {
        const auto address = address_named(payee.address);
        if (!address) return unexpected{address.error()};
        const auto amount = amount_from_text(payee.amount);
        const auto meaning =
            flags.fee_included ? keys::AmountMeaning::spent : keys::AmountMeaning::paid;
        return SendOrder{.outputs = {{amount.value_or(Amount{}), address->owner}},
                         .fee = fee_order_of(flags.fee),
                         .meaning = amount ? meaning : keys::AmountMeaning::all,
                         .requested = payee.requested,
                         .purposes = {{address->topic}}};
    }

    /// Explains why an order was refused. If no server is synced, the error says that instead,
    /// unless the idempotency key was used for another order, which no server can change.
    unexpected<Error> refusal_of(SendError why, const SendOrder& order) {
        if (auto synced = check_synced("so nothing was paid");
            !synced && why != SendError::key_of_another)
            return unexpected{synced.error()};
        return unexpected{explain_refusal(why, order, decider(), FrontEnd::terminal,
                                          "--wallet " + shell_word(driver_->path()))};
    }

    /// Unlocks and signs. The payment is neither saved nor sent until `deliver`.
    Result<Receipt> pay(const SendOrder& order) {
        if (auto unlocked = unlock(); !unlocked) return unexpected{unlocked.error()};
        const auto receipt = wallet_.pay(order, time_of_day());
        if (!receipt) return refusal_of(receipt.error(), order);
        return *receipt;
    }

    /// Saves a payment to disk, calls `report`, and only then submits it to the servers. It fails
    /// unless one of them has it in its mempool or a block. A failure does not undo a saved
    /// payment, which later commands submit again. The error names the idempotency `key`, if any.
    Result<void> deliver(const TransactionId& payment, const std::function<void()>& report,
                         const std::string& key = {}) {
        const std::string repeating =
            key.empty() ? "" : ". To repeat this command safely, " + key_advice(key);
        auto done = driver_->save();
        if (done) report();
        std::fflush(stdout);
        if (done) done = driver_->sync();
        if (!done) {
            done.error().advice = "the payment may have been made" + repeating;
            return done;
        }
        driver_->warn();
        if (wallet_.source().is_delivered(payment)) return {};
        const bool is_refused =
            std::ranges::count(wallet_.source().problems(time_of_day()),
                               light::ProblemKind::refuses_payment, &light::Problem::kind) > 0;
        const Error failure = environment_error(
            "no server has said that it took the payment",
            fmt::format("the wallet keeps it, and offers it again whenever it asks its servers, so "
                        "do not pay again. To abandon it: bezant wallet abandon {} --wallet {}{}",
                        to_hex_reversed(payment.view()), shell_word(driver_->path()), repeating));
        return unexpected{is_refused ? as_kind(ErrorKind::check, failure) : failure};
    }

    std::unique_ptr<LightDriver> driver_;
    light::LightWallet& wallet_;
    bool is_json_;
    bool has_requested_ = false;
    std::vector<std::string> book_servers_;  ///< the servers still to try for the club's books
};

}  // namespace

Result<Backend> server_backend(const WalletLocation& location, WalletUse use) {
    auto driver =
        LightDriver::open({location.wallet, location.servers, location.password_file,
                           location.node.wait, location.node.data, location.link},
                          only_reads(use) ? LightDriver::Use::look : LightDriver::Use::change);
    if (!driver) return unexpected{driver.error()};
    if (use == WalletUse::pay && !(*driver)->has_secret())
        return unexpected{watch_only_error(location.wallet + " is")};
    if (use != WalletUse::rescan) {
        const auto done = (*driver)->refresh(
            use == WalletUse::abandon ? LightDriver::Offers::withhold : LightDriver::Offers::send);
        if (!done) return unexpected{done.error()};
    }
    return std::make_unique<ServerBackend>(*std::move(driver), location.is_json);
}

}  // namespace bezant::cli
