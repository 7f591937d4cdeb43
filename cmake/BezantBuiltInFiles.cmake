# SPDX-License-Identifier: Apache-2.0
# Files of scenarios/ and data/, made part of a library.

# bezant_embed(TARGET OUTPUT SCRIPT "COMMENT" ARGUMENT inputs...): the target gets what the script,
# called with -DARGUMENT=inputs, writes to -DOUTPUT.
function(bezant_embed target output script comment argument)
  set(script ${PROJECT_SOURCE_DIR}/cmake/${script})
  set(output ${CMAKE_CURRENT_BINARY_DIR}/${output})
  add_custom_command(
    OUTPUT ${output}
    COMMAND ${CMAKE_COMMAND} "-DOUTPUT=${output}" "-D${argument}=${ARGN}" -P ${script}
    DEPENDS ${ARGN} ${script}
    COMMENT ${comment}
    VERBATIM)
  target_sources(${target} PRIVATE ${output})
endfunction()

# bezant_embed_files(target): scenarios, networks and the table of rules.
function(bezant_embed_files target)
  file(GLOB inputs CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/scenarios/*.toml ${PROJECT_SOURCE_DIR}/data/*.toml
       ${PROJECT_SOURCE_DIR}/data/*.edges ${PROJECT_SOURCE_DIR}/data/rules.json)
  bezant_embed(${target} built_in_files.cpp embed_files.cmake "Embedding scenarios and networks" INPUTS ${inputs})
endfunction()

# bezant_embed_words(target): the word list of BIP 39.
function(bezant_embed_words target)
  bezant_embed(${target} mnemonic_words.cpp embed_words.cmake "Embedding the word list" INPUT
               ${PROJECT_SOURCE_DIR}/data/bip39_english.txt)
endfunction()
