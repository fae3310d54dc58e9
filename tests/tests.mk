# `make check`, `make test` and `make test-all`. A stage whose files have not changed since it passed is not run again; `make clean`
# forgets that.

# `make test`: the three systems, from the core to the page, on the modules that `make play` builds. A newcomer waits for it, so to add a
# stage, take one out.
MISSION_STAGES := browser core-unit journeys systems stored-runs

# `make test-all`: every stage. Each part can run on a machine of its own. Long stages come first, so that the short ones fill the end.
STAGES.native := core-unit rust-unit engine addons-native stories sweep prove doc-tests processes clippy rustdoc fmt architecture
STAGES.command := go manuals stored cli systems stored-runs installed logs web-unit data-flow script package types lint tools
STAGES.page := browser journeys embedding page-unit clippy-wasm protocols first-load page
TEST_STAGES := $(STAGES.command) $(STAGES.native) $(STAGES.page)
CHECK_STAGES := core-unit rust-unit stories clippy page-unit web-unit types fmt lint architecture tools

# How often each command may compile the core, for any target and for the linter too.
COMPILATIONS.test := 2
COMPILATIONS.test-all := 7

CORES := $(shell getconf _NPROCESSORS_ONLN)

# A page that plays takes CPU time for as long as its test lasts, so these stages cost more beside another one.
ALONE := page first-load

# $(call run_stages,NAMES,VARIABLES,OPTIONS OF THE SUMMARY) runs the stages two at a time, also after one has failed, and prints their results.
# There is no limit on the load: make would look at it again only when a stage ends, and leave a core idle until then.
run_stages = mkdir -p $(OUT) && touch $(OUT)/started; status=0; \
	$(call make_stages,$(filter-out $(ALONE),$(1)),--jobs=2 $(2)) \
	$(call make_stages,$(filter $(ALONE),$(1)),--jobs=1 $(2)) \
	node tools/summary.mjs $(3) $(1) && exit $$status
make_stages = $(if $(1),$(MAKE) --keep-going --silent --no-print-directory $(1:%=$(OUT)/%.ok) $(2) || status=1;)
# The summary names each stage that lacks a browser, and fails.
try_browser := tools/setup.sh browser || echo "  The other stages run all the same."
budgets = --compilations $(COMPILATIONS.$@)
stages_of_part = $(if $(PART),$(or $(STAGES.$(PART)),$(error There is no such part. PART is native, command or page)),$(TEST_STAGES))

# To build the WebAssembly modules takes minutes, so the page's types and unit tests use those of the last build here.
check: ## formatting, linters, types, unit tests and stories: the check before a commit
	@tools/setup.sh $(BUILD_TOOLS) go
	@+$(call run_stages,$(CHECK_STAGES),WASM_SOURCES= PUBLISHED=)

# The other stages need what is published, and so does MODULES=published.
on_quick_modules = $(if $(filter published,$(MODULES))$(filter-out $(MISSION_STAGES),$(STAGES)),,QUICK=1)

test: STAGES = $(filter $(stages_of_part),$(MISSION_STAGES))
test: ## test the three systems, the stories and the stored runs on the modules of make play; installs what is missing
	@tools/setup.sh $(BUILD_TOOLS) $(if $(on_quick_modules),,go)
	@$(try_browser)
	@+$(call run_stages,$(STAGES),$(on_quick_modules),$(if $(filter-out $(MISSION_STAGES),$(STAGES)),,$(budgets)))
	@echo
	@echo "make test leaves out the native tests of the engine, the linters, most tests of the page, the command, the element, the manuals'"
	@echo "programs, and the add-ons: labs in Go, server logs, histories, protocols and Python. make test-all runs them too."

test-all: STAGES = $(filter-out $(EXCEPT),$(stages_of_part))
test-all: ## also the add-ons and linters, on the published modules; PART=page or STAGES="go cli" runs only those
	@tools/setup.sh $(BUILD_TOOLS) go
	@$(try_browser)
	@+$(call run_stages,$(STAGES),,$(budgets))

test-page: ## one file of the page's tests: make test-page FILE=keys
	@tools/setup.sh $(BUILD_TOOLS) go browser
	@+$(build) $(PACKAGE) $(GO)
	@$(page_tests) $(FILE:%=%$(if $(findstring .,$(FILE)),,.test.ts))

# Node reads these certificates at each start, which takes twice as long as the rest of it. Only proofs download anything.
without_certificates = $(if $(filter $(TEST_STAGES:%=$(OUT)/%.ok),$@),env -u NODE_EXTRA_CA_CERTS)
# `tests` fails if its command reports no test; `tool` has one result, the exit code.
tests = $(without_certificates) tools/stage.sh tests $(basename $(notdir $@))
tool = tools/stage.sh tool $(basename $(notdir $@))
$(TEST_STAGES:%=$(OUT)/%.ok): tests/tests.mk tools/stage.sh $(wildcard tests/support/*)

# The crates of the three systems, beside the core. With any of these lists, Cargo gives every library the same features, and so reuses what is compiled.
MISSION_CRATES := splitbrain-course splitbrain-web splitbrain-script splitbrain-tests
cargo_test := cargo test --no-fail-fast --locked
test_mission := $(cargo_test) $(MISSION_CRATES:%=--package %)
test_workspace := $(cargo_test) --workspace
# It must be given files: only Node 20 searches a folder. By default it leaves one core idle.
node_test := node --test --test-reporter=spec --test-concurrency=$(CORES)
in_chrome := tools/in-chrome.sh --headless
page_tests := $(in_chrome) $(BIN)/vitest run --root tests/page
CARGO_OUT := $(or $(CARGO_TARGET_DIR),target)
RUNNER := $(CARGO_OUT)/debug/runner
# The files of a folder of Vitest, without the folder itself: Vitest creates its cache there.
vitest_files = $(filter $(1)/%,$(filter-out %.md,$(EVERYTHING)))


# ---- Builds that only tests need -----------------------------------------------------------------------------------------------

RUST_UNIT_SOURCES := $(ENGINE) $(call files,core/mit/src web/src web/modules/script/src)
ENGINE_TESTS := $(wildcard docs/reference/*.md) docs/addons/protocols.md tests/protocols/saved.json $(wildcard tests/stored/*/lesson-tasks.txt) \
	$(call files,tests/engine core/mit/tests tests/jobs tests/wasm/native.* core/scenarios core/example-protocols web/modules/script)

# Also builds the runner, as Cargo does for every test of its package.
NATIVE := $(OUT)/native.ok
$(NATIVE): $(RUST_UNIT_SOURCES) $(RUNNERS) $(call files,tests/engine core/mit/tests core/scenarios)
	@$(step) native "compiling the native tests" $(test_mission) --lib --test engine --no-run

WASM_BINDGEN := $(OUT)/wasm-bindgen.ok
$(WASM_BINDGEN): tools/versions.sh $(call files,tools/bindgen) | $(WASM)
	@$(step) wasm-bindgen "building wasm-bindgen's test runner, unless it is installed" tools/setup.sh wasm-bindgen

# ---- The stages of make test ---------------------------------------------------------------------------------------------------

$(OUT)/core-unit.ok: $(CRATE) $(call files,core/src)
	@$(tests) "unit tests of the three systems and the simulator" cargo unit -- --quiet

$(OUT)/systems.ok: $(WASM) $(NODE) $(SHARED) $(call vitest_files,tests/systems) www/build/texts.ts
	@$(tests) "the tests of labs 1 to 3, seeds under faults and the stories, on the WebAssembly modules" $(BIN)/vitest run --root tests/systems

# wasm-pack takes minutes to build and only calls Cargo, so only the proofs use it.
$(OUT)/browser.ok: $(WASM) $(call files,tests/wasm tests/jobs) tools/test-binding.sh tools/webdriver.sh | $(WASM_BINDGEN)
	@$(tests) "the binding in headless Chrome" tools/test-binding.sh $$([ -e $(PUBLISHED_MARK) ] && echo wasm || echo quick)

$(OUT)/journeys.ok: $(PAGE) $(SIMULATION) tests/page/journeys.test.ts $(call files,tests/page/support tests/page/vitest.config.ts tests/jobs)
	@$(tests) "journeys through the page in a real browser" $(page_tests) journeys.test.ts

# The package has Python's files in the page, and its thread in the command.
$(OUT)/stored-runs.ok: $(PAGE) $(CLI) $(SIMULATION) $(call vitest_files,tests/stored)
	@$(tests) "the saved runs of all releases end where they ended" $(BIN)/vitest run --root tests/stored runs.test.ts

# ---- The other stages of make test-all: Rust -----------------------------------------------------------------------------------

$(OUT)/rust-unit.ok: $(RUST_UNIT_SOURCES) $(RUNNERS) | $(NATIVE)
	@$(tests) "unit tests of the lab tests, the binding and the interpreter" $(test_mission) --lib -- --quiet

$(OUT)/engine.ok: $(RUNNERS) $(ENGINE_TESTS) | $(NATIVE)
	@$(tests) "the tests of the labs, and the engine through its API" $(test_mission) --test engine -- --skip stories::

$(OUT)/stories.ok: $(RUNNERS) $(call files,core/scenarios core/example-protocols) $(wildcard tests/engine/main.rs tests/engine/*stories.rs) | $(NATIVE)
	@$(tests) "every story and lesson gives its transcript" $(test_mission) --test engine -- --quiet stories::

$(OUT)/sweep.ok: $(RUNNERS) | $(NATIVE)
	@$(tool) "seeds under random faults, with every check on" $(RUNNER) sweep --tier test

$(OUT)/prove.ok: $(RUNNERS) | $(NATIVE)
	@$(tool) "every rule that is switched off is noticed" $(RUNNER) sweep --prove

$(OUT)/addons-native.ok: $(ENGINE) $(RUNNERS) $(call files,core/addons/server-logs core/addons/log-questions core/examples core/mit/tests \
		core/scenarios core/example-protocols tests/jobs) \
		$(call files,web/modules/allocator web/modules/extras web/modules/script) | $(NATIVE)
	@$(tests) "the rest of cargo test --workspace: the labs by name, the other crates and the examples" sh -ec '\
		$(test_workspace) --exclude splitbrain $(MISSION_CRATES:%=--exclude %) --lib -- --quiet; \
		$(test_workspace) --exclude splitbrain-tests --test "*" --examples; \
		$(test_mission) --bins'

$(OUT)/doc-tests.ok: $(ENGINE) core/README.md
	@$(tests) "the examples in Rust's documentation" $(test_workspace) --doc

$(OUT)/processes.ok: $(CRATE) $(call files,core/examples/three-processes)
	@$(tool) "three processes, a real clock, files and sockets, and kill -9" \
		sh -ec 'cargo build --locked --quiet --workspace --example three-processes; $(CARGO_OUT)/debug/examples/three-processes'

$(OUT)/fmt.ok: $(RUST) rustfmt.toml
	@$(tool) "Rust is formatted" cargo fmt --all --check

$(OUT)/clippy.ok: $(RUST)
	@$(tool) "clippy has nothing to say" cargo clippy --workspace --all-targets --features splitbrain-tests/bench --locked -- -D warnings

$(OUT)/clippy-wasm.ok: $(WASM)
	@$(tool) "clippy has nothing to say of the code that only WebAssembly has" \
		bash -c '. tools/wasm.sh && use_profile wasm && cargo clippy --target wasm32-unknown-unknown "$${wasm_options[@]}" "$$@"' - \
		--package splitbrain-web --package splitbrain-script -- -D warnings

$(OUT)/rustdoc.ok: $(CRATE) core/README.md
	@$(tool) "the crate's documentation has no broken link" \
		env RUSTDOCFLAGS="--deny warnings" cargo doc --package splitbrain --no-deps --locked

$(OUT)/architecture.ok: $(EVERYTHING)
	@$(tests) "imports follow the architecture" cargo test --package splitbrain-architecture --locked

# ---- The other stages of make test-all: the package and the command ------------------------------------------------------------

$(OUT)/lint.ok: $(NODE) .gitignore $(filter %.ts %.mts %.js %.mjs %.json %.css %.py,$(EVERYTHING))
	@$(tool) "TypeScript and Python are formatted and linted" sh -ec '$(BIN)/biome check --error-on-warnings; node tools/ruff.mjs'

$(OUT)/types.ok: $(TYPES) $(filter %.ts %.mjs %.json %.py,$(EVERYTHING))
	@$(tool) "types" sh -ec 'for project in $(wildcard www/tsconfig.json web/tsconfig.json tests/*/tsconfig.json); do $(BIN)/tsc --noEmit -p $$project; done; \
		$(BIN)/pyright --warnings'

$(OUT)/web-unit.ok: $(WASM) $(GO) $(NODE) $(CLI_SOURCES) \
		$(call files,web/cli/test web/addons/go-host/test web/addons/python/test web/shared/test web/simulation tests/logs)
	@$(tests) "unit tests of the command, the library, the Go host, Python and their shared code" $(BIN)/vitest run --root web --maxWorkers 100% .test.ts

$(OUT)/tools.ok: $(NODE) $(call files,tools) Makefile .cargo/config.toml
	@$(tests) "unit tests of the tools" $(node_test) tools/*.test.mjs

$(OUT)/script.ok: $(WASM) $(NODE) $(wildcard web/modules/script/*.json web/modules/script/*.golden web/modules/script/tests/*.mjs)
	@# With less of a stack than a browser has, so that a program that uses up its own does not use up that one.
	@$(tests) "user code as WebAssembly answers as it does natively" node --stack-size=700 --test-reporter=spec web/modules/script/tests/wasm.test.mjs

$(OUT)/data-flow.ok: $(WASM) $(NODE) $(call files,tests/data-flow)
	@$(tests) "the flow, the records and the lineage of a job follow from its inputs" $(node_test) tests/data-flow/*.test.mjs

$(OUT)/logs.ok: $(WASM) $(CLI) $(call files,tests/logs) docs/addons/histories.md
	@$(tests) "the logs of other servers are read, checked and replayed" $(node_test) tests/logs/*.test.mjs

$(OUT)/cli.ok: $(GO) $(PACKAGE) $(call files,tests/cli tests/go/support tests/embedding/support) $(call vitest_files,tests/stored)
	@$(tests) "the command line" $(node_test) tests/cli/*.test.mjs

$(OUT)/go.ok: $(GO) $(WASM) $(CLI) $(PAGE) $(call files,tests/go tests/embedding/support)
	@$(tests) "the labs in Go run as the nodes, and their bugs are found" $(in_chrome) $(node_test) tests/go/*.test.mjs

$(OUT)/package.ok: $(TARBALL)
	@$(tool) "the npm package can be published as it is" sh -ec '$(BIN)/publint run --strict $(TARBALL); $(BIN)/attw $(TARBALL) --profile esm-only'

$(OUT)/installed.ok: $(PACKAGE) $(call vitest_files,tests/package) $(call files,tests/embedding/support) docs/reference/embedding.md docs/reference/scenarios.md \
		docs/reference/install.md docs/reference/library.md tests/cli/inputs/register.js
	@$(tests) "the installed package" $(in_chrome) $(BIN)/vitest run --root tests/package

$(OUT)/stored.ok: $(PACKAGE) $(call vitest_files,tests/stored) $(call files,tests/page/support tests/embedding/support) CHANGELOG.md
	@$(tests) "what people stored with each release opens, whole" $(in_chrome) $(BIN)/vitest run --root tests/stored --exclude runs.test.ts

$(OUT)/manuals.ok: $(PACKAGE) $(CRATE) $(call files,tests/manuals) $(call vitest_files,tests/stored) \
		$(call files,core/examples tests/cli tests/embedding/support) $(filter docs/%.md %README.md,$(EVERYTHING))
	@$(tests) "the programs of the manuals run, also in a crate outside the workspace" $(in_chrome) $(node_test) tests/manuals/*.test.mjs

# ---- The other stages of make test-all: the page -------------------------------------------------------------------------------

PAGE_UNIT := $(WASM) $(NODE) $(PAGE_SOURCES) $(call files,www/test www/learn www/offline.js www/vite.config.ts tests/jobs tests/page/support web/simulation) \
	$(filter %.md,$(EVERYTHING))
$(OUT)/page-unit.ok: $(PAGE_UNIT)
	@$(tests) "unit tests of the page" $(BIN)/vitest run --root www

$(OUT)/protocols.ok: $(WASM) $(NODE) $(RUNNERS) core/example-protocols/index.json $(wildcard tests/protocols/*.mjs) tools/serve.mjs | $(NATIVE)
	@$(tests) "the example protocols take the same steps natively and in Chrome" \
		$(in_chrome) RUNNER=$(RUNNER) SEEDS=3 $(node_test) tests/protocols/*.test.mjs

$(OUT)/embedding.ok: $(PACKAGE) $(call files,tests/embedding) tests/page/support/frames.mjs $(filter docs/%.md %README.md,$(EVERYTHING)) \
		tests/package/path.mjs tests/package/wasm-pack.proof.mjs tests/manuals/blocks.mjs
	@$(tests) "the element in the pages of others, and the examples of the first five manuals" $(in_chrome) $(node_test) tests/embedding/*.test.mjs

$(OUT)/page.ok: $(GO) $(PAGE) $(CLI) $(SIMULATION) $(call vitest_files,tests/page) $(call files,tests/jobs) web/modules/script/hostile.json www/test/scanner.ts docs/start.md
	@$(tests) "the page in a real browser" $(page_tests) --exclude journeys.test.ts

$(OUT)/first-load.ok: $(DIST) tools/first-load.mjs tools/serve.mjs
	@$(tool) "the first load is small enough" tools/in-chrome.sh node tools/first-load.mjs

# ---- make test-hosts -----------------------------------------------------------------------------------------------------------
# Not a stage of `make test-all`: it installs JupyterLab, mdBook, MkDocs, Astro, Docusaurus, Quarto, reveal.js, Jekyll and Hugo, about 2 GB.

HOSTS := target/hosts/installed
NPM_HOSTS := target/npm-hosts/installed
DOCUSAURUS := target/docusaurus/installed
QUARTO := target/quarto/installed
GENERATORS := target/generators/installed
# Installs what the rule's first file lists into the folder of its target.
conda_environment = tools/setup.sh micromamba && rm -rf $(@D) && \
	micromamba create --quiet --yes --prefix $(abspath $(@D)) --file $< && touch $@

$(HOSTS): tests/embedding-hosts/requirements.txt
	@echo "▸ JupyterLab, mdBook and MkDocs"
	@python3 -m venv --clear $(@D)
	@$(@D)/bin/pip install --quiet --requirement $<
	@touch $@

$(NPM_HOSTS): tests/embedding-hosts/package.json tests/embedding-hosts/package-lock.json .npmrc
	@echo "▸ Astro, reveal.js, Vite 6 and Vite 7"
	@mkdir -p $(@D) && cp $^ $(@D)
	@$(npm_ci) --prefix $(@D) --ignore-scripts
	@touch $@

$(DOCUSAURUS): $(wildcard tests/embedding-hosts/docusaurus/package*.json) .npmrc
	@echo "▸ Docusaurus"
	@mkdir -p $(@D) && cp $^ $(@D)
	@$(npm_ci) --prefix $(@D) --ignore-scripts
	@touch $@

$(QUARTO): tests/embedding-hosts/quarto.yml
	@echo "▸ Quarto"
	@$(conda_environment)

$(GENERATORS): tests/embedding-hosts/generators.yml
	@echo "▸ Jekyll and Hugo"
	@$(conda_environment)

test-hosts: build $(HOSTS) $(NPM_HOSTS) $(DOCUSAURUS) $(QUARTO) $(GENERATORS) ## the element in real site generators and notebooks, and the library under bundlers
	@tools/setup.sh browser
	@tools/in-chrome.sh $(node_test) tests/embedding-hosts/*.test.mjs

# ---- make test-spark -----------------------------------------------------------------------------------------------------------
# Not a stage of `make test-all`: it installs PySpark, about 500 MB, and needs Java 17 or newer.

SPARK := target/spark/installed

$(SPARK): tests/spark/requirements.txt
	@echo "▸ PySpark"
	@python3 -m venv --clear $(@D)
	@$(@D)/bin/pip install --quiet --requirement $<
	@touch $@

test-spark: build $(SPARK) ## the example programs on Spark, on 127.0.0.1
	@env SPARK_VENV=$(abspath $(dir $(SPARK))) $(node_test) tests/spark/*.test.mjs
