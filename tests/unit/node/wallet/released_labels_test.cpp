// SPDX-License-Identifier: Apache-2.0
// The texts in which released programs kept state, in records, databases and light files.
#include <gtest/gtest.h>

#include "node/wallet/wallet_backup.hpp"
#include "tests/support/temporary_folder.hpp"
#include "tests/unit/wallet/light/light_world.hpp"

namespace bezant::node::released {
namespace {

constexpr PublicKeyHash stolen{{1}};
constexpr PublicKeyHash voucher{{2}};
constexpr PublicKeyHash shared{{3}};
constexpr PublicKeyHash redeeming{{4}};
constexpr PublicKeyHash bakery{{5}};
constexpr PublicKeyHash request{{6}};
constexpr TransactionId paid{{7}};

LabelSubject label_of(const PublicKeyHash& owner) { return {LabelKind::address, owner.bytes}; }

/// Returns records with each kind of state, as 0.4.0 wrote them, and with look-alikes.
WalletRecords released_records() {
    const TransactionId of_request{request.bytes};
    return {.labels = {{label_of(stolen), "#replaced"},
                       {label_of(voucher), "#used voucher"},
                       {label_of(shared), "#has used two vouchers"},
                       {label_of(redeeming), "Voucher"},
                       {label_of(bakery), "#replaced!"},
                       {label_of(request), "Voucher"},
                       {subject_of({paid, 0}), "voucher for Mia"},
                       {subject_of({paid, 1}), "a voucher for Jon"},
                       {{LabelKind::payment, paid.bytes}, "voucher for all"},
                       {subject_of({paid, UINT32_MAX}), "June"},
                       {subject_of({paid, UINT32_MAX - 100}), "The bar"},
                       {subject_of({of_request, UINT32_MAX - 1}), "May"},
                       {subject_of({of_request, UINT32_MAX - 2}), "Zoe"},
                       {subject_of({of_request, UINT32_MAX - 3}), "yes"}},
            .requests = {{request, {}}}};
}

void expect_entry(const WalletRecords& records, const PublicKeyHash& owner,
                  const AddressEntry& entry) {
    EXPECT_EQ(records.label(label_of(owner)), entry.name);
    EXPECT_EQ(to_text(records.mark_of(owner)), to_text(entry.mark)) << entry.name;
}

void expect_migrated(const WalletRecords& records) {
    expect_entry(records, stolen, {"", AddressMark::replaced});
    expect_entry(records, voucher, {"", AddressMark::used_voucher});
    expect_entry(records, shared, {"", AddressMark::two_vouchers});
    expect_entry(records, redeeming, {"Voucher", AddressMark::redeems});
    expect_entry(records, bakery, {"#replaced!"});
    expect_entry(records, request, {"Voucher"});
    EXPECT_EQ(records.redeeming_owners(), std::vector{redeeming});
    EXPECT_EQ(records.voucher_name({paid, 0}), "Mia");
    EXPECT_EQ(records.voucher_name({paid, 1}), "");
    EXPECT_EQ(records.fact(FactKind::run_of_payment, paid.bytes), "June");
    EXPECT_EQ(records.fact(FactKind::further_name, paid.bytes), "The bar");
    EXPECT_EQ(records.fact(FactKind::run_of_request, request.bytes), "May");
    EXPECT_EQ(records.fact(FactKind::debtor, request.bytes), "Zoe");
    EXPECT_EQ(records.fact(FactKind::withdrawn, request.bytes), "yes");
}

class ReleasedLabels : public testing::Test {
protected:
    ReleasedLabels() { store("my.db", released_records()); }

    [[nodiscard]] WalletDatabase opened(const std::string& name) const {
        return WalletDatabase::open(folder_.file(name), {}).value();
    }
    [[nodiscard]] WalletRecords read() const { return opened("my.db").read().value().records; }
    void store(const std::string& name, const WalletRecords& records) const {
        WalletDatabase database = opened(name);
        ASSERT_TRUE(database.begin(false));
        database.put(records);
        ASSERT_TRUE(database.commit());
    }
    void set(const PublicKeyHash& owner, const AddressEntry& entry) const {
        store("my.db", read().changes_for(owner, entry));
    }
    void recover(const WalletRecords& backup) const {
        store("backup.db", backup);
        WalletDatabase database = opened("my.db");
        keys::Keyring keyring = keys::keyring_of(1);
        ASSERT_TRUE(merge_database(folder_.file("backup.db"), database, keyring));
    }

private:
    test::TemporaryFolder folder_;
};

TEST_F(ReleasedLabels, BecomeMarksAndFactsOnce) {
    const WalletRecords migrated = read();
    expect_migrated(migrated);
    store("my.db", migrated);
    EXPECT_EQ(read(), migrated);
}

TEST_F(ReleasedLabels, AreMigratedInALightFileAndInItsBase) {
    light::LightWorld world{light::local_network(9, {})};
    world.join(light::KeyAge::fresh);
    light::StoredState stored = world.wallet->stored();
    stored.records = released_records();
    expect_migrated(light::stored_state_from_bytes(encoded(stored)).value().records);
    for (std::uint32_t i = 0; i <= light::payments_without_base_max; ++i) {
        Transaction transaction;
        transaction.inputs = {{{paid, i}, {}, {}}};
        transaction.outputs = {{Amount{3}, {}}};
        const PaymentFacts facts = facts_of(transaction, {}, {}, {});
        stored.payments.emplace(facts.id, facts);
    }
    const light::SplitFile files = light::split(stored, {});
    ASSERT_TRUE(files.base);
    expect_migrated(light::stored_state_from_bytes(files.file, files.new_base).value().records);
}

TEST_F(ReleasedLabels, AreOnlyTextsIfTypedLater) {
    WalletRecords notes;
    notes.describe({paid, 2}, "voucher for the cinema", "");
    store("my.db", notes);
    set(bakery, {"#replaced"});
    set(shared, {"Voucher"});
    set(redeeming, {"#used voucher"});
    EXPECT_EQ(read().voucher_name({paid, 2}), "");
    expect_entry(read(), bakery, {"#replaced"});
    expect_entry(read(), shared, {"Voucher"});
    expect_entry(read(), redeeming, {"#used voucher", AddressMark::redeems});
}

TEST_F(ReleasedLabels, OfAnOldBackupUndoNothing) {
    set(stolen, {"Mia"});
    set(shared, {""});
    set(bakery, {.mark = AddressMark::replaced});
    WalletRecords in_force;
    in_force.set_fact(FactKind::withdrawn, request.bytes, "");
    store("my.db", in_force);
    WalletRecords backup = released_records();
    backup.labels[label_of(voucher)] = "Jon";
    recover(backup);
    expect_entry(read(), stolen, {"Mia"});
    expect_entry(read(), shared, {""});
    expect_entry(read(), bakery, {"", AddressMark::replaced});
    expect_entry(read(), voucher, {"", AddressMark::used_voucher});
    EXPECT_EQ(read().fact(FactKind::withdrawn, request.bytes), "");
}

TEST_F(ReleasedLabels, OfAnOldBackupMarkNoAddressThatAReleasedProgramHasNamedSince) {
    store("my.db", {.labels = {{label_of(stolen), "Mia"}}});
    recover(released_records());
    expect_entry(read(), stolen, {"Mia"});
    set(stolen, {""});
    expect_entry(read(), stolen, {""});
}

}  // namespace
}  // namespace bezant::node::released
