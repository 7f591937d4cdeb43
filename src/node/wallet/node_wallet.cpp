// SPDX-License-Identifier: Apache-2.0
#include "node/wallet/node_wallet.hpp"

#include <boost/asio/post.hpp>
#include <utility>

#include "node/spawn.hpp"

namespace bezant::node {

Result<std::unique_ptr<NodeWallet>> NodeWallet::open(const boost::asio::any_io_executor& executor,
                                                     Driver& driver, WalletSource source,
                                                     OnNotice on_notice, std::uint64_t seed) {
    auto file = SharedWalletFile::open(source.path, source.file.keys);
    if (!file) return unexpected{file.error()};
    auto live = LiveWallet::open(std::move(source.file), driver.ledger(), driver.archive(),
                                 {.birthday = {}, .on_notice = std::move(on_notice)});
    if (!live) {
        return unexpected{input_error("the wallet " + source.path.string() +
                                          " cannot be used: " + std::string{to_text(live.error())},
                                      "name a wallet of this network")};
    }
    std::unique_ptr<NodeWallet> wallet{
        new NodeWallet{executor, driver, *std::move(file), *std::move(live), seed}};
    wallet->following_.begin();
    return wallet;
}

NodeWallet::NodeWallet(const boost::asio::any_io_executor& executor, Driver& driver,
                       SharedWalletFile file, std::unique_ptr<LiveWallet> live, std::uint64_t seed)
    : driver_(driver),
      file_(std::move(file)),
      live_(std::move(live)),
      random_(seed),
      next_choice_(random_.next()),
      following_(executor, [this] { return follow(); }),
      locking_(executor) {
    live_->join(driver_.participant());
    driver_.add_companion(*live_);
    driver_.add_listener(*live_);
    driver_.add_listener(*this);
}

NodeWallet::~NodeWallet() {
    driver_.remove_listener(*this);
    driver_.remove_listener(*live_);
    driver_.remove_companion(*live_);
}

/// Runs `follow` after each new block: keys may have been derived, for which blocks must be read
/// again, and the pool may accept payments that it refused or evicted before.
void NodeWallet::noticed(const Notice& notice, Time /*now*/) {
    if (std::holds_alternative<TipMoved>(notice)) following_.begin();
}

/// Does a part of the work that follows a new tip. Returns true when all is done.
bool NodeWallet::follow() {
    // The notice of the new tip comes after the write, and calls this again.
    if (live_->is_being_written()) return true;
    if (!live_->scan()) driver_.database().exit_after_failed_write();
    save_used_keys();
    resubmit();
    return live_->is_complete();
}

void NodeWallet::resubmit() {
    if (live_->to_submit().empty()) return;
    driver_.flush();
    for (Transaction& payment : live_->to_submit()) (void)submit(std::move(payment));
}

/// Submits a payment to the node. Returns nothing if the pool has it now. A payment that would be
/// refused is not submitted, because the pool would keep an orphan and accept it later.
std::optional<Refusal> NodeWallet::submit(Transaction payment) {
    const TransactionId id = transaction_id(payment);
    const TransactionIndex index = driver_.add_transaction(std::move(payment));
    const Participant& participant = driver_.participant();
    const auto fee = participant.mempool().consider(index, participant.chain().tip());
    if (!fee) return fee.error();
    driver_.handle(PaymentSubmitted{index});
    if (participant.mempool().find(id)) return std::nullopt;
    return PoolFull{};
}

Result<void> NodeWallet::unlock(const SecretBytes<64>& seed, Time now, Duration length) {
    if (auto unlocked = live_->unlock(seed, now + length); !unlocked) return unlocked;
    locking_.expires_after(real(length));
    locking_.async_wait([this, alive = lifetime_.watch()](const auto& cancelled) {
        if (!cancelled && *alive) live_->lock();
    });
    following_.begin();
    return {};
}

void NodeWallet::lock() {
    locking_.cancel();
    live_->lock();
}

Result<PublicKeyHash> NodeWallet::issue_address() {
    auto draft = file_.draft(live_->keyring().keys());
    if (!draft) return unexpected{draft.error()};
    const auto owner = keys::issue_address(draft->file);
    if (!owner) return unexpected{input_error(std::string{to_text(owner.error())})};
    if (const auto written = file_.write(*draft); !written) return unexpected{written.error()};
    live_->note_issued(draft->file.keys);
    return *owner;
}

Result<keys::CoinChoice, SendError> NodeWallet::quote(const SendOrder& order) {
    Random random{next_choice_};
    return live_->choose(order, random);
}

Result<keys::UnsignedPayment, SendError> NodeWallet::prepare(const SendOrder& order) {
    Random random{std::exchange(next_choice_, random_.next())};
    auto payment = live_->prepare(order, random);
    if (!payment || save_issued_keys()) return payment;
    return unexpected{SendError::not_written};
}

Result<Receipt, PaymentError> NodeWallet::pay(const SendOrder& order, Time now) {
    auto payment = signed_payment(order, now);
    if (!payment) return unexpected{payment.error()};
    const Receipt receipt = live_->receipt_of(order, *payment);
    const auto refusal = submit(*std::move(payment));
    if (!refusal) return receipt;
    [[maybe_unused]] const auto given_up = give_up(receipt.payment);
    return unexpected{*refusal};
}

Result<Transaction, SendError> NodeWallet::signed_payment(const SendOrder& order, Time now) {
    Random random{std::exchange(next_choice_, random_.next())};
    auto payment = live_->pay(order, random, now);
    if (!payment || save_issued_keys()) return payment;
    [[maybe_unused]] const auto given_up = give_up(transaction_id(*payment));
    return unexpected{SendError::not_written};
}

Result<void, GiveUpError> NodeWallet::give_up(const TransactionId& payment) {
    auto given_up = live_->give_up(payment);
    if (!given_up && given_up.error() == GiveUpError::not_written)
        driver_.database().exit_after_failed_write();
    return given_up;
}

/// Updates the wallet file after keys were added or used, so that the file alone shows all coins
/// and used keys, even after a crash. An error is ignored, because no new key has been issued yet.
void NodeWallet::save_used_keys() {
    std::vector<std::size_t> known;
    for (const keys::BranchKeys& branch : live_->keyring().keys())
        known.insert(known.end(), {branch.keys.size(), branch.used});
    if (std::exchange(saved_, known) != known) (void)save();
}

/// Ensures that the file has every key that was issued; otherwise the wallet would not see its
/// change after a crash until it is unlocked. Keys are derived in advance, so the file is written
/// only once for many of them.
bool NodeWallet::save_issued_keys() {
    return file_.has_issued_keys(live_->keyring().keys()) || save();
}

/// Merges the wallet's keys into its file, and changes that other programs made to the file into
/// the wallet.
bool NodeWallet::save() {
    const auto draft = file_.draft(live_->keyring().keys());
    if (!draft) return false;
    live_->note_issued(draft->file.keys);
    return file_.write(*draft).has_value();
}

}  // namespace bezant::node
