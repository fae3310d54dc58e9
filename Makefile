# `make play` and `make test` are all that a newcomer needs; `make` lists the rest. Each command installs what it needs and the machine
# lacks, prints a line for each stage, and does again only what a changed file made stale.

.DEFAULT_GOAL := help
.SUFFIXES:
SHELL := /bin/bash

PORT ?= 8080
export PORT

# A user's RUSTFLAGS go only to this machine's target. Options for its linker and its processor would break WebAssembly.
ifneq ($(origin RUSTFLAGS),undefined)
export CARGO_TARGET_$(shell rustc --print host-tuple | tr a-z.- A-Z__)_RUSTFLAGS := $(RUSTFLAGS)
unexport RUSTFLAGS
endif

# Settings that users have for other projects. They would leave out packages, move Cargo's output, or change what tools build and print.
unexport NODE_ENV CARGO_BUILD_TARGET CARGO_BUILD_TARGET_DIR FORCE_COLOR GREP_OPTIONS
# pip refuses to install for the user within a virtual environment.
export PIP_USER := false
# These options overrule the user's settings of npm. The workspaces must be links, and Vite needs its optional native part.
npm_ci := npm ci --include=dev --include=optional --include=peer --bin-links --no-install-links --install-strategy=hoisted --package-lock

# Marks of what has been done, and the log of each stage.
OUT := target/make

# ---- What is made from what ----------------------------------------------------------------------------------------------------
# Folders are listed beside their files: a file that went away makes stale as well. Manuals are named where they are read.
files = $(wildcard $(shell find $(wildcard $(1)) \( -name node_modules -o -name target -o -name '*.md' $(2) \) -prune -o -print))
# The same without Rust's unit tests, which no program contains.
code = $(call files,$(1),-o -name tests -o -name '*tests.rs')
EVERYTHING := $(wildcard $(shell git ls-files --cached --others --exclude-standard 2>/dev/null))

RUST_SETUP := Cargo.toml Cargo.lock rust-toolchain.toml .cargo/config.toml \
	$(wildcard core/Cargo.toml core/mit/Cargo.toml core/addons/*/Cargo.toml web/Cargo.toml web/modules/*/Cargo.toml)
CRATE := $(RUST_SETUP) $(call code,core/src) $(wildcard core/example-protocols/*.js core/example-jobs/*.js)
LABS := $(call code,core/mit/src)
LOGS := $(call code,core/addons/server-logs/src core/addons/server-logs/formats core/addons/log-questions/src)
INTERPRETER := $(call code,web/modules/script/src)
BINDING := $(call code,web/src web/modules/allocator/src)
ENGINE := $(CRATE) $(LABS) $(LOGS) $(INTERPRETER) $(BINDING) $(call code,web/modules/engine/src web/modules/extras/src)
# The program behind `cargo sweep`, `cargo labs` and `cargo protocol`.
RUNNERS := $(CRATE) $(LABS) $(INTERPRETER) tests/Cargo.toml $(call files,tests/runner tests/bench)
RUST := $(RUST_SETUP) $(filter %.rs %/Cargo.toml,$(EVERYTHING))

# npm chooses packages by the version of Node. Under another version they are stale, and so is all that Node has built or tested.
NODE := node_modules/.installed-by-node-$(shell node --version 2>/dev/null)
BIN := node_modules/.bin

WASM := web/pkg/splitbrain_bg.wasm
WASM_SOURCES := $(ENGINE) $(call files,tools/bindgen) tools/build-wasm.sh tools/finish-modules.mjs tools/patch.mjs tools/wasm.sh \
	tools/load-failure.mjs tools/clang.sh tools/versions.sh
SHARED := core/src/base/not-text.json $(call files,web/shared/src core/example-jobs core/example-protocols core/scenarios web/modules/script/src/module \
	web/addons/go-host/src web/addons/go-host/go web/addons/python/src tools/notices tools/patch.mjs) web/tsconfig.json www/tsconfig.json
PAGE_SOURCES := $(SHARED) $(call files,www/src www/build) $(wildcard web/package/protocol*.d.ts)
CLI_SOURCES := $(SHARED) $(call files,web/cli/src) tools/serve.mjs
TYPES := web/pkg/script.d.ts
DIST := www/dist/index.html
ELEMENT := web/pkg/element/element.js
CLI := web/pkg/cli/splitbrain.js
SIMULATION := web/pkg/simulation.js
PAGE := web/pkg/page/index.html
PACKAGE_SOURCES := $(wildcard web/package/* LICENSE-*)
PACKAGE := $(ELEMENT) $(CLI) $(SIMULATION) $(PAGE) $(PACKAGE_SOURCES)
VERSION := $(shell sed -n 's/^version = "\(.*\)"/\1/p' Cargo.toml)
TARBALL := target/splitbrain-$(VERSION).tgz
# Our labs in Go, as a student would write them, and versions with one bug each. The page offers one of these to try.
GO := target/go/raft.wasm
GO_EXAMPLE := target/go/lost-vote.wasm
GO_SOURCES := $(call files,tests/go/src tests/go/2026 web/addons/go-host/go) \
	$(filter-out %.test.mjs tests/go/proofs.mjs,$(wildcard tests/go/*.mjs)) tools/versions.sh

# With QUICK=1, as in `make play` and `make test`, the modules are compiled sooner and are larger and slower.
# The mark says that the modules in web/pkg are the published ones, which then serve for both.
PUBLISHED_MARK := $(OUT)/published
PUBLISHED := $(if $(QUICK),,yes)
# The example in Go is built only if Go is installed.
EXAMPLE := $(if $(shell tools/go.sh 2>/dev/null),$(GO_EXAMPLE))
BUILD_TOOLS := rust wasm-target clang node
# Builds files side by side.
build = $(MAKE) --no-print-directory --silent --jobs=4
# Takes a name, a sentence and a command. It prints the command's output only after a failure.
step = tools/stage.sh build

# A build that fails must not leave its target looking fresh.
.DELETE_ON_ERROR:

$(NODE): package.json package-lock.json www/package.json web/cli/package.json web/shared/package.json $(wildcard web/addons/*/package.json)
	@$(step) npm "installing the npm packages" $(npm_ci)
	@touch $@

# `wasm-pack build web` writes into web/pkg too, and replaces its package.json. So this runs before all that needs Node, and
# removes what wasm-pack left. The copies keep the times of their sources.
.PHONY: package-sources
$(NODE): | package-sources
package-sources:
	@mkdir -p web/pkg && rm -rf web/pkg/.gitignore web/pkg/splitbrain_web* web/pkg/snippets
	@cp -p $(PACKAGE_SOURCES) web/pkg/

# No prerequisite of the modules has a recipe, because make would then start every other job before this, the longest one.
.PHONY: unpublished
$(WASM): $(WASM_SOURCES) $(if $(PUBLISHED),$(if $(wildcard $(PUBLISHED_MARK)),,unpublished))
	@rm -f $(PUBLISHED_MARK)
	@$(step) modules "compiling the engine to WebAssembly, which takes minutes" tools/build-wasm.sh $(if $(PUBLISHED),wasm,quick)
	@$(if $(PUBLISHED),touch $(PUBLISHED_MARK))

# The published types of the three modules. This file is written last.
$(TYPES): $(WASM) $(NODE) tools/public-calls.mjs tools/public-types.mjs
	@$(step) public-types "writing the published types" node tools/public-types.mjs web/pkg

# The element for the pages of others, which uses the engine in the same folder.
$(ELEMENT): $(WASM) $(NODE) $(PAGE_SOURCES) www/package.config.ts
	@$(step) element "bundling the element" sh -ec '\
		$(BIN)/vite build www --config www/package.config.ts; \
		$(BIN)/vite build www --config www/package.config.ts --mode widget'
	@touch $@

# The command `splitbrain`, for Node.
$(CLI): $(NODE) $(CLI_SOURCES) web/cli/vite.config.ts $(wildcard web/cli/recipes/*.*)
	@mkdir -p web/pkg/recipes && cp web/cli/recipes/*.* web/pkg/recipes/
	@$(step) command "bundling the command" $(BIN)/vite build web/cli

$(SIMULATION): $(TYPES) $(SHARED) $(call files,web/simulation)
	@$(step) simulation "bundling splitbrain/simulation" sh -ec '$(BIN)/vite build web/simulation; $(BIN)/tsc -p web/simulation'
	@cp target/simulation-types/simulation.d.ts web/pkg/

$(GO_EXAMPLE): $(GO_SOURCES)
	@$(step) go-example "compiling the example in Go" nice node tests/go/build.mjs lost-vote
	@touch $@

$(GO): $(GO_EXAMPLE)
	@$(step) go-labs "compiling our labs in Go" node tests/go/build.mjs
	@touch $@

$(DIST): $(WASM) $(EXAMPLE) $(NODE) $(PAGE_SOURCES) $(wildcard docs/*.md docs/*/*.md) \
		$(call files,docs www/learn www/*.html www/offline.js www/vite.config.ts tests/logs/samples/etcd-zap)
	@$(step) site "bundling the page" $(BIN)/vite build www
	@touch $@

# The page in the npm package, for `splitbrain play` and `splitbrain copy`.
$(PAGE): $(DIST) tools/pack-page.mjs
	@node tools/pack-page.mjs www/dist web/pkg && touch $@

$(TARBALL): $(PACKAGE)
	@$(step) tarball "packing the npm package" npm pack ./web/pkg --ignore-scripts --pack-destination $(@D)

# ---- Commands ------------------------------------------------------------------------------------------------------------------

.PHONY: help play dev modules build package archive check test test-all test-page test-hosts test-spark proofs bench manuals screenshot clean

help: ## this list
	@echo "Splitbrain: a distributed-systems laboratory in a browser tab"
	@echo
	@sed -n 's/^\([a-z-]*\):.*## \(.*\)/  make \1|\2/p' $(MAKEFILE_LIST) | while IFS='|' read -r name what; do printf '%-17s %s\n' "$$name" "$$what"; done

play: ## build what the page needs, serve it on 127.0.0.1 (PORT=8080) and print its address
	@tools/setup.sh $(BUILD_TOOLS)
	@+$(build) QUICK=1 $(DIST)
	@node tools/serve.mjs www/dist

dev: modules ## serve the page's sources with Vite on 127.0.0.1 (PORT=8080); it reloads when they or the modules change
	@+$(build) $(NODE)
	@$(BIN)/vite www --host 127.0.0.1 --port $(PORT) --strictPort

modules: ## compile only the quick WebAssembly modules, for the page of make dev
	@tools/setup.sh $(BUILD_TOOLS)
	@+$(build) QUICK=1 $(WASM) $(TYPES)

build: ## the npm package (web/pkg) and the site (www/dist), as they are published
	@tools/setup.sh $(BUILD_TOOLS)
	@+$(build) $(ELEMENT) $(CLI) $(SIMULATION) $(PAGE)
	@[ -e $(GO_EXAMPLE) ] || echo "  The example of a lab in Go is left out, because Go is missing. To include it, run tools/setup.sh go first."

package: build ## pack the npm package into target/, to be installed anywhere
	@+$(build) $(TARBALL)
	@ls -l $(TARBALL)

archive: build ## pack the page into target/splitbrain.tar.gz, to be served from anywhere
	@rm -rf target/archive && mkdir -p target/archive
	@cp -r www/dist target/archive/splitbrain && cp tools/serve.mjs LICENSE-* target/archive/splitbrain/
	@tar -czf target/splitbrain.tar.gz -C target/archive splitbrain && ls -l target/splitbrain.tar.gz

clean: ## forget all that was built; tools and npm packages stay
	rm -rf target www/dist web/pkg

include tests/tests.mk tests/proofs.mk

# ---- make bench ----------------------------------------------------------------------------------------------------------------

bench: build ## measure, and print one table
	@tools/setup.sh go browser
	@tools/in-chrome.sh node tools/bench.mjs

# ---- make manuals, make screenshot ---------------------------------------------------------------------------------------------

manuals: build ## write the tables of the manuals in docs from the code
	@$(BIN)/vitest run --root www manuals.test.ts --update

screenshot: build ## export the pictures of the README and the manuals to docs/pictures
	@tools/setup.sh browser
	@$(in_chrome) node tools/screenshot.mjs
