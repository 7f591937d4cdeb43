// SPDX-License-Identifier: Apache-2.0
// `open` locks and reads a light wallet's files. `sync` is the event loop: it posts the requests of
// the Synchronizer (`wallet_.source()`) over HTTP, and hands it the replies.
#include "cli/wallet/light/light_driver.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "cli/common/status_line.hpp"
#include "cli/common/terminal.hpp"
#include "cli/wallet/light/joining.hpp"
#include "cli/wallet/wallet_access.hpp"
#include "node/wallet/light_store.hpp"
#include "system/os/terminal.hpp"
#include "system/wall_clock.hpp"

namespace bezant::cli {

namespace {

/// A sync retries a busy or interrupted server for this long after its last progress.
constexpr double retrying_seconds = 10;
constexpr double saving_seconds = 1;

bool has_problem(const light::LightWallet& wallet, const auto& matches_kind) {
    return std::ranges::any_of(wallet.source().problems(system::time_of_day()), matches_kind,
                               &light::Problem::kind);
}

bool has_synced_server(const light::LightWallet& wallet) {
    return !wallet.source().synced_servers(system::time_of_day()).empty();
}

/// Follows the progress of one sync: shows it, and tells whether another attempt is worth the time.
class SyncProgress {
public:
    explicit SyncProgress(const light::LightWallet& wallet)
        : wallet_(wallet), last_(wallet.source().progress()) {}
    SyncProgress(const SyncProgress&) = delete;
    SyncProgress& operator=(const SyncProgress&) = delete;
    ~SyncProgress() { line_.clear(); }

    void update() {
        const light::Progress now = wallet_.source().progress();
        if (now.checked > last_.checked || now.scanned > last_.scanned) {
            advanced_at_ = seconds();
            last_ = {
                std::max(now.checked, last_.checked), std::max(now.scanned, last_.scanned), {}};
        }
        if (!line_.is_due()) return;
        if (now.checked < now.target) {
            line_.show(fmt::format("checking block {} of {}", now.checked.value, now.target.value));
        } else if (now.scanned < now.target) {
            line_.show(fmt::format("looking for payments after block {} of {}", now.scanned.value,
                                   now.target.value));
        } else {
            line_.show("waiting for a server");
        }
    }

    [[nodiscard]] double seconds() const { return line_.seconds(); }

    [[nodiscard]] bool is_worth_retrying() const {
        if (seconds() > advanced_at_.value_or(0) + retrying_seconds) return false;
        return has_problem(wallet_, [&](light::ProblemKind kind) {
            return kind == light::ProblemKind::busy ||
                   (advanced_at_ && kind == light::ProblemKind::silent);
        });
    }

private:
    const light::LightWallet& wallet_;
    StatusLine line_{errors_go_to_terminal()};
    light::Progress last_;
    std::optional<double> advanced_at_;  ///< the time of the last progress, in `seconds()`
};

/// Reads the light file. Without one, returns `first`, or else builds a state for the network that
/// the servers in `links` report. If only a fallback server answers, it is added to `links`.
Result<light::StoredState> load_or_create_state(const LightFlags& flags,
                                                const keys::WalletFile& file,
                                                std::vector<light::Link>& links,
                                                std::optional<light::StoredState> first) {
    if (node::has_light_file(flags.wallet)) return node::read_light_file(flags.wallet, file);
    if (first) return *std::move(first);
    if (links.empty()) {
        return unexpected{usage_error(
            flags.wallet + " has no server yet, and no running node has it open",
            "if it is the wallet of a node, start that node again with its usual command; for a "
            "light wallet, name a server with --server")};
    }
    if (file.keys.front().keys.empty())
        return unexpected{
            input_error(flags.wallet + " has no keys", "restore it from its seed phrase")};
    const auto network = network_of_servers(links, file.genesis, flags.wait_seconds);
    if (!network) return unexpected{network.error()};
    add_stand_in(links, *network);
    return first_state(*network, links, file.keyring(), light::KeyAge::used);
}

Result<std::vector<system::FileLock>> take_locks(const std::string& wallet, LightDriver::Use use) {
    std::vector<system::FileLock> locks;
    auto against_commands = lock_light_file(wallet);
    if (!against_commands) return unexpected{against_commands.error()};
    if (use == LightDriver::Use::change) {
        auto against_nodes = system::FileLock::to_use(wallet);
        if (!against_nodes) {
            return unexpected{
                environment_error(wallet + " is in use by a node, which would spend the same coins",
                                  "name that node's folder with --data, or stop it")};
        }
        locks.push_back(*std::move(against_nodes));
    }
    locks.push_back(*std::move(against_commands));
    return locks;
}

bool submits_payment(const light::Outgoing& request) {
    return std::holds_alternative<light::Submit>(
        light::request_from_bytes(request.body).value().question);
}

}  // namespace

Result<system::FileLock> lock_light_file(const std::string& wallet) {
    constexpr int tries_max = 600;  // each takes a second
    for (int tries = 0; tries < tries_max; ++tries) {
        if (auto lock = system::FileLock::to_use(node::light_file_of(wallet))) return lock;
        if (tries == 0) fmt::print(stderr, "waiting for another command that uses {}\n", wallet);
    }
    return unexpected{environment_error("another command still uses " + wallet,
                                        "end it, or answer its question")};
}

LightDriver::LightDriver(LightFlags flags, std::unique_ptr<node::LightStore> store,
                         std::vector<system::FileLock> locks)
    : flags_(std::move(flags)),
      locks_(std::move(locks)),
      store_(std::move(store)),
      wallet_(store_->wallet()) {}

Result<std::unique_ptr<LightDriver>> LightDriver::open(const LightFlags& flags, Use use,
                                                       std::optional<light::StoredState> first) {
    auto links = links_of(flags.servers);
    if (!links) return unexpected{links.error()};
    auto locks = take_locks(flags.wallet, use);
    if (!locks) return unexpected{locks.error()};
    auto file = node::read_wallet_file(flags.wallet);
    if (!file) return unexpected{file.error()};
    auto stored = load_or_create_state(flags, *file, *links, std::move(first));
    if (!stored) return unexpected{stored.error()};
    auto store = node::LightStore::open(flags.wallet, *std::move(file), *std::move(stored),
                                        flags.node_folder);
    if (!store) return unexpected{store.error()};
    auto driver = std::make_unique<LightDriver>(flags, *std::move(store), *std::move(locks));
    if (auto added = driver->add_servers(*links); !added) return unexpected{added.error()};
    if (const auto link = light::link_from_text(flags.link))
        driver->wallet_.source().note_leads(*link);
    return driver;
}

Result<void> LightDriver::add_servers(const std::vector<light::Link>& links) {
    for (const light::Link& link : links) {
        const bool is_new = std::ranges::count(wallet_.stored().servers, link.server,
                                               &light::KnownServer::url) == 0;
        if (auto added = wallet_.source().add_server(link); !added) return added;
        if (is_new) new_servers_.push_back(link.server);
        wallet_.source().note_leads(link);
        named_servers_.insert(named_servers_.end(), link.further_servers.begin(),
                              link.further_servers.end());
    }
    for (const std::string& server : new_servers_) explain_trust(server);
    return {};
}

// Long polls (`is_waiting`) are skipped: the command would end before their replies.
void LightDriver::send_requests(Offers offers) {
    for (const light::Outgoing& request : wallet_.source().requests(system::time_of_day())) {
        if (request.is_waiting || (offers == Offers::withhold && submits_payment(request)))
            continue;
        client_.post(request.number, request.server + std::string{light::request_path},
                     request.body);
    }
}

void LightDriver::take_replies() {
    const bool has_fallback = wallet_.stored().servers.size() > 1 && has_synced_server(wallet_);
    const auto patience = has_fallback ? patience_with_further_server : patience_with_only_server;
    for (const WebClient::Ended& ended : client_.wait(patience)) {
        if (ended.reply) {
            wallet_.source().answered(ended.number, *ended.reply, system::time_of_day());
        } else {
            wallet_.source().failed(ended.number, ended.reply.error(), system::time_of_day());
        }
    }
}

// The user's changes are saved before the first request. What the servers send can be fetched
// again, so it is saved only every `saving_seconds`.
Result<void> LightDriver::sync(Offers offers, std::chrono::steady_clock::time_point end) {
    if (auto saved = save(); !saved) return saved;
    SyncProgress progress{wallet_};
    for (double saved_at = 0; std::chrono::steady_clock::now() < end;) {
        send_requests(offers);
        if (wallet_.source().is_settled() || client_.is_idle()) {
            const bool has_time_left = progress.seconds() < flags_.wait_seconds;
            if (has_synced_server(wallet_)) break;
            if (!has_time_left && !progress.is_worth_retrying()) break;
            if (has_time_left && client_.is_idle()) wallet_.source().wake();  // ends any back-off
        }
        take_replies();
        progress.update();
        if (progress.seconds() < saved_at + saving_seconds) continue;
        if (auto saved = save(); !saved) return saved;
        saved_at = progress.seconds();
    }
    explain_signers_servers(wallet_.source().new_servers());
    wallet_.source().acknowledge_servers();
    if (!named_servers_.empty()) tell_offers();
    return save();
}

/// Suggests further servers to the user, once. Despite its name, it is unrelated to `Offers`.
void LightDriver::tell_offers() {
    if (!std::exchange(has_told_offers_, true))
        explain_offers(wallet_.source().offered_servers(named_servers_));
}

/// Removes the newly added servers that serve another network, and fails if there was one.
Result<void> LightDriver::forget_wrong_servers() {
    std::optional<Error> failure;
    for (const light::Problem& problem : wallet_.source().problems(system::time_of_day())) {
        if (problem.kind != light::ProblemKind::other_network ||
            std::ranges::count(new_servers_, problem.server) == 0)
            continue;
        wallet_.source().remove_server(problem.server);
        failure = input_error(problem.text, "the wallet does not remember it");
    }
    if (!failure) return {};
    if (auto saved = save(); !saved) return saved;
    return unexpected{*failure};
}

// Syncs, and then unlocks the wallet if it needs more keys. An old, low gap limit (the number of
// unused addresses that are watched) is not worth a prompt, so only a password file raises it.
Result<void> LightDriver::refresh(Offers offers) {
    if (auto synced = sync(offers); !synced) return synced;
    if (auto checked = forget_wrong_servers(); !checked) return checked;
    const bool can_ask = system::is_terminal(system::standard_input) && errors_go_to_terminal();
    const bool has_password_file = !flags_.password_file.empty();
    if (wallet_.keyring().has_old_gap_limit() && has_secret() && has_password_file)
        return unlock(offers);
    const bool can_get_password = has_password_file || can_ask;
    if (!wallet_.keyring().lacks_keys() || !has_secret() || !can_get_password) return {};
    fmt::print(stderr, "the wallet has used up its keys, and derives more with its password\n");
    return unlock(offers);
}

Result<void> LightDriver::unlock(Offers offers) {
    if (wallet_.keyring().is_unlocked()) return {};
    const auto secret = secret_of(store_->file(), flags_.password_file);
    if (!secret) return unexpected{secret.error()};
    if (const auto unlocked = wallet_.unlock(seed_.emplace(secret->seed())); !unlocked) {
        return unexpected{
            input_error(std::string{keys::to_text(unlocked.error())},
                        "restore the wallet from its seed phrase with 'bezant wallet restore'")};
    }
    wallet_.source().wake();
    return sync(offers);
}

Result<SecretBytes<64>> LightDriver::unlock_for_seed() {
    if (auto unlocked = unlock(); !unlocked) return unexpected{unlocked.error()};
    CHECK(seed_, "only the driver unlocks the wallet of a command that needs the seed");
    return *seed_;
}

void LightDriver::warn() {
    std::fflush(stdout);
    for (const light::Problem& problem : wallet_.source().problems(system::time_of_day())) {
        std::string text = problem.text;
        if (problem.kind == light::ProblemKind::no_server) text += " with --server";
        if (problem.kind == light::ProblemKind::lacks_keys ||
            problem.kind == light::ProblemKind::old_gap_limit) {
            text += has_secret() ? " (--password-file)"
                                 : "; a watch-only wallet must be exported again with more --keys";
        }
        if (warnings_.insert(text).second) print_warning(text);
    }
}

Result<void> LightDriver::check_up_to_date(std::string_view consequence) {
    if (wallet_.source().state(system::time_of_day()) == WalletState::up_to_date) return {};
    const Error failure =
        environment_error(fmt::format("the wallet is not up to date, {}", consequence),
                          fmt::format("it knows the payments up to block {}",
                                      wallet_.source().progress().scanned.value));
    return unexpected{has_problem(wallet_, light::is_lie) ? as_kind(ErrorKind::check, failure)
                                                          : failure};
}

Result<void> LightDriver::check_synced(std::string_view consequence) {
    return has_synced_server(wallet_) ? Result<void>{} : check_up_to_date(consequence);
}

}  // namespace bezant::cli
