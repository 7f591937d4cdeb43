// SPDX-License-Identifier: Apache-2.0
#include "lab/simulated/simulated_stage.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "lab/network.hpp"
#include "lab/simulated/seat.hpp"
#include "lab/viewed_run.hpp"
#include "sim/results/wording.hpp"
#include "sim/scenario/exercise/participant_lookup.hpp"
#include "study/report/run_ledger.hpp"

namespace bezant::lab {

namespace {

// In the classroom's network Dave links three parts, so the others cannot agree without his gossip.
// Judy, the attacker, has no other peer.
constexpr sim::ParticipantId dave = 3;
constexpr sim::ParticipantId bob = 1;
constexpr sim::ParticipantId judy = 9;

/// Gives seats to the student's node, and leaves all else to the scenario's attack, if there is
/// one.
class Seating final : public sim::Attack {
public:
    Seating(std::unique_ptr<sim::Attack> attack, std::shared_ptr<Sitting> sitting)
        : attack_(std::move(attack)), sitting_(std::move(sitting)) {}

    std::unique_ptr<sim::Actor> take(sim::Seat& seat, sim::AttackControl& control) override {
        if (sitting_->stage == Stage::ten_copies || seat.id == dave)
            return std::make_unique<StudentSeat>(seat, control, *sitting_);
        return attack_ ? attack_->take(seat, control) : nullptr;
    }
    void prepare(sim::Scenario& scenario, sim::Graph& graph) override {
        if (attack_) attack_->prepare(scenario, graph);
    }
    void begun(sim::AttackControl& control) override {
        if (attack_) attack_->begun(control);
    }
    void round_started(sim::AttackControl& control, std::uint32_t round) override {
        if (attack_) attack_->round_started(control, round);
    }
    void noticed(sim::AttackControl& control, sim::ParticipantId who,
                 const Notice& notice) override {
        if (attack_) attack_->noticed(control, who, notice);
    }
    void woken(sim::AttackControl& control, std::uint64_t tag) override {
        if (attack_) attack_->woken(control, tag);
    }
    [[nodiscard]] bool wants_more() const override { return attack_ && attack_->wants_more(); }
    [[nodiscard]] sim::AttackOutcome outcome(const sim::World& world) const override {
        return attack_ ? attack_->outcome(world) : sim::AttackOutcome{};
    }

private:
    std::unique_ptr<sim::Attack> attack_;
    std::shared_ptr<Sitting> sitting_;
};

/// Cuts Dave off from the side with most of the hash rate, so that his blocks are usually undone.
/// Meanwhile Judy pays him and Bob with one coin.
void add_troubles(sim::Scenario& scenario) {
    scenario.attack.victim = dave;
    scenario.mining.shares = {130'000, 130'000, 130'000, 110'000, 60'000,
                              60'000,  130'000, 130'000, 60'000,  60'000};
    const std::vector<std::uint32_t> side{dave, 4, 5, 8, judy};
    scenario.faults.insert(
        scenario.faults.end(),
        {{.kind = sim::FaultKind::partition,
          .at = seconds(14),
          .participants = side,
          .neighbour = {}},
         {.kind = sim::FaultKind::heal, .at = seconds(50), .participants = {}, .neighbour = {}}});
    for (const sim::ParticipantId payee : {dave, bob}) {
        scenario.actions.push_back({.kind = sim::ActionKind::hand,
                                    .at = seconds(15),
                                    .participant = judy,
                                    .payee = payee,
                                    .amount = bezants(5)});
    }
}

void seat_student(web::RunSetup& setup, const std::shared_ptr<Sitting>& sitting) {
    sim::Scenario& scenario = setup.scenario;
    const int number = std::to_underlying(sitting->stage);
    scenario.name = sitting->stage == Stage::ten_copies ? "ten copies of your node"
                                                        : "your node among strangers";
    scenario.network = lab_network();
    scenario.mining.hash_rate = 250;
    if (sitting->stage == Stage::ten_copies) {
        scenario.description = "Ten copies of your node pay, mine and agree.";
    } else {
        scenario.description = "Your node is Dave, among nine of Bezant's.";
        setup.labels = sim::labels_of(scenario.participants, {});
        setup.labels[dave] += " (yours)";
        add_troubles(scenario);
    }
    setup.source.command =
        fmt::format("bezant lab test --stage {} --seed {} -- COMMAND", number, scenario.seed);
    setup.interruption = [sitting]() -> std::optional<Error> {
        if (!sitting->failed) return sitting->error;
        const Mistake& mistake = sitting->failed->failure.mistake;
        return check_error(
            fmt::format("Your node, as {}, has made a mistake", sitting->culprit),
            mistake.what + " The test of this stage shortens the history, and gives hints.");
    };
    setup.around_attack = [sitting](std::unique_ptr<sim::Attack> attack) {
        return std::make_unique<Seating>(std::move(attack), sitting);
    };
}

web::Loader plain_loader() { return web::loader_of_requests(KeptFiles{{}}, {}); }

/// Returns the result of a run in which no copy has made a mistake.
StageResult result_of(sim::World& world) {
    StageResult result;
    if (const auto summary = world.finish()) {
        result.summary = fmt::format("all agree on {} with {}",
                                     sim::counted(summary->blocks.main_chain, "block"),
                                     sim::counted(summary->transactions.confirmed, "payment"));
        result.ledger = report::ledger_file_of(world);
    } else {
        result.failure.emplace().mistake = {
            .name = "no_agreement",
            .what = fmt::format("The run failed {}.",
                                report::People{world, {}}.named(summary.error().detail)),
            .rule =
                "Each answer of your node was right, so this is a fault of the lab. Please "
                "report it with the seed."};
    }
    return result;
}

}  // namespace

web::Choice choice_of(Stage stage, std::uint64_t seed) {
    web::Choice choice{.scenario = "classroom", .settings = {fmt::format("seed={}", seed)}};
    if (stage == Stage::among_strangers) choice.settings.emplace_back("attack.kind=forge");
    return choice;
}

web::Loader loader_of(Stage stage, Launcher launcher) {
    return [stage, launcher = std::move(launcher),
            plain = plain_loader()](const web::Choice& choice) -> Result<web::RunSetup> {
        auto setup = plain(choice);
        if (!setup) return setup;
        const web::Choice own = choice_of(stage, 0);
        const sim::ScenarioChoice flags = web::flags_of(choice);
        if (choice.scenario == own.scenario && flags.settings == web::flags_of(own).settings &&
            !flags.participants && !flags.topology && choice.files.empty() && choice.seeds == 0 &&
            !choice.control) {
            seat_student(*setup, std::make_shared<Sitting>(Sitting{stage, launcher}));
        } else {
            setup->scenario.name += " without your node";
            setup->warnings.emplace_back(
                "Your node is not in this run, since it knows only the lab's network. To get it "
                "back, open the address that the terminal shows");
        }
        return setup;
    };
}

Result<StageResult> run_simulation(Stage stage, std::uint64_t seed, const Launcher& launcher) {
    auto setup = plain_loader()(choice_of(stage, seed));
    if (!setup) return unexpected{setup.error()};
    const auto sitting = std::make_shared<Sitting>(Sitting{stage, launcher});
    seat_student(*setup, sitting);
    StageResult result;
    {
        sim::World world{setup->scenario, setup->graph, web::attack_of(*setup)};
        world.keep_history();
        while (!sitting->failed && !sitting->error && world.step()) {
        }
        if (sitting->error) return unexpected{*sitting->error};
        if (!sitting->failed) return result_of(world);
    }
    auto failure = Trial{launcher}.shortened(*sitting->failed, false);
    if (!failure) return unexpected{failure.error()};
    result.failure = *std::move(failure);
    result.failure->history.insert(result.failure->history.begin(),
                                   "This is a part of the run. It has its own numbers for events.");
    return result;
}

}  // namespace bezant::lab
