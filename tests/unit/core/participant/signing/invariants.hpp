// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <gtest/gtest.h>

#include "core/participant/participant.hpp"
#include "core/participant/signing/signed_chain.hpp"

namespace bezant::test {

/// Asserts the invariants 1 to 5 of docs/design/signed.md after each event of any machine. The
/// other three speak of what happens later, so the tests of twins and operators check them.
class SigningInvariants {
public:
    /// What a machine had before an event.
    struct Before {
        Before(const Participant& participant, Bytes stored)
            : tip(participant.signed_chain()->certified().tip()),
              was_rejoining(participant.signed_chain()->certified().is_rejoining()),
              record(std::move(stored)) {}

        BlockName tip;
        bool was_rejoining;
        Bytes record;  ///< on its disk
    };

    /// `honest` has the keys that have one machine, and no accident.
    void check(const Before& before, const Event& event, const Participant& participant,
               const Bytes& record, const Signers& honest) {
        const SignedChain& signing = *participant.signed_chain();
        const CertifiedChain& chain = signing.certified();
        check_one_vote(before.record, record, signing);
        check_accountable(chain);
        if (chain.tip() == before.tip) return;
        check_final(before, event, chain);
        if (chain.tip().height == Height{0}) return;
        const Certificate& certificate = chain.tip_certificate().value();
        EXPECT_TRUE(certificate.decision.block == chain.tip() &&
                    chain.epochs().certifies(certificate))
            << "5: no block counts without a certificate";
        check_no_fork(certificate.decision, chain.epochs(), honest);
    }

private:
    static void check_one_vote(const Bytes& before, const Bytes& now, const SignedChain& signing) {
        if (before == now) return;
        const VoteRecord record = content_in<VoteRecord>(now).value();
        const VoteRecord earlier = content_in<VoteRecord>(before).value();
        // Only a seal that another copy of the key has made may replace one at the same height.
        const bool has_twin = record.suspension != Suspension::none;
        for (const auto& [epoch, last] : earlier.seals) {
            const LastSeal& later = record.seals.at(epoch);
            EXPECT_TRUE(later.height > last.height || later.message == last.message ||
                        (has_twin && later.height == last.height))
                << "1: a key seals one decision for each epoch and height";
        }
        for (const auto& [epoch, stored] : record.seals)
            EXPECT_EQ(signing.voter().last_seal(epoch).value().message, stored.message);
    }

    void check_no_fork(const Decision& decision, const Epochs& epochs, const Signers& honest) {
        const Signers& list = epochs.find(decision.epoch)->signers;
        const auto others = std::ranges::count_if(
            list, [&](const PublicKey& key) { return !position_in(honest, key); });
        if (decision.is_forced() || std::cmp_greater(others, dishonest_max(list.size()))) return;
        const auto first = decided_.try_emplace({decision.epoch, decision.block.height}, decision);
        EXPECT_TRUE(first.first->second == decision) << "2: no fork";
    }

    static void check_final(const Before& before, const Event& event, const CertifiedChain& chain) {
        const auto* const order = std::get_if<SigningInput>(&event);
        const bool has_consent = before.was_rejoining ||
                                 (order != nullptr && order->kind == SigningInput::Kind::consent);
        EXPECT_TRUE(has_consent || chain.contains(before.tip))
            << "3: only a consent undoes a block";
    }

    static void check_accountable(const CertifiedChain& chain) {
        if (chain.mode() != CertifiedChain::Mode::halted) return;
        EXPECT_GT(chain.epochs().culprits_of(chain.proof().value().conflict).size(),
                  dishonest_max(chain.signers().size()))
            << "4: a conflict names the keys that have signed both blocks";
    }

    std::map<std::pair<EpochId, Height>, Decision> decided_;
};

}  // namespace bezant::test
