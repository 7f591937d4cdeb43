// SPDX-License-Identifier: Apache-2.0
#include "sim/attacks/support/trade.hpp"

#include <algorithm>

#include "sim/attacks/support/crafted_payment.hpp"
#include "sim/results/wording.hpp"
#include "sim/world.hpp"

namespace bezant::sim {

bool Trade::sign(AttackControl& control, Amount fee, BlockIndex tip) {
    Archive& archive = control.archive();
    const SigningKey key = control.key_of(attacker_);
    const PublicKeyHash self = public_key_hash(key.public_key());
    const PublicKeyHash victim = public_key_hash(control.key_of(victim_).public_key());
    const auto coin = largest_coin(archive, tip, self);
    if (!coin || coin->output.amount <= fee) return false;
    amount_ = Amount{coin->output.amount.value - fee.value};
    const PaymentSigner signer{.public_key = key.public_key(), .key = key};
    const auto pay = [&](const PublicKeyHash& payee) {
        return archive.add_transaction(craft_payment(*coin, {{.amount = amount_, .owner = payee}},
                                                     signer, archive.parameters().genesis_hash));
    };
    to_victim_ = pay(victim);
    to_self_ = pay(self);
    return true;
}

void Trade::on_victim_notice(const Archive& archive, const Notice& notice) {
    if (!is_signed()) return;
    const auto* accepted = std::get_if<PaymentAccepted>(&notice);
    const auto* attempt = std::get_if<DoubleSpendAttempted>(&notice);
    const auto* moved = std::get_if<TipMoved>(&notice);
    if (attempt != nullptr && (attempt->held == to_self_ || attempt->offered == to_self_))
        warned_ = true;
    if (accepted != nullptr && accepted->payment == to_victim_) accepted_ = !warned_;
    if (moved != nullptr) victim_moved(archive, moved->change);
}

void Trade::victim_moved(const Archive& archive, const TipChange& change) {
    for (const BlockIndex block : change.disconnected) {
        if (block != paid_in_) continue;
        paid_in_.reset();
        undone_ = change.disconnected.size();
    }
    for (const BlockIndex block : change.connected)
        if (holds(archive, block, to_victim_)) paid_in_ = block;
    const BlockTree& blocks = archive.blocks();
    confirmations_ =
        paid_in_ ? blocks[change.to].height.value - blocks[*paid_in_].height.value + 1 : 0;
    confirmations_seen_ = std::max(confirmations_seen_, confirmations_);
}

Sentence Trade::failure_verdict(const World& world) const {
    if (is_paid(world))
        return sentence("{} is paid, and {} took nothing back.", named(victim_), named(attacker_));
    if (is_reversed(world))
        return sentence("{} has its coin back, but got no goods.", named(attacker_));
    return "Neither of the two payments is confirmed.";
}

Sentence Trade::success_verdict() const {
    return sentence(
        "{0} has the goods and the coin, and {1} has neither. No rule was broken: {1} would have "
        "lost nothing if it had waited for {2}.",
        named(attacker_), named(victim_), counted(confirmations_seen_ + 1, "confirmation"));
}

bool Trade::is_paid(const World& world) const {
    return is_signed() && is_confirmed(world.archive(), to_victim_, world.common_tip());
}

bool Trade::is_reversed(const World& world) const {
    return is_signed() && is_confirmed(world.archive(), to_self_, world.common_tip()) &&
           !is_paid(world);
}

}  // namespace bezant::sim
