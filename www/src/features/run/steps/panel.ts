// The steps panel: the latest steps as sentences, filtered by kind, and the causes and the explanation of any of them.
// A routine step, such as a heartbeat, has the kind `quiet`.

import { count } from "@splitbrain/shared/format.js";
import type { Step } from "@splitbrain/shared/internal/engine.js";
import { css, html, nothing, type PropertyValues } from "lit";
import { customElement, state } from "lit/decorators.js";
import { Panel } from "../../../ui/panel.js";
import { inBrief, withFault } from "./causes.js";
import "./explained-steps.js";
import { drawBriefStep } from "./reason.js";
import { stepRow, stepStyle } from "./step-row.js";

type Kinds = readonly { kind: Step["kind"]; name: string }[];

const KINDS: Kinds = [
  { kind: "election", name: "Elections" },
  { kind: "replication", name: "Replication" },
  { kind: "client", name: "Clients" },
  { kind: "mapreduce", name: "MapReduce" },
  { kind: "disk", name: "Disks" },
  { kind: "fault", name: "Faults" },
  { kind: "quiet", name: "Routine" },
];

/** The kinds of step of a user's protocol. */
const PROTOCOL_KINDS: Kinds = [
  { kind: "replication", name: "Changes of state" },
  { kind: "client", name: "Requests" },
  { kind: "disk", name: "Disks" },
  { kind: "fault", name: "Faults" },
  { kind: "quiet", name: "Routine" },
];

const SHOWN = 120;

/** Whether a routine step has a note. A protocol's author wrote the note to be read, so the step is listed. */
const isNoted = ({ kind, notes }: Step) => kind === "quiet" && notes.length > 0;

@customElement("sb-steps")
export class Steps extends Panel {
  static override styles = [
    stepStyle,
    css`
      .small button {
        border-radius: 20px;
      }
      .row.small {
        gap: 4px;
      }
      .small button[aria-pressed="true"] {
        background: var(--recessed);
        border-color: var(--soft);
        box-shadow: none;
      }
      .small button[aria-pressed="false"] {
        color: var(--soft);
        border-style: dashed;
      }
      section + section {
        padding-top: 6px;
      }
      .why {
        background: var(--recessed);
      }
      .why .extra {
        display: none;
      }
      .why li + li {
        border-top: 1px solid var(--line);
      }
    `,
  ];

  @state() private hiddenKinds = new Set<Step["kind"]>(["quiet"]);
  @state() private causes: readonly Step[] | null = null;
  @state() private showsAllCauses = false;

  /** Another run or branch has other steps under the same numbers. */
  protected override willUpdate(changed: PropertyValues<this>) {
    const old = changed.get("view");
    const { opened, frame } = this.view;
    if (old && (old.opened !== opened || old.frame.moment.branch !== frame.moment.branch)) this.causes = null;
  }

  /** Shows why a step happened: its cause, the cause of that, and so on. */
  async askWhy(step: number): Promise<void> {
    this.causes = await this.connection.why(step).catch(() => null);
    this.showsAllCauses = false;
    await this.updateComplete;
    this.renderRoot.querySelector<HTMLElement>(".why")?.scrollIntoView({ block: "nearest" });
  }

  /**
   * Draws the chain of causes if the user asked for one, the buttons that filter by kind, and the latest steps of those
   * kinds.
   */
  override render() {
    const { steps, frame } = this.view;
    const matching = steps.filter((step) => !this.hiddenKinds.has(step.kind) || (isNoted(step) && frame.protocol));
    const kinds = (frame.protocol ? PROTOCOL_KINDS : KINDS).filter(
      ({ kind }) => kind !== "mapreduce" || this.view.config.workers > 0,
    );
    const shown = matching.slice(-SHOWN).reverse();
    const options = {
      why: (step: Step) => void this.askWhy(step.number),
      go: (step: Step) => this.connection.goTo(step.at, step.number),
      detail: true,
    };
    return html`
      ${this.causes ? this.#drawCauses(this.causes) : nothing}
      <section>
        <h2>Steps, newest first</h2>
        <div class="row small" role="group" aria-label="Kinds of step">
          ${kinds.map(
            ({ kind, name }) =>
              html`<button
                aria-pressed=${!this.hiddenKinds.has(kind)}
                title="Show or hide ${name.toLowerCase()}"
                @click=${() => this.#toggle(kind)}
              >${name}</button>`,
          )}
        </div>
      </section>
      <section>
        ${
          shown.length === 0
            ? html`<div class="empty"><p>${
                steps.length === 0
                  ? "No step yet. Press Play or Step."
                  : `None of the last ${count(steps.length, "step")} is of these kinds. Show routine steps too, or drag the timeline back.`
              }</p></div>`
            : html`<ol
                class="steps"
                reversed
                aria-label="Steps"
              >${shown.map((step) => stepRow(step, { ...options, now: step.number === frame.moment.step }))}</ol>`
        }
        ${
          matching.length > SHOWN
            ? html`<p class="soft">${count(matching.length - SHOWN, "earlier step")} not shown. Drag the timeline back to read them.</p>`
            : nothing
        }
      </section>`;
  }

  #drawCauses(causes: readonly Step[]) {
    const detail = this.showsAllCauses;
    const step = causes[0]?.number;
    const toggle = () => {
      this.showsAllCauses = !detail;
    };
    const rows = (detail ? [...causes].reverse().flatMap(withFault) : inBrief(causes)).map((step) =>
      stepRow(step, { go: (one) => this.connection.goTo(one.at, one.number), detail }),
    );
    return html`<section class="why" aria-label="Why">
      <div class="row"><h2>Why it happened</h2><button aria-label="Close why" title="Close" @click=${() => {
        this.causes = null;
      }}>✕</button></div>
      ${
        step === undefined
          ? html`<p class="soft">That step was too long ago: its causes are no longer known. Go back to a time near it and ask again.</p>`
          : html`${drawBriefStep(this.connection, this.view, step)}
            <ol class="steps" aria-label="Causes">${rows}</ol>
            <button class="link" @click=${toggle}>${detail ? "Show the summary" : "Show every step"}</button>`
      }</section>`;
  }

  #toggle(kind: Step["kind"]) {
    const hidden = new Set(this.hiddenKinds);
    if (!hidden.delete(kind)) hidden.add(kind);
    this.hiddenKinds = hidden;
  }
}
