// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/asio/steady_timer.hpp>
#include <boost/unordered/unordered_flat_map.hpp>
#include <cstdint>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "cli/up/fleet/fleet.hpp"
#include "cli/up/live/fleet_recorder.hpp"
#include "system/http/http_service.hpp"
#include "web/exclusion.hpp"

namespace bezant::live {

/// Returns an exclusion between threads. Its copies share one mutex.
[[nodiscard]] inline web::Exclusion mutex_exclusion() {
    return [mutex = std::make_shared<std::mutex>()](const std::function<void()>& work) {
        const std::lock_guard lock{*mutex};
        work();
    };
}

/// A fleet that visitors of the page watch, and whose wallets they use. It belongs to the fleet's
/// thread.
class VisitedFleet {
public:
    /// Records from now on. The wallets must be unlocked before anybody pays. The arguments must
    /// outlive this object.
    VisitedFleet(fleet::Fleet& fleet, const sim::Graph& graph, const report::People& people);
    VisitedFleet(const VisitedFleet&) = delete;
    VisitedFleet& operator=(const VisitedFleet&) = delete;
    ~VisitedFleet();

    /// What the page asks. It may be served on another thread, and must not outlive this object.
    [[nodiscard]] std::unique_ptr<system::HttpService> make_site(const std::string& secret_path);

    /// To be told of the fleet's rounds.
    [[nodiscard]] FleetRecorder& recorder() { return recorder_; }

    /// Makes the payments that visitors have asked for, and returns how many succeeded. The page
    /// shows the others with the reason.
    std::uint64_t pay();

private:
    void on_event(sim::ParticipantId who, const fleet::ReportedEvent& event);
    [[nodiscard]] std::optional<TransactionIndex> find_payment(sim::ParticipantId who,
                                                               const std::string& id);
    void record_regularly();

    fleet::Fleet& fleet_;
    web::Recording recording_{mutex_exclusion()};
    FleetRecorder recorder_;
    boost::asio::steady_timer timer_;
    Duration looked_at_;
    std::vector<sim::Action> wanted_;                                    ///< payments
    boost::unordered_flat_map<std::string, TransactionIndex> payments_;  ///< by id
};

}  // namespace bezant::live
