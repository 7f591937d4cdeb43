// SPDX-License-Identifier: Apache-2.0
// Opens the wallet of a running node, keeps it up to date, and hands out its addresses. Events
// schedule `follow`, which reads new blocks and then resubmits waiting payments (`tend_pool`).
// The node's own database, the *store*, counts the wallet's issued addresses and its records
// (`text_count`). These counts reveal an old copy of the wallet's file or database.
#include "node/wallet/node_wallet.hpp"

#include <algorithm>
#include <utility>

#include <tuple>
#include "node/spawn.hpp"
#include "node/wallet/legacy/light_import.hpp"
#include "node/wallet/legacy/store_import.hpp"
#include "node/wallet/light_store.hpp"
#include "node/wallet/random_key.hpp"
#include "node/wallet/store_records.hpp"
#include "node/wallet/wallet_backup.hpp"
#include "system/private_file.hpp"
#include "wallet/books/order_ids.hpp"

namespace bezant::node {

namespace {

/// Writes the keys and all unsaved changes, unless another program has locked the database.
void flush_to_database(WalletScanner& scanner) { std::ignore = scanner.add({}); }

}  // namespace

void NodeWallet::report_wrong_password() {
    for (NodeListener* const listener : driver_.listeners()) listener->wallet_password_refused();
}

Result<std::unique_ptr<NodeWallet>> NodeWallet::open(const boost::asio::any_io_executor& executor,
                                                     Driver& driver, WalletSource source,
                                                     WalletOptions options) {
    const auto refusal = [&](const std::string& why) {
        return unexpected{input_error(
            "the wallet " + source.path.string() + " cannot be used: " + why,
            "name a wallet of this network, or the wallet's network with --network; "
            "'bezant wallet restore' makes one for any network from the same seed phrase")};
    };
    if (source.file.genesis != driver.archive().parameters().genesis_hash)
        return refusal("it is for another network than this node, which is on " +
                       driver.archive().parameters().name);
    if (source.file.keys.front().keys.empty()) return refusal("it has no key to receive with");
    std::error_code ignored;
    auto use = system::FileLock::to_use(
        source.path, std::filesystem::absolute(options.spare_folder, ignored).string());
    if (!use) return unexpected{use.error()};
    std::unique_ptr<NodeWallet> wallet{
        new NodeWallet{executor, driver, std::move(source), std::move(options), *std::move(use)}};
    if (const auto opened = wallet->open_database(); !opened) return unexpected{opened.error()};
    driver.add_listener(*wallet);
    wallet->following_.begin();
    return wallet;
}

NodeWallet::NodeWallet(const boost::asio::any_io_executor& executor, Driver& driver,
                       WalletSource source, WalletOptions options, system::FileLock use)
    : driver_(driver),
      options_(std::move(options)),
      use_(std::move(use)),
      path_(std::move(source.path)),
      file_(std::move(source.file)),
      keyring_(file_.keyring()),
      id_(public_key_hash(file_.keys.front().keys.front())),
      database_path_(find_database(path_, file_, options_.spare_folder)),
      following_(executor, [this] { return follow(); }),
      locking_(executor) {}

NodeWallet::~NodeWallet() {
    driver_.remove_listener(*this);
    if (!scanner_) return;
    if (system::stamp_of(path_) != file_stamp_) read_file();
    flush_to_database(*scanner_);
    update_store();
}

Result<void> NodeWallet::open_database() {
    const std::optional<WalletCounts> stored = counts_in_store(driver_.database(), id_);
    const bool is_missing = !system::is_taken(database_path_);
    const bool is_beside = database_path_ == database_beside(path_);
    auto database = WalletDatabase::open(database_path_, is_beside ? path_ : options_.spare_folder);
    if (!database) return unexpected{database.error()};
    database_ = *std::move(database);
    if (auto durable = database_->make_durable(); !durable) return durable;
    if (auto merged = database_->merge_keys_into(keyring_); !merged) return merged;
    const auto received = merge_other_stores();
    if (!received) return unexpected{received.error()};
    auto content = database_->read_for(file_.genesis);
    if (!content) return unexpected{content.error()};
    const auto imported =
        import_released_records(driver_, id_, *content, *database_, options_.clock());
    if (!imported) return unexpected{imported.error()};
    if (*imported) content = database_->read();
    if (!content) return unexpected{content.error()};
    keyring_.note_issued(issued_in_store());
    scanner_.emplace(*std::move(content), *database_, keyring_, driver_, options_.limits,
                     [this](const WalletNotice& notice) { tell(notice); });
    for (const PaymentFacts& payment : *received)
        if (scanner_->graph().find(payment.id) == nullptr) scanner_->learn(payment);
    is_database_old_ = stored && (is_missing || stored->texts > text_count());
    if (keyring_.has_old_gap_limit())
        options_.warn(light::problem_of(light::ProblemKind::old_gap_limit, {}).text);
    if (const auto warning = database_warning()) options_.warn(*warning);
    flush_to_database(*scanner_);
    update_store();
    return {};
}

/// Merges two leftovers into the database: a spare database in the node's folder, and the records
/// in a light file of an earlier release. Returns the incoming payments that the light file proves.
Result<std::vector<PaymentFacts>> NodeWallet::merge_other_stores() {
    if (const auto spare = spare_database(file_, options_.spare_folder);
        spare != database_path_ && system::is_taken(spare)) {
        if (auto merged = merge_database(spare, *database_, keyring_); !merged)
            return unexpected{merged.error()};
    }
    if (!has_light_file(path_)) return {};
    const auto stored = read_light_file(path_, file_);
    if (!stored) {
        options_.warn("idempotency keys and notes may be missing: " + to_text(stored.error()));
        return {};
    }
    if (auto imported = import_light_records(*stored, *database_); !imported)
        return unexpected{imported.error()};
    return received_payments(*stored, keyring_, options_.clock());
}

std::uint32_t NodeWallet::issued_in_store() {
    return counts_in_store(driver_.database(), id_).value_or(WalletCounts{}).issued;
}

std::uint64_t NodeWallet::text_count() const {
    return records().orders.size() + records().labels.size() + records().requests.size();
}

void NodeWallet::update_store() {
    store_counts(driver_.database(), id_, {keyring_.keys().front().issued, text_count()});
}

void NodeWallet::tell(const WalletNotice& notice) {
    for (NodeListener* const listener : driver_.listeners()) listener->wallet_noticed(notice);
}

void NodeWallet::noticed(const Notice& notice, Time /*now*/) {
    const bool has_moved = std::holds_alternative<TipMoved>(notice);
    is_pool_due_ = is_pool_due_ || has_moved;
    if (scanner_->noticed(notice, options_.clock()) || has_moved) following_.begin();
}

void NodeWallet::update() {
    const Time now = options_.clock();
    // The timer that locks the keys stands still while the machine sleeps, so check the clock, too.
    if (locks_at_ && now >= *locks_at_) lock();
    if (system::stamp_of(path_) != file_stamp_) read_file();
    scanner_->update(now);
    // The audit compares the wallet's coins with the ledger's. Only a new result is reported.
    if (std::exchange(told_audit_, scanner_->audit()) != scanner_->audit())
        if (const auto warning = audit_warning()) options_.warn(*warning);
    const WalletState present = state();
    if (present == WalletState::catching_up) was_up_to_date_ = false;
    if (present == WalletState::up_to_date &&
        (driver_.participant().has_peers() || driver_.role() == NodeRole::only_node))
        was_up_to_date_ = true;
    if (present == WalletState::scanning) following_.begin();
}

/// Runs about once a second, for the work that no event triggers.
void NodeWallet::watch() {
    // An idle signed chain makes no block that would trigger `tend_pool`.
    if (books().are_blocks_final() && !books().waiting().empty()) is_pool_due_ = true;
    // Which payments are stuck depends on the wallet's state, and on the peers' minimum fees.
    if (state() != tended_state_ || driver_.participant().fee_floors_of_peers() != tended_floors_)
        is_pool_due_ = true;
    if (is_pool_due_ || database_->is_locked()) following_.begin();
    const bool was_locked = std::exchange(has_told_of_lock_, database_->is_locked());
    if (database_->is_locked() && !was_locked)
        options_.warn("another program has locked " + database_path_.string() +
                      ", so the wallet neither pays nor hands out addresses; end that program");
    // This moves SQLite's write-ahead log into the database, so that a copy without the log lacks
    // only the last second.
    if (!std::exchange(has_new_changes_, false)) return;
    database_->checkpoint();
    update_store();
}

void NodeWallet::rescan() {
    scanner_->rescan();
    is_pool_due_ = true;
    following_.begin();
}

/// Reads a portion of the new blocks and, once the wallet is synced, does the work that they cause.
/// Returns false if work is left, so that it is called again.
bool NodeWallet::follow() {
    const auto is_synced = [&] { return scanner_->state() == WalletState::up_to_date; };
    if (database_->is_locked()) flush_to_database(*scanner_);
    scanner_->read_blocks(options_.clock());
    if (scanner_->state() == WalletState::scanning) return false;
    if (is_synced()) update();  // which may find new keys in the file
    if (is_synced() && std::exchange(is_pool_due_, false)) {
        tend_pool();
        update();
    }
    share_keys();
    return is_synced() ? !is_pool_due_ : scanner_->state() != WalletState::scanning;
}

/// Resubmits the waiting payments that the pool lacks. If the wallet is up to date, and so knows
/// that they are unconfirmed, it also notes which are stuck, and evicts the expired ones. The
/// pool's own expiry is not enough, because it starts anew with each restart.
void NodeWallet::tend_pool() {
    const Mempool& pool = driver_.participant().mempool();
    const std::vector<WalletBooks::Payment> offered = scanner_->offered(options_.clock());
    tended_state_ = state();
    tended_floors_ = driver_.participant().fee_floors_of_peers();
    const bool is_up_to_date = tended_state_ == WalletState::up_to_date;
    if (is_up_to_date) {
        const std::set<WalletBooks::Payment> unexpired{offered.begin(), offered.end()};
        const Stuck before = stuck_;
        std::erase_if(stuck_,
                      [](const auto& each) { return each.second.kind == Obstacle::Kind::expired; });
        for (const PaymentFacts* payment : books().waiting()) {
            if (unexpired.contains(payment)) continue;
            if (const auto held = pool.find(payment->id)) driver_.handle(PaymentExpired{*held});
            note_stuck(*payment, {Obstacle::Kind::expired}, before);
        }
    }
    update_store();
    for (const PaymentFacts* payment : offered) {
        if (!pool.find(payment->id)) std::ignore = submit(payment->transaction);
        if (!is_up_to_date) continue;
        if (const auto obstacle = obstacle_of_offered(*payment))
            note_stuck(*payment, *obstacle, stuck_);
    }
}

/// Submits a payment to the node, and succeeds if the pool has it now. It asks the pool first,
/// which might otherwise keep a refused payment as an orphan, and accept it later. `changes` are
/// stored after that check and before the submission; if that fails, nothing is submitted.
Result<void, PaymentError> NodeWallet::submit(Transaction payment, const ChangeSet* changes) {
    const TransactionId id = transaction_id(payment);
    const TransactionIndex index = driver_.add_transaction(std::move(payment));
    const Participant& participant = driver_.participant();
    const auto fee = participant.mempool().consider(index, participant.chain().tip());
    if (!fee) return unexpected{fee.error()};
    if (changes != nullptr && !scanner_->add(*changes))
        return unexpected{SendError::database_locked};
    driver_.handle(PaymentSubmitted{index});
    if (participant.mempool().find(id)) return {};
    return unexpected{Refusal{PoolFull{}}};
}

Result<void> NodeWallet::unlock(const SecretBytes<64>& seed, Duration length) {
    if (const auto unlocked = keyring_.unlock(seed); !unlocked)
        return unexpected{input_error(std::string{to_text(unlocked.error())})};
    keyring_.upgrade_gap_limit();
    locks_at_ = options_.clock() + length;
    locking_.expires_after(real(length));
    locking_.async_wait([this, alive = lifetime_.watch()](const auto& cancelled) {
        if (!cancelled && *alive) lock();
    });
    scanner_->update(options_.clock());
    following_.begin();
    return {};
}

void NodeWallet::lock() {
    locking_.cancel();
    keyring_.lock();
    locks_at_.reset();
}

/// Merges keys and counts with the wallet's file, in both directions. Errors are ignored.
void NodeWallet::read_file() {
    file_stamp_ = system::stamp_of(path_);
    [[maybe_unused]] const auto changed =
        change_wallet(path_, &*database_, keyring_, [&](const keys::WalletFile& file) {
            file_ = file;
            return Result<void>{};
        });
    update_store();
}

/// Updates the wallet's file after keys were added or used, so that the file alone shows all coins.
void NodeWallet::share_keys() {
    std::vector<std::size_t> counts;
    for (const keys::BranchKeys& branch : keyring_.keys())
        counts.insert(counts.end(), {branch.keys.size(), branch.used});
    if (std::exchange(shared_counts_, counts) != counts) read_file();
}

Result<Address> NodeWallet::issue_address(UserWallet::AddressUse use) {
    if (decider().currency())
        return decider().address_for(new_topic(options_.clock(), key_or_random({})));
    has_new_changes_ = true;
    CHECK(!has_unread_blocks(state()), "the wallet knows which keys the chain has used");
    auto owner = node::issue_address(path_, &*database_, keyring_, [&] {
        keyring_.note_issued(issued_in_store());
        return decider().next_address(use);
    });
    update_store();
    if (!owner) return unexpected{owner.error()};
    return Address{*owner};
}

// The address is chosen under the file's lock, because the command line hands out addresses, too.
Result<RequestReport> NodeWallet::request(RequestTerms terms) {
    terms.key = key_or_random(terms.key);
    has_new_changes_ = true;
    Decided<RequestReport> made{};
    const auto changed =
        change_wallet(path_, &*database_, keyring_, [&](keys::WalletFile& file) -> Result<void> {
            auto decided = decider().request(terms);
            if (!decided) return unexpected{decided.error()};
            made = *std::move(decided);
            if (made.changes.issued) file.keys.front().issued = made.changes.issued->index + 1;
            return {};
        });
    if (!changed) return unexpected{changed.error()};
    if (auto added = scanner_->add(made.changes); !added) return unexpected{added.error()};
    update_store();
    return made.value;
}

Result<void> NodeWallet::withdraw(const Address& request) {
    const auto changes = decider().withdraw(request);
    if (!changes) return unexpected{changes.error()};
    has_new_changes_ = true;
    return scanner_->add(*changes);
}

std::optional<Address> NodeWallet::address_with(std::string_view label) const {
    std::map<std::uint32_t, Address> found;  // of one key's topics, the oldest comes first
    for (const auto& [subject, text] : scanner_->content().records.labels) {
        if (subject.first != LabelKind::address || text != label) continue;
        const Address address = address_of_record({subject.second}, keyring_);
        if (const auto path = keyring_.path_of(address.owner)) found.emplace(path->index, address);
    }
    return found.empty() ? std::nullopt : std::optional{found.begin()->second};
}

Result<void> NodeWallet::set_label(const LabelSubject& subject, std::string text) {
    if (subject.first == LabelKind::address) return set_entry({subject.second}, {std::move(text)});
    if (label(subject) == text) return {};
    has_new_changes_ = true;
    return scanner_->add({.records = {.labels = {{subject, std::move(text)}}}});
}

Result<void> NodeWallet::set_entry(const PublicKeyHash& key, const AddressEntry& entry) {
    WalletRecords changes = records().changes_for(key, entry);
    const auto is_stored = [&](const auto& each) { return label(each.first) == each.second; };
    if (std::ranges::all_of(changes.labels, is_stored)) return {};
    has_new_changes_ = true;
    return scanner_->add({.records = std::move(changes)});
}

}  // namespace bezant::node
