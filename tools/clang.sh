# Finds a C compiler and an archiver for WebAssembly, which the interpreter of user programs needs because it is written
# in C. This file is sourced, not run.
#
# Sets CC_wasm32_unknown_unknown and AR_wasm32_unknown_unknown, which cargo uses for C code, unless they are already set.
# Apple's clang cannot compile for WebAssembly, so each compiler is tested.

knows_wasm() { printf 'int f(void) { return 1; }' | "$1" --target=wasm32-unknown-unknown -c -x c -o /dev/null - >/dev/null 2>&1; }

# first TEST NAME...: prints the first program that is installed and passes the test.
first() {
    local test=$1 name
    shift
    for name in "$@"; do
        if command -v "$name" >/dev/null 2>&1 && "$test" "$name"; then
            printf '%s\n' "$name"
            return
        fi
    done
}

new_enough() {
    local version
    version=$(printf '__clang_major__' | "$1" -E -P -x c - 2>/dev/null) || return
    [ "$version" -ge "$CLANG_OLDEST" ] 2>/dev/null && knows_wasm "$1"
}

archiver_runs() { "$1" --version >/dev/null 2>&1; }

clangs() { printf 'clang\n'; for version in $CLANG_VERSIONS; do printf 'clang-%s\n' "$version"; done; }
archivers() { clangs | sed 's/clang/llvm-ar/'; }
brewed() { printf '%s\n' "${HOMEBREW_PREFIX:-/opt/homebrew}/opt/llvm/bin/$1" /usr/local/opt/llvm/bin/"$1"; }

# The missing quotes are intended: each word is one name.
: "${CC_wasm32_unknown_unknown:=$(first new_enough $(clangs) $(brewed clang) "$ZIG_HOME/clang")}"
: "${AR_wasm32_unknown_unknown:=$(first archiver_runs "${CC_wasm32_unknown_unknown/clang/llvm-ar}" $(archivers) $(brewed llvm-ar) "$ZIG_HOME/llvm-ar")}"
export CC_wasm32_unknown_unknown AR_wasm32_unknown_unknown
