# `make check` and `make test`. A stage whose files have not changed since it passed is not run again; `make clean` forgets that.

# Each part can run on a machine of its own. Long stages come first, so that the short ones fill the end.
STAGES.native := engine rust-unit stories sweep prove doc-tests processes clippy rustdoc fmt architecture
STAGES.command := go promises cli installed logs web-unit data-flow script package types lint tools
STAGES.page := browser embedding page-unit clippy-wasm protocols first-load page
TEST_STAGES := $(STAGES.native) $(STAGES.command) $(STAGES.page)
QUICK_STAGES := rust-unit stories clippy page-unit web-unit types fmt lint architecture tools
STAGES := $(if $(PART),$(STAGES.$(PART)),$(TEST_STAGES))

CORES := $(shell getconf _NPROCESSORS_ONLN)

# A page that plays takes CPU time for as long as its test lasts, so these stages cost more beside another one.
ALONE := page first-load

# $(call run_stages,NAMES,VARIABLES) runs the stages two at a time, also after one has failed, and prints their results.
# There is no limit on the load: make would look at it again only when a stage ends, and leave a core idle until then.
run_stages = mkdir -p $(OUT) && touch $(OUT)/started; status=0; \
	$(call make_stages,$(filter-out $(ALONE),$(1)),--jobs=2 $(2)) \
	$(call make_stages,$(filter $(ALONE),$(1)),--jobs=1 $(2)) \
	tools/summary.sh $(1) && exit $$status
make_stages = $(if $(1),$(MAKE) --keep-going --silent --no-print-directory $(1:%=$(OUT)/%.ok) $(2) || status=1;)

# To build the WebAssembly modules takes minutes, so the page's types and unit tests use those of the last build here.
check: ## formatting, linters, types, unit tests and stories: the check before a commit
	@tools/setup.sh $(BUILD_TOOLS) go
	@+$(call run_stages,$(QUICK_STAGES),WASM_SOURCES= SMALL=)

test: ## install what is missing (a browser included) and run everything; PART=page or STAGES="go cli" runs only those
	@$(if $(STAGES),,$(error There is no such part. PART is native, command or page))
	@tools/setup.sh $(BUILD_TOOLS) go browser wasm-bindgen wasm-pack
	@+$(call run_stages,$(STAGES))

test-page: build ## one file of the page's tests: make test-page FILE=keys
	@tools/setup.sh browser
	@+$(build) $(GO)
	@$(page_tests) $(FILE:%=%$(if $(findstring .,$(FILE)),,.test.ts))

# `tests` fails if its command reports no test; `tool` has one result, the exit code.
tests = tools/stage.sh tests $(basename $(notdir $@))
tool = tools/stage.sh tool $(basename $(notdir $@))
$(TEST_STAGES:%=$(OUT)/%.ok): tests/tests.mk tools/stage.sh

# With the whole workspace, every stage uses the same features, and so what the others have compiled.
cargo_test := cargo test --workspace --no-fail-fast --locked
# It must be given files: only Node 20 searches a folder. By default it leaves one core idle.
node_test := node --test --test-reporter=spec --test-concurrency=$(CORES)
in_chrome := env CHROME="$$(tools/browser.sh --headless)"
page_tests := $(in_chrome) $(BIN)/vitest run --root tests/page
CARGO_OUT := $(or $(CARGO_TARGET_DIR),target)
# Builds the programs that `cargo test` builds, and with its features.
build_programs := cargo build --locked --quiet --workspace --bin runner --example three-processes
# $(call sweep,COMMAND,PROFILE:SEEDS ...)
sweep = for one in $(2); do $(1) --profile $${one%:*} --from 1 --count $${one\#*:} --seconds 20; done
# The files of a folder of Vitest, without the folder itself: Vitest creates its cache there.
vitest_files = $(filter $(1)/%,$(filter-out %.md,$(EVERYTHING)))

$(OUT)/fmt.ok: $(RUST) rustfmt.toml
	@$(tool) "Rust is formatted" cargo fmt --all --check

$(OUT)/lint.ok: $(NODE) .gitignore $(filter %.ts %.mts %.js %.mjs %.json %.css %.py,$(EVERYTHING))
	@$(tool) "TypeScript and Python are formatted and linted" sh -ec '$(BIN)/biome check --error-on-warnings; node tools/ruff.mjs'

$(OUT)/types.ok: $(WASM) $(NODE) $(filter %.ts %.mjs %.json %.py,$(EVERYTHING))
	@$(tool) "types" sh -ec 'for project in $(wildcard www/tsconfig.json web/tsconfig.json tests/*/tsconfig.json); do $(BIN)/tsc --noEmit -p $$project; done; \
		$(BIN)/pyright --warnings'

$(OUT)/architecture.ok: $(EVERYTHING)
	@$(tests) "imports follow the architecture" cargo test --package splitbrain-architecture --locked

$(OUT)/clippy.ok: $(RUST)
	@$(tool) "clippy has nothing to say" cargo clippy --workspace --all-targets --locked -- -D warnings

$(OUT)/rust-unit.ok: $(ENGINE) $(call files,core/src core/mit/src core/logs/src web/src web/allocator/src web/extras/src web/script/src)
	@$(tests) "unit tests in Rust" $(cargo_test) --lib -- --quiet

$(OUT)/stories.ok: $(RUNNERS) $(call files,core/scenarios core/example-protocols) $(wildcard tests/engine/main.rs tests/engine/*stories.rs)
	@$(tests) "stories" $(cargo_test) --test engine -- --quiet stories::

$(OUT)/page-unit.ok: $(WASM) $(NODE) $(PAGE_SOURCES) $(call files,www/test www/learn www/vite.config.ts) docs/embedding.md \
		docs/playground.md docs/raft.md docs/key-value.md docs/mapreduce.md
	@$(tests) "unit tests of the page" $(BIN)/vitest run --root www

$(OUT)/web-unit.ok: $(WASM) $(GO) $(NODE) $(CLI_SOURCES) $(call files,web/cli/test web/go-host/test web/python/test web/shared/test web/simulation)
	@$(tests) "unit tests of the command, the library, the Go host, Python and their shared code" $(BIN)/vitest run --root web --maxWorkers 100% .test.ts

$(OUT)/tools.ok: $(NODE) $(wildcard tools/*.test.mjs tools/*.sh) tools/serve.mjs
	@$(tests) "unit tests of the tools" $(node_test) tools/*.test.mjs

$(OUT)/clippy-wasm.ok: $(WASM)
	@$(tool) "clippy has nothing to say of the code that only WebAssembly has" \
		bash -c '. tools/wasm.sh && cargo clippy --target wasm32-unknown-unknown "$${wasm_options[@]}" "$$@"' - \
		--package splitbrain-web --package splitbrain-script -- -D warnings

# Lab 1 reads Moby Dick, which an npm package has.
$(OUT)/engine.ok: $(RUNNERS) $(LOGS) $(NPM) docs/costs.md docs/protocols.md docs/scenarios.md docs/stories.md tests/protocols/saved.json \
		$(call files,tests/engine tests/jobs tests/wasm/native.* core/examples core/logs/tests core/questions/tests core/scenarios core/example-protocols web/script)
	@$(tests) "the engine through its API, natively" $(cargo_test) --test '*' --bins --examples -- --skip stories::

$(OUT)/doc-tests.ok: $(ENGINE) core/README.md
	@$(tests) "the examples in Rust's documentation" $(cargo_test) --doc

$(OUT)/processes.ok: $(CRATE) $(call files,core/examples/three-processes)
	@$(tool) "three processes, a real clock, files and sockets, and kill -9" \
		sh -ec '$(build_programs); $(CARGO_OUT)/debug/examples/three-processes'

$(OUT)/browser.ok: $(WASM) $(call files,tests/wasm tests/jobs) tools/wasm-pack.sh
	@$(tests) "the binding in headless Chrome" tools/wasm-pack.sh test --headless --chrome --mode no-install web --test browser

$(OUT)/script.ok: $(WASM) $(NODE) $(wildcard web/script/*.json web/script/*.golden web/script/tests/*.mjs)
	@# With less of a stack than a browser has, so that a program that uses up its own does not use up that one.
	@$(tests) "user code as WebAssembly answers as it does natively" node --stack-size=700 --test-reporter=spec web/script/tests/wasm.test.mjs

$(OUT)/protocols.ok: $(WASM) $(NODE) $(RUNNERS) core/example-protocols/index.json $(wildcard tests/protocols/*.mjs) tools/serve.mjs
	@$(tests) "the example protocols take the same steps natively and in Chrome" $(in_chrome) sh -ec '\
		$(build_programs); RUNNER=$(CARGO_OUT)/debug/runner SEEDS=3 $(node_test) tests/protocols/*.test.mjs'

$(OUT)/data-flow.ok: $(WASM) $(NODE) $(call files,tests/data-flow)
	@$(tests) "the flow, the records and the lineage of a job follow from its inputs" $(node_test) tests/data-flow/*.test.mjs

$(OUT)/logs.ok: $(WASM) $(CLI) $(call files,tests/logs) docs/histories.md
	@$(tests) "the logs of other servers are read, checked and replayed" $(node_test) tests/logs/*.test.mjs

$(OUT)/cli.ok: $(GO) $(WASM) $(CLI) $(SIMULATION) $(PAGE) $(call files,tests/cli tests/go/support tests/embedding/support tests/released/86b51139)
	@$(tests) "the command line" $(node_test) tests/cli/*.test.mjs

$(OUT)/go.ok: $(GO) $(WASM) $(CLI) $(PAGE) $(call files,tests/go tests/embedding/support)
	@$(tests) "the labs in Go run as the nodes, and their bugs are found" $(in_chrome) $(node_test) tests/go/*.test.mjs

$(OUT)/rustdoc.ok: $(CRATE) core/README.md
	@$(tool) "the crate's documentation has no broken link" \
		env RUSTDOCFLAGS="--cfg splitbrain_unstable --deny warnings" cargo doc --package splitbrain --no-deps --locked

$(OUT)/package.ok: $(PACKAGE)
	@$(tool) "the npm package can be published as it is" sh -ec '$(BIN)/publint run --strict web/pkg; $(BIN)/attw --pack web/pkg --profile esm-only'

$(OUT)/embedding.ok: $(PACKAGE) $(call files,tests/embedding) tests/page/support/frames.mjs docs/embedding.md docs/figures.md
	@$(tests) "the element in the pages of others" $(in_chrome) $(node_test) tests/embedding/*.test.mjs

$(OUT)/installed.ok: $(PACKAGE) $(call vitest_files,tests/package) $(call files,tests/embedding/support) docs/embedding.md docs/scenarios.md \
		docs/library.md tests/cli/inputs/register.js
	@$(tests) "the installed package" $(in_chrome) $(BIN)/vitest run --root tests/package

$(OUT)/promises.ok: $(PACKAGE) $(RUNNERS) $(call vitest_files,tests/released) $(call files,core/examples tests/embedding/support) core/README.md CHANGELOG.md \
		tests/page/support/frames.mjs
	@$(tests) "programs of earlier releases keep working, and what people stored opens whole" $(in_chrome) $(BIN)/vitest run --root tests/released

$(OUT)/sweep.ok: $(RUNNERS)
	@$(tool) "seeds of 20 simulated seconds under random faults, with every check on" \
		sh -ec '$(build_programs); \
		$(call sweep,$(CARGO_OUT)/debug/runner sweep,swarm:150 no-ops:30 batching:20 regions:20 concurrent:5 long-polls:30 paper:30 locks:50 versions:50 members:50 endings:100 transactions:200 shards:30 jobs:300)'

$(OUT)/prove.ok: $(RUNNERS)
	@$(tool) "every rule that is switched off is noticed" sh -ec '$(build_programs); $(CARGO_OUT)/debug/runner sweep --prove'

$(OUT)/page.ok: $(GO) $(PAGE) $(CLI) $(SIMULATION) $(call vitest_files,tests/page) $(call files,tests/jobs) web/script/hostile.json www/test/scanner.ts
	@$(tests) "the page in a real browser" $(page_tests)

$(OUT)/first-load.ok: $(DIST) tools/first-load.mjs tools/serve.mjs
	@$(tool) "the first load is small enough" env CHROME="$$(tools/browser.sh)" node tools/first-load.mjs

# ---- make test-hosts -----------------------------------------------------------------------------------------------------------
# Not a stage of `make test`: it installs JupyterLab, mdBook, MkDocs and Astro, about 600 MB.

HOSTS := target/hosts/installed
NPM_HOSTS := target/npm-hosts/installed

$(HOSTS): tests/embedding-hosts/requirements.txt
	@echo "▸ JupyterLab, mdBook and MkDocs"
	@python3 -m venv --clear $(@D)
	@$(@D)/bin/pip install --quiet --requirement $<
	@touch $@

$(NPM_HOSTS): tests/embedding-hosts/package.json tests/embedding-hosts/package-lock.json .npmrc
	@echo "▸ Astro and Vite 6"
	@mkdir -p $(@D) && cp $^ $(@D)
	@npm ci --prefix $(@D) --ignore-scripts
	@touch $@

test-hosts: build $(HOSTS) $(NPM_HOSTS) ## the element in JupyterLab, mdBook, MkDocs, Astro and Vite 6
	@tools/setup.sh browser
	@env CHROME="$$(tools/browser.sh)" $(node_test) tests/embedding-hosts/*.test.mjs

# ---- make test-spark -----------------------------------------------------------------------------------------------------------
# Not a stage of `make test`: it installs PySpark, about 500 MB, and needs Java 17 or newer.

SPARK := target/spark/installed

$(SPARK): tests/spark/requirements.txt
	@echo "▸ PySpark"
	@python3 -m venv --clear $(@D)
	@$(@D)/bin/pip install --quiet --requirement $<
	@touch $@

test-spark: build $(SPARK) ## the example programs on Spark, on 127.0.0.1
	@env SPARK_VENV=$(abspath $(dir $(SPARK))) $(node_test) tests/spark/*.test.mjs
