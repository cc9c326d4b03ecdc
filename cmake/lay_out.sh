#!/bin/sh
# lay_out.sh BOLT PROGRAM, for cmake/layout.cmake: in a folder with layout.yaml. The layout only adds speed, so its failure fails no build.
bolt=$1 program=$2
grep -qF .bolt.org.text "$program" && exit 0  # BOLT refuses its own output
if "$bolt" "$program" -o laid_out.new --data=layout.yaml --infer-stale-profile --reorder-blocks=ext-tsp --reorder-functions=cdsort --split-functions --split-all-cold --split-eh >layout.log 2>&1; then
  mv laid_out.new "$program"
else
  echo "warning: BOLT failed, so simulated runs take a seventh longer; log: $PWD/layout.log" >&2
fi
