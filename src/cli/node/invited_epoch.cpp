// SPDX-License-Identifier: Apache-2.0
#include "cli/node/invited_epoch.hpp"

#include <spdlog/logger.h>

#include <utility>

#include "core/participant/signing/signed_chain.hpp"
#include "core/rules/signer_files.hpp"
#include "node/driver/signing_files.hpp"
#include "system/files.hpp"

namespace bezant::cli {

namespace {

constexpr std::chrono::milliseconds epoch_look_interval{250};
constexpr std::chrono::seconds epoch_patience{3};
constexpr std::chrono::minutes epoch_warning_interval{10};

/// Whether the node has no consent, and a key that has neither voted nor left an epoch.
bool has_no_commitment(const node::RunningNode& node) {
    const node::SigningFiles files{node.about().data_folder};
    return node.participant().signed_chain()->voter().is_unused() &&
           !system::is_taken(files.path_of(SigningInput::Kind::consent));
}

}  // namespace

InvitedEpoch::InvitedEpoch(boost::asio::io_context& loop, node::RunningNode& node, std::string name,
                           const node::Log& log)
    : timer_(loop),
      node_(node),
      name_(std::move(name)),
      log_(log.of(node::LogCategory::chain)),
      warn_at_(std::chrono::steady_clock::now() + epoch_patience) {
    if (name_.empty() || node.participant().signed_chain() == nullptr) return;
    // An old invitation must overrule nothing that the node has had.
    may_accept_ = node.participant().chain().height() == Height{0} && has_no_commitment(node);
    look();
}

void InvitedEpoch::look() {
    if (node_.participant().signed_chain()->epochs().named(name_) != nullptr) return;
    if (may_accept_) accept_if_forced();
    warn_if_stuck();
    timer_.expires_after(epoch_look_interval);
    timer_.async_wait([this](const auto& cancelled) {
        if (!cancelled) look();
    });
}

void InvitedEpoch::accept_if_forced() {
    may_accept_ = has_no_commitment(node_);
    const auto target = node_.participant().signed_chain()->peers().epochs_up_to(name_);
    if (!may_accept_ || !target) return;
    may_accept_ = false;
    if (!target->is_forced_from(Height{0})) return;
    log_.info("accepting the invitation's epoch {}, which follows a forced handover", name_);
    node_.handle(
        SigningInput{SigningInput::Kind::consent, file_with(Consent{target->handovers()})});
}

void InvitedEpoch::warn_if_stuck() {
    const auto now = std::chrono::steady_clock::now();
    const Height height = node_.participant().chain().height();
    // A chain that grows may be on its way there.
    if (std::exchange(height_, height) != height || now < warn_at_) return;
    warn_at_ = now + epoch_warning_interval;
    // From now on people may rely on the blocks that it has.
    may_accept_ = may_accept_ && height == Height{0};
    log_.warn(
        "this node's chain lacks the epoch {0} of its invitation, so do not rely on what it shows. "
        "Connect a node that has it. If your club has announced a forced handover, 'bezant signers "
        "accept {0}' shows what that would undo. If the club has left that epoch, join with its "
        "new invitation",
        name_);
}

}  // namespace bezant::cli
