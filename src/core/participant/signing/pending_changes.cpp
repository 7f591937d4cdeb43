// SPDX-License-Identifier: Apache-2.0
#include "core/participant/signing/pending_changes.hpp"

#include <algorithm>
#include <utility>

namespace bezant {

bool PendingChanges::has_room_for(const PublicKey& signer) const {
    const auto approved = std::ranges::count_if(
        entries_, [&](const Entry& each) { return each.change.approvals.contains(signer); });
    return std::cmp_less(approved, per_signer_max);
}

bool PendingChanges::admits(const SignerChange& offered) const {
    return offered.has_quorum() || std::ranges::any_of(offered.current, [&](const PublicKey& key) {
               return offered.approvals.contains(key) &&
                      (offered.next == offered.current || has_room_for(key));
           });
}

PendingChanges::Outcome PendingChanges::merge(SignerChange offered, const Epoch& epoch,
                                              bool is_operators) {
    if (offered.epoch != epoch.id || offered.current != epoch.signers) return Outcome::no_news;
    const auto known = std::ranges::find_if(entries_, [&](const Entry& each) {
        return each.change.next == offered.next && each.change.has_rounds == offered.has_rounds;
    });
    const bool is_known = known != entries_.end();
    std::erase_if(offered.approvals, [&](const auto& each) {
        return (is_known && known->change.approvals.contains(each.first)) ||
               (!position_in(offered.current, each.first) &&
                !position_in(offered.next, each.first));
    });
    if (!is_operators && (is_known ? offered.approvals.empty() : !admits(offered)))
        return Outcome::no_news;
    if (offered.drop_invalid_approvals() > 0 && !is_operators) return Outcome::forged;
    if (is_known) {
        offered.approvals.merge(known->change.approvals);
        entries_.erase(known);
    }
    entries_.push_back({std::move(offered), ++last_stamp_});
    return Outcome::grown;
}

}  // namespace bezant
