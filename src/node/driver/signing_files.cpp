// SPDX-License-Identifier: Apache-2.0
#include "node/driver/signing_files.hpp"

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

bool is_intact(const SigningInput& file, const PublicKey& signer) {
    if (file.kind == SigningInput::Kind::conflict)
        return content_in<ConflictProof>(file.bytes).has_value();
    if (file.kind == SigningInput::Kind::consent)
        return content_in<Consent>(file.bytes).has_value();
    if (file.kind == SigningInput::Kind::notes)
        return content_in<SignerNotes>(file.bytes).has_value();
    const auto record = content_in<VoteRecord>(file.bytes);
    return record && record->key == signer;
}

}  // namespace

std::filesystem::path SigningFiles::path_of(SigningInput::Kind kind) const {
    if (belongs_to_key(kind))
        return system::resolve_links(key) +=
               kind == SigningInput::Kind::record ? ".votes" : ".notes";
    return folder / (kind == SigningInput::Kind::conflict ? "conflict.bzc" : "consent");
}

Result<std::vector<SigningInput>> SigningFiles::read(const PublicKey& signer) {
    using enum SigningInput::Kind;
    std::vector<SigningInput> files;
    for (const SigningInput::Kind kind : {conflict, notes, record, consent}) {
        if (belongs_to_key(kind) && key.empty()) continue;
        const std::filesystem::path path = path_of(kind);
        if (system::is_taken(path)) {
            auto bytes = system::read_file(path, signing_file_bytes_max * (kind == record ? 3 : 1));
            if (!bytes) return unexpected{bytes.error()};
            if (kind == record) bytes = record_in_vote_file(*bytes).value_or(Bytes{});
            files.push_back({kind, *std::move(bytes)});
            if (!is_intact(files.back(), signer))
                return unexpected{input_error(
                    path.string() + " is damaged, or of another key",
                    "move it away; 'bezant signers show' then says what else is needed")};
        } else if (kind == record) {
            files.push_back({kind, file_with(VoteRecord{signer, Suspension::no_record})});
        }
        // A folder that cannot be written must stop the start, and not the first payment.
        if (const auto written = kind == record ? write(files.back()) : Result<void>{}; !written)
            return unexpected{written.error()};
    }
    return files;
}

Result<void> SigningFiles::write(const SigningInput& file) {
    if (file.kind == SigningInput::Kind::record)
        return (votes ? *votes : votes.emplace(path_of(file.kind), key)).write(file.bytes);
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
