# Uses every command and flag that is new in this release, as a script of a user would. It runs in a folder with the other files of
# programs/, the folder logs/, and kvraft.wasm, which is also what the Go on the PATH builds of src/kvraft.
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

printf 'Lima 3\nOslo 70\nSão Paulo 230\n' >means.txt
cluster='--workers 3 --backup-tasks --local-disks --task-timeout 5 --seed 7'
ends_with 0 splitbrain job mean.js rain.csv --skip-header --records lines --reduce-tasks 2 --combiner on $cluster --faults all --save-run --json
has_fields program outcome input seed fingerprint duration faults redone counters files lines savedRun failure skipped
ls splitbrain-output/{_SUCCESS,_run.json}
LC_ALL=C sort splitbrain-output/mr-out-{0,1} | cmp - means.txt
ends_with 1 splitbrain job mean.js rain.csv --out failed
faults=crash,disk-loss,pause,straggler,isolation,message-loss
ends_with 0 splitbrain job mean.js rain.csv kvraft.wasm --skip-bad-records --skip-bad-files --faults $faults --out -
LC_ALL=C sort said.txt | cmp - means.txt
ends_with 0 splitbrain job grep - --pattern Paulo --out - <rain.csv
grep -q 'Paulo,230' said.txt
ends_with 2 splitbrain job missing.js rain.csv

splitbrain stream map mean.js --skip-header --name rain --records lines --encoding utf-8 <rain.csv | LC_ALL=C sort >pairs.txt
test "$(head -n 1 pairs.txt)" = $'Lima\t{"sum":2,"rows":1}'
splitbrain stream combine mean.js <pairs.txt | splitbrain stream reduce mean.js --plain | cmp - means.txt
ends_with 1 splitbrain stream map mean.js rain.csv
ends_with 0 splitbrain stream map grep rain.csv --pattern Paulo --skip-bad-records
ends_with 2 splitbrain stream shuffle mean.js

search='--nodes 3 --seed 1 --jobs 1 --timeout 200'
ends_with 0 splitbrain search register.js $search --runs 90 --shard 2/3 --without loss --json
has_fields file outcome nodes seeds shard properties assumptions searches without verdict kind counterexample
sed 's/= disk(/= memory(/' register.js >forgetful.js
ends_with 1 splitbrain search forgetful.js $search --runs 500 --needs --out found --base http://127.0.0.1:8080/ --json
has_fields seed property events link test command
ends_with 1 splitbrain story found/*.story.txt --protocol forgetful.js --json
has_fields file holds error
ends_with 0 splitbrain story found/*.story.txt --protocol register.js --json
has_fields title beats questions link
echo 'start(() => {});' >unchecked.js
ends_with 3 splitbrain search unchecked.js --runs 1 --jobs 1
ends_with 2 splitbrain search missing.js
splitbrain search register.js --watch --runs 1 --jobs 1 >running.txt 2>&1 &
until grep -q 'reads see the last write' running.txt; do
    kill -0 $!
    sleep 0.1
done
kill $!
ends_with 143 wait $!

ends_with 2 splitbrain check logs/outage.log --patterns logs/outage.lesson --report incident.md --json
has_fields kind outcome alerts incident summary period leaders outages scope saved
test -s incident.md -a -s incident.svg
echo '{:process 0 :type :invoke :f :read} {:process 0 :type :ok :f :read :value 1}' | ends_with 1 splitbrain check - --json
has_fields kind file verdict model operations keys steps notes doubt shortage failure

ends_with 1 splitbrain test src/kvraft --year 2024 --run 'same key' --seeds 2-2 --jobs 1 --save-program saved.wasm --json
has_fields notes classes course missed limit warnings class cause notTested
cmp saved.wasm kvraft.wasm
mkdir class
echo 'my homework' >class/di.wasm
touch class/carl.zip
ends_with 1 splitbrain grade class --lab raft --missed 0.5 --gradescope results --jobs 1 --json
has_fields out shard submissions skipped student points maxPoints coursePoints untestedPoints items reason
ls results/results.json splitbrain-grades/causes.csv

ends_with 0 splitbrain copy site --texts --go
ls site/{splitbrain.js,embed.html}
ends_with 2 splitbrain copy
for shell in bash zsh fish powershell; do ends_with 0 splitbrain completion $shell; done
ends_with 2 splitbrain completion csh
