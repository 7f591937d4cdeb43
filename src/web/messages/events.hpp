// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/text/message.hpp"
#include "sim/faults/fault_event.hpp"

template <>
inline constexpr auto bezant::last_of<bezant::sim::FaultEvent::Kind> =
    bezant::sim::FaultEvent::Kind::reconnect_all;

// What happens in a run. Times count from its start. The journal of a class stores these events, so
// their names are part of that file's format.
namespace bezant::web::page {

/// These are indices of `World::participants`, `Part::blocks` and `Part::payments`.
using ParticipantNumber = Index<"ParticipantNumber">;
using BlockNumber = Index<"BlockNumber">;
using PaymentNumber = Index<"PaymentNumber">;

/// A participant stops, or a simulated one begins or ends its mining.
struct ParticipantEvent {
    OneOf<"stopped", "mines", "rests"> kind;
    ParticipantNumber who;
};
BOOST_DESCRIBE_STRUCT(ParticipantEvent, (), (kind, who))

/// The first connection of a pair begins, or its last one ends.
struct LinkEvent {
    OneOf<"connected", "disconnected"> kind;
    ParticipantNumber who;
    ParticipantNumber other;
};
BOOST_DESCRIBE_STRUCT(LinkEvent, (), (kind, who, other))

struct RoundEvent {
    OneOf<"round", "agreed"> kind;
    std::uint32_t round = 0;
};
BOOST_DESCRIBE_STRUCT(RoundEvent, (), (kind, round))

/// All rounds of the real nodes are over. They keep running, and mine while a payment waits.
using RoundsOverEvent = Only<"kind", OneOf<"roundsOver">>;

/// A participant starts with the last block that its disk has kept, mines a block, or gets a valid
/// one that its best chain lacks.
struct BlockEvent {
    OneOf<"started", "mined", "stale"> kind;
    ParticipantNumber who;
    BlockNumber block;
};
BOOST_DESCRIBE_STRUCT(BlockEvent, (), (kind, who, block))

/// A participant's last search ends. From `from` on, it tries a header's nonces, beginning at 0.
struct SearchEvent {
    OneOf<"search"> kind{};
    ParticipantNumber who;
    Duration from;
    BlockNumber previous;
    std::string header;
};
BOOST_DESCRIBE_STRUCT(SearchEvent, (), (kind, who, from, previous, header))

/// A block has become final by the votes of these signers. Real nodes do not report it.
struct CertificateEvent {
    OneOf<"certified"> kind{};
    BlockNumber block;
    std::vector<ParticipantNumber> signers{};
};
BOOST_DESCRIBE_STRUCT(CertificateEvent, (), (kind, block, signers))

/// A participant's best chain now ends with this block. Its mempool loses and gains payments.
struct TipEvent {
    OneOf<"tip"> kind{};
    ParticipantNumber who;
    BlockNumber block;
    std::vector<PaymentNumber> removed;
    std::vector<PaymentNumber> added;
};
BOOST_DESCRIBE_STRUCT(TipEvent, (), (kind, who, block, removed, added))

struct BlockRefusal {
    OneOf<"blockRefused"> kind{};
    ParticipantNumber who;
    BlockNumber block;
    std::string_view rule;  ///< a name such as "merkle_root_mismatch"
    std::string detail;     ///< a sentence with what was found and what was expected
};
BOOST_DESCRIBE_STRUCT(BlockRefusal, (), (kind, who, block, rule, detail))

/// A participant's own payment, or another's, enters its mempool.
struct PaymentEvent {
    OneOf<"paid", "held"> kind;
    ParticipantNumber who;
    PaymentNumber payment;
};
BOOST_DESCRIBE_STRUCT(PaymentEvent, (), (kind, who, payment))

struct PaymentRefusal {
    OneOf<"paymentRefused"> kind{};
    ParticipantNumber who;
    PaymentNumber payment;
    std::string_view rule;
    std::string detail;
};
BOOST_DESCRIBE_STRUCT(PaymentRefusal, (), (kind, who, payment, rule, detail))

/// A participant had `payment`, and saw another one of the same coin: alone, or in a block that it
/// takes.
struct DoubleSpendEvent {
    OneOf<"doubleSpend"> kind{};
    ParticipantNumber who;
    PaymentNumber payment;
    PaymentNumber refused;
};
BOOST_DESCRIBE_STRUCT(DoubleSpendEvent, (), (kind, who, payment, refused))

/// A participant could not pay, or has disconnected a peer. `detail` says why.
struct TroubleEvent {
    OneOf<"notPaid", "peerDropped"> kind;
    ParticipantNumber who;
    std::string detail;
};
BOOST_DESCRIBE_STRUCT(TroubleEvent, (), (kind, who, detail))

/// What came of an action. An order to mine has its result when the search ends.
struct ActionResult {
    OneOf<"result"> kind{};
    std::size_t action = 0;  ///< an index of `Choice::actions`
    bool is_done = false;
    std::string detail;
};
BOOST_DESCRIBE_STRUCT(ActionResult, (), (kind, action, is_done, detail))

/// The damage of an action, which is a fault with a duration, is over.
struct RepairEvent {
    OneOf<"repaired"> kind{};
    std::size_t action = 0;
};
BOOST_DESCRIBE_STRUCT(RepairEvent, (), (kind, action))

/// These are sim::LinkChoice and sim::PossibleOrders, with names in their sentences.
struct LinkChoice {
    ParticipantNumber neighbour;
    std::string obstacle;
    bool can_be_mended = false;
};
BOOST_DESCRIBE_STRUCT(LinkChoice, (), (neighbour, obstacle, can_be_mended))
struct PossibleOrders {
    Amount payable;
    std::string limit;
    bool can_mine = false;
    std::vector<LinkChoice> links{};
};
BOOST_DESCRIBE_STRUCT(PossibleOrders, (), (payable, limit, can_mine, links))

struct OrdersEvent {
    OneOf<"possible"> kind{};
    ParticipantNumber who;
    Written<PossibleOrders> orders;
};
BOOST_DESCRIBE_STRUCT(OrdersEvent, (), (kind, who, orders))

struct CutsEvent {
    OneOf<"cuts"> kind{};
    bool has_cuts = false;  ///< whether there is any partition or cut link from now on
};
BOOST_DESCRIBE_STRUCT(CutsEvent, (), (kind, has_cuts))

/// A student of a class tries to cheat, with a block or a payment.
struct CheatEvent {
    OneOf<"cheat"> kind{};
    ParticipantNumber who;
    OneOf<"twice", "forge", "inflate", "tamper"> cheat;
    Omitted<BlockNumber> block{};
    Omitted<PaymentNumber> payment{};
    Omitted<PaymentNumber> rival{};  ///< the first payment of a double spend
};
BOOST_DESCRIBE_STRUCT(CheatEvent, (), (kind, who, cheat, block, payment, rival))

/// What the teacher of a class or a team of students can do to its network.
using ClassFault = OneOf<"split", "heal", "disconnect", "reconnect", "publication">;

/// A fault or a repair. A class that commit becb13a saved has only the sentence.
struct FaultEvent {
    OneOf<"fault"> kind{};
    Omitted<std::variant<sim::FaultEvent::Kind, ClassFault>> fault{};
    Omitted<std::vector<ParticipantNumber>> participants{};
    std::string detail{};
    Omitted<std::vector<ParticipantNumber>> team{};  ///< of a publication
    Omitted<PaymentNumber> payment{};                ///< that a publication takes back
};
BOOST_DESCRIBE_STRUCT(FaultEvent, (), (kind, fault, participants, detail, team, payment))

using Happening = std::variant<ParticipantEvent, LinkEvent, RoundEvent, RoundsOverEvent, BlockEvent,
                               SearchEvent, CertificateEvent, TipEvent, BlockRefusal, PaymentEvent,
                               PaymentRefusal, DoubleSpendEvent, TroubleEvent, ActionResult,
                               RepairEvent, OrdersEvent, CutsEvent, CheatEvent, FaultEvent>;
using Event = Joined<Written<Happening>, Only<"at", Duration>>;

}  // namespace bezant::web::page
