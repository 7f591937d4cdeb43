// SPDX-License-Identifier: Apache-2.0
// Methods of signed networks.
#include <fmt/format.h>

#include <algorithm>

#include "core/ledger/address.hpp"
#include "node/machine_names.hpp"
#include "node/rpc/json/ledger_json.hpp"
#include "node/rpc/methods/groups.hpp"

namespace bezant::rpc {

namespace {

constexpr std::string_view signers_group = "Signers";
constexpr ErrorCase cannot_sign{ErrorCode::miscellaneous,
                                "the network is mined, or the node cannot do this now"};
constexpr std::size_t undone_listed_max = 1'000;

const SignedChain& signed_chain_of(const Call& call) {
    return *call.node.participant().signed_chain();
}

json::array changes_in_json(const SignedChain& chain) {
    json::array changes;
    for (const auto& [change, stamp] : chain.handovers().pending().entries()) {
        const auto safe = chain.handovers().check_safe(change);
        changes.push_back({{"signers", keys_in_json(change.next)},
                           {"awaited", keys_in_json(change.lacking())},
                           {"absent", keys_in_json(chain.presence().absent_of(change.next))},
                           {"advice", safe ? "" : to_text(safe.error())}});
    }
    return changes;
}

json::array machines_in_json(const SignedChain& chain) {
    json::array machines;
    for (const node::MachineFacts& each : node::all_machines(chain)) {
        json::object machine{{"id", machine_id_text(each.id)},
                             {"name", node::name_of(each)},
                             {"role", each.is_signers    ? "signer"
                                      : each.is_admitted ? "admitted"
                                                         : "follower"},
                             {"own", each.is_own},
                             {"connected", each.is_connected}};
        if (each.key) machine["key"] = to_hex(each.key->view());
        if (!each.address.empty()) machine["address"] = each.address;
        machines.push_back(std::move(machine));
    }
    return machines;
}

json::array servers_in_json(const SignedChain& chain) {
    constexpr std::array states{"works", "silent", "off"};
    json::array all;
    for (const MemberServer& server : chain.servers().judged()) {
        all.push_back(
            {{"url", server.notice.url},
             {"machine", machine_id_text(server.machine)},
             {"state", server.is_usable ? states.at(std::to_underlying(server.state)) : "unusable"},
             {"page", server.has_page}});
    }
    return all;
}

Answer get_signing_info(const Call& call) {
    const SignedChain& chain = signed_chain_of(call);
    const Epoch& epoch = chain.epochs().current();
    const node::NodeStatus status = call.node.status();
    const BlockName kept = chain.recovery().last_kept_by_force();
    json::object info{
        {"epoch", epoch_name(epoch.id)},
        {"epoch_id", to_hex(epoch.id.view())},
        {"blocks", call.node.participant().chain().height().value},
        {"peer_blocks", chain.peers().greatest_height().value},
        {"blocks_kept_by_force", kept.height.value},
        {"last_kept_by_force", to_hex_reversed(kept.hash.view())},
        {"later_blocks_proven", chain.recovery().has_proof_of_later_blocks()},
        {"disputed", status.is_disputed},
        {"signers", keys_in_json(epoch.signers)},
        {"quorum", quorum_of(epoch.signers.size())},
        {"rounds", chain.certified().has_rounds()},
        {"reachable", keys_in_json(chain.reachable())},
        {"may_fail", chain.failures_tolerated()},
        {"machines", machines_in_json(chain)},
        {"servers", servers_in_json(chain)},
        {"changes", changes_in_json(chain)},
        {"state", to_text(status.state)},
        {"stop", to_text(status.stop)},
        {"advice", status.advice},
        {"way_out", to_text(node::row_of(status.stall).way_out)},
        {"handovers_left", handovers_max - chain.epochs().handovers().size()},
        {"awaited", keys_in_json(chain.is_late(call.node.now()) ? chain.awaited() : Signers{})}};
    if (const auto key = chain.voter().key()) info["key"] = to_hex(key->view());
    if (const auto& proof = chain.certified().proof()) info["proof"] = to_hex(file_with(*proof));
    return info;
}

Answer give_order(const Call& call, const Result<void>& allowed, const SigningInput& order) {
    if (!allowed) return fail(ErrorCode::miscellaneous, to_text(allowed.error()));
    call.node.handle(order);
    return get_signing_info(call);
}

Answer change_signers(const Call& call) {
    const Bytes file = from_hex(call.arguments.text(0)).value_or(Bytes{});
    const auto change = content_in<SignerChange>(file);
    if (!change)
        return fail(ErrorCode::deserialization_error,
                    "this is no change of signers: " + to_text(change.error()));
    return give_order(call, signed_chain_of(call).handovers().check_change(*change),
                      {SigningInput::Kind::change, file});
}

Result<Signers, RpcError> signers_given(const Call& call) {
    Signers signers;
    for (const std::string& text : call.arguments.texts(0)) {
        const auto key = fixed_from_hex<PublicKey>(text);
        if (!key)
            return fail(ErrorCode::invalid_address_or_key,
                        "a signer's key has 64 hexadecimal digits");
        signers.push_back(*key);
    }
    return signers;
}

Answer approve_signers(const Call& call) {
    const auto signers = signers_given(call);
    if (!signers) return unexpected{signers.error()};
    const SignedChain& chain = signed_chain_of(call);
    if (call.arguments.text(1) != epoch_name(chain.epochs().current().id))
        return fail(ErrorCode::miscellaneous,
                    "this is not the present epoch; look again at who signs now");
    return give_order(call, chain.handovers().check_approve(*signers),
                      {SigningInput::Kind::approve, encoded(*signers)});
}

Answer force_handover(const Call& call) {
    const auto signers = signers_given(call);
    if (!signers) return unexpected{signers.error()};
    const SignedChain& chain = signed_chain_of(call);
    if (call.arguments.has(1) &&
        !chain.recovery().is_kept_by_force(call.arguments.hash<BlockHash>(1)))
        return fail(ErrorCode::miscellaneous,
                    "a handover would no longer keep that block, so nothing was changed; look "
                    "again at what would be undone");
    return give_order(call, chain.recovery().check_force(*signers),
                      {SigningInput::Kind::force, encoded(*signers)});
}

Answer resume_signing(const Call& call) {
    return give_order(call, signed_chain_of(call).recovery().check_resume(),
                      {SigningInput::Kind::resume});
}

Answer admit_machine(const Call& call) {
    const auto id = machine_id_from_text(call.arguments.text(0));
    if (!id)
        return fail(ErrorCode::invalid_address_or_key, "a machine's id has 16 hexadecimal digits");
    const bool is_admitted = call.arguments.flag(1);
    return give_order(call, signed_chain_of(call).machines().check_admit(*id, is_admitted),
                      SigningInput::of_machine(SigningInput::Kind::admit, *id, is_admitted));
}

json::array payments_above(const Call& call, Height kept) {
    const LocalChain& chain = call.node.participant().chain();
    const Archive& archive = call.node.archive();
    json::array payments;
    for (Height height = chain.height(); height > kept; --height.value) {
        const Block block = archive.assemble(chain.block_at(height));
        for (const Transaction& payment : std::span{block.transactions}.subspan(1)) {
            if (payments.size() == undone_listed_max) return payments;
            json::array outputs;
            for (const Output& output : payment.outputs) {
                if (output.amount == Amount{}) continue;
                outputs.push_back(
                    {{"address", address_of(output.owner, archive.parameters().address_prefix)},
                     {"amount", in_json(output.amount)}});
            }
            payments.push_back({{"txid", to_hex_reversed(transaction_id(payment).view())},
                                {"height", height.value},
                                {"outputs", std::move(outputs)}});
        }
    }
    return payments;
}

/// Completes the terms of a consent with what it undoes above a height. Gives the consent if the
/// argument at `tip_at` names the tip.
Answer offer_consent(const Call& call, const Consent& consent, Height kept, std::size_t tip_at,
                     json::object terms) {
    const BlockName tip = signed_chain_of(call).certified().tip();
    terms["tip"] = to_hex_reversed(tip.hash.view());
    terms["undone_blocks"] = tip.height.value - kept.value;
    terms["undone"] = payments_above(call, kept);
    if (!call.arguments.has(tip_at)) return terms;
    if (call.arguments.hash<BlockHash>(tip_at) != tip.hash)
        return fail(ErrorCode::miscellaneous,
                    "the chain has grown meanwhile; look again at what would be undone");
    call.node.handle(SigningInput{SigningInput::Kind::consent, file_with(consent)});
    return terms;
}

Answer accept_epoch(const Call& call) {
    const SignedChain& chain = signed_chain_of(call);
    const auto target = chain.peers().epochs_up_to(call.arguments.text(0));
    if (!target)
        return fail(
            ErrorCode::miscellaneous,
            "no peer has this epoch; check its name, and connect this node to a new signer");
    return offer_consent(call, {target->handovers()}, chain.certified().height_kept_by(*target), 1,
                         {{"known", chain.epochs().find(target->current().id) != nullptr},
                          {"signers", keys_in_json(target->current().signers)}});
}

Answer withdraw_handover(const Call& call) {
    const SignedChain& chain = signed_chain_of(call);
    const auto consent = chain.recovery().withdrawal();
    if (!consent)
        return fail(ErrorCode::miscellaneous,
                    "this node follows no forced handover, so there is nothing to return from");
    const Epochs& accepted = chain.certified().accepted_epochs();
    return offer_consent(
        call, *consent, chain.certified().height_kept_without(consent->withdrawn.value()), 0,
        {{"signers", keys_in_json(accepted.find(accepted.last_forced()->decision.epoch)->signers)},
         {"signers_go_on", !chain.disputes().witnesses().of_old_signers.empty()}});
}

}  // namespace

Result<void, RpcError> check_kind_of_network(const Method& method, const node::RunningNode& node) {
    constexpr std::array for_mining{"generatetoaddress", "getblocktemplate", "getwork",
                                    "invalidateblock",   "reconsiderblock",  "setmining",
                                    "submitblock"};
    if (method.group == signers_group && !node.archive().parameters().is_signed())
        return fail(ErrorCode::miscellaneous, "this network is mined, and has no signers");
    if (std::ranges::count(for_mining, method.name) > 0 &&
        node.archive().parameters().is_signed()) {
        return fail(ErrorCode::miscellaneous,
                    fmt::format("{} is for mined networks; here signers make a final block "
                                "whenever a payment waits",
                                method.name));
    }
    return {};
}

std::vector<Method> signer_methods() {
    return {
        {"getsigninginfo",
         signers_group,
         "Returns the signers (validators) of a signed network, their health, and why signing has "
         "stopped, if it has",
         {},
         "An object: `epoch` (its name), `epoch_id`, `blocks`, `peer_blocks` (the most that a peer "
         "claims), `blocks_kept_by_force` (`blocks`, and final ones in the key's files), "
         "`last_kept_by_force` (the hash of the last of them), `later_blocks_proven` (votes prove "
         "blocks beyond those), `disputed` (the condition `other_signers` or `old_signers` holds), "
         "`signers` (public keys), `quorum`, `rounds` (true if the proposer rotates, with view "
         "changes; otherwise the first signer proposes every block), "
         "[`reachable`](node-reference.md#signers) (those of them that answer), `may_fail` (how "
         "many more machines, whichever they are, may fail before payments wait or members have no "
         "server; negative if payments would wait), `machines` (this one, the club's and all "
         "peers, each with `id`, `name`, `role` (`signer`, `admitted` or `follower`), `own`, "
         "`connected` and, if known, `key` and `address`), `servers` (of wallets on the club's "
         "machines, each with `url`, `machine`, `page` (links open it) and a `state`: `works`, "
         "`silent`, `off`, or `unusable` from the members' page), `changes` (pending lists, each "
         "with `signers`, the `awaited` approvals, the `absent` keys that are not known to run, "
         "and `advice` if something else holds it up), `state` and `advice` as in "
         "getblockchaininfo, [`stop`](node-reference.md#stops) or `none`, `way_out` (the first "
         "step of the advice: `none`, `wait`, `connect`, `resume`, `accept`, `refetch` or "
         "`force`), `handovers_left`, `awaited` (the keys for which payments wait), and if there "
         "is one: `key` (this node's), `proof` (of a conflict, in hexadecimal). On such a network, "
         "blocks also have `signed_by`, and getblockchaininfo has `signers`, `reachable` and "
         "`may_fail`.",
         {cannot_sign},
         "",
         get_signing_info},
        {"resumesigning",
         signers_group,
         "Resumes signing with a key whose record of votes was missing or old, or that waits for "
         "peers",
         {},
         "As for getsigninginfo. [Read first](signed.md#restore-a-signer) when this is safe.",
         {cannot_sign},
         "",
         resume_signing},
        {"admitmachine",
         signers_group,
         "Lets a signer admit a machine to the club, or drop it",
         {{"id", ParameterType::text, "the 16 digits that getsigninginfo has for the machine"},
          {"admit", ParameterType::boolean, "false drops the machine", "true"}},
         "As for getsigninginfo. The other nodes follow by themselves.",
         {cannot_sign, {ErrorCode::invalid_address_or_key, "the id is malformed"}},
         "00000000000000ff",
         admit_machine},
    };
}

std::vector<Method> handover_methods() {
    using enum ParameterType;
    return {
        {"approvesigners",
         signers_group,
         "Approves a new list of signers with this node's key",
         {{"signers", texts, "all public keys of the new list, in their order"},
          {"epoch", text, "the name of the present epoch, which the list is to follow"}},
         "As for getsigninginfo. The nodes collect the approvals, and hand over once a quorum has "
         "approved and the new signers run. An approval lasts as long as the epoch.",
         {cannot_sign, {ErrorCode::invalid_address_or_key, "a key is malformed"}},
         R"('["00000000000000000000000000000000000000000000000000000000000000ff"]' )"
         "000000000000000000000000000000ff",
         approve_signers},
        {"changesigners",
         signers_group,
         "Submits a change of signers that was approved offline, in a file",
         {{"change", text, "the file of `bezant signers change`, in hexadecimal"}},
         "As for getsigninginfo, before the handover. If all nodes stop before then, the change is "
         "lost. It is refused unless a quorum of the new signers runs.",
         {cannot_sign, {ErrorCode::deserialization_error, "the file is damaged"}},
         "89425a48",
         change_signers},
        {"forcehandover",
         signers_group,
         "Forces a handover (validator-set change): begins an epoch on this node's last final "
         "block without the old signers",
         {{"signers", texts, "the new public keys, this node's first"},
          {"kept", hash,
           "hash of a block that must stay; the call fails if the handover would undo it", "null"}},
         "As for getsigninginfo. Each other node and wallet must accept its `epoch`.",
         {cannot_sign, {ErrorCode::invalid_address_or_key, "a key is malformed"}},
         R"('["00000000000000000000000000000000000000000000000000000000000000ff"]')",
         force_handover},
        {"acceptepoch",
         signers_group,
         "Shows what a forced handover would undo, or accepts it",
         {{"epoch", text, "name of the new epoch; take it only from people whom you trust"},
          {"tip", hash,
           "accept the handover if this is still the tip; without it, the call is a dry run",
           "null"}},
         "An object: `known` (the chain has the epoch already), `signers`, `tip`, `undone_blocks` "
         "(at most so many), `undone` (the newest 1,000 of their payments, each with `txid`, "
         "`height` and `outputs`).",
         {cannot_sign},
         "000000000000000000000000000000ff",
         accept_epoch},
        {"withdrawhandover",
         signers_group,
         "Shows what leaving the last forced handover would undo, or leaves it",
         {{"tip", hash,
           "leave the handover if this is still the tip; without it, the call is a dry run",
           "null"}},
         "An object: the earlier `signers`, `signers_go_on` (whether peers show that they still "
         "sign), and `tip`, `undone_blocks` and `undone` as in acceptepoch.",
         {cannot_sign},
         "",
         withdraw_handover},
    };
}

}  // namespace bezant::rpc
