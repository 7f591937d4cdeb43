// SPDX-License-Identifier: Apache-2.0
#include "node/rpc/dispatcher.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "node/rpc/argument_order.hpp"
#include "node/rpc/batched_payments.hpp"
#include "node/rpc/limits.hpp"

namespace bezant::rpc {

namespace {

/// The names under which requests are counted that call no method of the table.
constexpr std::string_view unknown_method = "unknown";
constexpr std::string_view malformed_call = "malformed";

/// The form that the answer to a call must have.
struct AnswerForm {
    bool version_2 = true;
    bool notification = false;
    json::value id;
};

json::value answer_in_json(Answer answer, const AnswerForm& form, std::string_view warning = {}) {
    json::object object;
    if (form.version_2) {
        object["jsonrpc"] = "2.0";
    } else {
        object = {{"result", nullptr}, {"error", nullptr}};
    }
    if (answer) {
        object["result"] = *std::move(answer);
    } else {
        object["error"] = {{"code", static_cast<int>(answer.error().code)},
                           {"message", answer.error().message}};
    }
    if (!warning.empty()) object["warning"] = warning;
    object["id"] = form.id;
    return object;
}

/// The answer to a request whose form is not known.
json::value refusal_in_json(Answer refusal) {
    return answer_in_json(std::move(refusal), AnswerForm{});
}

/// Returns the warning of the last call. That of the first call of a request also becomes a header.
std::string take_warning(Afterwards& afterwards) {
    std::string warning = std::exchange(afterwards.warning, {});
    const auto is_warning = [](const auto& header) { return header.first == warning_header; };
    if (!warning.empty() && std::ranges::none_of(afterwards.headers, is_warning))
        afterwards.headers.emplace_back(warning_header, warning);
    return warning;
}

/// Reads the members besides `method` and `params`; an error if one of them is malformed.
Result<AnswerForm, RpcError> form_of(const json::object& request) {
    AnswerForm form;
    const json::value* version = request.if_contains("jsonrpc");
    form.version_2 = version != nullptr && *version == json::value("2.0");
    if (version != nullptr && !version->is_string())
        return fail(ErrorCode::invalid_request, "jsonrpc: expected \"2.0\"");
    const json::value* id = request.if_contains("id");
    form.notification = form.version_2 && id == nullptr;
    if (id != nullptr && !is_call_id(*id))
        return fail(ErrorCode::invalid_request, "id: expected a string, a number or null");
    if (id != nullptr) form.id = *id;
    return form;
}

}  // namespace

boost::asio::awaitable<Dispatcher::Reply> Dispatcher::answer(std::string_view request,
                                                             Caller* caller) {
    const auto value = json_from_text(request, json_depth_max);
    Reply reply;
    std::optional<json::value> answer;
    if (!value) {
        statistics_.count(malformed_call, false);
        answer = refusal_in_json(
            fail(ErrorCode::parse_error, "the request is not valid JSON: " + value.error().advice));
    } else if (const auto* batch = array_in(*value)) {
        answer = co_await answer_batch(*batch, reply.afterwards, caller);
    } else {
        answer = co_await answer_one(*value, reply.afterwards, caller);
    }
    if (answer) reply.text = json_text(*answer, Doubles::shortest);
    co_return reply;
}

Dispatcher::Task<std::optional<json::value>> Dispatcher::answer_batch(const json::array& batch,
                                                                      Afterwards& afterwards,
                                                                      Caller* caller) {
    if (batch.empty() || batch.size() > calls_per_batch_max) {
        statistics_.count(malformed_call, false);
        co_return refusal_in_json(fail(
            ErrorCode::invalid_request,
            fmt::format("a batch has 1 to {} calls, got {}", calls_per_batch_max, batch.size())));
    }
    JsonList all;
    for (std::size_t i = 0; i < batch.size(); ++i) {
        const json::value& request = batch[i];
        const bool is_open = co_await watch_.yield();
        if (!is_open) co_return std::nullopt;
        if (caller != nullptr && caller->has_missed_tip()) break;
        if (i % signatures_together == 0) verify_payments(std::span{batch}.subspan(i));
        std::optional<json::value> answer;
        if (all.bytes() <= answer_bytes_max) {
            answer = co_await answer_one(request, afterwards, caller);
        } else {
            answer = refusal_in_json(fail(ErrorCode::miscellaneous,
                                          "the earlier answers of this batch have reached the size "
                                          "limit; call again in a smaller batch"));
        }
        if (answer) all.add(*answer, Doubles::shortest);
    }
    if (all.bytes() == 0) co_return std::nullopt;
    co_return all.slice(0, all.size());
}

/// Verifies the payments of the next few calls together. Without this, the ten nodes of
/// bench_payments take 1.1 times the processor time, although only one of them gets calls (Zen 3).
void Dispatcher::verify_payments(std::span<const json::value> calls) {
    const auto payments =
        submitted_payments(calls.first(std::min(signatures_together, calls.size())));
    if (payments.size() > 1) node_.verify_together(payments);
}

Dispatcher::Task<std::optional<json::value>> Dispatcher::answer_one(const json::value& request,
                                                                    Afterwards& afterwards,
                                                                    Caller* caller) {
    const auto* object = request.if_object();
    if (object == nullptr) {
        statistics_.count(malformed_call, false);
        co_return refusal_in_json(fail(ErrorCode::invalid_request, "a call must be a JSON object"));
    }
    const auto form = form_of(*object);
    if (!form) {
        statistics_.count(malformed_call, false);
        co_return refusal_in_json(unexpected{form.error()});
    }
    Answer answer = co_await call(*object, !form->version_2, afterwards, caller);
    const std::string warning = take_warning(afterwards);
    if (form->notification) co_return std::nullopt;
    co_return answer_in_json(std::move(answer), *form, warning);
}

Dispatcher::Task<Answer> Dispatcher::call(const json::object& request, bool is_version_1,
                                          Afterwards& afterwards, Caller* caller) {
    const json::value* name = request.if_contains("method");
    if (name == nullptr || !name->is_string()) {
        statistics_.count(malformed_call, false);
        co_return fail(ErrorCode::invalid_request, "method: expected a string");
    }
    const Method* method = find_method(name->get_string());
    if (method == nullptr) {
        statistics_.count(unknown_method, false);
        co_return unexpected{no_such_method(name->get_string())};
    }
    static const json::value no_arguments;
    const json::value* given = request.if_contains("params");
    const Answer answer = co_await run(*method, given != nullptr ? *given : no_arguments,
                                       is_version_1, afterwards, caller);
    statistics_.count(method->name, answer.has_value());
    co_return answer;
}

Dispatcher::Task<Answer> Dispatcher::run(const Method& method, const json::value& given,
                                         bool is_version_1, Afterwards& afterwards,
                                         Caller* caller) {
    const auto named =
        named_in_bitcoind_order(method.parameters, method.bitcoind_order, given, is_version_1);
    const auto arguments = bind_arguments(method.parameters, named ? *named : given);
    if (!arguments) co_return unexpected{arguments.error()};
    if (const auto fits = check_kind_of_network(method, node_); !fits)
        co_return unexpected{fits.error()};
    afterwards.warning = arguments->warning();
    const Call call{node_,  *arguments, statistics_,  afterwards, mining_,
                    watch_, workers_,   is_version_1, wallets_,   caller};
    if (const auto* at_once = std::get_if<SyncFunction>(&method.run)) co_return (*at_once)(call);
    co_return co_await std::get<AsyncFunction>(method.run)(call);
}

}  // namespace bezant::rpc
