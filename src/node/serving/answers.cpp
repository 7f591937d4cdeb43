// SPDX-License-Identifier: Apache-2.0
#include "node/serving/answers.hpp"

#include <algorithm>

#include "core/ledger/list_codec.hpp"
#include "node/rpc/fee_estimate.hpp"
#include "node/serving/limits.hpp"
#include "wallet/light/link.hpp"

namespace bezant::serving {

namespace {

using Why = light::Refusal::Why;

/// If the mempool holds more than a block, an estimate sorts it, and is kept for so long.
constexpr Duration estimate_age_max = seconds(5);

light::Reply verdict_for(const Refusal& refusal) {
    if (std::holds_alternative<AlreadyHeld>(refusal) ||
        std::holds_alternative<AlreadyConfirmed>(refusal))
        return light::Accepted{};
    return light::Refusal{Why::payment, std::string{to_text(refusal)}};
}

}  // namespace

Answers::Answers(node::RunningNode& node, PoolIndex& pool_index)
    : node_(node),
      participant_(node.participant()),
      archive_(node.archive()),
      pool_index_(pool_index) {}

light::Reply Answers::answer(const light::Request& request) {
    if (const auto* question = std::get_if<light::GetNetwork>(&request.question))
        return reply_to(*question);
    if (request.genesis != archive_.parameters().genesis_hash)
        return light::Refusal{Why::other_network};
    // Asking for the index brings the store, and the index with it, up to the tip.
    if (is_catching_up() || !node_.index()->is_complete()) return light::Refusal{Why::not_ready};
    return std::visit([this](const auto& question) { return this->reply_to(question); },
                      request.question);
}

light::Reply Answers::with_blocks(const light::GetStatus& question, light::Status status) {
    if (question.scanned.empty() || !status.signing || status.signing->handovers ||
        status.shared > 0)
        return status;
    const std::uint32_t count = status.tip.height.value - question.locator.front().height.value;
    if (count == 0 || count > recent_blocks_max) return status;
    light::Reply news =
        light::News{std::get<light::Payments>(reply_to(implied_payments(question, status.tip))),
                    std::get<light::Headers>(reply_to(implied_headers(question))), status};
    if (encoded(news).size() > light::reply_bytes_max) return status;
    return news;
}

bool Answers::is_on_chain(const light::BlockName& block) const {
    const LocalChain& chain = participant_.chain();
    return block.height <= chain.height() &&
           archive_.blocks()[chain.block_at(block.height)].hash == block.hash;
}

light::Checkpoint Answers::checkpoint_at(Height height) const {
    const BlockTree& blocks = archive_.blocks();
    const BlockIndex last = participant_.chain().block_at(height);
    return {.hash = blocks[last].hash,
            .work = blocks[last].work,
            .recent = {last, blocks, archive_.context_of(last).realtime, archive_.parameters()}};
}

light::Checkpoint Answers::recent_checkpoint() const {
    const std::uint32_t top = participant_.chain().height().value;
    return checkpoint_at(Height{top - std::min(top, light::checkpoint_depth)});
}

light::Link Answers::invitation(std::string server) const {
    const BlockHash& genesis = archive_.parameters().genesis_hash;
    if (const SignedChain* const chain = participant_.signed_chain())
        return light::invitation_to(std::move(server), genesis, chain->epochs());
    return light::invitation_to(std::move(server), genesis, recent_checkpoint());
}

std::vector<std::string> Answers::answering_servers() const {
    const SignedChain* const chain = participant_.signed_chain();
    if (chain == nullptr) return {};
    std::vector<std::string> urls;
    for (const MemberServer& server : chain->servers().judged())
        if (!server.is_own && server.is_usable && server.has_answered_here())
            urls.push_back(server.notice.url);
    return urls;
}

light::Reply Answers::reply_to(const light::GetServers& /*question*/) const {
    light::Servers reply;
    if (const SignedChain* const chain = participant_.signed_chain())
        reply.notices = chain->presence().servers();
    if (reply.notices.size() > light::notices_max) reply.notices.resize(light::notices_max);
    return reply;
}

// A wallet may know that this node is from a backup, or that the signers have forked.
light::Status::Signing Answers::reply_to(const light::GetStatus::Shown& shown) {
    if (!std::ranges::all_of(shown.certificates, [this](const Certificate& each) {
            return is_on_chain(each.decision.block);
        })) {
        SigningInput input{SigningInput::Kind::evidence};
        Encoder out{input.bytes};
        write_list(out, shown.certificates);
        node_.handle(input);
    }
    const SignedChain& chain = *participant_.signed_chain();
    light::Status::Signing reply{.evidence = chain.consensus().evidence(shown.certificates)};
    if (shown.epoch != chain.epochs().current().id) reply.handovers = chain.epochs().handovers();
    if (chain.awaits_signers(node_.now())) reply.awaited = chain.awaited();
    reply.is_disputed = chain.disputes().has_second_chain();
    return reply;
}

light::Reply Answers::reply_to(const light::GetNetwork& question) const {
    if (!question.checkpoint) return light::Network{archive_.parameters(), recent_checkpoint()};
    if (*question.checkpoint > participant_.chain().height())
        return light::Refusal{is_catching_up() ? Why::not_ready : Why::not_on_chain};
    return light::Network{archive_.parameters(), checkpoint_at(*question.checkpoint)};
}

light::Reply Answers::reply_to(const light::GetStatus& question) {
    const bool is_signed = question.shown && archive_.parameters().is_signed();
    auto signing = is_signed ? std::optional{reply_to(*question.shown)} : std::nullopt;
    const auto shared = std::ranges::find_if(
        question.locator, [this](const light::BlockName& block) { return is_on_chain(block); });
    if (shared == question.locator.end()) return light::Refusal{Why::not_on_chain};
    const BlockNode& tip = archive_.blocks()[participant_.chain().tip()];
    light::Status status{.tip = {tip.height, tip.hash},
                         .work = tip.work,
                         .shared = static_cast<std::uint8_t>(shared - question.locator.begin()),
                         .fee_rate = fee_rate(),
                         .waiting = {},
                         .signing = std::move(signing)};
    for (const TransactionIndex payment : pool_index_.find(question.owners))
        status.waiting.push_back(archive_.transactions()[payment].transaction);
    return status;
}

std::uint64_t Answers::fee_rate() {
    const BlockIndex tip = participant_.chain().tip();
    const Time now = node_.now();
    const bool is_fresh = estimate_ && estimate_->tip == tip && estimate_->at <= now &&
                          now - estimate_->at < estimate_age_max;
    if (participant_.mempool().bytes() <= archive_.parameters().block_bytes_max)
        return rpc::fee_rate_within(node_, 1).value();
    if (!is_fresh) estimate_ = {tip, now, rpc::fee_rate_within(node_, 1).value()};
    return std::max(estimate_.value().rate, rpc::least_fee_rate(node_));
}

light::Reply Answers::reply_to(const light::GetHeaders& question) const {
    if (!is_on_chain(question.after)) return light::Refusal{Why::not_on_chain};
    const LocalChain& chain = participant_.chain();
    const std::uint32_t after = question.after.height.value;
    const std::uint32_t count = std::min(question.count, chain.height().value - after);
    light::Headers reply;
    reply.headers.reserve(count);
    for (std::uint32_t i = 1; i <= count; ++i)
        reply.headers.push_back(archive_.blocks()[chain.block_at(Height{after + i})].header);
    reply.certificate = archive_.certificate(chain.block_at(Height{after + count}));
    return reply;
}

light::Reply Answers::reply_to(const light::GetPayments& question) {
    if (!is_on_chain(question.last)) return light::Refusal{Why::not_on_chain};
    return prover_.find(question, *node_.index(), archive_);
}

// The participant gets only a payment that its mempool would take. It would keep an orphan, and
// remember and log any other.
light::Reply Answers::reply_to(const light::Submit& question) {
    const TransactionId id = transaction_id(question.payment);
    const Mempool& pool = participant_.mempool();
    if (pool.find(id) || node_.index()->reader().find(id)) return light::Accepted{};
    const TransactionIndex payment = node_.add_transaction(question.payment);
    if (const auto fee = pool.consider(payment, participant_.chain().tip()); !fee)
        return verdict_for(fee.error());
    node_.handle(PaymentSubmitted{payment});
    return pool.find(id) ? light::Reply{light::Accepted{}} : verdict_for(PoolFull{});
}

}  // namespace bezant::serving
