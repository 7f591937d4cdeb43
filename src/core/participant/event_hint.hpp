// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

#include "core/participant/event.hpp"

namespace bezant {

/// What an event is about, in eight bytes: enough to prefetch what it will read. Of a timer it says
/// everything.
class EventHint {
public:
    enum class Topic : std::uint8_t { other, timer, request, inventory, payment };

    EventHint() = default;
    explicit EventHint(Timer timer)
        : EventHint(Topic::timer, timer.peer, std::to_underlying(timer.kind)) {}
    EventHint(PeerId from, const GetData& message)
        : EventHint(Topic::request, from, first_of(message.payments)) {}
    EventHint(PeerId from, const Inventory& message)
        : EventHint(Topic::inventory, from, first_of(message.payments)) {}
    EventHint(PeerId from, const PaymentMessage& message)
        : EventHint(Topic::payment, from, message.payment.value) {}
    template <class Other>
    EventHint(PeerId from, const Other& /*message*/) : EventHint(Topic::other, from, 0) {}

    [[nodiscard]] Topic topic() const {
        return static_cast<Topic>((bits_ >> topic_shift) % topics_max);
    }
    /// Whether the event announces or brings a payment.
    [[nodiscard]] bool offers_payment() const {
        return topic() == Topic::inventory || topic() == Topic::payment;
    }
    /// The peer that sent the message, or that the timer is for.
    [[nodiscard]] PeerId peer() const { return PeerId{static_cast<std::uint32_t>(bits_)}; }
    /// The first payment that a message names. Only the lowest 29 bits of its index are kept.
    [[nodiscard]] TransactionIndex payment() const { return TransactionIndex{subject()}; }
    /// The topic must be `timer`.
    [[nodiscard]] Timer timer() const {
        return {.kind = static_cast<TimerKind>(subject()), .peer = peer()};
    }

private:
    static constexpr unsigned topic_shift = 32;
    static constexpr unsigned subject_shift = 35;
    static constexpr unsigned topics_max = 1U << (subject_shift - topic_shift);

    EventHint(Topic about, PeerId with, std::uint64_t number)
        : bits_(number << subject_shift | std::uint64_t{std::to_underlying(about)} << topic_shift |
                with.value) {}

    [[nodiscard]] static std::uint32_t first_of(const std::vector<TransactionIndex>& payments) {
        return payments.empty() ? 0 : payments.front().value;
    }
    [[nodiscard]] std::uint32_t subject() const {
        return static_cast<std::uint32_t>(bits_ >> subject_shift);
    }

    std::uint64_t bits_ = 0;
};

}  // namespace bezant
