// SPDX-License-Identifier: Apache-2.0
// The texts are the limits of participants and of links, and then the path and bytes of each file.
#include "cli/view/scenario_briefing.hpp"

#include <tuple>

namespace bezant::cli {

Result<Briefing> scenario_briefing(const web::Choice& first, const FileReader& source) {
    Briefing briefing(2);
    const KeptFiles files{[&](const std::string& path, std::size_t bytes_max) {
        auto bytes = source(path, bytes_max);
        if (bytes) {
            briefing.push_back(path);
            briefing.emplace_back(bytes->begin(), bytes->end());
        }
        return bytes;
    }};
    const auto setup = web::load_run(first, {.files = files.reader()});
    if (!setup) return unexpected(setup.error());
    sim::read_named_files(web::flags_of(first), files.reader());
    const auto limits = web::RunLimits::admitting(setup->graph);
    briefing[0] = std::to_string(limits.participants_max);
    briefing[1] = std::to_string(limits.links_max);
    return briefing;
}

web::Loader scenario_loader(const Briefing& briefing) {
    std::size_t path_at = 2;
    const KeptFiles files{[&](const std::string& /*path*/, std::size_t /*bytes_max*/) {
        const std::string& bytes = briefing.at(path_at + 1);
        return Bytes{bytes.begin(), bytes.end()};
    }};
    for (; path_at < briefing.size(); path_at += 2)
        std::ignore = files.reader()(briefing[path_at], SIZE_MAX);
    return web::loader_of_requests(files, {.participants_max = std::stoull(briefing.at(0)),
                                           .links_max = std::stoull(briefing.at(1))});
}

}  // namespace bezant::cli
