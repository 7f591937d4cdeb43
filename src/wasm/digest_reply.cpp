// SPDX-License-Identifier: Apache-2.0
#include "wasm/digest_reply.hpp"

#include "study/report/models/model_run.hpp"
#include "web/run_loader.hpp"

namespace bezant::web {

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

}  // namespace bezant::web
