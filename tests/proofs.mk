# `make proofs`: the checks that take longer than a test may. Like the stages of `make test`, one that has passed is not run again until
# one of its files changes, so an interrupted run resumes.

FUZZ_STAGES := fuzz-drawn-logs fuzz-drawn-histories fuzz-history-files fuzz-stories
PROOF_STAGES := from-git wasm-pack planted-go-1 planted-go-2 many-seeds prove-all guided-search many-protocols many-cases go-versions native-go \
	lab-commands many-programs python-time whole-command $(FUZZ_STAGES) fuzz-lint browsers clusters etcd-regions whole-page
# These compare times with the real clock.
ALONE += browsers clusters etcd-regions whole-page

proofs: STAGES := $(PROOF_STAGES)
proofs: ## what takes longer than a test may: more seeds, fuzzing, every Go, other browsers, real clusters, installing from git; STAGES runs only some
	@tools/setup.sh $(BUILD_TOOLS) c++ go browser firefox webkit
	@+$(call run_stages,$(STAGES))

$(PROOF_STAGES:%=$(OUT)/%.ok): tools/stage.sh
$(patsubst %,$(OUT)/%.ok,many-protocols planted-go-1 planted-go-2 browsers whole-page): tests/support/browser.mjs

$(OUT)/many-seeds.ok: $(RUNNERS)
	@$(tool) "thousands of seeds under random faults, with every check on" cargo sweep --tier proofs

$(OUT)/prove-all.ok: $(RUNNERS)
	@$(tool) "every rule that is switched off is noticed, in a search from the first seed" cargo sweep --prove --from 1

$(OUT)/guided-search.ok: $(WASM) $(NODE) $(call vitest_files,tests/systems)
	@$(tests) "the guided search finds a short counterexample without each safety rule" env PROOFS=1 $(BIN)/vitest run --root tests/systems

$(OUT)/lab-commands.ok: $(RUNNERS) $(NODE) $(wildcard docs/*.md) tests/package/path.mjs tests/package/lab-commands.proof.mjs
	@$(tests) "cargo labs runs the tests of each lab, as the manuals have it" $(node_test) tests/package/lab-commands.proof.mjs

$(OUT)/many-cases.ok: $(RUNNERS) $(ENGINE_TESTS) $(call files,core/src core/addons)
	@$(tests) "the native tests, on more cases" env PROOFS=1 $(test_workspace) --lib --test '*' -- --nocapture

$(OUT)/many-protocols.ok: $(WASM) $(NODE) $(RUNNERS) $(call files,core/example-protocols tests/protocols)
	@$(tests) "the example protocols on 1,000 seeds, natively and in Chrome" $(in_chrome) sh -ec '\
		cargo build --locked --quiet --release --package splitbrain-tests --bin runner; \
		RUNNER=$(CARGO_OUT)/release/runner SEEDS=1000 $(node_test) tests/protocols/*.test.mjs'

$(OUT)/native-go.ok: $(call files,tests/go/src)
	@$(tool) "our labs in Go pass their tests natively" env GOTOOLCHAIN=local "$$(tools/go.sh)" -C tests/go/src test ./...

$(OUT)/planted-go-1.ok $(OUT)/planted-go-2.ok: $(OUT)/planted-go-%.ok: $(GO) $(WASM) $(CLI) $(PAGE) $(call files,tests/go)
	@$(tool) "every planted bug in Go is found, and correct labs pass: half $*" $(in_chrome) PROOFS=1 node tests/go/proofs.mjs --shard $*/2

$(OUT)/go-versions.ok: $(GO) $(WASM) $(CLI) $(call files,tests/go)
	@$(tests) "the labs build and run with every Go from 1.21 on" env PROOFS=1 $(node_test) tests/go/versions.proof.mjs

$(OUT)/many-programs.ok: $(WASM) $(NODE) $(SHARED) $(call files,web/addons/python/test)
	@$(tests) "the trial finds the dependences of 300 generated programs, and calls no correct one wrong" \
		env PROOFS=1 SEEDS=100 $(BIN)/vitest run --root web trial.test.ts -t "generated|never called wrong"

$(OUT)/python-time.ok: $(PACKAGE) $(call files,tests/cli)
	@$(tests) "an endless loop in Python ends in a job, a story and the library" $(node_test) tests/cli/python-time.proof.mjs

WHOLE_COMMAND := cli go logs data-flow embedding
$(OUT)/whole-command.ok: $(GO) $(PACKAGE) $(call files,$(WHOLE_COMMAND:%=tests/%) tests/support)
	@$(tests) "the command, the labs in Go and the element in every variation, with a process for each command" \
		$(in_chrome) PROOFS=1 $(node_test) $(WHOLE_COMMAND:%=tests/%/*.test.mjs)

FUZZED := $(CRATE) $(call files,core/addons/log-questions tests/fuzz)

$(FUZZ_STAGES:%=$(OUT)/%.ok): $(OUT)/fuzz-%.ok: $(FUZZED)
	@$(tool) "ten minutes of fuzzing find no panic and no hang: $*" tests/fuzz/run.sh $*

$(OUT)/fuzz-lint.ok: $(FUZZED) rustfmt.toml
	@$(tool) "the fuzz targets are formatted, and clippy has nothing to say of them" sh -ec 'cd tests/fuzz; \
		cargo fmt --check; cargo clippy --locked --target-dir ../../target/fuzz -- -D warnings'

$(OUT)/browsers.ok: $(PACKAGE) $(call files,tests/browsers tests/embedding/support)
	@$(tests) "the three systems take the same steps in Chromium, Firefox and WebKit" \
		env CHROME="$$(tools/browser.sh)" FIREFOX="$$(tools/browser.sh --firefox)" WEBKIT="$$(tools/browser.sh --webkit)" \
		xvfb-run -a -s "-screen 0 1600x1100x24" $(node_test) --test-concurrency=1 tests/browsers/*.proof.mjs

$(OUT)/clusters.ok: $(WASM) $(CLI) $(call files,tests/logs)
	@$(tests) "the logs of real clusters of etcd, Vault and NATS" $(node_test) tests/logs/clusters.proof.mjs

$(OUT)/etcd-regions.ok: $(PACKAGE) $(call files,tests/costs tests/logs/clusters)
	@$(tests) "real etcd across three regions is as fast as the simulated cluster" $(node_test) tests/costs/etcd-regions.proof.mjs

$(OUT)/whole-page.ok: $(GO) $(PAGE) $(CLI) $(SIMULATION) $(call vitest_files,tests/page) $(call files,tests/jobs) $(PAGE_UNIT)
	@$(tests) "the page at every size, with every frame, and more random walks through it" sh -ec '\
		SEEDS=30 $(BIN)/vitest run --root www test/own-runs.test.ts; \
		PROOFS=1 $(page_tests) --disable-console-intercept'

# One npm of each supported major version, the newest last.
NPMS := $(patsubst %,target/npm/%/bin/npm,10.9.11 11.19.1 12.2.3)
NEWEST_NODE := target/newest-node/installed
NEWEST_NODE_BIN := $(abspath $(dir $(NEWEST_NODE))bin)
with_newest_node := PATH="$(NEWEST_NODE_BIN):$$PATH"
with_newest_npm := PATH="$(abspath $(dir $(lastword $(NPMS)))):$(NEWEST_NODE_BIN):$$PATH"

$(NPMS): target/npm/%/bin/npm: | $(NEWEST_NODE)
	@$(step) npm-$* "installing npm $*" env $(with_newest_node) npm install --global --prefix target/npm/$* npm@$*

$(NEWEST_NODE): tests/package/node.yml
	@$(conda_environment)

WASM_PACK := $(OUT)/wasm-pack-tool.ok
$(WASM_PACK): tools/versions.sh
	@$(step) wasm-pack-tool "building wasm-pack, unless it is installed" tools/setup.sh wasm-pack

# These two use the last commit, not the working tree.
$(OUT)/wasm-pack.ok: $(PACKAGE) $(EVERYTHING) | $(WASM_BINDGEN) $(WASM_PACK)
	@$(tests) "wasm-pack builds and tests the binding in a clean clone, as the README has it" $(in_chrome) $(node_test) tests/package/wasm-pack.proof.mjs

$(OUT)/from-git.ok: $(NODE) $(TARBALL) $(NPMS) $(NEWEST_NODE) $(EVERYTHING)
	@$(tests) "the package and the crate install from git; the newest npm builds the package, and each npm installs it" \
		$(in_chrome) $(with_newest_npm) NPMS="$(NPMS)" PROOFS=1 $(BIN)/vitest run --root tests/package
