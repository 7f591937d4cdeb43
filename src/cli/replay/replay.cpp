// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <array>
#include <cstdio>
#include <memory>
#include <string>

#include "cli/common/command.hpp"
#include "cli/common/flag_values.hpp"
#include "cli/common/terminal.hpp"
#include "cli/replay/replay_trace.hpp"
#include "core/base/hex.hpp"
#include "core/text/json.hpp"
#include "core/version/version.hpp"
#include "node/record/replay.hpp"
#include "study/report/text_style.hpp"

namespace bezant::cli {

namespace {

using node::RecordEnding;
using node::ReplayReport;

struct ReplayFlags {
    std::string file;
    std::uint64_t until = 0;  ///< number of events; 0: replay the whole record
    bool trace = false;
    bool json = false;
};

/// Shows the progress of a replay, if standard error is a terminal.
class ReplayProgress final : public node::ReplayWatcher {
public:
    ReplayProgress() : is_shown_(errors_go_to_terminal()) {}

    void begins(std::uint64_t number, const node::TimedEvent& /*event*/, const Archive& /*archive*/,
                double read) override {
        constexpr std::uint64_t events_between = 1'024;
        if (!is_shown_ || number % events_between != 0) return;
        fmt::print(stderr, "\r\x1b[K{:3.0f} %  event {}", 100 * read, report::grouped(number));
        std::fflush(stderr);
    }
    void finish() const {
        if (is_shown_) fmt::print(stderr, "\r\x1b[K");
    }

private:
    bool is_shown_;
};

std::string_view text_of(RecordEnding ending) {
    switch (ending) {
        case RecordEnding::clean:
            return "the node stopped normally";
        case RecordEnding::after_event:
            return "the record stops between two events: the node was killed, or the file cut off";
        case RecordEnding::in_event:
            return "the record stops during its last event, which may have crashed the node";
        case RecordEnding::not_reached:
            return "not reached, because of --until";
    }
    return {};
}

std::string_view name_of(RecordEnding ending) {
    constexpr std::array<std::string_view, 4> names{"clean", "after_event", "in_event",
                                                    "not_reached"};
    return names[static_cast<std::size_t>(ending)];
}

double seconds_of(const ReplayReport& report) {
    return static_cast<double>((report.last_at - report.start.at).microseconds) / 1e6;
}

std::string ending_text(const ReplayReport& report) {
    std::string text{text_of(report.ending)};
    if (report.is_torn) text += "; its last bytes are incomplete";
    if (report.lacks_signature) text += "; a signature of the last event is missing";
    return text;
}

void print_report(const ReplayReport& report) {
    const report::TextStyle style = output_style(Colour::automatic);
    const auto line = [](std::string_view label, const std::string& text) {
        fmt::print("  {:<14}{}\n", label, text);
    };
    line("network", report.start.parameters.name);
    line("recorded",
         fmt::format("{} UTC, by bezant {}", moment_text(report.start.at), report.start.version));
    line("events",
         fmt::format("{} in {:.3f} s", report::grouped(report.events), seconds_of(report)));
    if (report.skipped_events > 0)
        line("not replayed", report::counted(report.skipped_events, "later event", "later events"));
    line("tip", to_hex_reversed(report.standing.tip.view()));
    line("height", report::grouped(report.standing.height.value));
    line("waiting", report::counted(report.standing.payments, "payment", "payments"));
    line("digest", to_hex(report.digest.view()));
    line("end", ending_text(report));
    if (report.divergence || report.damage) return;
    fmt::print("{}\n",
               report::toned(style, report::Tone::good, "  every event had the recorded result"));
}

void print_json(const ReplayReport& report) {
    boost::json::array pool;
    for (const TransactionId& id : report.pool) pool.emplace_back(to_hex_reversed(id.view()));
    boost::json::object object{{"network", report.start.parameters.name},
                               {"version", report.start.version},
                               {"key", to_hex(report.start.key.view())},
                               {"events", report.events},
                               {"skipped_events", report.skipped_events},
                               {"seconds", seconds_of(report)},
                               {"tip", to_hex_reversed(report.standing.tip.view())},
                               {"height", report.standing.height.value},
                               {"mempool", std::move(pool)},
                               {"digest", to_hex(report.digest.view())},
                               {"ending", name_of(report.ending)},
                               {"torn", report.is_torn},
                               {"parted_at", nullptr}};
    if (report.divergence) object["parted_at"] = report.divergence->event;
    fmt::print("{}\n", json_text(object));
}

ExitCode verdict_of(const ReplayReport& report) {
    if (report.divergence) {
        print_error(
            fmt::format("event {}, of {} UTC: the participant {}", report.divergence->event,
                        moment_text(report.divergence->at), report.divergence->what),
            report.start.version == program_version()
                ? "--trace lists all events"
                : fmt::format("--trace lists all events. Bezant {} wrote the record, and this is "
                              "{}: to repeat it to its end, use that version",
                              report.start.version, program_version()));
    }
    if (report.damage) print_error(report.damage->what, report.damage->advice);
    if (report.divergence) return ExitCode::check_failed;
    return report.damage ? ExitCode::input : ExitCode::good;
}

ExitCode replay_record(const ReplayFlags& flags) {
    ReplayProgress progress;
    ReplayTrace trace;
    node::ReplayWatcher* watcher = &progress;
    if (flags.trace) watcher = &trace;
    const auto report = node::replay(
        {.file = flags.file, .events_max = flags.until != 0 ? flags.until : UINT64_MAX}, *watcher);
    progress.finish();
    if (!report) {
        print_error(fmt::format("{}: {}", flags.file, report.error().what), report.error().advice);
        return exit_code_of(report.error().kind);
    }
    if (flags.json)
        print_json(*report);
    else
        print_report(*report);
    return verdict_of(*report);
}

}  // namespace

Command add_replay(CLI::App& program) {
    CLI::App* app =
        program.add_subcommand("replay", "Replay a node's recorded events deterministically");
    const auto flags = std::make_shared<ReplayFlags>();
    app->add_option("file", flags->file, "Record, as 'bezant node --record' writes it")->required();
    app->add_option("--until", flags->until, "Stop after this number of events")
        ->option_text("NUMBER")
        ->check(allow_whole_number(1, UINT64_MAX));
    CLI::Option* trace =
        app->add_flag("--trace", flags->trace, "Print each event and how the participant reacts");
    app->add_flag("--json", flags->json, "Print only the result, as JSON")->excludes(trace);
    app->footer("Example: bezant replay node.bzr --trace --until 100");
    return {app, [flags] { return replay_record(*flags); }};
}

}  // namespace bezant::cli
