// SPDX-License-Identifier: Apache-2.0
#include "lab/judge/examiner.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "core/base/hex.hpp"
#include "core/ledger/codec.hpp"

namespace bezant::lab {

namespace {

/// Returns a value with hexadecimal text in lower case.
json::value in_lower_case(const json::value& value) {
    const auto bytes = value.is_string() ? from_hex(value.get_string()) : std::nullopt;
    return bytes ? json::value(to_hex(*bytes)) : value;
}

std::string hint_at(const Compute& question, const json::value& value) {
    for (const Compute::Slip& slip : question.slips) {
        if (slip.value == value) return " " + slip.hint;
    }
    const auto bytes = value.is_string() ? from_hex(value.get_string()) : std::nullopt;
    if (bytes && question.expected == json::value(to_hex_reversed(*bytes)))
        return " The bytes are right, but in reverse order.";
    if (question.expected.is_string() && !bytes)
        return " The value must be a string of hexadecimal digits.";
    return {};
}

}  // namespace

Examiner::Examiner(Setting setting, Program& program)
    : history_{.setting = std::move(setting), .steps = {}},
      program_(program),
      public_key_(SigningKey::from_seed(history_.setting.private_key).public_key()),
      own_(public_key_hash(public_key_)),
      narrator_(history_.setting, own_),
      blocks_(parameters()),
      tip_(blocks_.valid(parameters().genesis_hash)),
      time_(parameters().genesis.header.time) {}

Result<Answer, Mistake> Examiner::ask(const NodeEvent& question) {
    const std::string line = line_of(question, ++number_, time_);
    lines_ += line + "\n";
    is_in_step_ = false;
    const auto written = program_.ask(line);
    if (!written) {
        Mistake lost = written.error();
        lost.what += fmt::format(" That was at event {}, `{}`.", number_, type_of(question));
        return unexpected{std::move(lost)};
    }
    auto answer = read_answer(*written, question, number_);
    is_in_step_ = answer.has_value();
    return answer;
}

Result<void, Mistake> Examiner::start() {
    const Step first{.event = Start{.private_key = history_.setting.private_key,
                                    .genesis = parameters().genesis},
                     .time = time_};
    if (const auto answer = judge(first); !answer) return unexpected{answer.error()};
    return {};
}

bool Examiner::admits(const NodeEvent& event) const {
    const auto is_peer = [this](const std::optional<std::string>& from) {
        return !from || peers_.contains(*from);
    };
    if (const auto* paid = std::get_if<PaymentArrives>(&event)) return is_peer(paid->from);
    if (const auto* request = std::get_if<BlockRequested>(&event)) return is_peer(request->from);
    const auto* arrived = std::get_if<BlockArrives>(&event);
    return arrived == nullptr ||
           (is_peer(arrived->from) &&
            (stage() >= Stage::longest_chain || arrived->block.header.previous == tip_->hash));
}

Result<Answer, Mistake> Examiner::play(const Step& step) {
    history_.steps.push_back(step);
    auto answer = judge(step);
    if (!answer || !step.is_handed_back || (!answer->payment && !answer->block)) return answer;
    if (answer->payment)
        return judge({.event = PaymentArrives{std::nullopt, *answer->payment}, .time = step.time});
    return judge({.event = BlockArrives{std::nullopt, *answer->block}, .time = step.time});
}

Result<Answer, Mistake> Examiner::judge(const Step& step) {
    step_ = &step;
    time_ = step.time;
    narrator_.tell(step.event, number_ + 1, time_);
    const Before before{.tip = tip_, .mempool = mempool_, .is_news = learn()};
    auto answer = ask(step.event);
    if (!answer) return answer;

    Verdict verdict;
    if (const auto* question = std::get_if<Compute>(&step.event)) {
        verdict = check_value(*question, answer->value);
    } else if (const auto* order = std::get_if<Pay>(&step.event)) {
        verdict = check_payment_made(*order, answer->payment);
    } else if (std::holds_alternative<Mine>(step.event)) {
        verdict = check_block_made(answer->block);
    }
    if (verdict && stage() > Stage::hashes) {
        const auto state = ask(Status{});
        if (!state) return state;
        verdict = check_tip(state->tip);
        if (verdict && history_.setting.judges_balances)
            verdict = check_balances(state->balances, before);
        if (verdict) verdict = check_mempool(state->mempool, before);
        if (verdict) verdict = check_gossip(answer->sends, before);
    }
    if (!verdict) return unexpected{verdict.error()};
    return answer;
}

bool Examiner::learn() {
    added_.clear();
    if (const auto* connection = std::get_if<PeerConnects>(&event()))
        peers_.insert(connection->peer);
    if (const auto* paid = std::get_if<PaymentArrives>(&event())) {
        offered_.insert(transaction_id(paid->payment));
        return arrived_.insert(sha256(encoded(paid->payment))).second;
    }
    const auto* arrived = std::get_if<BlockArrives>(&event());
    if (arrived == nullptr) return true;
    added_ = blocks_.add(arrived->block, time_);
    for (const Valid* higher : added_) {
        // The first block that became valid is the one that has just arrived.
        if (higher != added_.front()) were_orphans_.insert(higher);
        if (higher->height <= tip_->height) continue;
        for (const Valid* at = higher; !blocks_.is_on_chain(*at, *tip_);
             at = blocks_.valid(at->block.header.previous)) {
            for (const Transaction& each : at->block.transactions)
                offered_.insert(transaction_id(each));
        }
    }
    return arrived_.insert(sha256(encoded(arrived->block))).second || !added_.empty();
}

unexpected<Mistake> Examiner::breach(std::string what, Reason reason,
                                     const std::string& hints) const {
    return mistake(std::string{to_text(reason)}, std::move(what),
                   fmt::format("{} In the handout this is the rule `{}`.{}", meaning_of(reason),
                               to_text(reason), hints));
}

Examiner::Verdict Examiner::check_value(const Compute& question, const json::value& value) const {
    if (value.is_null()) {
        return mistake("not_written",
                       fmt::format("Your node has no answer yet to `compute` of `{}`: {}.",
                                   question.what, question.subject),
                       question.rule);
    }
    if (in_lower_case(value) == question.expected) return {};
    return mistake("wrong_" + question.what,
                   fmt::format("For {}, your node answered {} and not {}.{}", question.subject,
                               excerpt(json_text(value)), json_text(question.expected),
                               hint_at(question, in_lower_case(value))),
                   question.rule);
}

Failure Examiner::failure(Mistake mistake) {
    constexpr std::size_t lines_max = 60;
    std::vector<std::string> told = narrator_.lines();
    if (told.size() > lines_max) {
        told.erase(told.begin(), told.end() - lines_max);
        told.front() = "…";
    }
    return {.mistake = std::move(mistake),
            .history = std::move(told),
            .events = lines_,
            .log = program_.log()};
}

}  // namespace bezant::lab
