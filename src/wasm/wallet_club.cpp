// SPDX-License-Identifier: Apache-2.0
// What the phone of a member or of the bar (the wallet that sells drinks) learns from its club's
// register. A card is a paper wallet; the treasurer can replace it, or report it lost.
// `too_early()`, an `interrupted` error, makes the worker repeat a call after a server's reply.
#include "wasm/wallet.hpp"

namespace bezant::web::wallet {

namespace {

/// Returns what a replaced or lost card holds, and how much of that one payment can move.
/// `successor` is the new card, or zeros while there is none.
page::FormerCard former_card(const Call& call, const PublicKeyHash& successor) {
    Amount held;
    for (const UnspentCoin& coin : call.light().books().unspent())
        if (coin.confirmations > 0) add(held, coin.output.amount);
    const SendOrder all{.outputs = {Output{}}, .fee = {}};
    return {.successor = successor.is_zero() ? "" : call.text_of({successor}),
            .holds = text_unless_zero(held),
            .movable = text_unless_zero(call.decider().planner().payable(all))};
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

Result<ClubPayment> ask_register(const Call& call, const Address& payee, Amount amount,
                                 std::uint32_t quantity) {
    if (!call.club) return ClubPayment{.amount = amount};
    const bool is_dues = call.club->treasury().club_register().charges.contains(payee.topic);
    if (is_dues) call.club->follow_dues();
    const auto read = await_club(call, is_dues);
    if (!read && read.error().kind == ErrorKind::interrupted) return unexpected{read.error()};
    // Stale books would miscount what is owed, so the dues are paid like an ordinary request.
    if (!read && is_dues) return ClubPayment{.amount = amount};
    return club_payment(call.club->treasury(), payee, amount,
                        quantity <= quantity_max ? quantity : 1, [&] { return call.statement(); });
}

TimeZone zone_of(const Call& call) {
    TimeZone zone{.name = call.context.zone};
    for (const auto& [time, offset] : call.context.zone_changes)
        zone.changes.push_back({time, offset});
    return zone;
}

std::optional<page::Club> club_of(const Call& call) {
    if (!call.club) return std::nullopt;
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
    page::Club club{.role = role,
                    .has_former = present == own && cards > 1,
                    .is_read = call.club->has_register(),
                    .is_outdated = book.needs_later_version,
                    .address = call.text_of({own}),
                    .bar = book.bars.empty() ? "" : book.bars.back().name,
                    .treasurer = call.text_of({book.treasurer()})};
    if (role == "replaced") club.former = former_card(call, *present);
    if (!call.club->is_at(call.tip())) return club;
    club.dues.emplace();
    for (const auto& [address, each] : own_dues(treasury, [&] { return call.statement(); }))
        club.dues->push_back({call.text_of(address), to_text(each.amount), each.note, each.run});
    return club;
}

Result<std::optional<page::Club>> Routes::club(const Call& call) {
    const auto read = call.club ? await_club(call, false) : Result<void>{};
    if (!read && read.error().kind == ErrorKind::interrupted) return too_early();
    return club_of(call);
}

Result<page::OtherCard> Routes::other_card(const Call& call, const LinkText& text) {
    const auto link = typed_link(call, text.value);
    if (!link) return unexpected{link.error()};
    if (!link->card || !call.club)
        return unexpected{input_error(phrase("this network has no cards"))};
    const auto secret = fixed_from_hex<keys::CardSecret>(call.context.card);
    if (!secret) return "locked";
    const PublicKeyHash card = owner_of(*secret, call.parameters());
    const PublicKeyHash& own = call.club->club().own;
    if (const auto read = await_club(call, false);
        card != own && !read && read.error().kind == ErrorKind::interrupted)
        return unexpected{read.error()};
    const Register& book = call.club->treasury().club_register();
    std::string_view kind = "other";
    if (book.is_bar(card) && present_card_of(book, card) == card) kind = "bar";
    if (present_card_of(book, own) == card) kind = "replacement";
    return card == own ? "same" : kind;
}

Result<light::Link> printed_invitation(const Call& call) {
    auto link = light::link_from_text(call.context.invitation);
    if (!link) return link;
    if (!light::is_loopback_url(call.context.page)) link->server = call.context.page;
    std::erase(link->further_servers, link->server);
    return light::with_few_servers(*std::move(link));
}

}  // namespace bezant::web::wallet
