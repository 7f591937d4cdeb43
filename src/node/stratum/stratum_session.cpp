// SPDX-License-Identifier: Apache-2.0
#include "node/stratum/stratum_session.hpp"

#include <algorithm>
#include <boost/json.hpp>
#include <charconv>
#include <utility>

#include "core/base/hex.hpp"
#include "node/stratum/limits.hpp"

namespace bezant::stratum {

namespace {

ShareJudge::ProgramExtranonce extranonce_of(std::uint32_t number) {
    constexpr unsigned bits_per_byte = 8;
    ShareJudge::ProgramExtranonce extranonce{};
    for (Byte& byte : extranonce) {
        byte = static_cast<Byte>(number);
        number >>= bits_per_byte;
    }
    return extranonce;
}

/// The name under which the shares of programs are counted that name no worker, as cpuminer does
/// without --user.
constexpr std::string_view unnamed_worker = "unnamed";

std::string text_at(const json::array& params, std::size_t i) {
    const auto* text = i < params.size() ? params[i].if_string() : nullptr;
    return text != nullptr ? std::string{*text} : std::string{};
}

/// Reads a number in hexadecimal digits, most significant first. Returns nothing if it does not
/// fit.
template <class Number>
std::optional<Number> hex_number(std::string_view digits) {
    constexpr int base = 16;
    Number number = 0;
    const char* const last = digits.data() + digits.size();
    const auto [end, error] = std::from_chars(digits.data(), last, number, base);
    const bool is_whole = error == std::errc{} && end == last;
    return is_whole && digits.size() <= 2 * sizeof(Number) ? std::optional{number} : std::nullopt;
}

/// Reads a share from the parameters of mining.submit that follow the worker's name.
std::optional<Share> share_in(const json::array& params) {
    const auto job = hex_number<std::uint64_t>(text_at(params, 1));
    const auto rolled = from_hex(text_at(params, 2));
    const auto time = hex_number<std::uint32_t>(text_at(params, 3));
    const auto nonce = hex_number<std::uint32_t>(text_at(params, 4));
    if (!job || !rolled || rolled->size() != rolled_bytes || !time || !nonce) return std::nullopt;
    Share share{.job = *job, .rolled = {}, .time = *time, .nonce = *nonce};
    std::ranges::copy(*rolled, share.rolled.begin());
    return share;
}

std::string worker_in(const json::array& params) {
    const std::string name = text_at(params, 0);
    return name.empty() ? std::string{unnamed_worker} : name;
}

/// Whether the program says that it has changed bits of the version (BIP 310, mining.submit).
bool has_rolled_version(const json::array& params) {
    constexpr std::size_t index = 5;
    return hex_number<std::uint32_t>(text_at(params, index)).value_or(0) != 0;
}

/// Names appear in messages, JSON and metrics, so characters with a meaning there are not allowed.
bool is_worker_name(std::string_view name) {
    constexpr std::string_view forbidden = "\"\\";
    return !name.empty() && name.size() <= worker_name_bytes_max &&
           std::ranges::all_of(name, [&](char letter) {
               return letter > ' ' && letter <= '~' && !forbidden.contains(letter);
           });
}

/// The answer to mining.configure. The rules leave no bits of the version free. Version rolling is
/// accepted all the same, with a mask without bits: some programs roll the bits that they are used
/// to if it is refused (BIP 310).
json::object extensions(const StratumRequest& request) {
    json::object answers;
    const auto* names = request.params.empty() ? nullptr : array_in(request.params[0]);
    if (names == nullptr) return answers;
    for (const json::value& name : *names) {
        const auto* text = name.if_string();
        if (text == nullptr) continue;
        const bool is_rolling = *text == "version-rolling";
        answers[*text] = is_rolling || *text == "subscribe-extranonce";
        if (is_rolling) answers["version-rolling.mask"] = "00000000";
    }
    return answers;
}

}  // namespace

StratumSession::StratumSession(StratumContext& context, std::uint32_t number)
    : context_(context), extranonce_(extranonce_of(number)), judge_(context, extranonce_) {}

StratumSession::Reply StratumSession::answer(std::string_view line) {
    const auto request = stratum_request(line);
    if (!request) {
        return {
            .text = stratum_refusal(nullptr, StratumError::other, "this is not a Stratum request"),
            .must_disconnect = true};
    }
    if (request->method == "mining.submit") return submit(*request);
    const bool was_ready = is_ready();
    std::string text = answer_request(*request);
    if (!was_ready && is_ready()) text += job(context_.works.current(), true);
    return {.text = std::move(text)};
}

std::string StratumSession::answer_request(const StratumRequest& request) {
    if (request.method == "mining.subscribe") return subscribe(request);
    if (request.method == "mining.authorize") return authorize(request);
    if (request.method == "mining.configure")
        return stratum_result(request.id, extensions(request));
    if (request.method == "mining.extranonce.subscribe")
        return stratum_result(request.id, json::value(true));
    if (request.method == "mining.ping") return stratum_result(request.id, json::value("pong"));
    return stratum_refusal(request.id, StratumError::other, "there is no such method");
}

std::string StratumSession::subscribe(const StratumRequest& request) {
    subscribed_ = true;
    const std::string name = to_hex(extranonce_);
    const json::array notices{json::array{"mining.set_difficulty", name},
                              json::array{"mining.notify", name}};
    return stratum_result(request.id, json::array{notices, name, rolled_bytes});
}

std::string StratumSession::authorize(const StratumRequest& request) {
    const std::string worker = worker_in(request.params);
    if (!is_worker_name(worker) || workers_.size() >= workers_per_client_max) {
        return stratum_refusal(request.id, StratumError::unauthorized_worker,
                               "the worker's name is not allowed, or there are too many workers");
    }
    workers_.insert(worker);
    return stratum_result(request.id, json::value(true));
}

StratumSession::Reply StratumSession::submit(const StratumRequest& request) {
    const auto refuse = [&](StratumError error, std::string_view why) {
        return Reply{.text = stratum_refusal(request.id, error, why)};
    };
    if (!subscribed_) return refuse(StratumError::not_subscribed, "not subscribed");
    const auto share = share_in(request.params);
    if (!share) return refuse(StratumError::other, "the share is malformed");
    const std::string worker = worker_in(request.params);
    if (!workers_.contains(worker))
        return refuse(StratumError::unauthorized_worker, "this worker is not authorized");
    const auto accepted = judge_.judge(*share, worker);
    if (!accepted) return refuse_share(request, accepted.error(), worker);
    return {.text = stratum_result(request.id, json::value(true))};
}

StratumSession::Reply StratumSession::refuse_share(const StratumRequest& request,
                                                   const ShareRefusal& refusal,
                                                   const std::string& worker) {
    context_.workers.count(worker, refusal.outcome);
    const bool is_stale = refusal.outcome == ShareOutcome::stale;
    const bool is_other_header =
        refusal.outcome == ShareOutcome::low && has_rolled_version(request.params);
    const std::string_view why = is_other_header
                                     ? "low difficulty share: no bits of the version may be changed"
                                     : refusal.why;
    const BlockIndex tip = context_.node.participant().chain().tip();
    return {.text = stratum_refusal(request.id, refusal.error, why),
            .is_free = is_stale && context_.stale_shares.take(tip)};
}

}  // namespace bezant::stratum
