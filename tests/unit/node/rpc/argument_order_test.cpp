// SPDX-License-Identifier: Apache-2.0
#include "node/rpc/argument_order.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <boost/json.hpp>

#include "node/rpc/method.hpp"

namespace bezant::rpc {
namespace {

/// The arguments by name if they are taken in bitcoind's order, otherwise "own".
std::string order_of(std::string_view method, std::string_view given) {
    const Method& called = *find_method(method);
    const auto named =
        named_in_bitcoind_order(called.parameters, called.bitcoind_order, json_or_null(given));
    return named ? json_text(*named) : "own";
}

TEST(ArgumentOrder, IsBitcoindsIfOnlyThatFits) {
    EXPECT_EQ(order_of("listtransactions", R"(["*",10])"), R"({"label":"*","count":10})");
    EXPECT_EQ(order_of("sendtoaddress", R"(["a",1,"","",true])"),
              R"({"address":"a","amount":1,"comment":"","comment_to":"",)"
              R"("subtractfeefromamount":true})");
    EXPECT_EQ(order_of("sendtoaddress", R"(["a",1,null,null,false,false,6])"),
              R"({"address":"a","amount":1,"comment":null,"comment_to":null,)"
              R"("subtractfeefromamount":false,"replaceable":false,"conf_target":6})");
}

TEST(ArgumentOrder, IsTheMethodsOwnOtherwise) {
    for (const char* given : {"[]", "[10]", "[10,5]", R"({"label":"*"})", "null", "[true]"})
        EXPECT_EQ(order_of("listtransactions", given), "own") << given;
    for (const char* given : {R"(["a",1])", R"(["a",1,3,false,"0.1"])", R"(["a",1,null,true])",
                              R"(["a",1,null,null,0.5,"key"])", R"(["a",1,null,null,null,"key"])"})
        EXPECT_EQ(order_of("sendtoaddress", given), "own") << given;
    EXPECT_EQ(order_of("getblockhash", R"(["x"])"), "own");
}

TEST(ArgumentOrder, NamesOnlyParametersOfTheMethod) {
    for (const Method& method : methods()) {
        EXPECT_LE(method.bitcoind_order.size(), method.parameters.size()) << method.name;
        for (const std::string_view name : method.bitcoind_order)
            EXPECT_NE(std::ranges::find(method.parameters, name, &Parameter::name),
                      method.parameters.end())
                << method.name << " " << name;
    }
}

}  // namespace
}  // namespace bezant::rpc
