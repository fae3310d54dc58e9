import sys

# The lines arrive sorted by word.
last, total = None, 0
for line in sys.stdin:
    word, count = line.split("\t")
    if last and word != last:
        print(f"{last}\t{total}")
        total = 0
    last = word
    total += int(count)
if last:
    print(f"{last}\t{total}")
