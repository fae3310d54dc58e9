# Uses every command and flag, as a script of a user would. It runs in a folder with old-term.wasm and history.edn.
set -eux

ends_with() {
    local expected=$1 code=0
    shift
    "$@" >said.txt || code=$?
    test "$code" = "$expected"
}

for words in "" help --help -h "test --help"; do ends_with 0 splitbrain $words; done
ends_with 0 splitbrain file
test -s splitbrain_test.go
ends_with 2 splitbrain test missing.wasm

ends_with 0 splitbrain test old-term.wasm --year 2023 --suite 2A,2C --run 'initial election' --seeds 1 --no-adversary --jobs 1 --timeout 200
ends_with 0 splitbrain test old-term.wasm --own --suite 3B --run Basic --seeds 1
ends_with 1 splitbrain test old-term.wasm --suite 3C --run 'worst moments' --seeds 1-2 --out found --json
for field in program hash seeds from to tests name runs passed skipped unlucky failures seed at why file averages seconds servers requests bytes commands; do
    grep -q "\"$field\":" said.txt
done
ls found/Faults-at-the-worst-moments-*.json

ends_with 1 check-history --model kv --steps 1000 --porcupine drawn.json history.edn
test -s drawn.json
ends_with 3 check-history missing.edn
