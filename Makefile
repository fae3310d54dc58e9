# All that a newcomer needs: make play, make test, make bench. Each installs what it needs and the machine lacks, says what it is
# doing, and does again only what a changed file made stale.

.DEFAULT_GOAL := help
.NOTPARALLEL:
.SUFFIXES:
SHELL := /bin/bash

PORT ?= 8080
export PORT

# Marks of what has been done, and the log of each stage of `make test`.
OUT := target/make

# ---- What is made from what ----------------------------------------------------------------------------------------------------
# Folders are listed beside their files: a file that went away makes stale as well.
files = $(shell find $(wildcard $(1)) \( -name node_modules -o -name target -o -name dist -o -path web/pkg \) -prune -o -print)

RUST_SETUP := Cargo.toml Cargo.lock rust-toolchain.toml
ENGINE := $(RUST_SETUP) $(call files,core/Cargo.toml core/src core/scenarios core/shelf core/mit core/logs web/Cargo.toml web/allocator web/src web/extras web/script/Cargo.toml web/script/src tools/bindgen) tools/build-wasm.sh tools/clang.sh tools/versions.sh
RUST := $(RUST_SETUP) rustfmt.toml .cargo/config.toml $(call files,core web tests)
NPM := node_modules/.package-lock.json
BIN := node_modules/.bin
WASM := web/pkg/splitbrain_bg.wasm
PAGE_SETUP := package.json package-lock.json $(NPM)
PAGE_SOURCES := $(call files,www core/shelf tests/logs/samples/etcd-zap) web/pkg/protocol.d.ts
DIST := www/dist/index.html
ELEMENT := web/pkg/element/element.js
CLI := web/pkg/cli/splitbrain.js
PAGE := web/pkg/page/index.html
# Our Raft in Go, as a student would write it, and versions of it with one mistake each. The page offers one of these to try.
GO := target/go/raft.wasm
EVERYTHING := $(call files,.cargo .ci core docs tests tools web www) $(wildcard *.md *.json *.toml LICENSE-* Makefile Cargo.lock)

# A build that fails must not leave its target looking fresh.
.DELETE_ON_ERROR:

$(NPM): package.json package-lock.json www/package.json web/pkg/package.json
	@tools/setup.sh node
	@echo "▸ npm packages"
	@npm ci --no-fund --no-audit
	@touch $@

$(WASM): $(ENGINE) | $(NPM)
	@tools/setup.sh rust wasm-target clang
	@echo "▸ the engine, as WebAssembly"
	@tools/build-wasm.sh

# The element for the pages of others, which uses the engine in the same folder.
$(ELEMENT): $(WASM) $(PAGE_SETUP) $(PAGE_SOURCES)
	@echo "▸ the element"
	@$(BIN)/vite build www --config www/package.config.ts
	@$(BIN)/vite build www --config www/package.config.ts --mode widget
	@touch $@

# The command `splitbrain`, for Node.
$(CLI): $(PAGE_SETUP) $(PAGE_SOURCES) tools/serve.mjs
	@echo "▸ the command line"
	@$(BIN)/vite build www --config www/cli.config.ts

$(GO): $(call files,tests/go www/go) tools/versions.sh | $(NPM)
	@tools/setup.sh go
	@echo "▸ our labs in Go, as WebAssembly"
	@node tests/go/build.mjs
	@touch $@

$(DIST): $(WASM) $(GO) $(PAGE_SETUP) $(PAGE_SOURCES)
	@echo "▸ the page"
	@$(BIN)/vite build www
	@touch $@

# The page in the npm package, for `splitbrain play`.
$(PAGE): $(DIST)
	@rm -rf $(@D) && cp -r www/dist $(@D) && touch $@

# ---- Commands ------------------------------------------------------------------------------------------------------------------

.PHONY: help play build package archive test test-hosts proofs bench clean

help: ## this list
	@echo "Splitbrain: a distributed-systems laboratory in a browser tab"
	@echo
	@sed -n 's/^\([a-z-]*\):.*## \(.*\)/  make \1|\2/p' $(MAKEFILE_LIST) | while IFS='|' read -r name what; do printf '%-17s %s\n' "$$name" "$$what"; done

play: build ## build what changed, serve the page on 127.0.0.1 (PORT=8080) and print its address
	@node tools/serve.mjs www/dist

build: $(ELEMENT) $(CLI) $(DIST) ## the engine (web/pkg) and the page (www/dist)

package: $(ELEMENT) $(CLI) $(PAGE) ## pack the npm package into target/, to be installed anywhere
	@mkdir -p target && cd web/pkg && npm pack --silent --ignore-scripts --pack-destination ../../target >/dev/null
	@ls -l target/splitbrain-*.tgz

archive: build ## pack the page into target/splitbrain.tar.gz, to be served from anywhere
	@rm -rf target/archive && mkdir -p target/archive
	@cp -r www/dist target/archive/splitbrain && cp tools/serve.mjs LICENSE-* target/archive/splitbrain/
	@tar -czf target/splitbrain.tar.gz -C target/archive splitbrain && ls -l target/splitbrain.tar.gz

clean: ## forget all that was built; tools and npm packages stay
	rm -rf target www/dist
	rm -rf web/pkg/element web/pkg/widget web/pkg/cli web/pkg/page
	find web/pkg -type f ! -name package.json ! -name README.md ! -name 'element.*' ! -name widget.d.ts ! -name protocol.d.ts -delete

# ---- make test -----------------------------------------------------------------------------------------------------------------
# One stage, one mark. A stage whose files have not changed since it passed is not run again; `make clean` forgets that.

STAGES := fmt clippy clippy-wasm native processes browser lint types unit tools script protocols logs go packages promises sweep prove page first-load

test: ## install what is missing (a browser included) and run everything
	@tools/setup.sh rust wasm-target clang wasm-bindgen wasm-pack semver-checks node browser firefox
	@# vitest keeps its cache there: made now, or its folder would look changed after the first run.
	@mkdir -p $(OUT) tests/{page,released,installed}/node_modules && touch $(OUT)/started
	@# Many stages leave a core idle. The program of the sweeps is built there meanwhile; its own stage reports any error.
	@nice -n 19 cargo sweep --rules >/dev/null 2>&1 & \
	$(MAKE) --keep-going --no-print-directory $(STAGES:%=$(OUT)/%.ok); status=$$?; \
	tools/summary.sh $(STAGES) && exit $$status

stage = tools/stage.sh $(basename $(notdir $@))
$(STAGES:%=$(OUT)/%.ok): Makefile tools/stage.sh

$(OUT)/fmt.ok: $(RUST)
	@$(stage) "Rust is formatted" cargo fmt --all --check

$(OUT)/clippy.ok: $(RUST)
	@$(stage) "clippy has nothing to say" cargo clippy --workspace --all-targets --locked -- -D warnings

$(OUT)/clippy-wasm.ok: $(RUST) tools/clang.sh tools/versions.sh
	@$(stage) "clippy has nothing to say of the binding as WebAssembly" \
		bash -c '. tools/versions.sh && . tools/clang.sh && "$$@"' - cargo clippy --package splitbrain-web --package splitbrain-extras \
		--package splitbrain-script --all-targets --target wasm32-unknown-unknown --locked -- -D warnings

# Lab 1 reads Moby Dick, which an npm package has.
$(OUT)/native.ok: $(EVERYTHING) $(NPM)
	@$(stage) "native tests" cargo test --workspace --no-fail-fast --locked

$(OUT)/processes.ok: $(RUST)
	@$(stage) "three processes, a real clock, files and sockets, and kill -9" \
		sh -ec 'cargo build --locked --quiet --workspace --example three-processes; $${CARGO_TARGET_DIR:-target}/debug/examples/three-processes'

$(OUT)/sweep.ok: $(RUST)
	@$(stage) "seeds of 20 simulated seconds: 2,000 under swarm faults; locks, versions, members, hand-overs, two-phase commit; 15,000 jobs" \
		sh -ec 'for sweep in swarm:2000 locks:500 versions:200 members:100 endings:200 transactions:200 shards:300 jobs:1000; do \
			cargo sweep --profile $${sweep%:*} --from 1 --count $${sweep#*:} --seconds 20; done'

$(OUT)/prove.ok: $(RUST)
	@$(stage) "every rule that is switched off is noticed" cargo sweep --prove

$(OUT)/browser.ok: $(RUST) tools/wasm-pack.sh
	@$(stage) "the binding in headless Chrome" tools/wasm-pack.sh test --headless --chrome --mode no-install web --test browser

$(OUT)/lint.ok: biome.json $(EVERYTHING) $(NPM)
	@$(stage) "TypeScript is formatted and linted" $(BIN)/biome check --error-on-warnings

$(OUT)/types.ok: $(WASM) $(PAGE_SETUP) $(PAGE_SOURCES) $(call files,tests/page tests/released tests/installed)
	@$(stage) "types" sh -ec 'for project in $(wildcard www/tsconfig.json tests/*/tsconfig.json); do $(BIN)/tsc --noEmit -p $$project; done'

$(OUT)/unit.ok: $(WASM) $(GO) $(PAGE_SETUP) $(PAGE_SOURCES)
	@$(stage) "unit tests of the page" $(BIN)/vitest run --root www

$(OUT)/tools.ok: $(call files,tools)
	@$(stage) "unit tests of the tools" node --test --test-reporter=spec tools

$(OUT)/script.ok: $(WASM) $(call files,web/script)
	@# With less of a stack than a browser has, so that a program that uses up its own does not use up that one.
	@$(stage) "user code as WebAssembly answers as it does natively" node --stack-size=700 --test-reporter=spec web/script/tests/wasm.test.mjs

$(OUT)/protocols.ok: $(WASM) $(RUST)
	@$(stage) "the protocols of the shelf take the same steps natively and in Chrome" sh -ec '\
		cargo build --locked --quiet --workspace --bin protocol; \
		PROTOCOL=$${CARGO_TARGET_DIR:-target}/debug/protocol SEEDS=3 CHROME="$$(tools/browser.sh --headless)" node --test --test-reporter=spec tests/protocols'

$(OUT)/logs.ok: $(WASM) $(CLI) $(call files,tests/logs)
	@$(stage) "the logs of other servers are read, judged and played" node --test --test-reporter=spec tests/logs/*.test.mjs

$(OUT)/go.ok: $(GO) $(WASM) $(CLI) $(PAGE)
	@$(stage) "the labs in Go run as the nodes, and their mistakes are found" sh -ec '\
		cd tests/go/src && GOTOOLCHAIN=local "$$(../../../tools/go.sh)" test ./... && cd ../../..; \
		CHROME="$$(tools/browser.sh)" node --test --test-reporter=spec tests/go'

$(OUT)/packages.ok: $(RUST) $(ELEMENT) $(CLI) $(PAGE) $(wildcard web/pkg/*.json web/pkg/*.md web/pkg/element.* web/pkg/widget.d.ts LICENSE-*) docs/embedding.md $(call files,tests/packages)
	@$(stage) "the crate and the npm package can be published as they are" sh -ec '\
		CARGO_PROFILE_DEV_OPT_LEVEL=0 cargo package --package splitbrain --locked --allow-dirty; \
		RUSTDOCFLAGS="--deny warnings" cargo doc --package splitbrain --no-deps --locked; \
		CHROME="$$(tools/browser.sh)" FIREFOX="$$(tools/browser.sh --firefox)" node --test --test-reporter=spec tests/packages; \
		CHROME="$$(tools/browser.sh)" $(BIN)/vitest run --root tests/installed; \
		$(BIN)/publint run --strict web/pkg; \
		$(BIN)/attw --pack web/pkg --profile esm-only'

$(OUT)/promises.ok: $(RUST) $(ELEMENT) $(CLI) $(PAGE) $(wildcard web/pkg/*.json web/pkg/element.* web/pkg/widget.d.ts) CHANGELOG.md tools/semver.sh
	@$(stage) "programs of earlier releases keep working, and what people stored opens whole" \
		env CHROME="$$(tools/browser.sh)" $(BIN)/vitest run --root tests/released

$(OUT)/page.ok: $(DIST) $(CLI) $(call files,tests/page) tools/serve.mjs
	@$(stage) "the page in a real browser" env CHROME="$$(tools/browser.sh --headless)" $(BIN)/vitest run --root tests/page

$(OUT)/first-load.ok: $(DIST) tools/first-load.mjs tools/serve.mjs
	@$(stage) "the first load is small enough" env CHROME="$$(tools/browser.sh)" node tools/first-load.mjs

# ---- make test-hosts -----------------------------------------------------------------------------------------------------------
# Not a stage of `make test`: it installs JupyterLab and mdBook, about 300 MB.

HOSTS := target/hosts/installed

$(HOSTS): tests/hosts/requirements.txt
	@echo "▸ JupyterLab and mdBook"
	@python3 -m venv --clear $(@D)
	@$(@D)/bin/pip install --quiet --requirement $<
	@touch $@

test-hosts: $(ELEMENT) $(HOSTS) ## the element in a notebook of JupyterLab and in a book of mdBook
	@tools/setup.sh browser
	@env CHROME="$$(tools/browser.sh)" node --test --test-reporter=spec tests/hosts/*.test.mjs

# ---- make proofs ---------------------------------------------------------------------------------------------------------------

proofs: $(GO) $(WASM) $(CLI) $(PAGE) ## what takes longer than a test may: hundreds of seeds of the protocols and of our labs in Go, every hostile program in the page, a real etcd, installing from git
	@tools/setup.sh browser
	@cargo sweep --profile endings --from 1 --count 5000 --seconds 20
	@for profile in batches late-looks; do cargo sweep --profile $$profile --from 1 --count 1000 --seconds 20 || exit 1; done
	@env PROOFS=1 cargo test --locked --workspace --test museum --test progress -- --nocapture
	@cargo build --locked --quiet --release --package splitbrain-tests --bin protocol
	@env PROTOCOL=$${CARGO_TARGET_DIR:-target}/release/protocol SEEDS=1000 CHROME="$$(tools/browser.sh)" node --test --test-reporter=spec tests/protocols
	@env CHROME="$$(tools/browser.sh)" node tests/go/proofs.mjs
	@node --test --test-reporter=spec tests/logs/etcd.proof.mjs
	@env CHROME="$$(tools/browser.sh)" PROOFS=1 $(BIN)/vitest run --root tests/page --disable-console-intercept
	@env CHROME="$$(tools/browser.sh)" PROOFS=1 $(BIN)/vitest run --root tests/installed

# ---- make bench ----------------------------------------------------------------------------------------------------------------

bench: build ## measure, and print one table
	@tools/setup.sh browser
	@env CHROME="$$(tools/browser.sh)" node tools/bench.mjs
