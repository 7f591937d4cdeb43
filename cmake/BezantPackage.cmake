# SPDX-License-Identifier: Apache-2.0
# `cpack` in the build folder of the preset release makes a Debian package. What only such a package has is a
# component that `cmake --install` leaves out: its places are absolute.
function(bezant_install_for_debian file folder)
  install(FILES ${file} DESTINATION ${folder} COMPONENT debian_only EXCLUDE_FROM_ALL)
endfunction()

set(debian_folder ${PROJECT_SOURCE_DIR}/deploy/debian)
install(CODE "
  set(texts_folder \"${BEZANT_TEXTS}\")
  set(debian_folder \"${debian_folder}\")" COMPONENT debian_only EXCLUDE_FROM_ALL)
install(SCRIPT cmake/write_debian_texts.cmake COMPONENT debian_only EXCLUDE_FROM_ALL)
bezant_install_for_debian(${BEZANT_TEXTS}/debian/bezant.toml /etc/bezant)
bezant_install_for_debian(${BEZANT_TEXTS}/debian/changelog.gz /usr/share/doc/bezant)

# The component `licences`, of all whose headers the program includes. It is not among the documents, which slim images leave out.
set(headers CLI boost/version.hpp cctz expat.h fast_float fmt mimalloc.h openssl qrcodegen rocksdb sodium.h spdlog sqlite3.h
            stdio.h toml++ utf8proc.h ${CMAKE_LIBRARY_ARCHITECTURE}/curl)
list(TRANSFORM headers PREPEND /usr/include/)
foreach(name vector stddef.h)  # the standard library and the compiler
  find_file(path_of_${name} ${name} PATHS ${CMAKE_CXX_IMPLICIT_INCLUDE_DIRECTORIES} NO_DEFAULT_PATH NO_CACHE)
  list(APPEND headers ${path_of_${name}})
endforeach()
install(CODE "
  set(libraries \"${headers};${page_libraries}\")
  execute_process(COMMAND \"${PROJECT_SOURCE_DIR}/tools/licences.sh\" \"${PROJECT_BINARY_DIR}/licences.txt\" \${libraries}
                  COMMAND_ERROR_IS_FATAL ANY)" COMPONENT licences EXCLUDE_FROM_ALL)
install(FILES ${PROJECT_BINARY_DIR}/licences.txt DESTINATION ${CMAKE_INSTALL_DATADIR}/bezant COMPONENT licences
        EXCLUDE_FROM_ALL)

set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGE_NAME bezant)
set(CPACK_PACKAGE_VERSION ${PROJECT_VERSION})
set(CPACK_PACKAGE_CONTACT "Bezant maintainers <maintainers@bezant.example>")
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "node, wallet and simulator of a distributed cryptocurrency")
set(CPACK_DEBIAN_PACKAGE_DESCRIPTION
"Bezant is a ledger that no one owns, kept in agreement by those who use it.
The same participant runs as a node on TCP with a disk and a wallet, and, a
thousandfold, in a simulated world that one seed repeats.
.
The service is not started before its administrator has looked at
/etc/bezant/bezant.toml.")
set(CPACK_DEBIAN_PACKAGE_SECTION net)
set(CPACK_DEBIAN_PACKAGE_DEPENDS "adduser, tzdata")
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_CONTROL_STRICT_PERMISSION ON)
set(CPACK_DEBIAN_PACKAGE_CONTROL_EXTRA ${debian_folder}/conffiles ${debian_folder}/postinst ${debian_folder}/prerm
                                       ${debian_folder}/postrm)
set(CPACK_STRIP_FILES ON)
# Into a folder that stands for the root of the system.
set(CPACK_SET_DESTDIR ON)
set(CPACK_INSTALL_PREFIX /usr)
set(CPACK_INSTALL_DEFAULT_DIRECTORY_PERMISSIONS ${CMAKE_INSTALL_DEFAULT_DIRECTORY_PERMISSIONS})
# Without the component `mpi`: a cluster has an MPI of its own, for which the program is built there.
foreach(component Unspecified licences debian_only)
  list(APPEND CPACK_INSTALL_CMAKE_PROJECTS ${PROJECT_BINARY_DIR} bezant ${component} /)
endforeach()
include(CPack)
