cmake_minimum_required(VERSION 3.18)
project(PlanetaryWalk CXX)

find_package(Planetary REQUIRED)
find_path(OPUS_HEADERS opus/opus.h REQUIRED)
find_library(OPUS_LIBRARY opus REQUIRED)

# "ops game export" writes Survival.h into the folder "game".
add_executable(walk walk.cpp)
target_compile_features(walk PRIVATE cxx_std_17)
target_include_directories(walk PRIVATE game ${OPUS_HEADERS})
target_link_libraries(walk PRIVATE Planetary::Client ${OPUS_LIBRARY})
planetary_copy_runtime(walk)
