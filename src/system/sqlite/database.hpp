// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"

struct sqlite3;
struct sqlite3_stmt;

namespace bezant::sqlite {

class Statement;

/// An SQLite file. After the first failure, all further operations do
/// nothing, and `error` gives the reason. So it is enough to check once, after a series of
/// operations.
class Database {
public:
    /// Opens the file, or creates it, and locks it against all other processes. The error gives the
    /// reason without the file's name.
    [[nodiscard]] static Result<Database> open(const std::string& path);
    /// Opens a file that exists, and may be write-protected. Other processes may use it, too.
    /// `error` says if that has failed.
    [[nodiscard]] static Database open_existing(const std::string& path);

    /// Runs one or more statements that have no results.
    void run(const std::string& statements);
    /// Does the same, but returns false, and goes on working, if another process has a lock.
    [[nodiscard]] bool run_unless_locked(const std::string& statements);
    /// Turns on the write-ahead log, without automatic checkpoints. Returns false if SQLite cannot
    /// have one here, as on a file system without shared memory.
    [[nodiscard]] bool use_log();
    /// Returns how many pages that log had after the last commit of this connection.
    [[nodiscard]] int log_pages() const { return state_->log_pages; }
    /// Prepares a single statement.
    [[nodiscard]] Statement prepare(const std::string& statement);

    [[nodiscard]] const std::string& error() const { return state_->error; }
    [[nodiscard]] bool failed() const { return !state_->error.empty(); }
    /// Whether the first failure was that another process uses the file.
    [[nodiscard]] bool is_locked() const { return state_->is_locked; }
    /// Whether the first failure was that the file is damaged, or no database.
    [[nodiscard]] bool is_damaged() const { return state_->is_damaged; }

private:
    friend class Statement;

    struct State {
        ~State();
        sqlite3* handle = nullptr;
        std::string error;
        bool is_locked = false;
        bool is_damaged = false;
        int log_pages = 0;
    };
    Database(const std::string& path, int flags);
    static void note_failure(State& state);

    std::shared_ptr<State> state_;
};

/// A prepared statement, which can be run several times.
class Statement {
public:
    Statement(Statement&&) noexcept = default;
    Statement& operator=(Statement&&) noexcept = default;

    /// Binds values to the question marks, in their order.
    Statement& bind(std::int64_t value);
    Statement& bind(double value);
    Statement& bind(std::string_view value);
    Statement& bind_bytes(ByteView value);
    Statement& bind_null();

    /// Goes to the next row. Returns false if there is none.
    [[nodiscard]] bool step();
    /// Runs a statement to its end. New values can be bound after this.
    void run();

    [[nodiscard]] int columns() const;
    [[nodiscard]] std::int64_t integer(int column) const;
    [[nodiscard]] double number(int column) const;
    [[nodiscard]] std::string text(int column) const;
    /// The bytes are valid until the next step.
    [[nodiscard]] ByteView bytes(int column) const;
    [[nodiscard]] bool is_null(int column) const;
    [[nodiscard]] bool is_text(int column) const;
    [[nodiscard]] bool is_integer(int column) const;

private:
    friend class Database;

    struct Finaliser {
        void operator()(sqlite3_stmt* statement) const;
    };

    Statement(std::shared_ptr<Database::State> state, sqlite3_stmt* statement)
        : state_(std::move(state)), statement_(statement) {}
    void check(int code);

    std::shared_ptr<Database::State> state_;
    std::unique_ptr<sqlite3_stmt, Finaliser> statement_;
    int bound_ = 0;
};

/// Quotes a name for SQL. It may contain any characters.
[[nodiscard]] std::string quoted_name(std::string_view name);

}  // namespace bezant::sqlite
