// SPDX-License-Identifier: Apache-2.0
#include "class/phone/own_ledger.hpp"

#include <algorithm>

#include "core/chain/local_chain.hpp"
#include "core/ledger/codec.hpp"
#include "core/mempool/mempool.hpp"
#include "core/participant/payments/payment_blame.hpp"
#include "sim/attacks/support/branch.hpp"
#include "web/finding.hpp"

namespace bezant::web {

namespace {

constexpr std::size_t refusals_kept = 5;

Error error_of(PayError error) {
    if (error == PayError::amount_zero)
        return input_error(phrase("The amount is zero"), phrase("Pay more"));
    if (error == PayError::refused_by_pool)
        return input_error(
            phrase("Your own phone refuses this payment"),
            phrase("Wait until a block has taken your earlier ones, or pay less at once"));
    return input_error(phrase("Amount and fee together are more than you can spend"),
                       phrase("Money counts once it is in a block, and a reward after two more"));
}

}  // namespace

/// Handles a notice of the public face.
struct OwnLedger::Listen {
    OwnLedger& self;

    [[nodiscard]] std::string id_of(TransactionIndex payment) const {
        return to_hex(self.archive_.transactions()[payment].full_id.view());
    }
    void refuse_block(const Rejection& rejection, const BlockHash& hash) const {
        self.refuse({.from = {},
                     .is_block = true,
                     .rule = std::string{to_text(rejection.reason)},
                     .detail = finding_of(rejection)},
                    {{"block", to_hex(hash.view())}});
    }

    void operator()(const TipMoved& moved) const {
        for (const BlockIndex block : moved.change.connected)
            for (const TransactionIndex payment : self.archive_.body(block).subspan(1))
                self.remember(payment);
        if (!self.is_loading_) self.report_tip();
    }
    void operator()(const PaymentAccepted& accepted) const {
        self.remember(accepted.payment);
        if (accepted.from)
            return self.outbox_.add({{"kind", "held"}, {"payment", id_of(accepted.payment)}});
        const Transaction& payment = self.archive_.transactions()[accepted.payment].transaction;
        self.outbox_.add({{"kind", "paid"}, {"hex", to_hex(encoded(payment))}});
    }
    void operator()(const BlockRefused& refused) const {
        refuse_block(refused.rejection, self.archive_.blocks()[refused.block].hash);
    }
    void operator()(const PaymentRefused& refused) const {
        if (!refused.from || is_harmless(refused.refusal)) return;
        json::object report{{"payment", id_of(refused.payment)}};
        if (const auto* conflict = std::get_if<Conflict>(&refused.refusal))
            report["held"] = id_of(conflict->held);
        self.refuse({.from = {}, .rule = std::string{to_text(refused.refusal)}}, std::move(report));
    }
    void operator()(const DataRefused& refused) const {
        const auto* invalid = std::get_if<Invalid>(&refused.refusal);
        const Face::Arrival* arrival = self.public_.arrival();
        if (refused.is_routine || invalid == nullptr || arrival == nullptr) return;
        if (arrival->bytes.front() == std::to_underlying(MessageKind::payment))
            return self.refuse({.from = {}, .rule = std::string{to_text(refused.refusal)}}, {});
        const auto block = block_from_bytes(arrival->bytes.subspan(1));
        refuse_block(invalid->rejection, block ? block_hash(block->header) : BlockHash{});
    }
    void operator()(const OrderFailed& failed) const { self.pay_error_ = failed.error; }
    void operator()(const auto& /*other*/) const {}
};

OwnLedger::OwnLedger(Parameters parameters, SigningKey key, Random random,
                     std::span<const Bytes> kept, Outbox& outbox)
    : archive_(std::move(parameters), signatures_, {.secret = random.next()}),
      key_(std::move(key)),
      owner_(public_key_hash(key_.public_key())),
      random_(random),
      outbox_(outbox),
      now_(from_unix_seconds(archive_.parameters().genesis.header.time)),
      public_(archive_, key_, Random{random_.next()}, {}, outbox,
              {.noticed = [this](const Notice& notice) { std::visit(Listen{*this}, notice); },
               .stored =
                   [this](BlockIndex block) {
                       if (!is_loading_) stored_.push_back(encoded(archive_.assemble(block)));
                   }}) {
    load(kept);
}

void OwnLedger::load(std::span<const Bytes> kept) {
    for (const Bytes& bytes : kept) {
        const auto block = block_from_bytes(bytes);
        if (!block) continue;
        // Its time was valid once.
        public_.advance(from_unix_seconds(block->header.time));
        public_.handle(BlockSubmitted{.block = Boxed{*block}});
    }
    is_loading_ = false;
    advance(now_);
}

const Participant& OwnLedger::miner() const { return (secret_ ? *secret_ : public_).participant(); }

void OwnLedger::advance(Time now) {
    now_ = now;
    public_.advance(now);
    if (secret_) secret_->advance(now);
    search_.follow(miner(), now);
}

void OwnLedger::search(std::int64_t attempts) {
    search_.follow(miner(), now_);
    for (; attempts > 0; --attempts) {
        const auto block = search_.attempt();
        if (!block) continue;
        found_ = {{block_hash(block->header), block->transactions.front().lock_height},
                  {secret_.has_value()}};
        if (secret_) {
            outbox_.add({{"kind", "block"}, {"hex", to_hex(encoded(*block))}, {"isSecret", true}});
            secret_->handle(BlockSubmitted{.block = Boxed{*block}});
        } else {
            submit(*block);
        }
        search_.follow(miner(), now_);
    }
}

void OwnLedger::submit(const Block& block) {
    outbox_.add({{"kind", "block"}, {"hex", to_hex(encoded(block))}});
    public_.handle(BlockSubmitted{.block = Boxed{block}});
}

Result<void> OwnLedger::pay(const PublicKey& to, Amount amount, Amount fee) {
    pay_error_.reset();
    public_.handle(
        PaymentOrdered{.order = {.to = public_key_hash(to), .amount = amount, .fee = fee}});
    if (pay_error_) return unexpected(error_of(*pay_error_));
    return {};
}

Face& OwnLedger::begin_secret(BlockIndex base) {
    secret_.emplace(archive_, key_, Random{random_.next()},
                    sim::branch_to(base, genesis_index, archive_.blocks()), outbox_,
                    Face::Listener{});
    secret_->advance(now_);
    return *secret_;
}

void OwnLedger::report_tip() {
    json::array pool;
    for (const TransactionIndex payment : public_.participant().mempool().payments())
        pool.emplace_back(to_hex(archive_.transactions()[payment].full_id.view()));
    outbox_.add({{"kind", "tip"},
                 {"block", to_hex(archive_.blocks()[public_.tip()].hash.view())},
                 {"pool", std::move(pool)}});
}

void OwnLedger::report_block_after(std::span<const json::value> locator) {
    const BlockTree& blocks = archive_.blocks();
    BlockIndex shared = genesis_index;
    for (const json::value& hash : locator) {
        const auto block = blocks.find(fixed_in<BlockHash>(hash));
        if (block && blocks.is_ancestor(*block, public_.tip()) &&
            blocks.height_of(*block) > blocks.height_of(shared))
            shared = *block;
    }
    if (shared == public_.tip()) return;
    const BlockIndex lacked = blocks.ancestor(public_.tip(), next(blocks.height_of(shared)));
    outbox_.add({{"kind", "block"}, {"hex", to_hex(encoded(archive_.assemble(lacked)))}});
}

void OwnLedger::remember(TransactionIndex payment) {
    const Transaction& whole = archive_.transactions()[payment].transaction;
    const bool is_ours =
        whole.inputs.front().public_key == key_.public_key() ||
        std::ranges::find(whole.outputs, owner_, &Output::owner) != whole.outputs.end();
    if (is_ours && std::ranges::find(payments_, payment) == payments_.end())
        payments_.push_back(payment);
}

void OwnLedger::refuse(page::Refused refused, json::object report) {
    if (const Face::Arrival* arrival = public_.arrival()) {
        refused.from = arrival->from;
        report["cable"] = arrival->cable;
    }
    report["kind"] = "refused";
    report["rule"] = refused.rule;
    outbox_.add(std::move(report));
    if (refused_.size() == refusals_kept) refused_.pop_back();
    refused_.push_front(std::move(refused));
    ++refusals_;
}

std::uint32_t OwnLedger::confirmations(TransactionIndex payment) const {
    const LocalChain& chain = public_.participant().chain();
    const CoinLookup found = chain.coin(archive_.transactions()[payment].creates.front());
    if (found.state == CoinState::unknown) return 0;
    return chain.height().value - found.coin.height.value + 1;
}

}  // namespace bezant::web
