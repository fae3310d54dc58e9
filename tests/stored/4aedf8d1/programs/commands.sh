# Uses every command and flag that is new in this release, as a script of a user would. It runs in a folder with the other files of programs/.
set -eux -o pipefail

has_fields() {
    for field; do grep -q "\"$field\":" said.txt; done
}

printf '[1]\t3\n[2]\t1\n' >histogram.txt
side='--file stop.txt --param letters=3'
splitbrain job histogram.js sea.txt $side --as-in paper --faults all --json >said.txt
has_fields reads local rack remote
LC_ALL=C sort splitbrain-output/mr-out-* | cmp - histogram.txt
splitbrain job 'mapper.py 4' reducer.py sea.txt --param weight=2 --as-in lab --out - | cmp - <(printf 'ship\t2\nwhale\t4\n')

splitbrain stream all histogram.js sea.txt $side | cmp - histogram.txt
test "$(splitbrain stream files histogram.js)" = stop.txt
echo '{}' >state.json
splitbrain stream map histogram.js sea.txt $side --state state.json >pairs.txt
splitbrain stream partition histogram.js $side --state state.json --reduce-tasks 2 <pairs.txt >said.txt
grep -qx $'1\tship\tsea.txt' said.txt
splitbrain stream next histogram.js $side --state state.json >said.txt
has_fields step round readsOriginal

splitbrain copy site --python
ls site/THIRD-PARTY-NOTICES.txt site/python/*
