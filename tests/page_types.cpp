// SPDX-License-Identifier: Apache-2.0
// Usage: write_page_types FOLDER. Writes the TypeScript types of the messages that the pages
// exchange with C++. They follow `message_json`. Only the type checker needs them.
#include <fmt/format.h>
#include <fmt/os.h>
#include <fmt/ranges.h>

#include <boost/core/type_name.hpp>

#include "class/messages.hpp"
#include "node/rpc/json/page_json.hpp"
#include "wasm/desk.hpp"
#include "wasm/lab_messages.hpp"
#include "web/calculation.hpp"
#include "web/messages/choice.hpp"

namespace bezant {
namespace {

using boost::mp11::mp_first;
using boost::mp11::mp_second;

/// One file of declarations. A struct is declared under its own name when it is first met.
class Declarations {
public:
    template <class... Structs>
    Declarations& add() {
        (type_of<Structs>(), ...);
        return *this;
    }
    template <class T>
    Declarations& alias(const std::string& name) {
        return declare(name, type_of<T>());
    }
    /// Declares an object that has, for each function, a pair of its request and its answer.
    template <class Routes>
    Declarations& routes(const std::string& name) {
        std::string members;
        boost::mp11::mp_for_each<RoutesOf<Routes>>([&](auto route) {
            members += fmt::format("  {}: {};\n", name_in(Dialect::page, route.name),
                                   pair_of(decltype(route.pointer){}));
        });
        return declare(name, "{\n" + members + "}");
    }

    void write(const std::string& path) const {
        auto file = fmt::output_file(path);
        file.print(
            "// Written by tests/page_types.cpp. The C++ structs of these names have the "
            "comments.\n"
            "import type {{ ByParticipant }} from \"../../src/numbers\";\n");
        for (const auto& [name, type] : types_) file.print("export type {} = {};\n", name, type);
    }

private:
    Declarations& declare(const std::string& name, const std::string& type) {
        CHECK(types_.emplace(name, type).first->second == type, "no two types have one name");
        return *this;
    }

    template <class Answer, class Context, class... Request>
    std::string pair_of(Result<Answer> (* /*function*/)(const Context&, const Request&...)) {
        const std::string request = (std::string{} + ... + type_of<Request>());
        return fmt::format("[{}, {}]", request.empty() ? "object" : request, type_of<Answer>());
    }

    template <class T>
    std::string object_of(std::string_view separator) {
        std::string members;
        for_each_member<T>(
            [&]<class Value, class Owner>(const char* name, Value Owner::* /*member*/) {
                members += fmt::format("{}{}{}: {};", separator, name_in(Dialect::page, name),
                                       is_a<Value, Omitted> ? "?" : "", type_of<Value>());
            });
        return "{" + members + separator.front() + "}";
    }

    /// Each `kind` becomes an alternative of its own, so that TypeScript can select it.
    template <class... Alternatives>
    std::string union_of(std::type_identity<std::variant<Alternatives...>> /*variant*/) {
        std::vector<std::string> types;
        const auto add_kinds = [&]<class T>(std::type_identity<T> /*alternative*/) {
            if constexpr (requires { decltype(T::kind)::words; }) {
                for (const std::string_view kind : decltype(T::kind)::words)
                    types.push_back(fmt::format("({} & {{ kind: \"{}\" }})", type_of<T>(), kind));
            } else {
                types.push_back(type_of<T>());
            }
        };
        (add_kinds(std::type_identity<Alternatives>{}), ...);
        return fmt::format("({})", fmt::join(types, " | "));
    }

    template <class T>
    std::string type_of() {
        if constexpr (HasOnlyMember<T>) {
            return object_of<T>(" ");
        } else if constexpr (HasMembers<T>) {
            const std::string name = boost::core::type_name<T>();
            declare(name.substr(name.rfind(':') + 1), object_of<T>("\n  "));
            return name.substr(name.rfind(':') + 1);
        } else if constexpr (is_a<T, Written> || is_a<T, Omitted>) {
            return type_of<mp_first<T>>();
        } else if constexpr (is_a<T, std::optional>) {
            return fmt::format("({} | null)", type_of<mp_first<T>>());
        } else if constexpr (is_a<T, Joined>) {
            return fmt::format("({} & {})", type_of<mp_first<T>>(), type_of<mp_second<T>>());
        } else if constexpr (is_a<T, std::variant>) {
            return union_of(std::type_identity<T>{});
        } else if constexpr (is_a<T, std::pair>) {
            return fmt::format("[{}, {}]", type_of<mp_first<T>>(), type_of<mp_second<T>>());
        } else if constexpr (is_a<T, std::map>) {
            return fmt::format("Record<string, {}>", type_of<mp_second<T>>());
        } else if constexpr (is_a<T, web::page::ByParticipant>) {
            return fmt::format("ByParticipant<{}>", type_of<mp_first<T>>());
        } else if constexpr (is_a<T, std::vector> || is_a<T, std::set>) {
            return type_of<mp_first<T>>() + "[]";
        } else {
            return scalar_of<T>();
        }
    }

    template <class T>
    std::string scalar_of() {
        if constexpr (requires { T::type_name; }) {
            declare(std::string{T::type_name},
                    fmt::format("number & {{ readonly index: \"{}\" }}", T::type_name));
            return std::string{T::type_name};
        } else if constexpr (requires { T::words; }) {
            return fmt::format("(\"{}\")", fmt::join(T::words, "\" | \""));
        } else if constexpr (std::is_enum_v<T>) {
            std::vector<std::string_view> words;
            for (int each = 0; each <= std::to_underlying(last_of<T>); ++each)
                words.push_back(to_text(static_cast<T>(each)));
            return fmt::format("(\"{}\")", fmt::join(words, "\" | \""));
        } else if constexpr (std::is_void_v<T>) {
            return "null";
        } else {
            const json::value sample = page_json(T{});
            if (sample.is_bool()) return "boolean";
            return sample.is_string() ? "string" : "number";
        }
    }

    std::map<std::string, std::string> types_;
};

void write_types(const std::string& folder) {
    namespace page = web::page;
    Declarations{}
        .add<page::Start, page::Part, page::Sweep, rpc::NodeStart>()
        .routes<web::Calculations>("Calculations")
        .alias<page::Action>("Action")
        .alias<decltype(page::Alteration::effort)>("Effort")
        .alias<page::Event>("Event")
        .alias<decltype(page::FaultEvent::fault)>("FaultKind")
        .alias<decltype(page::World::links)::value_type>("Link")
        .alias<decltype(page::Coin::owner)>("Owner")
        .alias<page::Settings>("Settings")
        .alias<page::Started>("Started")
        .alias<page::Transfer>("Transfer")
        .write(folder + "/run.d.ts");
    Declarations{}
        .add<page::Wall, page::Command, page::PhoneView, page::PhoneAction>()
        .add<page::Opening, page::Introduction, page::Output>()
        .alias<page::Advance>("Advance")
        .alias<web::Seat>("Seat")
        .write(folder + "/class.d.ts");
    Declarations{}
        .add<page::Context>()
        .routes<web::wallet::Routes>("Routes")
        .alias<page::OtherCard>("OtherCard")
        .alias<page::PaymentState>("PaymentState")
        .write(folder + "/wallet.d.ts");
    Declarations{}
        .add<rpc::Condition>()
        .routes<web::wallet::DeskRoutes>("DeskRoutes")
        .alias<page::Report>("Report")
        .alias<page::SheetColumn>("SheetColumn")
        .write(folder + "/desk.d.ts");
    Declarations{}
        .add<lab::page::Verdict, lab::page::Turn>()
        .alias<lab::page::HostRequest>("HostRequest")
        .write(folder + "/lab.d.ts");
}

}  // namespace
}  // namespace bezant

int main(int count, char** words) {
    CHECK(count == 2, "the build names a folder");
    bezant::write_types(words[1]);
}
