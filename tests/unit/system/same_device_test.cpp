// SPDX-License-Identifier: Apache-2.0
#include <gtest/gtest.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>

#include <fstream>

#include "system/os/file.hpp"
#include "tests/support/temporary_folder.hpp"

namespace bezant::system {

namespace {

std::string device_number_of(const std::filesystem::path& path) {
    struct stat about{};
    EXPECT_EQ(stat(path.c_str(), &about), 0);
    return std::to_string(major(about.st_dev)) + ':' + std::to_string(minor(about.st_dev));
}

// The test's folder and /dev stand for two file systems, which a made-up sysfs puts on disks.
TEST(SameDevice, PartitionsAndVolumesOfOneDiskAreOneDevice) {
    const test::TemporaryFolder folder;
    const std::filesystem::path& sysfs = folder.path();
    for (const char* const partition : {"sda/sda1", "sda/sda2", "sdb/sdb1"}) {
        std::filesystem::create_directories(sysfs / partition);
        std::ofstream{sysfs / partition / "partition"} << 1;
    }
    std::filesystem::create_directories(sysfs / "dm-0/slaves");
    std::filesystem::create_symlink(sysfs / "sda/sda2", sysfs / "dm-0/slaves/sda2");
    EXPECT_TRUE(is_same_device(sysfs, sysfs / "sda", sysfs));
    EXPECT_FALSE(is_same_device(sysfs, "/dev", sysfs));

    std::filesystem::create_symlink("sda/sda1", sysfs / device_number_of(sysfs));
    const std::filesystem::path other = sysfs / device_number_of("/dev");
    for (const std::string device : {"sda/sda2", "dm-0", "sdb/sdb1"}) {
        std::filesystem::remove(other);
        std::filesystem::create_symlink(device, other);
        EXPECT_EQ(is_same_device(sysfs, "/dev", sysfs), device != "sdb/sdb1") << device;
    }
}

}  // namespace

}  // namespace bezant::system
