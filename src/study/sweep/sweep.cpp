// SPDX-License-Identifier: Apache-2.0
#include "study/sweep/sweep.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <ranges>
#include <set>
#include <string>

#include "core/base/hex.hpp"
#include "core/base/result.hpp"
#include "core/text/shell_word.hpp"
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
Result<CellInputs> check_cells(const Task& task) {
    const Plan& plan = task.plan;
    std::vector<IdleKeys> idle(plan.cells.size());
    std::vector<std::vector<std::string>> doubts(plan.cells.size());
    std::vector<RunKind> kinds(plan.cells.size());
    CellInputs inputs{.sources = {}, .keys = std::vector<Hash256>(plan.cells.size())};
    const auto prepared =
        parallel_map(plan.cells.size(), task.threads, [&](std::size_t i) -> Result<Hash256> {
            const auto run = task.prepare(plan, static_cast<std::uint32_t>(i), plan.first_seed);
            if (!run) return unexpected(run.error());
            idle[i] = run->idle;
            doubts[i] = run->doubts;
            kinds[i] = run_kind_of(run->scenario);
            inputs.keys[i] = key_of_cell(*run, task.version);
            return run->source;
        });
    for (std::uint32_t cell = 0; cell < prepared.size(); ++cell) {
        if (!prepared[cell]) {
            const Error& error = prepared[cell].error();
            return unexpected(input_error(
                fmt::format("{}: {}", cell_text(plan, cell), error.message()), error.advice));
        }
        inputs.sources.push_back(*prepared[cell]);
    }
    if (const auto good = check_measures(plan, kinds); !good) return unexpected(good.error());
    std::set<std::string_view> told;
    for (const std::string& doubt : doubts | std::views::join)
        if (task.warn && told.insert(doubt).second) task.warn(doubt);
    warn_of_idle_keys(task, idle);
    return inputs;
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
    return serve(*port, coordinator, hash_with_version(identity.plan_hash, identity.version));
}

Result<void> make_folder(const std::string& folder) {
    std::error_code error;
    std::filesystem::create_directories(system::path_from_utf8(folder), error);
    if (!error) return {};
    return unexpected(
        environment_error(fmt::format("cannot make the folder {}: {}", folder, error.message()),
                          "choose another folder with --out"));
}

unexpected<Error> unusable(const std::string& path, const std::string& why) {
    return unexpected(environment_error(fmt::format("cannot use {}: {}", path, why),
                                        "if another program uses this file, wait for its end; "
                                        "otherwise choose another folder with --out"));
}

/// Returns the sweep of a result file, if it has one, and closes the file so that it can be moved.
/// A file that is refused is not changed.
Result<std::optional<StoredSweep>> previous_sweep(const std::string& path) {
    auto database = sqlite::Database::open(path);
    if (!database) return unusable(path, database.error().what);
    const bool is_empty = !database->prepare("SELECT 1 FROM sqlite_schema").step();
    if (is_empty && !database->failed()) return std::nullopt;
    auto stored = read_stored_sweep(*database, path);
    if (stored) database->run("PRAGMA journal_mode = DELETE");
    if (database->failed()) return unusable(path, database->error());
    if (!stored) return unexpected(stored.error());
    return *std::move(stored);
}

/// Moves a result file to the subfolder `earlier`, and returns its new path. Only a file with the
/// same plan and the very same runs can have that name already.
Result<std::string> set_aside(const std::string& path, const std::string& folder,
                              const StoredSweep& stored) {
    if (auto made = make_folder(folder + "/earlier"); !made) return unexpected(made.error());
    const Hash256 name = hash_with_version(
        stored.plan_hash, fmt::format("{} {}", stored.version, stored.wall_seconds));
    std::string moved =
        fmt::format("{}/earlier/{}{}.sqlite", folder, to_hex(name.view()).substr(0, 12),
                    stored.is_finished ? "" : "-unfinished");
    std::error_code error;
    std::filesystem::rename(system::path_from_utf8(path), system::path_from_utf8(moved), error);
    if (error) return unusable(path, error.message());
    return moved;
}

/// The files that a sweep writes.
struct Folder {
    RunStore store;
    ResultFile file;
    SweepResult result;   ///< without `results`
    std::string earlier;  ///< where the previous results are, until it is decided if they stay
    bool had_same_plan = false;
};

Result<Folder> open_folder(const Task& task, const SweepIdentity& identity) {
    if (auto made = make_folder(task.folder); !made) return unexpected(made.error());
    auto store = RunStore::open(task.folder + "/all-runs.sqlite");
    if (!store) return unexpected(store.error());
    const std::string path = task.folder + "/results.sqlite";
    const auto previous = previous_sweep(path);
    if (!previous) return unexpected(previous.error());
    SweepResult result{.plan_hash = identity.plan_hash, .results = {}, .version = task.version};
    const std::optional<StoredSweep>& stored = *previous;
    const bool had_same_plan =
        stored && stored->plan_hash == identity.plan_hash && stored->plan.keys == task.plan.keys;
    if (stored && had_same_plan && stored->is_finished) result.version = stored->version;
    const auto earlier = stored && result.version == task.version
                             ? set_aside(path, task.folder, *stored)
                             : std::string{};
    if (!earlier) return unexpected(earlier.error());
    auto database = sqlite::Database::open(path);
    if (!database) return unusable(path, database.error().what);
    ResultFile file{*std::move(database), task.plan, identity};
    if (!file.error().empty()) return unusable(path, file.error());
    if (const auto done = write_plan_copy(task.source, task.folder); !done)
        return unexpected(done.error());
    return Folder{*std::move(store), std::move(file), std::move(result), *earlier, had_same_plan};
}

/// Names the previous results if the new ones do not include them. Otherwise it removes them,
/// unless they `must_stay` until the sweep has ended.
void keep_or_drop_previous(const Task& task, Folder& folder, bool must_stay) {
    if (folder.earlier.empty()) return;
    const bool are_included = folder.file.has_all_runs_of(folder.earlier);
    if (are_included && must_stay) return;
    const std::string path = std::exchange(folder.earlier, {});
    std::error_code ignored;
    if (are_included) {
        std::filesystem::remove(system::path_from_utf8(path), ignored);
        std::filesystem::remove(system::path_from_utf8(path).parent_path(), ignored);  // if empty
    } else if (task.warn) {
        task.warn(
            fmt::format("the folder had other results, which are kept: bezant sweep --show {}",
                        shell_word(path)));
    }
}

SweepOutcome finish(const Task& task, ResultFile& file, SweepResult result) {
    if (file.error().empty()) file.finish();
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
    const auto inputs = check_cells(task);
    if (!inputs) return give_up(inputs.error());
    const SweepIdentity identity =
        identity_of(task.plan, inputs->sources, task.version, task.source);
    auto folder = open_folder(task, identity);
    if (!folder) return give_up(folder.error());
    auto& [store, file, result, earlier, had_same_plan] = *folder;
    if (result.version != task.version) {
        if (port != nullptr) dismiss_helpers(*port);
        return finish(task, file, result);
    }
    Coordinator coordinator{task.plan, *inputs, store, file, task.report};
    result.runs_reused = coordinator.runs_reused();
    // Until its end, another plan may be interrupted, or drop runs by stopping early.
    keep_or_drop_previous(task, *folder, !had_same_plan);
    if (const auto done = work(task, identity, coordinator, port); !done)
        return unexpected(done.error());
    if (const auto good = store.state(); !good) return unexpected(good.error());
    if (coordinator.has_seen_changes()) {
        return unexpected(
            environment_error("the scenario or its network was changed during the sweep",
                              "run the same command again: it does the runs that are missing for "
                              "the files as they are then"));
    }
    keep_or_drop_previous(task, *folder, false);
    return finish(task, file, result);
}

void help_first_process(const Task& task, MessagePort& port) {
    const auto inputs = check_cells(task);
    if (!inputs) return decline_to_help(port, inputs.error().message());
    Hello hello;
    hello.plan_hash = hash_with_version(hash_of(task.plan, inputs->sources), task.version);
    hello.workers = task.threads;
    run_remote_jobs(port, hello, task.plan, task.prepare);
}

}  // namespace bezant::sweep
