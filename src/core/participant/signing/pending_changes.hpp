// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/rules/signer_files.hpp"

namespace bezant {

/// The changes of signers that have approvals in the present epoch, with all approvals that a node
/// has verified. They end with the epoch, because an approval signs its id.
class PendingChanges {
public:
    /// One signer's approvals keep at most so many changes here, so that she cannot fill the
    /// memory.
    static constexpr std::size_t per_signer_max = 8;

    struct Entry {
        SignerChange change;
        std::uint64_t stamp = 0;  ///< higher than all before it, each time that the change has news
    };
    enum class Outcome : std::uint8_t { grown, no_news, forged };

    /// Merges the approvals of a change of this epoch, and verifies those that are new. A peer's
    /// change is new here only with a present signer's approval who has room, or a quorum's; there
    /// is always room for the same list again. The operator's change is always taken, and counts
    /// as the newest. Approvals of keys in neither list are ignored.
    Outcome merge(SignerChange offered, const Epoch& epoch, bool is_operators);
    /// Whether one more change may rest on this key's approval.
    [[nodiscard]] bool has_room_for(const PublicKey& signer) const;
    void clear() { entries_.clear(); }

    /// In rising order of their stamps.
    [[nodiscard]] const std::vector<Entry>& entries() const { return entries_; }
    [[nodiscard]] std::uint64_t last_stamp() const { return last_stamp_; }

private:
    [[nodiscard]] bool admits(const SignerChange& offered) const;

    std::vector<Entry> entries_;
    std::uint64_t last_stamp_ = 0;
};

}  // namespace bezant
