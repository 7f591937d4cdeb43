// SPDX-License-Identifier: Apache-2.0
#include "tests/seeds.hpp"
#include "tests/unit/wallet/light/light_world.hpp"

namespace bezant::light {
namespace {

TEST(Link, AnyLinkIsReadAsItWasWritten) {
    const std::vector<std::string> pieces{"a", " ", "&", "=", "#", "%", "+", ".", "ü", "🍵", "<b>"};
    const std::vector<std::string> servers{"", ada, "https://[::1]:7434/Club/x"};
    PlainNode node{local_network(1)};
    node.mine_to(3);
    for (std::uint64_t seed = 0; seed < test::seeds_to_try(300); ++seed) {
        Random random{seed};
        Link link{.server = random.pick(servers)};
        if (random.chance(1, 2))
            link = node.invitation(link.server, static_cast<std::uint32_t>(seed % 4));
        if (random.chance(1, 2)) link.address = "tbzt1qqq";
        if (random.chance(1, 2)) link.amount = Amount{1 + random.below(UINT64_MAX >> seed % 64)};
        for (std::uint64_t left = random.below(9); left > 0; --left)
            link.note += random.pick(pieces);
        if (random.chance(1, 3)) link.card = keys::LockedCard{{7}};
        if (random.chance(1, 3)) link.card = keys::CardSecret{{7}};
        EXPECT_EQ(link_from_text(" " + to_text(link) + "\n").value(), link) << to_text(link);
    }
}

TEST(Link, ThoseOfVouchersAndDuesNameNoMember) {
    EXPECT_FALSE(to_text(Link{.server = ada, .name = "Mia", .voucher = Voucher{}}).contains("Mia"));
    RequestReport dues{
        .owner = {}, .request = {}, .note = "Dues, May: Mia", .run = "May", .member = "Mia"};
    EXPECT_EQ(link_to(dues, {.server = ada}, "tbzt").note, "Dues, May");
    dues.note = "Mia pays late";
    EXPECT_FALSE(to_text(link_to(dues, {.server = ada, .member = "Mia"}, "tbzt")).contains("Mia"));
}

TEST(Link, AServerHasOneName) {
    for (const char* text : {"ada:7434", "HTTP://Ada:7434//", "http://ada:7434/?from=chat#later=1"})
        EXPECT_EQ(link_from_text(text).value(), Link{.server = "http://ada:7434"}) << text;
}

TEST(Link, DamagedOnesAreRefused) {
    for (const std::string text : {"ftp://ada",
                                   "javascript://x",
                                   "http://",
                                   "http://me@ada",
                                   "http://a da",
                                   "ada#network=12",
                                   "ada#network",
                                   "ada#block=5",
                                   "ada#block=5.00",
                                   "ada#block=.00",
                                   "ada#amount=0",
                                   "ada#amount=-1",
                                   "ada#amount=1.123456789",
                                   "ada#amount=1&amount=2",
                                   "ada#to=",
                                   "ada#card=0123",
                                   "ada#to=a%20b",
                                   "ada#note=%4",
                                   "ada#note=%zz",
                                   "ada#note=a%0ab",
                                   "ada#note=%ff"})
        EXPECT_FALSE(link_from_text(text)) << text;
    EXPECT_FALSE(link_from_text(std::string(url_bytes_max, 'a')));
}

TEST(Link, ANoteIsOneShortLine) {
    EXPECT_TRUE(check_note(std::string(note_bytes_max, 'a')));
    EXPECT_FALSE(check_note(std::string(note_bytes_max + 1, 'a')));
    // Escape, delete, a C1 control, a line separator, two turns of direction, half a character.
    for (const char* note :
         {"\x1b[2J", "\x7f", "\xc2\x9b", "\xe2\x80\xa8", "\xe2\x80\xae", "\xe2\x81\xa6", "\xc3"})
        EXPECT_FALSE(check_note(note));
}

TEST(Link, AServerCannotChangeNetworkRulesOrCheckpoint) {
    PlainNode node{scheduled_network(TargetSchedule::realtime)};
    node.gap = 10;
    node.mine_to(3);
    const Link link = node.invitation(eve, 2);
    const Network real{node.parameters, node.chain[2]->checkpoint};
    EXPECT_TRUE(network_in_reply(link, encoded(Reply{real})));
    const auto expect = [&](const Reply& reply, ProblemKind kind) {
        EXPECT_EQ(network_in_reply(link, encoded(reply)).error().what, problem_of(kind, eve).text);
    };
    expect(Network{local_network(), real.checkpoint}, ProblemKind::other_network);
    Network changed = real;
    changed.parameters.schedule = TargetSchedule::fixed;
    expect(changed, ProblemKind::other_rules);
    changed = real;
    changed.checkpoint.work = Uint256{1};
    expect(changed, ProblemKind::lacks_checkpoint);
    expect(Refusal{Refusal::Why::not_on_chain}, ProblemKind::lacks_checkpoint);
    expect(Accepted{}, ProblemKind::malformed);
}

}  // namespace
}  // namespace bezant::light
