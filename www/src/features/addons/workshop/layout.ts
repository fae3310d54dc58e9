// What the page shows around the stage while its nodes run a protocol: the bar, the editor, the properties, a
// challenge, their dialogs and keys. The page loads this file with the first such run.

import { count, span } from "@splitbrain/shared/format.js";
import { ASSUMPTIONS_QUESTION } from "@splitbrain/shared/search-verdict.js";
import { html, type LitElement, nothing } from "lit";
import type { Connection } from "../../../engine/connection.js";
import { PROTOCOL } from "../../../model/fragments.js";
import type { Parts } from "../../../model/parts.js";
import type { View } from "../../../model/view.js";
import type { Dialog } from "../../../ui/dialog.js";
import { isNarrow, textOf } from "../../../ui/dom/dom.js";
import { consume, keys } from "../../../ui/dom/focus.js";
import { Resized } from "../../../ui/dom/resized.js";
import type { Theme } from "../../../ui/style/palette.js";
import type { ChallengeView } from "./challenges/view.js";
import "./changes.js";
import "./properties.js";
import "./editor/editor-pane.js";
import type { EditorPane } from "./editor/editor-pane.js";
import { toggled } from "./edits.js";
import "./menu.js";
import "./assumptions/dialog.js";
import "./request.js";
import { tracked } from "../../../engine/clock.js";
import { type Example, loadExamples } from "./examples.js";
import { originalOf } from "./sources.js";
import { layoutStyle } from "./style.js";
import { type Workshop, workshopOf } from "./workshop.js";

export { openFile, openNamed } from "./workshop.js";

const SIZES = [1, 2, 3, 4, 5, 6, 7, 9, 12, 16, 25];

/** What the layout needs of the page. */
interface Host extends LitElement {
  readonly parts: Parts;
  setAddress(hash: string): void;
}

export class WorkshopLayout {
  readonly workshop: Workshop;
  readonly #page: Host;
  #sourceKey: string | null = null;
  #wasChosen = false;
  #examples: readonly Example[] = [];
  /** The protocol that is shown beside this one. */
  #compared: Example | null = null;

  /** Adds the styles to the page, and follows the run at each redraw. Also downloads the examples, for `comparisonChoice`. */
  constructor(page: Host, connection: Connection) {
    this.#page = page;
    this.workshop = workshopOf(connection);
    this.workshop.redraws(page);
    const root = page.renderRoot as ShadowRoot;
    if (layoutStyle.styleSheet) root.adoptedStyleSheets = [...root.adoptedStyleSheets, layoutStyle.styleSheet];
    page.addController({ hostUpdate: () => this.#syncWithRun() });
    new Resized(page, () => page.requestUpdate());
    // Without the examples there is nothing to compare with.
    loadExamples().then(
      ({ protocols }) => {
        this.#examples = protocols;
      },
      () => {},
    );
  }

  /** True in the full application; false for a cluster that is embedded in an author's page. */
  get isLaboratory(): boolean {
    return this.#page.parts.all;
  }

  /**
   * Updates the workshop for the run shown. If that has another source, ends any comparison and writes the source's key
   * into the URL.
   */
  #syncWithRun(): void {
    const { workshop } = this;
    workshop.follow();
    const source = workshop.connection.view?.config.protocol ? workshop.source : null;
    const key = source?.key ?? null;
    const { isChosen } = workshop.document;
    if (key === this.#sourceKey && isChosen === this.#wasChosen) return;
    this.#wasChosen = isChosen;
    this.#sourceKey = key;
    this.#compared = null;
    if (source?.challenge) tracked(import("./challenges/view.js")).catch(workshop.connection.showError);
    // The address of a link or a story stays, because it holds more than the name of a protocol.
    if (source && isChosen) this.#page.setAddress(PROTOCOL + source.key);
  }

  // ── Drawing ────────────────────────────────────────────────────────────────────────────────────────────────────

  /** Draws the menu of protocols, the number of nodes, and the buttons that break the protocol. */
  #bar() {
    const { source } = this.workshop;
    const { nodes } = this.workshop.document;
    const { hasOwnSize } = this.workshop.checks;
    const sizes = [...new Set([...SIZES, nodes])].sort((a, b) => a - b);
    return html`<div class="row small bench">
      <button class="chosen" aria-haspopup="dialog" title="Choose a protocol or a challenge; open or save a file (l)" @click=${this.#openMenu}
        ><span>${source?.title ?? "Protocol"}</span><span aria-hidden="true">▾</span></button>
      <span class="fine" ?hidden=${!hasOwnSize} title="The program sets this with cluster(…)">${count(nodes, "node")}</span>
      <select ?hidden=${hasOwnSize} aria-label="Number of nodes" title="How many nodes run the program"
        @change=${(event: Event) => this.workshop.set({ nodes: Number(textOf(event)) })}
      >${sizes.map((size) => html`<option value=${size} .selected=${size === nodes}>${count(size, "node")}</option>`)}</select>
      <span class="space"></span>${source?.changes.length ? this.changeButton() : nothing} ${this.findButton()}</div>`;
  }

  changeButton() {
    return html`<button aria-haspopup="dialog" title=${this.withKey("Edits that break this protocol", "o")}
      @click=${this.#openChangesDialog}>Change one thing…</button>`;
  }

  requestButton() {
    const title = this.withKey("Let the client ask a node for something", "q");
    return html`<button class="request" aria-haspopup="dialog" title=${title} @click=${this.#openRequestDialog}>Request…</button>`;
  }

  findButton() {
    const { search, find, source } = this.workshop;
    // A challenge has its own tests. Their properties hold only under their own faults.
    if (source?.challenge) return nothing;
    return html`<button
      class="primary"
      title=${this.withKey("Tries many runs under faults, and shows a short one that violates a property", "b")}
      ?disabled=${search.isRunning}
      @click=${find}
    >Find a counterexample</button>`;
  }

  /** Draws the button that asks which assumptions are needed, and the way to a table that is out of date. */
  assumptionsButton() {
    const { source, needs, currentNeeds } = this.workshop;
    if (source?.challenge) return nothing;
    const isStale = !currentNeeds && needs.result?.rows.some(({ verdict }) => verdict);
    const openOutdated = html`<button aria-haspopup="dialog" title="Show the table for the earlier version"
      @click=${this.#openNeeds}>Outdated table</button>`;
    return html`<button class="needs" aria-haspopup="dialog" title=${this.withKey("Drops each assumption in turn, and searches for what breaks", "y")}
        @click=${this.askNeeds}>${ASSUMPTIONS_QUESTION}</button>
      ${isStale ? openOutdated : nothing}`;
  }

  /**
   * Appends the keyboard shortcut `key` to the tooltip `title`. An embedded cluster has no shortcuts, and gets `title`
   * unchanged.
   */
  withKey(title: string, key: string): string {
    return this.isLaboratory ? `${title} (${key})` : title;
  }

  /** Draws the workshop's part of the column. */
  tools(view: View | null) {
    const { connection, source, text } = this.workshop;
    const { all, controls } = this.#page.parts;
    const role = all ? "region" : "group";
    const challenge = source?.challenge
      ? html`<div class="challenge" role=${role} aria-label="The challenge"><sb-challenge
          .challenge=${source.challenge}
          .code=${text}
          @sb-challenge-run=${(event: CustomEvent<{ script: string }>) => this.workshop.examine(event.detail.script)}
          @sb-challenge-code=${(event: CustomEvent<{ code: string }>) => this.#takeSolution(event.detail.code)}
        ></sb-challenge></div>`
      : nothing;
    const editor =
      all || controls.has("editor")
        ? html`<sb-editor-pane part="editor" role=${role} aria-label="Program" .layout=${this} .view=${view} .playing=${connection.playing}></sb-editor-pane>`
        : nothing;
    const panes = html`${this.#bar()} ${isNarrow() ? this.#drawProperties(view) : nothing}<div class="panes">${challenge}${editor}</div>`;
    return html`${all ? panes : [editor, challenge]}
      <div class="dialogs"><sb-protocol-menu .connection=${connection} .layout=${this}></sb-protocol-menu>
        <sb-protocol-changes .connection=${connection} .layout=${this}></sb-protocol-changes>
        <sb-protocol-assumptions .connection=${connection} .layout=${this}></sb-protocol-assumptions>
        <sb-protocol-request .connection=${connection} .layout=${this}></sb-protocol-request></div>`;
  }

  /**
   * Returns the headline for a step that violates a property; null at other moments. The card below has the details.
   */
  headline(view: View | null) {
    const { connection, source, working } = this.workshop;
    const broken = view?.checks.find(({ violation }) => violation?.step === view.frame.moment.step);
    if (!this.isLaboratory || connection.story || !source || !broken?.violation) return null;
    const { step, outside } = broken.violation;
    if (outside)
      return {
        text: `This violates “${broken.name}”, outside the assumptions.`,
        hint: `At ${span(outside.at)}: ${outside.why}.`,
        step,
      };
    const appliedChange = source.changes.find(
      (change) => change.claim === broken.name && toggled(originalOf(source), working.code, change)?.isMade,
    );
    return {
      text: `This violates “${broken.name}”.`,
      hint: appliedChange?.why ?? "The card below has the details.",
      step,
    };
  }

  /** Draws the choice among the other examples that take the same requests, if there are any. */
  comparisonChoice() {
    const { source } = this.workshop;
    const comparisonChoice = this.#examples.filter(({ task, code }) => task === source?.task && code !== source.code);
    if (comparisonChoice.length === 0) return nothing;
    const choose = (event: Event) =>
      void this.#compare(comparisonChoice.find(({ name }) => name === textOf(event)) ?? null);
    return html`<select aria-label="Same faults, another protocol" title="Shows another protocol beside this one, on one clock" @change=${choose}>
      <option value="">Same faults, beside…</option>${comparisonChoice.map(({ name, title }) => html`<option value=${name}>${title}</option>`)}</select>`;
  }

  /**
   * Draws the card of properties below the cluster. During a comparison it draws the two protocols instead, which hide
   * the cluster.
   */
  properties(view: View | null, theme: Theme) {
    const { all, controls } = this.#page.parts;
    const { connection, source } = this.workshop;
    if (this.#compared && connection.view?.config.protocol)
      return html`<sb-two-protocols .connection=${connection} .view=${connection.view} .theme=${theme} .name=${source?.title ?? ""}
        .other=${this.#compared} @sb-close=${() => void this.#compare(null)}></sb-two-protocols>`;
    // The pinned picture of a phone has no room for the card, so the column has it there.
    return (all ? !isNarrow() : controls.has("claims")) ? this.#drawProperties(view) : nothing;
  }

  #drawProperties(view: View | null) {
    return html`<sb-properties part="claims" class=${view?.frame.protocol?.assumptions.length ? "tall" : nothing}
      .layout=${this} .view=${view}></sb-properties>`;
  }

  // ── Doing ──────────────────────────────────────────────────────────────────────────────────────────────────────

  /** Returns the page's element with this tag name; null if it is not drawn. */
  #element<T extends Element>(name: string): T | null {
    return this.#page.renderRoot.querySelector<T>(name);
  }

  readonly #openMenu = () => this.#element<Dialog>("sb-protocol-menu")?.show();
  readonly #openRequestDialog = () => this.#element<Dialog>("sb-protocol-request")?.show();
  readonly #openChangesDialog = () => {
    if (this.workshop.source?.changes.length) this.#element<Dialog>("sb-protocol-changes")?.show();
  };

  readonly #openNeeds = () => this.#element<Dialog>("sb-protocol-assumptions")?.show();

  readonly askNeeds = (): void => {
    const { workshop } = this;
    if (workshop.source?.challenge) return;
    workshop.findAssumptions().then(
      (canRun) => (canRun ? this.#openNeeds() : this.#element<Dialog>("sb-protocol-assumptions")?.close()),
      (error: unknown) => workshop.connection.showError(error),
    );
  };

  #takeSolution(code: string): void {
    this.workshop.document.draft?.supplied.add(code);
    this.workshop.replace(code);
  }

  reveal(line: number): void {
    this.#element<EditorPane>("sb-editor-pane")?.editor?.reveal(line);
  }

  /**
   * Tests the code: runs the tests of an open challenge, or else searches for a counterexample if the properties are
   * shown.
   */
  readonly test = () => {
    const challenge = this.#element<ChallengeView>("sb-challenge");
    if (challenge) void challenge.test();
    else if (this.#element("sb-properties")) this.workshop.find();
  };

  /** Shows an example beside this one, under the same faults; null ends that. */
  async #compare(example: Example | null): Promise<void> {
    try {
      if (example) await tracked(import("../../analysis/compare/protocols.js"));
      this.#compared = example;
      this.#page.requestUpdate();
    } catch (error) {
      this.workshop.connection.showError(error);
    }
  }

  /** Handles the shortcuts that the full application gains while it runs a protocol. The help dialog lists them. */
  readonly keys = keys({
    l: (event) => consume(event, this.#openMenu),
    o: (event) => consume(event, this.#openChangesDialog),
    q: (event) => consume(event, this.#openRequestDialog),
    b: this.test,
    y: (event) => consume(event, this.askNeeds),
    r: () => this.workshop.replay(),
    // Plays the requests of the protocol's `client(…)` lines from the start.
    z: () => this.workshop.plan(),
    k: () => this.#element<EditorPane>("sb-editor-pane")?.toggleReference(),
    g: (event) => consume(event, () => this.#element<EditorPane>("sb-editor-pane")?.editor?.focus()),
    // These keys open Raft's members, history and rules. A protocol has none of them, so the keys do nothing.
    ...Object.fromEntries([..."m37"].map((key) => [key, consume])),
  });
}
