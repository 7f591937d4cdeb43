// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "base/problem.hpp"
#include "base/result.hpp"
#include "server/http_service.hpp"
#include "view/choice.hpp"
#include "view/run_process.hpp"

namespace bezant::view {

/// The most memory that one run may use.
inline constexpr std::size_t run_memory_bytes_max = 2'000'000'000;

/// Serves the page and the runs that its visitors ask for; page/src/protocol.ts describes the
/// requests. It keeps the last runs, and cancels older ones. Each lives in a RunProcess, so the
/// program must have no other thread.
class SimulationSite final : public server::HttpService {
public:
    /// Loads the scenario and network of a choice. It is called in the run's process.
    using Loader = std::function<Result<RunSetup, Problem>(const Choice&)>;

    /// The page begins with `first`.
    SimulationSite(Choice first, Loader loader,
                   std::size_t memory_bytes_max = run_memory_bytes_max);

    [[nodiscard]] std::optional<server::HttpResponse> refuse(
        const server::RequestHead& head) const override;
    [[nodiscard]] boost::asio::awaitable<server::HttpResponse> answer(
        const server::RequestHead& head, std::string_view body) override;
    void close() override;

private:
    [[nodiscard]] boost::asio::awaitable<server::HttpResponse> start_run(std::string_view text);
    [[nodiscard]] boost::asio::awaitable<server::HttpResponse> ask_run(std::uint64_t number,
                                                                       std::string_view target,
                                                                       std::string_view body);
    /// Ends and forgets the run with this number, if there is one.
    void cancel(std::uint64_t number);

    Choice first_;
    Loader loader_;
    std::size_t memory_bytes_max_;
    std::uint64_t last_run_ = 0;
    /// By number. Requests that wait for a run share it.
    std::map<std::uint64_t, std::shared_ptr<RunProcess>> runs_;
};

}  // namespace bezant::view
