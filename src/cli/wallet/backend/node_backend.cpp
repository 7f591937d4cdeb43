// SPDX-License-Identifier: Apache-2.0
// The backend for the wallet of a running node.
#include <fmt/format.h>

#include <chrono>

#include "cli/client/node_answer.hpp"
#include "cli/client/secret_input.hpp"
#include "cli/wallet/backend/wallet_backend.hpp"
#include "core/base/hex.hpp"
#include "core/ledger/codec.hpp"
#include "core/text/message_reader.hpp"
#include "node/wallet/random_key.hpp"

namespace bezant::cli {

namespace {

json::object arguments_of(const FeeFlags& flags, json::object arguments) {
    if (flags.fee_rate) arguments["fee_rate"] = *flags.fee_rate;
    if (!flags.max_fee.empty()) arguments["max_fee"] = flags.max_fee;
    return arguments;
}

json::object arguments_of(const PaymentFlags& flags, const Payee& payee) {
    json::object arguments{{"address", payee.address},
                           {"amount", payee.amount},
                           {"subtractfeefromamount", flags.fee_included}};
    if (payee.requested > Amount{}) arguments["requested"] = in_json(payee.requested);
    return arguments_of(flags.fee, std::move(arguments));
}

/// Parses the JSON result of an RPC method into a `Reply`, or passes its error on.
template <class Reply>
Result<Reply> reply_in(const Result<json::value>& answer, std::string_view method) {
    if (!answer) return unexpected{answer.error()};
    if constexpr (std::is_void_v<Reply>) {
        return {};
    } else {
        Reply reply{};
        if (Misfit misfit; !read_message(*answer, reply, misfit)) return not_understood(method);
        return reply;
    }
}

std::optional<Currency> currency_in(const rpc::WalletInfo& info) {
    if (!info.unit) return std::nullopt;
    return Currency{info.title.value_or(""), *info.unit};
}

class NodeBackend final : public WalletBackend {
public:
    NodeBackend(rpc::HttpClient node, WalletLocation location)
        : node_(std::move(node)), location_(std::move(location)) {}

    Result<BlockHash> genesis() override {
        const auto answer = ask<std::string>("getblockhash", {{"height", 0}});
        if (!answer) return unexpected{answer.error()};
        if (const auto hash = fixed_from_hex_reversed<BlockHash>(*answer)) return *hash;
        return not_understood("getblockhash");
    }

    std::optional<Currency> currency() override { return currency_in(wallet_info()); }

    Result<ChainFacts> chain() override {
        const auto info = ask_json("getblockchaininfo");
        if (!info) return unexpected{info.error()};
        const auto hash = fixed_from_hex_reversed<BlockHash>(text_in(*info, "bestblockhash"));
        Height height{};
        if (Misfit misfit; !hash || !read_message(member_of(*info, "blocks"), height.value, misfit))
            return not_understood("getblockchaininfo");
        return ChainFacts{{height, *hash}, !member_of(*info, "signers").is_null()};
    }

    std::optional<rpc::PaymentProgress> payment(const TransactionId& id) override {
        const auto progress =
            ask<rpc::PaymentProgress>("gettransaction", {{"txid", message_json(id)}});
        return progress ? std::optional{*progress} : std::nullopt;
    }

    void fetch_news(std::chrono::steady_clock::time_point /*end*/) override {}

    Result<rpc::Balances> balances() override { return ask<rpc::Balances>("getbalances"); }

    Result<std::vector<ListedPayment>> history(const HistoryQuery& query) override {
        return ask<std::vector<ListedPayment>>("listtransactions", message_json(query).as_object());
    }

    Result<std::vector<ListedRequest>> requests() override {
        return ask<std::vector<ListedRequest>>("listrequests");
    }

    std::size_t coin_count() override {
        return items_of(ask_json("listunspent", {{"minconf", 1}}).value_or(json::value())).size();
    }

    Result<void> check_complete(std::string_view /*consequence*/) override { return {}; }

    Result<json::value> printed_statement() override { return ask_json("getstatement"); }

    Result<WalletStatement> statement() override {
        const auto answer = printed_statement();
        if (!answer) return unexpected{answer.error()};
        if (auto rows = statement_from_json(*answer)) return *std::move(rows);
        return not_understood("getstatement");
    }

    Result<RunFacts> run_facts() override {
        const auto info = ask<rpc::WalletInfo>("getwalletinfo");
        const auto blocks = info ? chain() : unexpected{info.error()};
        if (!blocks) return unexpected{blocks.error()};
        return RunFacts{.now = from_unix_seconds(info->time),
                        .has_undone_blocks = info->undone_blocks,
                        .has_signed_blocks = blocks->is_signed,
                        .requests_left = info->requests_left,
                        .gap_limit = info->gap_limit,
                        .currency = currency_in(*info)};
    }

    Result<bool> owns(const std::string& address) override {
        return ask_member<bool>("ismine", "getaddressinfo", {{"address", address}});
    }

    Result<light::Link> invitation() override {
        return ask_member<light::Link>("invitation", "getinvitation");
    }

    std::string epoch_warning(const light::Fingerprint& epoch) override {
        if (epoch.empty()) return {};
        const auto warning =
            ask_member<std::string>("warning", "checklink", {{"link", "#epoch=" + epoch}});
        return warning ? *warning
                       : "the node has not checked the link's signers: " + warning.error().what;
    }

    Result<std::int64_t> rescan() override {
        return ask_member<std::int64_t>("stop_height", "rescanblockchain");
    }

    Result<std::string> new_address(const std::string& label) override {
        return ask<std::string>("getnewaddress", {{"label", label}});
    }

    Result<ListedRequest> request(const RequestTerms& terms) override {
        return ask<ListedRequest>(
            "createrequest", {{"amount", terms.amount > Amount{} ? in_json(terms.amount) : nullptr},
                              {"note", terms.note},
                              {"standing", terms.is_standing},
                              {"key", terms.key},
                              {"run", terms.run},
                              {"member", terms.member}});
    }

    Result<void> withdraw(const std::string& address) override {
        return ask<void>("withdrawrequest", {{"address", address}});
    }

    Result<std::vector<rpc::ListedPayee>> payees() override {
        auto list = ask<std::vector<rpc::ListedPayee>>("listpayees", {{"marked", true}});
        if (list || list.error().kind != ErrorKind::usage) return list;
        return unexpected{usage_error("the node runs an earlier release than this command",
                                      "upgrade the node, and restart it")};
    }

    Result<void> set_entry(const std::string& address, const AddressEntry& entry) override {
        if (entry.mark != AddressMark::none)
            return ask<void>("markaddress", {{"address", address}, {"mark", to_text(entry.mark)}});
        return ask<void>("setlabel", {{"address", address}, {"label", entry.name}});
    }

    Result<ClubIdentity> identity() override {
        const auto hash = genesis();
        const auto first = hash ? block(*hash) : unexpected{hash.error()};
        if (!first) return unexpected{first.error()};
        const std::string own = wallet_info().lasting_address.value_or("");
        const auto owner = owner_of_address(own, prefix_of_address(own));
        if (!owner) return not_understood("getwalletinfo");
        return ClubIdentity{*hash, first->transactions.front(), prefix_of_address(own), *owner};
    }

    // Reads whole blocks, from `last` back to `after`, so it returns the payments of all owners and
    // needs no address index. The node is the user's own, so its blocks need no proofs.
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

    // The node may run on another machine, so its path counts only if the same wallet is there.
    std::string file() override {
        if (!location_.wallet.empty()) return location_.wallet;
        const std::string path = wallet_info().file.value_or("");
        const std::string own = wallet_info().lasting_address.value_or("");
        const auto read = node::read_wallet_file(path);
        const bool is_same = read && !read->keys.front().keys.empty() &&
                             read->genesis == genesis().value_or(BlockHash{}) &&
                             address_of(public_key_hash(read->keys.front().keys.front()),
                                        prefix_of_address(own)) == own;
        return is_same ? path : "";
    }

    bool is_unlocked() override {
        return !passwords_.empty() ||
               ask_member<std::int64_t>("unlocked_until", "getwalletinfo").value_or(0) != 0;
    }

    Result<void> comment(const TransactionId& id, const std::string& text) override {
        return ask<void>("setcomment", {{"txid", message_json(id)}, {"comment", text}});
    }

    Result<void> abandon(const TransactionId& id) override {
        return ask<void>("abandontransaction", {{"txid", message_json(id)}});
    }

    Result<rpc::QuotedPayment> prepare(const PaymentFlags& flags, const Payee& payee) override {
        return ask<rpc::QuotedPayment>("preparepayment", arguments_of(flags, payee));
    }

    Result<void> submit(const Transaction& payment, const std::function<void()>& report) override {
        auto sent = ask<void>("sendrawtransaction", {{"hexstring", to_hex(encoded(payment))}});
        if (sent) report();
        return sent;
    }

    Result<void> unlock() override {
        if (!passwords_.empty()) return {};
        const auto info = ask<rpc::WalletInfo>("getwalletinfo");
        if (!info) return unexpected{info.error()};
        if (!info->private_keys_enabled) return unexpected{watch_only_error("the node has")};
        if (info->unlocked_until != 0) return {};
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
        json::object arguments = arguments_of(flags, payee);
        const auto cost = ask<rpc::QuotedPayment>("quotepayment", arguments);
        if (cost)
            say_aside("paying " + cost_text(cost->amount, cost->fee, payee, currency()) + '\n');
        // With a key or a request this may be a repeat, whose first payment left too little money
        // for a quote. Then go on, so that the node can return that payment.
        if (!cost && payee.requested == Amount{} && key.empty()) return unexpected{cost.error()};
        if (auto unlocked = unlock(); !unlocked) return unlocked;
        // Even without a key from the user the payment gets one, so that it can be retried safely.
        const std::string used_key = node::key_or_random(key);
        // Nodes have stored a key that is a JSON string, such as "a", without its quotes. Strip
        // them here too, or a repeat would not match the stored key and would pay again.
        const json::value unquoted = json_or_null(used_key);
        arguments["idempotency_key"] = unquoted.is_string() ? unquoted : json::value(used_key);
        arguments["comment"] = payee.note;
        arguments["verbose"] = true;
        auto made = pay<MadePayment>("sendtoaddress", std::move(arguments));
        if (!made && made.error().kind == ErrorKind::environment)
            made.error().advice =
                "the payment may have been made. To repeat it safely, " + key_advice(used_key);
        if (!made) return unexpected{made.error()};
        report(*made);
        if (!made->stuck.value_or(false)) return {};
        return unexpected{check_error(
            "the payment is neither confirmed nor in the node's mempool",
            fmt::format("abandon it with 'bezant wallet abandon {}', and repeat this command",
                        to_hex_reversed(made->txid.view())))};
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
        json::object arguments = arguments_of(fee, {{"links", links}});
        if (ids.empty()) arguments["idempotency_key"] = key;
        if (!ids.empty()) arguments["ids"] = ids;
        if (std::ranges::any_of(payouts,
                                [](const Payout& each) { return !each.voucher_name.empty(); }))
            arguments["vouchers"] = vouchers;
        if (!run.empty()) arguments["run"] = run;
        if (auto unlocked = unlock(); !unlocked) return unexpected{unlocked.error()};
        return pay<TransactionId>("sendlinks", std::move(arguments));
    }

    Result<void> pay_itself(const OwnPayment& own, const PaymentReport& report) override {
        json::object arguments = arguments_of(own.fee, {});
        if (own.pending) arguments["txid"] = message_json(*own.pending);
        if (own.largest_coin) arguments["max_amount"] = in_json(*own.largest_coin);
        if (auto unlocked = unlock(); !unlocked) return unlocked;
        const auto made =
            pay<MadePayment>(own.pending ? "bumppayment" : "mergecoins", std::move(arguments));
        if (!made) return unexpected{made.error()};
        report(*made);
        return {};
    }

private:
    Result<json::value> ask_json(std::string_view method, json::object arguments = {}) {
        if (lost_info_) return unexpected{*lost_info_};
        return call_json(node_, method, std::move(arguments));
    }

    template <class Reply>
    Result<Reply> ask(std::string_view method, json::object arguments = {}) {
        return reply_in<Reply>(ask_json(method, std::move(arguments)), method);
    }

    /// Returns one member of a method's result.
    template <class Reply>
    Result<Reply> ask_member(std::string_view name, std::string_view method,
                             json::object arguments = {}) {
        const auto answer = ask_json(method, std::move(arguments));
        if (!answer) return unexpected{answer.error()};
        return reply_in<Reply>(member_of(*answer, name), method);
    }

    const rpc::WalletInfo& wallet_info() {
        if (!wallet_info_) {
            const auto info = ask<rpc::WalletInfo>("getwalletinfo");
            if (!info && info.error().kind == ErrorKind::environment) lost_info_ = info.error();
            wallet_info_ = info.value_or(rpc::WalletInfo{});
        }
        return *wallet_info_;
    }

    Result<Block> block(const BlockHash& hash) {
        const auto answer = ask<std::string>(
            "getblock", {{"blockhash", to_hex_reversed(hash.view())}, {"verbosity", 0}});
        if (!answer) return unexpected{answer.error()};
        if (auto read = block_from_bytes(from_hex(*answer).value_or(Bytes{})))
            return *std::move(read);
        return not_understood("getblock");
    }

    /// Calls a method that pays, with each of `passwords_` in turn until the node accepts one. It
    /// stops after a lost answer, because the payment may have been made. The password unlocks the
    /// wallet for this payment only, even if other callers lock or unlock it at the same time.
    template <class Reply>
    Result<Reply> pay(std::string_view method, json::object arguments) {
        if (passwords_.empty()) return ask<Reply>(method, std::move(arguments));
        Result<json::value> answer;
        for (const SecretBuffer& password : passwords_) {
            json::string& text = arguments["passphrase"].emplace_string().assign(as_text(password));
            answer = ask_json(method, arguments);
            wipe({reinterpret_cast<Byte*>(text.data()), text.size()});
            if (answer || answer.error().kind == ErrorKind::environment) break;
        }
        return reply_in<Reply>(answer, method);
    }

    rpc::HttpClient node_;
    WalletLocation location_;
    std::optional<rpc::WalletInfo> wallet_info_;  ///< caches the first answer to `wallet_info()`
    /// Is set if `wallet_info()` got no answer. Every later call then fails: `currency()` has
    /// returned nothing, so the command may be treating a club's money as BZT.
    std::optional<Error> lost_info_;
    std::vector<SecretBuffer> passwords_;  ///< the password, in each encoding to try
};

}  // namespace

Backend node_backend(rpc::HttpClient node, const WalletLocation& location) {
    return std::make_unique<NodeBackend>(std::move(node), location);
}

}  // namespace bezant::cli
