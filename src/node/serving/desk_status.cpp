// SPDX-License-Identifier: Apache-2.0
#include "node/serving/desk_status.hpp"

#include "node/rpc/json/page_json.hpp"
#include "system/entropy.hpp"

namespace bezant::serving {

namespace {

constexpr std::int64_t challenge_seconds = 120;
constexpr int register_pages_max = 5;

}  // namespace

DeskStatus::DeskStatus(node::RunningNode& node, Answers& answers)
    : node_(node), answers_(answers), secret_(system::random_bytes<Hash256>()) {}

/// A challenge proves its own age, so the node remembers none.
Bytes DeskStatus::challenge_at(std::int64_t time) const {
    Bytes challenge;
    Encoder{challenge}.u64(static_cast<std::uint64_t>(time));
    const Hash256 proof =
        tagged_hasher("bezant/challenge").update(secret_.view()).update(challenge).finish();
    Encoder{challenge}.fields(proof);
    return challenge;
}

bool DeskStatus::is_fresh(ByteView challenge) const {
    const auto time = static_cast<std::int64_t>(Decoder{challenge}.u64("time"));
    const std::int64_t now = unix_seconds(node_.now());
    return time <= now && time >= now - challenge_seconds &&
           std::ranges::equal(challenge, challenge_at(time));
}

/// Returns whether `treasurer_` is that of the node's tip.
bool DeskStatus::read_register() {
    const Parameters& rules = node_.archive().parameters();
    const BlockNode& top = node_.archive().blocks()[node_.participant().chain().tip()];
    const BlockName tip{top.height, top.hash};
    if (read_ && !answers_.is_on_chain(*read_)) {
        entries_.clear();
        next_ = {Height{1}, 0};
        treasurer_.reset();
    }
    read_ = tip;
    for (int pages = 0; next_.height <= tip.height; ++pages) {
        light::Reply reply = answers_.answer(
            {rules.genesis_hash, light::GetPayments{next_, tip, {board_of(rules.genesis_hash)}}});
        auto* const page = std::get_if<light::Payments>(&reply);
        if (page == nullptr || pages == register_pages_max) return false;
        for (light::ProvenPayment& each : page->payments) {
            next_ = {each.height, each.proof.position + 1};
            if (each.proof.position == 0) continue;
            entries_.push_back(chain_payment(std::move(each.transaction), each.height,
                                             each.proof.position, each.header.time));
            treasurer_.reset();
        }
        if (page->is_complete) next_ = {next(tip.height), 0};
    }
    if (!treasurer_)
        treasurer_ =
            Register::of({rules.genesis_hash, rules.genesis.transactions.front(), {}, {}}, entries_)
                .treasurer();
    return true;
}

system::HttpResponse DeskStatus::answer(ByteView body) {
    const Parameters& rules = node_.archive().parameters();
    if (!rules.currency) return {.status = 404, .body = "this network has no treasurer\n"};
    if (body.empty()) {
        const Bytes challenge = challenge_at(unix_seconds(node_.now()));
        return {.content_type = "application/octet-stream",
                .body = {challenge.begin(), challenge.end()}};
    }
    const auto signer = signer_of_challenge(body, rules.genesis_hash);
    const bool is_signed = signer && is_fresh(signer->second);
    if (is_signed && !read_register())
        return {.status = 503, .body = "this node is busy: try again later\n"};
    if (!is_signed || signer->first != treasurer_)
        return {.status = 403, .body = "only the club's treasurer may ask this\n"};
    std::vector<rpc::Condition> conditions;
    for (const node::ConditionReport& each : node_.conditions())
        conditions.push_back({each.name(), is_problem(each.kind), each.advice});
    return {.content_type = "application/json", .body = page_text(conditions)};
}

}  // namespace bezant::serving
