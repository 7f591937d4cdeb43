// SPDX-License-Identifier: Apache-2.0
// RocksDB has one pool of threads for a real process, which all simulated ones would share. Here
// each flush and compaction is a thread of the process that asked for it.
#include <dlfcn.h>
#include <rocksdb/env.h>

#include <list>

#include "tests/torture/machine/scheduler.hpp"

namespace bezant::torture {

namespace {

class OwnThreads final : public rocksdb::EnvWrapper {
public:
    using EnvWrapper::EnvWrapper;
    using Function = void (*)(void*);

    void Schedule(Function work, void* argument, Priority priority, void* tag,
                  Function cancel) override {
        const InMachine in_machine;
        const std::uint64_t number = ++jobs_;
        waiting_.push_back({number, running->process, argument, priority, tag, cancel});
        const Thread& thread = start_thread([this, number, work, argument] {
            if (waiting_.remove_if([&](const Job& job) { return job.number == number; }) != 0)
                work(argument);
        });
        pthread_detach(thread.handle);
    }

    int UnSchedule(void* tag, Priority priority) override {
        return static_cast<int>(waiting_.remove_if([&](const Job& job) {
            if (job.process != running->process || job.tag != tag || job.priority != priority)
                return false;
            if (job.cancel != nullptr) job.cancel(job.argument);
            return true;
        }));
    }

    int GetBackgroundThreads(Priority priority) override { return priority == BOTTOM ? 0 : 1; }
    void SetBackgroundThreads(int, Priority) override {}
    void IncBackgroundThreadsIfNeeded(int, Priority) override {}

private:
    struct Job {
        std::uint64_t number;
        const Process* process;
        void* argument;
        Priority priority;
        void* tag;
        Function cancel;
    };

    std::list<Job> waiting_;
    std::uint64_t jobs_ = 0;
};

}  // namespace

// RocksDB parses each file of options that it has written, which takes a quarter of a run. Nothing
// else reads those files.
rocksdb::Status trust_options_file() __asm__(
    "_ZN7rocksdb20RocksDBOptionsParser28VerifyRocksDBOptionsFromFileERKNS_13ConfigOptionsERKNS_"
    "9DBOptionsERKSt6vectorINSt7__cxx1112basic_stringIcSt11char_traitsIcESaIcEEESaISD_EERKS7_INS_"
    "19ColumnFamilyOptionsESaISI_EERKSD_PNS_10FileSystemE");
rocksdb::Status trust_options_file() { return rocksdb::Status::OK(); }

}  // namespace bezant::torture

rocksdb::Env* rocksdb::Env::Default() {
    static Env* const environment = new bezant::torture::OwnThreads{
        reinterpret_cast<Env* (*)()>(dlsym(RTLD_NEXT, "_ZN7rocksdb3Env7DefaultEv"))()};
    return environment;
}
