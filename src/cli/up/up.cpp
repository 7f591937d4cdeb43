// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>
#include <stdlib.h>  // mkdtemp

#include <algorithm>
#include <array>
#include <chrono>
#include <filesystem>
#include <iostream>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "cli/common/command.hpp"
#include "cli/common/failure.hpp"
#include "cli/common/participants_file.hpp"
#include "cli/common/run_opening.hpp"
#include "cli/common/scenario_flags.hpp"
#include "cli/up/fleet/fleet.hpp"
#include "cli/up/fleet/node_clock.hpp"
#include "cli/up/fleet/rounds.hpp"
#include "cli/up/live/visited_fleet.hpp"
#include "cli/view/view_server.hpp"
#include "core/base/hex.hpp"
#include "core/text/shell_word.hpp"
#include "core/version/version.hpp"
#include "sim/scenario/exercise/participant_lookup.hpp"
#include "sim/scenario/scenario_source.hpp"
#include "study/report/final_report.hpp"
#include "study/report/people.hpp"
#include "study/report/round_report.hpp"
#include "study/report/summary_json.hpp"
#include "study/report/wrapped_text.hpp"
#include "system/entropy.hpp"
#include "system/files.hpp"
#include "system/private_file.hpp"
#include "system/program_path.hpp"

namespace bezant::cli {

namespace {

constexpr std::uint32_t processes_max = 100;  ///< each participant is a process with its own disk

struct UpFlags {
    sim::ScenarioChoice choice;
    std::string data;
    bool keep = false;
    bool json = false;
    report::ReportChoice report{.detail = report::Detail::usual, .of_real_nodes = true};
    ViewOptions view;
    Colour colour = Colour::automatic;
};

/// Why real nodes cannot run a scenario; nothing if they can.
std::optional<std::string> why_unsuitable(const sim::Scenario& scenario) {
    if (scenario.workload.kind != sim::WorkloadKind::rounds)
        return "its workload is a stream, and nodes need rounds";
    const bool is_signed = scenario.network.signers > 0;
    if (!is_signed && scenario.network.proof_of_work != ProofOfWork::searched)
        return "its proof of work is sampled, and nodes need a real one";

    if (scenario.discovery.on) return "its participants discover their peers, and nodes need links";
    if (scenario.attack.kind != sim::AttackKind::none) return "it has an attack";
    if (scenario.chaos.until > Duration{} || scenario.churn.until > Duration{})
        return "it has random faults";
    if (fleet::sets_clocks(scenario) && !fleet::clock_library())
        return "it sets clocks, which needs the package libfaketime";
    if (!scenario.actions.empty()) return "it has actions at given moments";
    if (scenario.participants > processes_max) {
        return fmt::format("it has {} participants, each is a process, and {} is the maximum",
                           scenario.participants, processes_max);
    }
    return std::nullopt;
}

/// The folder for the data of all nodes. A temporary one is deleted by the destructor, unless
/// `keep` was called.
class NodesFolder {
public:
    static Result<NodesFolder> make(const std::string& named) {
        if (!named.empty()) return at(named);
        std::string pattern = std::filesystem::temp_directory_path() / "bezant-XXXXXX";
        if (mkdtemp(pattern.data()) == nullptr) return unexpected{cannot_make(pattern)};
        return NodesFolder{pattern, true};
    }
    NodesFolder(NodesFolder&& other) noexcept
        : path_(std::move(other.path_)), is_temporary_(std::exchange(other.is_temporary_, false)) {}
    NodesFolder& operator=(NodesFolder&&) = delete;
    ~NodesFolder() {
        std::error_code ignored;
        if (is_temporary_) std::filesystem::remove_all(path_, ignored);
    }

    [[nodiscard]] const std::filesystem::path& path() const { return path_; }
    void keep() { is_temporary_ = false; }

private:
    NodesFolder(std::filesystem::path path, bool is_temporary)
        : path_(std::move(path)), is_temporary_(is_temporary) {}

    static Error cannot_make(const std::string& path) {
        return environment_error(fmt::format("cannot make the folder {}", path),
                                 "choose another one with --data");
    }

    static Result<NodesFolder> at(const std::filesystem::path& path) {
        std::error_code error;
        if (std::filesystem::exists(path, error) && !std::filesystem::is_empty(path, error)) {
            return unexpected{input_error(fmt::format("{} is not an empty folder", path.string()),
                                          "name an empty or a new folder with --data")};
        }
        if (auto made = system::make_private_folder(path); !made)
            return unexpected{cannot_make(path.string())};
        return NodesFolder{std::filesystem::absolute(path), false};
    }

    std::filesystem::path path_;
    bool is_temporary_;
};

/// The name of a node's folder: the label in lower case, with a hyphen for everything that is no
/// letter or digit, as in "0-alice".
std::string folder_name(std::string_view label) {
    std::string name;
    for (const char letter : label) {
        const auto byte = static_cast<unsigned char>(letter);
        name += std::isalnum(byte) != 0 ? static_cast<char>(std::tolower(byte)) : '-';
    }
    return name;
}

std::vector<std::string> folder_names(const sim::LoadedScenario& loaded) {
    std::vector<std::string> names;
    const auto labels = sim::labels_of(loaded.scenario.participants, loaded.topology.labels);
    for (sim::ParticipantId id = 0; id < loaded.scenario.participants; ++id)
        names.push_back(folder_name(fmt::format("{} {}", id, labels[id])));
    return names;
}

/// Returns the keys of the participants, as far as the blocks have shown them when it is called.
report::IdentityOf identities_in(fleet::Fleet& fleet) {
    return [&fleet](sim::ParticipantId who) {
        const fleet::Member& member = fleet.preparation().members[who];
        report::Identity identity{.key = member.miner, .owners = {member.owner}};
        for (const auto& [owner, participant] : fleet.world().owners())
            if (participant == who && owner != member.owner) identity.owners.push_back(owner);
        std::sort(identity.owners.begin() + 1, identity.owners.end());
        return identity;
    };
}

/// Starts the nodes of a scenario, runs its rounds, reports them, and stops the nodes.
class Up {
public:
    Up(const UpFlags& flags, sim::LoadedScenario loaded, NodesFolder folder)
        : flags_(flags),
          style_(output_style(flags.colour)),
          loaded_(std::move(loaded)),
          folder_(std::move(folder)) {}

    ExitCode run() {
        loaded_.remarks.emplace_back(
            "each participant is a process on this machine, with its own keys; links are as fast "
            "as "
            "this machine allows");
        const auto program = system::program_path();
        if (!program) return print_failure(program.error());
        const auto started = std::chrono::steady_clock::now();
        auto fleet = fleet::Fleet::start(
            loaded_.scenario, loaded_.topology.graph,
            {.program = *program, .folder = folder_.path(), .names = folder_names(loaded_)});
        if (!fleet) return failed(fleet.error());
        const report::People people{(*fleet)->world(), loaded_.topology.labels};
        const auto page = show(**fleet, people);
        if (!page) return print_failure(page.error());
        live::VisitedFleet* const visited = page->nodes.get();
        const auto summary = carry_out(**fleet, people, visited);
        name_participants(**fleet, people);
        if (!summary) return failed(summary.error());
        const std::chrono::duration<double> wall = std::chrono::steady_clock::now() - started;
        print(*summary, **fleet, people, wall.count());
        for (const sim::Deviation& each : summary->deviations)
            print_warning(people.named(each.warning));
        if (flags_.keep) print_nodes(**fleet, people);
        if (flags_.keep || visited != nullptr) {
            go_on(**fleet, visited);
            name_participants(**fleet, people);
        }
        const bool good = summary->agreement.tips == 1 && summary->ledger.balanced;
        return good ? ExitCode::good : ExitCode::check_failed;
    }

private:
    struct Page {
        std::unique_ptr<live::VisitedFleet> nodes;
        std::unique_ptr<PageThread> thread;
    };

    /// Shows the nodes on the page, if that is wanted.
    Result<Page> show(fleet::Fleet& fleet, const report::People& people) {
        if (!flags_.view.on) return Page{};
        auto nodes = std::make_unique<live::VisitedFleet>(fleet, loaded_.topology.graph, people);
        std::array<Byte, 16> secret{};
        system::fill_with_entropy(secret);
        ViewOptions view = flags_.view;
        view.path = to_hex(secret) + "/";
        auto thread = PageThread::start(nodes->make_site(view.path), view);
        if (!thread) return unexpected(thread.error());
        return Page{.nodes = std::move(nodes), .thread = *std::move(thread)};
    }

    Result<sim::Summary> carry_out(fleet::Fleet& fleet, const report::People& people,
                                   live::VisitedFleet* visited) {
        if (flags_.json) return fleet::run_rounds(fleet, loaded_.topology.graph, {});
        print_opening(style_, loaded_, loaded_.topology.graph, people.all_numbered());
        report::print_introduction(std::cout, style_, people, loaded_.topology.graph,
                                   identities_in(fleet), flags_.report);
        report::RoundReport rounds{std::cout, style_, people, flags_.report};
        if (visited == nullptr) return fleet::run_rounds(fleet, loaded_.topology.graph, {&rounds});
        return fleet::run_rounds(fleet, loaded_.topology.graph, {&rounds, &visited->recorder()},
                                 [visited] { return visited->pay(); });
    }

    /// Writes the names for `bezant show`. The run is good without them.
    void name_participants(fleet::Fleet& fleet, const report::People& people) const {
        if (auto done = write_participants(folder_.path(), people, identities_in(fleet)); !done)
            print_warning(done.error().message());
    }

    void print(const sim::Summary& summary, fleet::Fleet& fleet, const report::People& people,
               double wall_seconds) {
        if (flags_.json) {
            std::cout << report::summary_json(summary, program_version(), wall_seconds,
                                              sim::warnings_of(loaded_))
                      << '\n';
            return;
        }
        report::print_final_report(std::cout, style_, people, fleet.world(), summary,
                                   flags_.report.detail);
        std::cout << fmt::format("  took {:.2f} s, including the start of all nodes\n",
                                 wall_seconds);
    }

    void print_nodes(fleet::Fleet& fleet, const report::People& people) {
        folder_.keep();
        std::cout << '\n' << report::heading(style_, "Nodes");
        for (sim::ParticipantId id = 0; id < fleet.world().size(); ++id) {
            if (!fleet.is_running(id)) continue;
            const auto& at = fleet.node(id).answers_at();
            std::cout << fmt::format("  {:<10} http://{}:{}/rest/chaininfo.json   --data {}\n",
                                     people.numbered(id), at.host, at.port,
                                     shell_word(fleet.node(id).folder().string()));
        }
        std::cout << report::wrapped(
            style_, "  ",
            fmt::format("The nodes keep running. 'bezant rpc --data FOLDER help' lists the methods "
                        "of a node. The wallets are unlocked; their password is {}. Ctrl-C stops "
                        "all nodes.",
                        fleet::wallet_password));
    }

    /// Keeps the nodes running until the user ends the program.
    static void go_on(fleet::Fleet& fleet, live::VisitedFleet* visited) {
        std::cout.flush();
        if (visited != nullptr) visited->recorder().rounds_over(fleet.elapsed());
        const auto over = fleet::mine_on_demand(
            fleet, [visited] { return visited == nullptr ? 0 : visited->pay(); });
        if (over.kind != ErrorKind::interrupted) print_error(over.what);
    }

    ExitCode failed(const Error& failure) {
        using enum ErrorKind;
        std::cout.flush();
        if (failure.kind == interrupted && flags_.view.on) return ExitCode::good;
        if (failure.kind == interrupted) {
            print_error("interrupted; all nodes were stopped");
            return ExitCode::environment;
        }
        folder_.keep();
        print_error(failure.what, fmt::format("the logs of the nodes are in {}/*/node.log",
                                              folder_.path().string()));
        return failure.kind == check ? ExitCode::check_failed : ExitCode::environment;
    }

    const UpFlags& flags_;
    report::TextStyle style_;
    sim::LoadedScenario loaded_;
    NodesFolder folder_;
};

ExitCode up(const UpFlags& flags) {
    sim::ScenarioChoice choice = flags.choice;
    choice.runner = sim::Runner::real_nodes;
    const sim::LoaderAccess access{.files = KeptFiles{system::read_named_file}.reader()};
    auto loaded = sim::load_scenario(choice, access);
    if (!loaded) return print_failure(loaded.error());
    const std::string& name = loaded->scenario.name;
    if (const auto why = why_unsuitable(loaded->scenario)) {
        const Error problem =
            input_error(fmt::format("real nodes cannot run the scenario {}: {}", name, *why),
                        "run it with 'bezant simulate'");
        const auto plain = sim::load_scenario(sim::without_flags(choice), access);
        const bool is_of_flags = plain && !why_unsuitable(plain->scenario);
        return print_failure(is_of_flags ? as_kind(ErrorKind::usage, problem) : problem);
    }
    for (const std::string& warning : sim::warnings_of(*loaded)) print_warning(warning);
    auto folder = NodesFolder::make(flags.data);
    if (!folder) return print_failure(folder.error());
    return Up{flags, *std::move(loaded), *std::move(folder)}.run();
}

}  // namespace

Command add_up(CLI::App& program) {
    CLI::App* app = program.add_subcommand(
        "up", "Run a scenario with real nodes on this machine, one process per participant");
    const auto flags = std::make_shared<UpFlags>();
    add_scenario_flags(*app, flags->choice);
    app->add_option("--data", flags->data,
                    "Directory for the data of all nodes; it is kept (default: a temporary one, "
                    "deleted at the end)")
        ->option_text("FOLDER");
    CLI::Option* const keep =
        app->add_flag("--keep", flags->keep,
                      "Keep the nodes running after the last round, until Ctrl+C, and keep their "
                      "data");
    add_view_flags(*app, flags->view);
    app->add_flag("--json", flags->json, "Print only the summary, as JSON")
        ->excludes(keep)
        ->excludes("--view");
    add_verbose_flag(*app, flags->report.detail);
    add_colour_flag(*app, flags->colour);
    app->footer(
        "Without a flag, the scenario's own value applies.\n"
        "Example: bezant up --rounds 2");
    return {app, [flags] { return up(*flags); }};
}

}  // namespace bezant::cli
