// SPDX-License-Identifier: Apache-2.0
// The module of a student's phone. page/src/class/device.ts makes the requests.
#include "class/phone/phone.hpp"

#include "wasm/module.hpp"

namespace bezant::web {

namespace {

std::optional<Phone>& only_phone() {
    static std::optional<Phone> only;
    return only;
}

KeptClass kept_from_json(const json::value& kept) {
    KeptClass result{.id = text_in(kept, "id"),
                     .genesis = fixed_from_hex<BlockHash>(text_in(kept, "genesis")),
                     .is_mining = is_true_in(kept, "isMining")};
    for (const json::value& block : items_of(member_of(kept, "blocks")))
        result.blocks.push_back(bytes_in(block));
    return result;
}

/// An `Output` of page/src/class/protocol.ts.
Reply output_of(Phone& phone) {
    const std::vector<std::string> frames = phone.take_frames();
    const KeptClass kept = phone.take_kept();
    json::array blocks;
    for (const Bytes& block : kept.blocks) blocks.emplace_back(to_hex(block));
    return {.body = json_text({{"frames", json::array(frames.begin(), frames.end())},
                               {"isDenied", phone.is_denied()},
                               {"kept",
                                {{"id", kept.id},
                                 {"isMining", kept.is_mining},
                                 {"genesis", kept.genesis ? to_hex(kept.genesis->view()) : ""},
                                 {"blocks", std::move(blocks)}}}})};
}

}  // namespace

Reply module_reply(std::string_view target, std::string_view body) {
    const json::value request = target == "/receive" ? json::value() : json_or_null(body);
    std::optional<Phone>& phone = only_phone();
    if (target == "/open")
        phone.emplace(SecretSeed{fixed_in<Hash256>(member_of(request, "seed")).bytes},
                      Random{number_in(request, "random").value_or(0)},
                      kept_from_json(member_of(request, "kept")));
    CHECK(phone, "the first request opens the phone");
    if (target == "/view") return {.body = json_text(phone->view())};
    if (target == "/introduce")
        phone->introduce(text_in(request, "code"), text_in(request, "name"),
                         is_true_in(request, "isTyped"));
    if (target == "/receive") phone->receive(body);
    if (target == "/lose") phone->lose_connection();
    if (target == "/advance") phone->advance(milliseconds(index_in(request, "milliseconds")));
    if (target == "/act")
        if (const auto done = phone->act(request); !done) return failure_reply(400, done.error());
    return output_of(*phone);
}

bool advance_module() { return false; }

}  // namespace bezant::web
