// SPDX-License-Identifier: Apache-2.0
// Runs seeds, each in a real process of its own, and sums up what they did.
#include <fcntl.h>
#include <fmt/format.h>
#include <sched.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <chrono>
#include <csignal>
#include <cstring>
#include <fstream>

#include "node/peers/tls_context.hpp"
#include "tests/torture/world.hpp"

namespace bezant::torture {

namespace {

namespace fs = std::filesystem;

/// A seed needs about a second of a processor. One that needs this much has an endless loop.
constexpr rlimit processor_seconds_max{.rlim_cur = 60, .rlim_max = 70};
/// Ends a seed whose real threads wait for each other.
constexpr unsigned real_seconds_max = 1'200;
constexpr std::size_t lines_shown = 25;

/// Seeds that have begun still end.
volatile std::sig_atomic_t is_interrupted = 0;

/// Each seed that is a multiple of this lives a term.
constexpr std::uint64_t term_every = 4;

struct Flags {
    std::uint64_t first = 1;
    std::optional<std::uint64_t> seeds;
    std::optional<unsigned> seconds;
    std::optional<unsigned> jobs;
    bool only_terms = false;
    bool is_verbose = false;
    bool keeps_going = false;

    [[nodiscard]] std::uint64_t seed_after(std::uint64_t count) const {
        return only_terms ? ((first + term_every - 1) / term_every + count) * term_every
                          : first + count;
    }
};

/// Where one seed runs at a time.
struct Job {
    int processor = 0;
    Outcome* outcome = nullptr;  ///< shared with the child
    pid_t child = 0;
    std::uint64_t seed = 0;
    fs::path folder{};
};

std::vector<Job> jobs_for(const Flags& flags) {
    cpu_set_t allowed;
    CHECK(sched_getaffinity(0, sizeof(allowed), &allowed) == 0, "the system names the processors");
    std::vector<Job> jobs;
    for (std::size_t i = 0; i < CPU_SETSIZE && jobs.size() != flags.jobs; ++i) {
        if (!CPU_ISSET(i, &allowed)) continue;
        void* const shared = mmap(nullptr, sizeof(Outcome), PROT_READ | PROT_WRITE,
                                  MAP_SHARED | MAP_ANONYMOUS, -1, 0);
        CHECK(shared != MAP_FAILED, "there is enough memory");
        jobs.push_back({.processor = static_cast<int>(i), .outcome = new (shared) Outcome});
    }
    // A single job may move to a free processor between seeds.
    if (jobs.size() == 1) jobs.front().processor = -1;
    return jobs;
}

/// All threads of a seed stay on one processor, where they take turns fastest.
[[noreturn]] void be_child(const Job& job, bool is_verbose) {
    cpu_set_t one;
    CPU_ZERO(&one);
    CPU_SET(static_cast<std::size_t>(job.processor < 0 ? sched_getcpu() : job.processor), &one);
    sched_setaffinity(0, sizeof(one), &one);
    const sched_param no_priority{};
    sched_setscheduler(0, SCHED_BATCH, &no_priority);
    prctl(PR_SET_PDEATHSIG, SIGKILL);

    setrlimit(RLIMIT_CPU, &processor_seconds_max);
    alarm(real_seconds_max);
    if (!is_verbose) dup2(creat((job.folder / "log").c_str(), S_IRUSR | S_IWUSR), STDERR_FILENO);
    dup2(open("/dev/null", O_WRONLY), STDOUT_FILENO);
    run_seed(job.seed, job.seed % term_every == 0, job.folder, is_verbose, *job.outcome);
    _exit(0);
}

/// Answers may name the folder, and the course of a seed depends on their length. So all folders
/// have paths of one length.
fs::path new_folder() {
    constexpr std::size_t path_bytes = 200;
    const char* const chosen = std::getenv("TMPDIR");
    const char* const usual = access("/dev/shm", W_OK) == 0 ? "/dev/shm" : "/tmp";
    const fs::path parent = chosen != nullptr && *chosen != 0 ? chosen : usual;
    std::string folder = fs::weakly_canonical(parent) / "bezant-torture-";
    folder.resize(std::max(folder.size(), path_bytes - 6), '-');
    folder += "XXXXXX";
    if (mkdtemp(folder.data()) != nullptr) return fs::canonical(folder);
    throw std::runtime_error{fmt::format("cannot make a folder in {}: {}; name another in TMPDIR",
                                         parent.native(), std::strerror(errno))};
}

void begin(Job& job, std::uint64_t seed, bool is_verbose) {
    job.folder = new_folder();
    job.seed = seed;
    *job.outcome = {};
    std::fflush(stdout);
    job.child = fork();
    CHECK(job.child >= 0, "the system has another process");
    if (job.child == 0) be_child(job, is_verbose);
}

void print_failure(const Job& job, int status) {
    std::deque<std::string> lines;
    std::ifstream log{job.folder / "log"};
    for (std::string line; std::getline(log, line);) {
        lines.push_back(line);
        if (lines.size() > lines_shown) lines.pop_front();
    }
    for (const std::string& line : lines) fmt::print("{}\n", line);
    fmt::print("Seed {} FAILED{}. Its files are in {}. To repeat it:\n  tools/torture --seed {}\n",
               job.seed,
               WIFSIGNALED(status) ? fmt::format(" ({})", strsignal(WTERMSIG(status))) : "",
               job.folder.native(), job.seed);
}

struct Totals {
    Outcome sum;
    std::uint64_t passed = 0;
    std::uint64_t failed = 0;
    std::map<std::uint64_t, Mix> digests;  ///< by seed

    void add(std::uint64_t seed, const Outcome& outcome) {
        ++passed;
        for (std::size_t i = 0; i < sum.counts.size(); ++i) sum.counts[i] += outcome.counts[i];
        sum.simulated = sum.simulated + outcome.simulated;
        sum.until_agreement = std::max(sum.until_agreement, outcome.until_agreement);
        sum.bytes_peak = std::max(sum.bytes_peak, outcome.bytes_peak);
        digests[seed] = outcome.digest;
    }

    /// Nodes that refuse every payment would keep every promise.
    [[nodiscard]] bool has_checked_all() const {
        constexpr std::uint64_t enough_seeds = 40;
        const auto none = std::find(sum.counts.begin() + fault_kinds, sum.counts.end(), 0);
        if (passed < enough_seeds || none == sum.counts.end()) return true;
        fmt::print("FAILED: no seed had {}\n",
                   counted_names[static_cast<std::size_t>(none - sum.counts.begin())]);
        return false;
    }

    void print(double real_seconds) const {
        std::uint64_t faults = 0;
        for (std::size_t i = 0; i < sum.counts.size(); ++i) {
            if (i < fault_kinds) faults += sum.counts[i];
            fmt::print("{}{:>10} {}\n", i == fault_kinds ? "\n" : "", sum.counts[i],
                       counted_names[i]);
        }
        Mixer digest;
        for (const auto& [seed, each] : digests) digest.bytes(each);
        fmt::print(
            "\n{} faults in {:.2f} simulated hours took {:.0f} s. Nodes agreed within {} s, and "
            "held at most {} MB.\n"
            "digest {}\nseeds: {} passed, {} failed\n",
            faults, static_cast<double>(sum.simulated.microseconds) / 3.6e9, real_seconds,
            sum.until_agreement.microseconds / 1'000'000, sum.bytes_peak / 1'000'000,
            digest.to_text(), passed, failed);
    }
};

int run_seeds(const Flags& flags) {
    // Each child would do this work again.
    prepare_keys();
    const node::TlsContext loads_library{SecretSeed{}, std::nullopt};
    const auto began = std::chrono::steady_clock::now();
    const auto taken = [&] {
        return std::chrono::duration<double>{std::chrono::steady_clock::now() - began}.count();
    };
    std::vector<Job> jobs = jobs_for(flags);
    Totals totals;
    for (const int each : {SIGINT, SIGTERM}) std::signal(each, [](int) { is_interrupted = 1; });
    std::uint64_t begun = 0;
    for (;;) {
        for (Job& job : jobs) {
            const bool is_over = is_interrupted != 0 || begun == flags.seeds ||
                                 (flags.seconds && taken() >= *flags.seconds) ||
                                 (totals.failed != 0 && !flags.keeps_going);
            if (job.child == 0 && !is_over) begin(job, flags.seed_after(begun++), flags.is_verbose);
        }
        int status = 0;
        const pid_t child = wait(&status);
        if (child < 0) break;
        Job& job = *std::ranges::find(jobs, child, &Job::child);
        job.child = 0;
        if (status == 0) {
            totals.add(job.seed, *job.outcome);
            fs::remove_all(job.folder);
        } else {
            ++totals.failed;
            print_failure(job, status);
        }
    }
    if (totals.failed == 0 || flags.keeps_going) totals.print(taken());
    if (totals.failed != 0 || !totals.has_checked_all()) return 1;
    if (is_interrupted == 0) return 0;
    fmt::print("Interrupted; the next seed is {}.\n", flags.seed_after(begun));
    return 130;
}

/// Takes only decimal digits; CLI11 would read 010 as 8.
std::string as_whole_number(std::string& text) {
    text.erase(0, text.find_first_not_of('0'));
    const bool is_whole = !text.empty() && text.size() <= 18 &&
                          text.find_first_not_of("0123456789") == std::string::npos;
    return is_whole ? "" : "expected a whole number from 1";
}

}  // namespace

/// The linker calls this in place of the program's `main`.
int torture_main(int count, char** words) __asm__("__wrap_main");
int torture_main(int count, char** words) {
    CLI::App app{"Runs whole nodes with faults that a seed draws; see docs/safety.md",
                 "tools/torture"};
    app.footer(
        "Exit codes: 1 a promise is broken, 2 a flag is wrong, 4 no folder can be made, 130 "
        "interrupted");
    Flags flags;
    const auto whole = CLI::Validator{as_whole_number, ""};
    const auto* seed =
        app.add_option("--seed", flags.first, "The first seed; alone, the only one (default: 1)")
            ->transform(whole);
    app.add_option("--seeds", flags.seeds, "Run so many seeds")->transform(whole);
    app.add_option("--seconds", flags.seconds,
                   "Begin seeds for so long (default without other flags: 60)")
        ->transform(whole);
    app.add_option("--jobs", flags.jobs, "Use at most so many processors (default: all)")
        ->transform(whole);
    app.add_flag("--terms", flags.only_terms, "Run only the seeds that live a term: every fourth");
    app.add_flag("--keep-going", flags.keeps_going, "Go on after a seed has failed");
    app.add_flag("--verbose", flags.is_verbose,
                 "Print all logs and calls to standard error; the run stays the same");
    try {
        app.parse(count, words);
        if (!flags.seeds && !flags.seconds)
            *seed ? void(flags.seeds = 1) : void(flags.seconds = 60);
        if (flags.is_verbose) flags.jobs = 1;
        return run_seeds(flags);
    } catch (const CLI::ParseError& error) {
        return app.exit(error) == 0 ? 0 : 2;
    } catch (const std::exception& error) {
        fmt::print(stderr, "tools/torture: {}\n", error.what());
        return 4;
    }
}

}  // namespace bezant::torture
