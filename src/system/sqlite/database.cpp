// SPDX-License-Identifier: Apache-2.0
#include "system/sqlite/database.hpp"

#include <sqlite3.h>
#include <utility>

namespace bezant::sqlite {

Database::State::~State() { sqlite3_close_v2(handle); }

void Database::note_failure(State& state) {
    if (!state.error.empty()) return;
    state.error = sqlite3_errmsg(state.handle);
    const int code = sqlite3_errcode(state.handle);
    state.is_locked = code == SQLITE_BUSY;
    state.is_damaged = code == SQLITE_CORRUPT || code == SQLITE_NOTADB;
}

Database::Database(const std::string& path, int flags) : state_(std::make_shared<State>()) {
    if (sqlite3_open_v2(path.c_str(), &state_->handle, flags | SQLITE_OPEN_NOMUTEX, nullptr) !=
        SQLITE_OK)
        note_failure(*state_);
}

Result<Database> Database::open(const std::string& path) {
    Database database{path, SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE};
    database.run("PRAGMA locking_mode = EXCLUSIVE; BEGIN EXCLUSIVE; COMMIT;");
    if (database.failed()) return unexpected(environment_error(database.error()));
    return database;
}

// With SQLITE_OPEN_READONLY, SQLite would leave a file of its own beside an interrupted sweep.
Database Database::open_existing(const std::string& path) { return {path, SQLITE_OPEN_READWRITE}; }

void Database::run(const std::string& statements) {
    if (failed()) return;
    if (sqlite3_exec(state_->handle, statements.c_str(), nullptr, nullptr, nullptr) != SQLITE_OK)
        note_failure(*state_);
}

bool Database::run_unless_locked(const std::string& statements) {
    if (failed()) return true;
    run(statements);
    if (!std::exchange(state_->is_locked, false)) return true;
    state_->error.clear();
    return false;
}

bool Database::use_log() {
    Statement mode = prepare("PRAGMA journal_mode = WAL");
    const bool has_log = mode.step() && mode.text(0) == "wal";
    mode.run();
    if (!has_log || failed()) return false;
    // This hook replaces the one that makes the automatic checkpoints.
    const auto note_pages = [](void* state, sqlite3*, const char*, int pages) {
        static_cast<State*>(state)->log_pages = pages;
        return SQLITE_OK;
    };
    sqlite3_wal_hook(state_->handle, note_pages, state_.get());
    return true;
}

Statement Database::prepare(const std::string& statement) {
    sqlite3_stmt* made = nullptr;
    if (!failed() &&
        sqlite3_prepare_v2(state_->handle, statement.c_str(), -1, &made, nullptr) != SQLITE_OK)
        note_failure(*state_);
    return Statement{state_, made};
}

void Statement::Finaliser::operator()(sqlite3_stmt* statement) const {
    sqlite3_finalize(statement);
}

void Statement::check(int code) {
    if (code != SQLITE_OK && code != SQLITE_ROW && code != SQLITE_DONE)
        Database::note_failure(*state_);
}

Statement& Statement::bind(std::int64_t value) {
    if (statement_) check(sqlite3_bind_int64(statement_.get(), ++bound_, value));
    return *this;
}

Statement& Statement::bind(double value) {
    if (statement_) check(sqlite3_bind_double(statement_.get(), ++bound_, value));
    return *this;
}

// Texts and bytes that are empty may have a null pointer, which would bind NULL.
Statement& Statement::bind(std::string_view value) {
    if (statement_) {
        check(sqlite3_bind_text64(statement_.get(), ++bound_, value.empty() ? "" : value.data(),
                                  value.size(), SQLITE_TRANSIENT, SQLITE_UTF8));
    }
    return *this;
}

Statement& Statement::bind_bytes(ByteView value) {
    const void* const data = value.empty() ? static_cast<const void*>("") : value.data();
    if (statement_)
        check(
            sqlite3_bind_blob64(statement_.get(), ++bound_, data, value.size(), SQLITE_TRANSIENT));
    return *this;
}

Statement& Statement::bind_null() {
    if (statement_) check(sqlite3_bind_null(statement_.get(), ++bound_));
    return *this;
}

bool Statement::step() {
    if (!statement_ || !state_->error.empty()) return false;
    const int code = sqlite3_step(statement_.get());
    check(code);
    return code == SQLITE_ROW;
}

void Statement::run() {
    while (step()) {
    }
    if (statement_) sqlite3_reset(statement_.get());
    bound_ = 0;
}

int Statement::columns() const { return sqlite3_column_count(statement_.get()); }

std::int64_t Statement::integer(int column) const {
    return sqlite3_column_int64(statement_.get(), column);
}

double Statement::number(int column) const {
    return sqlite3_column_double(statement_.get(), column);
}

std::string Statement::text(int column) const {
    const unsigned char* bytes = sqlite3_column_text(statement_.get(), column);
    const int size = sqlite3_column_bytes(statement_.get(), column);
    return bytes == nullptr ? std::string{} : std::string{bytes, bytes + size};
}

ByteView Statement::bytes(int column) const {
    const auto* data = static_cast<const Byte*>(sqlite3_column_blob(statement_.get(), column));
    return {data, static_cast<std::size_t>(sqlite3_column_bytes(statement_.get(), column))};
}

bool Statement::is_null(int column) const {
    return sqlite3_column_type(statement_.get(), column) == SQLITE_NULL;
}

bool Statement::is_text(int column) const {
    return sqlite3_column_type(statement_.get(), column) == SQLITE_TEXT;
}

bool Statement::is_integer(int column) const {
    return sqlite3_column_type(statement_.get(), column) == SQLITE_INTEGER;
}

std::string quoted_name(std::string_view name) {
    std::string quoted = "\"";
    for (const char letter : name) {
        quoted += letter;
        if (letter == '"') quoted += letter;
    }
    return quoted + '"';
}

}  // namespace bezant::sqlite
