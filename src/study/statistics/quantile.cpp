// SPDX-License-Identifier: Apache-2.0
#include "study/statistics/quantile.hpp"

#include <boost/math/distributions/normal.hpp>
#include <boost/math/distributions/students_t.hpp>

#include "core/base/check.hpp"

namespace bezant::statistics {

double normal_quantile(double confidence) {
    CHECK(confidence > 0 && confidence < 1, "a confidence is between 0 and 1");
    return boost::math::quantile(boost::math::normal_distribution<double>{}, (1 + confidence) / 2);
}

double student_quantile(double confidence, double degrees) {
    CHECK(confidence > 0 && confidence < 1, "a confidence is between 0 and 1");
    return boost::math::quantile(boost::math::students_t{degrees}, (1 + confidence) / 2);
}

}  // namespace bezant::statistics
