// SPDX-License-Identifier: Apache-2.0
// Gives a light wallet arbitrary replies, and true ones with changed bytes, while the chain grows.
// The wallet must survive, confirm only payments that were mined, and write files that it can read.
// Each step of the input is a byte that chooses an action, and that action's bytes.
#include "fuzz/light_example.hpp"

namespace bezant::light {

namespace {

class Script {
public:
    explicit Script(ByteView bytes) : in_(bytes) {
        start(new_state({node_.parameters, node_.tip()}, example_keys(), KeyAge::used));
        for (const char* url : {"http://ada", "http://eve"})
            CHECK(wallet_->source().add_server({.server = url}),
                  "a wallet has room for two servers");
    }

    void run() {
        for (int step = 0; step < 40 && in_.left() > 0; ++step) {
            for (Outgoing& each : wallet_->source().requests(now_))
                open_.push_back(std::move(each));
            act(in_.u8("action"));
        }
        look_and_pay(*wallet_, now_, false);
        wallet_->books().visit_history(nullptr, [&](const PaymentFacts* payment) {
            CHECK(wallet_->books().on_chain(payment) == nullptr || mined_.contains(payment->id),
                  "a confirmed payment was mined");
            return true;
        });
        start(stored_state_from_bytes(encoded(wallet_->stored())).value());
    }

private:
    void start(StoredState memory) {
        open_.clear();
        wallet_ = std::make_unique<LightWallet>(std::move(memory), example_keys());
    }

    void act(std::uint8_t action) {
        const PublicKeyHash owner = keys::owner_at(example_keys(), keys::receiving(action / 32U));
        switch (action % 16) {
            case 0:
                return start(stored_state_from_bytes(encoded(wallet_->stored())).value());
            case 1:
                now_ = now_ + seconds(action);
                return;
            case 2:
                node_.pay(owner, bezants(2));
                return;
            case 3:
                node_.cut(node_.height() / 2);
                return;
            case 4:
            case 5:
                node_.mine(owner);
                for (const Transaction& each : node_.chain.back()->block.transactions)
                    mined_.insert(transaction_id(each));
                return;
            case 6:
                return look_and_pay(*wallet_, now_, true);
            default:
                if (!open_.empty()) answer(action % 16);
        }
    }

    void answer(int how) {
        const Outgoing request = open_.front();
        open_.pop_front();
        if (how == 7) return wallet_->source().failed(request.number, "no reply", now_);
        Bytes reply = encoded(node_.answer(request_from_bytes(request.body).value()));
        if (how == 8) {
            const ByteView any = in_.raw(std::min<std::size_t>(in_.u16("size"), 600), "reply");
            reply.assign(any.begin(), any.end());
        } else if (how <= 10) {
            const std::size_t at = in_.u16("offset") % reply.size();
            reply[at] = in_.u8("byte");
        }
        wallet_->source().answered(request.number, reply, now_);
    }

    static const Parameters& network() {
        static const Parameters rules = local_network(40);
        return rules;
    }

    Decoder in_;
    PlainNode node_{network()};
    Time now_ = from_unix_seconds(network().genesis.header.time);
    std::unique_ptr<LightWallet> wallet_;
    std::deque<Outgoing> open_;
    std::set<TransactionId> mined_;
};

}  // namespace

// NOLINTNEXTLINE(readability-identifier-naming): libFuzzer's name
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    Script{{data, size}}.run();
    return 0;
}

}  // namespace bezant::light
