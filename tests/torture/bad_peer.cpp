// SPDX-License-Identifier: Apache-2.0
#include "tests/torture/bad_peer.hpp"

#include <boost/asio/io_context.hpp>
#include <boost/asio/write.hpp>

#include "core/participant/messages/message_codec.hpp"
#include "node/peers/frame_reader.hpp"
#include "node/peers/tls_context.hpp"
#include "tests/torture/machine/socket.hpp"

namespace bezant::torture {

namespace {

namespace asio = boost::asio;

Bytes random_bytes(std::size_t count) {
    Bytes bytes(count);
    for (Byte& byte : bytes) byte = static_cast<Byte>(luck().next());
    return bytes;
}

class BadPeer {
public:
    BadPeer(const Parameters& parameters, const test::BlockPosition& next)
        : parameters_(parameters), next_(next), archive_(parameters, verifier_) {}

    void visit(const Host& host) {
        stream_.next_layer().connect({asio::ip::address_v4{host.address}, peer_port}, failure_);
        if (!failure_) stream_.handshake(node::TlsStream::client, failure_);
        send(Hello{.version = static_cast<std::uint32_t>(luck().between(4, 9)),
                   .genesis = parameters_.genesis_hash,
                   .nonce = luck().next(),
                   .height = Height{static_cast<std::uint32_t>(luck().below(1'000))}});
        constexpr std::array ways{&BadPeer::announce_branch,    &BadPeer::announce_branch,
                                  &BadPeer::push_invalid_block, &BadPeer::announce_nothing,
                                  &BadPeer::send_noise,         &BadPeer::ask_too_much};
        for (auto count = luck().between(1, 4); count > 0; --count) (this->*luck().pick(ways))();
        if (luck().chance(1, 5)) sleep_for(seconds(1'000));
        while (!failure_) read();
    }

private:
    void send_bytes(ByteView message) {
        Bytes frame;
        node::append_frame(frame, message);
        if (!failure_) asio::write(stream_, asio::buffer(frame), failure_);
    }
    void send(const Message& message) { send_bytes(encode_message(message, archive_)); }

    Block next_block(bool is_valid) {
        std::vector<Transaction> payments;
        const bool inflates = !is_valid && luck().chance(1, 2);
        if (!is_valid && !inflates) {
            const test::Spend invented{
                {TransactionId{}, 1}, {bezants(1), outsider().owner}, &outsider()};
            payments.push_back(test::make_payment({&invented, 1}, {invented.coin}, parameters_));
        }
        Block block =
            test::make_block(next_, outsider(), payments, Amount{inflates ? 1U : 0U}, parameters_);
        next_ = {block_hash(block.header), next(next_.height), next_.time + 1, next_.target};
        return block;
    }

    /// Announces headers. Of their blocks some may be invalid, and some are never sent.
    void announce_branch() {
        std::vector<BlockHeader> headers;
        for (auto count = draw_size(luck(), 1, 30); count > 0; --count) {
            const Block block = next_block(luck().chance(7, 8));
            headers.push_back(block.header);
            if (luck().chance(7, 8)) served_.emplace(next_.previous, block);
        }
        send(NewHeaders{headers});
    }

    void push_invalid_block() { send(NewBlock{Boxed{next_block(false)}}); }

    /// Announces payments that do not exist.
    void announce_nothing() {
        for (auto messages = draw_size(luck(), 1, 8); messages > 0; --messages) {
            const auto count =
                static_cast<std::size_t>(draw_size(luck(), 1, inventory_per_message_max));
            Bytes message{static_cast<Byte>(MessageKind::inventory)};
            Encoder out{message};
            out.size(count);
            out.raw(random_bytes(count * FullTransactionId::size()));
            send_bytes(message);
        }
    }

    void send_noise() {
        Bytes message = luck().chance(1, 2)
                            ? random_bytes(1 + luck().below(100))
                            : encode_message(NewBlock{Boxed{next_block(true)}}, archive_);
        luck().pick(message) = static_cast<Byte>(luck().below(24));
        if (luck().chance(1, 2)) message[0] = static_cast<Byte>(luck().below(24));
        send_bytes(message);
    }

    void ask_too_much() {
        for (auto count = draw_size(luck(), 1, 100); count > 0; --count) {
            send(GetHeaders{.locator = {genesis_index}});
            send(Ping{.nonce = luck().next()});
        }
    }

    void read() {
        const auto room = reader_.room();
        reader_.filled(stream_.read_some(asio::buffer(room.data(), room.size()), failure_));
        while (const auto message = reader_.next().value()) answer(*message);
    }

    void answer(ByteView message) {
        const auto kind = static_cast<MessageKind>(message.front());
        if (kind == MessageKind::ping && answers_pings_)
            send(Pong{.nonce = std::get<Ping>(decode_message(message, archive_)).nonce});
        if (kind == MessageKind::get_headers && luck().chance(3, 4)) send(Headers{});
        if (kind != MessageKind::get_data) return;
        for (const auto& [hash, block] : served_)
            if (!std::ranges::search(message, hash.view()).empty()) send(NewBlock{Boxed{block}});
    }

    const Parameters& parameters_;
    test::BlockPosition next_;
    DirectVerifier verifier_;
    Archive archive_;
    std::map<BlockHash, Block> served_;
    bool answers_pings_ = luck().chance(1, 2);

    asio::io_context loop_;
    node::TlsContext tls_{SecretSeed{std::span<const Byte, 32>{random_bytes(32)}}, std::nullopt};
    node::TlsStream stream_ = tls_.stream(asio::ip::tcp::socket{loop_});
    node::FrameReader reader_{message_bytes_max(parameters_)};
    boost::system::error_code failure_;
};

}  // namespace

void visit_as_bad_peer(World& world, Node& node) {
    const Answer chain = node.call("getblockchaininfo");
    if (!chain || world.is_healed) return;
    const Parameters& parameters = world.plan.parameters;
    const test::BlockPosition next{
        fixed_from_hex_reversed<BlockHash>(text_in(chain.value, "bestblockhash")).value(),
        Height{static_cast<std::uint32_t>(integer_of(chain["blocks"]) + 1)},
        static_cast<std::uint32_t>(std::max(integer_of(chain["time"]) + 1, unix_seconds(now()))),
        parameters.target_limit};
    say(node.name, "FAULT a bad peer visits it");
    world.count(Counted::bad_peer);
    Host& host = *new Host{.address = bad_address,
                           .shared_address = world.plan.is_term ? address_of_nat : 0,
                           .source_port = bad_port,
                           .latency = milliseconds(5)};
    Process& process = start_process(host, [&parameters, next, &node] {
        BadPeer{parameters, next}.visit(node.host);
        return 0;
    });
    world.users.push_back(&start_thread([&world, &process] {
        if (!world.is_healed) wait_on(&world.is_healed, now() + seconds(draw_size(luck(), 1, 200)));
        end_process(process, std::nullopt);
        close_descriptors(process, luck().chance(1, 3));
    }));
}

}  // namespace bezant::torture
