// SPDX-License-Identifier: Apache-2.0
#include "node/node.hpp"

#include <spdlog/logger.h>

#include <utility>

#include "core/participant/keeping.hpp"
#include "core/participant/messages/message_codec.hpp"
#include "node/key_file.hpp"
#include "node/signed_advice.hpp"
#include "system/entropy.hpp"
#include "system/file_lock.hpp"
#include "system/http/endpoint.hpp"
#include "system/private_file.hpp"
#include "system/wall_clock.hpp"

namespace bezant::node {

namespace {

constexpr std::size_t default_outbound_slots = 8;
constexpr std::size_t default_inbound_slots = 117;

bool is_public(const Parameters& parameters) {
    return parameters.schedule == TargetSchedule::asert;
}

NetworkLimits limits_for(const NodeOptions& options) {
    NetworkLimits limits = options.limits;
    limits.connection.message_bytes_max = message_bytes_max(options.parameters);
    if (options.parameters.is_signed()) {
        // A signer that starts must hear of later blocks within its `listening_time`.
        limits.redial.unanswered = limits.redial.first;
        // Payments may wait for a dead link. The participant sends on each link in each
        // `watch_interval`, so the link is gone, and can be made anew, ten seconds after it has
        // died.
        limits.connection.unacknowledged_time_max = seconds(7);
    }
    // Connections beyond the participant's slots are peers for which it has not decided yet whom to
    // evict, and peers that are leaving. There must be more of them than one network group may
    // have, so that no group can keep others out.
    limits.inbound.handshakes_max =
        std::max(limits.inbound.handshakes_max, limits.inbound.inbound_per_group_max + 4);
    limits.inbound.inbound_max = options.participant.inbound_slots + limits.inbound.handshakes_max;
    return limits;
}

std::filesystem::path store_folder(const NodeOptions& options) { return options.folder / "store"; }

/// Whether a path's disk has less than 100 MB left, and less than a twentieth of its size.
bool has_little_room(const std::filesystem::path& path) {
    constexpr std::uintmax_t room_min = 100'000'000;
    std::error_code unknown;
    const std::filesystem::space_info space = std::filesystem::space(path, unknown);
    return !unknown && space.available < std::min(room_min, space.capacity / 20);
}

/// Returns a number that grows when an address is learned, and when one first answers.
std::size_t book_progress(const AddressBook& book) { return book.size() + book.tried_count(); }

/// Returns the listening address that most peers can reach.
NetworkAddress address_to_advertise(const Acceptors& acceptors) {
    std::vector<NetworkAddress> all;
    for (const auto& acceptor : acceptors)
        all.push_back(system::address_of(acceptor->local_endpoint()));
    return std::ranges::max(all, {}, [](const NetworkAddress& address) {
        return std::pair{is_unspecified(address.host), !is_loopback(address.host)};
    });
}

DriverOptions driver_options(const NodeOptions& options, const Acceptors& acceptors,
                             const Log& log) {
    DriverOptions chosen{
        .participant = options.participant,
        .store_folder = store_folder(options).string(),
        .hashes_per_second = options.hashes_per_second,
        .hurries_when_overdue = options.hurries_when_overdue,
        .role = options.role,
        .are_peers_named = options.are_peers_named,
        .signing = {options.folder, options.signing_key, options.copy.has_value()}};
    chosen.has_met_other_miner = [&log] {
        log.of(LogCategory::node)
            .warn(
                "a peer has sent a new block, so --only-node is ignored until the next start; "
                "remove it if another node mines");
    };
    chosen.database.advice_if_in_use = [lock = store_folder(options) / "LOCK"] {
        return system::advice_to_stop_user_of(lock);
    };
    if (options.advertises && !acceptors.empty() && !chosen.participant.advertised_address)
        chosen.participant.advertised_address = address_to_advertise(acceptors);
    if (options.record) {
        chosen.record = RecordOptions{
            .file = *options.record,
            .version = options.version,
            .failed = [&log](const auto& text) { log.of(LogCategory::node).error(text); }};
    }
    return chosen;
}

}  // namespace

ParticipantOptions default_participant_options(const Parameters& parameters) {
    ParticipantOptions options;
    options.block_relay = BlockRelay::compact;
    options.outbound_slots = default_outbound_slots;
    options.inbound_slots = default_inbound_slots;
    options.address_realm =
        is_public(parameters) ? AddressRealm::internet : AddressRealm::private_network;
    // Signers must not depend on a node between them, and must soon be back after a failure.
    if (parameters.is_signed()) {
        options.outbound_slots = signers_max;
        options.dial_interval = seconds(1);
    }
    return options;
}

Result<std::unique_ptr<Node>> Node::start(const boost::asio::any_io_executor& executor,
                                          const NodeOptions& options, const Log& log,
                                          std::function<void()> stopped) {
    // Both folders are on the disk before anything is written into them.
    for (const auto& folder : {options.folder, store_folder(options)})
        if (auto made = system::make_private_folder(folder); !made) return unexpected{made.error()};
    const auto identity = load_or_make_key(options.folder / "identity.key");
    if (!identity) return unexpected{identity.error()};
    const bool signs = !options.signing_key.empty();
    const auto miner = signs ? load_signing_key(options.signing_key)
                             : load_or_make_key(options.folder / "miner.key");
    if (!miner) return unexpected{miner.error()};
    std::optional<system::FileLock> signing_lock;
    if (signs) {
        auto lock = system::FileLock::to_use(system::resolve_links(options.signing_key));
        if (!lock) return unexpected{lock.error()};
        signing_lock.emplace(*std::move(lock));
    }
    // The participant needs the actual port. But a folder that is in use is the better message.
    const auto acceptors = open_acceptors(executor, options.listen_at);
    auto driver = Driver::open(executor, options.parameters, SigningKey::from_seed(*miner),
                               driver_options(options, acceptors.value_or(Acceptors{}), log));
    if (!driver) return unexpected{driver.error()};
    std::unique_ptr<Node> node{
        new Node{executor, options, log, *identity, *std::move(driver), std::move(stopped)}};
    if (signing_lock) node->signing_lock_.emplace(*std::move(signing_lock));
    if (!acceptors) return unexpected{acceptors.error()};
    node->network_->accept_at(*acceptors);
    if (auto begun = node->begin(options); !begun) return unexpected{begun.error()};
    return node;
}

Node::Node(const boost::asio::any_io_executor& executor, const NodeOptions& options, const Log& log,
           const SecretSeed& identity, std::unique_ptr<Driver> driver,
           std::function<void()> stopped)
    : executor_(executor),
      about_{.version = options.version,
             .data_folder = options.folder.string(),
             .identity = SigningKey::from_seed(identity).public_key(),
             .started_at = system::time_of_day(),
             .listens_at = {}},
      ban_length_(options.ban_length),
      stopped_(std::move(stopped)),
      tls_(
          identity, options.allowed_peers, [this](const PublicKey& key) { log_.not_allowed(key); },
          options.parameters.is_signed() ? system::fresh_number() | 1U : 1),
      driver_(std::move(driver)),
      bans_(driver_->database()),
      log_(log, driver_->archive()),
      network_(std::make_unique<Network>(executor, tls_, limits_for(options), *driver_,
                                         hooks(options.dial))),
      tidying_(executor),
      watching_(executor),
      signing_key_(options.signing_key) {}

Node::~Node() { close(); }

Result<void> Node::begin(const NodeOptions& options) {
    about_.listens_at = network_->listens_at();
    log_.started(about_, participant().chain().height());
    if (driver_->database().was_torn()) log_.lost_last_write();
    for (const std::filesystem::path& file : driver_->damaged_files()) log_.set_aside(file);
    if (const Recorder* recorder = driver_->recorder()) log_.recording_started(*recorder);
    driver_->add_listener(log_);
    if (options.index)
        index_.emplace(executor_, *driver_,
                       [this] { log_.indexed(*index_->ledger_index().height()); });
    if (options.wallet) {
        auto wallet = NodeWallet::open(
            executor_, *driver_, *options.wallet,
            {.spare_folder = options.folder,
             .expects_peers = [this] { return !dialled().empty(); },
             .warn = [this](const std::string& text) { log_.wallet_warned(text); }});
        if (!wallet) return unexpected{wallet.error()};
        wallet_ = *std::move(wallet);
    }
    driver_->begin(*network_);
    watch_disks();
    if (options.copy) copy_.emplace(executor_, *driver_, *options.copy, options.folder);
    restore_pool();
    for (const PeerName& name : options.dial) network_->keep_dialling(name);
    if (options.mining_threads != 0) driver_->mine(options.mining_threads);
    saved_addresses_ = book_progress(participant().addresses());
    tidy_up_later();
    watch_later();
    return {};
}

Network::Hooks Node::hooks(const std::vector<PeerName>& named) {
    return {.admits = [this](const Host& host) { return !bans_.contains(host, now()); },
            .opened =
                [this](const PeerReport& peer) {
                    for (NodeListener* const listener : driver_->listeners())
                        listener->peer_connected(peer);
                },
            .closed =
                [this](const PeerReport& peer, const CloseReason& why) {
                    report_end(peer, why);
                    for (NodeListener* const listener : driver_->listeners())
                        listener->peer_gone(peer);
                    if (why.misconduct) punish(peer, *why.misconduct);
                },
            .refused = [this](const NetworkAddress& address,
                              std::string_view why) { log_.refused(address, why); },
            .unreachable = [this](const PeerName& name,
                                  std::string_view why) { log_.unreachable(name.text(), why); },
            .accepted = [this](const PeerReport& peer) { log_.accepted(peer); },
            .turned_down = [this](const NetworkAddress& address,
                                  std::string_view why) { log_.turned_down(address, why, now()); },
            .reached =
                [this, named](const PeerName& name, bool is_itself) {
                    if (!named.empty() && name == named.front())
                        driver_->note_first_peer(is_itself);
                },
            .copied =
                [this](const PublicKey& key) {
                    tell_of_machine(SigningInput::Kind::copy_seen, key, true);
                }};
}

/// A named peer that ends the connection before it has accepted this node has refused it, unless
/// another connection between the two takes its place.
void Node::report_end(const PeerReport& peer, const CloseReason& why) {
    const bool has_refused =
        !peer.dialled_as.empty() && !peer.has_accepted && why.kind != CloseReason::Kind::replaced &&
        why.kind != CloseReason::Kind::by_operator &&
        std::ranges::count(network_->peers(), peer.identity, &PeerReport::identity) == 0;
    if (has_refused)
        log_.turned_away(peer, why);
    else
        log_.closed(peer, why);
}

/// The wallet may have given up a payment after the pool was saved.
void Node::restore_pool() {
    const auto is_wanted = [this](const TransactionId& id) {
        const PaymentFacts* const known = wallet_ ? wallet_->scanner().graph().find(id) : nullptr;
        return known == nullptr || !known->is_abandoned;
    };
    pool_.emplace(*driver_, std::filesystem::path{about_.data_folder} / "pool");
    log_.pool_restored(pool_->restore(is_wanted, now()));
}

void Node::save_pool() {
    if (!pool_) return;
    if (const auto saved = pool_->save(now()); !saved) log_.pool_not_saved(saved.error());
}

void Node::punish(const PeerReport& peer, Misconduct why) {
    if (why == Misconduct::no_room)
        log_.turned_down(peer.address, refusals::no_room.for_operator, now());
    if (why == Misconduct::wrong_network && !peer.outbound)
        log_.turned_down(peer.address, other_network, now());
    if (why == Misconduct::old_protocol) log_.turned_down(peer.address, old_release, now());
    if (ban_length_ == Duration{} || !deserves_ban(peer.address.host, why)) return;
    bans_.ban(peer.address.host, now(), ban_length_);
    log_.banned(peer, why);
}

Time Node::now() const { return system::time_of_day(); }

// All that others see of the node is on its disk.
const Participant& Node::participant() const {
    driver_->flush();
    return driver_->participant();
}

const Archive& Node::archive() const {
    driver_->flush();
    return driver_->archive();
}

NodeWallet* Node::wallet() {
    driver_->flush();
    if (wallet_) wallet_->update();
    return wallet_.get();
}

const store::LedgerIndex* Node::index() {
    driver_->flush();
    return index_ ? &index_->ledger_index() : nullptr;
}

void Node::keep_dialling(const PeerName& name) { network_->keep_dialling(name); }
void Node::dial_once(const PeerName& name) { network_->dial_once(name); }
bool Node::stop_dialling(const PeerName& name) { return network_->stop_dialling(name); }
std::vector<PeerName> Node::dialled() const { return network_->dialled(); }

bool Node::disconnect(PeerId peer) {
    return network_->close_connection(peer,
                                      {"closed by the operator", CloseReason::Kind::by_operator});
}

std::vector<BanReport> Node::bans() const { return bans_.all(now()); }

void Node::ban(const Host& host, Duration length) {
    bans_.ban(host, now(), length);
    network_->close_connections_with(host, {"its host was banned"});
}

bool Node::lift_ban(const Host& host) { return bans_.lift(host); }

void Node::tidy_up_later() {
    tidying_.expires_after(real(saving_interval));
    tidying_.async_wait([this, alive = lifetime_.watch()](const auto& cancelled) {
        if (cancelled || !*alive) return;
        // An idle signed network writes nothing.
        if (participant().signed_chain() == nullptr ||
            !is_saved_as_it_grows(participant().addresses()))
            driver_->save_addresses();
        pool_->expire(now());
        save_pool();
        tidy_up_later();
    });
}

void Node::note_overload() {
    overloaded_until_ = std::chrono::steady_clock::now() + real(overload_span);
}

/// Logs the status, and saves a small address book as it grows, so that a crash loses no member.
void Node::watch_later() {
    watching_.expires_after(real(seconds(1)));
    watching_.async_wait([this, alive = lifetime_.watch()](const auto& cancelled) {
        if (cancelled || !*alive || is_closed_) return;
        watch_disks();
        const Participant& unflushed = driver_->participant();
        const NodeStatus status = status_of(unflushed, driver_->archive(), now(), role());
        log_.note_status(status);
        log_.note_conditions(conditions_of(unflushed, status, now(), local_faults()));
        if (const SignedChain* const chain = unflushed.signed_chain();
            chain != nullptr && status.stall != ConditionKind::listening)
            log_.note_signers(summary_of_signers(*chain));
        if (wallet_) wallet_->watch();
        const std::size_t known = book_progress(unflushed.addresses());
        if (is_saved_as_it_grows(unflushed.addresses()) &&
            std::exchange(saved_addresses_, known) != known)
            driver_->save_addresses();
        watch_later();
    });
}

/// The first look also tells the participant of a signed network which machine it is.
void Node::watch_disks() {
    const bool is_low = has_little_room(about_.data_folder) || has_little_room(signing_key_);
    if (std::exchange(is_disk_low_, is_low) != is_low)
        tell_of_machine(SigningInput::Kind::own_machine, about_.identity, is_low);
}

void Node::tell_of_machine(SigningInput::Kind kind, const PublicKey& identity, bool flag) {
    if (driver_->archive().parameters().is_signed())
        driver_->handle(SigningInput::of_machine(kind, Decoder{identity.view()}.u64("id"), flag));
}

void Node::stop() {
    boost::asio::post(executor_, [this, alive = lifetime_.watch()] {
        if (!*alive) return;
        close();
        stopped_();
    });
}

void Node::close() {
    if (std::exchange(is_closed_, true)) return;
    driver_->mine(0);
    driver_->flush();
    if (copy_) copy_->keep_up();
    copy_.reset();
    driver_->save_addresses();
    save_pool();
    network_->close();
    driver_->end_record();
    const Recorder* const recorder = driver_->recorder();
    if (recorder != nullptr && recorder->is_whole()) log_.recording_ended(*recorder);
    log_.stopped();
}

}  // namespace bezant::node
