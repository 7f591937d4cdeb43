// SPDX-License-Identifier: Apache-2.0
#include "web/module/digest_reply.hpp"

#include "sim/relay/relay_world.hpp"
#include "web/run_loader.hpp"

namespace bezant::web {

namespace {

template <class Summary>
Reply reply_after(const Result<Summary, sim::RunFailure>& run) {
    if (!run)
        return failure_reply(500, Error{.what = run.error().check + " " + run.error().detail});
    return {.body = json_text(json::object{{"digest", run->digest}})};
}

}  // namespace

Reply digest_reply(std::string_view choice_text) {
    const auto choice = choice_from_json(choice_text);
    if (!choice) return failure_reply(400, choice.error());
    const auto loaded =
        sim::load_scenario(flags_of(*choice), {.files = KeptFiles{nullptr}.reader()});
    if (!loaded) return failure_reply(400, loaded.error());
    if (loaded->scenario.model == sim::Model::relay) {
        return reply_after(
            sim::RelayWorld{loaded->scenario, loaded->topology, *loaded->regions}.run());
    }
    return reply_after(sim::World{loaded->scenario, loaded->topology.graph}.run());
}

}  // namespace bezant::web
