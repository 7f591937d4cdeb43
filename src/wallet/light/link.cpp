// SPDX-License-Identifier: Apache-2.0
// Reads and writes links: a server's URL with `#name=value&...`. An *invitation* names a network by
// *fingerprints* (first bytes of hashes). Other links add a payment request, a voucher or a card.
#include "wallet/light/link.hpp"

#include <algorithm>
#include <charconv>
#include <set>
#include <utility>

#include "core/base/hex.hpp"
#include "core/base/text_encoding.hpp"
#include "core/ledger/address.hpp"
#include "core/ledger/parameters_codec.hpp"
#include "wallet/books/user_wallet.hpp"
#include "wallet/light/problem.hpp"

namespace bezant::light {

namespace {

/// The lengths of the fingerprints. An epoch's name is as long as a checkpoint's.
constexpr std::size_t network_bytes = 8;
constexpr std::size_t checkpoint_bytes = 16;
/// The room for further servers in an invitation, and in a link that has other long fields.
constexpr std::size_t server_list_bytes_max = 240;
constexpr std::size_t short_server_list_bytes_max = 72;

bool is_plain(char character) {
    return (character >= 'a' && character <= 'z') || (character >= 'A' && character <= 'Z') ||
           (character >= '0' && character <= '9') || character == '-' || character == '_';
}

// A full stop is encoded, too: at the end of a link, chat programs would leave it out.
std::string percent_encoded(std::string_view text) {
    std::string written;
    for (const char& character : text) {
        written += is_plain(character) ? character : '%';
        if (!is_plain(character)) written += to_hex(as_bytes({&character, 1}));
    }
    return written;
}

std::optional<std::string> percent_decoded(std::string_view text) {
    std::string read;
    for (std::size_t i = 0; i < text.size(); ++i) {
        if (text[i] != '%') {
            read += text[i];
            continue;
        }
        const auto byte = from_hex(text.substr(i + 1, 2));
        if (!byte || byte->size() != 1) return std::nullopt;
        read += static_cast<char>(byte->front());
        i += 2;
    }
    return read;
}

std::optional<Fingerprint> fingerprint_in(std::string_view text, std::size_t bytes) {
    const auto read = from_hex(text);
    return read && read->size() == bytes ? std::optional{to_hex(*read)} : std::nullopt;
}

std::optional<Link::Block> block_in(std::string_view text) {
    const std::size_t dot = std::min(text.find('.'), text.size());
    Height height;
    const auto number = std::from_chars(text.data(), text.data() + dot, height.value);
    if (number.ec != std::errc{} || number.ptr != text.data() + dot || dot == text.size())
        return std::nullopt;
    const auto checkpoint = fingerprint_in(text.substr(dot + 1), checkpoint_bytes);
    return checkpoint ? std::optional{Link::Block{height, *checkpoint}} : std::nullopt;
}

// A card is a paper wallet. Its secret is locked with a PIN, or bare if release 0.4.0 printed it.
// Both forms share the field `card`, so that the web wallet of 0.4.0 refuses a locked card. It
// would skip a new field, and show the phone's old wallet in place of the card's.
std::optional<Link::Card> card_in(std::string_view text) {
    if (const auto locked = fixed_from_hex<keys::LockedCard>(text)) return *locked;
    if (const auto secret = fixed_from_hex<keys::CardSecret>(text)) return *secret;
    return std::nullopt;
}

/// Normalises a URL: `http` by default, scheme and host in lower case, no query, no final slash.
/// The limit on its length leaves 8 bytes for "https://".
Result<std::string> server_in(std::string_view url) {
    if (url.empty()) return std::string{};
    const std::size_t scheme_end = url.find("://");
    const bool has_scheme = scheme_end != std::string_view::npos;
    std::string scheme{has_scheme ? url.substr(0, scheme_end) : "http"};
    std::string rest{has_scheme ? url.substr(scheme_end + 3) : url};
    rest.erase(std::min(rest.find('?'), rest.size()));
    rest.erase(rest.find_last_not_of('/') + 1);
    const auto lower = [](char each) {
        return each >= 'A' && each <= 'Z' ? char(each + 'a' - 'A') : each;
    };
    std::ranges::transform(scheme, scheme.begin(), lower);
    std::transform(rest.begin(), std::ranges::find(rest, '/'), rest.begin(), lower);
    const auto is_allowed = [](char each) {
        return is_plain(each) || std::string_view{".:/[]%~"}.contains(each);
    };
    if ((scheme != "http" && scheme != "https") || rest.empty() || rest.front() == '/' ||
        rest.size() + 8 > url_bytes_max || !std::ranges::all_of(rest, is_allowed)) {
        return unexpected{
            input_error(phrase("this is not the URL of a server of wallets"),
                        phrase("give an invitation, or a URL such as http://ada:7434"))};
    }
    return scheme + "://" + rest;
}

/// Reads a list of URLs. It skips invalid ones, because later versions may know other schemes.
std::vector<std::string> servers_in(std::string_view list) {
    std::vector<std::string> urls;
    for (std::size_t at = 0; at < list.size() && urls.size() + 1 < servers_max;) {
        const std::string_view item = list.substr(at, list.find(',', at) - at);
        at += item.size() + 1;
        if (auto url = server_in(item); url && !url->empty()) urls.push_back(*std::move(url));
    }
    return urls;
}

/// Leaves out the default scheme, and encodes no more than it must, to keep a QR code small.
std::string list_of(const std::vector<std::string>& urls) {
    constexpr std::string_view plain = "http://";
    std::string list;
    for (std::string_view url : urls) {
        if (url.starts_with(plain) && !url.substr(plain.size()).contains("://"))
            url.remove_prefix(plain.size());
        if (!list.empty()) list += ',';
        for (const char each : url) list += each == '%' ? "%25" : std::string{each};
    }
    return list;
}

Link cut_to(Link link, std::size_t list_bytes) {
    while (list_of(link.further_servers).size() > list_bytes) link.further_servers.pop_back();
    return link;
}

/// Stores a field's value in `link`, and returns whether it is valid. An unknown field is skipped.
bool read_field(Link& link, std::string_view name, std::string_view text) {
    const auto value = percent_decoded(text);
    if (!value) return false;
    if (name == "network") {
        link.network = fingerprint_in(*value, network_bytes).value_or("");
        return !link.network.empty();
    }
    if (name == "epoch")
        return !(link.epoch = fingerprint_in(*value, checkpoint_bytes).value_or("")).empty();
    if (name == "block") return (link.block = block_in(*value)).has_value();
    if (name == "amount")
        return (link.amount = amount_from_text(*value)).value_or(Amount{}) > Amount{};
    if (name == "to")
        return !(link.address = *value).empty() && std::ranges::all_of(*value, is_plain);
    for (const Link::Kind kind : {Link::Kind::once, Link::Kind::standing, Link::Kind::card})
        if (name == "kind" && *value == to_text(kind)) link.kind = kind;
    if (name == "servers") link.further_servers = servers_in(*value);
    if (name == "name") return check_note(link.name = *value).has_value();
    if (name == "voucher") return (link.voucher = voucher_from_text(*value)).has_value();
    if (name == "card") return (link.card = card_in(*value)).has_value();
    if (name == "note") return check_note(link.note = *value).has_value();
    return true;
}

}  // namespace

Fingerprint fingerprint_of(const BlockHash& genesis) {
    return to_hex(genesis.view().first(network_bytes));
}

Link invitation_to(std::string server, const BlockHash& genesis, const Checkpoint& checkpoint) {
    const Hash256 hash = tagged_hasher("bezant/checkpoint")
                             .update(genesis.view())
                             .update(encoded(checkpoint))
                             .finish();
    return {.server = std::move(server),
            .network = fingerprint_of(genesis),
            .block = Link::Block{checkpoint.height(), to_hex(hash.view().first(checkpoint_bytes))}};
}

Link invitation_to(std::string server, const BlockHash& genesis, const Epochs& epochs) {
    return {.server = std::move(server),
            .network = fingerprint_of(genesis),
            .epoch = epochs.handovers().empty() ? "" : epoch_name(epochs.current().id)};
}

bool is_server_url(std::string_view url) {
    return !url.empty() && server_in(url).value_or("") == url;
}

bool is_loopback_url(std::string_view url) { return reach_of_url(url) == UrlReach::machine; }

Link with_servers(Link invitation, std::span<const std::string> urls) {
    std::vector<std::string>& named = invitation.further_servers;
    for (const std::string& url : urls) {
        if (is_server_url(url) && url != invitation.server && std::ranges::count(named, url) == 0 &&
            (!is_loopback_url(url) || is_loopback_url(invitation.server)) &&
            named.size() + 1 < servers_max)
            named.push_back(url);
    }
    return cut_to(std::move(invitation), server_list_bytes_max);
}

Link with_few_servers(Link invitation) {
    return cut_to(std::move(invitation), short_server_list_bytes_max);
}

Link link_to(const RequestReport& report, Link invitation, std::string_view address_prefix) {
    invitation.address = address_of(report.address(), address_prefix);
    if (report.request.amount > Amount{}) invitation.amount = report.request.amount;
    std::string note = report.note;
    if (!report.member.empty())
        note = title_of_dues(report) + (report.run.empty() ? "" : ", ") + report.run;
    // The note is a label, which a node's owner may have changed to a text that no link allows.
    if (check_note(note)) invitation.note = std::move(note);
    invitation.kind = report.request.is_standing ? Link::Kind::standing : Link::Kind::once;
    return with_few_servers(std::move(invitation));
}

std::string_view to_text(Link::Kind kind) {
    constexpr std::array names{"", "once", "standing", "card"};
    return names.at(static_cast<std::size_t>(kind));
}

std::string to_text(const Link& link) {
    std::string fields;
    const auto add = [&](std::string_view name, const std::string& value) {
        if (!value.empty())
            fields.append(fields.empty() ? "#" : "&").append(name).append("=").append(value);
    };
    add("network", link.network);
    if (link.block)
        add("block", std::to_string(link.block->height.value) + "." + link.block->checkpoint);
    add("epoch", link.epoch);
    add("servers", list_of(link.further_servers));
    add("kind", std::string{to_text(link.kind)});
    add("to", link.address);
    if (link.amount) add("amount", to_text(*link.amount));
    add("note", percent_encoded(link.note));
    if (!link.voucher) add("name", percent_encoded(link.name));
    if (link.voucher) add("voucher", to_text(*link.voucher));
    if (link.card)
        add("card", std::visit([](const auto& card) { return to_hex(card.view()); }, *link.card));
    return link.server.empty() ? fields : link.server + "/" + fields;
}

Result<Link> link_from_text(std::string_view text) {
    constexpr std::string_view spaces = " \t\r\n";
    text.remove_prefix(std::min(text.find_first_not_of(spaces), text.size()));
    text = text.substr(0, text.find_last_not_of(spaces) + 1);
    const std::size_t mark = std::min(text.find('#'), text.size());
    auto server = server_in(text.substr(0, mark));
    if (!server) return unexpected{server.error()};
    Link link{.server = *std::move(server)};
    std::set<std::string_view> names;
    for (std::size_t at = mark + 1; at < text.size();) {
        const std::string_view field = text.substr(at, text.find('&', at) - at);
        at += field.size() + 1;
        const std::size_t equals = std::min(field.find('='), field.size());
        const std::string_view name = field.substr(0, equals);
        if (!names.insert(name).second ||
            !read_field(link, name, field.substr(std::min(equals + 1, field.size())))) {
            return unexpected{input_error(phrase("the link is damaged at '{part}'",
                                                 {{"part", percent_encoded(name.substr(0, 20))}}),
                                          phrase("ask for it again, and copy all of it"))};
        }
    }
    return link;
}

Result<void> check_note(std::string_view note) {
    if (!is_one_line(note))
        return unexpected{input_error(phrase("the note is not one line of text"),
                                      phrase("leave out control characters"))};
    if (note.size() <= note_bytes_max) return {};
    return unexpected{input_error(
        phrase("the note is too long"),
        plural_phrase("it may have {count} byte", "it may have {count} bytes", note_bytes_max))};
}

// The genesis hash is not known yet. The 1 is a dummy, because servers of 0.4.0 may refuse zeros.
Bytes network_request(const Link& link) {
    return encoded(Request{
        .genesis = {{1}},
        .question = GetNetwork{link.block ? std::optional{link.block->height} : std::nullopt}});
}

Result<Network> network_in_reply(const Link& link, ByteView reply) {
    const auto failure = [&](ProblemKind kind) {
        return unexpected{environment_error(problem_of(kind, link.server).phrase)};
    };
    auto read = reply_from_bytes(reply);
    if (!read) return failure(ProblemKind::malformed);
    if (const auto* refusal = std::get_if<Refusal>(&*read)) {
        return failure(refusal->why == Refusal::Why::not_on_chain ? ProblemKind::lacks_checkpoint
                                                                  : problem_with(*refusal));
    }
    auto* network = std::get_if<Network>(&*read);
    if (network == nullptr) return failure(ProblemKind::malformed);
    const BlockHash& genesis = network->parameters.genesis_hash;
    if (!link.network.empty() && link.network != fingerprint_of(genesis))
        return failure(ProblemKind::other_network);
    if (!commits_to_rules(network->parameters)) return failure(ProblemKind::other_rules);
    network->invited_epoch = link.epoch;
    network->server = link.server;
    if (network->checkpoint.height() == Height{0} || network->parameters.is_signed())
        network->checkpoint = Checkpoint::of_genesis(network->parameters);
    if (link.block && link.block != invitation_to({}, genesis, network->checkpoint).block)
        return failure(ProblemKind::lacks_checkpoint);
    return std::move(*network);
}

}  // namespace bezant::light
