// The column beside the picture: a story's card, the inspector, the place's tools, and the details that unfold.

import { count, seconds } from "@splitbrain/shared/format.js";
import { html, nothing } from "lit";
import { repeat } from "lit/directives/repeat.js";
import { TABS } from "../../model/parts.js";
import { PLACES, type PlaceId, type RunPlace } from "../../model/places.js";
import type { Section } from "../../model/sections.js";
import type { View } from "../../model/view.js";
import { consume, indexAfterKey } from "../../ui/dom/focus.js";
import type { Theme } from "../../ui/style/palette.js";
import type { Workspace } from "../workspace.js";
import { drawSection } from "./sections.js";

/** Draws what scrolls in the column; `nothing` for an embedded cluster that has no use for a column. */
export function drawColumn(workspace: Workspace, theme: Theme) {
  const { connection, place, panels, selection, workshop } = workspace;
  const { view } = panels;
  if (workspace.isHome) return html`<sb-home></sb-home>`;
  if (!view) return place ? drawHead(workspace, place) : nothing;
  const card = connection.story
    ? html`<sb-narrator part="story" .connection=${connection} .view=${connection.view} ?embedded=${!place}></sb-narrator>`
    : nothing;
  const inspector = selection.selected
    ? html`<sb-inspector part=${place ? nothing : "panel"} .connection=${connection} .view=${view} .selected=${selection.selected} .playing=${connection.playing}></sb-inspector>`
    : nothing;
  const editor = workshop.layout?.tools(view) ?? nothing;
  const sections = place ? drawSections(workspace, view, theme) : drawTabs(workspace, view, theme);
  if ([card, inspector, editor, sections].every((part) => part === nothing)) return nothing;
  return html`${place && !workspace.story ? drawHead(workspace, place) : nothing} ${card} ${inspector} ${editor} ${sections}`;
}

const SIBLINGS: readonly PlaceId[] = ["kv", "shards"];

/** Draws the name of the place, or the links between Key/value and Shards, and the actions on the whole run. */
function drawHead(workspace: Workspace, place: RunPlace) {
  const { connection, system } = workspace;
  const left = connection.replacedRuns.at(-1);
  const size = connection.view ? sizeOf(connection.view) : "";
  const name = SIBLINGS.includes(place)
    ? html`<nav aria-label="Key/value services">${SIBLINGS.map(
        (id) =>
          html`<a href=${PLACES[id].address} title=${PLACES[id].about} aria-current=${id === place ? "page" : nothing}>${id === "kv" ? "Single cluster" : PLACES[id].name}</a>`,
      )}</nav>`
    : html`<h2>${place === "lesson" ? "Free play" : PLACES[place].name}</h2>`;
  return html`<div class="head small">${name}
    ${
      left
        ? html`<button title="Go on with your own run, which you left at ${seconds(left.at)}"
            @click=${() => void connection.takeBack()}>◂<span class="hidden-text">Back to</span> my run</button>`
        : nothing
    }
    ${
      system === "protocol"
        ? nothing
        : html`<button class="new-run" aria-description=${size || nothing} title="Choose the nodes, the network and the disks of a new run (n)" ?disabled=${!connection.view}
            @click=${() => workspace.openDialog("sb-new-run")}>${size ? html`<small aria-hidden="true">${size}</small>` : nothing}New run</button>`
    }</div>`;
}

/** Counts the nodes that a user would want more of. */
function sizeOf({ config, frame }: View): string {
  if (frame.shards) return count(frame.shards.groups.length, "group");
  return config.servers > 0 ? count(config.servers, "server") : count(config.workers, "worker");
}

function drawSections(workspace: Workspace, view: View, theme: Theme) {
  const { panels } = workspace;
  const { tools, details, unfolded } = panels;
  return html`${tools ? html`<div class="tools" part="panel" id="section-${tools}">${drawSection(tools, workspace, view, theme)}</div>` : nothing}
    ${repeat(
      details.filter(({ id }) => unfolded.includes(id)),
      ({ id }) => id,
      ({ id, name }) =>
        html`<div class="detail" part="panel" id="section-${id}" role="group" aria-label=${name}>
          <div class="fold"><h2>${name}</h2><button aria-label="Fold ${name}" title="Fold (Escape)" @click=${() => panels.fold(id)}>✕</button></div>
          ${drawSection(id, workspace, view, theme)}</div>`,
    )}
    <div class="details" role="group" aria-label="Details">${details.map(
      ({ id, name, about }) =>
        html`<button aria-expanded=${unfolded.includes(id)} title=${about} @click=${() => panels.toggle(id)}>${name}</button>`,
    )}</div>`;
}

/** Draws the panels of an embedded cluster: those of its author, and one that a link such as “Why?” has opened. */
function drawTabs(workspace: Workspace, view: View, theme: Theme) {
  const { panels, parts } = workspace;
  const { tab } = panels;
  if (tab === null) return nothing;
  const tabs = TABS.filter(({ id }) => parts.panels.includes(id) || id === tab);
  const onKey = (event: KeyboardEvent) => {
    const at = tabs.findIndex(({ id }) => id === tab);
    const to = tabs[indexAfterKey(event.key, at, tabs.length, { ArrowRight: 1, ArrowLeft: -1 }) ?? -1]?.id;
    if (!to) return;
    consume(event, () => void panels.open(to, { focus: false }));
    (event.currentTarget as HTMLElement).querySelector<HTMLElement>(`#tab-${to}`)?.focus({ preventScroll: true });
  };
  return html`<div class="tabbed" part="panel">
    <div class="tabs" ?hidden=${tabs.length < 2} role="tablist" aria-label="Panels" @keydown=${onKey}>${tabs.map(
      ({ id, name }) =>
        // A finger would call up a keyboard that covers the panel.
        html`<button role="tab" id="tab-${id}" aria-controls="panel" aria-selected=${tab === id} tabindex=${tab === id ? 0 : -1}
          @click=${({ pointerType }: PointerEvent) => void panels.open(id, { focus: pointerType === "mouse" })}>${name}</button>`,
    )}</div>
    <div role="tabpanel" id="panel" aria-labelledby="tab-${tab}">${drawSection(tab as Section, workspace, view, theme)}</div></div>`;
}
