# Uses every command and flag that is new in this release, as a script of a user would. It runs in a folder with the other files of programs/.
set -eux -o pipefail

ends_with() {
    local expected=$1 code=0
    shift
    "$@" >said.txt || code=$?
    test "$code" = "$expected"
}

# Prints the value of an expression in JavaScript, in which `said` is the output of the last command.
read_json() {
    node --print "const said = JSON.parse(fs.readFileSync('said.txt', 'utf8')); $1"
}

ends_with 0 splitbrain story subjects.txt
mv said.txt unexplained.txt
ends_with 0 splitbrain story subjects.txt --explain
test "$(wc -l <said.txt)" -gt "$(wc -l <unexplained.txt)"

ends_with 0 splitbrain story subjects.txt --explain --json
decisive='said.explanations.flatMap(({ checks }) => checks).find(({ decisive }) => decisive)'
test "$(read_json "$decisive.code")" = vote-free
test "$(read_json "$decisive.values[0].value")" = S2

ends_with 0 splitbrain story demonstrations/election
ends_with 0 splitbrain story demonstrations/retry-rule-off

# The items of a line can change places, which is a warning unless the order matters.
printf 'sea whale\nsea ship\n' >pairs.txt
printf 'sea squid\n' >more-pairs.txt
ends_with 0 splitbrain job lists.js pairs.txt more-pairs.txt --reduce-tasks 1
ends_with 1 splitbrain job lists.js pairs.txt more-pairs.txt --reduce-tasks 1 --ordered
