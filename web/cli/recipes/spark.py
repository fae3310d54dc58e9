"""Runs a MapReduce program of Splitbrain on Spark. Every machine needs `splitbrain` on its PATH.

    spark-submit --files mean.js spark.py mean.js OUTPUT INPUT...

The first argument can have options too, as in "grep --pattern whale".
"""

import os
import shlex
import sys

from pyspark import SparkContext
from pyspark.rdd import portable_hash


def run(spark, program, inputs, reduce_tasks):
    """Returns the RDD of the output's lines. Each input is a file, whose name `map` gets in its keys."""

    def stream(lines, step, options=""):
        # By default, Spark gives the command no PATH and ignores its failure.
        command = f"splitbrain stream {step} {program} {options}"
        return lines.pipe(command, env={"PATH": os.environ["PATH"]}, checkCode=True)

    def with_sort_keys(split, lines):
        # The place of a pair keeps the values of its key in the order of the input, as on the simulated cluster.
        return (((line.split("\t", 1)[0], split, place), line) for place, line in enumerate(lines))

    mapped = spark.union([stream(spark.textFile(path, 1), "map", f"--name={shlex.quote(path)}") for path in inputs])
    pairs = stream(mapped, "combine").mapPartitionsWithIndex(with_sort_keys)
    shuffled = pairs.repartitionAndSortWithinPartitions(reduce_tasks, lambda key: portable_hash(key[0]))
    return stream(shuffled.values(), "reduce")


if __name__ == "__main__":
    if len(sys.argv) < 4:
        sys.exit(__doc__)
    program, output, *inputs = sys.argv[1:]
    with SparkContext(appName=f"splitbrain {program}") as spark:
        run(spark, program, inputs, spark.defaultParallelism).saveAsTextFile(output)
