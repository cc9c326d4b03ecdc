#!/usr/bin/env bash
# cached_compiler.bash SOURCE BUILD COMPILER ARGUMENT...: compiles through ccache, so that all checkouts share their results.
# No absolute path of this checkout may reach the compiler or its output: sources are named by the links in BUILD/source, and the current folder, which
# clang stores in a precompiled header, by /proc.
source=$1 build=$2
shift 2
arguments=()
for argument; do
  case $argument in
    "$build"/*) argument=${argument#"$build"/} ;;
    "$source"/*) argument=source${argument#"$source"} ;;
    "-I$source") argument=-Isource ;;
  esac
  arguments+=("$argument")
done
# CCACHE_DEPEND: a precompiled header knows its headers by their bytes, comments included, so the preprocessor's output is not enough to go by.
exec env PWD=/proc/self/cwd CCACHE_NOHASHDIR=1 CCACHE_DEPEND=1 CCACHE_SLOPPINESS=pch_defines,time_macros,include_file_mtime,include_file_ctime \
  ccache "${arguments[@]}"
