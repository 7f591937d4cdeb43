// SPDX-License-Identifier: Apache-2.0
// Hands each request of page/src/wallet/worker to its function, and drives the light wallet.
#include "wasm/wallet.hpp"

#include "wasm/module.hpp"
#include "web/api/target.hpp"

namespace bezant::web::wallet {

LoadedWallet& Call::wallet() const {
    CHECK(open, "the page opens a wallet before it asks about one");
    return *open;
}

// It locks the wallet only when every server is fully read or has failed: scanning may derive keys.
Result<page::Turn> Routes::turn(const Call& call, const LinkText& opened) {
    light::LightWallet& light = call.light();
    if (const auto link = light::link_from_text(opened.value)) {
        // A wallet from an earlier release may have no server left.
        if (light.stored().servers.empty()) std::ignore = light.source().add_server(*link);
        // On a signed network, the link's servers can name new ones if the wallet's are all silent.
        light.source().note_leads(*link);
    }
    std::vector<page::Outgoing> requests;
    const auto add = [&](const light::Outgoing& request, std::string_view mark) {
        const std::string url = request.server + std::string{light::request_path}.append(mark);
        requests.push_back({{url, to_hex(request.body)}, request.number, request.is_waiting});
    };
    for (const light::Outgoing& request : light.source().requests(call.now)) add(request, "");
    // A request replaces an open one to the same URL, so the ClubReader's URL ends in "#books".
    if (const auto request =
            call.club
                ? call.club->request(call.tip(), light.source().synced_servers(call.now), call.now)
                : std::nullopt)
        add(*request, "#books");
    if (light.source().is_settled()) light.lock();
    const auto next = light.source().next_request_at();
    return page::Turn{.requests = std::move(requests),
                      .is_changed = light.source().take_changed(),
                      .are_books_changed = call.club && call.club->take_changed(),
                      .zone = call.club ? call.club->treasury().club_register().zone : "",
                      .is_settled = light.source().is_settled(),
                      .next_at = next ? std::optional{next->microseconds / 1'000} : std::nullopt};
}

Result<void> Routes::failed(const Call& call, const page::FailedPost& post) {
    const auto& [number, why] = post;
    if (call.club) call.club->answered(number.value, {}, call.now);
    call.light().source().failed(number.value, why.value, call.now);
    return {};
}

Result<void> Routes::wake(const Call& call) {
    if (call.club) call.club->wake();
    call.light().source().wake();
    return {};
}

Result<void> Routes::add_server(const Call& call, const LinkText& text) {
    const auto link = light::link_from_text(text.value);
    if (!link) return unexpected{link.error()};
    if (const auto added = call.light().source().add_server(*link); !added)
        return unexpected{added.error()};
    return {};
}

Result<void> Routes::remove_server(const Call& call, const Only<"url">& url) {
    if (call.light().stored().servers.size() == 1)
        return unexpected{input_error(phrase("the wallet cannot work without a server"),
                                      phrase("add another one first"))};
    call.light().source().remove_server(url.value);
    return {};
}

Result<void> Routes::acknowledge_servers(const Call& call) {
    call.light().source().acknowledge_servers();
    return {};
}

Result<void> Routes::consider(const Call& call, const LinkText& text) {
    const auto link = light::link_from_text(text.value);
    call.light().source().consider(link && link->address.empty() ? link->epoch : "");
    return {};
}

Result<void> Routes::accept(const Call& call, const Only<"undone", std::size_t>& undone) {
    if (const auto accepted = call.light().source().accept_handover(undone.value); !accepted)
        return unexpected{accepted.error()};
    return {};
}

Result<std::string> Routes::invite(const Call& call, const Only<"server">& server) {
    return to_text(call.light().source().invitation(server.value));
}

}  // namespace bezant::web::wallet

namespace bezant::web {

// Each target has the parameter `now`, in milliseconds since 1970. The body of "/answered" is a
// server's reply. That of "/load" and the answers to "/save" and "/saveBooks" are files. All others
// are JSON. A request that the worker must repeat later (`interrupted`) gets HTTP status 425 (Too
// Early), and any other error 400.
Reply module_reply(std::string_view target, std::string_view body) {
    static std::optional<wallet::LoadedWallet> open;
    static std::optional<light::ClubReader> club;
    const std::string_view path = path_of(target);
    const auto now = static_cast<std::int64_t>(number_of(target, "now"));
    const json::value request =
        path == "/answered" || path == "/load" ? json::value() : json_or_null(body);
    const wallet::Call call{.open = open,
                            .club = club,
                            .context = wallet::request_in<page::Context>(request),
                            .now = Time{} + milliseconds(now)};
    const auto reply_with = [](const wallet::Answer& answer) {
        if (answer) return Reply{.body = json_text(*answer)};
        return failure_reply(answer.error().kind == ErrorKind::interrupted ? 425 : 400,
                             answer.error());
    };
    if (path == "/answered") {
        if (club)
            club->answered(number_of(target, "number"), as_bytes(body), call.now,
                           &call.light().stored().chain);
        call.light().source().answered(number_of(target, "number"), as_bytes(body), call.now);
        return reply_with({});
    }
    if (path == "/load") {
        const auto loaded = wallet::load(call, as_bytes(body));
        return reply_with(loaded ? wallet::Answer{} : unexpected{loaded.error()});
    }
    if (path == "/save") return {.form = Reply::Form::ledger, .file = wallet::save(call)};
    if (path == "/saveBooks")
        return {.form = Reply::Form::ledger,
                .file = encoded_books(club->chain(), {}, club->club())};
    auto answer = wallet::answer_by<wallet::Routes>(path.substr(1), call, request);
    if (!answer) answer = wallet::desk_answer(path.substr(1), call, request);
    CHECK(answer, "the page makes only known requests");
    return reply_with(*answer);
}

bool advance_module() { return false; }

}  // namespace bezant::web
