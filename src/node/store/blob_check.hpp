// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <rocksdb/db.h>

#include <optional>
#include <string>

namespace bezant::store {

/// Names a blob file of an open database that is missing or has a wrong length. RocksDB checks this
/// only for tables, and would notice it when an old block is read. No content is read.
[[nodiscard]] std::optional<std::string> blob_damage(rocksdb::DB& database,
                                                     const std::string& folder);

}  // namespace bezant::store
