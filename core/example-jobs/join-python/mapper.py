import csv
import sys
from os import environ, path

file = environ["mapreduce_map_input_file"]
name = path.basename(file).lower()
is_shop = name.startswith("shops")
table = "shop" if is_shop else "sale"

rows = csv.reader(
    sys.stdin,
    skipinitialspace=True,
    strict=True,
)
for row in rows:
    # A tab in a cell would end it.
    words = (cell.split() for cell in row)
    cells = [" ".join(w) for w in words]
    while cells and not cells[-1]:
        cells.pop()
    if not cells:
        continue
    if len(cells) != 2 or not cells[0]:
        why = "is not id,text with a comma"
        raise ValueError(f"{row} {why}")
    key, text = cells
    print(key, table, text, sep="\t")
