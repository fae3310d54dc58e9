import os
import sys

for line in sys.stdin:
    for word in line.split():
        if len(word) >= int(sys.argv[1]):
            print(word, os.environ.get("weight", "1"), sep="\t")
            print("reporter:counter:words,long,1", file=sys.stderr)
