// SPDX-License-Identifier: Apache-2.0
#include "python/control.hpp"

#include <algorithm>
#include <tuple>
#include <vector>

#include "core/base/hex.hpp"
#include "core/ledger/address.hpp"
#include "core/ledger/codec.hpp"
#include "core/ledger/target.hpp"
#include "sim/scenario/scenario_values.hpp"
#include "sim/workload/keys.hpp"

namespace bezant::python {

namespace {

using pybind11::literals::operator""_a;
using sim::ParticipantId;

py::object integer_of(const Uint256& number) {
    return py::type::of(py::int_{})
        .attr("from_bytes")(bytes_of(number.to_little_endian()), "little");
}

SigningKey key_of(const Control& control, ParticipantId who) {
    return sim::Keys{control.world().scenario().seed}.of_participant(who);
}

const Participant& running(const Control& control, ParticipantId who) {
    const Participant* participant = control.world().participant(who);
    CHECK(participant != nullptr, "the caller has asked whether it runs");
    return *participant;
}

/// Participant::balance would look up every coin of the wallet.
std::uint64_t balance_of(const Control& control, ParticipantId who) {
    const Participant& participant = running(control, who);
    std::ignore = participant.spendable(Amount{});  // completes the wallet after a restart
    return participant.wallet().confirmed(participant.chain()).value;
}

std::vector<ParticipantId> peers_of(const Control& control, ParticipantId who) {
    std::vector<ParticipantId> peers;
    for (const sim::ConnectedPeer& peer : control.world().neighbours(who))
        peers.push_back(peer.who);
    return peers;
}

py::dict block_at(const Control& control, ParticipantId who, std::uint32_t height) {
    const LocalChain& chain = running(control, who).chain();
    CHECK(height <= chain.height().value, "the caller has asked for the height");
    return fields_of_block(
        control.world(), control.world().archive().blocks().ancestor(chain.tip(), Height{height}));
}

bool is_signed(const std::string& key, const std::string& message, const std::string& signature) {
    const auto public_key = fixed_from_hex<PublicKey>(to_hex(as_bytes(key)));
    const auto signed_as = fixed_from_hex<Signature>(to_hex(as_bytes(signature)));
    return public_key && signed_as && verify(*public_key, as_bytes(message), *signed_as);
}

void bind_actions(py::class_<Control, std::shared_ptr<Control>>& control) {
    control
        .def("pay",
             [](Control& self, ParticipantId payer, ParticipantId payee, std::uint64_t amount,
                std::uint64_t fee) { return self.pay(payer, payee, Amount{amount}, Amount{fee}); })
        .def("take_answer",
             [](Control& self, std::uint64_t order) -> py::object {
                 const auto answer = self.take_answer(order);
                 if (!answer) return py::none{};
                 return py::make_tuple(answer->payment, answer->refusal);
             })
        .def("mine", [](const Control& self, ParticipantId who) { return self.world().mine(who); })
        .def("add_link",
             [](const Control& self, ParticipantId one, ParticipantId other,
                std::optional<std::int64_t> latency_us, std::optional<std::uint64_t> bps) {
                 self.world().add_link(
                     sim::edge_of(one, other),
                     {latency_us.transform(microseconds), bps.transform(sim::both_ways)});
             })
        .def("remove_link",
             [](const Control& self, ParticipantId one, ParticipantId other) {
                 self.world().remove_link(sim::edge_of(one, other));
             })
        .def("inflict",
             [](const Control& self, sim::FaultKind kind, std::vector<ParticipantId> them,
                std::optional<ParticipantId> neighbour) {
                 self.world().inflict(
                     {.kind = kind, .participants = std::move(them), .neighbour = neighbour});
             });
}

void bind_questions(py::class_<Control, std::shared_ptr<Control>>& control) {
    control
        .def("microseconds",
             [](const Control& self) { return self.world().elapsed().microseconds; })
        .def("has_link",
             [](const Control& self, ParticipantId one, ParticipantId other) {
                 return one != other && self.world().has_link(sim::edge_of(one, other));
             })
        .def("links_have_values",
             [](const Control& self) {
                 const sim::LinkTraits first = self.world().graph().traits(0);
                 return std::pair{first.latency.has_value(), first.bandwidth.has_value()};
             })
        .def("has_discovery",
             [](const Control& self) { return self.world().scenario().discovery.on; })
        .def("has_signers",
             [](const Control& self) { return self.world().archive().parameters().is_signed(); })
        .def("is_running",
             [](const Control& self, ParticipantId who) {
                 return self.world().participant(who) != nullptr;
             })
        .def("is_honest",
             [](const Control& self, ParticipantId who) { return self.world().is_honest(who); })
        .def("balance", &balance_of)
        .def("spendable",
             [](const Control& self, ParticipantId who) {
                 return running(self, who).spendable(Amount{UINT64_MAX}).value;
             })
        .def("pending", [](const Control& self,
                           ParticipantId who) { return running(self, who).mempool().size(); })
        .def("height", [](const Control& self,
                          ParticipantId who) { return running(self, who).chain().height().value; })
        .def("block", &block_at)
        .def("peers", &peers_of)
        .def("public_key",
             [](const Control& self, ParticipantId who) {
                 return bytes_of(key_of(self, who).public_key().view());
             })
        .def("address",
             [](const Control& self, ParticipantId who) {
                 return address_of(public_key_hash(key_of(self, who).public_key()),
                                   self.world().archive().parameters().address_prefix);
             })
        .def("sign", [](const Control& self, ParticipantId who, const std::string& message) {
            return bytes_of(key_of(self, who).sign(as_bytes(message)).view());
        });
}

}  // namespace

sim::World& Control::world() const {
    if (world_ != nullptr) return *world_;
    throw Raised{usage_error(std::string{why_closed_})};
}

std::uint64_t Control::pay(ParticipantId payer, ParticipantId payee, Amount amount, Amount fee) {
    return orders_.emplace(world().pay(payer, payee, amount, fee), std::nullopt).first->first;
}

std::optional<Control::Answer> Control::take_answer(std::uint64_t order) {
    const auto found = orders_.find(order);
    if (found == orders_.end() || !found->second) return std::nullopt;
    return std::move(orders_.extract(found).mapped());
}

void Control::noticed(const sim::ObservedWorld& world, ParticipantId /*who*/,
                      const Notice& notice) {
    if (const auto* paid = std::get_if<OrderPaid>(&notice);
        paid != nullptr && orders_.contains(paid->order))
        orders_[paid->order] = {
            .payment = to_hex_reversed(world.archive().transactions()[paid->payment].id.view())};
    if (const auto* failed = std::get_if<OrderFailed>(&notice);
        failed != nullptr && orders_.contains(failed->order))
        orders_[failed->order] = {.refusal = std::string{to_text(failed->error)}};
}

py::dict fields_of_block(const sim::World& world, BlockIndex block) {
    const BlockNode& node = world.archive().blocks()[block];
    const sim::BlockHistory* history = world.history(block);
    return py::dict{"height"_a = node.height.value,
                    "hash"_a = to_hex_reversed(node.hash.view()),
                    "previous"_a = to_hex_reversed(node.header.previous.view()),
                    "miner"_a = history != nullptr ? history->miner : std::nullopt,
                    "payments"_a = world.archive().body(block).size() - 1,
                    "timestamp"_a = node.header.time,
                    "nonce"_a = node.header.nonce,
                    "target"_a = integer_of(target_from_compact(node.header.target).value()),
                    "work"_a = integer_of(node.work),
                    "header"_a = bytes_of(encoded(node.header))};
}

void bind_control(py::module_& module) {
    py::enum_<sim::FaultKind>(module, "Fault")
        .value("partition", sim::FaultKind::partition)
        .value("heal", sim::FaultKind::heal)
        .value("crash", sim::FaultKind::crash)
        .value("restart", sim::FaultKind::restart)
        .value("disconnect", sim::FaultKind::disconnect)
        .value("reconnect", sim::FaultKind::reconnect);
    py::class_<Control, std::shared_ptr<Control>> control{module, "Control"};
    bind_actions(control);
    bind_questions(control);
    module.def("verify", &is_signed);
    module.def("units_of", [](std::string_view text) {
        return amount_from_text(text).transform([](Amount amount) { return amount.value; });
    });
    module.def("microseconds_of", [](std::string_view text) {
        return sim::duration_from_text(text).transform(
            [](Duration span) { return span.microseconds; });
    });
}

}  // namespace bezant::python
