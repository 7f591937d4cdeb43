// SPDX-License-Identifier: Apache-2.0
#include "class/phone/phone.hpp"

#include <algorithm>

#include "class/phone/judge.hpp"
#include "core/ledger/codec.hpp"

namespace bezant::web {

namespace {

/// A phone that was locked does not make up for its attempts.
constexpr Duration step_max = seconds(1);
/// The bank may change its mind.
constexpr Duration refusal_shown = seconds(6);
/// No class asks for more, and an old phone can do so many.
constexpr std::uint64_t rate_max = 20'000 * rate_seconds;

}  // namespace

Phone::Phone(const SecretSeed& seed, Random random, KeptClass kept)
    : key_(SigningKey::from_seed(seed)),
      public_key_(key_.public_key()),
      random_(random),
      kept_(std::move(kept)) {}

void Phone::introduce(std::string code, std::string name, bool is_typed) {
    code_ = std::move(code);
    name_ = std::move(name);
    is_typed_ = is_typed;
    denial_.reset();
}

void Phone::receive(std::string_view frame) {
    const json::value items = json_or_null(frame);
    for (const json::value& item : items_of(items))
        if (!denial_) take(item);
}

void Phone::take(const json::value& item) {
    const std::string kind = text_in(item, "kind");
    if (kind == "challenge") return answer_challenge(item);
    if (kind == "denied") return deny(lenient_message<page::Failure>(item));
    if (kind == "student") return take_student(item);
    if (kind == "ledger") return open_ledger(item);
    if (kind == "status") return take_status(item);
    if (kind == "banked") {
        bank_refusal_ = lenient_message<page::Failure>(item);
        banked_at_ = own_clock_;
    }
    if (kind == "seat") {
        seat_ = index_in(item, "seat");
        is_typed_ = false;
        if (ledger_) return;
        students_.clear();
        seats_.clear();
    }
    if (!ledger_) return;
    take_of_cable(kind, item);
    take_of_ledger(kind, item);
}

void Phone::take_of_cable(std::string_view kind, const json::value& item) {
    CHECK(ledger_, "the class has started");
    const CableId cable = index_in(item, "cable");
    const Seat other = index_in(item, "seat");
    if (kind == "bytes") ledger_->face().receive(cable, bytes_in(member_of(item, "hex")));
    if (kind == "plugged") ledger_->face().plug(cable, other, other < seat_);
    if (kind == "unplugged") ledger_->face().unplug(cable);
}

void Phone::take_of_ledger(std::string_view kind, const json::value& item) {
    CHECK(ledger_ && cheats_, "the class has started");
    if (kind == "handed") judge_handed(*ledger_, item);
    if (kind == "verdict") cheats_->note_verdict(item);
    if (kind == "want") ledger_->report_block_after(items_of(member_of(item, "locator")));
    if (kind == "plan") cheats_->take_plan(item, index_in(item, "seat") == seat_);
    if (kind == "dismissed") ledger_->end_secret();
    if (kind != "block") return;
    const auto block = block_from_bytes(bytes_in(member_of(item, "hex")));
    if (!block) return;
    if (is_true_in(item, "isSecret")) return cheats_->take_secret_block(*block);
    ledger_->face().handle(BlockSubmitted{.block = Boxed{*block}});
}

void Phone::answer_challenge(const json::value& item) {
    const std::string id = text_in(item, "class");
    if (id != kept_.id) {
        if (!is_typed_)
            return deny(input_error(phrase("Another class is at this address now"),
                                    phrase("Type its code")));
        cheats_.reset();
        ledger_.reset();
        kept_ = {.id = id};
    }
    const Signature signature = key_.sign(joining_message(text_in(item, "challenge")).view());
    outbox_.add({{"kind", "join"},
                 {"code", code_},
                 {"name", name_},
                 {"isTyped", is_typed_},
                 {"key", to_hex(public_key_.view())},
                 {"signature", to_hex(signature.view())}});
}

void Phone::take_student(const json::value& item) {
    const Seat seat = index_in(item, "seat");
    if (seat > students_.size() || seat >= seats_max) return;
    const auto key = fixed_in<PublicKey>(member_of(item, "key"));
    if (seat == students_.size()) students_.push_back({.name = {}, .key = key});
    if (students_[seat].key != key || (seat == seat_ && key != public_key_))
        return deny(input_error(phrase("The teacher's program has changed the key of a student"),
                                phrase("Your phone does not believe it. Tell the teacher")));
    students_[seat].name = text_in(item, "name");
    students_[seat].is_removed = is_true_in(item, "isRemoved");
    seats_.try_emplace(public_key_hash(key), seat);
}

void Phone::open_ledger(const json::value& item) {
    std::vector<PublicKey> owners;
    for (const page::Classmate& student : students_)
        if (owners.size() < index_in(item, "owners")) owners.push_back(student.key);
    Parameters parameters = class_parameters(kept_.id, index_in(item, "time"), owners);
    if (kept_.genesis.value_or(parameters.genesis_hash) != parameters.genesis_hash)
        return deny(
            input_error(phrase("The teacher's program offers another first block than before"),
                        phrase("Your phone keeps its ledger. Tell the teacher")));
    kept_.genesis = parameters.genesis_hash;
    if (!ledger_) {
        ledger_.emplace(std::move(parameters), key_, Random{random_.next()},
                        std::exchange(kept_.blocks, {}), outbox_);
        cheats_.emplace(*ledger_, outbox_);
    }
    set_clock(index_in(item, "now"));
    ledger_->report_tip();
    if (kept_.is_mining) set_mining(true);
}

void Phone::take_status(const json::value& item) {
    status_ = lenient_message<page::Status>(item);
    outbox_.add({{"kind", "alive"}});
    set_clock(status_->now);
}

/// A time that no class can have counts as 0.
void Phone::set_clock(std::int64_t now_milliseconds) {
    const bool is_possible = now_milliseconds >= 0 && now_milliseconds < UINT32_MAX;
    class_clock_ = milliseconds(is_possible ? now_milliseconds : 0);
    advance({});
}

void Phone::deny(page::Failure why) {
    denial_ = std::move(why);
    lose_connection();
}

void Phone::lose_connection() {
    seat_.reset();
    if (ledger_) ledger_->face().unplug_all();
    outbox_ = {};
}

bool Phone::is_running() const { return seat_ && ledger_ && !(status_ && status_->is_paused); }

std::int64_t Phone::rate() const {
    return status_ && status_->rate <= rate_max ? static_cast<std::int64_t>(status_->rate) : 0;
}

void Phone::advance(Duration passed) {
    passed = std::clamp(passed, Duration{}, step_max);
    own_clock_ = own_clock_ + passed;
    if (!ledger_ || !cheats_) return;
    if (is_running()) class_clock_ = class_clock_ + passed;
    const Time start = from_unix_seconds(ledger_->archive().parameters().genesis.header.time);
    ledger_->advance(start + class_clock_);
    if (is_running()) cheats_->repeat();
    if (!is_running() || !kept_.is_mining || !cheats_->may_mine()) return;
    constexpr std::int64_t each = seconds(rate_seconds).microseconds;
    earned_ += rate() * passed.microseconds;
    ledger_->search(earned_ / each);
    earned_ %= each;
}

void Phone::set_mining(bool is_on) {
    kept_.is_mining = is_on;
    outbox_.add({{"kind", "mines"}, {"isOn", is_on}});
}

KeptClass Phone::take_kept() {
    return {.id = kept_.id,
            .genesis = kept_.genesis,
            .blocks = ledger_ ? ledger_->take_stored() : std::vector<Bytes>{},
            .is_mining = kept_.is_mining};
}

page::PhoneView Phone::view() const {
    const auto refusal = own_clock_ < banked_at_ + refusal_shown ? bank_refusal_ : page::Failure{};
    page::PhoneView view{.key = public_key_,
                         .is_connected = seat_.has_value(),
                         .denial = denial_,
                         .students = students_,
                         .status = status_,
                         .bank_refusal = refusal.what,
                         .bank_refusal_phrases = refusal.phrases.or_empty(),
                         .is_mining = kept_.is_mining};
    if (!ledger_ || !cheats_) return view;
    view.ledger = ledger_->view(seats_);
    view.cheat.emplace(cheats_->last_cheat());
    if (const Face* secret = ledger_->secret_face())
        view.secret_height = ledger_->archive().blocks().height_of(secret->tip());
    return view;
}

}  // namespace bezant::web
