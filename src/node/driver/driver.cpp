// SPDX-License-Identifier: Apache-2.0
#include "node/driver/driver.hpp"

#include <algorithm>
#include <boost/asio/post.hpp>
#include <thread>
#include <utility>

#include "core/base/check.hpp"
#include "core/ledger/codec.hpp"
#include "core/participant/limits.hpp"
#include "core/participant/messages/message_codec.hpp"
#include "core/rules/bounded.hpp"
#include "node/spawn.hpp"
#include "system/entropy.hpp"
#include "system/wall_clock.hpp"

namespace bezant::node {

namespace {

/// Longest time for which changes may stay unwritten during the initial download.
constexpr Duration unsynced_time_max = seconds(1);

/// How often the mining threads' work is considered again while it is withheld.
constexpr Duration withheld_work_retry = milliseconds(200);

/// Memory of blocks and coins that requests may read before unused facts are forgotten.
constexpr std::size_t loaded_bytes_max = forgetting_bytes_min / 4;
/// Memory of a coin whose transaction is not in memory (core/chain/tables/coin_table.hpp).
constexpr std::size_t loaded_coin_bytes = 120;

/// One processor is left to the event loop, which helps to verify.
unsigned default_checking_threads() {
    return std::max(2U, std::thread::hardware_concurrency()) - 1;
}

/// Reads the stored address book, or makes an empty one with a new secret if there is none or it is
/// damaged.
RememberedPeers remembered_peers(const store::Database& database,
                                 const ParticipantOptions& options) {
    if (const auto kept = database.get(store::Family::meta, store::meta_addresses())) {
        auto peers = decode_address_book(*kept, options.address_book, options.address_realm);
        if (peers) return *std::move(peers);
    }
    AddressSecret secret;
    system::fill_with_entropy(secret.bytes);
    return {.book = AddressBook{secret, options.address_book, options.address_realm},
            .anchors = {}};
}

}  // namespace

Result<std::unique_ptr<Driver>> Driver::open(const boost::asio::any_io_executor& executor,
                                             const Parameters& parameters,
                                             const SigningKey& miner_key, DriverOptions options) {
    auto ledger = store::StoredLedger::open(options.store_folder, parameters, options.database);
    if (!ledger) return unexpected{ledger.error()};
    std::unique_ptr<Driver> driver{new Driver{executor, parameters, std::move(options)}};
    if (auto alive = driver->open_participant(*std::move(ledger), miner_key); !alive)
        return unexpected{alive.error()};
    return driver;
}

Driver::Driver(const boost::asio::any_io_executor& executor, const Parameters& parameters,
               DriverOptions options)
    : executor_(executor),
      parameters_(parameters),
      options_(std::move(options)),
      timers_(executor, [this](const Timer& timer) { handle(TimerFired{timer}); }),
      sync_timer_(executor),
      pause_(parameters.block_interval_seconds),
      pause_timer_(executor),
      miner_([this](std::uint64_t job, std::uint32_t nonce) { nonce_found(job, nonce); },
             options_.hashes_per_second),
      pool_(parameters_, options_.checking_threads.value_or(default_checking_threads())) {}

Driver::~Driver() { miner_.set_threads(0); }

Result<void> Driver::open_participant(std::unique_ptr<store::StoredLedger> ledger,
                                      const SigningKey& miner_key) {
    if (parameters_.is_signed()) {
        auto files = options_.signing.read(miner_key.public_key());
        if (!files) return unexpected{files.error()};
        kept_files_ = *std::move(files);
    }
    ParticipantStart start{.signer = std::make_unique<SigningKey>(miner_key),
                           .options = options_.participant,
                           .seed = system::fresh_number(),
                           .archive_secret = system::fresh_number(),
                           .checks = &pool_,
                           .peers = remembered_peers(ledger->database(), options_.participant)};
    if (options_.record) {
        auto recorder =
            Recorder::begin(*options_.record, start, parameters_, *ledger, system::time_of_day());
        if (!recorder) return unexpected{recorder.error()};
        recorder_ = *std::move(recorder);
        start.signer = recorder_->recorded(std::move(start.signer));
    }
    auto participant = StoredParticipant::open(std::move(ledger), parameters_, std::move(start));
    if (!participant) return unexpected{participant.error()};
    participant_ = *std::move(participant);
    participant_->watch_writes([this] { write_begins(); }, [this] { notify_listeners(); });
    if (recorder_) recorder_->watch(*participant_, *this);
    read_ahead_.emplace(executor_, archive(), participant_->facts().signatures(), pool_,
                        read_ahead_hooks());
    return {};
}

ReadAhead::Hooks Driver::read_ahead_hooks() {
    return {
        .take = [this](PeerId peer, ByteView message) { take(peer, message); },
        .take_block = [this](PeerId peer, NewBlock block) { take_block(peer, std::move(block)); },
        .take_payment = [this](PeerId peer,
                               NewPayment payment) { take_payment(peer, std::move(payment)); },
        .is_body_wanted = [this](BlockIndex block) { return is_body_wanted(block); },
        .is_payment_awaited =
            [this](PeerId peer, const FullTransactionId& payment) {
                const auto known = archive().transactions().find(payment);
                return known && participant().is_awaited(*known, peer);
            },
        .find_coin = [this](const OutPoint& outpoint) { return load_coin(outpoint); }};
}

void Driver::begin(PeerLinks& links) {
    links_ = &links;
    handle(Started{});
    if (options_.signing.keeps_copy) handle(SigningInput::awaiting(CopyWait::reading));
    const bool signs = !options_.signing.key.empty();
    if (signs)
        handle(SigningInput::awaiting(options_.role == NodeRole::only_node ? AwaitedPeer::nobody
                                      : options_.are_peers_named           ? AwaitedPeer::named
                                                                           : AwaitedPeer::known));
    for (const SigningInput& file : std::exchange(kept_files_, {})) handle(file);
    if (signs) handle(MiningSwitched{true});
}

void Driver::save_addresses() {
    store::Database::Batch batch{database()};
    batch.put(store::Family::meta, store::meta_addresses(),
              encode_address_book(participant().addresses(), participant().anchors()));
    if (!database().write(std::move(batch))) database().exit_after_failed_write();
}

void Driver::handle(const Event& event) {
    begin_event();
    if (recorder_) recorder_->record_event(event, now_);
    carry_out(event);
}

void Driver::begin_event() {
    CHECK(!handling_, "events are handled one after the other");
    now_ = system::time_of_day();
}

void Driver::carry_out(const Event& event) {
    const LocalChain& chain = participant().chain();
    const BlockIndex tip = chain.tip();
    handling_ = true;
    participant_->handle(event, now_, effects());
    if (recorder_) recorder_->record_outcome();
    handling_ = false;
    if (options_.role == NodeRole::only_node && chain.tip() != tip &&
        std::holds_alternative<MessageArrived>(event)) {
        options_.role = NodeRole::member;
        options_.has_met_other_miner();
    }
    const std::uint64_t headers = archive().blocks().height_of(chain.best_header()).value;
    pause_.note(headers + chain.height().value, now_);
    steer_miner();
    if (participant_->is_unsynced()) flush_later();
}

void Driver::flush() {
    if (handling_ || !participant_->is_unsynced()) return;
    if (recorder_) recorder_->record_flush();
    participant_->flush();
}

/// Ensures a write after a short time, even if no other event follows.
void Driver::flush_later() {
    if (std::exchange(will_flush_, true)) return;
    sync_timer_.expires_after(real(unsynced_time_max));
    sync_timer_.async_wait([this, alive = lifetime_.watch()](const auto& cancelled) {
        if (cancelled || !*alive) return;
        will_flush_ = false;
        flush();
    });
}

/// Lets `flush_later` count its time anew: a flush stops the event loop, and this write has all
/// changes so far.
void Driver::write_begins() {
    notices_.write_begins();
    will_flush_ = false;
}

bool Driver::is_body_wanted(BlockIndex block) const {
    const LocalChain& chain = participant().chain();
    return chain.has_header(block) && !chain.has_body(block) && !chain.violation(block);
}

Effects& Driver::effects() {
    if (recorder_) return recorder_->effects();
    return *this;
}

void Driver::end_record() {
    if (recorder_) recorder_->end();
}

/// Forgets unused facts if there are many. The participant does so only after an event, and any
/// number of requests may come before the next one.
void Driver::make_room() {
    CHECK(!handling_, "facts are added between two events");
    if (loaded_bytes_ < loaded_bytes_max && !participant().is_forgetting_due()) return;
    flush();
    if (recorder_) recorder_->record_forgetting();
    participant_->forget_unused();
    loaded_bytes_ = 0;
}

void Driver::load(BlockIndex block) {
    if (archive().is_loaded(block)) return;
    make_room();
    if (recorder_) recorder_->record_load(archive().blocks()[block].hash);
    const std::size_t before = archive().transactions().known_memory_bytes();
    participant_->facts().load(block);
    loaded_bytes_ += archive().transactions().known_memory_bytes() - before;
}

TransactionIndex Driver::add_transaction(Transaction transaction) {
    make_room();
    if (recorder_) recorder_->record_transaction(transaction);
    return participant_->facts().add_transaction(std::move(transaction));
}

std::optional<CoinIndex> Driver::find_coin(const OutPoint& outpoint) {
    if (const auto known = archive().coins().find(outpoint)) return known;
    make_room();
    const auto coin = load_coin(outpoint);
    if (coin) loaded_bytes_ += loaded_coin_bytes;
    return coin;
}

/// Forgets nothing. Reading ahead needs no more, because an event follows.
std::optional<CoinIndex> Driver::load_coin(const OutPoint& outpoint) {
    if (const auto known = archive().coins().find(outpoint)) return known;
    CHECK(!handling_, "facts are added between two events");
    if (recorder_) recorder_->record_coin_search(outpoint);
    return participant_->facts().find_coin(outpoint);
}

MiningReport Driver::mining() const {
    return {.threads = miner_.threads(), .hashes_per_second = miner_.hashes_per_second()};
}

void Driver::mine(unsigned threads) {
    const bool was_on = miner_.threads() != 0;
    miner_.set_threads(threads);
    if (was_on != (threads != 0)) handle(MiningSwitched{.on = threads != 0});
}

/// Runs on a mining thread.
void Driver::nonce_found(std::uint64_t job, std::uint32_t nonce) {
    boost::asio::post(executor_, [this, alive = lifetime_.watch(), job, nonce] {
        if (*alive) handle(NonceFound{.job = job, .nonce = nonce});
    });
}

void Driver::connected(const PeerConnected& event) { handle(event); }

void Driver::disconnected(PeerId peer) {
    read_ahead_->finish(peer);
    timers_.forget(peer);
    handle(PeerDisconnected{peer});
}

void Driver::arrived(PeerId peer, ByteView message) { read_ahead_->arrived(peer, message); }

void Driver::take(PeerId peer, ByteView message) {
    begin_event();
    if (recorder_) recorder_->record_arrival(peer, message, now_);
    carry_out(
        MessageArrived{.peer = peer, .message = decode_message(message, participant_->facts())});
}

/// If the block has arrived from another peer meanwhile, its message is decoded again, as a replay
/// does.
void Driver::take_block(PeerId peer, NewBlock block) {
    const auto known = archive().blocks().find(block_hash(block.block->header));
    if (known && archive().has_body(*known))
        return take(peer, encode_block_message(encoded(*block.block)));
    handle(MessageArrived{.peer = peer, .message = std::move(block)});
}

/// The same for a payment.
void Driver::take_payment(PeerId peer, NewPayment payment) {
    const auto named = archive().transactions().find(payment.full_id);
    if (named && archive().transactions().is_known(*named))
        return take(peer, encode_message(payment, archive()));
    handle(MessageArrived{.peer = peer, .message = std::move(payment)});
}

void Driver::dial_failed(const NetworkAddress& address) { handle(DialFailed{address}); }

Bytes Driver::block_message(BlockIndex block) {
    flush();
    if (archive().is_loaded(block)) return encode_message(BlockMessage{block}, archive());
    const auto stored = ledger().block_bytes(archive().blocks()[block].hash);
    CHECK(stored, "a block that is served is in memory or on the disk");
    return encode_block_message(*stored);
}

Bytes Driver::payment_message(const FullTransactionId& payment) {
    const TransactionTable& transactions = archive().transactions();
    const auto known = transactions.find(payment);
    if (!known || !transactions.is_known(*known)) return encode_not_found(payment);
    return encode_message(PaymentMessage{.payment = *known}, archive());
}

/// Payments are queued by id, because their index may have a different meaning when they are sent.
void Driver::send(PeerId peer, Message message) {
    if (const auto* block = std::get_if<BlockMessage>(&message))
        links_->send_block(peer, block->block);
    else if (const auto* payment = std::get_if<PaymentMessage>(&message))
        links_->send_payment(peer, archive().transactions()[payment->payment].full_id);
    else if (std::holds_alternative<Pong>(message))
        links_->send_pong(peer, encode_message(message, archive()));
    else
        links_->send(peer, encode_message(message, archive()));
}

void Driver::disconnect(PeerId peer, Misconduct why) {
    timers_.forget(peer);
    links_->disconnect(peer, why);
}

void Driver::set_timer(Timer timer, Time at) { timers_.set(timer, at - now_); }

void Driver::store(BlockIndex block) { participant_->store(block); }
void Driver::keep(const SigningInput& file) {
    if (const auto written = options_.signing.write(file); !written)
        database().exit_after(written.error());
}

void Driver::mine(const MiningJob& job) {
    job_ = job;
    is_job_begun_ = false;
}
void Driver::stop_mining() {
    job_.reset();
    miner_.pause();
}

// Another newcomer is no proof of the network, and neither is a part of its chain.
NodeRole Driver::role() const {
    if (options_.role != NodeRole::newcomer || parameters_.is_signed()) return options_.role;
    const bool has_peers = participant().has_peers();
    const bool has_joined = participant().chain().height() > Height{0}
                                ? has_peers || !participant().lacks_blocks()
                                : has_met_first_peer_ && has_peers && !participant().lacks_blocks();
    return has_joined ? NodeRole::member : NodeRole::newcomer;
}

void Driver::note_first_peer(bool is_itself) {
    if (!std::exchange(has_met_first_peer_, true) && !options_.signing.key.empty())
        handle(SigningInput::awaiting(is_itself ? AwaitedPeer::known : AwaitedPeer::any));
    if (is_itself && options_.role == NodeRole::newcomer) options_.role = NodeRole::member;
}

bool Driver::withholds_work() const {
    if (role() == NodeRole::newcomer) return true;
    const Time now = system::time_of_day();
    if (participant().is_catching_up() && now < pause_.end()) return true;
    const ParentContext tip = archive().context_of(participant().chain().tip());
    return earliest_time(tip, parameters_) >
           latest_time(participant().ledger_time(now), parameters_);
}

/// Lets the threads work on the last job, unless work is withheld.
void Driver::steer_miner() {
    if (!job_) return;
    if (withholds_work()) {
        miner_.pause();
        is_job_begun_ = false;
        pause_timer_.expires_after(real(withheld_work_retry));
        pause_timer_.async_wait([this, alive = lifetime_.watch()](const auto& cancelled) {
            if (!cancelled && *alive) steer_miner();
        });
    } else if (!std::exchange(is_job_begun_, true)) {
        const BlockHeader& tip = archive().blocks()[participant().chain().tip()].header;
        const bool is_overdue = job_->header.time >= tip.time + counted_gap_max(parameters_) &&
                                participant().clock_difference() == Duration{};
        miner_.work_on(*job_, options_.hurries_when_overdue && is_overdue);
    }
}

/// Does nothing: real work takes real time.
void Driver::charge(Verification) {}

void Driver::notice(const Notice& notice) { notices_.keep(notice, now_); }

void Driver::notify_listeners() {
    notices_.tell([this](const Notice& notice, Time at) {
        for (NodeListener* const listener : listeners_) listener->noticed(notice, at);
    });
}

void Driver::dial(const NetworkAddress& address) { links_->dial(address); }

}  // namespace bezant::node
