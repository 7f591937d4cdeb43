// SPDX-License-Identifier: Apache-2.0
#include "cli/wallet/zones.hpp"

#include <gtest/gtest.h>

#include <cstdlib>
#include <ctime>

namespace bezant::cli {
namespace {

TEST(TimeZone, TheFirstChangeAlsoHoldsBeforeIt) {
    const TimeZone zone{"Test", {{100, -7}, {200, 30}}};
    EXPECT_EQ(zone.local(-1), -8);
    EXPECT_EQ(zone.local(199), 192);
    EXPECT_EQ(zone.local(200), 230);
    EXPECT_EQ(zone.local(5'000'000'000), 5'000'000'030);
    EXPECT_EQ(TimeZone{}.local(5), 5);
}

TEST(Zones, AgreeWithTheCLibraryUntil2106) {
    for (const char* name : {"UTC", "Etc/GMT+5", "Europe/Berlin", "Europe/Dublin", "Asia/Kathmandu",
                             "America/St_Johns", "America/Port-au-Prince", "Australia/Lord_Howe",
                             "Pacific/Apia", "Africa/Casablanca"}) {
        const Result<TimeZone> zone = zone_named(name);
        ASSERT_TRUE(zone) << name;
        EXPECT_EQ(zone->name, name);
        setenv("TZ", name, 1);
        tzset();
        std::vector<std::time_t> times;
        for (std::time_t time = 0; time <= UINT32_MAX; time += 1'000'000) times.push_back(time);
        for (const TimeZone::Change& change : zone->changes)
            times.insert(times.end(), {std::time_t{change.time} - 1, change.time});
        for (const std::time_t time : times) {
            std::tm clock{};
            ASSERT_EQ(zone->local(time), time + localtime_r(&time, &clock)->tm_gmtoff) << name;
        }
    }
}

TEST(Zones, OnlyIanaNamesAreAccepted) {
    for (const std::string name :
         {"", "Europe/Atlantis", "Europe", "Europe//Berlin", "Europe/../UTC", "./UTC", "localtime",
          "posixrules", "posix/Europe/Berlin", "/usr/share/zoneinfo/UTC", "file:UTC",
          "libc:localtime", "Fixed/UTC+01:00:00"}) {
        const Result<TimeZone> zone = zone_named(name);
        ASSERT_FALSE(zone) << name;
        EXPECT_EQ(zone.error().what, "unknown time zone '" + name + "'");
    }
    const Result<TimeZone> zone = zone_named({"Europe/Berlin\0\n", 15});
    ASSERT_FALSE(zone);
    EXPECT_EQ(zone.error().what, "unreadable time zone");
}

TEST(Zones, TheVariableNamesTheLocalOne) {
    const auto name_with = [](const char* variable) {
        setenv("TZ", variable, 1);
        return local_zone_name();
    };
    for (const char* variable : {"Asia/Tokyo", ":Asia/Tokyo", "/usr/share/zoneinfo/Asia/Tokyo"})
        EXPECT_EQ(name_with(variable), "Asia/Tokyo");
    EXPECT_EQ(name_with("JST-9"), "");
    const std::string of_system = name_with(":/etc/localtime");
    unsetenv("TZ");
    EXPECT_EQ(local_zone_name(), of_system);
}

}  // namespace
}  // namespace bezant::cli
