// SPDX-License-Identifier: Apache-2.0
// The wallet's addresses, and what they received.
#include <fmt/format.h>

#include <boost/json.hpp>
#include <cstdint>
#include <map>
#include <ranges>

#include <iterator>
#include <set>
#include "node/rpc/index_lookup.hpp"
#include "node/rpc/json/ledger_json.hpp"
#include "node/rpc/json/wallet_json.hpp"
#include "node/rpc/methods/groups.hpp"
#include "node/rpc/methods/wallet_entries.hpp"
#include "node/rpc/methods/wallet_lookup.hpp"
#include "wallet/books/wallet_meaning.hpp"

namespace bezant::rpc {

namespace {

using boost::asio::awaitable;

constexpr std::string_view address_kind = "bech32m";

/// Hands out an address, with the first argument as its label.
Answer new_address(const Call& call, node::NodeWallet& wallet, UserWallet::AddressUse use) {
    const auto address = wallet.issue_address(use);
    if (!address) return fail(ErrorCode::wallet_keypool_ran_out, to_text(address.error()));
    const Answer kept = keep_label(wallet, subject_of(wallet, *address), call.arguments.text(0));
    return kept ? json::value(shown_address(call, *address)) : kept;
}

awaitable<Answer> get_label_address(const Call& call) {
    if (call.arguments.text(0).empty())
        co_return fail(ErrorCode::wallet_invalid_label_name,
                       "parameter 'label': got an empty string");
    const auto wallet = co_await awaited_wallet(call);
    if (!wallet) co_return unexpected{wallet.error()};
    if (const auto known = (*wallet)->address_with(call.arguments.text(0)))
        co_return json::value(shown_address(call, *known));
    if (!(*wallet)->knows_its_addresses()) co_return unexpected{not_up_to_date(**wallet)};
    co_return new_address(call, **wallet, UserWallet::AddressUse::one_payer);
}

awaitable<Answer> get_new_address(const Call& call) {
    const auto wallet = co_await awaited_wallet(call);
    if (!wallet) co_return unexpected{wallet.error()};
    if (call.arguments.has(1) && call.arguments.text(1) != address_kind) {
        co_return fail(
            ErrorCode::invalid_address_or_key,
            fmt::format("parameter 'address_type': there are only addresses of the type {}",
                        address_kind));
    }
    if (has_unread_blocks((*wallet)->state())) co_return unexpected{not_up_to_date(**wallet)};
    if (!(*wallet)->knows_its_addresses())
        warn_unless_synced(call, **wallet,
                           "a restored wallet may hand out an address that was paid before");
    co_return new_address(call, **wallet, UserWallet::AddressUse::any);
}

Answer set_label(const Call& call) {
    const auto wallet = wallet_of(call);
    if (!wallet) return unexpected{wallet.error()};
    const auto address = address_named(call.node, call.arguments.text(0));
    if (!address) return unexpected{address.error()};
    if (address->has_topic() && !(*wallet)->keyring().path_of(address->owner))
        return fail(ErrorCode::invalid_address_or_key,
                    "a payee's label belongs to her lasting address, " +
                        shown_address(call, {address->owner}));
    return keep_label(**wallet, subject_of(**wallet, *address), call.arguments.text(1));
}

Answer mark_address(const Call& call) {
    const auto wallet = wallet_of(call);
    if (!wallet) return unexpected{wallet.error()};
    const auto address = address_named(call.node, call.arguments.text(0));
    if (!address) return unexpected{address.error()};
    const auto mark = address_mark_from_text(call.arguments.text(1)).value_or(AddressMark::none);
    const bool is_own = (*wallet)->keyring().path_of(address->owner).has_value();
    if (mark == AddressMark::none || (mark == AddressMark::redeems) != is_own ||
        address->has_topic())
        return fail(ErrorCode::invalid_parameter,
                    "parameter 'mark': this address can have no such mark");
    const auto kept = (*wallet)->set_entry(address->owner, {.mark = mark});
    if (kept) return json::value(nullptr);
    return fail(ErrorCode::wallet_error, to_text(kept.error()));
}

Answer get_addresses_by_label(const Call& call) {
    const auto wallet = wallet_of(call);
    if (!wallet) return unexpected{wallet.error()};
    const std::string wanted = call.arguments.text(0);
    json::object addresses;
    for (const auto& [subject, label] : (*wallet)->records().labels) {
        if (subject.first != LabelKind::address || label != wanted) continue;
        const Address address = address_of_record({subject.second}, (*wallet)->keyring());
        addresses[shown_address(call, address)] = json::object{
            {"purpose", (*wallet)->keyring().path_of(address.owner) ? "receive" : "send"}};
    }
    if (!addresses.empty()) return addresses;
    return fail(ErrorCode::wallet_invalid_label_name, "no address has this label");
}

Answer list_payees(const Call& call) {
    const auto wallet = wallet_of(call);
    if (!wallet) return unexpected{wallet.error()};
    return message_json(listed_payees((*wallet)->records(), (*wallet)->keyring(),
                                      call.node.archive().parameters().address_prefix,
                                      call.arguments.flag(0)));
}

Answer get_address_info(const Call& call) {
    const auto wallet = wallet_of(call);
    if (!wallet) return unexpected{wallet.error()};
    const auto address = address_named(call.node, call.arguments.text(0));
    if (!address) return unexpected{address.error()};
    const keys::Keyring& keyring = (*wallet)->keyring();
    const auto path = keyring.path_of(address->owner);
    json::object object{{"address", shown_address(call, *address)},
                        {"owner", to_hex(address->owner.view())},
                        {"ismine", path.has_value()},
                        {"solvable", path.has_value()},
                        {"iswatchonly", false},
                        {"isscript", false},
                        {"iswitness", false}};
    if (path) {
        object["pubkey"] = to_hex(keyring.public_key(*path).view());
        object["ischange"] = path->branch == keys::KeyBranch::change;
        object["hdkeypath"] = to_text(keyring.account(), *path);
    }
    const std::string label = label_of(**wallet, *address);
    object["labels"] = label.empty() ? json::array{} : json::array(1, json::value(label));
    return object;
}

Answer get_received_by_address(const Call& call) {
    const auto wallet = wallet_to_show(call);
    if (!wallet) return unexpected{wallet.error()};
    const auto address = address_named(call.node, call.arguments.text(0));
    if (!address) return unexpected{address.error()};
    if (!(*wallet)->keyring().path_of(address->owner))
        return fail(ErrorCode::wallet_error, "this address does not belong to the wallet");
    return in_json((*wallet)->books().received_by(
        *address, wanted_confirmations(call, **wallet, 1, 3), call.arguments.flag(2)));
}

/// What an address has received.
struct Income {
    Amount amount{};
    std::uint32_t confirmations = 0;        ///< of the newest payment
    std::vector<TransactionId> payments{};  ///< newest first
};

/// Returns the income of each address that has one, by the arguments of listreceivedbyaddress.
std::map<Address, Income> incomes_of(const Call& call, const node::NodeWallet& wallet) {
    std::map<Address, Income> incomes;
    const std::uint32_t least = wanted_confirmations(call, wallet, 0, 5);
    wallet.books().visit_history(nullptr, [&](const PaymentFacts* payment) {
        const HistoryItem item = *wallet.books().item_of(payment);
        if (!wallet.books().counts(payment) || item.confirmations < least ||
            (is_immature(call, item) && !call.arguments.flag(4)))
            return true;
        for (std::size_t i = 0; i < payment->transaction.outputs.size(); ++i) {
            const auto address = wallet.books().income_at(payment, i);
            if (!address) continue;
            Income& income =
                incomes.try_emplace(*address, Income{.confirmations = item.confirmations})
                    .first->second;
            add(income.amount, payment->transaction.outputs[i].amount);
            if (income.payments.empty() || income.payments.back() != payment->id)
                income.payments.push_back(payment->id);
        }
        return true;
    });
    return incomes;
}

/// Returns the receiving addresses with an income and, `with_empty`, those that were handed out.
/// Those with a topic come last, and are known only by their income or their
/// label.
std::vector<Address> listed_addresses(const node::NodeWallet& wallet,
                                      const std::map<Address, Income>& incomes, bool with_empty) {
    const keys::BranchKeys& receiving = wallet.keyring().keys().front();
    std::vector<Address> listed;
    for (std::uint32_t i = 0; i < receiving.keys.size(); ++i) {
        const Address address{public_key_hash(receiving.keys[i])};
        if (incomes.contains(address) ||
            (with_empty && i < std::max(receiving.issued, receiving.used)))
            listed.push_back(address);
    }
    std::set<Address> further;
    for (const auto& [address, income] : incomes) further.insert(address);
    for (const auto& [subject, label] : wallet.records().labels)
        if (with_empty && subject.first == LabelKind::address)
            further.insert(address_of_record({subject.second}, wallet.keyring()));
    std::ranges::copy_if(further, std::back_inserter(listed), &Address::has_topic);
    return listed;
}

Answer list_received_by_address(const Call& call) {
    const auto wallet = wallet_to_show(call);
    if (!wallet) return unexpected{wallet.error()};
    std::optional<Address> only;
    if (call.arguments.has(3) && !call.arguments.text(3).empty()) {
        const auto address = address_named(call.node, call.arguments.text(3));
        if (!address) return unexpected{address.error()};
        only = *address;
    }
    std::map<Address, Income> incomes = incomes_of(call, **wallet);
    json::array list;
    for (const Address& address : listed_addresses(**wallet, incomes, call.arguments.flag(1))) {
        if (only.value_or(address) != address) continue;
        const Income& income = incomes[address];
        json::array ids;
        for (const TransactionId& id : std::views::reverse(income.payments))
            ids.emplace_back(shown_hash(id));
        list.emplace_back(json::object{{"address", shown_address(call, address)},
                                       {"amount", in_json(income.amount)},
                                       {"confirmations", income.confirmations},
                                       {"label", label_of(**wallet, address)},
                                       {"txids", std::move(ids)}});
    }
    return list;
}

constexpr Parameter counted_confirmations{"minconf", ParameterType::number,
                                          "lowest number of confirmations of the payments that "
                                          "count; with 0, those in the mempool count, too",
                                          "1"};
constexpr Parameter counts_immature{"include_immature_coinbase", ParameterType::boolean,
                                    "whether coinbases count that cannot be spent yet", "false"};

constexpr ErrorCase no_new_address{
    ErrorCode::wallet_keypool_ran_out,
    "the [gap limit](wallet-reference.md#addresses) is reached, no key is left, "
    "or the wallet's file or database cannot be written"};
constexpr ErrorCase no_address{ErrorCode::invalid_address_or_key,
                               "`address` is not an address of this network"};

Method mark_address_method() {
    return {"markaddress",
            "Wallet",
            "Records what a club's commands have learnt about an address",
            {{"address", ParameterType::text, "the address, without a topic"},
             {"mark", ParameterType::text,
              "for a payee `replaced`, `used_voucher` or `two_vouchers`, which replaces the label "
              "until setlabel; for an address of the wallet `redeems`, if vouchers are redeemed to "
              "it"}},
            "Null.",
            {no_wallet,
             no_address,
             {ErrorCode::invalid_parameter, "the address can have no such mark"}},
            "ADDRESS replaced",
            mark_address};
}

}  // namespace

std::vector<Method> wallet_address_methods() {
    using enum ParameterType;
    constexpr std::string_view group = "Wallet";
    return {
        {"getaddressinfo",
         group,
         "Returns what the wallet knows of an address",
         {{"address", text, "the address"}},
         "An object: `address`, `owner` (hash of the public key), `ismine` and `solvable` (whether "
         "it belongs to the wallet), `iswatchonly`, `isscript` and `iswitness` (always false), "
         "`labels` (a list with its label, if it has one), and for an address of the wallet "
         "`pubkey`, `ischange` (whether "
         "it is for change of own payments) and `hdkeypath` (the path of its key).",
         {no_wallet, no_address},
         "tbzt1qlmyyr3tjn5fypl76yarwu7ncc9htu0dj3k9ctnrs206fl3uk4cxst33p28",
         get_address_info},
        {"getnewaddress",
         group,
         "Returns a new address of the wallet, to receive a payment",
         {{"label", text, "a note to keep with the address, such as the number of an order",
           "\"\""},
          {"address_type", text, "only `bech32m`", "null"}},
         "The address. The call waits, fails or warns unless the wallet is [up to "
         "date](wallet-reference.md#is-it-up-to-date).",
         {no_wallet,
          no_new_address,
          {ErrorCode::wallet_error, "the node is catching up"},
          {ErrorCode::invalid_address_or_key, "there are no addresses of this type"}},
         "",
         get_new_address},
        {"getreceivedbyaddress",
         group,
         "Returns how much an address of the wallet received in all, spent or not",
         {{"address", text, "the address"},
          counted_confirmations,
          counts_immature,
          weighs_confirmations},
         "An amount in BZT.",
         {no_wallet,
          no_address,
          {ErrorCode::wallet_error, "the address does not belong to the wallet"}},
         "tbzt1qlmyyr3tjn5fypl76yarwu7ncc9htu0dj3k9ctnrs206fl3uk4cxst33p28",
         get_received_by_address},
        {"listpayees",
         group,
         "Lists the addresses of others that have a label, such as the members of a club",
         {{"marked", boolean, "whether to list those with a mark, too; see markaddress", "false"}},
         "A list of objects: `address`, `label`, and with `marked` also `mark`, which may be "
         "`none`.",
         {no_wallet},
         "",
         list_payees},
    };
}

std::vector<Method> wallet_label_methods() {
    using enum ParameterType;
    constexpr std::string_view group = "Wallet";
    return {
        {"getaddressesbylabel",
         group,
         "Returns the addresses that have a label",
         {{"label", text, "the label"}},
         "An object with a member for each address. Its `purpose` is `receive` for an address of "
         "the wallet, otherwise `send`.",
         {no_wallet, {ErrorCode::wallet_invalid_label_name, "no address has this label"}},
         "'order 17'",
         get_addresses_by_label},
        {"getlabeladdress",
         group,
         "Returns the wallet's address that has a label, or else hands out a new one with it. So "
         "an order has one address, however often a shop asks",
         {{"label", text, "the label, such as the number of an order"}},
         "The address. A new one was not paid in any block.",
         {no_wallet,
          no_new_address,
          {ErrorCode::wallet_invalid_label_name, "the label is empty"},
          {ErrorCode::wallet_error,
           "the wallet is not [up to date](wallet-reference.md#is-it-up-to-date), so it cannot "
           "know which "
           "addresses were paid"}},
         "'order 17'",
         get_label_address},
        {"listreceivedbyaddress",
         group,
         "Lists what the addresses of the wallet received, in the order in which they were handed "
         "out",
         {counted_confirmations,
          {"include_empty", boolean,
           "whether to list addresses that were handed out and received nothing", "false"},
          without_effect("include_watchonly", boolean, "false"),
          {"address_filter", text, "the only address to list", "null"},
          counts_immature,
          weighs_confirmations},
         "A list of objects: `address`, `amount` (BZT), `confirmations` (of the newest payment "
         "that counts), `label`, `txids`. Keys for change are left out.",
         {no_wallet,
          {ErrorCode::invalid_address_or_key,
           "`address_filter` is not an address of this network"}},
         "0 true",
         list_received_by_address},
        mark_address_method(),
        {"setlabel",
         group,
         "Keeps a label with an address, of the wallet or of a payee",
         {{"address", text, "the address"},
          {"label", text, "the text, which replaces an earlier one"}},
         "Null.",
         {no_wallet, no_address},
         "ADDRESS 'order 17'",
         set_label},
    };
}

}  // namespace bezant::rpc
