// SPDX-License-Identifier: Apache-2.0
// Requests for money.
#include "node/rpc/index_lookup.hpp"
#include "node/rpc/json/wallet_json.hpp"
#include "node/rpc/methods/groups.hpp"
#include "node/rpc/methods/wallet_lookup.hpp"

namespace bezant::rpc {

namespace {

/// Returns the node's invitation or, if it serves no wallets, a link without a server.
light::Link own_invitation(const Call& call) {
    const BlockHash& genesis = call.node.archive().parameters().genesis_hash;
    const SignedChain* const chain = call.node.participant().signed_chain();
    const light::Link bare =
        chain == nullptr ? light::Link{.server = {}, .network = light::fingerprint_of(genesis)}
                         : light::invitation_to({}, genesis, chain->epochs());
    if (call.wallets == nullptr) return light::Link{bare};
    return light::link_from_text(call.wallets->invitations().front()).value_or(bare);
}

boost::asio::awaitable<Answer> create_request(const Call& call) {
    const RequestTerms terms{.amount = call.arguments.has(0) ? call.arguments.amount(0) : Amount{},
                             .note = call.arguments.text(1),
                             .is_standing = call.arguments.flag(2),
                             .may_repeat_last = call.arguments.flag(3),
                             .key = call.arguments.text(4),
                             .run = call.arguments.text(5),
                             .member = call.arguments.text(6)};
    if (!terms.key.empty() && !call.node.archive().parameters().currency)
        co_return fail(ErrorCode::invalid_parameter,
                       "parameter 'key' needs a network with a unit of its own");
    if (const auto plain = light::check_note(terms.note); !plain)
        co_return fail(ErrorCode::invalid_parameter, "parameter 'note': " + to_text(plain.error()));
    if (!light::check_note(terms.run) || !light::check_note(terms.member))
        co_return fail(ErrorCode::invalid_parameter,
                       "parameters 'run' and 'member' are each one short line");
    const auto wallet = co_await awaited_wallet(call);
    if (!wallet) co_return unexpected{wallet.error()};
    if (has_unread_blocks((*wallet)->state())) co_return unexpected{not_up_to_date(**wallet)};
    const auto made = (*wallet)->request(terms);
    if (!made) co_return fail(ErrorCode::wallet_error, to_text(made.error()));
    if (!(*wallet)->knows_its_addresses() && !made->address().has_topic())
        warn_unless_synced(call, **wallet, "another device may have used this address");
    co_return message_json(listed_request(*made, own_invitation(call),
                                          call.node.archive().parameters().address_prefix));
}

Answer withdraw_request(const Call& call) {
    const auto wallet = wallet_of(call);
    if (!wallet) return unexpected{wallet.error()};
    const auto address = address_named(call.node, call.arguments.text(0));
    if (!address) return unexpected{address.error()};
    const auto done = (*wallet)->withdraw(*address);
    if (!done) return fail(ErrorCode::wallet_error, to_text(done.error()));
    return json::value(nullptr);
}

Answer list_requests(const Call& call) {
    const auto wallet = wallet_to_show(call);
    if (!wallet) return unexpected{wallet.error()};
    return message_json(listed_requests((*wallet)->decider().requests(), own_invitation(call),
                                        call.node.archive().parameters().address_prefix));
}

}  // namespace

std::vector<Method> wallet_request_methods() {
    using enum ParameterType;
    return {
        {"createrequest",
         "Wallet",
         "Makes a request for money, with an address of its own",
         {{"amount", amount, "amount in BZT; without it, the payer chooses", "null"},
          {"note", text,
           "what it is for, in one line of at most 200 bytes; it becomes the label of the address",
           "\"\""},
          {"standing", boolean, "whether it is to be paid many times", "false"},
          {"repeat_last", boolean,
           "whether to return the last request if that has these terms, and nobody has paid it",
           "false"},
          {"key", text,
           "on a [network with a unit](node-reference.md#a-clubs-own-money): the same text gives "
           "the same request, on each "
           "device of the wallet",
           "\"\""},
          {"run", text, "for dues: the name of their run", "\"\""},
          {"member", text, "for dues: the name of the member who is to pay", "\"\""}},
         "The request, as listrequests lists it.",
         {no_wallet,
          {ErrorCode::invalid_parameter, "the note is too long, or has control characters"},
          {ErrorCode::wallet_error,
           "the node lacks blocks, no address is left, or the wallet cannot be written"}},
         "20 'dues of Mia'",
         create_request},
        {"listrequests",
         "Wallet",
         "Lists the wallet's requests for money, newest first",
         {},
         "A list of objects: `address`, `link`, `kind` (`once` or `standing`), `amount` (BZT, or "
         "null), `note`, `time`, [`state`](wallet-reference.md#requests) (`open`, `paid_in_part`, "
         "`paid`, `paid_more_than_once` or `withdrawn`), `received` and `waiting` (BZT with and "
         "without a "
         "weighed confirmation), `txids`, and `run` and `member` if it has them.",
         {no_wallet},
         "",
         list_requests},
        {"withdrawrequest",
         "Wallet",
         "Withdraws a request for money. A payer who has its link can still pay it",
         {{"address", text, "the address of the request"}},
         "Null.",
         {no_wallet,
          {ErrorCode::invalid_address_or_key, "`address` is not an address of this network"},
          {ErrorCode::wallet_error, "the wallet has no such request, or the request is paid"}},
         "ADDRESS",
         withdraw_request}};
}

}  // namespace bezant::rpc
