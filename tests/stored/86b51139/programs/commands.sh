# Uses every command and flag, as a script of a user would. It runs in a folder with the other files of programs/, the folder logs/,
# old-term.wasm, and kvraft.wasm, which is also what the Go on the PATH builds of src/kvraft.
set -eux

ends_with() {
    local expected=$1 code=0
    shift
    "$@" >said.txt || code=$?
    test "$code" = "$expected"
}

has_fields() {
    for field; do grep -q "\"$field\":" said.txt; done
}

# Starts a command that goes on, waits for a text, and ends the command with a signal.
goes_on() {
    local text=$1 signal=$2 expected=$3 code=0
    shift 3
    "$@" >running.txt 2>&1 &
    local job=$!
    until grep -q "$text" running.txt; do
        kill -0 $job
        sleep 0.1
    done
    kill -"$signal" $job
    wait $job || code=$?
    test "$code" = "$expected"
}

for words in "" help --help -h "help grade" "merge -h"; do ends_with 0 splitbrain $words; done
for command in play test file check story; do ends_with 0 splitbrain $command --help; done
for word in --version -v; do
    ends_with 0 splitbrain $word
    grep -Eqx '[0-9]+\.[0-9]+\.[0-9]+' said.txt
done
ends_with 2 splitbrain dance
for command in play test grade merge story; do ends_with 2 splitbrain $command --no-such-flag; done
ends_with 3 splitbrain check --no-such-flag

ends_with 0 splitbrain file
test -s splitbrain_test.go
ends_with 2 splitbrain file

goes_on 'http://127.0.0.1:' TERM 143 splitbrain play --port 0 --host 127.0.0.1

ends_with 2 splitbrain test missing.wasm
ends_with 0 splitbrain test kvraft.wasm --year 2024 --suite 4A --run 'in majority' --seeds 1 --no-adversary --jobs 1 --timeout 200
ends_with 0 splitbrain test --own old-term.wasm --suite=3B --run=Basic --seeds=1
ends_with 1 splitbrain test src/kvraft --run 'same key' --seeds 2-2 --out found --json
has_fields program hash seeds from to tests name runs passed skipped unlucky failures seed at why file averages
ls found/*-2.json found/kvraft.wasm
goes_on 'fails with seed 2' INT 130 splitbrain test --watch src/kvraft --port 0 --run 'same key' --seeds 2-2
ls splitbrain-failures/*-2.json

mkdir class staff staff/labrpc
echo 'my homework' >class/di.wasm
echo 'package labrpc' >staff/labrpc/labrpc.go
grading='--lab raft,kvraft --year 2024 --seeds 5-6 --tests staff --jobs 1 --timeout 200 --limit 600 --memory 512'
ends_with 1 splitbrain grade class $grading
ls splitbrain-grades/{class.txt,class.csv,rules.csv,staff/di/sheet.json} splitbrain-grades/students/di/{feedback.txt,results.json,classroom.json}
for i in 1 2; do ends_with 0 splitbrain grade class $grading --shard $i/2 --out shards; done
ends_with 1 splitbrain merge shards --out shards
cmp shards/class.csv splitbrain-grades/class.csv
ends_with 1 splitbrain merge shards
ends_with 2 splitbrain merge class
ends_with 2 splitbrain grade class --rubric missing.json

ends_with 0 splitbrain check counter.jsonl --model counter.js
ends_with 0 splitbrain check objects.csv --key object --initial=7 --nil unknown
ends_with 1 splitbrain check objects.csv --key object --initial=-1 --nil absent --memory 64
ends_with 2 splitbrain check counter.jsonl --model counter.js --steps 1
# The second time it replaces its own file.
for model in register kv; do ends_with 1 splitbrain check --model $model --porcupine drawn.json history.edn; done
test -s drawn.json
ends_with 3 splitbrain check missing.edn

ends_with 0 splitbrain check logs/every-meaning.log --lesson logs/every-meaning.lesson --part 1 --story played.txt
ends_with 1 splitbrain check logs/ships.log --lesson logs/ships.lesson --story played.txt --json
has_fields outcome files parts part servers verdicts findings story place file line play
ends_with 0 splitbrain story played.txt
ends_with 1 splitbrain check /dev/stdin --lesson logs/ships.lesson <logs/ships.log
echo 'follows: ship {who=2} backs ship {leader=1}' >vague.lesson
ends_with 2 splitbrain check logs/ships.log --lesson vague.lesson
ends_with 3 splitbrain check logs/ships.log

ends_with 0 splitbrain story story.txt --protocol words.js
sed 's/= disk(/= memory(/' words.js >forgetful.js
ends_with 1 splitbrain story story.txt --protocol forgetful.js
ends_with 0 splitbrain story played.txt --base http://127.0.0.1:8080/
grep -q '^http://127.0.0.1:8080/#story=' said.txt
ends_with 2 splitbrain story missing.txt
goes_on '#story=' TERM 143 splitbrain story --watch played.txt
