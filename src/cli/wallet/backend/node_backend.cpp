// SPDX-License-Identifier: Apache-2.0
// The backend for the wallet of a running node.
#include <fmt/format.h>

#include <chrono>

#include "cli/client/node_answer.hpp"
#include "cli/client/secret_input.hpp"
#include "cli/wallet/backend/node_answers.hpp"
#include "cli/wallet/backend/wallet_backend.hpp"
#include "core/base/hex.hpp"
#include "core/ledger/codec.hpp"
#include "node/wallet/random_key.hpp"
#include "system/wall_clock.hpp"

namespace bezant::cli {

namespace {

/// The arguments of a method, each in the form NAME=VALUE.
using Arguments = std::vector<std::string>;

/// Quotes a text, so that the node takes it as a string whatever it looks like.
std::string text_argument(std::string_view name, const std::string& text) {
    return fmt::format("{}={}", name, json_text(json::value(text)));
}

Arguments arguments_of(const FeeFlags& flags) {
    Arguments arguments;
    if (flags.fee_rate) arguments.push_back(fmt::format("fee_rate={}", *flags.fee_rate));
    if (!flags.max_fee.empty()) arguments.push_back("max_fee=" + flags.max_fee);
    return arguments;
}

Arguments arguments_of(const PaymentFlags& flags, const Payee& payee) {
    Arguments arguments = arguments_of(flags.fee);
    arguments.insert(arguments.end(),
                     {"address=" + payee.address, "amount=" + payee.amount,
                      fmt::format("subtractfeefromamount={}", flags.fee_included)});
    if (payee.requested > Amount{}) arguments.push_back("requested=" + to_text(payee.requested));
    return arguments;
}

Result<PaymentCost> cost_in(const json::value& answer, std::string_view method) {
    const auto amount = amount_in(answer, "amount");
    const auto fee = amount_in(answer, "fee");
    if (!amount || !fee) return not_understood(method);
    return PaymentCost{.amount = *amount, .fee = *fee};
}

Result<void> report_payment(const json::value& answer, std::string_view method,
                            const PaymentReport& report) {
    const auto cost = cost_in(answer, method);
    const auto id = fixed_from_hex_reversed<TransactionId>(text_in(answer, "txid"));
    if (!cost || !id) return not_understood(method);
    report({.id = *id,
            .cost = *cost,
            .is_repeated = member_of(answer, "repeated") == json::value(true),
            .fee_rate = static_cast<std::uint64_t>(count_in(answer, "fee_rate")),
            .coins = static_cast<std::size_t>(count_in(answer, "coins"))});
    return {};
}

std::optional<Currency> currency_in(const json::value& wallet_info) {
    if (text_in(wallet_info, "unit").empty()) return std::nullopt;
    return Currency{text_in(wallet_info, "title"), text_in(wallet_info, "unit")};
}

class NodeBackend final : public WalletBackend {
public:
    NodeBackend(rpc::HttpClient node, WalletLocation location)
        : node_(std::move(node)), location_(std::move(location)) {}

    Result<BlockHash> genesis() override {
        const auto answer = call(node_, "getblockhash", Arguments{"0"});
        if (!answer) return unexpected{answer.error()};
        if (const auto hash = fixed_from_hex_reversed<BlockHash>(*answer)) return *hash;
        return not_understood("getblockhash");
    }

    std::optional<Currency> currency() override { return currency_in(wallet_info()); }

    bool is_signed() override {
        return !member_of(ask("getblockchaininfo").value_or(json::value()), "signers").is_null();
    }

    std::optional<HistoryItem> payment(const TransactionId& id) override {
        return state_in(ask("gettransaction", {text_argument("txid", to_hex_reversed(id.view()))})
                            .value_or(json::value()));
    }

    void fetch_news(std::chrono::steady_clock::time_point /*end*/) override {}

    Result<ListedBalance> balances() override { return one_of("getbalances", {}, balance_in); }

    Result<std::vector<ListedPayment>> history(const HistoryQuery& query) override {
        Arguments arguments{fmt::format("count={}", query.count)};
        if (query.after) arguments.push_back("after=" + to_hex_reversed(query.after->view()));
        if (query.since) arguments.push_back(fmt::format("since={}", *query.since));
        if (query.until) arguments.push_back(fmt::format("until={}", *query.until));
        return list_of("listtransactions", arguments, payment_in);
    }

    Result<std::vector<ListedRequest>> requests() override {
        return list_of("listrequests", {}, request_in);
    }

    std::size_t coin_count() override {
        return items_of(ask("listunspent", {"minconf=1"}).value_or(json::value())).size();
    }

    Result<void> check_complete(std::string_view /*consequence*/) override { return {}; }

    Result<json::value> printed_statement() override { return ask("getstatement"); }

    Result<WalletStatement> statement() override {
        const auto answer = printed_statement();
        if (!answer) return unexpected{answer.error()};
        if (auto rows = statement_from_json(*answer)) return *std::move(rows);
        return not_understood("getstatement");
    }

    Result<RunFacts> run_facts() override {
        const auto state = ask("getwalletinfo");
        if (!state) return unexpected{state.error()};
        const auto chain = ask("getblockchaininfo");
        if (!chain) return unexpected{chain.error()};
        RunFacts facts{.now = from_unix_seconds(count_in(*state, "time")),
                       .has_signed_blocks = !member_of(*chain, "signers").is_null(),
                       .gap_limit = static_cast<std::uint32_t>(count_in(*state, "gap_limit")),
                       .currency = currency_in(*state)};
        facts.has_undone_blocks = member_of(*state, "undone_blocks") == json::value(true);
        facts.requests_left = static_cast<std::uint32_t>(count_in(*state, "requests_left"));
        return facts;
    }

    Result<bool> owns(const std::string& address) override {
        const auto about = ask("getaddressinfo", {text_argument("address", address)});
        if (!about) return unexpected{about.error()};
        return member_of(*about, "ismine") == json::value(true);
    }

    Result<light::Link> invitation() override {
        const auto answer = ask("getinvitation");
        if (!answer) return unexpected{answer.error()};
        if (auto link = light::link_from_text(text_in(*answer, "invitation"))) return link;
        return not_understood("getinvitation");
    }

    std::string epoch_warning(const light::Fingerprint& epoch) override {
        if (epoch.empty()) return {};
        const auto answer = call(node_, "checklink", Arguments{"#epoch=" + epoch});
        return answer ? text_in(json_or_null(*answer), "warning")
                      : "the node has not checked the link's signers: " + answer.error().what;
    }

    Result<std::int64_t> rescan() override {
        const auto answer = ask("rescanblockchain");
        if (!answer) return unexpected{answer.error()};
        return count_in(*answer, "stop_height");
    }

    Result<std::string> new_address(const std::string& label) override {
        return call(node_, "getnewaddress", Arguments{label});
    }

    Result<ListedRequest> request(const RequestTerms& terms) override {
        Arguments arguments{text_argument("note", terms.note),
                            fmt::format("standing={}", terms.is_standing)};
        if (terms.amount > Amount{}) arguments.push_back("amount=" + to_text(terms.amount));
        for (const auto& [name, text] :
             {std::pair{"key", terms.key}, {"run", terms.run}, {"member", terms.member}})
            if (!text.empty()) arguments.push_back(text_argument(name, text));
        return one_of("createrequest", arguments, request_in);
    }

    Result<void> withdraw(const std::string& address) override {
        return order("withdrawrequest", {address});
    }

    Result<std::map<PublicKeyHash, AddressEntry>> payees() override {
        const auto list = ask("listpayees", {"marked=true"});
        if (!list && list.error().kind == ErrorKind::usage) {
            return unexpected{usage_error("the node runs an earlier release than this command",
                                          "upgrade the node, and restart it")};
        }
        if (!list) return unexpected{list.error()};
        std::map<PublicKeyHash, AddressEntry> entries;
        for (const json::value& each : items_of(*list)) {
            const std::string address = text_in(each, "address");
            const auto owner = owner_of_address(address, prefix_of_address(address));
            const auto mark = address_mark_from_text(text_in(each, "mark"));
            if (!owner || !mark) return not_understood("listpayees");
            entries.emplace(*owner, AddressEntry{text_in(each, "label"), *mark});
        }
        return entries;
    }

    Result<void> set_entry(const std::string& address, const AddressEntry& entry) override {
        if (entry.mark != AddressMark::none)
            return order("markaddress", {address, std::string{to_text(entry.mark)}});
        return order("setlabel", {address, json_text(json::value(entry.name))});
    }

    Result<light::BlockName> known_block_from(Height height) override {
        const auto chain = ask("getblockchaininfo");
        if (!chain) return unexpected{chain.error()};
        height = std::min(height, Height{static_cast<std::uint32_t>(count_in(*chain, "blocks"))});
        const auto answer = call(node_, "getblockhash", Arguments{std::to_string(height.value)});
        if (!answer) return unexpected{answer.error()};
        if (const auto hash = fixed_from_hex_reversed<BlockHash>(*answer))
            return light::BlockName{height, *hash};
        return not_understood("getblockhash");
    }

    Result<ClubIdentity> identity() override {
        const auto hash = genesis();
        const auto first = hash ? block(*hash) : unexpected{hash.error()};
        if (!first) return unexpected{first.error()};
        const std::string own = text_in(wallet_info(), "lasting_address");
        const auto owner = owner_of_address(own, prefix_of_address(own));
        if (!owner) return not_understood("getwalletinfo");
        return ClubIdentity{*hash, first->transactions.front(), std::string{prefix_of_address(own)},
                            *owner};
    }

    // The node is the user's own, so its blocks need no proofs. It needs no index either.
    Result<FetchedPayments> payments_of(std::span<const PublicKeyHash> /*owners*/,
                                        const BlockName& after, const BlockName& last) override {
        FetchedPayments fetched{.has_all_owners = true};
        BlockName at = last;
        for (; at.height > after.height; --at.height.value) {
            auto read = block(at.hash);
            if (!read) return unexpected{read.error()};
            for (auto i = static_cast<std::uint32_t>(read->transactions.size()); i > 1; --i)
                fetched.payments.push_back(chain_payment(std::move(read->transactions[i - 1]),
                                                         at.height, i - 1, read->header.time));
            at.hash = read->header.previous;
        }
        std::ranges::reverse(fetched.payments);
        fetched.is_other_chain = at != after;
        return fetched;
    }

    std::string file() override {
        if (!location_.wallet.empty()) return location_.wallet;
        const std::string path = text_in(wallet_info(), "file");
        const auto read = node::read_wallet_file(path);
        const bool is_same =
            read && !read->keys.front().keys.empty() &&
            read->genesis == genesis().value_or(BlockHash{}) &&
            address_of(public_key_hash(read->keys.front().keys.front()),
                       prefix_of_address(text_in(wallet_info(), "lasting_address"))) ==
                text_in(wallet_info(), "lasting_address");
        return is_same ? path : "";
    }

    bool is_unlocked() override {
        return !passwords_.empty() ||
               count_in(ask("getwalletinfo").value_or(json::value()), "unlocked_until") != 0;
    }

    Result<void> comment(const TransactionId& id, const std::string& text) override {
        return order("setcomment", {to_hex_reversed(id.view()), json_text(json::value(text))});
    }

    Result<void> abandon(const TransactionId& id) override {
        return order("abandontransaction", {to_hex_reversed(id.view())});
    }

    Result<std::pair<keys::UnsignedPayment, PaymentCost>> prepare(const PaymentFlags& flags,
                                                                  const Payee& payee) override {
        const auto answer = ask("preparepayment", arguments_of(flags, payee));
        if (!answer) return unexpected{answer.error()};
        const auto cost = cost_in(*answer, "preparepayment");
        auto payment = keys::unsigned_payment_from_text(text_in(*answer, "payment"));
        if (!cost || !payment) return not_understood("preparepayment");
        return std::pair{*std::move(payment), *cost};
    }

    Result<void> submit(const Transaction& payment, const std::function<void()>& report) override {
        auto sent = order("sendrawtransaction", {to_hex(encoded(payment))});
        if (sent) report();
        return sent;
    }

    Result<void> unlock() override {
        if (!passwords_.empty()) return {};
        const auto state = ask("getwalletinfo");
        if (!state) return unexpected{state.error()};
        if (member_of(*state, "private_keys_enabled") != json::value(true))
            return unexpected{watch_only_error("the node has")};
        if (member_of(*state, "unlocked_until") != json::value(0)) return {};
        auto passwords = passwords_from(location_.password_file);
        if (!passwords) return unexpected{passwords.error()};
        passwords_ = *std::move(passwords);
        return {};
    }

    Result<SecretBytes<64>> seed() override {
        const std::string path = file();
        if (path.empty())
            return unexpected{
                usage_error("this command needs the wallet's file", "add --wallet FILE")};
        const auto read = node::read_wallet_file(path);
        if (!read) return unexpected{read.error()};
        if (!read->secret) return unexpected{watch_only_error(path + " is")};
        const auto secret = secret_of(*read, location_.password_file, &passwords_);
        if (!secret) return unexpected{secret.error()};
        return secret->seed();
    }

    Result<void> send(const PaymentFlags& flags, const Payee& payee, const std::string& key,
                      const PaymentReport& report) override {
        Arguments arguments = arguments_of(flags, payee);
        const auto quote = ask("quotepayment", arguments);
        const auto cost = quote ? cost_in(*quote, "quotepayment") : unexpected{quote.error()};
        if (cost) say_aside("paying " + cost_text(*cost, payee, currency()) + '\n');
        // A repeated payment may have been made already, and have left no money to quote for.
        if (!cost && payee.requested == Amount{} && key.empty()) return unexpected{cost.error()};
        if (auto unlocked = unlock(); !unlocked) return unlocked;
        const std::string used_key = node::key_or_random(key);
        arguments.insert(arguments.end(), {"idempotency_key=" + used_key, "verbose=true",
                                           text_argument("comment", payee.note)});
        auto answer = pay("sendtoaddress", std::move(arguments));
        if (!answer && answer.error().kind == ErrorKind::environment)
            answer.error().advice =
                "the payment may have been made. To repeat it safely, add --idempotency-key " +
                used_key;
        if (!answer) return unexpected{answer.error()};
        const json::value made = json_or_null(*answer);
        if (auto read = report_payment(made, "sendtoaddress", report); !read) return read;
        if (member_of(made, "stuck") != json::value(true)) return {};
        return unexpected{check_error(
            "the payment is neither confirmed nor in the node's mempool",
            fmt::format("abandon it with 'bezant wallet abandon {}', and repeat this command",
                        text_in(made, "txid")))};
    }

    Result<TransactionId> send_many(std::span<const Payout> payouts, const FeeFlags& fee,
                                    const std::string& key, const std::string& run) override {
        using enum light::Link::Kind;
        json::array links;
        json::array ids;
        json::array vouchers;
        for (const Payout& each : payouts) {
            links.emplace_back(
                to_text(light::Link{.server = {},
                                    .address = each.address,
                                    .amount = each.amount,
                                    .note = each.note,
                                    .kind = each.is_single_request ? once : unknown}));
            if (each.id) ids.emplace_back(to_hex(each.id->view()));
            vouchers.emplace_back(each.voucher_name);
        }
        Arguments arguments = arguments_of(fee);
        arguments.push_back("links=" + json_text(links));
        arguments.push_back(ids.empty() ? "idempotency_key=" + key : "ids=" + json_text(ids));
        if (std::ranges::any_of(payouts,
                                [](const Payout& each) { return !each.voucher_name.empty(); }))
            arguments.push_back("vouchers=" + json_text(vouchers));
        if (!run.empty()) arguments.push_back(text_argument("run", run));
        if (auto unlocked = unlock(); !unlocked) return unexpected{unlocked.error()};
        const auto answer = pay("sendlinks", std::move(arguments));
        if (!answer) return unexpected{answer.error()};
        if (const auto id = fixed_from_hex_reversed<TransactionId>(*answer)) return *id;
        return not_understood("sendlinks");
    }

    Result<void> bump(const TransactionId& id, const FeeFlags& fee,
                      const PaymentReport& report) override {
        Arguments arguments = arguments_of(fee);
        arguments.push_back("txid=" + to_hex_reversed(id.view()));
        return pay_itself("bumppayment", std::move(arguments), report);
    }

    Result<void> merge(std::optional<Amount> largest, const FeeFlags& fee,
                       const PaymentReport& report) override {
        Arguments arguments = arguments_of(fee);
        if (largest) arguments.push_back("max_amount=" + to_text(*largest));
        return pay_itself("mergecoins", std::move(arguments), report);
    }

private:
    Result<json::value> ask(std::string_view method, const Arguments& arguments = {}) {
        const auto answer = call_named(node_, method, arguments);
        if (!answer) return unexpected{answer.error()};
        return json_or_null(*answer);
    }

    const json::value& wallet_info() {
        if (!wallet_info_) wallet_info_ = ask("getwalletinfo").value_or(json::value());
        return *wallet_info_;
    }

    template <class Item>
    Result<Item> one_of(std::string_view method, const Arguments& arguments,
                        std::optional<Item> (*read)(const json::value&)) {
        const auto answer = ask(method, arguments);
        if (!answer) return unexpected{answer.error()};
        if (auto item = read(*answer)) return *std::move(item);
        return not_understood(method);
    }

    template <class Item>
    Result<std::vector<Item>> list_of(std::string_view method, const Arguments& arguments,
                                      std::optional<Item> (*read)(const json::value&)) {
        const auto answer = ask(method, arguments);
        if (!answer) return unexpected{answer.error()};
        std::vector<Item> items;
        for (const json::value& each : items_of(*answer)) {
            auto item = read(each);
            if (!item) return not_understood(method);
            items.push_back(*std::move(item));
        }
        return items;
    }

    Result<Block> block(const BlockHash& hash) {
        const auto answer = call(node_, "getblock", Arguments{to_hex_reversed(hash.view()), "0"});
        if (!answer) return unexpected{answer.error()};
        if (auto read = block_from_bytes(from_hex(*answer).value_or(Bytes{})))
            return *std::move(read);
        return not_understood("getblock");
    }

    /// Calls a method with arguments in their order, and ignores its result.
    Result<void> order(std::string_view method, const std::vector<std::string>& words) {
        const auto answer = call(node_, method, words);
        if (!answer) return unexpected{answer.error()};
        return {};
    }

    /// Calls a method with each password in turn, while the node refuses. The node unlocks the
    /// wallet for this payment only, even if other callers lock or unlock it at the same time.
    Result<std::string> pay(std::string_view method, Arguments arguments) {
        if (passwords_.empty()) return call_named(node_, method, arguments);
        Result<std::string> answer;
        for (const SecretBuffer& password : passwords_) {
            std::string& word = arguments.emplace_back("passphrase=").append(as_text(password));
            answer = call_named(node_, method, arguments);
            wipe({reinterpret_cast<Byte*>(word.data()), word.size()});
            arguments.pop_back();
            if (answer || answer.error().kind == ErrorKind::environment) break;
        }
        return answer;
    }

    Result<void> pay_itself(std::string_view method, Arguments arguments,
                            const PaymentReport& report) {
        if (auto unlocked = unlock(); !unlocked) return unlocked;
        const auto answer = pay(method, std::move(arguments));
        if (!answer) return unexpected{answer.error()};
        return report_payment(json_or_null(*answer), method, report);
    }

    rpc::HttpClient node_;
    WalletLocation location_;
    std::optional<json::value> wallet_info_;  ///< as it was at the first question
    std::vector<SecretBuffer> passwords_;     ///< the readings of the password; none if unlocked
};

}  // namespace

Backend node_backend(rpc::HttpClient node, const WalletLocation& location) {
    return std::make_unique<NodeBackend>(std::move(node), location);
}

}  // namespace bezant::cli
