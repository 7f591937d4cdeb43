// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <deque>
#include <memory>

#include "tests/torture/machine/socket.hpp"
#include "tests/torture/world.hpp"
#include "wallet/light/light_wallet.hpp"

namespace bezant::torture {

/// A host with a light wallet, and its driver, which reaches the nodes' servers over HTTP.
class Phone {
public:
    /// Begins to join the network. `on_change` is called whenever the wallet has been driven.
    Phone(World& world, std::size_t number, std::function<void(Phone&)> on_change);

    /// Returns null until the phone has joined. A caller that changes the wallet must call `drive`
    /// or `restart` before it waits.
    [[nodiscard]] light::LightWallet* wallet() { return wallet_.get(); }
    /// Stores what has changed, and sends the wallet's requests unless the phone sleeps.
    void drive();

    /// Cancels the open requests. A time in the past wakes the phone.
    void sleep_until(Time end);
    /// Forgets all that is not stored. The wallet is locked afterwards.
    void restart();
    /// Forgets all but the words, and joins again.
    void restore();
    /// Removes one of several servers from the wallet, or adds it again.
    void toggle_server();
    void add_all_servers();

    const PhonePlan& plan;
    const std::string name;
    Host host;

private:
    /// The way to one server. It carries one request at a time.
    struct Lane {
        std::uint32_t address = 0;
        std::string url;
        std::optional<light::Outgoing> next{};
        std::shared_ptr<Socket> socket{};  ///< of the open request; null once that is cancelled
    };

    [[nodiscard]] Time wakes_at() const { return std::max(sleeps_until_, world_.next_meeting); }
    [[nodiscard]] bool is_asleep() const { return now() < wakes_at(); }
    [[noreturn]] void keep_driving();
    [[noreturn]] void keep_sending(Lane& lane);
    void join();
    void cancel_requests();

    World& world_;
    std::function<void(Phone&)> on_change_;
    std::deque<Lane> lanes_;  ///< to every node, because a wallet adds signers' servers by itself
    std::unique_ptr<light::LightWallet> wallet_;
    light::KeyAge key_age_ = light::KeyAge::fresh;
    Time sleeps_until_;

    // What it has stored
    Bytes memory_;
    keys::AccountKeys keys_;
};

}  // namespace bezant::torture
