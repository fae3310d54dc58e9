import sys
from itertools import groupby

for town, rows in groupby((line.split() for line in sys.stdin), lambda row: row[0]):
    print(*next(rows), sep="\t")
