#!/bin/sh
# Runs a MapReduce program of Splitbrain on Hadoop. Every machine needs `splitbrain` on its PATH.
#
#     hadoop.sh mean.js OUTPUT INPUT
set -eu

program=$(basename "$1")
mapred streaming -files "$1" -output "$2" -input "$3" \
  -mapper "splitbrain stream map $program" \
  -combiner "splitbrain stream combine $program" \
  -reducer "splitbrain stream reduce $program"
