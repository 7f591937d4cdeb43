// SPDX-License-Identifier: Apache-2.0
// The examples of docs/spec/formats.md that concern light wallets.
#include "core/base/hex.hpp"
#include "core/ledger/address.hpp"
#include "tests/support/annotated.hpp"
#include "tests/support/document_examples.hpp"
#include "tests/support/example_ledger.hpp"
#include "tests/unit/wallet/light/light_world.hpp"

namespace bezant::light {
namespace {

struct LightDocument : testing::Test {
    LightDocument() {
        checkpoint.hash = block_hash(header);
        checkpoint.work = Uint256{4};
        checkpoint.recent.add(header, ledger.parameters);
    }

    void write_proof() {
        out.u32(1, "position");
        out.u32(2, "transaction count");
        out.count(1, "sibling count");
        out.raw(full_transaction_id(ledger.block.transactions[0]).view(), "sibling");
    }
    void write_block(std::uint32_t height) {
        out.u32(height, "height");
        out.raw(height == 0 ? genesis.view() : checkpoint.hash.view(), "block hash");
    }
    void write_checkpoint() {
        out.raw(checkpoint.hash.view(), "block hash");
        out.raw(Uint256{4}.to_little_endian(), "work");
        out.u32(1, "height");
        out.target(header.target, "target");
        out.u32(0, "period time");
        out.raw(Bytes(48), "schedule");
        out.count(2, "time count");
        out.u32(header.time, "time");
        out.u32(ledger.parameters.genesis.header.time, "time");
    }
    void write_bob() {
        out.count(1, "owner count");
        out.raw(bob.view(), "owner");
    }
    void begin_request(std::uint8_t kind) {
        out.u8(1, "version");
        out.raw(genesis.view(), "genesis");
        out.u8(kind, "kind");
    }
    void begin_reply(std::uint8_t kind) {
        out.u8(1, "version");
        out.u8(kind, "kind");
    }

    /// Expects that what was written is a value's encoding, and the example of this name, if any.
    template <class Value, class Read>
    void expect(std::string_view name, const Value& value, Read read) {
        const Annotated written = std::exchange(out, {});
        EXPECT_EQ(to_hex(encoded(value)), to_hex(written.bytes())) << name;
        EXPECT_EQ(encoded(read(written.bytes()).value()), written.bytes());
        for (std::size_t size = 0; size < written.bytes().size(); ++size)
            EXPECT_FALSE(read(ByteView{written.bytes()}.first(size)));
        expect_fields_in_tables(written.lines());
        if (name.empty()) return;
        EXPECT_EQ(example(name), written.lines()) << "\n```example " << name << "\n"
                                                  << written.lines() << "```";
    }
    void expect_request(std::string_view name, Question question) {
        expect(name, Request{genesis, std::move(question)}, request_from_bytes);
    }
    void expect_reply(std::string_view name, const Reply& reply) {
        expect(name, reply, reply_from_bytes);
    }

    ExampleLedger ledger = example_ledger();
    BlockHeader header = ledger.block.header;
    BlockHash genesis = ledger.parameters.genesis_hash;
    PublicKeyHash bob = ledger.payment.outputs[0].owner;
    Checkpoint checkpoint = Checkpoint::of_genesis(ledger.parameters);
    MerkleProof proof{1, 2, {Hash256{full_transaction_id(ledger.block.transactions[0]).bytes}}};
    Annotated out;
};

TEST_F(LightDocument, MerkleProofAndCheckpoint) {
    write_proof();
    EXPECT_TRUE(proves(proof, full_transaction_id(ledger.payment), header.merkle_root));
    expect("merkle_proof", proof, [](ByteView bytes) { return whole(bytes, decode_merkle_proof); });
    write_checkpoint();
    expect("checkpoint", checkpoint,
           [](ByteView bytes) { return whole(bytes, decode_checkpoint); });
}

TEST_F(LightDocument, NetworkAndHeaders) {
    begin_request(0);
    out.u8(1, "has height");
    out.u32(1, "height");
    expect_request("light_get_network", GetNetwork{Height{1}});
    begin_reply(0);
    out.parameters(ledger.parameters);
    write_checkpoint();
    expect_reply("", Network{ledger.parameters, checkpoint});

    begin_request(2);
    write_block(0);
    out.count(100, "header count");
    expect_request("light_get_headers", GetHeaders{{Height{0}, genesis}, 100});
    begin_reply(2);
    out.count(1, "header count");
    out.header(header);
    expect_reply("light_headers", Headers{{header}});
}

TEST_F(LightDocument, Status) {
    begin_request(1);
    out.count(1, "locator count");
    write_block(0);
    write_bob();
    out.u8(1, "waits");
    out.raw(genesis.view(), "seen tip");
    out.raw(sha256({}).view(), "seen payments");
    expect_request("light_get_status",
                   GetStatus{{{Height{0}, genesis}},
                             {bob},
                             GetStatus::Seen{genesis, digest_of(std::vector<TransactionId>{})}});
    begin_reply(1);
    write_block(1);
    out.raw(Uint256{4}.to_little_endian(), "work");
    out.u8(0, "shared");
    out.u64(2, "fee rate");
    out.count(0, "payment count");
    expect_reply("light_status", Status{checkpoint.name(), checkpoint.work, 0, 2, {}});
}

TEST_F(LightDocument, News) {
    begin_request(7);
    write_bob();
    out.count(1, "locator count");
    write_block(0);
    write_bob();
    out.u8(0, "waits");
    expect_request("", GetStatus{{{Height{0}, genesis}}, {bob}, {}, {}, {bob}});
    begin_reply(7);
    out.count(0, "payment count");
    out.u8(1, "complete");
    out.count(1, "header count");
    out.header(header);
    out.u8(0, "certificate");
    write_block(1);
    out.raw(Uint256{4}.to_little_endian(), "work");
    out.u8(0, "shared");
    out.u64(2, "fee rate");
    out.count(0, "payment count");
    expect_reply("", News{{}, {{header}}, {checkpoint.name(), checkpoint.work, 0, 2, {}}});
}

TEST_F(LightDocument, PaymentsAndSubmitting) {
    begin_request(3);
    out.u32(1, "first height");
    out.u32(0, "first position");
    write_block(1);
    write_bob();
    expect_request("light_get_payments", GetPayments{{Height{1}, 0}, checkpoint.name(), {bob}});
    begin_reply(3);
    out.count(1, "payment count");
    out.u32(1, "height");
    out.header(header);
    out.transaction(ledger.payment);
    write_proof();
    out.u8(1, "complete");
    expect_reply("light_payments", Payments{{{Height{1}, header, ledger.payment, proof}}, true});

    begin_request(4);
    out.transaction(ledger.payment);
    expect_request("", Submit{ledger.payment});
    begin_reply(4);
    expect_reply("light_accepted", Accepted{});
    begin_reply(5);
    out.u8(6, "why");
    out.text("fee_too_low", "rule");
    expect_reply("light_refusal", Refusal{Refusal::Why::payment, "fee_too_low"});
}

TEST_F(LightDocument, Links) {
    Link link = invitation_to("http://ada:7434", genesis, checkpoint);
    std::string lines = to_text(link) + "\n";
    link.block.reset();
    link.address = address_of(bob, ledger.parameters.address_prefix);
    link.amount = Amount{250'000'000};
    link.note = "tea & cake";
    lines += to_text(link) + "\n";
    link.kind = Link::Kind::standing;
    lines += to_text(link) + "\n";
    EXPECT_EQ(example("links"), lines) << "\n```example links\n" << lines << "```";
}

TEST_F(LightDocument, File) {
    StoredState memory{ledger.parameters, bob, Uint256{2}, Height{0},
                       HeaderChain{ledger.parameters}};
    ASSERT_TRUE(memory.chain.add(header, from_unix_seconds(header.time), ledger.parameters));
    PaymentFacts facts = facts_of(ledger.payment, {}, Height{1}, from_unix_seconds(header.time));
    facts.sightings.insert({Height{1}, 1, checkpoint.hash, header.time});
    memory.servers = {{"http://ada:7434", {21, 20}, Height{1}, {facts.id}}};
    memory.payments[facts.id] = facts;
    memory.records.labels[{LabelKind::address, bob.bytes}] = "tea";

    out.raw(light_file_magic, "magic");
    out.u32(1, "format version");
    out.parameters(ledger.parameters);
    out.raw(bob.view(), "first owner");
    out.u32(0, "born");
    out.raw(Uint256{2}.to_little_endian(), "least work");
    out.u32(0, "start");
    out.u32(1, "firm height");
    out.count(0, "checkpoint count");
    write_checkpoint();
    out.count(1, "block count");
    write_block(1);
    out.count(1, "server count");
    out.text("http://ada:7434", "server");
    out.u32(21, "receiving keys");
    out.u32(20, "change keys");
    out.u32(1, "asked height");
    out.count(1, "told count");
    out.raw(facts.id.view(), "told");
    out.count(1, "payment count");
    out.transaction(ledger.payment);
    out.u32(header.time, "seen at");
    out.u32(1, "seen height");
    out.u8(0, "given up");
    out.count(1, "block count");
    out.u32(1, "height");
    out.u32(1, "position");
    out.raw(checkpoint.hash.view(), "block hash");
    out.u32(header.time, "time");
    out.count(0, "order count");
    out.count(0, "note count");
    out.count(1, "note count");
    out.raw(bob.view(), "subject");
    out.text("tea", "note");
    out.raw(sha256(out.bytes()).view(), "checksum");
    EXPECT_EQ(example("light_wallet_file"), out.lines());
    expect_fields_in_tables(out.lines());
    EXPECT_EQ(encoded(stored_state_from_bytes(out.bytes()).value()), encoded(memory));

    Bytes second{out.bytes().begin(), out.bytes().end() - Hash256::size_bytes};
    second[light_file_magic.size()] = 2;
    Encoder more{second};
    constexpr std::uint64_t two_hashes = 0x4000'0000'0000'0000;
    more.fields(two_hashes, two_hashes);
    more.size(1);
    more.u64(two_hashes);
    memory.records.requests[bob] = {Amount{7}, true, header.time, Height{1}};
    more.size(1);
    more.fields(bob, std::uint64_t{7});
    more.u8(1);
    more.fields(header.time, std::uint32_t{1});
    more.u8(0);
    Bytes third = second;
    more.raw(sha256(second).view());
    third[light_file_magic.size()] = 3;
    // The server's source and time of silence, three lists, a flag, the excerpts, and no base.
    third.resize(third.size() + 5 + 3 + 1 + 1 + 1);
    Encoder{third}.raw(sha256(third).view());
    EXPECT_EQ(encoded(memory), third);
    EXPECT_EQ(stored_state_from_bytes(second).value().records, memory.records);
    for (std::size_t size = 0; size < second.size(); ++size)
        EXPECT_FALSE(stored_state_from_bytes(ByteView{second}.first(size)));
}

}  // namespace
}  // namespace bezant::light
