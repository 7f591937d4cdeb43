// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <gtest/gtest.h>

#include <functional>
#include <list>

#include "core/ledger/parameters_codec.hpp"
#include "tests/unit/wallet/keys/wallets.hpp"
#include "tests/unit/wallet/light/plain_node.hpp"
#include "wallet/light/light_wallet.hpp"

namespace bezant::light {

inline constexpr std::uint32_t small_gap = 5;
inline const std::string ada = "http://ada";
inline const std::string eve = "http://eve";

inline const SecretBytes<64>& test_seed() {
    static const SecretBytes<64> seed = keys::secret_of(1).seed();
    return seed;
}

/// Returns one of the wallet's first 300 receiving addresses.
inline PublicKeyHash mine_at(std::uint32_t index) {
    static const keys::Keyring keyring = keys::keyring_of(1, 200);
    return keys::owner_at(keyring, keys::receiving(index));
}

/// Returns a network with a block every ten seconds, of 256 hashes at first and 2 at least.
inline Parameters scheduled_network(TargetSchedule schedule) {
    Parameters rules = local_network();
    const std::vector<Output> allocation = rules.genesis.transactions.front().outputs;
    rules.name = "club";
    rules.schedule = schedule;
    rules.half_life_seconds = 240;
    rules.future_seconds_max = 60;
    set_genesis(rules, rules.genesis.header.time, CompactTarget{0x2000ffff}, allocation);
    return rules;
}

inline SendOrder order_of(Amount amount, std::string key = {}) {
    return {.outputs = {{amount, PublicKeyHash{sha256(as_bytes("shop")).bytes}}},
            .fee = {.units_per_byte = 2},
            .idempotency_key = std::move(key)};
}

inline WalletBalance only_spendable(Amount amount) { return {amount, {}, {}, {}}; }

/// A node at a URL, and how it misbehaves.
struct Host {
    PlainNode node;
    std::function<void(const Question&, Reply&)> lie{};
    std::function<bool(const Question&)> ignores{};  ///< such a request runs into its timeout
    bool is_down = false;
    bool can_wait = true;
    bool is_before_news = false;  ///< it cannot read a request for News
    Duration delay{};             ///< of each reply

    [[nodiscard]] bool can_read(const Request& request) const {
        const auto* const asked = std::get_if<GetStatus>(&request.question);
        return !is_before_news || asked == nullptr || asked->scanned.empty();
    }
    /// Unlike a real server, it sends News whenever it can. Its lies apply to each part.
    Reply answer(const Request& request) {
        if (!can_read(request)) return Refusal{Refusal::Why::malformed};
        Reply reply = node.answer(request);
        if (lie) lie(request.question, reply);
        const auto* const status = std::get_if<Status>(&reply);
        const auto* const asked = std::get_if<GetStatus>(&request.question);
        if (asked == nullptr || asked->scanned.empty() || status == nullptr) return reply;
        const Reply payments = answer({request.genesis, implied_payments(*asked, status->tip)});
        const Reply headers = answer({request.genesis, implied_headers(*asked)});
        if (!std::holds_alternative<Payments>(payments) ||
            !std::holds_alternative<Headers>(headers))
            return reply;
        return News{std::get<Payments>(payments), std::get<Headers>(headers), *status};
    }
};

/// A light wallet with the driver that light_wallet.hpp prescribes, its servers, and virtual time.
/// Requests reach their servers, and replies the wallet, in an order that the seed draws.
class LightWorld {
public:
    explicit LightWorld(const Parameters& rules = local_network(), std::uint64_t seed = 1)
        : random(seed), now(from_unix_seconds(rules.genesis.header.time + 100'000)) {
        hosts.emplace(ada, Host{PlainNode{rules}});
    }

    Random random;
    Time now;
    std::map<std::string, Host> hosts;
    std::unique_ptr<LightWallet> wallet;
    std::uint64_t lost_in_hundred = 0;
    std::size_t request_count = 0;
    std::size_t written_bytes = 0;  ///< by all saves
    std::function<void()> watch;    ///< is called whenever a user could look at the wallet

    PlainNode& node(const std::string& url = ada) { return hosts.at(url).node; }
    /// Adds a server that has all that Ada has now. The wallet does not know it yet.
    Host& add_host(const std::string& url) {
        return hosts.emplace(url, Host{node()}).first->second;
    }
    void set_clock_to(const PlainNode& of) {
        now = from_unix_seconds(of.tip().recent.context().time);
    }

    /// Makes a wallet from Ada's invitation to a block, with this server.
    void join(KeyAge age, std::uint32_t checkpoint = 0, const std::string& url = ada) {
        const Link link = node().invitation(url, checkpoint);
        const Reply reply = node().answer(request_from_bytes(network_request(link)).value());
        keys::Keyring keyring{keys::test_account, small_gap};
        ASSERT_TRUE(keyring.unlock(test_seed()));
        StoredState memory =
            new_state(network_in_reply(link, encoded(reply)).value(), keyring, age);
        flights_.clear();
        wallet = std::make_unique<LightWallet>(std::move(memory), std::move(keyring));
        use(url);
    }
    void use(const std::string& url) {
        ASSERT_TRUE(wallet->source().add_server({.server = url}));
        turn();
    }

    /// Ends the wallet without warning, and starts it from what was stored.
    void restart(bool unlocks = true) {
        flights_.clear();
        auto memory = stored_state_from_bytes(stored_.file, base_);
        ASSERT_TRUE(memory) << to_text(memory.error());
        ASSERT_TRUE(encoded(*memory) == whole_) << "file and base differ from what was saved";
        wallet = std::make_unique<LightWallet>(
            *std::move(memory), keys::Keyring{keys::test_account, small_gap, stored_keys_});
        if (unlocks) {
            ASSERT_TRUE(wallet->unlock(test_seed()));
        }
        turn();
    }

    /// Does what a driver does after each change.
    void turn() {
        const std::vector<Outgoing> requests = wallet->source().requests(now);
        if (wallet->source().take_changed()) {
            stored_ = wallet->split_file(stored_.base);
            if (!stored_.new_base.empty()) base_ = stored_.new_base;
            written_bytes += stored_.file.size() + stored_.new_base.size();
            whole_ = stored_.base ? encoded(wallet->stored()) : stored_.file;
            stored_keys_ = wallet->keyring().keys();
        }
        for (const Outgoing& each : requests) send(each);
        if (wallet->source().state(now) == WalletState::unsure) {
            EXPECT_FALSE(wallet->source().problems(now).empty());
        }
        if (watch) watch();
    }

    /// Moves one request or reply, or else waits for the next event, but not beyond `end`.
    void step(Time end = Time{INT64_MAX}) {
        std::vector<std::list<Flight>::iterator> ready;
        Time wake = std::min(end, wallet->source().next_request_at().value_or(end));
        for (auto each = flights_.begin(); each != flights_.end(); ++each) {
            const Time due = due_of(*each);
            if (due <= now) ready.push_back(each);
            wake = std::min(wake, due);
        }
        if (ready.empty()) {
            EXPECT_GT(wake, now) << "the driver would spin";
            now = std::max(std::min(wake, now + seconds(60)), now + milliseconds(1));
            return turn();
        }
        now = now + milliseconds(10);
        move(random.pick(ready));
    }
    void run_for(Duration span) {
        for (const Time end = now + span; now < end;) step(end);
    }
    /// Runs as a command in a terminal does.
    void settle() {
        const Time end = now + seconds(300);
        for (turn(); !wallet->source().is_settled() && now < end;) step(end);
        EXPECT_TRUE(wallet->source().is_settled());
    }

    [[nodiscard]] WalletState state() const { return wallet->source().state(now); }
    [[nodiscard]] WalletBalance balance() const { return wallet->books().balance(); }
    [[nodiscard]] PaymentStatus status_of(const TransactionId& id) const {
        return wallet->books().item_of(wallet->books().graph().find(id)).value().status;
    }
    /// Returns each problem as its kind and its server.
    [[nodiscard]] std::set<std::string> problems() const {
        std::set<std::string> all;
        for (const Problem& each : wallet->source().problems(now)) {
            EXPECT_TRUE(each.text.starts_with(each.server));
            all.insert(std::string{to_text(each.kind)} + (each.server.empty() ? "" : " ") +
                       each.server);
        }
        return all;
    }

    /// Returns the ids of the confirmed payments, oldest first.
    [[nodiscard]] std::vector<TransactionId> confirmed() const {
        std::vector<TransactionId> ids;
        wallet->books().visit_history(nullptr, [&](const PaymentFacts* each) {
            if (wallet->books().on_chain(each) != nullptr) ids.insert(ids.begin(), each->id);
            return true;
        });
        return ids;
    }
    /// Returns the owners up to the gap limit.
    [[nodiscard]] PlainNode::Owners owners() const {
        PlainNode::Owners all;
        for (const keys::BranchKeys& branch : wallet->keyring().keys()) {
            for (std::size_t i = 0; i < branch.used + small_gap && i < branch.keys.size(); ++i)
                all.insert(public_key_hash(branch.keys[i]));
        }
        return all;
    }
    /// Returns the ids of the wallet's payments in the first blocks of a chain.
    [[nodiscard]] std::vector<TransactionId> recount(const PlainNode& of,
                                                     std::size_t blocks) const {
        const PlainNode::Owners all = owners();
        std::vector<TransactionId> ids;
        for (std::size_t at = 0; at < blocks; ++at) {
            for (const Transaction& each : of.chain.at(at)->block.transactions)
                if (PlainNode::touches(each, all)) ids.push_back(transaction_id(each));
        }
        return ids;
    }

    /// Expects that history, coins and balance are those of a node's chain and mempool.
    void expect_recount(const std::string& url = ada) {
        const PlainNode& truth = node(url);
        EXPECT_EQ(wallet->stored().chain.tip().name(), truth.tip().name());
        EXPECT_EQ(confirmed(), recount(truth, truth.chain.size()));
        const PlainNode::Owners all = owners();
        std::map<OutPoint, std::uint32_t> expected;
        for (const auto& [outpoint, coin] : truth.coins(false))
            if (all.contains(coin.output.owner))
                expected[outpoint] = truth.height() + 1 - coin.height.value;
        std::map<OutPoint, std::uint32_t> found;
        for (const UnspentCoin& coin : wallet->books().unspent())
            if (coin.confirmations > 0) found[coin.outpoint] = coin.confirmations;
        EXPECT_EQ(found, expected);
        if (!std::ranges::all_of(wallet->books().waiting(), [&](const PaymentFacts* each) {
                return std::ranges::count(truth.mempool, each->transaction) > 0;
            })) {
            EXPECT_TRUE(problems().contains("refuses_payment " + url) ||
                        problems().contains("undone"));
            return;
        }
        expect_balance(truth, all);
    }

private:
    struct Flight {
        Outgoing outgoing;
        Request request;
        Time sent;
        std::optional<Bytes> reply{};
    };

    void expect_balance(const PlainNode& truth, const PlainNode::Owners& all) const {
        Amount spendable;
        Amount immature;
        Amount waiting;
        for (const auto& [outpoint, coin] : truth.coins(true)) {
            if (!all.contains(coin.output.owner)) continue;
            const bool is_young =
                coin.is_reward &&
                truth.height() + 1 < coin.height.value + truth.parameters.coinbase_maturity;
            Amount& confirmed_sum = is_young ? immature : spendable;
            add(coin.height.value > truth.height() ? waiting : confirmed_sum, coin.output.amount);
        }
        const WalletBalance shown = balance();
        EXPECT_EQ(shown.spendable.value, spendable.value);
        EXPECT_EQ(shown.immature.value, immature.value);
        EXPECT_EQ(shown.waiting_change.value + shown.waiting_incoming.value, waiting.value);
    }

    void send(const Outgoing& outgoing) {
        ++request_count;
        EXPECT_LE(outgoing.body.size(), request_bytes_max);
        Request request = request_from_bytes(outgoing.body).value();
        if (const auto* offer = std::get_if<Submit>(&request.question)) {
            EXPECT_TRUE(stored_state_from_bytes(stored_.file, base_)
                            ->payments.contains(transaction_id(offer->payment)))
                << "a payment leaves before it is stored";
        }
        // A driver may cancel the request that this one replaces, or let it run.
        if (random.chance(1, 2))
            flights_.remove_if(
                [&](const Flight& old) { return old.outgoing.server == outgoing.server; });
        flights_.push_back({outgoing, std::move(request), now});
    }

    [[nodiscard]] Time due_of(const Flight& flight) const {
        const Host& host = hosts.at(flight.outgoing.server);
        if (flight.reply || host.is_down) return now;
        if (host.ignores && host.ignores(flight.request.question))
            return flight.sent + wait_max + seconds(10);
        return host.can_wait && host.can_read(flight.request) &&
                       host.node.holds_back(flight.request)
                   ? flight.sent + wait_max
                   : flight.sent + host.delay;
    }

    void move(std::list<Flight>::iterator flight) {
        Host& host = hosts.at(flight->outgoing.server);
        const bool is_unheard =
            !flight->reply &&
            (host.is_down || (host.ignores && host.ignores(flight->request.question)));
        if (is_unheard || random.chance(lost_in_hundred, 100)) {
            wallet->source().failed(flight->outgoing.number, "no reply", now);
        } else if (flight->reply) {
            wallet->source().answered(flight->outgoing.number, *flight->reply, now);
        } else {
            flight->reply = encoded(host.answer(flight->request));
            return;
        }
        flights_.erase(flight);
        turn();
    }

    std::list<Flight> flights_;
    SplitFile stored_;
    Bytes base_;
    Bytes whole_;  ///< the state of both in one file
    keys::AccountKeys stored_keys_;
};

using Names = std::set<std::string>;

}  // namespace bezant::light
