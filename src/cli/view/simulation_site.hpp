// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "cli/view/run_process.hpp"
#include "core/base/result.hpp"
#include "system/http/http_service.hpp"
#include "system/http/page_file.hpp"
#include "web/choice.hpp"

namespace bezant::cli {

/// Serves the page and the runs that its visitors ask for; web/messages describes the
/// requests. It keeps the runs that were used last, and cancels others. Each lives in a RunProcess.
class SimulationSite final : public system::HttpService {
public:
    /// The page begins with `first`.
    SimulationSite(web::Choice first, RunOrder order);

    [[nodiscard]] std::optional<system::HttpResponse> refuse(
        const system::RequestHead& head) const override;
    [[nodiscard]] boost::asio::awaitable<system::HttpResponse> answer(
        const system::RequestHead& head, std::string_view body) override;
    void close() override;

    /// Lets other pages show this one in a frame.
    void allow_frames() { framing_ = system::Framing::any; }
    /// Trusts requests for a name with this ending, whatever their origin. They must come from a
    /// proxy that has identified the user, so the name must not be in the public DNS.
    void trust_proxy(std::string name_ending) { proxy_name_ending_ = std::move(name_ending); }

private:
    struct Kept {
        std::shared_ptr<RunProcess> process;  ///< requests that wait for the run share it
        std::uint64_t page = 0;               ///< the number that its page has chosen, or 0
        bool is_built = false;
        std::uint64_t last_request = 0;  ///< the number of the last request about it
    };

    [[nodiscard]] boost::asio::awaitable<system::HttpResponse> start_run(std::string_view text,
                                                                         std::uint64_t page);
    [[nodiscard]] boost::asio::awaitable<system::HttpResponse> ask_run(std::uint64_t number,
                                                                       std::string_view target,
                                                                       std::string_view body);
    /// Ends and forgets the run with this number, if there is one.
    void cancel(std::uint64_t number);
    void cancel_runs_of(std::uint64_t page);
    /// Cancels all but so many of the runs that are built, or of those that are being built. Those
    /// that were asked about last stay.
    void keep_newest(std::size_t count, bool are_built);

    web::Choice first_;
    RunOrder order_;
    system::Framing framing_ = system::Framing::none;
    std::string proxy_name_ending_;  ///< empty without a proxy
    std::uint64_t last_run_ = 0;
    std::uint64_t requests_ = 0;
    std::map<std::uint64_t, Kept> runs_;  ///< by number
};

}  // namespace bezant::cli
