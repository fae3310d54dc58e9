"""Runs several jobs by the recipe in one Spark, which takes long to start. The file `jobs.json` lists them."""

import json
import os

from pyspark import SparkContext
from spark import run

with SparkContext() as spark, open("jobs.json", encoding="utf-8") as jobs:
    for job in json.load(jobs):
        run(spark, job["words"], job["inputs"], 2).saveAsTextFile(os.path.join("out", job["name"]))
