# find_package(Planetary) defines the target Planetary::Client, and planetary_copy_runtime(TARGET).
# Set Planetary_DIR to this folder: the toolchain file of the Android NDK hides CMAKE_PREFIX_PATH.

# PLANETARY_RUNTIME is a folder of lib/. By default it is that of the platform being built for.
if(NOT PLANETARY_RUNTIME)
  string(TOLOWER "${CMAKE_SYSTEM_PROCESSOR}" _planetary_processor)
  if(APPLE AND CMAKE_OSX_ARCHITECTURES)
    set(_planetary_processor "${CMAKE_OSX_ARCHITECTURES}")
  endif()
  string(REGEX REPLACE "^(x86_64|amd64)$" "x64" _planetary_processor "${_planetary_processor}")
  string(REPLACE "aarch64" "arm64" _planetary_processor "${_planetary_processor}")
  if(WIN32)
    set(PLANETARY_RUNTIME "win-${_planetary_processor}")
  elseif(APPLE)
    set(PLANETARY_RUNTIME "osx-${_planetary_processor}")
  elseif(ANDROID)
    set(PLANETARY_RUNTIME "linux-bionic-${_planetary_processor}")
  else()
    set(PLANETARY_RUNTIME "linux-${_planetary_processor}")
  endif()
endif()

get_filename_component(_planetary_root "${CMAKE_CURRENT_LIST_DIR}/../../.." ABSOLUTE)
set(_planetary_folder "${_planetary_root}/lib/${PLANETARY_RUNTIME}")
if(NOT IS_DIRECTORY "${_planetary_folder}")
  set(Planetary_FOUND FALSE)
  set(Planetary_NOT_FOUND_MESSAGE "The package has no library for ${PLANETARY_RUNTIME}. './build native ${PLANETARY_RUNTIME}' adds it.")
  return()
endif()

if(NOT TARGET Planetary::Client)
  add_library(Planetary::Client SHARED IMPORTED)
  set_target_properties(Planetary::Client PROPERTIES INTERFACE_INCLUDE_DIRECTORIES "${_planetary_root}/include")
  if(WIN32)
    set_target_properties(Planetary::Client PROPERTIES
      IMPORTED_LOCATION "${_planetary_folder}/planetary.dll" IMPORTED_IMPLIB "${_planetary_folder}/planetary.lib")
  else()
    set_target_properties(Planetary::Client PROPERTIES IMPORTED_LOCATION "${_planetary_folder}/libplanetary${CMAKE_SHARED_LIBRARY_SUFFIX}")
  endif()
endif()

# Copies the library, and libsodium where it needs that, beside the target's file, so that the folder can be shipped.
function(planetary_copy_runtime target)
  get_target_property(library Planetary::Client IMPORTED_LOCATION)
  get_filename_component(folder "${library}" DIRECTORY)
  file(GLOB files "${folder}/*${CMAKE_SHARED_LIBRARY_SUFFIX}")
  add_custom_command(TARGET ${target} POST_BUILD COMMAND "${CMAKE_COMMAND}" -E copy_if_different ${files} "$<TARGET_FILE_DIR:${target}>")
  set_property(TARGET ${target} APPEND PROPERTY BUILD_RPATH "$<IF:$<PLATFORM_ID:Darwin>,@loader_path,$ORIGIN>")
endfunction()
