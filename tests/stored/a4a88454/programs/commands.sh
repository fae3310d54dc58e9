# Uses every command and flag that is new in this release, as a script of a user would. It runs in a folder with the other files of programs/.
set -eux -o pipefail

ends_with() {
    local expected=$1 code=0
    shift
    "$@" >said.txt || code=$?
    test "$code" = "$expected"
}

printf 'b a b\n' >words.txt
printf 'b 2\na 1\n' >reversed.txt
ends_with 0 splitbrain job word-count words.txt --reduce-tasks 1 --expect reversed.txt --verbose
ends_with 1 splitbrain job word-count words.txt --reduce-tasks 1 --expect reversed.txt --ordered

ends_with 0 splitbrain story figure-8.txt --json
grep -q '"holds": *true' said.txt

ends_with 0 splitbrain check etcd.log --verbose
