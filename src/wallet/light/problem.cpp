// SPDX-License-Identifier: Apache-2.0
#include "wallet/light/problem.hpp"

#include <array>

#include "wallet/books/wallet_books.hpp"

namespace bezant::light {

namespace {

struct Wording {
    std::string_view name;       ///< for programs
    std::string_view sentence;   ///< for people; `phrase_id` marks it for translation
    std::string_view english{};  ///< if set, replaces `sentence` in the untranslated text
};

/// One row for each ProblemKind, in the order of the enumerators.
constexpr auto wordings = std::to_array<Wording>({
    {"silent", phrase_id("{server} does not answer; check the connection, or add another server"),
     "{server} does not answer ({detail}); check the connection, or add another server"},
    {"busy", phrase_id("{server} is busy; try again in a moment")},
    {"not_ready", phrase_id("{server} is still reading the chain; try again later")},
    {"unknown_version",
     phrase_id("{server} speaks another version of the protocol; update the older of the two")},
    {"malformed",
     phrase_id("{server} does not answer as a server of wallets; check its URL and port")},
    {"other_network",
     phrase_id("{server} serves another network; ask for the invitation to yours")},
    {"other_rules",
     phrase_id("{server} names rules that are not those of its genesis block; use another server")},
    {"lacks_checkpoint", phrase_id("{server} does not have the block that the invitation names; "
                                   "ask for a new invitation, or use another server")},
    {"early_block",
     phrase_id("{server} has a block from the future; set this device's clock if it is wrong")},
    {"withholds",
     phrase_id("{server} does not deliver the chain that it claims to have; add another server")},
    {"other_signers",
     phrase_id(
         "{server} follows signers that this wallet has not accepted; only if your club has "
         "announced new ones, open its new invitation, or give that to 'bezant signers accept'")},
    {"other_chain", phrase_id("{server} lacks signed blocks that this wallet knows of; tell its "
                              "operator, or use another server")},
    {"too_little_work", phrase_id("{server} sent a block with too little work, and is no longer "
                                  "believed; use another server")},
    {"invalid_header", phrase_id("{server} sent a block that breaks a rule ({detail}), and is no "
                                 "longer believed; use another server")},
    {"false_certificate", phrase_id("{server} sent a block that the signers have not signed, and "
                                    "is no longer believed; use another server")},
    {"false_proof", phrase_id("{server} sent a payment with a false proof, and is no longer "
                              "believed; use another server")},
    {"forged_payment", phrase_id("{server} sent a payment of this wallet's coins with a false "
                                 "signature, and is no longer believed; use another server")},
    {"stale_proof", phrase_id("{server} sent a payment from a block that is not on the chain, and "
                              "is no longer believed; use another server")},
    {"lags", phrase_id("{server} is some blocks behind ({detail}); tell its operator"),
     "{server} is {detail} blocks behind; tell its operator"},
    {"weaker_chain",
     phrase_id(
         "{server} follows a chain with less work than this wallet has seen; tell its operator")},
    {"leaves_out",
     phrase_id("{server} has left out a payment of block {detail}; do not rely on it alone")},
    {"refuses_payment", phrase_id("{server} refuses a payment ({detail}); the wallet offers it "
                                  "again after each block, until you abandon it")},
    {"unverified_payment",
     phrase_id(
         "{server} reports a payment of your coins that this wallet cannot check, so it does "
         "not pay the same payee before that is confirmed; if it never is, remove the server")},
    {"waits_for_signers",
     phrase_id(
         "{server} says that payments wait for the signature of {detail}; tell its operator")},
    {"disputed", phrase_id("{server} says that a peer follows other signers; ask your club for its "
                           "newest invitation before you rely on a payment")},
    {"no_server", phrase_id("this wallet has no server; open an invitation")},
    {"conflict",
     phrase_id("signers have signed two different chains, so this wallet counts no further block; "
               "ask your club for its newest invitation, and accept that"),
     "{detail}, so this wallet counts no further block; ask your club for its newest invitation, "
     "and accept that"},
    {"weak_chain",
     phrase_id("the chain has too little work, less than the invitation names or the wallet has "
               "seen, so no payment counts as confirmed; use another server")},
    {"old_tip", phrase_id("the newest block is {detail} old: nobody mines, the server is cut off, "
                          "or this device's clock is wrong")},
    {"cheap_blocks", phrase_id("the newest blocks were overdue and took little work, so their "
                               "payments count only after the next usual block")},
    {"lacks_keys",
     phrase_id(
         "the wallet has used up its keys and may miss payments; unlock it with its password")},
    {"old_conflict",
     phrase_id("signers who can no longer decide alone have signed two different chains; make sure "
               "that your club follows the same signers as this wallet"),
     "{detail}, who can no longer decide alone; make sure that your club follows the same signers "
     "as this wallet"},
    {"old_gap_limit",
     phrase_id("an older program made this wallet, so it may miss money that another device with "
               "its seed phrase has asked for; unlock it once with its password")},
    {"cheap_confirmations", cheap_confirmations_warning},
    {"undone", phrase_id("a payment to you has left the chain, and a server refuses it now, but it "
                         "may come back; make no new request for it: ask the payer to open her "
                         "wallet, and give the payment up only if that calls it lost")},
    {"ignores_crumbs",
     phrase_id(
         "this wallet has received so many amounts below {detail} BZT that it ignores further "
         "ones; they are not lost: a node counts them if you restore the wallet there from your "
         "seed phrase")},
    {"held", held_payment_warning},
    {"expired", phrase_id("a payment has waited for two weeks, and is no longer offered; abandon "
                          "it, and pay the same amount to the same address again")},
});
static_assert(wordings.size() == static_cast<std::size_t>(ProblemKind::expired) + 1);

}  // namespace

std::string_view to_text(ProblemKind kind) {
    return wordings.at(static_cast<std::size_t>(kind)).name;
}

Problem problem_of(ProblemKind kind, const std::string& server, const Phrase::Value& detail) {
    const Wording& wording = wordings.at(static_cast<std::size_t>(kind));
    const Phrase said = phrase(wording.sentence, {{"server", server}, {"detail", detail}});
    return {.kind = kind,
            .server = server,
            .text = to_text(wording.english.empty() ? said : phrase(wording.english, said.values)),
            .phrase = said};
}

ProblemKind problem_with(const Refusal& refusal) {
    switch (refusal.why) {
        case Refusal::Why::unknown_version:
            return ProblemKind::unknown_version;
        case Refusal::Why::other_network:
            return ProblemKind::other_network;
        case Refusal::Why::not_ready:
            return ProblemKind::not_ready;
        case Refusal::Why::busy:
            return ProblemKind::busy;
        default:
            return ProblemKind::malformed;
    }
}

ProblemKind problem_with(const Rejection& of_header) {
    switch (of_header.reason) {
        case Reason::insufficient_work:
        case Reason::wrong_target:
            return ProblemKind::too_little_work;
        case Reason::time_too_late:
            return ProblemKind::early_block;
        default:
            return ProblemKind::invalid_header;
    }
}

}  // namespace bezant::light
