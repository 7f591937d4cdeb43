// SPDX-License-Identifier: Apache-2.0
// Answers the wallet page's questions about its club: the wallet's role, its dues, and other cards.
// `call.club` is the ClubReader, which fetches the register in the background. A call cannot block,
// so it returns `too_early()` while data is missing, and is repeated after a server's next reply.
#include "wasm/wallet.hpp"

namespace bezant::web::wallet {

namespace {

bool is_too_early(const Result<void>& result) {
    return !result && result.error().kind == ErrorKind::interrupted;
}

/// Returns what a replaced or lost card holds, and how much of that one payment can move.
/// `successor` is the new card, or zeros while there is none.
page::FormerCard former_card(const Call& call, const PublicKeyHash& successor) {
    Amount held;
    for (const UnspentCoin& coin : call.light().books().unspent())
        if (coin.confirmations > 0) add(held, coin.output.amount);
    // `payable` ignores the amount, so one blank output stands for any payee.
    const SendOrder all{.outputs = {Output{}}, .fee = {}};
    return {.successor = successor.is_zero() ? "" : call.text_of({successor}),
            .holds = text_unless_zero(held),
            .movable = text_unless_zero(call.decider().planner().payable(all))};
}

}  // namespace

// Gives the wallet a ClubReader that starts from the cached books, or wakes the one that it has.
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

// Succeeds if the reader has the register up to the wallet's tip; with `whole`, also the books.
// Otherwise it returns `too_early()` if a request is open or will be sent, and an error if not.
Result<void> await_club(const Call& call, bool whole) {
    const light::ClubReader& reader = *call.club;
    if (whole ? reader.is_at(call.tip()) : reader.has_register_at(call.tip())) return {};
    const bool has_server = !call.light().source().synced_servers(call.now).empty();
    if (reader.is_reading() || (has_server && !reader.failure())) return too_early();
    return unexpected{reader.failure().value_or(
        environment_error(phrase("the wallet is not up to date"), phrase("try again when it is")))};
}

// Checks an intended payment against the register, which knows the dues and the bar's signs.
Result<ClubPayment> ask_register(const Call& call, const Address& payee, Amount amount,
                                 std::uint32_t quantity) {
    if (!call.club) return ClubPayment{.amount = amount};
    const bool is_dues = call.club->treasury().club_register().charges.contains(payee.topic);
    if (is_dues) call.club->follow_dues();
    const auto read = await_club(call, is_dues);
    if (is_too_early(read)) return unexpected{read.error()};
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
    // The card that has replaced this wallet, or the wallet itself; empty if it is not registered.
    // It is all zeros while its member has no card.
    const auto present_card = present_card_of(book, own);
    std::string_view role = book.is_bar(own) ? "bar" : "member";
    if (present_card != own) role = present_card ? "replaced" : "";
    const auto member = book.member_at.find(own);
    // The count matters only for a present card. If that has no member, it is the bar's.
    const std::size_t cards_ever_held = member != book.member_at.end()
                                            ? book.members.at(member->second).addresses.size()
                                            : book.bars.size();
    page::Club club{.role = role,
                    .has_former = present_card == own && cards_ever_held > 1,
                    .is_read = call.club->has_register(),
                    .is_outdated = book.needs_later_version,
                    .address = call.text_of({own}),
                    .bar = book.bars.empty() ? "" : book.bars.back().name,
                    .treasurer = call.text_of({book.treasurer()})};
    if (role == "replaced") club.former = former_card(call, *present_card);
    if (!call.club->is_at(call.tip())) return club;
    club.dues.emplace();
    for (const auto& [address, each] : own_dues(treasury, [&] { return call.statement(); }))
        club.dues->push_back({call.text_of(address), to_text(each.amount), each.note, each.run});
    return club;
}

Result<std::optional<page::Club>> Routes::club(const Call& call) {
    const auto read = call.club ? await_club(call, false) : Result<void>{};
    if (is_too_early(read)) return too_early();
    return club_of(call);
}

// Says how the card in a link relates to the open wallet. The page must first decrypt the card's
// secret with its PIN, and pass it as `context.card`.
Result<page::OtherCard> Routes::other_card(const Call& call, const LinkText& text) {
    const auto link = typed_link(call, text.value);
    if (!link) return unexpected{link.error()};
    if (!link->card || !call.club)
        return unexpected{input_error(phrase("this network has no cards"))};
    const auto secret = fixed_from_hex<keys::CardSecret>(call.context.card);
    if (!secret) return "locked";
    const PublicKeyHash card = owner_of(*secret, call.parameters());
    const PublicKeyHash& own = call.club->club().own;
    if (const auto read = await_club(call, false); card != own && is_too_early(read))
        return unexpected{read.error()};
    const Register& book = call.club->treasury().club_register();
    std::string_view kind = "other";
    if (book.is_bar(card) && present_card_of(book, card) == card) kind = "bar";
    if (present_card_of(book, own) == card) kind = "replacement";
    return card == own ? "same" : kind;
}

// Shortens the invitation for a QR code. The page's own URL becomes its first server, unless that
// is a loopback URL, which other devices cannot reach.
Result<light::Link> printed_invitation(const Call& call) {
    auto link = light::link_from_text(call.context.invitation);
    if (!link) return link;
    if (!light::is_loopback_url(call.context.page)) link->server = call.context.page;
    std::erase(link->further_servers, link->server);
    return light::with_few_servers(*std::move(link));
}

}  // namespace bezant::web::wallet
