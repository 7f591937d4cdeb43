// SPDX-License-Identifier: Apache-2.0
// How a light wallet follows a signed network (docs/design/signed.md, "Light wallets"). A header
// counts only if a certificate, a quorum of the signers' votes, covers it or a descendant. The
// wallet follows ordinary handovers by itself, and a forced one only with its user's consent.
//
// `take_epochs` verifies a server's handovers, and `take_signed_headers` its headers. If its epochs
// differ from the wallet's, the headers go into a separate chain, `session.branch`. `end_branch`
// then adopts that chain, or keeps it in `offer_` until the user calls `accept_handover`.
#include <algorithm>

#include "wallet/light/synchronizer.hpp"

namespace bezant::light {

namespace {

enum class Certified : std::uint8_t { yes, no, by_unknown_handover };

/// Checks that the headers follow `last`, that their handovers are exactly those of `epochs`, and
/// that the reply's certificate is valid for the final header.
Certified check_certified(const Headers& reply, BlockName last, const Epochs& epochs) {
    for (const BlockHeader& header : reply.headers) {
        if (header.previous != last.hash) return Certified::no;
        last = {next(last.height), block_hash(header)};
        // If the header or `epochs` says that an epoch ends here, a handover must name this block.
        const bool ends_epoch =
            hands_over(header) || epochs.at(next(last.height)).first > last.height;
        if (!ends_epoch) continue;
        if (std::ranges::none_of(epochs.handovers(), [&](const Certificate& each) {
                return each.decision.block == last;
            }))
            return Certified::by_unknown_handover;
    }
    if (!reply.certificate) return Certified::no;
    const Decision& decision = reply.certificate->decision;
    const EpochId next_epoch = decision.is_handover() ? epoch_after(decision) : decision.epoch;
    const bool fits = decision.block == last && decision.epoch == epochs.at(last.height).id &&
                      next_epoch == epochs.at(next(last.height)).id;
    return fits && epochs.certifies(*reply.certificate) ? Certified::yes : Certified::no;
}

}  // namespace

// Returns the certificates to show a server: those of the newest handovers, and up to three more,
// one for the tip and two for a stored conflict.
GetStatus::Shown Synchronizer::shown() const {
    const Finality& own = stored_.finality.value();
    const std::span all{own.epochs.handovers()};
    const auto newest = all.last(std::min(all.size(), evidence_max - 3));
    GetStatus::Shown known{own.epochs.current().id, {newest.begin(), newest.end()}};
    if (own.tip) known.certificates.push_back(*own.tip);
    if (own.conflict)
        known.certificates.insert(known.certificates.end(),
                                  {own.conflict->one, own.conflict->other});
    return known;
}

/// Verifies the server's handovers, and decides whether the wallet may follow it. A status without
/// handovers means that the server is in the epoch that the question named.
Synchronizer::Verdict Synchronizer::take_epochs(Server server, const GetStatus& question,
                                                const Status& status) {
    Session& session = server.session;
    const Epochs& own = stored_.finality.value().epochs;
    const Epoch* const asked = own.find(question.shown.value().epoch);
    if (!status.signing || asked == nullptr)
        return unexpected{problem_of(ProblemKind::malformed, server.known.url)};
    // The server's epochs are ours up to the asked one, unless it has sent its own handovers.
    std::optional theirs{own};
    theirs->cut_at(Height{asked->first.value - 1});
    if (status.signing->handovers)
        theirs = session.epochs.value_or(own).replaced_by(*status.signing->handovers);
    if (!theirs) return unexpected{problem_of(ProblemKind::false_certificate, server.known.url)};
    look_for_conflict(question.shown.value().certificates, status.signing->evidence);
    look_for_conflict(question.shown.value().certificates, theirs->handovers());
    const auto objection = objection_to(*theirs, question, status);
    // Despite an objection, fetch the chain of the epoch that the user has named to `consider`, so
    // that she can accept it. No further forced handover may follow that epoch.
    const bool is_fetched = offer_ || own.named(considered_) != nullptr;
    const Epoch* const wanted = is_fetched ? nullptr : theirs->named(considered_);
    session.needs_consent =
        objection && wanted != nullptr && !theirs->is_forced_from(wanted->first);
    session.epochs = std::move(theirs);
    session.branch.reset();
    if (objection && !session.needs_consent)
        return unexpected{problem_of(*objection, server.known.url)};
    return {};
}

/// Looks for two valid certificates that contradict each other, and stores them as the conflict.
/// The wallet halts if more current signers have signed both than BFT tolerates, and no forced
/// handover has settled that. Only such a conflict replaces a stored one.
void Synchronizer::look_for_conflict(std::vector<Certificate> known,
                                     std::span<const Certificate> given) {
    Finality& own = stored_.finality.value();
    // Until it reaches its invitation's epoch, a wallet knows only the first signers. Their keys
    // may be retired, so their conflicts do not count.
    const bool is_joining = !own.invited.empty();
    for (const Certificate& each : given) {
        for (const Certificate& other : known) {
            if (!contradict(other.decision, each.decision) || own.is_halted() || is_joining)
                continue;
            const Equivocation conflict{other, each};
            if (own.conflict && !own.epochs.is_stopped_by(conflict)) continue;
            if (!own.epochs.proves(conflict)) continue;
            own.conflict = conflict;
            change();
            for (Session& session : sessions_)
                if (own.is_halted() && !session.has_lied())
                    set_back(session, problem_of(ProblemKind::conflict, {}), now_);
        }
        known.push_back(each);
    }
}

/// Says why the wallet must not follow a server without consent. A server that is merely behind is
/// no danger.
std::optional<ProblemKind> Synchronizer::objection_to(const Epochs& theirs,
                                                      const GetStatus& question,
                                                      const Status& status) const {
    const Finality& own = stored_.finality.value();
    if (own.is_halted()) return ProblemKind::conflict;
    const bool is_joining = !own.invited.empty();  // it has yet to reach its invitation's epoch
    const Epoch* const our_epoch =
        is_joining ? theirs.named(own.invited) : theirs.find(own.epochs.current().id);
    const bool has_our_epoch = our_epoch != nullptr;
    if (has_our_epoch && theirs.is_forced_from(our_epoch->first)) return ProblemKind::other_signers;
    // A server without our epoch must be in one that we know, or its handovers have diverged.
    if (!has_our_epoch && own.epochs.find(theirs.current().id) == nullptr)
        return ProblemKind::other_signers;
    const bool lacks_our_tip = status.shared > 0;  // the locator begins with our tip
    // A server that lacks our tip or our epoch, and is not simply behind us, has another chain.
    if (lacks_our_tip && status.tip.height >= question.locator.front().height)
        return ProblemKind::other_chain;
    if (!has_our_epoch && (is_joining || status.work > chain().tip().work))
        return ProblemKind::other_chain;
    return std::nullopt;
}

/// Adds certified headers to the server's branch, if it has one, or else to the wallet's chain.
/// `stall` counts a useless reply and sets `is_status_old`; it fails only after several.
Synchronizer::Verdict Synchronizer::take_signed_headers(Server server, const GetHeaders& question,
                                                        const Headers& reply) {
    Session& session = server.session;
    Finality& own = stored_.finality.value();
    HeaderChain& extended = session.branch ? *session.branch : stored_.chain;
    if (extended.tip().name() != question.after) return {};  // another server was faster
    const Epochs& epochs = session.branch ? session.epochs.value() : own.epochs;
    if (reply.headers.empty()) return stall(server);
    const Certified certified = check_certified(reply, question.after, epochs);
    if (certified == Certified::by_unknown_handover) return stall(server);
    if (certified == Certified::no)
        return unexpected{problem_of(ProblemKind::false_certificate, server.known.url)};
    for (const BlockHeader& header : reply.headers) {
        if (const auto valid = extended.add(header, Time{}, stored_.parameters); !valid)
            return unexpected{problem_of(ProblemKind::invalid_header, server.known.url,
                                         std::string{to_text(valid.error().reason)})};
    }
    if (session.branch) {
        // Retired keys may have signed the blocks before the last handover, so wait until the
        // branch includes that handover.
        if (next(extended.tip().height()) < epochs.current().first) return {};
        if (auto ended = end_branch(server, reply.certificate.value());
            !ended || session.is_status_old)
            return ended;
    }
    own.tip = reply.certificate;
    change();
    session.shared = chain().tip().name();
    Status& status = session.status.value();
    if (chain().tip().work > status.work)
        std::tie(status.tip, status.work) = std::pair{session.shared, chain().tip().work};
    return {};
}

/// Follows a server's branch if it continues the wallet's chain, or offers it to the user.
Synchronizer::Verdict Synchronizer::end_branch(Server server, const Certificate& tip) {
    Session& session = server.session;
    Finality& own = stored_.finality.value();
    Offer checked{std::exchange(session.branch, std::nullopt).value(),
                  {.epochs = session.epochs.value(), .tip = tip},
                  session.fork};
    if (session.needs_consent) {
        offer_ = std::move(checked);
        return unexpected{problem_of(ProblemKind::other_signers, server.known.url)};
    }
    if (!checked.chain.has(chain().tip().name()) ||
        checked.finality.epochs.find(own.epochs.current().id) == nullptr)
        return stall(server);
    stored_.chain = std::move(checked.chain);
    ledger_.reset();
    checked.finality.conflict = own.conflict;
    own = std::move(checked.finality);
    return {};
}

// Restarts the sessions, so that `take_epochs` looks for this epoch. An empty name cancels that.
void Synchronizer::consider(const std::string& epoch) {
    if (!stored_.finality || std::exchange(considered_, epoch) == epoch) return;
    offer_.reset();
    is_ledger_old_ = true;
    for (Session& session : sessions_)
        if (!session.has_lied()) session = {};
}

/// Returns the payments in the chain's blocks above a height, except in blocks that `kept` has too.
std::vector<TransactionId> Synchronizer::payments_above(Height height,
                                                        const HeaderChain* kept) const {
    const auto is_above = [&](const Sighting& seen) {
        return seen.height > height && chain().has({seen.height, seen.block}) &&
               (kept == nullptr || !kept->has({seen.height, seen.block}));
    };
    std::vector<TransactionId> ids;
    for (const auto& [id, payment] : stored_.payments)
        if (std::ranges::any_of(payment.sightings, is_above)) ids.push_back(id);
    return ids;
}

std::optional<HandoverTerms> Synchronizer::handover() const {
    if (!offer_) return std::nullopt;
    return HandoverTerms{offer_->finality.epochs.current().signers,
                         payments_above(offer_->fork, &offer_->chain)};
}

Result<void> Synchronizer::accept_handover(std::size_t undone) {
    if (!offer_ || handover().value().undone.size() > undone)
        return unexpected{input_error(phrase("the chain has changed meanwhile"),
                                      phrase("look again at what would be undone"))};
    stored_.chain = std::move(offer_->chain);
    stored_.finality = std::move(offer_->finality);
    forget_above(Height{0});
    consider({});
    return {};
}

// Returns the signers and the undone payments if the user takes back the last forced handover.
std::optional<HandoverTerms> Synchronizer::withdrawal() const {
    const Certificate* const forced =
        stored_.finality ? stored_.finality->epochs.last_forced() : nullptr;
    if (forced == nullptr) return std::nullopt;
    return HandoverTerms{stored_.finality.value().epochs.find(forced->decision.epoch)->signers,
                         payments_above(Height{forced->decision.block.height.value - 1}, nullptr)};
}

// The wallet starts again as if invited to the earlier epoch, so retired keys cannot fool it.
void Synchronizer::withdraw_handover() {
    Finality& own = stored_.finality.value();
    const Epoch& earlier = *own.epochs.find(own.epochs.last_forced()->decision.epoch);
    own = {.epochs = Epochs{stored_.parameters},
           .invited = earlier.first == Height{1} ? "" : epoch_name(earlier.id),
           .conflict = own.conflict};
    stored_.chain = HeaderChain{stored_.parameters};
    consider({});
    rescan();
}

std::optional<ConflictProof> Synchronizer::proof() const {
    if (!stored_.finality || !stored_.finality->conflict) return std::nullopt;
    return ConflictProof{stored_.parameters, stored_.finality->epochs.handovers(),
                         *stored_.finality->conflict};
}

}  // namespace bezant::light
