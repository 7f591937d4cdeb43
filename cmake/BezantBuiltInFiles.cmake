# SPDX-License-Identifier: Apache-2.0
# Files of scenarios/, data/ and lab/, made part of a library or of the program.

# bezant_embed(TARGET OUTPUT SCRIPT "COMMENT" ARGUMENT inputs... [WITH -DNAME=value...]): the target gets what the script,
# called with -DARGUMENT=inputs and the further definitions, writes to -DOUTPUT.
function(bezant_embed target output script comment argument)
  cmake_parse_arguments(EMBED "" "" WITH ${ARGN})
  set(inputs ${EMBED_UNPARSED_ARGUMENTS})
  set(script ${PROJECT_SOURCE_DIR}/cmake/${script})
  set(output ${CMAKE_CURRENT_BINARY_DIR}/${output})
  add_custom_command(
    OUTPUT ${output}
    COMMAND ${CMAKE_COMMAND} "-DOUTPUT=${output}" "-D${argument}=${inputs}" ${EMBED_WITH} -P ${script}
    DEPENDS ${inputs} ${script}
    COMMENT ${comment}
    VERBATIM)
  string(REPLACE bezant_ "" name ${target})
  bezant_compile_alone(${output})
  bezant_units(units ${name} ${CMAKE_CURRENT_BINARY_DIR} ${output})
  target_sources(${target} PRIVATE ${units})
endfunction()

# bezant_embed_files(target): scenarios, networks and the table of rules.
function(bezant_embed_files target)
  file(GLOB inputs CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/scenarios/*.toml ${PROJECT_SOURCE_DIR}/data/*.toml
       ${PROJECT_SOURCE_DIR}/data/*.edges ${PROJECT_SOURCE_DIR}/data/rules.json)
  bezant_embed(${target} built_in_files.cpp embed_files.cmake "Embedding scenarios and networks" INPUTS ${inputs}
               WITH -DHEADER=sim/scenario_file.hpp -DNAMESPACE=bezant::sim)
endfunction()

# bezant_embed_starters(target): what `bezant lab init` writes.
function(bezant_embed_starters target)
  set(lab ${PROJECT_SOURCE_DIR}/lab)
  file(GLOB inputs CONFIGURE_DEPENDS ${lab}/handout.md ${lab}/python/*.py ${lab}/cpp/*.?pp ${lab}/cpp/Makefile
       ${lab}/java/*.java ${lab}/pictures/*.svg)
  bezant_embed(${target} starter_files.cpp embed_files.cmake "Embedding the lab's handout and starters" INPUTS ${inputs}
               WITH -DHEADER=cli/lab/starter_files.hpp -DNAMESPACE=bezant::cli::starter -DFOLDER=${lab})
endfunction()

# bezant_embed_words(target): the word list of BIP 39.
function(bezant_embed_words target)
  bezant_embed(${target} mnemonic_words.cpp embed_words.cmake "Embedding the word list" INPUT
               ${PROJECT_SOURCE_DIR}/data/bip39_english.txt)
endfunction()
