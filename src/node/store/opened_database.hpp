// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <rocksdb/db.h>
#include <rocksdb/version.h>

#include <memory>
#include <type_traits>

namespace bezant::store {

/// What `rocksdb::DB::Open` fills in. With every version it can be moved into a std::unique_ptr.
using OpenedDatabase =
    std::conditional_t<(ROCKSDB_MAJOR >= 10), std::unique_ptr<rocksdb::DB>, rocksdb::DB*>;

}  // namespace bezant::store
