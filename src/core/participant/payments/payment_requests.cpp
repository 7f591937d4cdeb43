// SPDX-License-Identifier: Apache-2.0
#include "core/participant/payments/payment_requests.hpp"

#include <algorithm>

namespace bezant {

bool PaymentRequests::announced(TransactionIndex payment, PeerId peer) {
    Wanted* wanted = wanted_.find(payment);
    if (wanted == nullptr) {
        if (wanted_.size() >= wanted_payments_max) return false;
        wanted_.emplace(payment, {.assigned = peer, .next = peer});
        return true;
    }
    if (wanted->assigned == peer || wanted->next == peer) return false;
    if (wanted->has_others()) {
        Announcers& later = later_[payment];
        if (std::ranges::find(later, peer) == later.end()) later.push_back(peer);
    } else {
        wanted->next = peer;
    }
    return false;
}

bool PaymentRequests::has_others(TransactionIndex payment) const {
    const Wanted* wanted = wanted_.find(payment);
    return wanted != nullptr && wanted->has_others();
}

std::optional<PeerId> PaymentRequests::reassign(TransactionIndex payment, PeerId peer) {
    Wanted* wanted = wanted_.find(payment);
    if (wanted == nullptr || wanted->assigned != peer) return std::nullopt;
    if (!wanted->has_others()) {
        wanted_.erase(payment);
        return std::nullopt;
    }
    wanted->assigned = wanted->next;
    replace_next(payment, *wanted);
    return wanted->assigned;
}

/// Makes the first of the later peers the next one, or records that there is none.
void PaymentRequests::replace_next(TransactionIndex payment, Wanted& wanted) {
    wanted.next = wanted.assigned;
    const auto found = later_.find(payment);
    if (found == later_.end()) return;
    Announcers& later = found->second;
    wanted.next = later.front();
    later.erase(later.begin());
    if (later.empty()) later_.erase(found);
}

void PaymentRequests::forget_peer(PeerId peer) {
    for (auto& [payment, later] : later_)
        later.erase(std::remove(later.begin(), later.end(), peer), later.end());
    erase_if(later_, [](const auto& entry) { return entry.second.empty(); });
    wanted_.for_each([&](TransactionIndex payment, Wanted& wanted) {
        if (wanted.next == peer) replace_next(payment, wanted);
    });
}

PaymentRequests::Announcers PaymentRequests::forget(TransactionIndex payment) {
    Announcers announcers;
    const Wanted* wanted = wanted_.find(payment);
    if (wanted == nullptr) return announcers;
    if (wanted->has_others()) {
        announcers.push_back(wanted->next);
        const auto later = later_.empty() ? later_.end() : later_.find(payment);
        if (later != later_.end()) {
            for (const PeerId peer : later->second) announcers.push_back(peer);
            later_.erase(later);
        }
    }
    announcers.push_back(wanted->assigned);
    wanted_.erase(payment);
    return announcers;
}

void PaymentRequests::hold_facts(HeldFacts& held) const {
    wanted_.for_each([&](TransactionIndex payment, const Wanted&) { held.hold(payment); });
}

std::size_t PaymentRequests::memory_bytes() const {
    return wanted_.memory_bytes() + later_.bucket_count() * sizeof(*later_.begin());
}

}  // namespace bezant
