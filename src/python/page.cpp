// SPDX-License-Identifier: Apache-2.0
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/io_context.hpp>
#include <chrono>
#include <future>
#include <memory>
#include <optional>
#include <utility>

#include "cli/view/scenario_briefing.hpp"
#include "cli/view/simulation_site.hpp"
#include "python/behaviour.hpp"
#include "python/setup.hpp"
#include "sim/scenario/exercise/participant_lookup.hpp"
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
                            sim::labels_of(setup->scenario.participants, setup->labels));
        if (callbacks.is_none()) return setup;
        setup->scenario.own = behaviour_of(callbacks, std::make_shared<Control>());
        setup->source.command = "# This run needs its functions in Python.";
        return setup;
    };
}

/// The briefing ends with the first scenario and the user's pickled functions.
cli::RunOrder order_of(const Setup& setup, std::vector<std::string> command,
                       std::string functions) {
    cli::Briefing briefing = or_raise(cli::scenario_briefing(
        web::choice_of(setup.choice), web::reader_with(setup.files, system::read_named_file)));
    briefing.push_back(setup.choice.scenario);
    briefing.push_back(std::move(functions));
    return {.command = std::move(command), .briefing = std::move(briefing)};
}

/// `unpack` makes `callbacks_of` from the pickled functions. If it raises, each choice is refused.
web::Loader loader_with_functions(cli::Briefing briefing, const py::object& unpack) {
    const Locked lock;
    const py::bytes functions{briefing.back()};
    briefing.pop_back();
    std::string scenario = std::move(briefing.back());
    briefing.pop_back();
    try {
        return with_behaviour(cli::scenario_loader(briefing), std::move(scenario),
                              share(unpack(functions)));
    } catch (const py::error_already_set& raised) {
        const std::string what = py::str{raised.value()};
        return [what](const web::Choice&) -> Result<web::RunSetup> {
            return unexpected(input_error(what));
        };
    }
}

[[noreturn]] void work_for_page(const py::object& unpack) {
    const Unlocked unlocked;
    // The interpreter does not count. On Linux the peak even begins with that of the parent.
    cli::work_on_run(
        [&](cli::Briefing briefing) { return loader_with_functions(std::move(briefing), unpack); },
        cli::run_memory_bytes_max + system::peak_memory_bytes());
}

/// Lets a worker unpack the functions and build a small run. Returns its failure in JSON, if any.
std::optional<std::string> try_page_worker(const Setup& setup, std::vector<std::string> command,
                                           std::string functions) {
    cli::RunProcess run{order_of(setup, std::move(command), std::move(functions))};
    std::optional<std::string> failure;
    boost::asio::io_context loop;
    boost::asio::co_spawn(loop, run.ask("/api/run", R"({"scenario": "classroom"})"),
                          [&](const std::exception_ptr& thrown, const web::Reply& reply) {
                              if (thrown) std::rethrow_exception(thrown);
                              if (reply.status != 200) failure = reply.body;
                          });
    while (!loop.stopped()) {
        if (PyErr_CheckSignals() != 0) throw py::error_already_set{};
        const Unlocked unlocked;
        loop.run_for(std::chrono::milliseconds{50});
    }
    return failure;
}

/// Serves the page on this machine, on a thread that never needs the interpreter.
class PageServer {
public:
    PageServer(const Setup& setup, std::vector<std::string> command, std::string functions,
               std::uint16_t port, std::string proxy_name_ending) {
        auto site = std::make_unique<cli::SimulationSite>(
            web::choice_of(setup.choice),
            order_of(setup, std::move(command), std::move(functions)));
        site->allow_frames();
        site->trust_proxy(std::move(proxy_name_ending));
        server_ = or_raise(system::HttpServer::start(
            *loop_, std::move(site),
            {.addresses = {{.host = ipv4_host(127, 0, 0, 1), .port = port}},
             .body_bytes_max = web::choice_bytes_max}));
        port_ = server_->addresses().front().port;
        serving_ = std::async(std::launch::async, [this] { loop_->run(); });
    }

    [[nodiscard]] std::uint16_t port() const { return port_; }

    /// Ends the thread and the runs, and frees all resources.
    void close() {
        if (!loop_) return;
        loop_->stop();
        serving_.wait();
        server_.reset();
        loop_.reset();
    }

private:
    std::unique_ptr<boost::asio::io_context> loop_ = std::make_unique<boost::asio::io_context>();
    std::unique_ptr<system::HttpServer> server_;
    std::future<void> serving_;  ///< also keeps a failed CHECK from ending the interpreter
    std::uint16_t port_ = 0;
};

}  // namespace

void bind_page(py::module_& module) {
    module.def("work_for_page", [](const py::object& unpack) { work_for_page(unpack); });
    module.def("try_page_worker", &try_page_worker);
    // It is never destroyed: a fork of the interpreter would wait for a thread that it lacks.
    py::class_<PageServer, std::unique_ptr<PageServer, py::nodelete>>(module, "PageServer")
        .def(py::init<const Setup&, std::vector<std::string>, std::string, std::uint16_t,
                      std::string>())
        .def("port", &PageServer::port)
        .def("close", &PageServer::close);
}

}  // namespace bezant::python
