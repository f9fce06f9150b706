# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
# What `cmake --install` lays down. No file names the prefix, so the tree can be moved.
set(id org.castello.Castello)
set(desktop ${CMAKE_SOURCE_DIR}/resources/desktop)
set(manual ${CMAKE_BINARY_DIR}/app/manual)
set(data ${CMAKE_INSTALL_DATADIR})

install(TARGETS castello castello-lab)

# Laid out as in the sources, for the links between the pages.
set(pages README.md SECURITY.md ARCHITECTURE.md CONTRIBUTING.md CHANGELOG.md)
list(TRANSFORM pages PREPEND ${CMAKE_SOURCE_DIR}/)
install(FILES ${pages} ${CMAKE_SOURCE_DIR}/LICENSE TYPE DOC)
install(DIRECTORY ${CMAKE_SOURCE_DIR}/docs TYPE DOC)
install(DIRECTORY ${CMAKE_SOURCE_DIR}/resources/samples DESTINATION ${CMAKE_INSTALL_DOCDIR}/resources)
install(FILES ${CMAKE_SOURCE_DIR}/resources/castle.schema.json ${CMAKE_SOURCE_DIR}/resources/versions.yaml
    DESTINATION ${CMAKE_INSTALL_DOCDIR}/resources)

if(WIN32)
    install(TARGETS castello-window)
    return()
endif()

install(FILES ${manual}/castello.1 ../manual/castello-lab.1 DESTINATION ${CMAKE_INSTALL_MANDIR}/man1)
install(FILES ${manual}/castello.bash DESTINATION ${data}/bash-completion/completions RENAME castello)
install(FILES ${manual}/_castello DESTINATION ${data}/zsh/site-functions)
install(FILES ${manual}/castello.fish DESTINATION ${data}/fish/vendor_completions.d)

if(APPLE)
    configure_file(${desktop}/Info.plist.in Info.plist @ONLY) # for macos.sh
    return()
endif()

set(CASTELLO_HOMEPAGE "$ENV{CASTELLO_HOMEPAGE}" CACHE STRING "The address that software centres show")
if(CASTELLO_HOMEPAGE)
    set(homepage_element "<url type=\"homepage\"><![CDATA[${CASTELLO_HOMEPAGE}]]></url>")
endif()
configure_file(${desktop}/${id}.metainfo.xml.in ${id}.metainfo.xml @ONLY)
install(FILES ${CMAKE_CURRENT_BINARY_DIR}/${id}.metainfo.xml DESTINATION ${data}/metainfo)
install(FILES ${desktop}/${id}.desktop DESTINATION ${data}/applications)
install(FILES ${desktop}/${id}.xml DESTINATION ${data}/mime/packages)
install(FILES ${desktop}/${id}.svg DESTINATION ${data}/icons/hicolor/scalable/apps)
install(FILES ${desktop}/${id}.png DESTINATION ${data}/icons/hicolor/256x256/apps)
