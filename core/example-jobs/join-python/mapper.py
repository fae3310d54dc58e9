import sys
from os import environ

file = environ["mapreduce_map_input_file"]
is_shop = file.endswith("shops.csv")
table = "shop" if is_shop else "sale"

for line in sys.stdin:
    key, text = line.strip().split(",")
    print(key, table, text, sep="\t")
