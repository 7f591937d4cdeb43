// SPDX-License-Identifier: Apache-2.0
// The module that simulates one run.
#include <string_view>

#include "study/report/models/model_run.hpp"
#include "wasm/module.hpp"
#include "web/api/target.hpp"
#include "web/run_host.hpp"
#include "web/run_loader.hpp"
#include "web/run_reply.hpp"
#include "web/start_json.hpp"

namespace bezant::web {

namespace {

/// Simulates a choice to its end as `bezant simulate` does, also one that the page cannot show,
/// and replies with its digest. Tests compare the module with the program by this.
Reply digest_reply(std::string_view choice_text) {
    const auto choice = choice_from_json(choice_text);
    if (!choice) return failure_reply(400, choice.error());
    const auto loaded =
        sim::load_scenario(flags_of(*choice), {.files = KeptFiles{nullptr}.reader()});
    if (!loaded) return failure_reply(400, loaded.error());
    const report::RunOutcome outcome = report::make_run(*loaded)->finish({});
    if (outcome.failure) return failure_reply(500, Error{.what = outcome.error.with_names({})});
    return {.body = json_text(json::object{{"digest", outcome.digest}})};
}

RunHost& host() {
    static RunHost only{loader_of_requests(KeptFiles{nullptr}, RunLimits{})};
    return only;
}

}  // namespace

Reply module_reply(std::string_view target, std::string_view body) {
    const std::string_view path = path_of(target);
    if (path == "/api/start") return {.body = start_in_json(choice_of({}), WorldKind::simulation)};
    if (path == "/api/digest") return digest_reply(body);
    return host().answer(target, body);
}

bool advance_module() { return host().advance(); }

}  // namespace bezant::web
