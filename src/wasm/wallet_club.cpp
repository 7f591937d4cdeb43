// SPDX-License-Identifier: Apache-2.0
// What the phone of a member or of the bar (the wallet that sells drinks) learns from its club's
// register. A card is a paper wallet; the treasurer can replace it, or report it lost.
// `too_early()`, an `interrupted` error, makes the worker repeat a call after a server's reply.
#include "wasm/wallet.hpp"
#include "web/api/json_members.hpp"

namespace bezant::web::wallet {

namespace {

/// Returns what a replaced or lost card holds, and how much of that one payment can move.
/// `successor` is the new card, or zeros while there is none.
json::value former_card_json(const Call& call, const PublicKeyHash& successor) {
    Amount held;
    for (const UnspentCoin& coin : call.light().books().unspent())
        if (coin.confirmations > 0) add(held, coin.output.amount);
    const SendOrder all{.outputs = {Output{}}, .fee = {}};
    return {{"successor", successor.is_zero() ? "" : call.text_of({successor})},
            {"holds", text_unless_zero(held)},
            {"movable", text_unless_zero(call.decider().planner().payable(all))}};
}

}  // namespace

void open_club(const Call& call, ByteView books_file) {
    const Parameters& rules = call.parameters();
    if (!rules.currency) return call.club.reset();
    const ClubIdentity club{
        rules.genesis_hash, rules.genesis.transactions.front(), rules.address_prefix,
        public_key_hash(lasting_key_of(call.light().keyring())), call.wallet().file.account};
    if (call.club && call.club->club().genesis == club.genesis && call.club->club().own == club.own)
        return call.club->wake();
    call.club.emplace(club, BooksCache::from_bytes(books_file, club).chain);
}

// Succeeds once the register or, with `whole`, all books that this wallet follows are read up to
// its tip. An idle reader with a synced server is worth a wait: it will ask after this call.
Result<void> await_club(const Call& call, bool whole) {
    const light::ClubReader& reader = *call.club;
    if (whole ? reader.is_at(call.tip()) : reader.has_register_at(call.tip())) return {};
    const bool has_server = !call.light().source().synced_servers(call.now).empty();
    if (reader.is_reading() || (has_server && !reader.failure())) return too_early();
    return unexpected{reader.failure().value_or(
        environment_error(phrase("the wallet is not up to date"), phrase("try again when it is")))};
}

Result<ClubPayment> ask_register(const Call& call, const Address& payee, Amount amount) {
    if (!call.club) return ClubPayment{.amount = amount};
    const bool is_dues = call.club->treasury().club_register().charges.contains(payee.topic);
    if (is_dues) call.club->follow_dues();
    const auto read = await_club(call, is_dues);
    if (!read && read.error().kind == ErrorKind::interrupted) return unexpected{read.error()};
    // Stale books would miscount what is owed, so the dues are paid like an ordinary request.
    if (!read && is_dues) return ClubPayment{.amount = amount};
    const auto quantity = number_in(call.request, "quantity", quantity_max).value_or(1);
    return club_payment(call.club->treasury(), payee, amount, static_cast<std::uint32_t>(quantity),
                        [&] { return call.statement(); });
}

TimeZone zone_of(const Call& call) {
    TimeZone zone{.name = call.text("zone")};
    for (const json::value& each : items_of(member_of(call.request, "zoneChanges")))
        zone.changes.push_back(
            {each.at(0).to_number<std::uint32_t>(), each.at(1).to_number<std::int32_t>()});
    return zone;
}

json::value club_json(const Call& call) {
    if (!call.club) return {};
    const Treasury& treasury = call.club->treasury();
    const Register& book = treasury.club_register();
    const PublicKeyHash& own = call.club->club().own;
    const auto present = present_card_of(book, own);
    std::string_view role = book.is_bar(own) ? "bar" : "member";
    if (present != own) role = present ? "replaced" : "";
    const auto member = book.member_at.find(own);
    const std::size_t cards = member != book.member_at.end()
                                  ? book.members.at(member->second).addresses.size()
                                  : book.bars.size();
    json::value dues;
    if (call.club->is_at(call.tip())) {
        json::array& all = dues.emplace_array();
        for (const auto& [address, each] : own_dues(treasury, [&] { return call.statement(); })) {
            all.push_back({{"address", call.text_of(address)},
                           {"amount", to_text(each.amount)},
                           {"note", each.note},
                           {"run", each.run}});
        }
    }
    return {{"role", role},
            {"former", role == "replaced" ? former_card_json(call, *present) : json::value()},
            {"hasFormer", present == own && cards > 1},
            {"address", call.text_of({own})},
            {"bar", book.bars.empty() ? "" : book.bars.back().name},
            {"treasurer", call.text_of({book.treasurer()})},
            {"isOutdated", book.needs_later_version},
            {"isRead", call.club->has_register()},
            {"dues", std::move(dues)}};
}

Answer read_club(const Call& call) {
    const auto read = call.club ? await_club(call, false) : Result<void>{};
    if (!read && read.error().kind == ErrorKind::interrupted) return too_early();
    return club_json(call);
}

Answer read_other_card(const Call& call) {
    const auto link = typed_link(call, call.text("link"));
    if (!link) return unexpected{link.error()};
    if (!link->card || !call.club)
        return unexpected{input_error(phrase("this network has no cards"))};
    const auto secret = fixed_from_hex<keys::CardSecret>(call.text("card"));
    if (!secret) return json::value("locked");
    const PublicKeyHash card = owner_of(*secret, call.parameters());
    const PublicKeyHash& own = call.club->club().own;
    if (const auto read = await_club(call, false);
        card != own && !read && read.error().kind == ErrorKind::interrupted)
        return unexpected{read.error()};
    const Register& book = call.club->treasury().club_register();
    std::string_view kind = "other";
    if (book.is_bar(card) && present_card_of(book, card) == card) kind = "bar";
    if (present_card_of(book, own) == card) kind = "replacement";
    return json::value(card == own ? "same" : kind);
}

Result<light::Link> printed_invitation(const Call& call) {
    auto link = light::link_from_text(call.text("invitation"));
    if (!link) return link;
    if (const std::string page = call.text("page"); !light::is_loopback_url(page))
        link->server = page;
    std::erase(link->further_servers, link->server);
    return light::with_few_servers(*std::move(link));
}

}  // namespace bezant::web::wallet
