// SPDX-License-Identifier: Apache-2.0
#include "cli/up/live/visited_fleet.hpp"

#include <array>
#include <boost/asio/post.hpp>
#include <chrono>
#include <utility>

#include "cli/up/fleet/wallet_calls.hpp"
#include "cli/up/live/nodes_site.hpp"
#include "core/base/hex.hpp"
#include "core/ledger/codec.hpp"

namespace bezant::live {

namespace {

/// How often events are recorded. All that nodes reported since the last time waits for the next
/// time, so that late reports are recorded in order.
constexpr std::chrono::milliseconds recording_interval{150};

}  // namespace

VisitedFleet::VisitedFleet(fleet::Fleet& fleet, const sim::Graph& graph,
                           const report::People& people)
    : fleet_(fleet),
      recorder_(recording_, fleet.world(), graph, people),
      timer_(fleet.executor()),
      looked_at_(fleet.elapsed()) {
    fleet_.watch([this](sim::ParticipantId who, const fleet::ReportedEvent& event) {
        on_event(who, event);
    });
    record_regularly();
}

VisitedFleet::~VisitedFleet() { fleet_.watch({}); }

std::unique_ptr<system::HttpService> VisitedFleet::make_site(const std::string& secret_path) {
    const auto pay = [this](const sim::Action& action) {
        boost::asio::post(fleet_.executor(), [this, action] { wanted_.push_back(action); });
    };
    return std::make_unique<NodesSite>(
        NodesSite::Nodes{.scenario = fleet_.world().scenario().name,
                         .participants = fleet_.world().scenario().participants,
                         .recording = &recording_,
                         .pay = pay,
                         .secret_path = secret_path});
}

std::uint64_t VisitedFleet::pay() {
    std::uint64_t paid = 0;
    for (const sim::Action& action : std::exchange(wanted_, {})) {
        const auto sent = fleet::send(fleet_, {.payer = action.participant,
                                               .payee = action.payee,
                                               .sum = {.amount = action.amount, .fee = action.fee},
                                               .delay = {}});
        if (sent) {
            ++paid;
        } else {
            recorder_.payment_failed(action.participant, sent.error().what, fleet_.elapsed());
        }
    }
    return paid;
}

void VisitedFleet::on_event(sim::ParticipantId who, const fleet::ReportedEvent& event) {
    if (event.kind != fleet::ReportedEvent::Kind::payment_accepted)
        return recorder_.block_reported(who, event);
    if (const auto payment = find_payment(who, event.payment))
        recorder_.payment_reported(who, *payment, event.at);
}

/// Returns nothing for a payment that is in a block already: the page will learn of it from there.
std::optional<TransactionIndex> VisitedFleet::find_payment(sim::ParticipantId who,
                                                           const std::string& id) {
    if (const auto known = payments_.find(id); known != payments_.end()) return known->second;
    const auto index = fleet_.fetch_payment(who, id);
    if (index) payments_.emplace(id, *index);
    return index;
}

void VisitedFleet::record_regularly() {
    recorder_.record_until(std::exchange(looked_at_, fleet_.elapsed()));
    timer_.expires_after(recording_interval);
    timer_.async_wait([this](const boost::system::error_code& cancelled) {
        if (!cancelled) record_regularly();
    });
}

}  // namespace bezant::live
