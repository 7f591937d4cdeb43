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

void open_phone(const page::Opening& opening) {
    KeptClass kept{.id = opening.kept.id,
                   .genesis = fixed_from_hex<BlockHash>(opening.kept.genesis),
                   .is_mining = opening.kept.is_mining};
    for (const std::string& block : opening.kept.blocks)
        kept.blocks.push_back(from_hex(block).value_or(Bytes{}));
    const Hash256 seed = fixed_from_hex<Hash256>(opening.seed).value_or(Hash256{});
    only_phone().emplace(SecretSeed{seed.bytes}, Random{opening.random}, std::move(kept));
}

page::Output output_of(Phone& phone) {
    const KeptClass kept = phone.take_kept();
    page::Output output{.frames = phone.take_frames(),
                        .is_denied = phone.is_denied(),
                        .kept = {.id = kept.id,
                                 .genesis = kept.genesis ? to_hex(kept.genesis->view()) : "",
                                 .is_mining = kept.is_mining}};
    for (const Bytes& block : kept.blocks) output.kept.blocks.push_back(to_hex(block));
    return output;
}

}  // namespace

Reply module_reply(std::string_view target, std::string_view body) {
    const json::value request = target == "/receive" ? json::value() : json_or_null(body);
    std::optional<Phone>& phone = only_phone();
    if (target == "/open") open_phone(lenient_message<page::Opening>(request));
    CHECK(phone, "the first request opens the phone");
    if (target == "/view") return {.body = page_text(phone->view())};
    if (target == "/introduce") {
        const auto [code, name, is_typed] = lenient_message<page::Introduction>(request);
        phone->introduce(code, name, is_typed);
    }
    if (target == "/receive") phone->receive(body);
    if (target == "/lose") phone->lose_connection();
    if (target == "/advance")
        phone->advance(milliseconds(lenient_message<page::Advance>(request).value));
    if (target == "/act")
        if (const auto done = phone->act(lenient_message<page::PhoneAction>(request)); !done)
            return failure_reply(400, done.error());
    return {.body = page_text(output_of(*phone))};
}

bool advance_module() { return false; }

}  // namespace bezant::web
