// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <rocksdb/db.h>

#include <optional>
#include <string>

#include "node/store/damage.hpp"

namespace bezant::store {

/// Names a table or blob file of an open database that is missing or has a wrong length. RocksDB
/// would notice that only when it reads a blob or, in version 11, the table. No content is read.
[[nodiscard]] std::optional<Damage> file_damage(rocksdb::DB& database, const std::string& folder);

}  // namespace bezant::store
