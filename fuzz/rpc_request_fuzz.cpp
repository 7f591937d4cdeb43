// SPDX-License-Identifier: Apache-2.0
// Checks that any bytes are answered by a valid JSON-RPC answer or not at all, and that the command
// line can show the answer.
#include <boost/json.hpp>

#include "core/base/check.hpp"
#include "node/rpc/client/command_line.hpp"
#include "node/rpc/dispatcher.hpp"
#include "tests/support/awaited.hpp"
#include "tests/support/fake_node.hpp"

namespace {

using namespace bezant;
namespace json = boost::json;

/// Whether the value is an answer: it has an id and either a result or an error. In version 1 of
/// JSON-RPC it has both, of which one is null.
bool is_answer(const json::value& value) {
    const auto* object = value.if_object();
    if (object == nullptr || !object->contains("id")) return false;
    const json::value* result = object->if_contains("result");
    const json::value* error = object->if_contains("error");
    if (object->contains("jsonrpc")) return (result == nullptr) != (error == nullptr);
    return result != nullptr && error != nullptr && (result->is_null() || error->is_null());
}

void check_readable(std::string_view text) {
    const auto answer = rpc::readable(text);
    CHECK(answer, "an answer is readable");
    boost::system::error_code error;
    if (!answer->error && answer->text().starts_with('{')) json::parse(answer->text(), error);
    CHECK(!error, "indented JSON is still JSON");
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    test::FakeNode node{1};
    rpc::Statistics statistics;
    rpc::Dispatcher dispatcher{node, statistics};
    const auto reply =
        test::awaited(dispatcher.answer({reinterpret_cast<const char*>(data), size}));
    CHECK(node.listeners.empty(), "no listener is left");
    if (!reply.text) return 0;
    boost::system::error_code error;
    const json::value value = json::parse(*reply.text, error);
    CHECK(!error, "an answer is JSON");
    if (const auto* batch = value.if_array()) {
        CHECK(!batch->empty(), "a batch without answers is not answered");
        CHECK(std::ranges::all_of(*batch, is_answer), "a batch is answered by a list of answers");
    } else {
        CHECK(is_answer(value), "a call is answered");
        check_readable(*reply.text);
    }
    return 0;
}
