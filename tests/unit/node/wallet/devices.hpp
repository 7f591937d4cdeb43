// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <gtest/gtest.h>

#include "core/base/hex.hpp"
#include "core/ledger/address.hpp"
#include "core/text/json.hpp"
#include "node/wallet/light_store.hpp"
#include "system/files.hpp"
#include "tests/unit/node/wallet/wallet_host.hpp"
#include "tests/unit/wallet/light/plain_node.hpp"
#include "wasm/module.hpp"

namespace bezant::node {

/// What the owner sees, in words that all devices have.
struct Shown {
    std::map<TransactionId, std::string> statuses;
    std::map<PublicKeyHash, std::string> requests;  ///< the state, and what was received
    std::string own;                                ///< the balance with change

    friend bool operator==(const Shown&, const Shown&) = default;
    friend std::ostream& operator<<(std::ostream& out, const Shown& shown) {
        for (const auto& [id, status] : shown.statuses)
            out << to_hex(id.view().first(2)) << ' ' << status << ", ";
        for (const auto& [owner, state] : shown.requests)
            out << to_hex(owner.view().first(2)) << ' ' << state << ", ";
        return out << shown.own;
    }
};

/// One wallet on one kind of device. Its network is the node of a WalletHost.
class Device {
public:
    explicit Device(WalletHost& host) : host_(host) {}
    virtual ~Device() = default;

    /// Learns all of the network and, if it `offers`, gives that its waiting payments.
    virtual void sync(bool offers) = 0;
    /// Returns the order's payment, new or not. With `dies`, the device ends as early as it can.
    virtual Result<TransactionId, std::string> pay(const SendOrder& order, bool dies) = 0;
    virtual bool abandon(const TransactionId& payment) = 0;
    virtual PublicKeyHash request(const RequestTerms& terms) = 0;
    virtual Shown shown() = 0;
    virtual void restart() = 0;

protected:
    static Result<TransactionId, std::string> refused(SendError error) {
        return unexpected{std::string{to_text(error)}};
    }

    static Shown shown_by(const WalletBooks& books, const UserWallet& wallet) {
        Shown shown;
        books.visit_history(nullptr, [&](const PaymentFacts* each) {
            shown.statuses[each->id] = to_text(books.status_of(each));
            return true;
        });
        for (const RequestReport& each : wallet.requests())
            shown.requests[each.owner] = std::string{to_text(each.state)} + " " +
                                         (each.received == Amount{} ? "" : to_text(each.received));
        shown.own =
            to_text(Amount{books.balance().spendable.value + books.balance().waiting_change.value});
        return shown;
    }

    [[nodiscard]] light::StoredState first_state() const {
        const light::Network network{host_.parameters(),
                                     light::Checkpoint::of_genesis(host_.parameters())};
        light::StoredState stored =
            light::new_state(network, WalletHost::all_keys(), light::KeyAge::used);
        stored.servers.push_back({.url = "http://ada"});
        return stored;
    }

    /// Answers as a server with the host's chain and mempool.
    Bytes serve(ByteView body, bool takes_offers) {
        const light::Request request = light::request_from_bytes(body).value();
        if (const auto* offer = std::get_if<light::Submit>(&request.question)) {
            if (takes_offers && !host_.refusal_of(offer->payment)) host_.hand_in(offer->payment);
            if (host_.pool().find(transaction_id(offer->payment)))
                return encoded(light::Reply{light::Accepted{}});
            return encoded(
                light::Reply{light::Refusal{light::Refusal::Why::payment, "missing_parents"}});
        }
        light::PlainNode server{host_.parameters()};
        server.page_size = 20;
        for (const Block* block : host_.branches().chain(host_.tip()))
            if (block->header.previous == server.tip().hash) server.append(*block);
        server.mempool = host_.waiting();
        return encoded(server.answer(request));
    }

    WalletHost& host_;
};

class NodeDevice final : public Device {
public:
    explicit NodeDevice(WalletHost& host) : Device(host) { restart(); }
    ~NodeDevice() override { host_.close_wallet(); }

    void sync(bool offers) override {
        if (offers) host_.run();
    }
    Result<TransactionId, std::string> pay(const SendOrder& order, bool dies) override {
        const auto paid = host_.wallet().pay(order);
        if (dies) restart();
        return paid ? paid->payment : refused(std::get<SendError>(paid.error()));
    }
    bool abandon(const TransactionId& payment) override {
        return host_.wallet().abandon(payment).has_value();
    }
    PublicKeyHash request(const RequestTerms& terms) override {
        return host_.wallet().request(terms).value().owner;
    }
    Shown shown() override { return shown_by(host_.books(), host_.wallet().decider()); }
    void restart() override {
        host_.close_wallet();
        // A node opens its wallet before it reads its saved mempool.
        const std::vector<Transaction> saved = host_.waiting();
        host_.empty_pool();
        host_.is_lazy = true;
        CHECK(host_.open_wallet(host_.file()), "it opens");
        for (const Transaction& each : saved) host_.hand_in(each);
        host_.is_lazy = false;
        host_.unlock();
    }
};

/// It has the files of the node's wallet.
class TerminalDevice final : public Device {
public:
    explicit TerminalDevice(WalletHost& host) : Device(host) { restart(); }

    void sync(bool offers) override {
        light::Synchronizer& source = wallet().source();
        source.wake();
        for (bool has_asked = true; std::exchange(has_asked, false);) {
            for (const light::Outgoing& each : source.requests(host_.now)) {
                has_asked = !each.is_waiting;
                if (has_asked) source.answered(each.number, serve(each.body, offers), host_.now);
            }
        }
        save();
    }
    // It dies between its writes of database and light file.
    Result<TransactionId, std::string> pay(const SendOrder& order, bool dies) override {
        const Bytes before = encoded(wallet().stored());
        const auto paid = wallet().pay(order, host_.now);
        save();
        if (dies) {
            CHECK(system::write_private_file(light_file_of(host_.path()), before), "there is room");
            restart();
        }
        return paid ? paid->payment : refused(paid.error());
    }
    bool abandon(const TransactionId& payment) override {
        const bool is_done = wallet().abandon(payment, host_.now).has_value();
        save();
        return is_done;
    }
    PublicKeyHash request(const RequestTerms& terms) override {
        const PublicKeyHash owner = wallet().request(terms, host_.now).value().owner;
        save();
        return owner;
    }
    Shown shown() override { return shown_by(wallet().books(), wallet().at(host_.now)); }
    void restart() override {
        static const SecretBytes<64> seed = keys::secret_of(7).seed();
        store_.reset();
        const auto stored = has_light_file(host_.path())
                                ? read_light_file(host_.path(), host_.file()).value()
                                : first_state();
        store_ = LightStore::open(host_.path(), host_.file(), stored).value();
        CHECK(wallet().unlock(seed), "these are its words");
    }

private:
    light::LightWallet& wallet() { return store_->wallet(); }
    void save() { CHECK(store_->save(), "there is room"); }

    std::unique_ptr<LightStore> store_;
};

/// The phone's module, asked as its page asks it. There is only one at a time.
class PhoneDevice final : public Device {
public:
    explicit PhoneDevice(WalletHost& host) : Device(host) {
        Bytes parts;
        Encoder out{parts};
        for (const Bytes& part : {encoded(host.file()), encoded(first_state()), Bytes{}, Bytes{}}) {
            out.u32(static_cast<std::uint32_t>(part.size()));
            out.raw(part);
        }
        (void)web::module_reply(target("/load"), std::string(parts.begin(), parts.end()));
        ask("/unlock", {{"password", WalletHost::password}});
    }

    void sync(bool offers) override {
        ask("/wake");
        for (bool has_asked = true; std::exchange(has_asked, false);) {
            const json::value turn = ask("/turn");
            for (const json::value& each : items_of(turn.at("requests"))) {
                has_asked = each.at("isWaiting") == false;
                if (!has_asked) continue;
                const Bytes reply = serve(from_hex(text_in(each, "body")).value(), offers);
                (void)web::module_reply(
                    target("/answered") + "&number=" + json_text(each.at("number")),
                    std::string(reply.begin(), reply.end()));
            }
        }
    }
    Result<TransactionId, std::string> pay(const SendOrder& order, bool dies) override {
        const json::value paid =
            ask("/pay", {{"address", address_of(order.outputs.at(0).owner, "tbzt")},
                         {"amount", to_text(order.outputs.at(0).amount)},
                         {"key", order.idempotency_key},
                         {"kind", "once"},
                         {"mayRepeat", order.requested == Amount{}},
                         {"feeRate", order.fee.units_per_byte},
                         {"fee", "0.1"},
                         {"password", WalletHost::password}});
        if (dies) restart();
        if (member_of(paid, "paid").is_null()) return unexpected{json_text(paid)};
        return id_of(paid.at("paid"));
    }
    bool abandon(const TransactionId& payment) override {
        return ask("/abandon", {{"id", to_hex_reversed(payment.view())}}).is_null();
    }
    PublicKeyHash request(const RequestTerms& terms) override {
        return owner_in(ask("/receive", {{"amount", to_text(terms.amount)},
                                         {"note", terms.note},
                                         {"key", terms.key},
                                         {"isStanding", terms.is_standing}}));
    }
    Shown shown() override {
        const json::value view = ask("/view", {{"entries", 1'000}});
        Shown shown;
        for (const json::value& each : items_of(view.at("history")))
            shown.statuses[id_of(each)] = text_in(each, "status");
        for (const json::value& each : items_of(view.at("requests")))
            shown.requests[owner_in(each)] =
                text_in(each, "state") + " " + text_in(each, "received");
        shown.own = text_in(view.at("balance"), "own");
        return shown;
    }
    void restart() override {
        const Bytes saved = web::module_reply(target("/save"), "{}").file;
        (void)web::module_reply(target("/load"), std::string(saved.begin(), saved.end()));
    }

private:
    static TransactionId id_of(const json::value& entry) {
        return fixed_from_hex_reversed<TransactionId>(text_in(entry, "id")).value();
    }
    static PublicKeyHash owner_in(const json::value& request) {
        return owner_of_address(text_in(request, "address"), "tbzt").value();
    }
    [[nodiscard]] std::string target(const std::string& path) const {
        return path + "?now=" + std::to_string(host_.now.microseconds / 1'000);
    }
    json::value ask(const std::string& path, const json::object& request = {}) {
        return json_or_null(web::module_reply(target(path), json_text(request)).body);
    }
};

/// A person with a wallet. With `changing`, each restart moves her files between node and terminal.
class Owner {
public:
    enum class Kind : std::uint8_t { node, terminal, phone, changing };

    Owner(Kind kind, std::size_t coins) : host{settings(coins)}, kind_(kind) {
        host.close_wallet();
        start();
    }

    static SendOrder order(Byte payee, Amount amount, std::string key = {}) {
        return {.outputs = {{amount, {{payee}}}},
                .fee = {.units_per_byte = 2},
                .idempotency_key = std::move(key)};
    }
    Result<TransactionId, std::string> pay(const SendOrder& order, bool dies = false) {
        look();
        auto paid = device_->pay(order, dies);
        look();
        return paid;
    }
    /// The mempool drops the payment first.
    bool abandon(const TransactionId& payment) {
        look();
        if (host.pool().find(payment)) host.evict(payment);
        device_->sync(false);
        return device_->abandon(payment);
    }
    PublicKeyHash request(const RequestTerms& terms) {
        look();
        return device_->request(terms);
    }
    Shown shown() {
        look();
        return device_->shown();
    }
    void look() {
        device_->sync(true);
        for (const Transaction& each : host.waiting()) seen.emplace(transaction_id(each), each);
    }
    void restart() { kind_ == Kind::changing ? start() : device_->restart(); }
    /// All but the words and the chain is lost.
    void restore() {
        device_.reset();
        const auto chain = host.lose_store();
        for (const char* ending : {".db", ".light"}) std::filesystem::remove(host.path() + ending);
        CHECK(system::write_private_file(host.path(), encoded(host.words())), "there is room");
        host.restart_without_wallet();
        for (const Block* block : chain) host.take(*block);
        start();
    }
    /// The network loses its last blocks with their payments, as when it is put back from a backup.
    void undo(std::size_t blocks) {
        look();
        host.replace(blocks);
        host.empty_pool();
        host.grow(host.tip(), {}, {});
    }

    WalletHost host;
    std::map<TransactionId, Transaction> seen;  ///< all that the mempool has held

private:
    static WalletHost::Settings settings(std::size_t coins) {
        WalletHost::Settings chosen{.coins = coins};
        chosen.participant.mempool.dust_limit = keys::dust_limit(2);
        return chosen;
    }
    void start() {
        device_.reset();
        if (kind_ == Kind::phone) {
            device_ = std::make_unique<PhoneDevice>(host);
        } else if (kind_ == Kind::node || (kind_ == Kind::changing && ++starts_ % 2 == 1)) {
            device_ = std::make_unique<NodeDevice>(host);
        } else {
            device_ = std::make_unique<TerminalDevice>(host);
        }
    }

    Kind kind_;
    int starts_ = 0;
    std::unique_ptr<Device> device_;
};

}  // namespace bezant::node
