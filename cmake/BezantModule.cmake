# SPDX-License-Identifier: Apache-2.0
# The simulator as a WebAssembly module: bezant.wasm.gz.
file(GLOB sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/src/web/module/*.cpp)
bezant_units(units module ${PROJECT_SOURCE_DIR}/src ${sources})
add_executable(bezant.wasm ${units})
target_link_libraries(bezant.wasm PRIVATE bezant_web)
# Most of a run's time is spent in these layers. The others are optimised for size.
foreach(layer base crypto chain participant sim)
  target_compile_options(bezant_${layer} PRIVATE -O2)
endforeach()

set(exports request_buffer answer reply_data reply_bytes reply_type advance)
list(TRANSFORM exports PREPEND LINKER:--export=)
# The stack comes first, so that its overflow stops the module. A run has as much memory as it has natively.
target_link_options(bezant.wasm PRIVATE -mexec-model=reactor ${exports}
                    LINKER:--strip-all,--stack-first,-z,stack-size=4194304,--max-memory=1999962112)

find_program(GZIP gzip REQUIRED)
add_custom_command(TARGET bezant.wasm POST_BUILD COMMAND ${GZIP} --best --no-name --keep --force bezant.wasm VERBATIM)
