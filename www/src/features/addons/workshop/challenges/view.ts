// A challenge beside the editor: its task, its levels with their verdicts, and its hints.

import { count, sentence, span, trim } from "@splitbrain/shared/format.js";
import { css, html, LitElement, nothing, type PropertyValues } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { Search } from "../../../../engine/search.js";
import { withCode } from "../../../../ui/dom/inline-code.js";
import { statusOf } from "../../../../ui/search-panel.js";
import { controls } from "../../../../ui/style/controls.js";
import { type Challenge, credit, type Figure, type Level } from "./challenges.js";
import { goalsOf, passes, refusal, savedRunOf, testLevel, type Verdict } from "./checker.js";
import { hasPassed, levelsPassed, rememberPass } from "./progress.js";

export interface ChallengeEvents {
  /** Asks to open a run of the exam on the stage. */
  "sb-challenge-run": { readonly script: string; readonly name: string; readonly nodes: number };
  /** Asks to put other code into the editor. */
  "sb-challenge-code": { readonly code: string };
  /** Says that the stored progress has changed. */
  "sb-challenge-passed": null;
}

/** Formats a duration that is given in milliseconds. */
const milliseconds = (value: number) => span(Math.round(value) * 1000);

const FIGURES: Record<Figure, { name: string; title: string; shown: (value: number) => string }> = {
  messages: {
    name: "Messages per request",
    title:
      "Messages between the nodes while the requests go on, divided by the number of requests. Reads count as requests",
    shown: (value) => trim(value, 1),
  },
  medianWait: { name: "Median wait", title: "Half of the requests are answered within this time", shown: milliseconds },
  longestWait: { name: "Longest wait", title: "Every request is answered within this time", shown: milliseconds },
  medianSpread: {
    name: "Median time to spread",
    title: "From a broadcast to the last read that lacks its number. Half of the numbers take at most this long",
    shown: milliseconds,
  },
  longestSpread: {
    name: "Longest time to spread",
    title: "From a broadcast to the last read that lacks its number, for the slowest number",
    shown: milliseconds,
  },
};

const FAULT_LABELS: Record<NonNullable<Level["faults"]>[number], string> = {
  crashes: "crashes",
  partitions: "partitions",
  messages: "lost, late and copied messages",
  disks: "slow disks",
};

/** Runs the user's code under a challenge's levels in a web worker, and keeps the verdicts. */
class Tester extends Search {
  /** What was tested last. */
  tested: { readonly challenge: Challenge; readonly code: string } | null = null;
  readonly verdicts = new Map<Level, Verdict>();

  /**
   * Tests every level in turn, and fills `verdicts`. Each pass is stored in the browser, and then `onPass` is called.
   */
  async begin(challenge: Challenge, code: string, onPass: () => void): Promise<void> {
    this.tested = { challenge, code };
    this.verdicts.clear();
    await this.work(async ([extras]) => {
      await extras.allowPrograms();
      const refused = await refusal(extras, challenge, code);
      if (refused) throw new Error(refused);
      const of = challenge.levels.length;
      for (const [index, level] of challenge.levels.entries()) {
        let runs = 0;
        const report = () =>
          this.report({ words: `Level ${index + 1} of ${of}: ${level.name}`, done: index + runs++ / level.runs, of });
        report();
        const verdict = await testLevel(extras, challenge, level, code, report);
        this.verdicts.set(level, verdict);
        if (!passes(level, verdict)) continue;
        rememberPass(challenge, level);
        onPass();
      }
    });
  }

  /** Returns a run of the code that was tested last, as a saved run; undefined if that fails or is cancelled. */
  async savedRun(level: Level, seed: number): Promise<string | undefined> {
    const { tested } = this;
    if (!tested) return undefined;
    return this.work(async ([extras]) => {
      this.report({ words: "Preparing the run…" });
      await extras.allowPrograms();
      return savedRunOf(extras, tested.challenge, level, tested.code, seed);
    });
  }
}

const tester = new Tester();

@customElement("sb-challenge")
export class ChallengeView extends LitElement {
  static override styles = [
    controls,
    css`
      :host {
        font-size: 13px;
        overflow-wrap: anywhere;
      }
      code {
        font: 12px var(--mono);
      }
      table {
        margin-bottom: 8px;
      }
      th,
      td:first-child {
        white-space: nowrap;
      }
      .row + :is(.going, p, ol),
      .going + ol {
        margin-top: 8px;
      }
      .level {
        padding: 8px 0;
        border-top: 1px solid var(--line);
      }
      .level:last-child {
        padding-bottom: 0;
      }
      .level :is(h3, p) {
        margin: 0;
      }
      .level h3 span {
        font-weight: 400;
        margin-left: 6px;
      }
      .goal {
        display: grid;
        grid-template-columns: 14px minmax(0, 1fr) auto;
        gap: 2px 8px;
        align-items: baseline;
        margin-top: 4px;
      }
      .more {
        grid-column: 2 / -1;
      }
      .more button {
        margin: 4px 0;
      }
      .hints {
        list-style: decimal;
        padding-left: 16px;
      }
      .hints li {
        margin-bottom: 8px;
      }
    `,
  ];

  @property({ attribute: false }) challenge!: Challenge;
  @property({ attribute: false }) code = "";
  @state() private hints = 0;

  constructor() {
    super();
    tester.redraws(this);
  }

  /** Tests the code. Tests that are running start again. */
  readonly test = (): Promise<void> =>
    tester.begin(this.challenge, this.code, () => this.#send("sb-challenge-passed", null));

  override connectedCallback() {
    super.connectedCallback();
    // The editor keeps its keys to itself, so this listens before it.
    addEventListener("keydown", this.#onKey, true);
  }

  override disconnectedCallback() {
    super.disconnectedCallback();
    removeEventListener("keydown", this.#onKey, true);
  }

  /** When another challenge is shown, hides the hints and cancels the tests of the one before. */
  override willUpdate(changed: PropertyValues) {
    if (!changed.has("challenge")) return;
    this.hints = 0;
    if (tester.isRunning && !this.#hasResultsForChallenge) tester.cancel();
  }

  override render() {
    const { title, task, requests, levels, hints, starter, solution } = this.challenge;
    return html`<section aria-label="Task">
        <h2>Challenge: ${title}</h2>
        ${task.map((paragraph) => html`<p>${withCode(paragraph)}</p>`)}
        <table aria-label="Requests">
          <tr><th>Request</th><th>Its value</th><th>Your answer</th></tr>
          ${requests.map(({ ask, value, answer }) => html`<tr><td><code>${ask}</code></td><td>${withCode(value)}</td><td>${withCode(answer)}</td></tr>`)}
        </table>
        <p class="fine">Every request needs an answer. After a second without one, the client asks the next node.</p>
      </section>
      <section aria-label="Levels">
        <div class="row">
          <button class="primary" title="Run your code under the requests and faults of every level (Ctrl+Enter)"
            aria-keyshortcuts="Control+Enter Meta+Enter" @click=${this.test}>Run the tests <kbd aria-hidden="true">Ctrl ↵</kbd></button>
          <p role="status">${this.#summary()}</p>
        </div>
        ${this.#hasResultsForChallenge ? statusOf(tester, { label: "Testing" }) : nothing}
        <ol>${levels.map((level, index) => this.#level(level, index))}</ol>
      </section>
      <section aria-label="Hints">
        <ol class="hints" aria-live="polite">${hints.slice(0, this.hints).map((hint) => html`<li>${withCode(hint)}</li>`)}</ol>
        <div class="row small">
          <button title="Show one more hint" ?disabled=${this.hints >= hints.length}
            @click=${() => this.hints++}>Hint (${hints.length - this.hints} left)</button>
          <button title="Put our solution into the editor. Your code is set aside"
            @click=${() => this.#send("sb-challenge-code", { code: solution })}>Show a solution</button>
          <button title="Put the starter into the editor. Your code is set aside"
            @click=${() => this.#send("sb-challenge-code", { code: starter })}>Start again</button>
        </div>
        <p class="fine">${credit}</p>
      </section>`;
  }

  get #hasResultsForChallenge(): boolean {
    return tester.tested?.challenge === this.challenge;
  }

  /**
   * Says how many levels the last tests have passed or, until all have run, how many were ever passed in this browser.
   */
  #summary(): string {
    const { levels } = this.challenge;
    const verdicts = levels.flatMap((level) => {
      const verdict = tester.verdicts.get(level);
      return verdict ? [passes(level, verdict)] : [];
    });
    if (verdicts.length < levels.length)
      return `${levelsPassed(this.challenge)} of ${levels.length} levels passed so far.`;
    const passed = verdicts.filter(Boolean).length;
    const result =
      passed === levels.length ? `All ${passed} levels passed.` : `${passed} of ${levels.length} levels passed.`;
    return tester.tested?.code === this.code ? result : `${result} The code has changed since.`;
  }

  /** Draws a level with its conditions, its goals and its verdict. `index` counts from 0. */
  #level(level: Level, index: number) {
    const verdict = tester.verdicts.get(level);
    const violation = verdict?.violation;
    const wasOnlyPassedBefore = hasPassed(this.challenge, level) && !(verdict && passes(level, verdict));
    return html`<li class="level" aria-label=${level.name}>
      <h3>${index + 1}. ${level.name}${wasOnlyPassedBefore ? html` <span class="soft">passed before</span>` : nothing}</h3>
      <p class="fine">${conditions(level)}</p>
      <ul>
        <li class="goal">${mark(verdict && !violation)}
          <span>${violation ? html`Violated: <strong>${violation.rule}</strong>` : "The answers are right"}</span>
          <span class="number soft">${violation ? `in run ${violation.seed} of ${level.runs}` : count(level.runs, "run")}</span>
          ${violation ? html`<div class="more"><p>${sentence(violation.why)}</p>${this.#drawOpenRunButton(level, violation.seed)}</div>` : nothing}
        </li>
        ${goalsOf(level, verdict).map(({ figure, limit, reached, isMet }) => {
          const { name, title, shown } = FIGURES[figure];
          return html`<li class="goal" title=${title}>${mark(isMet)}<span>${name} under ${shown(limit)}</span>
            <strong class="number">${reached ? shown(reached.value) : nothing}</strong>
            ${reached && !isMet ? html`<div class="more">${this.#drawOpenRunButton(level, reached.seed)}</div>` : nothing}</li>`;
        })}
      </ul>
    </li>`;
  }

  /** Draws the button that opens the run with this seed. It is disabled while the levels are being tested. */
  #drawOpenRunButton(level: Level, seed: number) {
    const isTesting = tester.isRunning && tester.verdicts.size < this.challenge.levels.length;
    return html`<span class="small"><button title="Open this run on the stage, with the exam's requests and faults"
      ?disabled=${isTesting} @click=${() => void this.#open(level, seed)}>Open this run</button></span>`;
  }

  /**
   * Makes the run with this seed again, and asks the page to open it. A narrow window scrolls to the stage. Stops if
   * there is no run.
   */
  async #open(level: Level, seed: number) {
    const name = `${this.challenge.title}: ${level.name}, run ${seed}`;
    const savedRun = await tester.savedRun(level, seed);
    if (!savedRun) return;
    this.#send("sb-challenge-run", { script: savedRun, name, nodes: level.nodes });
  }

  #send<E extends keyof ChallengeEvents>(name: E, detail: ChallengeEvents[E]) {
    this.dispatchEvent(new CustomEvent(name, { detail, bubbles: true, composed: true }));
  }

  /** Tests the code on Ctrl+Enter or Cmd+Enter, wherever the focus is. No other element gets that key. */
  readonly #onKey = (event: KeyboardEvent) => {
    if (event.key !== "Enter" || !(event.ctrlKey || event.metaKey) || event.repeat) return;
    event.preventDefault();
    event.stopPropagation();
    void this.test();
  };
}

/** Draws the sign for a goal: met, missed, or no verdict if `isMet` is undefined. */
function mark(isMet: boolean | undefined) {
  const [sign, label, className] = isMet
    ? ["✓", "met", "good"]
    : isMet === false
      ? ["✗", "missed", "broken"]
      : ["○", "no verdict", "soft"];
  return html`<span role="img" class=${className} aria-label=${label}>${sign}</span>`;
}

/** Says what the cluster of a level is like: `25 nodes · 100 ms a message`. */
function conditions({ nodes, latency, loss, faults = [] }: Level): string {
  const parts = [
    count(nodes, "node"),
    latency && `${latency} ms a message`,
    // `loss` is in thousandths.
    loss && `${loss / 10} % of all messages lost`,
    ...faults.map((category) => FAULT_LABELS[category]),
  ];
  return parts.filter(Boolean).join(" · ");
}
