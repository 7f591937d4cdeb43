# SPDX-License-Identifier: Apache-2.0
# The tests that are scripts. tools/checking/steps.toml says which step of ./check runs which of them.

# bezant_script_test(NAME command... [option of add_test...]): a test that finds the program and the project in its environment.
function(bezant_script_test name)
  cmake_parse_arguments(TEST "" "CONFIGURATIONS;WORKING_DIRECTORY" "" ${ARGN})
  list(LENGTH TEST_UNPARSED_ARGUMENTS length)
  if(ARGN MATCHES "_test\\.py|;unittest;")
    list(INSERT ARGN ${length} -v)  # unittest then names the cases that it skips, for the gate
  endif()
  add_test(NAME ${name} COMMAND ${ARGN})
  set(environment BEZANT=$<TARGET_FILE:bezant> BEZANT_MPI=$<IF:$<TARGET_EXISTS:bezant_mpi>,ON,OFF>
                  BEZANT_POWER_CUT=$<TARGET_FILE:bezant_power_cut> BEZANT_FAILING_DISK=$<TARGET_FILE:bezant_failing_disk>
                  BEZANT_SOURCE_DIR=${PROJECT_SOURCE_DIR} PYTHONDONTWRITEBYTECODE=1)
  set_tests_properties(${name} PROPERTIES ENVIRONMENT "${environment}")
endfunction()

# bezant_script_tests(GROUP PATTERN command...): the test GROUP.NAME for each file of the project that matches the pattern. In
# the command, FILE stands for that file, followed by cases_of_GROUP.NAME. A pattern with ** also matches in the folders below.
function(bezant_script_tests group pattern)
  if(pattern MATCHES "\\*\\*")
    file(GLOB_RECURSE files CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/${pattern})
  else()
    file(GLOB files CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/${pattern})
  endif()
  foreach(file ${files})
    string(REGEX REPLACE ".*/(.*)[._]test\\.[a-z]+$" "\\1" name ${file})
    set(words ${file} ${cases_of_${group}.${name}})
    list(TRANSFORM ARGN REPLACE "^FILE$" "${words}" OUTPUT_VARIABLE command)
    bezant_script_test(${group}.${name} ${command})
    if(group MATCHES "browser|class|club|lab|site|wallet")  # a browser needs the processors of several other tests
      set_tests_properties(${group}.${name} PROPERTIES PROCESSORS 2)
    endif()
  endforeach()
endfunction()

set(python Python3::Interpreter)
set(here ${CMAKE_CURRENT_SOURCE_DIR})
set(tools ${PROJECT_SOURCE_DIR}/tools)
bezant_script_test(tools.check_layers_test ${python} ${tools}/check_layers_test.py)
bezant_script_test(tools.mutate_test ${python} ${tools}/mutate_test.py ${CMAKE_CXX_COMPILER})
bezant_script_test(tools.checking ${python} ${tools}/checking_test.py)
bezant_script_test(tools.environment ${python} ${here}/environment_test.py)
bezant_script_test(tools.version ${python} ${here}/version_test.py)
if(CMAKE_SYSTEM_PROCESSOR MATCHES "x86_64|aarch64")
  bezant_script_test(tools.prefetch ${python} ${here}/prefetch_test.py ${CMAKE_CXX_COMPILER})
endif()
if(TARGET torture)
  bezant_script_test(tools.torture ${python} ${here}/torture/torture_test.py $<TARGET_FILE:torture>)
endif()
bezant_script_test(docs ${python} ${here}/docs_test.py Documents Tool)
bezant_script_test(links ${python} ${here}/docs_test.py Links)
bezant_script_test(library ${python} ${here}/library_test.py)
bezant_script_tests(functional tests/functional/**_test.py ${python} FILE)

# The tests below need what their step installs or builds, so only `ctest -C steps` knows them.
set(in_steps CONFIGURATIONS steps)
bezant_script_test(tools.levels ${python} ${tools}/levels_test.py ${in_steps})
bezant_script_test(tools.precompiled ${python} ${here}/precompiled_test.py ${in_steps})
bezant_script_test(model.signing ${python} ${here}/models/signing_test.py ${in_steps})
bezant_script_test(tools.cpp_checks ${python} ${tools}/cpp_checks_test.py ${in_steps})
bezant_script_test(doors ${python} ${here}/readme_test.py Doors ${in_steps})
bezant_script_test(readme ${python} ${here}/readme_test.py Installation ${in_steps})
foreach(name manual release released_node wheel)
  bezant_script_test(${name} ${python} ${here}/${name}_test.py ${in_steps})
endforeach()

set(package_python env PYTHONPATH=${PROJECT_BINARY_DIR}/python ${Python_EXECUTABLE} -m unittest)
bezant_script_tests(python tests/python/*_test.py ${package_python} FILE WORKING_DIRECTORY ${here}/python ${in_steps})

set(page ${PROJECT_SOURCE_DIR}/page/test)
# MainPaths.cmake runs these cases on the quick build, so their files leave them out there.
set(main_case_of_class "joins, pays, mines and cheats")
set(main_case_of_phone "with Chromium")
if(BEZANT_QUICK AND NOT BEZANT_SANITIZE)
  set(cases_of_class.doors "^(?!.*${main_case_of_class})")
  set(cases_of_wallet.club "^(?!.*${main_case_of_phone})")
endif()
bezant_script_tests(page page/test/*.test.ts ${page}/run FILE ${in_steps})
foreach(group anywhere browser class club lab module truth wallet)
  bezant_script_tests(${group} page/test/${group}/*.test.ts ${page}/run FILE ${in_steps})
endforeach()
# Other tests add network interfaces, and Chromium on this host may then drop its requests.
set_tests_properties(class.rooms wallet.installed PROPERTIES RUN_SERIAL ON)
foreach(folder browser site)
  bezant_script_tests(site page/test/${folder}/*.test.ts env BEZANT_SITE=1 ${page}/run FILE ${in_steps})
endforeach()
