cmake_minimum_required(VERSION 3.16)
project(PlanetaryWalk CXX)

find_package(Planetary REQUIRED)

# "ops game export" writes Survival.h into the folder "game".
add_executable(walk walk.cpp)
target_compile_features(walk PRIVATE cxx_std_17)
target_include_directories(walk PRIVATE game)
target_link_libraries(walk PRIVATE Planetary::Client)
planetary_copy_runtime(walk)
