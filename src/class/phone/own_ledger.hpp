// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "class/phone/face.hpp"
#include "class/phone/search.hpp"
#include "core/base/error.hpp"
#include "core/base/result.hpp"

namespace bezant::web {

/// What a phone has once its class has started: its copy of the ledger, its search for nonces, and
/// what it has refused. It also reports to the wall what it has taken and refused.
class OwnLedger {
public:
    /// `kept` are the blocks of an earlier visit, parents first. They are checked again. The
    /// outbox must outlive this object.
    OwnLedger(Parameters parameters, SigningKey key, Random random, std::span<const Bytes> kept,
              Outbox& outbox);

    [[nodiscard]] Archive& archive() { return archive_; }
    [[nodiscard]] const Archive& archive() const { return archive_; }
    [[nodiscard]] const SigningKey& key() const { return key_; }
    [[nodiscard]] Face& face() { return public_; }
    [[nodiscard]] const Face& face() const { return public_; }
    /// Null unless the phone mines with a team.
    [[nodiscard]] Face* secret_face() { return secret_ ? &*secret_ : nullptr; }
    [[nodiscard]] const Face* secret_face() const { return secret_ ? &*secret_ : nullptr; }
    [[nodiscard]] Time now() const { return now_; }

    void advance(Time now);
    /// Tries this many nonces, in secret if the phone has a secret face.
    void search(std::int64_t attempts);
    [[nodiscard]] Result<void> pay(const PublicKey& to, Amount amount, Amount fee);
    /// Gives the public face a payment that was made outside the wallet.
    void submit(TransactionIndex payment) { public_.handle(PaymentSubmitted{.payment = payment}); }
    /// Gives the public face a block that it may not have.
    void submit(const Block& block);

    /// Makes a secret face that has the public chain up to this block.
    Face& begin_secret(BlockIndex base);
    void end_secret() { secret_.reset(); }

    /// Tells the wall the tip and the pool.
    void report_tip();
    /// Tells the wall the block of the best chain that follows the highest of these.
    void report_block_after(std::span<const json::value> locator);
    /// The blocks that the phone should keep, since the last call.
    [[nodiscard]] std::vector<Bytes> take_stored() { return std::exchange(stored_, {}); }

    /// The payments from and to this phone that it has held or seen in a block, oldest first.
    [[nodiscard]] const std::vector<TransactionIndex>& payments() const { return payments_; }
    [[nodiscard]] std::uint32_t confirmations(TransactionIndex payment) const;
    /// `seats` are by the owners of coins.
    [[nodiscard]] page::Ledger view(const std::map<PublicKeyHash, Seat>& seats) const;

    /// Lists a refusal, and sends the report to the wall.
    void refuse(page::Refused refused, json::object report);

private:
    struct Listen;

    void load(std::span<const Bytes> kept);
    void remember(TransactionIndex payment);
    [[nodiscard]] const Participant& miner() const;

    DirectVerifier signatures_;
    Archive archive_;
    SigningKey key_;
    PublicKeyHash owner_;
    Random random_;
    Outbox& outbox_;
    Time now_;
    bool is_loading_ = true;
    std::vector<Bytes> stored_;
    std::vector<TransactionIndex> payments_;
    std::deque<page::Refused> refused_;  ///< the newest first
    std::uint64_t refusals_ = 0;
    std::optional<page::FoundBlock> found_;  ///< the last block that the search has found
    std::optional<PayError> pay_error_;
    Search search_;
    Face public_;
    std::optional<Face> secret_;
};

}  // namespace bezant::web
