// SPDX-License-Identifier: Apache-2.0
#include <unistd.h>

#include <boost/asio/io_context.hpp>
#include <boost/asio/posix/stream_descriptor.hpp>
#include <memory>
#include <utility>

#include "cli/view/simulation_site.hpp"
#include "python/behaviour.hpp"
#include "python/setup.hpp"
#include "study/report/people.hpp"
#include "system/files.hpp"
#include "system/http/http_server.hpp"
#include "system/os/machine.hpp"
#include "web/run_loader.hpp"

namespace bezant::python {

namespace {

/// Returns a loader whose runs of the first scenario have the functions that `callbacks_of` gives
/// for their settings, seed and names.
web::Loader with_behaviour(web::Loader loader, std::string scenario, Shared callbacks_of) {
    return [loader = std::move(loader), scenario = std::move(scenario),
            callbacks_of = std::move(callbacks_of)](const web::Choice& choice) {
        auto setup = loader(choice);
        if (!setup || choice.scenario != scenario) return setup;
        const Locked lock;
        const py::object callbacks =
            (*callbacks_of)(choice.settings, setup->scenario.seed,
                            report::labels_of(setup->scenario.participants, setup->labels));
        if (callbacks.is_none()) return setup;
        setup->scenario.own = behaviour_of(callbacks, std::make_shared<Control>());
        setup->source.command = "# This run needs its functions in Python.";
        return setup;
    };
}

std::unique_ptr<cli::SimulationSite> site_of(const Setup& setup, py::object callbacks_of) {
    const web::Choice first = web::choice_of(setup.choice);
    const KeptFiles files{web::reader_with(setup.files, system::read_named_file)};
    const sim::Graph graph = or_raise(web::load_run(first, {.files = files.reader()})).graph;
    sim::read_named_files(web::flags_of(first), files.reader());
    auto site = std::make_unique<cli::SimulationSite>(
        first,
        with_behaviour(web::loader_of_requests(files, web::RunLimits::admitting(graph)),
                       first.scenario, share(std::move(callbacks_of))),
        cli::run_memory_bytes_max +
            system::peak_memory_bytes());  // a run inherits the interpreter's
    site->allow_frames();
    return site;
}

/// Serves the page on this machine until the other end of the socket `parent` is closed. Calls
/// `started` with the port. The process must have no other thread, because each run is a fork of
/// it.
void serve_page(const Setup& setup, py::object callbacks_of, std::uint16_t port,
                std::string proxy_name_ending, int parent, const py::object& started) {
    boost::asio::io_context loop;
    auto site = site_of(setup, std::move(callbacks_of));
    site->trust_proxy(std::move(proxy_name_ending));
    const auto server = or_raise(
        system::HttpServer::start(loop, std::move(site),
                                  {.addresses = {{.host = ipv4_host(127, 0, 0, 1), .port = port}},
                                   .body_bytes_max = web::choice_bytes_max}));
    boost::asio::posix::stream_descriptor lifeline{loop, dup(parent)};
    lifeline.async_wait(lifeline.wait_read, [&](const boost::system::error_code&) { loop.stop(); });
    started(server->addresses().front().port);
    const Unlocked unlocked;
    loop.run();
}

}  // namespace

void bind_page(py::module_& module) { module.def("serve_page", &serve_page); }

}  // namespace bezant::python
