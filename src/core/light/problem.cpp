// SPDX-License-Identifier: Apache-2.0
#include "core/light/problem.hpp"

#include <array>

#include "core/books/wallet_books.hpp"

namespace bezant::light {

namespace {

/// In a sentence, @ stands for the server and % for the detail.
struct Wording {
    std::string_view name;
    std::string_view sentence;
};

constexpr auto wordings = std::to_array<Wording>({
    {"silent", "@ does not answer (%); check the connection, or add another server"},
    {"busy", "@ is busy; try again in a moment"},
    {"not_ready", "@ is still reading the chain; try again later"},
    {"unknown_version", "@ speaks another version of the protocol; update the older of the two"},
    {"malformed", "@ does not answer as a server of wallets; check its URL and port"},
    {"other_network", "@ serves another network; ask for the invitation to yours"},
    {"other_rules", "@ names rules that are not those of its genesis block; use another server"},
    {"lacks_checkpoint",
     "@ does not have the block that the invitation names; ask for a new "
     "invitation, or use another server"},
    {"early_block", "@ has a block from the future; set this device's clock if it is wrong"},
    {"withholds", "@ does not deliver the chain that it claims to have; add another server"},
    {"other_signers",
     "@ follows signers that this wallet has not accepted; only if your club has announced new "
     "ones, open its new invitation, or give that to 'bezant signers accept'"},
    {"other_chain",
     "@ lacks signed blocks that this wallet knows of; tell whoever runs it, or use another "
     "server"},
    {"too_little_work",
     "@ sent a block with too little work, and is no longer believed; use another server"},
    {"invalid_header",
     "@ sent a block that breaks a rule (%), and is no longer believed; use another server"},
    {"false_certificate",
     "@ sent a block that the signers have not signed, and is no longer believed; use another "
     "server"},
    {"false_proof",
     "@ sent a payment with a false proof, and is no longer believed; use another server"},
    {"forged_payment",
     "@ sent a payment of this wallet's coins with a false signature, and is no longer believed; "
     "use another server"},
    {"stale_proof",
     "@ sent a payment from a block that is not on the chain, and is no longer "
     "believed; use another server"},
    {"lags", "@ is % blocks behind; tell whoever runs it"},
    {"weaker_chain",
     "@ follows a chain with less work than this wallet has seen; tell whoever runs it"},
    {"leaves_out", "@ has left out a payment of block %; do not rely on it alone"},
    {"refuses_payment",
     "@ refuses a payment (%); the wallet offers it again after each block, until "
     "you give it up"},
    {"waits_for_signers", "@ says that payments wait for the signature of %; tell whoever runs it"},
    {"disputed",
     "@ says that a peer follows other signers; ask your club for its newest invitation before you "
     "rely on a payment"},
    {"no_server", "this wallet has no server; open an invitation"},
    {"conflict",
     "%, so this wallet counts no further block; tell your club, which must name new signers"},
    {"weak_chain",
     "the chain has too little work, less than the invitation names or the wallet has seen, so no "
     "payment counts as confirmed; use another server"},
    {"old_tip",
     "the newest block is % old: nobody mines, the server is cut off, or this device's "
     "clock is wrong"},
    {"cheap_blocks",
     "the newest blocks were overdue and took little work, so their payments count "
     "only after the next usual block"},
    {"lacks_keys",
     "the wallet has used up its keys and may miss payments; unlock it with its password"},
    {"old_conflict",
     "%, who can no longer decide alone; make sure that your club follows the same signers as this "
     "wallet"},
    {"old_gap_limit",
     "an older program made this wallet, so it may miss money that another device with its words "
     "has asked for; unlock it once with its password"},
    {"cheap_confirmations", cheap_confirmations_warning},
    {"undone",
     "a payment to you has left the chain, and a server refuses it now, but it may come back; make "
     "no new request for it: ask the payer to open her wallet, and give the payment up only if "
     "that calls it lost"},
    {"expired",
     "a payment has waited for two weeks, and is no longer offered; give it up, and pay "
     "the same amount to the same address again"},
});
static_assert(wordings.size() == static_cast<std::size_t>(ProblemKind::expired) + 1);

}  // namespace

std::string_view to_text(ProblemKind kind) {
    return wordings.at(static_cast<std::size_t>(kind)).name;
}

Problem problem_of(ProblemKind kind, const std::string& server, const std::string& detail) {
    Problem problem{.kind = kind, .server = server, .text = {}};
    for (const char character : wordings.at(static_cast<std::size_t>(kind)).sentence) {
        if (character == '@') {
            problem.text += server;
        } else if (character == '%') {
            problem.text += detail;
        } else {
            problem.text += character;
        }
    }
    return problem;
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
