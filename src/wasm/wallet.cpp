// SPDX-License-Identifier: Apache-2.0
// Hands each request of page/src/wallet/worker to its function, and drives the light wallet.
#include "wasm/wallet.hpp"

#include <algorithm>
#include <array>

#include "wallet/books/statement.hpp"
#include "wasm/module.hpp"
#include "web/api/json_members.hpp"
#include "web/api/target.hpp"

namespace bezant::web::wallet {

LoadedWallet& Call::wallet() const {
    CHECK(open, "the page opens a wallet before it asks about one");
    return *open;
}

namespace {

/// Returns the worker's next work: HTTP requests, what to store, and when to call again. It locks
/// the wallet only when every server is fully read or has failed, as scanning may derive keys.
Answer take_turn(const Call& call) {
    light::LightWallet& light = call.light();
    if (const auto link = light::link_from_text(call.text("link"))) {
        // A wallet from an earlier release may have no server left.
        if (light.stored().servers.empty()) std::ignore = light.source().add_server(*link);
        // On a signed network, the link's servers can name new ones if the wallet's are all silent.
        light.source().note_leads(*link);
    }
    json::array requests;
    const auto add = [&](const light::Outgoing& request, std::string_view mark) {
        requests.push_back({{"number", request.number},
                            {"url", request.server + std::string{light::request_path}.append(mark)},
                            {"body", to_hex(request.body)},
                            {"isWaiting", request.is_waiting}});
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
    return json::value{{"requests", std::move(requests)},
                       {"isChanged", light.source().take_changed()},
                       {"zone", call.club ? call.club->treasury().club_register().zone : ""},
                       {"areBooksChanged", call.club && call.club->take_changed()},
                       {"isSettled", light.source().is_settled()},
                       {"nextAt", next ? json::value(next->microseconds / 1'000) : json::value()}};
}

Answer note_failure(const Call& call) {
    const std::uint64_t number = number_in(call.request, "number").value_or(0);
    if (call.club) call.club->answered(number, {}, call.now);
    call.light().source().failed(number, call.text("why"), call.now);
    return {};
}

Answer wake(const Call& call) {
    if (call.club) call.club->wake();
    call.light().source().wake();
    return {};
}

Answer add_server(const Call& call) {
    const auto link = light::link_from_text(call.text("link"));
    if (!link) return unexpected{link.error()};
    if (const auto added = call.light().source().add_server(*link); !added)
        return unexpected{added.error()};
    return {};
}

Answer remove_server(const Call& call) {
    if (call.light().stored().servers.size() == 1)
        return unexpected{input_error(phrase("the wallet cannot work without a server"),
                                      phrase("add another one first"))};
    call.light().source().remove_server(call.text("url"));
    return {};
}

Answer acknowledge_servers(const Call& call) {
    call.light().source().acknowledge_servers();
    return {};
}

/// Checks the chain of the signers that a link names, so that the owner can accept a forced
/// handover. A payment link is ignored: an owner who only means to pay might accept by habit.
Answer consider_handover(const Call& call) {
    const auto link = light::link_from_text(call.text("link"));
    call.light().source().consider(link && link->address.empty() ? link->epoch : "");
    return {};
}

Answer accept_handover(const Call& call) {
    const auto undone = static_cast<std::size_t>(number_in(call.request, "undone").value_or(0));
    if (const auto accepted = call.light().source().accept_handover(undone); !accepted)
        return unexpected{accepted.error()};
    return {};
}

Answer invite(const Call& call) {
    return json::value(to_text(call.light().source().invitation(call.text("server"))));
}

Answer statement(const Call& call) {
    const light::LightWallet& own = call.light();
    if (own.source().state(call.now) != WalletState::up_to_date)
        return unexpected{environment_error(phrase("the wallet is not up to date"),
                                            phrase("try again when it is"))};
    return json::value(
        statement_csv(statement_json(call.statement(), call.parameters().address_prefix)));
}

constexpr auto routes = std::to_array<Route>({
    {"/link", read_link},
    {"/network", read_network},
    {"/voucher", ask_after_voucher},
    {"/create", create},
    {"/restore", restore},
    {"/unlockCard", unlock_card},
    {"/card", open_card},
    {"/blankCard", blank_card},
    {"/club", read_club},
    {"/otherCard", read_other_card},
    {"/unlock", unlock},
    {"/words", show_words},
    {"/turn", take_turn},
    {"/failed", note_failure},
    {"/wake", wake},
    {"/view", view},
    {"/addServer", add_server},
    {"/removeServer", remove_server},
    {"/acknowledgeServers", acknowledge_servers},
    {"/consider", consider_handover},
    {"/accept", accept_handover},
    {"/invite", invite},
    {"/receive", receive},
    {"/payee", read_payee},
    {"/checkLink", check_link},
    {"/clubPayee", club_payee},
    {"/quote", quote},
    {"/pay", pay},
    {"/refund", refund},
    {"/withdraw", withdraw},
    {"/abandon", abandon},
    {"/seed", show_seed},
    {"/amount", read_amount},
    {"/payable", payable},
    {"/picture", picture},
    {"/redeem", redeem},
    {"/redeemed", read_redeemed},
    {"/statement", statement},
});

}  // namespace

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
    const wallet::Call call{
        .open = open, .club = club, .request = request, .now = Time{} + milliseconds(now)};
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
    if (path == "/load") return reply_with(wallet::load(call, as_bytes(body)));
    if (path == "/save") return {.form = Reply::Form::ledger, .file = wallet::save(call)};
    if (path == "/saveBooks")
        return {.form = Reply::Form::ledger,
                .file = encoded_books(club->chain(), {}, club->club())};
    for (const auto routes :
         {std::span<const wallet::Route>{wallet::routes}, wallet::desk_routes()})
        for (const wallet::Route& route : routes)
            if (route.path == path) return reply_with(route.answer(call));
    CHECK(false, "the page makes only known requests");
}

bool advance_module() { return false; }

}  // namespace bezant::web
