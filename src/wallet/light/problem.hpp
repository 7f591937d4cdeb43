// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <string_view>

#include "core/base/phrase.hpp"
#include "wallet/light/messages.hpp"

namespace bezant::light {

/// What a light wallet can warn of. `wordings` in problem.cpp has each kind's sentence, in this
/// order, and `expired` must stay last.
enum class ProblemKind : std::uint8_t {
    // A server cannot help now.
    silent,
    busy,
    not_ready,
    unknown_version,
    malformed,
    other_network,
    other_rules,
    lacks_checkpoint,  ///< it lacks the block that the wallet's invitation link names
    early_block,       ///< its chain is ahead of this device's clock
    withholds,         ///< it does not deliver the chain that it claims
    other_signers,     ///< it follows signers that the wallet has not accepted
    other_chain,       ///< it lacks signed blocks that the wallet knows
    // A server has sent something that no honest server sends, and is no longer believed.
    too_little_work,
    invalid_header,
    false_certificate,  ///< a block that the signers have not signed
    false_proof,
    forged_payment,
    stale_proof,  ///< a payment from a block that is not on the chain
    // A server's answers differ from what the wallet knows, or report trouble.
    lags,
    weaker_chain,
    leaves_out,  ///< it has omitted a payment of a block
    refuses_payment,
    unverified_payment,  ///< it reports a payment of the wallet's coins that cannot be checked
    waits_for_signers,
    disputed,  ///< it says that a peer follows other signers
    // These concern the wallet as a whole, and keep it from being up to date.
    no_server,
    conflict,    ///< signers have signed two different chains
    weak_chain,  ///< the best chain has less work than the invitation names or the wallet has seen
    old_tip,
    cheap_blocks,  ///< the newest blocks were overdue and took little work
    lacks_keys,    ///< the derived keys are used up, and more need the password
    // The wallet can be up to date with these.
    old_conflict,   ///< a `conflict` of signers who can no longer decide alone
    old_gap_limit,  ///< an older release made the wallet, which may miss another device's income
    cheap_confirmations,  ///< the blocks of an incoming payment took much less work than usual
    undone,               ///< an incoming payment has left the chain, and a server refuses it now
    ignores_crumbs,
    held,     ///< signers seem to hold a payment back during a flood of free payments
    expired,  ///< a payment has waited for two weeks, and is no longer sent to servers
};

/// Returns the name for programs, such as "false_proof".
[[nodiscard]] std::string_view to_text(ProblemKind kind);

/// Whether a server has sent something that no honest server sends. The wallet then stops asking
/// it.
[[nodiscard]] constexpr bool is_lie(ProblemKind kind) {
    using enum ProblemKind;
    return kind == too_little_work || kind == invalid_header || kind == false_certificate ||
           kind == false_proof || kind == forged_payment || kind == stale_proof;
}

/// Whether a request has merely had no answer, so that all that the server said before still holds.
[[nodiscard]] constexpr bool is_transient(ProblemKind kind) {
    return kind == ProblemKind::silent || kind == ProblemKind::busy;
}

/// Whether a wallet can be up to date although it has this problem.
[[nodiscard]] constexpr bool is_harmless_to_balance(ProblemKind kind) {
    using enum ProblemKind;
    return kind == old_conflict || kind == old_gap_limit || kind == cheap_confirmations ||
           kind == undone || kind == ignores_crumbs || kind == held || kind == expired;
}

/// Something that the owner of a wallet should know.
struct Problem {
    ProblemKind kind{};
    std::string server;  ///< its URL; empty if none is to blame
    std::string text;    ///< says what is wrong and what to do, without a full stop
    Phrase phrase{};     ///< says the same for a translated page

    friend bool operator==(const Problem&, const Problem&) = default;
};

/// `detail` is a number, a name or a reason, for the kinds whose sentence has a place for one.
[[nodiscard]] Problem problem_of(ProblemKind kind, const std::string& server,
                                 const Phrase::Value& detail = {});

// These return the problem of a server that has sent this refusal, or a header with this fault.
[[nodiscard]] ProblemKind problem_with(const Refusal& refusal);
[[nodiscard]] ProblemKind problem_with(const Rejection& of_header);

}  // namespace bezant::light
