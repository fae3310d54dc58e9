// The settings of a link as a table: a column for each direction, a row for each setting.

import type { Action, Config, Frame, NodeId } from "@splitbrain/shared/internal/engine.js";
import { css, html, nothing, type TemplateResult } from "lit";
import { type Choice, LATENCIES, MEASURES, offered, qualityOf, rangeName, SHARES } from "../../../model/faults.js";
import { type LinkState, type Pair, stateOf } from "../../../model/network.js";
import { nameIn } from "../../../model/view.js";

export const linkTableStyle = css`
  .link-table td,
  .link-table th {
    padding: 2px 8px 2px 0;
    vertical-align: middle;
  }
  .link-table thead th {
    color: var(--ink);
    font-weight: 600;
    white-space: nowrap;
  }
  .link-table select {
    width: 100%;
    min-width: 104px;
  }
`;

const LINK_STATES: readonly Choice<LinkState>[] = [
  { name: "open", value: "open" },
  { name: "cut", value: "cut" },
  { name: "holds messages", value: "hold" },
];

/** Draws the settings of the link between the nodes `a` and `b`. `act` receives the action for each change. */
export function linkTable(
  frame: Frame,
  config: Config,
  { a, b }: Pair,
  act: (action: Action) => void,
  withQuality = true,
): TemplateResult {
  const directions: readonly [NodeId, NodeId][] = [
    [a, b],
    [b, a],
  ];
  // Names a direction of the link: `S1 to S2`.
  const name = ([from, to]: readonly [NodeId, NodeId]) => `${nameIn(frame, from)} to ${nameIn(frame, to)}`;
  // Draws the row of one setting. `cell` draws its control for one direction.
  const row = (title: string, cell: (direction: readonly [NodeId, NodeId]) => TemplateResult) =>
    html`<tr><th scope="row">${title}</th>${directions.map((direction) => html`<td>${cell(direction)}</td>`)}</tr>`;
  return html`<table class="link-table small">
    <thead><tr><td></td>${directions.map(([from, to]) => html`<th scope="col">${nameIn(frame, from)} → ${nameIn(frame, to)}</th>`)}</tr></thead>
    <tbody>
      ${row("link", ([from, to]) =>
        choiceList(
          `Link ${name([from, to])}`,
          LINK_STATES,
          stateOf(frame, from, to),
          "",
          stateOf(frame, from, to) !== "open",
          (state) => act({ do: "link", from, to, state }),
        ),
      )}
    </tbody>
    <tbody ?hidden=${!withQuality}>
      ${row("latency", ([from, to]) => {
        const { latency } = qualityOf(frame, config, from, to);
        // A latency is a pair, the shortest and the longest time. In `LATENCIES`, null is the choice “as configured”.
        const usual = String(latency) === String(config.latency);
        return choiceList(
          `Latency ${name([from, to])}`,
          LATENCIES,
          usual ? null : latency,
          rangeName(latency),
          !usual,
          (value) => act({ do: "quality", from, to, latency: [...(value ?? config.latency)] }),
        );
      })}
      ${MEASURES.map(({ measure, name: title }) =>
        row(title, ([from, to]) => {
          const current = qualityOf(frame, config, from, to)[measure];
          const changed = current !== (config[measure] ?? 0);
          return choiceList(
            `Messages ${title}, ${name([from, to])}`,
            SHARES,
            current,
            `${current} in 1000`,
            changed,
            (value) => act({ do: "quality", from, to, [measure]: value }),
          );
        }),
      )}
    </tbody>
  </table>`;
}

/**
 * Draws a drop-down list with the value `current` selected. If `current` is not among the choices, it is added under
 * the name `customName`. `isHighlighted` highlights the list, and `onChoose` receives the value that the user chooses.
 */
export function choiceList<T>(
  label: string,
  choices: readonly Choice<T>[],
  current: T,
  customName: string,
  isHighlighted: boolean,
  onChoose: (value: T) => void,
): TemplateResult {
  const { list, at } = offered(choices, current, customName);
  return html`<select aria-label=${label} title=${label} class=${isHighlighted ? "changed" : nothing} @change=${(
    event: Event,
  ) => {
    const chosen = list[(event.target as HTMLSelectElement).selectedIndex];
    if (chosen) onChoose(chosen.value);
  }}>${list.map((one, i) => html`<option .selected=${i === at}>${one.name}</option>`)}</select>`;
}
