// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <variant>

#include "core/participant/visit_inline.hpp"
#include "sim/engine/event_content.hpp"

namespace bezant::sim {

/// Counts the events to come that will change something by themselves. The world is quiet when
/// there are none.
class AwaitedEvents {
public:
    /// Where participants find each other, some of them are always connecting and disconnecting.
    /// There, this is not awaited.
    explicit AwaitedEvents(bool has_discovery) : has_discovery_(has_discovery) {}

    [[nodiscard]] bool empty() const { return count_ == 0; }

    template <class Content>
    void add(const Content& scheduled) {
        if (is_awaited(scheduled)) ++count_;
    }
    /// The event has been handled or dropped.
    void remove(const EventContent& content) {
        visit_inline(
            [this](const auto& each) {
                if (is_awaited(each)) --count_;
            },
            content);
    }

private:
    // A new type of event does not compile until its answer is here.
    [[nodiscard]] static bool is_awaited(const UserRequest&) { return true; }
    [[nodiscard]] static bool is_awaited(const LocalEvent& local) {
        return std::holds_alternative<Started>(local.event);
    }
    [[nodiscard]] bool is_awaited(const ConnectionChange&) const { return !has_discovery_; }
    [[nodiscard]] static bool is_awaited(const Delivery& delivery) { return delivery.is_awaited; }
    [[nodiscard]] static bool is_awaited(const MiningSuccess&) { return false; }
    [[nodiscard]] static bool is_awaited(const Poke&) { return false; }
    [[nodiscard]] static bool is_awaited(const DiskSynced&) { return false; }
    [[nodiscard]] static bool is_awaited(const DialArrival&) { return false; }
    [[nodiscard]] static bool is_awaited(const WorkDone&) { return false; }
    [[nodiscard]] static bool is_awaited(const SearchSlice&) { return false; }
    [[nodiscard]] static bool is_awaited(const LinkRetry&) { return false; }
    [[nodiscard]] static bool is_awaited(const WorldEvent&) { return false; }

    bool has_discovery_;
    std::uint64_t count_ = 0;
};

}  // namespace bezant::sim
