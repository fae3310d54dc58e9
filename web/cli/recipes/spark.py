"""Runs a MapReduce program of Splitbrain on Spark. Every machine needs `splitbrain` on its PATH.

    spark-submit spark.py PROGRAM OUTPUT INPUT... [options]

An input is a file, a folder or a pattern. --help lists the options, which mean the same as for `splitbrain job` and `splitbrain stream`.
"""

from __future__ import annotations

import argparse
import json
import os
import re
import shlex
import subprocess
import sys
import tempfile
from collections import Counter
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from pyspark import RDD, Accumulator, AccumulatorParam, Broadcast, SparkContext, SparkFiles, StorageLevel
from pyspark.sql import SparkSession

# A file of up to this size is one map task, and reaches `stream` byte for byte. Spark splits a larger one into lines.
MAX_WHOLE_BYTES = 256 << 20
COUNTER = re.compile(r"reporter:counter:splitbrain,(.*),(\d+)")

OPTIONS = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
OPTIONS.add_argument("program")
OPTIONS.add_argument("paths", nargs="*", metavar="OUTPUT INPUT")
OPTIONS.add_argument("--reduce-tasks", type=int)
OPTIONS.add_argument("--combiner", choices=["on", "off"])
for option in ["--file", "--param", "--pattern", "--records", "--encoding"]:
    OPTIONS.add_argument(option, action="append", default=[])
for option in ["--skip-header", "--skip-bad-records", "--plain"]:
    OPTIONS.add_argument(option, action="store_true")


def flags(options: argparse.Namespace, *names: str) -> list[str]:
    """Returns the words that pass these options on."""
    words = []
    for name in names:
        value = getattr(options, name.replace("-", "_"))
        words += [f"--{name}"] if value is True else [f"--{name}={one}" for one in value or []]
    return words


@dataclass
class Input:
    name: str
    path: str
    size: int


def expand(spark: SparkContext, typed: str) -> Iterator[Input]:
    """Yields the files of an input, under the names and in the order that `splitbrain job` gives them."""
    path = spark._jvm.org.apache.hadoop.fs.Path(typed)
    system = path.getFileSystem(spark._jsc.hadoopConfiguration())

    def walk(status: Any) -> Iterator[Input]:
        full = status.getPath()
        if status.isFile():
            name = full.toString() if path.toUri().getScheme() else full.toUri().getPath()
            if not path.isAbsolute():
                name = os.path.relpath(name, system.getWorkingDirectory().toUri().getPath())
            # Spark reads each path as a pattern again.
            yield Input(name, re.sub(r"[\\*?\[\]{}]", r"\\\g<0>", full.toString()), status.getLen())
            return
        for child in sorted(system.listStatus(full), key=lambda child: child.getPath().getName()):
            if not child.getPath().getName().startswith((".", "_")):
                yield from walk(child)

    files = [file for status in system.globStatus(path) or [] for file in walk(status)]
    if not files:
        sys.exit(f"There is no file in {typed}.")
    yield from files


class ByTask(AccumulatorParam):
    """Keeps the counters of each task apart, so that a task that runs twice counts once."""

    def zero(self, _: dict) -> dict:
        return {}

    def addInPlace(self, known: dict, more: dict) -> dict:
        known.update(more)
        return known


@dataclass
class Round:
    """One round of one step. `files` are the program, its side files and its state, by their paths in a task's folder."""

    options: argparse.Namespace
    words: list[str]
    files: Broadcast
    counters: Accumulator

    def stream(self, phase: str, chunks: Iterable[bytes], words: list[str], task: object = None) -> Iterator[bytes]:
        """Yields the lines that a phase of `splitbrain stream` writes."""
        with tempfile.TemporaryDirectory() as folder:
            for name, content in self.files.value.items():
                Path(folder, name).parent.mkdir(parents=True, exist_ok=True)
                Path(folder, name).write_bytes(content)
            with tempfile.TemporaryFile() as given, tempfile.TemporaryFile() as written:
                given.writelines(chunks)
                given.seek(0)
                command = ["splitbrain", "stream", phase, *self.words, *words]
                done = subprocess.run(command, cwd=folder, stdin=given, stdout=written, stderr=subprocess.PIPE)
                errors = done.stderr.decode()
                if done.returncode != 0:
                    raise RuntimeError(errors)
                sys.stderr.write(errors)
                if task is not None:
                    counted = {name.replace("%2C", ","): int(total) for name, total in COUNTER.findall(errors)}
                    self.counters.add({(phase, task): counted})
                written.seek(0)
                yield from written

    def map(self, name: str, split: int, chunks: Iterable[bytes]) -> Iterator[bytes]:
        words = flags(self.options, "records", *(["skip-header"] if split == 0 else []))
        pairs = self.stream("map", chunks, [f"--name={name}", *words], (name, split))
        return self.stream("combine", pairs, []) if self.options.combiner == "on" else pairs

    def map_file(self, spark: SparkContext, file: Input) -> RDD:
        if file.size <= MAX_WHOLE_BYTES:
            return spark.binaryFiles(file.path, 1).values().flatMap(lambda whole: self.map(file.name, 0, [whole]))
        if self.options.encoding or "whole" in self.options.records:
            sys.exit(f"{file.name} is so large that Spark splits it, which rules out --encoding and --records whole.")

        # `textFile` would hide invalid bytes behind U+FFFD, which a valid file can contain too. A table keeps the bytes.
        rows = SparkSession(spark).read.text(file.path).selectExpr("cast(value as binary)")
        lines = rows.rdd.map(lambda row: bytes(row[0]) + b"\n")
        return lines.mapPartitionsWithIndex(lambda split, part: self.map(file.name, split, part))

    def map_output(self, output: RDD) -> RDD:
        return output.mapPartitionsWithIndex(lambda part, lines: self.map(f"mr-out-{part}", 0, lines))

    def reduce(self, pairs: RDD, tasks: int) -> RDD:
        def with_sort_keys(split: int, lines: Iterable[bytes]) -> Iterator[tuple]:
            # The place of a pair keeps the values of its key in the order of the input, as on the simulated cluster.
            for place, line in enumerate(self.stream("partition", lines, [f"--reduce-tasks={tasks}"])):
                task, key, value = line.split(b"\t", 2)
                yield (int(task), key, split, place), key + b"\t" + value

        keyed = pairs.mapPartitionsWithIndex(with_sort_keys)
        shuffled = keyed.repartitionAndSortWithinPartitions(tasks, lambda key: key[0]).values()
        words = flags(self.options, "plain")
        return shuffled.mapPartitionsWithIndex(lambda task, lines: self.stream("reduce", lines, words, task))


def run(spark: SparkContext, program: str, inputs: list[str], reduce_tasks: int) -> RDD:
    """Returns the RDD of the output's lines. `program` can have options too, as in "grep --pattern whale"."""
    spark.addPyFile(__file__)
    return run_steps(spark, OPTIONS.parse_intermixed_args(shlex.split(program)), inputs, reduce_tasks)


def run_steps(spark: SparkContext, options: argparse.Namespace, typed: list[str], reduce_tasks: int) -> RDD:
    name = os.path.basename(options.program)
    # The second place is that of `spark-submit --files`. An example is in neither.
    places = [path for path in [options.program, SparkFiles.get(name)] if os.path.isfile(path)]
    program = {name: Path(places[0]).read_bytes()} if places else {}
    side = {f"side/{os.path.abspath(path)}": Path(path).read_bytes() for path in options.file}

    def round_at(state: dict) -> Round:
        words = [name, "--state=state.json", *flags(options, "param", "pattern", "encoding", "skip-bad-records")]
        files = spark.broadcast({**program, **side, "state.json": json.dumps(state).encode()})
        return Round(options, words + [f"--file={path}" for path in side], files, spark.accumulator({}, ByTask()))

    inputs = [file for path in typed for file in expand(spark, path)]
    if len({file.path for file in inputs}) < len(inputs):
        sys.exit("A file is named twice, so its records would count twice.")
    wanted = tuple(f"/{line.decode()[:-1]}" for line in round_at({}).stream("files", [], []))
    read = [file for file in inputs if f"/{file.name}".endswith(wanted)]
    for file in read:
        side[f"side/{os.path.abspath(file.name)}"] = b"".join(spark.binaryFiles(file.path).values().collect())
    inputs = [file for file in inputs if file not in read] or inputs

    state, output = {"readsOriginal": True}, spark.emptyRDD()
    while state:
        if state["readsOriginal"]:
            present = round_at({**state, "output": b"".join(output.collect()).decode()})
            pairs = spark.union([present.map_file(spark, file) for file in inputs])
        else:
            present = round_at(state)
            pairs = present.map_output(output)
        previous = output
        output = present.reduce(pairs, options.reduce_tasks or reduce_tasks).persist(StorageLevel.DISK_ONLY)
        # The counters are complete only when every task has run.
        output.count()
        previous.unpersist()
        counters = sum(map(Counter, present.counters.value.values()), Counter())
        state = json.loads(b"".join(round_at({**state, "counters": list(counters.items())}).stream("next", [], [])))
    return output.map(lambda line: line[:-1].decode())


if __name__ == "__main__":
    if len(sys.argv) < 4:
        sys.exit(OPTIONS.format_help())
    first = [sys.argv[1]] if os.path.isfile(sys.argv[1]) else shlex.split(sys.argv[1])
    given = OPTIONS.parse_intermixed_args(first + sys.argv[2:])
    if len(given.paths) < 2:
        OPTIONS.error("name the output folder, and at least one input")
    with SparkContext(appName=f"splitbrain {given.program}") as context:
        run_steps(context, given, given.paths[1:], context.defaultParallelism).saveAsTextFile(given.paths[0])
