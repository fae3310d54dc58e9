// The rules panel: every rule of the protocols can be switched off. The page marks a run without a rule as not the real
// protocol.

import { count, inWords } from "@splitbrain/shared/format.js";
import type { Rule } from "@splitbrain/shared/internal/engine.js";
import { css, html, nothing } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { live } from "lit/directives/live.js";
import { ruleAddress } from "../../../engine/rule-stories.js";
import { isChecked, textOf } from "../../../ui/dom/dom.js";
import { isLaboratory } from "../../../ui/progress.js";
import type { GuidedSearchPanel } from "../search/guided.js";
import "../search/guided.js";
import { onlyRaft } from "../../../ui/only-raft.js";
import { drawEmpty, Panel } from "../../../ui/panel.js";
import { rulesInRun, rulesSwitchedIn } from "./rules-in-run.js";

/** The kinds of rules, by what can happen without them. */
const KINDS: readonly { kind: Rule["kind"]; name: string; consequence: string }[] = [
  { kind: "safety", name: "Safety", consequence: "without it something wrong can happen, and a check reports it" },
  { kind: "liveness", name: "Liveness", consequence: "without it the cluster may stop making progress" },
  { kind: "cost", name: "Cost", consequence: "without it the cluster needs more messages or time" },
];

const NONE_FOUND = "No rule was found. Search for a word in its name or description, or for a section such as §5.4.";

@customElement("sb-rules")
export class Rules extends Panel {
  static override styles = css`
    .row + .row,
    sb-guided-search {
      margin-top: 8px;
    }
    sb-guided-search + .row {
      margin-top: 12px;
    }
    .row.filters > input {
      flex-basis: 100%;
    }
    .row > p[role="status"] {
      flex-basis: 170px;
      font-size: 13px;
    }
    .filters button {
      flex: 1;
    }
    label {
      display: grid;
      grid-template-columns: 34px minmax(0, 1fr);
      align-items: start;
      gap: 2px 6px;
      padding: 8px 0;
      min-height: 44px;
      cursor: pointer;
    }
    .rule {
      display: grid;
      grid-template-columns: minmax(0, 1fr) auto;
      align-items: start;
    }
    .rule > a {
      display: flex;
      align-items: center;
      min-height: max(36px, var(--touch));
      padding-left: 8px;
      font-size: 13px;
      color: var(--accent);
    }
    .rule + .rule {
      border-top: 1px solid var(--line);
    }
    label input {
      margin-top: 2px;
    }
    b {
      font-weight: 600;
    }
    h3 {
      margin: 12px 0 2px;
    }
    h3 span {
      font-weight: 400;
    }
    .meaning {
      grid-column: 2;
      text-wrap: pretty;
    }
    .find {
      grid-column: 1 / -1;
      margin: 0 0 8px 40px;
    }
    .off b {
      color: var(--warn);
    }
  `;

  /** The names of the rules that are listed first. Without any, these are the rules that the open story switches. */
  @property({ attribute: false }) first: readonly string[] = [];
  @state() private searchText = "";
  @state() private kind: Rule["kind"] | null = null;
  /** The story's rules are found once, so that a rule does not move when the user switches it. */
  #ofStory: { run: number; names: readonly string[] } | null = null;

  get #firstNames(): readonly string[] {
    const { story, recorded } = this.connection;
    if (this.first.length > 0 || !story || story.isQuiz) return this.first;
    if (this.#ofStory?.run !== this.view.opened)
      this.#ofStory = { run: this.view.opened, names: rulesSwitchedIn(recorded) };
    return this.#ofStory.names;
  }

  /**
   * Draws how many rules are off, the search for a counterexample, the filters, and the matching rules by protocol and
   * kind.
   */
  override render() {
    // Nodes that run a user's own protocol have no rules to switch off.
    if (this.view.frame.protocol) return onlyRaft("the rules of Raft and MapReduce");
    const { frame } = this.view;
    const rules = rulesInRun(this.view);
    if (rules.length === 0) return drawEmpty("This engine has no rules to switch off.");
    const off = frame.rulesOff.length;
    const advice = isLaboratory()
      ? "“Show me” plays what goes wrong without a rule."
      : "Switch one off, and let the page find a counterexample.";
    const found = rules.filter((rule) => this.#matchesFilters(rule));
    const first = found.filter(({ name }) => this.#firstNames.includes(name));
    const others = found.filter((rule) => !first.includes(rule));
    return html`
      <section>
        <div class="row"><p class=${off > 0 ? "warn" : "soft"} role="status">
          ${
            off > 0
              ? `${off} off: this run is not the real protocol. A shared link shows this warning too.`
              : `All on. ${advice}`
          }</p>
          ${off > 0 ? html`<button title="Back to the real protocol" @click=${this.#switchAllOn}>Switch all on</button>` : nothing}</div>
        <sb-guided-search brief .connection=${this.connection} .view=${this.view}></sb-guided-search>
        <div class="row small filters" role="group" aria-label="Find a rule">
          <input type="search" aria-label="Search the rules" placeholder="Search ${rules.length} rules" .value=${this.searchText} @input=${(
            event: Event,
          ) => {
            this.searchText = textOf(event);
          }} />
          ${KINDS.map(
            ({ kind, name, consequence }) =>
              html`<button aria-pressed=${this.kind === kind} title="${name}: ${consequence}" @click=${() => {
                this.kind = this.kind === kind ? null : kind;
              }}>${name}</button>`,
          )}
        </div>
      </section>
      ${found.length === 0 ? drawEmpty(NONE_FOUND) : nothing}
      ${first.length > 0 ? html`<section><h2 class="title">In this lesson</h2>${first.map((rule) => this.#rule(rule))}</section>` : nothing}
      ${[...new Set(others.map((rule) => rule.protocol))].map((protocol) => {
        const protocolRules = others.filter((rule) => rule.protocol === protocol);
        return html`<section><h2 class="title">${protocol}</h2>${KINDS.map((kind) =>
          this.#group(
            kind,
            protocolRules.filter((rule) => rule.kind === kind.kind),
          ),
        )}</section>`;
      })}`;
  }

  #matchesFilters(rule: Rule): boolean {
    const words = `${inWords(rule.name)} ${rule.name} ${rule.section} ${rule.sentence}`.toLowerCase();
    return (this.kind === null || rule.kind === this.kind) && words.includes(this.searchText.trim().toLowerCase());
  }

  #group({ name, consequence }: (typeof KINDS)[number], rules: readonly Rule[]) {
    if (rules.length === 0) return nothing;
    return html`<h3 class="fine" title=${consequence}>${name} <span>· ${count(rules.length, "rule")}</span></h3>${rules.map((rule) => this.#rule(rule))}`;
  }

  /** Draws a rule with its switch and its story. A rule that is off has a button that searches for a failing run. */
  #rule(rule: Rule) {
    // An embedded cluster has only one run, which the story would replace.
    const showMe = isLaboratory()
      ? html`<a href=${ruleAddress(rule.name)} aria-label="Show me: ${inWords(rule.name)}"
            title="Plays a story without this rule, and then with it">Show me</a>`
      : nothing;
    return html`<div class="rule"><label class=${rule.on ? "" : "off"}>
      <input type="checkbox" role="switch" .checked=${live(rule.on)} aria-label=${inWords(rule.name)}
        @change=${(event: Event) => void this.connection.act({ do: "rule", rule: rule.name, on: isChecked(event) })} />
      <b>${inWords(rule.name)}${rule.on ? nothing : " (off)"}</b>
      <span class="meaning fine">${rule.sentence} (${rule.section})</span>
    </label>
    ${showMe}
    ${
      rule.on
        ? nothing
        : html`<div class="small find"><button
            title="Searches for crashes, partitions and late messages that violate a property without this rule"
            @click=${this.#searchForFailingRun}
          >Find a counterexample without it</button></div>`
    }</div>`;
  }

  readonly #searchForFailingRun = () => {
    const guidedSearch = this.renderRoot.querySelector<GuidedSearchPanel>("sb-guided-search");
    void guidedSearch?.begin();
    guidedSearch?.scrollIntoView({ block: "center" });
  };

  #switchAllOn() {
    const off = this.view.rules.filter((rule) => !rule.on);
    void this.connection.act(...off.map((rule) => ({ do: "rule" as const, rule: rule.name, on: true })));
  }
}
