// SPDX-License-Identifier: Apache-2.0
#include "node/driver/signing_files.hpp"

#include <algorithm>

#include "core/participant/signing/signer_notes.hpp"
#include "core/participant/signing/vote_record.hpp"
#include "core/rules/signer_files.hpp"
#include "node/key_file.hpp"
#include "system/files.hpp"
#include "system/private_file.hpp"

namespace bezant::node {

namespace {

bool belongs_to_key(SigningInput::Kind kind) {
    return kind == SigningInput::Kind::record || kind == SigningInput::Kind::notes;
}

/// Returns whether a file is whole. It fails for one that an operator must not lose.
template <class Content>
Result<bool> is_intact(const std::filesystem::path& path, ByteView file) {
    const auto content = content_in<Content>(file);
    if (content || content.error().reason != DecodeReason::bad_version) return content.has_value();
    return unexpected{
        input_error(path.string() + " is of a newer release", "start that release again")};
}

/// Returns the bytes that the participant gets of a file, or nothing if it is damaged.
Result<std::optional<Bytes>> read_intact(const std::filesystem::path& path,
                                         SigningInput::Kind kind) {
    using enum SigningInput::Kind;
    auto bytes = system::read_file(path, signing_file_bytes_max * (kind == record ? 3 : 1));
    if (!bytes) return unexpected{bytes.error()};
    if (kind == record && !is_newer_vote_file(*bytes))
        bytes = record_in_vote_file(*bytes).value_or(Bytes{});
    const auto intact = kind == conflict  ? is_intact<ConflictProof>(path, *bytes)
                        : kind == consent ? is_intact<Consent>(path, *bytes)
                        : kind == notes   ? is_intact<SignerNotes>(path, *bytes)
                                          : is_intact<VoteRecord>(path, *bytes);
    if (!intact) return unexpected{intact.error()};
    return *intact ? std::optional{*std::move(bytes)} : std::nullopt;
}

Result<void> rename_damaged(const std::filesystem::path& from, const std::filesystem::path& to) {
    if (system::rename_file(from, to, system::Existing::replace)) return {};
    return unexpected{environment_error(from.string() + " is damaged, and cannot be renamed",
                                        "check the file's owner and the disk")};
}

}  // namespace

std::filesystem::path SigningFiles::path_of(SigningInput::Kind kind) const {
    if (belongs_to_key(kind))
        return system::resolve_links(key) +=
               kind == SigningInput::Kind::record ? ".votes" : ".notes";
    return folder / (kind == SigningInput::Kind::conflict ? "conflict.bzc" : "consent");
}

/// Prepares the writes of the record, and returns whether the key's files were restored.
///
/// No crash at a start hides a restore or invents one. A false mark stays until the record has the
/// suspension, and a key gets its first mark before its record has a number that needs one.
Result<bool> SigningFiles::open_record(bool is_used) {
    const std::filesystem::path path = path_of(SigningInput::Kind::record);
    const auto number =
        number_in_vote_file(system::read_file(path, 3 * signing_file_bytes_max).value_or(Bytes{}));
    votes.emplace(path, key, std::max((number.value_or(0) | 1U) + 1, KeyMark::first_number));
    KeyMark& own = mark.emplace(system::resolve_links(key));
    auto is_restored = own.is_restored(number, {path, keeps_copy ? folder : "", is_used});
    if (!is_restored || *is_restored) return is_restored;
    if (const auto made = own.make_first(); !made) return unexpected{made.error()};
    return false;
}

/// Writes the record of this start, and returns it. A folder that cannot be written must stop the
/// start, and not the first payment.
Result<Bytes> SigningFiles::renew_record(const PublicKey& signer, const Bytes& stored,
                                         bool is_in_doubt) {
    VoteRecord record = content_in<VoteRecord>(stored).value_or(VoteRecord{signer});
    if (record.key != signer)
        return unexpected{
            input_error(path_of(SigningInput::Kind::record).string() + " is of another key",
                        "put each key beside its own files")};
    if ((stored.empty() || is_in_doubt) && record.suspension == Suspension::none)
        record.suspension = Suspension::no_record;
    const auto is_restored = open_record(!record.seals.empty());
    if (!is_restored) return unexpected{is_restored.error()};
    if (*is_restored) record.note_restore();
    const SigningInput file{SigningInput::Kind::record, file_with(record)};
    if (const auto written = write(file); !written) return unexpected{written.error()};
    std::error_code ignored;
    std::filesystem::remove(former_mark_in(folder), ignored);
    return file.bytes;
}

// A missing record suspends the key by itself. Any other damaged file keeps its name until the
// suspension is on the disk, because it may have been all that stopped the key.
Result<std::vector<SigningInput>> SigningFiles::read(const PublicKey& signer) {
    using enum SigningInput::Kind;
    std::vector<SigningInput> files;
    std::vector<SigningInput::Kind> broken;
    for (const SigningInput::Kind kind : {conflict, notes, record, consent}) {
        if (belongs_to_key(kind) && key.empty()) continue;
        const bool exists = system::is_taken(path_of(kind));
        auto bytes = exists ? read_intact(path_of(kind), kind) : std::optional<Bytes>{};
        if (!bytes) return unexpected{bytes.error()};
        if (exists && !*bytes) broken.push_back(kind);
        if (*bytes || kind == record) files.push_back({kind, std::move(*bytes).value_or(Bytes{})});
    }
    const auto set_aside = [this](SigningInput::Kind kind) {
        return rename_damaged(path_of(kind), damaged.emplace_back(path_of(kind) += ".damaged"));
    };
    if (std::erase(broken, record) > 0)
        if (const auto renamed = set_aside(record); !renamed) return unexpected{renamed.error()};
    if (const auto kept = std::ranges::find(files, record, &SigningInput::kind);
        kept != files.end()) {
        auto renewed = renew_record(signer, kept->bytes, !broken.empty());
        if (!renewed) return unexpected{renewed.error()};
        kept->bytes = *std::move(renewed);
    }
    for (const SigningInput::Kind kind : broken)
        if (const auto renamed = set_aside(kind); !renamed) return unexpected{renamed.error()};
    return files;
}

Result<void> SigningFiles::write(const SigningInput& file) {
    if (file.kind == SigningInput::Kind::record) {
        VoteFile& slots = votes.value();
        if (auto written = slots.write(file.bytes); !written) return written;
        return mark.value().advance(slots.synced_number());
    }
    return system::write_private_file(path_of(file.kind), file.bytes, system::Existing::replace,
                                      belongs_to_key(file.kind) ? key : folder);
}

Result<SecretSeed> load_signing_key(const std::filesystem::path& path) {
    if (path.extension() == ".bzw")
        return unexpected{input_error(path.string() + " names a wallet, and no signer's key",
                                      "name a file such as ada.key")};
    if (system::is_taken(system::resolve_links(path))) return load_or_make_key(path);
    return unexpected{input_error("there is no key " + path.string(),
                                  "check the name; 'bezant signers key FILE' makes a new one")};
}

Result<SecretSeed> load_or_make_signing_key(const std::filesystem::path& path) {
    if (system::is_taken(path) || path.extension() == ".bzw") return load_signing_key(path);
    const SigningFiles files{{}, path};
    if (system::is_taken(files.path_of(SigningInput::Kind::record)))
        return unexpected{
            input_error(path.string() + " is missing, but its record of votes is there",
                        "put the key back, or choose another name")};
    auto seed = load_or_make_key(path);
    if (!seed) return seed;
    if (const auto removed = KeyMark{path}.remove_all(); !removed)
        return unexpected{removed.error()};
    const VoteRecord empty{SigningKey::from_seed(*seed).public_key()};
    // Until a node has run with it, the key may go to a member whose program is older.
    if (auto written =
            system::write_private_file(files.path_of(SigningInput::Kind::record), file_with(empty),
                                       system::Existing::replace, path);
        !written)
        return unexpected{written.error()};
    return seed;
}

}  // namespace bezant::node
