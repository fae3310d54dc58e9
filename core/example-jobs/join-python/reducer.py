import sys
from itertools import groupby, product

lines = map(str.strip, sys.stdin)
rows = (line.split("\t") for line in lines)
groups = groupby(rows, lambda row: row[0])
for key, group in groups:
    tables = {"shop": [], "sale": []}
    for _, table, text in group:
        tables[table].append(text)
    for pair in product(*tables.values()):
        print(key, ",".join(pair), sep="\t")
