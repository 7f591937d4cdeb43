// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/asio/steady_timer.hpp>
#include <future>

#include "node/copy/copy_folder.hpp"
#include "node/driver/driver.hpp"
#include "node/node_status.hpp"

namespace bezant::node {

/// Keeps a second copy of a signed chain, and gives the participant the blocks that only the copy
/// has (docs/design/reach.md). Other threads use the copy's device, so a device that fails or hangs
/// stops no payment.
class BlockCopy final : public NodeListener {
public:
    /// The driver must have begun with `keeps_copy`, and must outlive this object.
    BlockCopy(const boost::asio::any_io_executor& executor, Driver& driver, CopyOptions options,
              const std::filesystem::path& node_folder);
    ~BlockCopy() override;

    /// Returns what is wrong with the copy and what to do, or an empty text.
    [[nodiscard]] std::string fault() const;
    [[nodiscard]] CopyState state() const;
    /// Waits up to a second until the copy has the tip, unless the copy has fallen behind.
    void keep_up();

    /// Calls `keep_up` for each block of a lone signer. The driver shows nobody a block before its
    /// listeners have returned.
    void noticed(const Notice& notice, Time now) override;
    void peer_connected(const PeerReport& /*peer*/) override {}
    void peer_gone(const PeerReport& /*peer*/) override {}

private:
    using Clock = std::chrono::steady_clock;
    enum class Stage : std::uint8_t {
        unread,
        taking,    ///< it gives the participant the blocks that the chain lacks
        weighing,  ///< it gives the certificates of those that are left, as evidence
        writing,
    };

    /// Runs `work` on another thread. If that succeeds, `then` gets its result on this thread.
    template <class Work, class Then>
    void begin_job(Work work, Then then);
    /// Returns false if a job still runs at that time.
    bool end_job(Clock::time_point latest);
    void tick();
    void begin_next();
    void begin_scan();
    void begin_reading();
    bool begin_append();
    void end_stage();
    void fail(const Error& error);
    void tell(CopyWait wait);
    [[nodiscard]] bool is_silent() const;
    [[nodiscard]] const SignedChain& chain() const { return *driver_.participant().signed_chain(); }

    Driver& driver_;
    std::string name_;
    std::shared_ptr<CopyFolder> folder_;  ///< only jobs use it
    boost::asio::steady_timer timer_;
    std::future<std::function<void()>> job_;
    Clock::time_point job_begun_at_;

    Stage stage_ = Stage::unread;
    bool is_outdated_ = false;          ///< the chain has undone blocks since the last scan began
    bool is_current_ = false;           ///< it has had all blocks, and no write has been late since
    bool is_lagging_ = false;           ///< members may have seen a block that it lacks
    std::vector<CopiedBlock> scanned_;  ///< until the stage `writing`
    std::vector<CopiedBlock> queue_;    ///< what this stage gives the participant
    std::size_t given_ = 0;             ///< of the queue
    std::size_t unplaced_ = 0;          ///< blocks of the last scan that the chain has not taken
    std::vector<bool> is_held_;         ///< for each height of the chain, by the last scan
    Height next_{1};                    ///< the copy has all blocks below

    bool is_on_same_disk_ = false;  ///< by the last scan
    std::optional<Error> unread_;   ///< of a file, by the last scan
    std::optional<Error> failure_;  ///< until the copy is current again
    Clock::time_point due_at_;      ///< of the next look at the folder
    std::chrono::seconds pause_{1};

    CopyWait told_ = CopyWait::reading;
    Lifetime lifetime_;
};

}  // namespace bezant::node
