// SPDX-License-Identifier: Apache-2.0
#include "python/behaviour.hpp"
#include "sim/attacks/theory/best_strategy.hpp"
#include "sim/attacks/theory/ideal_race.hpp"

namespace bezant::python {

void bind_theory(py::module_& module) {
    module.def("selfish_revenue", [](double share, double gamma) {
        return sim::selfish_revenue({.share = share, .tie_share = gamma});
    });
    module.def("optimal_revenue", [](double share, double gamma) {
        const Unlocked unlocked;
        return sim::best_strategy({.share = share, .tie_share = gamma}).revenue;
    });
    module.def("selfish_threshold", &sim::selfish_threshold);
    py::class_<sim::IdealRace>(module, "IdealRace")
        .def(py::init([](double share, double gamma, std::uint64_t seed) {
            return sim::IdealRace{{.share = share, .tie_share = gamma}, seed};
        }))
        .def("race", [](const sim::IdealRace& self) { return fields_of_race(self.standing()); })
        .def("act", [](sim::IdealRace& self, unsigned action) {
            self.act(action_of(action, self.standing().state));
            return fields_of_race(self.standing());
        });
}

}  // namespace bezant::python
