# SPDX-License-Identifier: Apache-2.0
# The WebAssembly modules: the simulator, bezant.wasm.gz; the phone of a student, phone.wasm.gz; the light wallet, wallet.wasm.gz;
# the same with the treasurer's desk, desk.wasm.gz; the lab's judge, lab.wasm.gz.
# Each page builds only its own (BezantSite.cmake).
set(folder ${PROJECT_SOURCE_DIR}/src/wasm)
# Most of a run's time is spent in these layers. The others are optimised for size.
foreach(layer base crypto chain participant)
  target_compile_options(bezant_${layer} PRIVATE -O2)
endforeach()
set(exports request_buffer answer reply_data reply_bytes reply_type advance)
list(TRANSFORM exports PREPEND LINKER:--export=)

# bezant_module(NAME LAYER MEMORY source...)
function(bezant_module name layer memory)
  list(TRANSFORM ARGN PREPEND ${folder}/)
  bezant_units(units ${name}_module ${PROJECT_SOURCE_DIR}/src ${folder}/exports.cpp ${folder}/sodium.cpp ${ARGN})
  add_executable(${name}.wasm ${units} ${folder}/libraries/sbrk.cpp)
  target_link_libraries(${name}.wasm PRIVATE bezant_${layer})
  # The stack comes first, so that its overflow stops the module.
  target_link_options(${name}.wasm PRIVATE -mexec-model=reactor ${exports}
                      LINKER:--strip-all,--compress-relocations,--stack-first,-z,stack-size=4194304,--max-memory=${memory})
  add_custom_command(TARGET ${name}.wasm POST_BUILD COMMAND libdeflate-gzip -12 -k -f ${name}.wasm VERBATIM)
endfunction()

# A run has as much memory as it has natively.
bezant_module(bezant web 1999962112 simulator.cpp)
bezant_module(phone class 268435456 phone.cpp)

set(sources wallet.cpp wallet_club.cpp wallet_keys.cpp wallet_paying.cpp wallet_view.cpp)
list(TRANSFORM sources PREPEND ${folder}/)
bezant_units(units phone_wallet ${PROJECT_SOURCE_DIR}/src ${sources})
add_library(bezant_phone_wallet STATIC ${units})
target_link_libraries(bezant_phone_wallet PUBLIC bezant_club bezant_api)
# Memory grows on demand. The limit leaves room for ten years of a club's payments, and for the 64 MiB of a password's hash.
bezant_module(wallet phone_wallet 805306368 no_desk.cpp)
bezant_module(desk phone_wallet 805306368 wallet_desk.cpp wallet_desk_view.cpp)

# The lab's judge imports the functions that lab_host.cpp declares.
bezant_module(lab lab 1999962112 lab.cpp lab_host.cpp)
target_link_options(lab.wasm PRIVATE LINKER:--import-undefined)

# These targets are the largest parts of the site and of the wallet, or only read files and sum up runs, so they give up some
# speed. `./check site` checks the sizes.
if(NOT BEZANT_QUICK)
  foreach(target bezant_sim bezant_statistics bezant_report bezant_web bezant_text bezant_mempool module_expat bezant_keys
                 bezant_books bezant_light bezant_club bezant_phone_wallet wallet.wasm desk.wasm)
    target_compile_options(${target} PRIVATE -Oz -flto)
  endforeach()
  set_source_files_properties(${folder}/libraries/toml.cpp PROPERTIES COMPILE_OPTIONS "-Oz;-flto")
  target_link_options(bezant.wasm PRIVATE LINKER:-mllvm,-enable-merge-functions)
endif()
