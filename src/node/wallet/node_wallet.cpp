// SPDX-License-Identifier: Apache-2.0
#include "node/wallet/node_wallet.hpp"

#include <unistd.h>

#include <algorithm>
#include <utility>

#include "core/base/hex.hpp"
#include "node/spawn.hpp"
#include "node/wallet/store_records.hpp"
#include "system/private_file.hpp"

namespace bezant::node {

std::string_view to_text(Shortfall shortfall) {
    switch (shortfall) {
        case Shortfall::blocks_missing:
            return "there may be more money, or less: the node has not downloaded all blocks yet; "
                   "ask again later";
        case Shortfall::blocks_unread:
            return "there may be more money, or less: blocks are still being read; ask again later";
        case Shortfall::keys_locked:
            return "there may be more money: keys are missing that this wallet may have used; "
                   "unlock it with walletpassphrase to find them";
        case Shortfall::keys_unknown:
            return "there may be more money: keys are missing that this wallet may have used, and "
                   "it has no secret; export it again with 'bezant wallet export --keys' and more "
                   "keys than it has used and its gap limit together";
        case Shortfall::payment_expired:
            return "there may be more money: a payment that has waited for two weeks is no longer "
                   "submitted, but reserves its coins; find it with listtransactions, and give it "
                   "up with abandontransaction";
    }
    CHECK(false, "every shortfall has a text");
}

void NodeWallet::report_wrong_password() {
    for (NodeListener* const listener : driver_.listeners()) listener->wallet_password_refused();
}

Result<std::unique_ptr<NodeWallet>> NodeWallet::open(const boost::asio::any_io_executor& executor,
                                                     Driver& driver, WalletSource source,
                                                     WalletOptions options) {
    const auto refusal = [&](const std::string& why) {
        return unexpected{
            input_error("the wallet " + source.path.string() + " cannot be used: " + why,
                        "name a wallet of this network, or the wallet's network with --network; "
                        "'bezant wallet restore' makes one for any network from the same words")};
    };
    if (source.file.genesis != driver.archive().parameters().genesis_hash)
        return refusal("it is for another network than this node, which is on " +
                       driver.archive().parameters().name);
    if (source.file.keys.front().keys.empty()) return refusal("it has no key to receive with");
    auto use = system::FileLock::to_use(source.path);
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
      database_path_(find_database()),
      random_(options_.seed),
      next_choice_(random_.next()),
      following_(executor, [this] { return follow(); }),
      locking_(executor) {}

NodeWallet::~NodeWallet() {
    driver_.remove_listener(*this);
    if (!live_) return;
    if (stamp_of(path_) != file_stamp_) read_file();
    live_->add({});
    update_store();
}

/// A database that exists stays in use when the rights of the wallet's folder change.
std::filesystem::path NodeWallet::find_database() const {
    const std::filesystem::path beside = database_beside(path_);
    const std::filesystem::path spare =
        options_.spare_folder / ("wallet-" + to_hex(id_.view().first(8)) + ".db");
    const bool is_writable = access((beside.parent_path() / ".").c_str(), W_OK) == 0;
    const bool is_spare = !system::is_taken(beside) && (system::is_taken(spare) || !is_writable);
    return is_spare ? spare : beside;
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
    auto content = database_->read();
    if (!content) return unexpected{content.error()};
    if (const BlockHash& genesis = content->progress.genesis;
        !genesis.is_zero() && genesis != file_.genesis) {
        return unexpected{
            input_error(database_path_.string() + " is a database for another network",
                        "move it away, or give this wallet another name")};
    }
    const auto imported =
        import_released_records(driver_, id_, *content, *database_, options_.clock());
    if (!imported) return unexpected{imported.error()};
    if (*imported) content = database_->read();
    if (!content) return unexpected{content.error()};
    keyring_.note_issued(issued_in_store());
    live_.emplace(*std::move(content), *database_, keyring_, driver_, options_.limits,
                  [this](const WalletNotice& notice) { tell(notice); });
    is_database_old_ = stored && (is_missing || stored->texts > text_count());
    live_->add({});
    update_store();
    return {};
}

std::uint32_t NodeWallet::issued_in_store() {
    return counts_in_store(driver_.database(), id_).value_or(WalletCounts{}).issued;
}

std::uint64_t NodeWallet::text_count() const {
    return live_->content().invoices.size() + live_->content().labels.size();
}

void NodeWallet::update_store() {
    store_counts(driver_.database(), id_, {keyring_.keys().front().issued, text_count()});
}

void NodeWallet::tell(const WalletNotice& notice) {
    for (NodeListener* const listener : driver_.listeners()) listener->wallet_noticed(notice);
}

void NodeWallet::noticed(const Notice& notice, Time /*now*/) {
    const bool has_moved = std::holds_alternative<TipMoved>(notice);
    has_tip_moved_ = has_tip_moved_ || has_moved;
    if (live_->noticed(notice, options_.clock()) || has_moved) following_.begin();
}

/// The timer stands still while the machine sleeps, so the time of day is checked, too.
void NodeWallet::update() {
    const Time now = options_.clock();
    if (locks_at_ && now >= *locks_at_) lock();
    if (stamp_of(path_) != file_stamp_) read_file();
    live_->update(now);
    if (!live_->is_complete()) following_.begin();
}

/// Does a part of the work that follows a change. Returns true when all is done. While the wallet
/// is behind, its books are brought up to date only on request.
bool NodeWallet::follow() {
    live_->read_blocks(options_.clock());
    if (!live_->is_complete()) return false;
    if (!live_->is_behind()) update();  // which may find new keys in the file
    if (!live_->is_behind() && std::exchange(has_tip_moved_, false)) {
        tend_pool();
        update();
    }
    share_keys();
    return live_->is_complete() && (!has_tip_moved_ || live_->is_behind());
}

/// Submits the waiting payments that the pool lacks, and removes those that have waited too long.
/// The pool alone would count their time anew after each start.
void NodeWallet::tend_pool() {
    const Mempool& pool = driver_.participant().mempool();
    const std::vector<WalletBooks::Payment> offered = live_->offered(options_.clock());
    const std::set<WalletBooks::Payment> kept{offered.begin(), offered.end()};
    for (const PaymentFacts* payment : books().waiting()) {
        const auto held = kept.contains(payment) ? std::nullopt : pool.find(payment->id);
        if (held) driver_.handle(PaymentExpired{*held});
        if (kept.contains(payment) || !expired_.insert(payment).second) continue;
        tell({.kind = WalletNotice::Kind::expired, .item = *books().item_of(payment)});
    }
    std::erase_if(expired_, [&](const PaymentFacts* payment) { return kept.contains(payment); });
    update_store();
    for (const PaymentFacts* payment : offered)
        if (!pool.find(payment->id)) (void)submit(payment->transaction);
}

/// Submits a payment to the node, and returns nothing if the pool has it now. A payment that would
/// be refused is not submitted, because the pool would keep an orphan and accept it later. `before`
/// is called just before one is.
std::optional<Refusal> NodeWallet::submit(Transaction payment,
                                          const std::function<void()>& before) {
    const TransactionId id = transaction_id(payment);
    const TransactionIndex index = driver_.add_transaction(std::move(payment));
    const Participant& participant = driver_.participant();
    const auto fee = participant.mempool().consider(index, participant.chain().tip());
    if (!fee) return fee.error();
    if (before) before();
    driver_.handle(PaymentSubmitted{index});
    if (participant.mempool().find(id)) return std::nullopt;
    return PoolFull{};
}

std::vector<Shortfall> NodeWallet::shortfalls() const {
    const LocalChain& chain = driver_.participant().chain();
    std::vector<Shortfall> all;
    if (chain.tip() != chain.best_header() || chain.height() < live_->content().progress.reach)
        all.push_back(Shortfall::blocks_missing);
    if (!live_->is_complete()) {
        all.push_back(Shortfall::blocks_unread);
    } else if (keyring_.lacks_keys()) {
        all.push_back(has_secret() ? Shortfall::keys_locked : Shortfall::keys_unknown);
    }
    const auto reserves_coins = [&](const PaymentFacts* payment) {
        return books().status_of(payment) == PaymentStatus::waiting &&
               concerns({}, payment->spent, keyring_);
    };
    if (std::ranges::any_of(expired_, reserves_coins)) all.push_back(Shortfall::payment_expired);
    return all;
}

std::optional<std::string> NodeWallet::database_warning() const {
    if (!is_database_old_) return std::nullopt;
    return "the wallet's database was missing, or is an old copy, so idempotency keys, labels and "
           "waiting payments may be unknown; if you have a later one, stop the node and put it "
           "at " +
           database_path_.string();
}

Result<void> NodeWallet::unlock(const SecretBytes<64>& seed, Duration length) {
    if (const auto unlocked = keyring_.unlock(seed); !unlocked)
        return unexpected{input_error(std::string{to_text(unlocked.error())})};
    locks_at_ = options_.clock() + length;
    locking_.expires_after(real(length));
    locking_.async_wait([this, alive = lifetime_.watch()](const auto& cancelled) {
        if (!cancelled && *alive) lock();
    });
    live_->update(options_.clock());
    following_.begin();
    return {};
}

void NodeWallet::lock() {
    locking_.cancel();
    keyring_.lock();
    locks_at_.reset();
}

/// Exchanges keys and counts with the file. After an error the wallet goes on with what it has.
void NodeWallet::read_file() {
    file_stamp_ = stamp_of(path_);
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

Result<PublicKeyHash> NodeWallet::issue_address() {
    CHECK(live_->is_complete(), "the wallet knows which keys the chain has used");
    auto owner = node::issue_address(path_, &*database_, keyring_, issued_in_store());
    update_store();
    return owner;
}

std::string NodeWallet::label(const LabelSubject& subject) const {
    const auto found = live_->content().labels.find(subject);
    return found == live_->content().labels.end() ? std::string{} : found->second;
}

void NodeWallet::set_label(const LabelSubject& subject, std::string text) {
    if (label(subject) != text) live_->add({.labels = {{subject, std::move(text)}}});
}

}  // namespace bezant::node
