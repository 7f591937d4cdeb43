# SPDX-License-Identifier: Apache-2.0
# `cmake --install` also installs the layers for extensions of the simulator, with their headers, so that another
# project finds them with find_package(bezant). Packages of the program leave this component out.
include(CMakePackageConfigHelpers)
set(layers base text crypto ledger rules chain mempool participant sim statistics report os sqlite sweep)
set(folder ${CMAKE_INSTALL_LIBDIR}/cmake/bezant)

list(TRANSFORM layers PREPEND bezant_ OUTPUT_VARIABLE libraries)
install(TARGETS ${libraries} EXPORT bezant DESTINATION ${CMAKE_INSTALL_LIBDIR} COMPONENT development)
install(EXPORT bezant FILE bezantTargets.cmake NAMESPACE bezant:: DESTINATION ${folder} COMPONENT development)
install(DIRECTORY src/core src/sim src/study DESTINATION ${CMAKE_INSTALL_INCLUDEDIR}/bezant COMPONENT development
        FILES_MATCHING PATTERN *.hpp)
install(FILES src/system/sqlite/database.hpp DESTINATION ${CMAKE_INSTALL_INCLUDEDIR}/bezant/system/sqlite
        COMPONENT development)
write_basic_package_version_file(${PROJECT_BINARY_DIR}/bezantConfigVersion.cmake COMPATIBILITY SameMajorVersion)
install(FILES cmake/bezantConfig.cmake cmake/BezantLibraryDependencies.cmake
              ${PROJECT_BINARY_DIR}/bezantConfigVersion.cmake
        DESTINATION ${folder} COMPONENT development)
