// SPDX-License-Identifier: Apache-2.0
#include "web/run_host.hpp"

#include <utility>

namespace bezant::web {

Reply RunHost::answer(std::string_view target, std::string_view body) {
    if (run_) return reply_about(*run_, target, body);
    if (sweep_) return {.body = page_text(sweep_->results())};
    const auto built = build(body);
    return built ? Reply{.body = "{}"} : failure_reply(400, built.error());
}

Result<void> RunHost::build(std::string_view choice_text) {
    const auto choice = choice_from_json(choice_text);
    if (!choice) return unexpected(choice.error());
    auto setup = loader_(*choice);
    if (!setup) return unexpected(setup.error());
    if (choice->seeds > 0) {
        sweep_.emplace(*choice, loader_);
    } else {
        run_.emplace(*std::move(setup));
    }
    return {};
}

}  // namespace bezant::web
