// SPDX-License-Identifier: Apache-2.0
// Checks that any lines of a mining program are answered by lines of JSON, and that only a share
// makes a block.
#include "core/text/json.hpp"
#include "fuzz/text_input.hpp"
#include "node/stratum/stratum_session.hpp"
#include "tests/support/fake_node.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    using namespace bezant;
    test::FakeNode node{1};
    stratum::StratumContext context{node};
    stratum::StratumSession session{context, 1};
    for (std::string_view rest = fuzz::text_of(data, size); !rest.empty();) {
        const bool was_ready = session.is_ready();
        const BlockIndex tip = node.participant().chain().tip();
        const auto reply = session.answer(fuzz::take_line(rest));
        CHECK(was_ready || node.participant().chain().tip() == tip, "a block needs a job");
        CHECK(reply.text.empty() || reply.text.ends_with('\n'), "an answer has whole lines");
        for (std::string_view lines = reply.text; !lines.empty();)
            CHECK(json_or_null(fuzz::take_line(lines)).is_object(), "each line is an object");
        if (reply.must_disconnect) break;
    }
    return 0;
}
