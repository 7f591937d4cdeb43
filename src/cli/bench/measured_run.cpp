// SPDX-License-Identifier: Apache-2.0
#include "cli/bench/measured_run.hpp"

#include <fmt/format.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <chrono>
#include <cstring>
#include <iostream>
#include <map>
#include <sstream>

#include "cli/common/signature_workers.hpp"
#include "core/text/json.hpp"
#include "study/report/event_log.hpp"
#include "study/report/models/model_run.hpp"
#include "study/report/plain_numbers.hpp"
#include "study/report/run_ledger.hpp"
#include "system/files.hpp"
#include "system/os/file.hpp"
#include "system/os/machine.hpp"

namespace bezant::cli {

namespace {

double seconds_of(const timeval& time) {
    return static_cast<double>(time.tv_sec) + static_cast<double>(time.tv_usec) / 1e6;
}

double cpu_seconds() {
    rusage used{};
    (void)::getrusage(RUSAGE_SELF, &used);
    return seconds_of(used.ru_utime) + seconds_of(used.ru_stime);
}

/// Measures the set-up of a simulation and its run separately.
class Stopwatch {
public:
    void end_setup() {
        setup_cpu_ = cpu_seconds() - begun_cpu_;
        started_ = Clock::now();
    }
    void stop(Measured& measured) const {
        measured.wall_seconds = std::chrono::duration<double>(Clock::now() - started_).count();
        measured.setup_cpu_seconds = setup_cpu_;
        measured.cpu_seconds = cpu_seconds() - begun_cpu_ - setup_cpu_;
        measured.peak_rss_bytes = system::peak_memory_bytes();
    }

private:
    using Clock = std::chrono::steady_clock;
    double begun_cpu_ = cpu_seconds();
    double setup_cpu_ = 0;
    Clock::time_point started_ = Clock::now();
};

Result<Measured> run_in_this_process(const sim::ScenarioChoice& choice, bool has_output) {
    Stopwatch watch;
    const auto loaded = sim::load_scenario(choice, {.files = system::read_named_file});
    if (!loaded) return unexpected{loaded.error()};
    const auto verifier = make_signature_workers();
    const report::LineSink discard = [](std::string_view) {};
    report::EventLog events{discard};
    const auto run = report::make_run(*loaded, {.tables = has_output,
                                                .messages = has_output,
                                                .charts = has_output,
                                                .arrivals = has_output ? discard : nullptr,
                                                .signatures = verifier.get()});
    sim::World* logged = has_output ? run->world() : nullptr;
    if (logged != nullptr) logged->add_observer(events);
    watch.end_setup();
    const report::RunOutcome outcome = run->finish({});
    if (outcome.failure) return unexpected{check_error(outcome.error.with_names({}))};
    if (logged != nullptr) (void)report::ledger_file_of(*logged);
    if (has_output) {
        std::ostringstream text;
        run->print(text, {}, report::Detail::full);
        (void)run->summary_json("", 0, {});
        (void)run->tables();
        (void)run->document(run->charts(), {});
    }
    Measured measured;
    watch.stop(measured);
    std::map<std::string, double> figures;
    for (const report::Measure& each : run->measures()) figures[each.name] = each.value;
    const bool has_full_nodes = run->world() != nullptr;
    measured.participants = loaded->scenario.participants;
    measured.blocks = static_cast<std::uint64_t>(figures.at("blocks.mined"));
    measured.payments = static_cast<std::uint64_t>(figures["transactions.confirmed"]);
    measured.virtual_seconds = figures.at("virtual_seconds");
    measured.events = static_cast<std::uint64_t>(figures.at("events"));
    measured.p50_ms = figures[has_full_nodes ? "propagation.p50_ms" : "propagation.half_ms"];
    measured.p90_ms = figures[has_full_nodes ? "propagation.p90_ms" : "propagation.nine_tenths_ms"];
    measured.digest = outcome.digest;
    return measured;
}

/// The message of the child process: the figures or a failure, as JSON.
std::string encode_outcome(const std::string& name, Result<Measured> outcome) {
    if (outcome) {
        outcome->name = name;
        return json_text(to_json(*outcome));
    }
    return json_text(json::object{{"kind", static_cast<int>(outcome.error().kind)},
                                  {"what", outcome.error().message()},
                                  {"advice", outcome.error().advice}});
}

Error failure_of_system(std::string_view what) {
    return environment_error(fmt::format("{}: {}", what, std::strerror(errno)));
}

std::string read_all(int descriptor) {
    std::string text;
    std::array<char, 4'096> part{};
    while (true) {
        const ssize_t count = ::read(descriptor, part.data(), part.size());
        if (count < 0 && errno == EINTR) continue;
        if (count <= 0) return text;
        text.append(part.data(), static_cast<std::size_t>(count));
    }
}

double number(const json::object& object, std::string_view key) {
    return double_from_json(object.at(key)).value_or(0);
}

std::uint64_t count(const json::object& object, std::string_view key) {
    return object.at(key).to_number<std::uint64_t>();
}

std::string text(const json::object& object, std::string_view key) {
    return std::string{object.at(key).as_string()};
}

Result<Measured> decode_outcome(const std::string& message) {
    const json::value value = json_or_null(message);
    if (!value.is_object()) {
        return unexpected{environment_error("the measured process ended early",
                                            "check that there is enough free memory")};
    }
    const json::object& object = value.as_object();
    if (object.contains("kind")) {
        return unexpected{Error{.what = text(object, "what"),
                                .advice = text(object, "advice"),
                                .kind = static_cast<ErrorKind>(count(object, "kind"))}};
    }
    const json::object& propagation = object.at("propagation").as_object();
    return Measured{.name = text(object, "name"),
                    .participants = count(object, "participants"),
                    .blocks = count(object, "blocks"),
                    .payments = count(object, "payments"),
                    .virtual_seconds = number(object, "virtual_seconds"),
                    .wall_seconds = number(object, "wall_seconds"),
                    .cpu_seconds = number(object, "cpu_seconds"),
                    .setup_cpu_seconds = number(object, "setup_cpu_seconds"),
                    .events = count(object, "events"),
                    .peak_rss_bytes = count(object, "peak_rss_bytes"),
                    .p50_ms = number(propagation, "p50_ms"),
                    .p90_ms = number(propagation, "p90_ms"),
                    .digest = text(object, "digest")};
}

}  // namespace

double Measured::cpu_us_per_participant_block() const {
    const auto pairs = static_cast<double>(participants * blocks);
    return pairs > 0 ? cpu_seconds * 1e6 / pairs : 0;
}

json::object to_json(const Measured& measured) {
    return {{"name", measured.name},
            {"participants", measured.participants},
            {"blocks", measured.blocks},
            {"payments", measured.payments},
            {"virtual_seconds", measured.virtual_seconds},
            {"wall_seconds", measured.wall_seconds},
            {"cpu_seconds", measured.cpu_seconds},
            {"setup_cpu_seconds", measured.setup_cpu_seconds},
            {"events", measured.events},
            {"peak_rss_bytes", measured.peak_rss_bytes},
            {"cpu_us_per_participant_block", measured.cpu_us_per_participant_block()},
            {"propagation", {{"p50_ms", measured.p50_ms}, {"p90_ms", measured.p90_ms}}},
            {"digest", measured.digest}};
}

Result<Measured> run_measured(const std::string& name, const sim::ScenarioChoice& choice,
                              bool has_output) {
    std::array<int, 2> ends{};
    if (::pipe(ends.data()) != 0) return unexpected{failure_of_system("cannot make a pipe")};
    const system::File reading{ends[0]};
    system::File writing{ends[1]};
    std::cout.flush();
    const pid_t child = ::fork();
    if (child < 0) return unexpected{failure_of_system("cannot start a process")};
    if (child == 0) {
        (void)system::write_all(
            writing.descriptor(),
            as_bytes(encode_outcome(name, run_in_this_process(choice, has_output))));
        ::_exit(0);
    }
    writing = system::File{-1};
    const std::string message = read_all(reading.descriptor());
    int status = 0;
    while (::waitpid(child, &status, 0) < 0 && errno == EINTR) {
    }
    return decode_outcome(message);
}

}  // namespace bezant::cli
