// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "class/room/chronicle.hpp"

namespace bezant::web {

/// The cables between phones. They carry bytes after a delay, in order and unchanged, and tell the
/// chronicle which blocks and payments pass.
class Cables {
public:
    /// Hands an item to the phone of a seat, if it is there.
    using Tell = std::function<void(Seat, const json::value&)>;

    /// Takes this much from a seat's budget, or returns false.
    using Spend = std::function<bool(std::int64_t)>;

    /// The chronicle must outlive the cables.
    Cables(Chronicle& chronicle, Tell tell) : chronicle_(chronicle), tell_(std::move(tell)) {}

    /// Plugs and unplugs cables until these are there.
    void want(std::set<sim::Edge> wanted, Duration hop);
    /// Delivers what has arrived, and plugs in again what a phone has dropped a while ago.
    void advance();
    /// Unplugs all cables of a seat whose phone has gone.
    void unplug(Seat seat);
    /// One end has dropped the other.
    void drop(Seat by, CableId id);

    /// Sends a message in hexadecimal. Each block or payment in it that is new, or announced and
    /// new, is charged to the sender. What it cannot pay for is not carried.
    void carry(Seat from, CableId id, std::string_view hex, const Spend& spend);
    /// Hands an item to a student without a cable, in the time of one hop. It contains these blocks
    /// or payments, as the recording numbers them.
    void hand(Seat from, Seat to, json::value item, bool is_block,
              std::span<const std::uint32_t> numbers);

private:
    struct Cable {
        sim::Edge ends;
        std::array<Duration, 2> last_arrival{};  ///< at the low and at the high end
        std::array<std::size_t, 2> bytes{};      ///< on their way there
    };
    struct Parcel {
        CableId cable = 0;
        bool to_high = false;
        std::string hex;
    };
    /// A payment can be left out. Without a block or a header, the two must begin again.
    enum class Fate : std::uint8_t { carried, discarded, unplugs };
    /// What a message contains, as the recording numbers it.
    struct Load {
        Fate fate = Fate::carried;
        bool is_block = false;
        std::optional<std::uint32_t> number{};
    };

    /// The other end of a cable of this seat.
    [[nodiscard]] std::optional<Seat> other_end(Seat seat, CableId id) const;
    void remove(CableId id);
    [[nodiscard]] Load inspect(ByteView message, const Spend& spend);
    [[nodiscard]] Load inspect_payment(ByteView bytes, const Spend& spend);
    [[nodiscard]] Load inspect_block(ByteView bytes, const Spend& spend);

    Chronicle& chronicle_;
    Tell tell_;
    Duration hop_;
    std::set<sim::Edge> wanted_;
    std::map<CableId, Cable> cables_;
    std::map<sim::Edge, CableId> plugged_;
    std::map<sim::Edge, Duration> resting_until_;
    std::multimap<Duration, Parcel> parcels_;                       ///< by arrival
    std::multimap<Duration, std::pair<Seat, json::value>> handed_;  ///< by arrival
    CableId next_id_ = 0;
};

}  // namespace bezant::web
