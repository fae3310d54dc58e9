# Uses every command and flag that is new in this release, as a script of a user would. It runs in a folder with the other files of programs/.
set -eux -o pipefail

ends_with() {
    local expected=$1 code=0
    shift
    "$@" >said.txt || code=$?
    test "$code" = "$expected"
}

has_fields() {
    for field; do grep -q "\"$field\":" said.txt; done
}

sorting=(
    -D stream.num.map.output.key.fields=2
    -D 1:mapreduce.job.output.key.comparator.class=org.apache.hadoop.mapred.lib.KeyFieldBasedComparator
    --jobconf 'mapreduce.partition.keycomparator.options=-k1,1 -k2,2nr'
    -jobconf mapreduce.partition.keypartitioner.options=-k1,1
    --partitioner org.apache.hadoop.mapred.lib.KeyFieldBasedPartitioner
)
printf 'Oslo\t30\nLima\t12\n' >largest.txt
ends_with 0 splitbrain job cat first.py guests.txt "${sorting[@]}" -numReduceTasks 2 --expect largest.txt --json
has_fields notes trial expected matches tolerated expectedRecords actualRecords changed missing extra first

echo 'function map(key, line, emit) { emit("all", line); } function reduce(key, lines, emit) { emit(key, lines[0]); }' >any.js
ends_with 1 splitbrain job any.js guests.txt --records lines --strict --json
grep -q '"outcome": *"equal"' said.txt

ends_with 0 splitbrain story --list --json
has_fields stories name title
ends_with 0 splitbrain story without/atomic-rename --json
has_fields warnings again rule beats take
ends_with 0 splitbrain search paxos --runs 1 --jobs 1

ends_with 0 splitbrain check bars.txt --json
has_fields drawn drawing clients initial bars client label start end unknown outcomes values order conflict
echo '{:process 0 :type :invoke :f :read} {:process 0 :type :ok :f :read :value 1}' >read.edn
ends_with 1 splitbrain check read.edn --initial nil
