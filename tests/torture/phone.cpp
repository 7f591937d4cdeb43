// SPDX-License-Identifier: Apache-2.0
#include "tests/torture/phone.hpp"

#include <fmt/format.h>

namespace bezant::torture {

namespace {

/// Returns the body of the reply; nothing if it is late or incomplete, or `is_wanted` fails.
std::optional<Bytes> ask_server(Socket& socket, std::uint32_t address, ByteView body,
                                const std::function<bool()>& is_wanted) {
    socket.connect({address, wallet_port});
    std::string request = fmt::format(
        "POST {} HTTP/1.1\r\nHost: {}\r\nConnection: close\r\nContent-Length: {}\r\n\r\n",
        light::request_path, wallet_server_at(address), body.size());
    request.append(body.begin(), body.end());
    const auto reply = converse(socket, request, light::wait_max + seconds(60), is_wanted);
    socket.close(false);
    const std::size_t head_end = reply ? reply->find("\r\n\r\n") : std::string::npos;
    if (!reply || head_end == std::string::npos) return std::nullopt;
    const std::string_view head = std::string_view{*reply}.substr(0, head_end + 2);
    const ByteView content = as_bytes(*reply).subspan(head_end + 4);
    if (!head.starts_with("HTTP/1.1 200 "))
        broken(Promise::running, fmt::format("a light wallet gets {}", head));
    if (!head.contains(fmt::format("Content-Length: {}\r\n", content.size()))) return std::nullopt;
    trace().bytes(content);
    return Bytes{content.begin(), content.end()};
}

}  // namespace

Phone::Phone(World& world, std::size_t number, std::function<void(Phone&)> on_change)
    : plan(world.plan.phones[number]),
      name(fmt::format("phone{}", number)),
      host{.address = 0x0a63'0001 + static_cast<std::uint32_t>(number),
           .latency = microseconds(draw_size(luck(), 1'000, 200'000))},
      world_(world),
      on_change_(std::move(on_change)) {
    for (const NodePlan& node : world.plan.nodes) {
        Lane& lane = lanes_.emplace_back(node.address, "http://" + wallet_server_at(node.address));
        start_thread([this, &lane] { keep_sending(lane); });
    }
    start_thread([this] { keep_driving(); });
}

void Phone::drive() {
    wallet_->source().consider(world_.forced_epoch);
    if (const auto terms = wallet_->source().handover())
        CHECK(wallet_->source().accept_handover(terms->undone.size()), "nothing has changed");
    std::vector<light::Outgoing> requests;
    if (!is_asleep()) requests = wallet_->source().requests(now());
    if (wallet_->source().take_changed()) {
        memory_ = encoded(wallet_->stored());
        keys_ = wallet_->keyring().keys();
    }
    for (light::Outgoing& request : requests) {
        const auto found = std::ranges::find(lanes_, request.server, &Lane::url);
        if (found == lanes_.end())
            broken(Promise::wallet,
                   fmt::format("{} asks {}, which is no node", name, request.server));
        Lane& lane = *found;
        lane.next = std::move(request);
        if (lane.socket) wake(std::exchange(lane.socket, nullptr).get());
        wake(&lane);
    }
    on_change_(*this);
    wake(this);
}

void Phone::keep_driving() {
    for (;;) {
        if (is_asleep()) {
            cancel_requests();
            while (is_asleep()) wait_on(this, wakes_at());
            if (wallet_) wallet_->source().wake();
        }
        if (!wallet_) {
            join();
            continue;
        }
        drive();
        while (wallet_ && !is_asleep() && wait_on(this, wallet_->source().next_request_at())) {
        }
    }
}

void Phone::keep_sending(Lane& lane) {
    for (;;) {
        while (!lane.next) wait_on(&lane);
        const light::Outgoing request = *std::exchange(lane.next, std::nullopt);
        const auto socket = lane.socket = std::make_shared<Socket>(host);
        const auto reply =
            ask_server(*socket, lane.address, request.body, [&] { return lane.socket != nullptr; });
        if (!std::exchange(lane.socket, nullptr)) continue;
        if (is_asleep()) {
            wake(this);
            continue;
        }
        reply ? wallet_->source().answered(request.number, *reply, now())
              : wallet_->source().failed(request.number, "no reply", now());
        drive();
    }
}

void Phone::join() {
    const Lane& lane = lanes_[luck().pick(plan.servers)];
    const light::Link link{.server = lane.url, .epoch = world_.forced_epoch};
    const auto reply = ask_server(*std::make_shared<Socket>(host), lane.address,
                                  light::network_request(link), [] { return true; });
    const auto network = light::network_in_reply(link, reply.value_or(Bytes{}));
    if (!network) return sleep_for(seconds(3));
    const keys::Keyring keyring = *plan.keyring;
    memory_ = encoded(light::new_state(*network, keyring, key_age_));
    keys_ = keyring.keys();
    say(name, "joins by " + lane.url);
    restart();
    add_all_servers();
}

void Phone::cancel_requests() {
    for (Lane& lane : lanes_) {
        lane.next.reset();
        if (lane.socket) wake(std::exchange(lane.socket, nullptr).get());
    }
}

void Phone::sleep_until(Time end) {
    sleeps_until_ = end;
    wake(this);
}

void Phone::restart() {
    cancel_requests();
    auto memory = light::stored_state_from_bytes(memory_);
    if (!memory) broken(Promise::loss, name + " cannot read its file: " + to_text(memory.error()));
    wallet_ = std::make_unique<light::LightWallet>(
        *std::move(memory), keys::Keyring{plan.keyring->account(), keys::gap_limit_default, keys_});
    drive();
}

void Phone::restore() {
    cancel_requests();
    wallet_.reset();
    key_age_ = light::KeyAge::used;
    wake(this);
}

void Phone::toggle_server() {
    const Lane& lane = lanes_[luck().pick(plan.servers)];
    const std::size_t before = wallet_->stored().servers.size();
    CHECK(wallet_->source().add_server({.server = lane.url}), "there are few servers");
    if (before > 1 && wallet_->stored().servers.size() == before)
        wallet_->source().remove_server(lane.url);
    drive();
}

void Phone::add_all_servers() {
    for (const std::size_t node : plan.servers)
        CHECK(wallet_->source().add_server({.server = lanes_[node].url}), "there are few servers");
    drive();
}

}  // namespace bezant::torture
