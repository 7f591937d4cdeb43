// SPDX-License-Identifier: Apache-2.0
// Writes the sample of a class into the folder BEZANT_SAMPLE. It is run as one of the unit tests.
#include <fstream>

#include "tests/unit/class/test_class.hpp"

namespace bezant::web {
namespace {

void write_sample_file(const std::string& name, const std::string& content) {
    std::ofstream{std::getenv("BEZANT_SAMPLE") + ("/" + name), std::ios::binary} << content;
}

TEST(Sample, Class) {
    TestClass room;
    room.command({{"kind", "simulate"}});
    room.run(seconds(1));
    room.begin(3, 1);
    room.act(0, {{"kind", "bank"}, {"to", 2}, {"amount", "4"}});
    room.command({{"kind", "task"}, {"task", 4}});
    room.command({{"kind", "pace"}, {"seconds", 5}});
    room.pay(0, 2);
    room.run_until([&] { return room.height(0) > 1; });
    for (const char* cheat : {"forge", "inflate", "tamper", "twice"}) {
        room.act(0, {{"kind", cheat}, {"to", 2}, {"also", 3}});
        room.run(seconds(5));
    }
    write_sample_file("journal-1.jsonl", room.journal);
    room.restart();
    room.journal.clear();
    room.join("Late");
    room.command({{"kind", "split"}});
    room.run(seconds(5));
    room.command({{"kind", "heal"}});
    room.command({{"kind", "remove"}, {"student", room.key(2)}});
    room.run(seconds(5));
    room.command({{"kind", "task"}, {"task", 2}});
    room.run(seconds(5));
    room.command({{"kind", "pause"}, {"isOn", true}});
    room.run(seconds(1));
    write_sample_file("journal-2.jsonl", room.journal);
    write_sample_file("class.json", room.state_file);
    write_sample_file("ledger.bzt", room.host().answer("/api/ledger").body);
    write_sample_file("run.json", room.host().answer("/api/run").body);
}

}  // namespace
}  // namespace bezant::web
