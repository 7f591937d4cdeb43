// SPDX-License-Identifier: Apache-2.0
// `bezant signers force`, `accept` and `return`.
#include <fmt/format.h>

#include "cli/client/node_answer.hpp"
#include "cli/network/signers/signers.hpp"
#include "cli/wallet/light/light_driver.hpp"
#include "core/base/hex.hpp"
#include "node/rpc/json/ledger_json.hpp"

namespace bezant::cli {

namespace {

constexpr std::string_view question_of_trust =
    "Anybody can make such a handover. Has your club agreed on these signers?";

constexpr std::string_view question_of_return =
    "Leave the forced handover, and follow these signers again?";

Result<void> say_known() {
    say("This chain has that epoch already, so nothing has changed. To leave a later one, run "
        "'bezant signers return'.\n");
    return {};
}

Result<void> say_done(std::string_view what, bool has_undone) {
    say(fmt::format("{}.{}\n", what,
                    has_undone
                        ? " Undone payments are offered again; one that stays undone must be "
                          "paid anew."
                        : ""));
    return {};
}

/// Prints the terms in an answer of acceptepoch or withdrawhandover.
Result<void> print_terms(const SignersFlags& flags, const json::value& terms) {
    const auto chain = ask_node(flags, "getblockchaininfo", {});
    if (!chain) return unexpected{chain.error()};
    const std::string unit = text_in(*chain, "unit");
    print_signers(signers_in(terms), Proposers::unknown);
    print_fact("undoes", items_of(member_of(terms, "undone")).empty()
                             ? "no payment that this node has, but perhaps some that it has lost"
                             : fmt::format("at most {} of this node's blocks, with these payments:",
                                           count_in(terms, "undone_blocks")));
    for (const json::value& payment : items_of(member_of(terms, "undone"))) {
        print_fact(fmt::format("block {}", count_in(payment, "height")), text_in(payment, "txid"));
        for (const json::value& output : items_of(member_of(payment, "outputs"))) {
            print_fact("", fmt::format("{} {} to {}",
                                       to_text(amount_in(output, "amount").value_or(Amount{})),
                                       unit.empty() ? "BZT" : unit, text_in(output, "address")));
        }
    }
    return {};
}

Result<void> accept_by_node(const SignersFlags& flags, const std::string& epoch) {
    const auto terms = ask_node(flags, "acceptepoch", {epoch});
    if (!terms) return with_advice_of_wallet(terms.error());
    if (member_of(*terms, "known") == json::value(true)) return say_known();
    if (auto printed = print_terms(flags, *terms); !printed) return printed;
    if (auto agreed = ask_consent(flags, question_of_trust); !agreed) return agreed;
    if (const auto done = ask_node(flags, "acceptepoch", {epoch, text_in(*terms, "tip")}); !done)
        return unexpected{done.error()};
    return say_done("Accepted", !items_of(member_of(*terms, "undone")).empty());
}

Result<void> return_by_node(const SignersFlags& flags) {
    const auto terms = ask_node(flags, "withdrawhandover");
    if (!terms) return with_advice_of_wallet(terms.error());
    if (auto printed = print_terms(flags, *terms); !printed) return printed;
    if (member_of(*terms, "signers_go_on") != json::value(true))
        print_fact(
            "warning",
            "no peer shows that these signers go on; if they do not, payments stop at this node");
    if (auto agreed = ask_consent(flags, question_of_return); !agreed) return agreed;
    auto info = ask_node(flags, "withdrawhandover", {text_in(*terms, "tip")});
    if (info) info = settled_info(flags);
    if (!info) return unexpected{info.error()};
    print_advice(*info);
    say("Each other node that has accepted the handover must return, too, and so must each light "
        "wallet, with --wallet FILE.\n");
    return say_done("Returned", !items_of(member_of(*terms, "undone")).empty());
}

void print_terms(const light::HandoverTerms& terms, const WalletBooks& books) {
    print_signers(terms.signers, Proposers::unknown);
    print_fact("undoes", terms.undone.empty() ? "no payment of this wallet"
                                              : "these payments of this wallet:");
    for (const TransactionId& id : terms.undone) {
        const WalletPayment payment =
            books.item_of(books.graph().find(id)).value_or(HistoryItem{}).payment;
        const auto [low, high] = std::minmax(payment.received, payment.sent);
        print_fact(
            (payment.received < payment.sent ? "-" : "+") + to_text(Amount{high.value - low.value}),
            to_hex_reversed(id.view()));
    }
}

Result<void> accept_by_wallet(const SignersFlags& flags, const light::Link& link) {
    LightFlags light{flags.wallet, flags.servers};
    if (!link.server.empty()) light.servers.push_back(to_text(link));
    const auto opened = LightDriver::open(light, LightDriver::Use::look);
    if (!opened) return unexpected{opened.error()};
    LightDriver& driver = **opened;
    light::Synchronizer& source = driver.wallet().source();
    source.consider(link.epoch);
    if (auto synced = driver.sync(); !synced) return synced;
    if (const auto& own = driver.wallet().stored().finality;
        own && own->epochs.named(link.epoch) != nullptr) {
        print_epoch_as_json(flags, driver.wallet());
        return say_known();
    }
    const auto terms = source.handover();
    if (!terms) {
        driver.warn();
        return unexpected{environment_error(
            "no server of this wallet follows that epoch",
            "add --server with the URL of a new signer's node, or ask for the newest invitation")};
    }
    print_terms(*terms, source.books());
    if (auto agreed = ask_consent(flags, question_of_trust); !agreed) return agreed;
    if (auto accepted = source.accept_handover(terms->undone.size()); !accepted) return accepted;
    if (auto synced = driver.sync(); !synced) return synced;
    print_epoch_as_json(flags, driver.wallet());
    return say_done("Accepted", !terms->undone.empty());
}

Result<void> return_by_wallet(const SignersFlags& flags) {
    const auto opened = LightDriver::open({flags.wallet, flags.servers}, LightDriver::Use::look);
    if (!opened) return unexpected{opened.error()};
    LightDriver& driver = **opened;
    light::Synchronizer& source = driver.wallet().source();
    if (auto synced = driver.sync(); !synced) return synced;
    const auto terms = source.withdrawal();
    if (!terms)
        return unexpected{input_error("this wallet follows no forced handover",
                                      "there is nothing to return from")};
    print_terms(*terms, source.books());
    if (auto agreed = ask_consent(flags, question_of_return); !agreed) return agreed;
    source.withdraw_handover();
    if (auto synced = driver.sync(); !synced) return synced;
    driver.warn();
    print_epoch_as_json(flags, driver.wallet());
    return say_done("Returned", !terms->undone.empty());
}

/// Warns of what a node's answer to getsigninginfo has against a forced handover.
void warn_of_force(const json::value& info, std::int64_t kept) {
    if (count_in(info, "peer_blocks") > kept)
        print_fact("warning",
                   fmt::format("a peer claims height {}; to keep its payments, force there",
                               count_in(info, "peer_blocks")));
    const json::value& spare = member_of(info, "may_fail");
    const std::string way = text_in(info, "way_out");
    if (!spare.is_null() && count_in(info, "may_fail") >= 0 && way == "none") {
        print_fact("warning",
                   "a quorum of the present signers runs, and will go on. So this handover would "
                   "begin a second chain; 'bezant signers replace' changes signers without that");
    } else if (way == "resume" || way == "accept" || way == "refetch") {
        print_fact("warning", "a milder step may help; 'bezant status' names it");
    }
}

}  // namespace

Result<void> force_signers(const SignersFlags& flags) {
    const auto named = signers_named(flags.signers, MissingKey::refuse);
    if (!named) return unexpected{named.error()};
    auto info = settled_info(flags);
    if (!info) return unexpected{info.error()};
    print_signers(named->list, Proposers::unknown);
    const auto kept = count_in(*info, "blocks_kept_by_force");
    const bool has_later_blocks = member_of(*info, "later_blocks_proven") == json::value(true);
    print_fact("keeps", fmt::format("the chain of this node, up to height {}", kept));
    print_fact("undoes", has_later_blocks ? "later blocks, which are known to exist"
                                          : "any other block that a node or wallet has");
    warn_of_force(*info, kept);
    if (auto agreed =
            ask_consent(flags, "Each member will have to accept this. Force the handover?");
        !agreed)
        return agreed;
    // While the operator reads, the node may learn of a rival of a block that it would have kept.
    info =
        ask_node(flags, "forcehandover",
                 {json_text(rpc::keys_in_json(named->list)), text_in(*info, "last_kept_by_force")});
    if (!info) return unexpected{info.error()};
    say(fmt::format(
        "\nTell each member who has a node to run:\n  bezant signers accept {}\nLight wallets and "
        "phones need the new invitation, which 'bezant status' shows.\n",
        text_in(*info, "epoch")));
    return {};
}

Result<void> accept_signers(const SignersFlags& flags) {
    const auto link =
        light::link_from_text(flags.epoch.contains('#') ? flags.epoch : "#epoch=" + flags.epoch);
    if (!link || link->epoch.empty())
        return unexpected{usage_error("this names no epoch",
                                      "give the 32 digits that 'bezant signers force' has printed, "
                                      "or the whole new invitation in quotes")};
    return flags.wallet.empty() ? accept_by_node(flags, link->epoch)
                                : accept_by_wallet(flags, *link);
}

Result<void> return_to_signers(const SignersFlags& flags) {
    return flags.wallet.empty() ? return_by_node(flags) : return_by_wallet(flags);
}

}  // namespace bezant::cli
