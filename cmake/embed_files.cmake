# SPDX-License-Identifier: Apache-2.0
# Makes a C++ file that holds files as texts, so that the program needs none of its source tree. It defines built_in_files
# and built_in_file, which the header declares in the namespace. A file goes by its path in the folder, or else by its name.
# Run as: cmake -DOUTPUT=FILE -DINPUTS=a;b -DHEADER=PATH -DNAMESPACE=NAME [-DFOLDER=FOLDER] -P embed_files.cmake
set(entries "")
foreach(input IN LISTS INPUTS)
  file(READ ${input} text)
  get_filename_component(name ${input} NAME)
  if(DEFINED FOLDER)
    file(RELATIVE_PATH name ${FOLDER} ${input})
  endif()
  string(APPEND entries "    {\"${name}\", R\"built_in(${text})built_in\"},\n")
endforeach()
file(WRITE ${OUTPUT} "// Made by cmake/embed_files.cmake.
#include <array>

#include \"${HEADER}\"

namespace ${NAMESPACE} {

namespace {

constexpr std::array files = std::to_array<BuiltInFile>({
${entries}});

}  // namespace

std::span<const BuiltInFile> built_in_files() { return files; }

std::optional<std::string_view> built_in_file(std::string_view name) {
    for (const BuiltInFile& file : files) {
        if (file.name == name) return file.text;
    }
    return std::nullopt;
}

}  // namespace ${NAMESPACE}
")
