// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "sim/scenario.hpp"
#include "system/http/http_service.hpp"
#include "web/recording.hpp"

namespace bezant::live {

/// Serves the page for real nodes; web/messages describes the requests. There is one run,
/// number 1. Each action that the page sends is carried out once, now.
class NodesSite final : public system::HttpService {
public:
    struct Nodes {
        std::string scenario;
        std::uint32_t participants = 0;
        /// What is known of them. It may be written while it is read here, and must outlive the
        /// site.
        const web::Recording* recording = nullptr;
        /// Has a payment made. Called on the server's thread.
        std::function<void(const sim::Action&)> pay;
        /// The page is also at "/" and this, which ends with a slash. Only there can it pay, so
        /// that other users of this machine cannot.
        std::string secret_path;
    };
    explicit NodesSite(Nodes nodes) : nodes_(std::move(nodes)) {}

    [[nodiscard]] std::optional<system::HttpResponse> refuse(
        const system::RequestHead& head) const override;
    [[nodiscard]] boost::asio::awaitable<system::HttpResponse> answer(
        const system::RequestHead& head, std::string_view body) override;

private:
    [[nodiscard]] system::HttpResponse read(std::string_view target) const;
    [[nodiscard]] system::HttpResponse act(std::string_view text) const;

    Nodes nodes_;
};

}  // namespace bezant::live
