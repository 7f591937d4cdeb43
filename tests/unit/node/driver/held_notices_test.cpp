// SPDX-License-Identifier: Apache-2.0
// Notices are passed on later, when what they referred to no longer exists.
#include "node/driver/held_notices.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/support/recorded_effects.hpp"

namespace bezant::node {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;

class HeldNoticesTest : public testing::Test {
protected:
    /// A short text for each notice.
    std::vector<std::string> tell() {
        std::vector<std::string> told;
        held_.tell([&](const Notice& notice, Time at) {
            const test::Noticed noticed = std::visit(test::NoticeReader{}, notice);
            told.push_back(std::to_string(at.microseconds) + " " + noticed.kind + " " +
                           noticed.detail);
        });
        return told;
    }

    HeldNotices held_;
};

TEST_F(HeldNoticesTest, CopyWhatTheyReferTo) {
    {
        const auto rejection = std::make_unique<Rejection>(Reason::bad_signature);
        const auto refusal = std::make_unique<Refusal>(Invalid{*rejection});
        const auto hash = std::make_unique<BlockHash>();
        const auto change = std::make_unique<TipChange>();
        const auto pool = std::make_unique<PoolChange>();
        held_.keep(TipMoved{.change = *change, .pool = *pool}, Time{1});
        held_.keep(BlockRefused{.from = {}, .block = {}, .rejection = *rejection}, Time{2});
        held_.keep(PaymentRefused{.from = {}, .payment = {}, .refusal = *refusal}, Time{3});
        held_.keep(SubmissionRefused{.block = *hash, .rejection = rejection.get()}, Time{4});
        held_.keep(SubmissionRefused{.block = *hash, .rejection = nullptr}, Time{5});
        held_.keep(PeerDropped{.peer = {}, .misconduct = Misconduct::silent}, Time{6});
    }
    held_.write_begins();
    EXPECT_THAT(tell(),
                ElementsAre("1 tip_moved ", "2 block_refused bad_signature",
                            "3 payment_refused bad_signature", "4 submission_refused bad_signature",
                            "5 submission_refused known", "6 peer_dropped silent"));
    EXPECT_THAT(tell(), IsEmpty()) << "each is passed on once";
}

TEST_F(HeldNoticesTest, WaitForTheWriteThatContainsThem) {
    const auto keep = [&](std::int64_t at) {
        held_.keep(PeerDropped{.peer = {}, .misconduct = Misconduct::silent}, Time{at});
    };
    keep(1);
    held_.write_begins();
    keep(2);
    EXPECT_THAT(tell(), ElementsAre("1 peer_dropped silent"));
    EXPECT_THAT(tell(), IsEmpty());
    held_.write_begins();
    keep(3);
    held_.write_begins();
    EXPECT_THAT(tell(), ElementsAre("2 peer_dropped silent", "3 peer_dropped silent"));
}

TEST_F(HeldNoticesTest, IncludeRefusedData) {
    {
        const auto what = std::make_unique<std::string>("header 7");
        const auto rejection = std::make_unique<Rejection>(Reason::bad_signature);
        const auto refusal = std::make_unique<Refusal>(Invalid{*rejection});
        held_.keep(DataRefused{.from = {}, .what = *what, .refusal = *refusal, .is_routine = false},
                   Time{1});
    }
    held_.write_begins();
    EXPECT_THAT(tell(), ElementsAre("1 data_refused bad_signature"));
}

}  // namespace
}  // namespace bezant::node
