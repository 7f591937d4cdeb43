// SPDX-License-Identifier: Apache-2.0
#include "study/sweep/sweep.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <ranges>
#include <set>
#include <string>

#include "core/base/result.hpp"
#include "study/sweep/missing_measures.hpp"
#include "study/sweep/parallel.hpp"
#include "study/sweep/several_processes.hpp"
#include "study/sweep/sweep_identity.hpp"
#include "system/os/file.hpp"

namespace bezant::sweep {

namespace {

constexpr std::string_view copy_mark = "# A copy of the plan of this command: ";

bool is_plan_copy(const std::string& path) {
    std::error_code ignored;
    if (!std::filesystem::is_regular_file(system::path_from_utf8(path), ignored)) return false;
    std::ifstream file{system::path_from_utf8(path)};
    std::string last;
    for (std::string line; std::getline(file, line);) last = line;
    return last.starts_with(copy_mark);
}

/// Writes the text of the plan to plan.sweep.toml in this folder, with the command in a comment at
/// its end. A file of that name without such a comment is the user's, and stays as it is.
Result<void> write_plan_copy(const SweepSource& source, const std::string& folder) {
    const std::string path = folder + "/plan.sweep.toml";
    std::error_code ignored;
    if (source.command.empty() ||
        (std::filesystem::exists(system::path_from_utf8(path), ignored) && !is_plan_copy(path)))
        return {};
    std::string text = source.plan;
    if (!text.empty() && !text.ends_with('\n')) text += '\n';
    std::string command = source.command;
    std::ranges::replace_if(
        command, [](unsigned char letter) { return letter < ' ' || letter == 0x7f; }, ' ');
    const std::string comment = fmt::format("{}{}\n", copy_mark, command);
    // The plan may be this very file.
    if (text.ends_with(comment)) text.resize(text.size() - comment.size());
    std::ofstream file{system::path_from_utf8(path + ".new"), std::ios::binary | std::ios::trunc};
    file << text << comment;
    file.close();
    std::error_code error;
    if (file)
        std::filesystem::rename(system::path_from_utf8(path + ".new"), system::path_from_utf8(path),
                                error);
    if (file && !error) return {};
    return unexpected(environment_error(fmt::format("cannot write {}", path),
                                        "choose another folder with --out"));
}

using SweepOutcome = Result<SweepResult>;

using IdleKeys = std::vector<sim::IdleKey>;

/// Warns of each key that changes nothing in any cell.
void warn_of_idle_keys(const Task& task, const std::vector<IdleKeys>& idle) {
    if (!task.warn || idle.empty()) return;
    for (const sim::IdleKey& key : idle.front()) {
        const bool is_always_idle = std::ranges::all_of(idle, [&](const IdleKeys& of_cell) {
            return std::ranges::find(of_cell, key.key, &sim::IdleKey::key) != of_cell.end();
        });
        if (is_always_idle)
            task.warn(fmt::format("{} changes nothing in this sweep: {}", key.key, key.reason));
    }
}

/// Checks that the first run of each cell can be prepared, and that runs can have the measures.
/// Returns for each cell a hash of the texts that it is read from.
Result<std::vector<Hash256>> check_cells(const Task& task) {
    const Plan& plan = task.plan;
    std::vector<IdleKeys> idle(plan.cells.size());
    std::vector<std::vector<std::string>> doubts(plan.cells.size());
    std::vector<RunKind> kinds(plan.cells.size());
    const auto prepared =
        parallel_map(plan.cells.size(), task.threads, [&](std::size_t i) -> Result<Hash256> {
            const auto run = task.prepare(plan, static_cast<std::uint32_t>(i), plan.first_seed);
            if (!run) return unexpected(run.error());
            idle[i] = run->idle;
            doubts[i] = run->doubts;
            kinds[i] = run_kind_of(run->scenario);
            return run->source;
        });
    std::vector<Hash256> sources;
    for (std::uint32_t cell = 0; cell < prepared.size(); ++cell) {
        if (!prepared[cell]) {
            const Error& error = prepared[cell].error();
            return unexpected(input_error(
                fmt::format("{}: {}", cell_text(plan, cell), error.message()), error.advice));
        }
        sources.push_back(*prepared[cell]);
    }
    if (const auto good = check_measures(plan, kinds); !good) return unexpected(good.error());
    std::set<std::string_view> told;
    for (const std::string& doubt : doubts | std::views::join)
        if (task.warn && told.insert(doubt).second) task.warn(doubt);
    warn_of_idle_keys(task, idle);
    return sources;
}

/// Hashes what all processes of a sweep must have in common.
Hash256 common_hash(const SweepIdentity& identity) {
    Sha256 hasher = tagged_hasher("bezant/sweep/processes");
    hasher.update(identity.plan_hash.view());
    hasher.update(as_bytes(identity.version));
    return hasher.finish();
}

/// Does the runs on the threads of this process, while it also serves the other processes, if there
/// are any.
Result<void> work(const Task& task, const SweepIdentity& identity, Coordinator& coordinator,
                  MessagePort* port) {
    if (port == nullptr) {
        if (run_jobs(coordinator, task.plan, task.prepare, task.threads)) return {};
        return unexpected(as_kind(ErrorKind::interrupted, {.what = "the sweep was interrupted"}));
    }
    [[maybe_unused]] const auto here =  // its end waits for the jobs
        in_background([&] { run_jobs(coordinator, task.plan, task.prepare, task.threads); });
    return serve(*port, coordinator, common_hash(identity));
}

Result<ResultFile> open_file(const Task& task, const SweepIdentity& identity) {
    std::error_code error;
    std::filesystem::create_directories(system::path_from_utf8(task.folder), error);
    if (error) {
        return unexpected(environment_error(
            fmt::format("cannot make the folder {}: {}", task.folder, error.message()),
            "choose another folder with --out"));
    }
    return ResultFile::open(task.folder + "/results.sqlite", task.plan, identity);
}

SweepOutcome finish(const Task& task, const Hash256& plan_hash, ResultFile& file) {
    if (file.error().empty()) file.finish();
    SweepResult result{.plan_hash = plan_hash, .results = {}, .version = file.version()};
    if (file.error().empty())
        result.results = results_of(file.database(), task.plan, file.measures());
    const auto written = write_tables(file, task.plan, result.results, task.folder);
    const std::string error = written ? file.error() : written.error().what;
    if (!error.empty()) {
        return unexpected(
            environment_error(fmt::format("cannot write results to {}: {}", task.folder, error),
                              "finished runs are kept: run the same command again to continue"));
    }
    return result;
}

}  // namespace

SweepOutcome carry_out(const Task& task, MessagePort* port) {
    const auto give_up = [&](Error failure) -> SweepOutcome {
        if (port != nullptr) dismiss_helpers(*port);
        return unexpected(std::move(failure));
    };
    const auto sources = check_cells(task);
    if (!sources) return give_up(sources.error());
    const SweepIdentity identity = identity_of(task.plan, *sources, task.version, task.source);
    auto file = open_file(task, identity);
    if (!file) return give_up(file.error());
    if (const auto done = write_plan_copy(task.source, task.folder); !done)
        return give_up(done.error());
    if (file->version() != task.version) {
        if (port != nullptr) dismiss_helpers(*port);
        return finish(task, identity.plan_hash, *file);
    }
    Coordinator coordinator{task.plan, *sources, *file, task.report};
    if (const auto done = work(task, identity, coordinator, port); !done)
        return unexpected(done.error());
    if (coordinator.has_seen_changes()) {
        return unexpected(
            environment_error("the scenario or its network was changed during the sweep",
                              "restore the files to continue with the same command, or choose "
                              "another folder with --out for the new ones"));
    }
    return finish(task, identity.plan_hash, *file);
}

void help_first_process(const Task& task, MessagePort& port) {
    const auto sources = check_cells(task);
    if (!sources) return decline_to_help(port, sources.error().message());
    Hello hello;
    hello.plan_hash = common_hash(identity_of(task.plan, *sources, task.version, task.source));
    hello.workers = task.threads;
    run_remote_jobs(port, hello, task.plan, task.prepare);
}

}  // namespace bezant::sweep
