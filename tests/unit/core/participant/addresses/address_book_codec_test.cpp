// SPDX-License-Identifier: Apache-2.0
// The address book as a file: the example of docs/spec/formats.md, round trips, and refused files.
#include "core/participant/addresses/address_book_codec.hpp"

#include <gtest/gtest.h>

#include "core/participant/limits.hpp"
#include "tests/seeds.hpp"
#include "tests/support/annotated.hpp"
#include "tests/support/document_examples.hpp"
#include "tests/support/network_addresses.hpp"

namespace bezant::test {
namespace {

constexpr std::uint32_t start = 1'767'225'600;

class AddressBookFile : public testing::Test {
protected:
    AddressBookFile() {
        secret.bytes.fill(7);
        book = AddressBook{secret, {}, AddressRealm::internet};
    }
    void add(const NetworkAddress& address, const NetworkAddress& source) {
        book.add({.address = address, .heard_at = start}, source, seconds(7'200),
                 from_unix_seconds(start), random);
    }
    static Result<RememberedPeers, DecodeError> read(ByteView file) {
        return decode_address_book(file, {}, AddressRealm::internet);
    }
    /// The file with a correct checksum.
    static Bytes sealed(Bytes file) {
        const Hash256 checksum = sha256(ByteView{file}.first(file.size() - 32));
        std::ranges::copy(checksum.bytes, file.end() - 32);
        return file;
    }
    static std::string error_of(ByteView file) {
        const auto peers = read(file);
        return peers ? "none" : to_text(peers.error());
    }
    void expect_round_trip(std::span<const NetworkAddress> anchors) {
        const Bytes file = encode_address_book(book, anchors);
        const auto again = read(file);
        ASSERT_TRUE(again) << to_text(again.error());
        EXPECT_EQ(again->book.records(), book.records());
        EXPECT_EQ(again->book.secret(), book.secret());
        EXPECT_TRUE(std::ranges::equal(again->anchors, anchors));
        again->book.check_invariants();
        EXPECT_EQ(encode_address_book(again->book, again->anchors), file);
    }

    AddressSecret secret;
    Random random{1};
    AddressBook book{secret, {}, AddressRealm::internet};
};

void annotate(Annotated& expected, const NetworkAddress& address, const std::string& prefix) {
    expected.raw(address.host.view(), prefix + "host");
    expected.u16(address.port, prefix + "port");
}

TEST_F(AddressBookFile, MatchesTheDocumentedExample) {
    const NetworkAddress tried{.host = ipv4_host(93, 184, 216, 34), .port = 7333};
    const NetworkAddress told = network_address_from_text("[2001:4860:4860::8888]:7334").value();
    add(tried, tried);
    book.succeeded(tried, from_unix_seconds(start + 60));
    add(told, tried);
    book.called(told, true, from_unix_seconds(start + 120));

    Annotated expected;
    expected.raw(Bytes{0x89, 0x42, 0x5a, 0x41, 0x0d, 0x0a, 0x1a, 0x0a}, "magic");
    expected.u32(1, "format version");
    expected.raw(secret.view(), "secret");
    expected.count(2, "address count");
    annotate(expected, tried, "");
    annotate(expected, tried, "source ");
    expected.u32(start, "heard");
    expected.u32(start + 60, "succeeded");
    expected.u32(0, "failures");
    expected.count(0, "new bucket count");
    annotate(expected, told, "");
    annotate(expected, tried, "source ");
    expected.u32(start - 7'200, "heard");
    expected.u32(0, "succeeded");
    expected.u32(1, "failures");
    expected.count(1, "new bucket count");
    expected.u16(static_cast<std::uint16_t>(book.find(told)->places()[0] / 64), "new bucket");
    expected.count(1, "anchor count");
    annotate(expected, tried, "anchor ");
    expected.raw(sha256(expected.bytes()).view(), "checksum");

    const std::string shown = example("address_book");
    EXPECT_EQ(shown, expected.lines());
    EXPECT_EQ(bytes_of_example(shown), encode_address_book(book, std::array{tried}));
    expect_fields_in_tables(shown);
    expect_round_trip(std::array{tried});
}

TEST_F(AddressBookFile, KeepsAllRecordsOverARestart) {
    expect_round_trip({});
    for (std::uint32_t i = 0; i < 3'000; ++i) {
        const auto group = static_cast<std::uint32_t>(random.below(300));
        const NetworkAddress address =
            address_in(group, static_cast<std::uint32_t>(random.below(50)));
        add(address, address_in(static_cast<std::uint32_t>(random.below(300)), 1));
        if (random.chance(1, 4)) book.succeeded(address, from_unix_seconds(start + i));
    }
    EXPECT_GT(book.tried_count(), 100U);
    EXPECT_GT(book.new_table().size(), book.new_count()) << "some are in several buckets";
    expect_round_trip(std::array{address_in(1, 1), address_in(2, 1)});
}

TEST_F(AddressBookFile, IsRefusedAfterAnyChange) {
    for (std::uint32_t i = 0; i < 20; ++i) add(address_in(i, 1), address_in(i, 1));
    const Bytes file = encode_address_book(book, std::array{address_in(1, 1)});
    for (std::size_t i = 0; i < file.size(); ++i) {
        Bytes altered = file;
        altered[i] ^= 1U;
        EXPECT_NE(error_of(altered), "none") << i;
        EXPECT_NE(error_of(ByteView{file}.first(i)), "none") << i;
    }
    Bytes longer = file;
    longer.push_back(0);
    EXPECT_NE(error_of(longer), "none");
}

TEST_F(AddressBookFile, NamesTheWrongField) {
    add(address_in(1, 1), address_in(1, 1));
    add(address_in(2, 1), address_in(2, 1));
    const Bytes file = encode_address_book(book, {});
    constexpr std::size_t first = 8 + 4 + 32 + 1;
    constexpr std::size_t record = 18 + 18 + 12 + 1 + 2;
    const auto with = [&](std::size_t at, std::initializer_list<Byte> bytes) {
        Bytes altered = file;
        std::ranges::copy(bytes, altered.begin() + static_cast<std::ptrdiff_t>(at));
        return error_of(sealed(std::move(altered)));
    };
    EXPECT_EQ(with(0, {'B'}), "magic at byte 0: this is not a file of the expected kind");
    EXPECT_EQ(with(8, {2}), "format version at byte 8: this version of the format is unknown");
    EXPECT_EQ(
        with(44, {200}),
        "address count at byte 44: it is larger than the remaining data or its maximum allows");
    EXPECT_EQ(with(first + 12, {99}), "port at byte 112: this value is not allowed")
        << "addresses ascend";
    EXPECT_EQ(with(first + 12, {10, 0, 0, 1}), "new bucket at byte 94: this value is not allowed")
        << "a private address";
    EXPECT_EQ(
        with(first + record - 3, {9}),
        "new bucket count at byte 93: it is larger than the remaining data or its maximum allows");
    EXPECT_EQ(with(first + record - 2, {0, 4}), "new bucket at byte 94: this value is not allowed")
        << "there are 1,024 buckets";
    EXPECT_EQ(
        with(first + 2 * record, {2}),
        "anchor count at byte 147: it is larger than the remaining data or its maximum allows");
    Bytes broken = file;
    broken.back() ^= 1U;
    EXPECT_EQ(error_of(broken), "checksum at byte 148: it does not match the data before it");
}

TEST_F(AddressBookFile, LimitsAndChecksAnchors) {
    const auto file_with = [&](std::size_t count, const NetworkAddress& anchor) {
        Bytes file = encode_address_book(book, {});
        file.resize(file.size() - 33);
        Encoder out{file};
        out.size(count);
        for (std::size_t i = 0; i < count; ++i) {
            out.raw(anchor.host.view());
            out.u16(anchor.port);
        }
        out.raw(Bytes(32));
        return sealed(std::move(file));
    };
    EXPECT_EQ(error_of(file_with(anchors_max, address_in(1, 1))), "none");
    EXPECT_NE(error_of(file_with(anchors_max + 1, address_in(1, 1))), "none");
    EXPECT_NE(error_of(file_with(1, address_in(1, 1, 0))), "none");
}

}  // namespace
}  // namespace bezant::test
