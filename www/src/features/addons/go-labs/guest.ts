// The guest, a user's own lab in Go, in the place Go labs: open the program, run it as the servers, and test it.

import { address, isBuiltWithoutGo } from "virtual:files";
import { EXTRA_TEST } from "@splitbrain/go-host/extra-test.js";
import type { Capabilities } from "@splitbrain/go-host/guest-file.js";
import { guestFile } from "@splitbrain/go-host/guest-file.js";
import { WITHOUT_SNAPSHOTS } from "@splitbrain/go-host/unsuitable.js";
import { existsIn, inYears, yearsAround } from "@splitbrain/shared/course-years.js";
import { bytes, count, errorText } from "@splitbrain/shared/format.js";
import { jobIn, raftIn } from "@splitbrain/shared/saved-run.js";
import { html, LitElement, nothing } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import type { Connection } from "../../../engine/connection.js";
import { download } from "../../../engine/download.js";
import { ExtrasWorker } from "../../../engine/extras.js";
import { guest, guestConfig } from "../../../engine/guest.js";
import { send, textOf } from "../../../ui/dom/dom.js";
import { chosenFiles, droppedPrograms } from "../../../ui/files/drops.js";
import { LIMITS } from "../../../ui/files/limits.js";
import { readBytes, readText } from "../../../ui/files/read.js";
import { findingStyle, statusOf } from "../../../ui/search-panel.js";
import { controls } from "../../../ui/style/controls.js";
import { mit } from "./course-tests.js";
import "./failed-test.js";
import { drawInstructions, type GoLab, RAFT_LAB } from "./guest-instructions.js";
import { drawResults } from "./guest-results.js";
import { guestStyle } from "./guest-style.js";
import { type Finding, guestTests, restoreGuest, storeGuest, type Task } from "./guest-tests.js";
import { courseYear, drawYearChoice } from "./year-choice.js";

/** The runs under faults, with their name among the results. */
const FAULT_TEST = { kind: "faults", name: "Faults at the worst moments" } as const;
/** How much of a run is played before its failure, in microseconds. */
const REPLAY_LEAD = 300_000;

/** Says in a sentence or two how a program runs here. */
function describeHowItRuns({ serves, service, jobs }: Capabilities): string {
  const question = "Each seed tests it under different faults.";
  if (jobs) return `Your coordinator and workers run as processes with a shared folder. ${question}`;
  if (service)
    return `Your program runs as the ${service.form === "single" ? "server" : "servers"} and the clients of the cluster. ${question}`;
  if (serves) return `Your program runs as the servers of the cluster. ${question}`;
  return (
    "The tests in this program run here, apart from the cluster on the stage. " +
    "Only a Raft or a key/value service that is built with “splitbrain_test.go” runs there."
  );
}

/** Divides the tests of MapReduce, by their titles, into the one under the worst faults and those of the course. */
function tasksOfJobs(
  titles: readonly string[],
  year: number,
): [faultTests: Omit<Task, "seed" | "year">[], course: Omit<Task, "seed" | "year">[]] {
  const tasks = titles
    .filter((title) => existsIn(title.replaceAll(" ", "-"), year))
    .map((name) => ({ kind: "job", name }) as const);
  const isFaultTest = ({ name }: { name: string }) => name.toLowerCase() === FAULT_TEST.name.toLowerCase();
  return [tasks.filter(isFaultTest), tasks.filter((task) => !isFaultTest(task))];
}

function titleOf(name: string): string {
  if (name === EXTRA_TEST.name) return EXTRA_TEST.title;
  const isOurs = (guest.capabilities.service?.tests ?? mit.tests).some((test) => test.name === name);
  return isOurs ? inYears(name, yearsAround(courseYear())) : name;
}

/** Returns true if the file is a saved run, and not a compiled program. */
const isRun = ({ name }: File) => /\.json$/i.test(name);

/**
 * Sends `built-in` if the visitor asks for the tests of our own systems, and `year-chosen` after a choice of the
 * year.
 */
@customElement("sb-guest")
export class GuestView extends LitElement {
  static override styles = [controls, findingStyle, guestStyle];

  @property({ attribute: false }) connection!: Connection;
  @state() private seeds = 60;
  /** The tasks that failed with the previously opened program. */
  @state() private failedBefore: readonly Task[] = [];
  @state() private servers = 5;
  @state() private problem: string | null = null;
  @state() private reading = false;
  /** The files that were chosen together, such as the test programs of all labs. */
  @state() private files: readonly File[] = [];
  @state() private lab = RAFT_LAB;
  @state() private exampleUrl: string | undefined;
  /** The JSON of a saved run that waits until the user opens its program. */
  #pendingRun: string | null = null;

  constructor() {
    super();
    guestTests.redraws(this);
    mit.redraws(this);
  }

  /**
   * Opens files that are dropped on the page, also those dropped before this panel was shown. Restores the program of
   * an earlier visit, and fetches the list of the course's tests and the address of the example.
   */
  override connectedCallback() {
    super.connectedCallback();
    droppedPrograms.arrived = () => {
      void this.#openFiles(droppedPrograms.files);
      droppedPrograms.files = [];
    };
    droppedPrograms.arrived();
    void Promise.all([mit.list(), restoreGuest()]).then(() => mit.redraw());
    void address("example").then((example) => {
      this.exampleUrl = example;
    });
  }

  override disconnectedCallback() {
    super.disconnectedCallback();
    droppedPrograms.arrived = () => {};
  }

  override render() {
    // A program that is being read is shown when its servers run.
    if (!guest.program) return this.#drawInstructions();
    if (this.reading)
      return html`<section><p role="status">Reading ${guest.program.name} and starting its servers…</p></section>`;
    return this.#drawOpenProgram(guest.program.name, guest.program.bytes.length);
  }

  // ── Opening ────────────────────────────────────────────────────────────────────────────────────────────────────

  #drawInstructions() {
    const example = html`<button title="Opens a small example Raft in Go" ?disabled=${this.reading} @click=${this.#tryExample}>
      <b>Try one of ours, which has a bug</b> <span class="fine">This Raft forgets something when it crashes</span></button>`;
    const builtIn = html`<button title="Runs all of them in virtual time" @click=${() => this.dispatchEvent(new Event("built-in"))}>
      <b>See our Raft take the course's tests</b> <span class="fine">Each test opens as a run that you can rewind</span></button>`;
    const withoutGo = html`<p class="soft">This page was built without Go, so it lacks our example Raft with a bug. To get it, install
      Go 1.21 or newer and run <code>make play</code> again.</p>`;
    const isRaft = this.lab === RAFT_LAB;
    const choose = (lab: GoLab) => {
      this.lab = lab;
    };
    return drawInstructions({
      lab: this.lab,
      choose,
      fileChoice: this.#fileChoice(
        `Choose ${this.lab.program}`,
        html`<span class="soft">or drop it on this page</span>`,
      ),
      alternatives: html`${isRaft && this.exampleUrl ? example : nothing} ${builtIn} ${isRaft && isBuiltWithoutGo ? withoutGo : nothing}`,
    });
  }

  #fileChoice(choose: string, beside: unknown = nothing) {
    return html`<div class="drop ${guest.program ? "" : "first"}">
      <div class="row"><label>${choose}<input class="hidden-text" type="file" accept=".wasm,.json" multiple
        @change=${(event: Event) => void this.#openFiles(chosenFiles(event))} /></label>${beside}</div>
      ${
        this.files.length > 1
          ? html`<div class="row" role="group" aria-label="Files">${this.files.map(
              (file) => html`<button aria-pressed=${guest.program?.name === file.name} title="Open this file"
                @click=${() => void this.#openFile(file)}>${file.name}</button>`,
            )}</div>`
          : nothing
      }
      ${this.reading ? html`<p role="status">Reading the program…</p>` : nothing}
      ${this.problem ? html`<p role="alert" class="broken">${this.problem}</p>` : nothing}
    </div>`;
  }

  /** Opens the first compiled program among the chosen files, and then the first saved run (`.json`). */
  async #openFiles(files: readonly File[]) {
    if (files.length === 0) return;
    this.files = files;
    await restoreGuest();
    for (const file of [files.find((one) => !isRun(one)), files.find(isRun)]) if (file) await this.#openFile(file);
  }

  /** Opens a saved run. If the run needs a program that is not open, it waits until the user opens that program. */
  async #openRun(json: string) {
    // The name and the hash of the program that ran as the servers; undefined for a run of the built-in Raft.
    const wanted = raftIn(json);
    const isMissing = wanted && wanted.hash !== guest.program?.hash;
    this.#pendingRun = isMissing ? json : null;
    this.problem = isMissing
      ? `This run needs ${wanted.name}, as it was built when it failed. Drop that file too, and the run opens.`
      : null;
    if (isMissing) return;
    // A job of MapReduce is no run of the cluster. Its file says which test and seed to run again.
    const job = jobIn(json);
    if (job) return this.#runTasks([{ kind: "job", ...job }]);
    await this.connection.openSavedRun(json).catch(() => {});
  }

  /** Opens a file that the user chose or dropped: a saved run, or a compiled Go program. */
  async #openFile(file: File) {
    if (!isRun(file)) return this.#loadProgram(file.name, () => readBytes(file, LIMITS.lab));
    try {
      await this.#openRun(await readText(file, LIMITS.run));
    } catch (error) {
      this.problem = errorText(error);
    }
  }

  /** Downloads our example Raft, which has a bug, and opens it as if it were the user's program. */
  readonly #tryExample = () =>
    this.#loadProgram("raft.wasm", async () => {
      const response = await download("example", "the example");
      return new Uint8Array(await response.arrayBuffer());
    });

  /**
   * Loads a compiled Go program as the guest, and starts a run with it if it can be a server. On an error the old guest
   * stays.
   */
  async #loadProgram(name: string, load: () => Promise<Uint8Array<ArrayBuffer>>) {
    const before = guest.program;
    this.reading = true;
    this.problem = null;
    const { extras, engine } = new ExtrasWorker();
    try {
      guest.program = await guestFile(name, await load());
      guest.capabilities = await extras.guestCapabilities();
      this.failedBefore = guestTests.findings.map((finding) => finding.task);
      this.#clearResults();
      // Keeps the program in this browser for the next visit.
      void storeGuest();
      if (this.#pendingRun && raftIn(this.#pendingRun)?.hash === guest.program.hash)
        await this.#openRun(this.#pendingRun);
      else if (guest.capabilities.serves) await this.#startRun();
      // The stage must not go on showing the failure of another program beside this one's results.
      else if (this.connection.view?.config.program)
        await this.connection.open({ ...(await this.connection.defaults()), workers: 0 });
    } catch (error) {
      guest.program = before;
      this.problem = errorText(error);
    } finally {
      engine.end();
      this.reading = false;
      // The year, and where it is chosen, depend on the open program.
      mit.redraw();
    }
  }

  /** Starts a new run whose servers are the user's program. Does nothing if no program is open. */
  readonly #startRun = async () => {
    if (!guest.program) return;
    const { name, hash } = guest.program;
    const defaults = await this.connection.defaults().catch(this.connection.showError);
    if (!defaults) return;
    const config = {
      ...defaults,
      workers: 0,
      program: { name, hash },
      ...guestConfig(guest.capabilities, this.servers),
    };
    await this.connection.open(config).catch(() => {});
  };

  // ── Testing ────────────────────────────────────────────────────────────────────────────────────────────────────

  /** Draws the test buttons and the results for the open program, whose file has this name and `size` in bytes. */
  #drawOpenProgram(name: string, size: number) {
    const { isRunning } = guestTests;
    const year = courseYear();
    const { serves, service, jobs, lacksSnapshots, tests: ownTests } = guest.capabilities;
    const tests =
      service?.tests ?? mit.tests.filter(({ suite }) => (lacksSnapshots ? /^2[A-C]$/ : /^2[A-D]$/).test(suite));
    const [faultTests, course] = jobs
      ? tasksOfJobs(jobs, year)
      : [
          [FAULT_TEST],
          tests.filter((test) => existsIn(test.function, year)).map(({ name }) => ({ kind: "test", name }) as const),
        ];
    return html`<section>
        <h2>${name} <span class="soft">${bytes(size)}</span></h2>
        <p>${describeHowItRuns(guest.capabilities)}</p>
        <div class="row">
          ${
            serves || jobs
              ? html`<button class="primary" ?disabled=${isRunning}
                title="Crashes and other faults at the worst moments: each seed is another run"
                @click=${() => this.#runOnSeeds(faultTests)}>Look for bugs</button>
                <button ?disabled=${isRunning} title="The course's tests of this lab, in virtual time"
                  @click=${() => this.#runOnSeeds(course)}>Run the course's tests</button>`
              : nothing
          }
          ${
            ownTests.length > 0
              ? html`<button class=${serves ? "" : "primary"} ?disabled=${isRunning}
                title="The ${ownTests.length} tests in the folder of your lab, just as they are, in virtual time"
                @click=${() => this.#runOnSeeds(ownTests.map((name) => ({ kind: "own", name })))}>Run the tests in your folder</button>`
              : nothing
          }
          ${
            this.failedBefore.length > 0
              ? html`<button ?disabled=${isRunning} title="The same tests on the same seeds as those that failed before you changed your program"
                @click=${() => this.#runTasks(this.failedBefore)}>Run what failed again</button>`
              : nothing
          }
        </div>
        <div class="row">
          <label class="row" title="Each seed is another run">Seeds <input type="number" min="1" max="10000" step="1" aria-label="Number of seeds"
            .value=${String(this.seeds)} @change=${(event: Event) => {
              this.seeds = Math.max(1, Math.min(10_000, Math.round(Number(textOf(event))) || 1));
            }} /></label>
          ${drawYearChoice(() => this.dispatchEvent(new Event("year-chosen")), { isDisabled: isRunning })}
        </div>
        <p class="soft">A whole set of tests takes long, so it runs on ${count(this.#seedsOfSet, "seed")}.</p>
        ${lacksSnapshots ? html`<p class="soft">${WITHOUT_SNAPSHOTS}</p>` : nothing}
        ${statusOf(guestTests, { label: "Testing", bar: "Runs done" })}
        ${this.#results()}
      </section>
      <section>
        <div class="row">
          ${serves ? this.#serversChoice(service?.form === "single") : nothing}
          <button title="Forget this program; the run stays as it is" @click=${this.#close}>Close it</button>
        </div>
        ${this.#fileChoice("Rebuilt it? Choose it, or drop it here")}
      </section>`;
  }

  /** Draws the choice of the number of servers, and the button that starts a run with the user's program on them. */
  #serversChoice(hasOneServer: boolean) {
    return html`<label class="row" ?hidden=${hasOneServer}>Servers <select aria-label="Number of servers" @change=${(
      event: Event,
    ) => {
      this.servers = Number(textOf(event));
    }}>${[3, 5, 7].map((n) => html`<option ?selected=${n === this.servers}>${n}</option>`)}</select></label>
      <button title="Start a run whose servers are this program" @click=${this.#startRun}>Start a run with it</button>`;
  }

  /** A run under faults is short, but a whole set of tests takes a minute. So the set gets a twentieth of the seeds. */
  get #seedsOfSet(): number {
    return Math.ceil(this.seeds / 20);
  }

  #runOnSeeds(tests: readonly Omit<Task, "seed" | "year">[]) {
    // Seed by seed, so that every test has run once before any runs again.
    const seeds = tests.length === 1 ? this.seeds : this.#seedsOfSet;
    const tasks = Array.from({ length: seeds }, (_, i) =>
      tests.map((one) => ({ ...one, seed: i + 1, year: courseYear() })),
    ).flat();
    this.#runTasks(tasks);
  }

  #runTasks(tasks: readonly Task[]) {
    this.#clearResults();
    void guestTests.run(tasks, (finding) => void this.#openFailedRun(finding));
  }

  #results() {
    return drawResults({
      title: titleOf,
      open: (finding) => void this.#openFailedRun(finding),
      replay: (finding) => void this.#replay(finding),
    });
  }

  /** Opens the run of a failure a little earlier, and plays to it. */
  async #replay(finding: Finding) {
    const playback = this.connection.deferPlayback();
    await this.#openFailedRun(finding);
    // The run has opened at the moment of its failure.
    const { at, step } = this.connection.view?.frame.moment ?? { at: 0, step: 0 };
    await this.connection.seek(Math.max(0, at - REPLAY_LEAD));
    playback.playTo(at, step);
  }

  async #openFailedRun(finding: Finding) {
    if (finding.script) return this.connection.openFound(finding.script);
    this.connection.pause();
    send(
      this,
      "sb-cover",
      html`<sb-failed-test .name=${titleOf(finding.task.name)} .finding=${finding}></sb-failed-test>`,
    );
  }

  readonly #close = () => {
    guest.program = null;
    void storeGuest();
    this.#clearResults();
    mit.redraw();
  };

  #clearResults() {
    guestTests.clear();
    send(this, "sb-cover", null);
  }
}
