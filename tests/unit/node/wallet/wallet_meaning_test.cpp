// SPDX-License-Identifier: Apache-2.0
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include "node/wallet/wallet_notice.hpp"
#include "tests/unit/wallet/keys/wallets.hpp"

namespace bezant::node {
namespace {

using enum PaymentStatus;
using testing::ContainsRegex;

std::string warning_for(const HistoryItem& item, std::optional<PaymentStatus> before = {}) {
    return warning_of({WalletNotice::Kind::changed, item, before},
                      built_in_parameters("test").value())
        .value_or("");
}

TEST(WalletWarning, SaysWhoPaysWhomAndWhyThePaymentIsLost) {
    HistoryItem item;
    item.status = lost;
    item.payment.received = bezants(2);
    EXPECT_THAT(warning_for(item),
                ContainsRegex("which pays you 2.00 BZT: its coins are not on the chain$"));
    item.payment.counterparts.emplace_back();
    item.rivals.emplace_back();
    EXPECT_THAT(warning_for(item), ContainsRegex("2.00 BZT from tbzt1.*: its coins were spent by"));
    item.payment.sent = bezants(3);
    EXPECT_THAT(warning_for(item), ContainsRegex("which spends 1.00 BZT to tbzt1"))
        << "change is not spent";
    item.payment.kind = PaymentKind::coinbase;
    EXPECT_THAT(warning_for(item), ContainsRegex("LOST.*its block has left the chain$"));
    item.status = waiting;
    EXPECT_THAT(warning_for(item, confirmed), ContainsRegex("^PAYMENT UNDONE"));
    item.status = confirmed;
    EXPECT_EQ(warning_for(item, confirmed), "");
}

TEST(WalletMeaning, TakesAnUnknownAmountFromTheParentAndListsFewCounterparts) {
    const keys::Keyring keyring = keys::keyring_of(7, 1);
    Transaction parent;
    parent.outputs = {{bezants(50), keys::owner_at(keyring, keys::receiving(0))}};
    Transaction child;
    child.inputs = {{{transaction_id(parent), 0}, keyring.public_key(keys::receiving(0)), {}}};
    child.outputs.assign(counterparts_max + 1, {bezants(1), {}});
    PaymentGraph graph;
    graph.add(facts_of(parent, {}, {}, {}));
    const WalletPayment meaning = meaning_of(facts_of(child, {}, {}, {}), graph, keyring);
    EXPECT_EQ(meaning.sent, bezants(50));
    EXPECT_EQ(meaning.counterparts.size(), counterparts_max);
    child.inputs[0].previous.index = 1;
    EXPECT_EQ(meaning_of(facts_of(child, {}, {}, {}), graph, keyring).sent,
              bezants(counterparts_max + 1))
        << "an unknown coin was at least enough";
}

}  // namespace
}  // namespace bezant::node
