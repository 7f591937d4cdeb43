// SPDX-License-Identifier: Apache-2.0
// Checks that any request of the page gets an answer of the form that it names. The first line is
// the target, the rest is the body. Without a target, the body chooses a run.
#include "fuzz/text_input.hpp"
#include "web/run_host.hpp"

namespace {

using namespace bezant;

web::RunHost new_host() {
    return web::RunHost{
        web::loader_of_requests(KeptFiles{nullptr}, {.participants_max = 12, .links_max = 70})};
}

web::RunHost& finished_run() {
    // It is never destroyed, because that needs other static objects.
    static web::RunHost& host = *new web::RunHost{new_host()};
    [[maybe_unused]] static const bool is_finished = [] {
        const auto reply = host.answer("/api/run", R"({"scenario": "classroom", "settings":
            ["participants=3", "workload.rounds=1", "network.proof_of_work=sampled"]})");
        CHECK(reply.status == 200, reply.body.c_str());
        while (host.advance()) {
        }
        return true;
    }();
    return host;
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    std::string_view body = fuzz::text_of(data, size);
    const std::string_view target = fuzz::take_line(body);
    const web::Reply reply =
        target.empty() ? new_host().answer("/api/run", body) : finished_run().answer(target, body);
    if (reply.form != web::Reply::Form::json) return 0;
    const json::value answer = json_or_null(reply.body);
    CHECK(answer.is_object(), "an answer is an object");
    CHECK(reply.status == 200 || !text_in(answer, "what").empty(), "a refusal says why");
    return 0;
}
