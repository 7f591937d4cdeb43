// SPDX-License-Identifier: Apache-2.0
#include "cli/node/club_page.hpp"

#include <fmt/format.h>
#include <spdlog/logger.h>

#include <algorithm>
#include <sstream>
#include <tuple>

#include "core/base/hex.hpp"
#include "system/files.hpp"
#include "system/private_file.hpp"
#include "wallet/light/link.hpp"

namespace bezant::cli {

namespace {

/// Returns the lists of signers, the first epoch's first.
std::vector<Signers> lists_of(const Epochs& epochs) {
    std::vector<Signers> lists{epochs.at(Height{1}).signers};
    for (const Certificate& handover : epochs.handovers()) lists.push_back(handover.decision.next);
    return lists;
}

/// Returns the index of the first list that has a key, or the number of lists.
std::size_t first_list_of(const PublicKey& key, const std::vector<Signers>& lists) {
    return static_cast<std::size_t>(
        std::ranges::find_if(
            lists, [&](const Signers& each) { return position_in(each, key).has_value(); }) -
        lists.begin());
}

/// Whether the node knows enough to say that a machine is not the club's.
bool knows_club(const SignedChain& chain) {
    return !chain.lacks_blocks() &&
           (chain.voter().signs_alone() || !chain.links().own_links().empty());
}

}  // namespace

ClubPage::ClubPage(const SignedChain& chain, PageWish wish, const std::filesystem::path& folder,
                   spdlog::logger& log)
    : chain_(chain), wish_(std::move(wish)), file_(folder / "wallets.page"), log_(log) {
    const Bytes stored = system::read_file(file_, 3 * light::url_bytes_max).value_or(Bytes{});
    std::istringstream lines{std::string{stored.begin(), stored.end()}};
    std::string wished;
    std::string key;
    Owner owner;
    std::getline(lines, wished) >> key >> std::hex >> owner.machine >> owner.url;
    owner.key = fixed_from_hex<PublicKey>(key).value_or(PublicKey{});
    if (wished == wish_.url && light::is_server_url(owner.url)) owner_ = std::move(owner);
}

/// Returns the club's server that has the page now, or null. Any machine of the club can sign any
/// URL, and whoever serves the page gets the keys of new wallets. So the page passes to another key
/// or URL only if that server has answered this node. A public name may pass to another machine,
/// but two homes may have the same private address. A page that the operator has named stays.
const MemberServer* ClubPage::server_of_page(const Servers& club) const {
    const MemberServer* with_name = nullptr;
    const MemberServer* moved = nullptr;
    for (const MemberServer& server : club) {
        const std::string& url = server.notice.url;
        const bool has_key = owner_ && server.notice.key == owner_->key;
        if (has_key && url == owner_->url) return &server;
        if (!server.is_own && !server.has_answered_here()) continue;
        const bool has_url = url == wish_.url || (owner_ && url == owner_->url);
        if (has_url && with_name == nullptr &&
            (!owner_ || has_key || reach_of_url(url) == UrlReach::internet))
            with_name = &server;
        if (has_key && !(wish_.is_named && owner_->url == wish_.url)) moved = &server;
    }
    return with_name != nullptr ? with_name : moved;
}

/// Whether the page's machine is no longer the club's, or has said that it serves no wallets. No
/// server of the club has the page.
bool ClubPage::has_page_left(const Servers& club, const MemberServer* own) const {
    if (!knows_club(chain_)) return false;
    const Signers& signers = chain_.certified().signers();
    const Roster& roster = chain_.machines().known().roster;
    if (owner_) {
        const auto is_withdrawn = [&](const ServerNotice& each) {
            return each.key == owner_->key && each.url.empty();
        };
        return (!position_in(signers, owner_->key) && !roster.admits(owner_->machine)) ||
               std::ranges::any_of(chain_.presence().servers(), is_withdrawn);
    }
    const std::vector<Signers> lists = lists_of(chain_.epochs());
    if (wish_.url.empty()) {
        return own != nullptr && !own->is_signers && !roster.admits(own->machine) &&
               (first_list_of(own->notice.key, lists) < lists.size() ||
                roster.entries.contains(own->machine));
    }
    // The node has never seen who serves its invitation's page. That may be a removed signer.
    const auto has_removed = [&](const Signers& list) {
        return std::ranges::any_of(
            list, [&](const PublicKey& key) { return !position_in(signers, key); });
    };
    const auto names_page = [&](const ServerNotice& each) {
        return each.url == wish_.url &&
               (position_in(signers, each.key) || first_list_of(each.key, lists) == lists.size());
    };
    return !wish_.is_named && std::ranges::any_of(lists, has_removed) &&
           std::cmp_equal(std::ranges::count_if(club, &MemberServer::is_signers), signers.size()) &&
           std::ranges::none_of(chain_.presence().servers(), names_page);
}

const MemberServer* ClubPage::successor_in(const Servers& club) const {
    const std::vector<Signers> lists = lists_of(chain_.epochs());
    const auto best = std::ranges::min_element(club, {}, [&](const MemberServer& each) {
        const std::string& url = each.notice.url;
        return std::tuple{each.state, !has_tls(url), -static_cast<int>(reach_of_url(url)),
                          first_list_of(each.notice.key, lists), each.notice.key};
    });
    return best == club.end() ? nullptr : &*best;
}

void ClubPage::follow(const MemberServer& server) {
    const Owner owner{server.notice.key, server.machine, server.notice.url};
    if (owner_ == owner) return;
    if (owner.url != (owner_ ? owner_->url : wish_.url)) {
        log_.warn(
            "the club's page is now {}. A browser keeps a wallet for one address, so tell the "
            "members, and print the codes again",
            owner.url);
    }
    owner_ = owner;
    const std::string text = fmt::format("{}\n{}\n{:016x}\n{}\n", wish_.url,
                                         to_hex(owner.key.view()), owner.machine, owner.url);
    if (const auto written = system::write_private_file(file_, as_bytes(text)); !written)
        log_.warn(written.error().what);
}

void ClubPage::choose(ServerTrials& trials) {
    const Servers all = chain_.servers().judged();
    const auto found = std::ranges::find_if(all, &MemberServer::is_own);
    const MemberServer* const own = found == all.end() ? nullptr : &*found;
    Servers club = all;
    std::erase_if(club, [this](const MemberServer& each) {
        return !light::is_server_url(each.notice.url) ||
               (!each.is_signers && !chain_.machines().has(each.machine));
    });
    const MemberServer* next = server_of_page(club);
    if (next == nullptr && has_page_left(club, own)) next = successor_in(club);
    if (next != nullptr) follow(*next);

    trials.page = owner_ ? owner_->url : wish_.url;
    trials.page_machine = owner_ ? std::optional{owner_->machine} : std::nullopt;
    // An invitation without TLS does not keep a public machine from inviting members to itself.
    const bool prefers_own =
        own != nullptr && !wish_.is_named && has_tls(own->notice.url) && !has_tls(trials.page);
    if (!trials.page.empty() && !prefers_own) return;
    if (const MemberServer* const server = own != nullptr ? own : successor_in(club)) {
        trials.page = server->notice.url;
        trials.page_machine = server->machine;
    }
}

}  // namespace bezant::cli
