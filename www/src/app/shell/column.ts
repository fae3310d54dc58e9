// The side of a workspace. Its rows are the column with a story's card and the place's tools, the messages, the reason
// for the headline, a job's buttons, and a dock with the inspector and the details.

import { count, seconds } from "@splitbrain/shared/format.js";
import { html, nothing } from "lit";
import { drawReason } from "../../features/run/steps/reason.js";
import { TABS } from "../../model/parts.js";
import { PLACES, type PlaceId, type RunPlace } from "../../model/places.js";
import type { Section } from "../../model/sections.js";
import type { View } from "../../model/view.js";
import { consume, indexAfterKey } from "../../ui/dom/focus.js";
import type { Theme } from "../../ui/style/palette.js";
import type { Workspace } from "../workspace.js";
import { drawFaults } from "./faults.js";
import { drawMessages } from "./messages.js";
import { drawRunBar, drawSection } from "./sections.js";

/** Returns `nothing` for an embedded cluster that has no use for a side. */
export function drawSide(workspace: Workspace, theme: Theme) {
  const { place, panels } = workspace;
  const column = drawColumn(workspace, theme);
  if (column === nothing) return nothing;

  const dock = drawDock(workspace, theme);
  // Below the picture there is room for one pane, so the dock scrolls with the tools.
  const isOnePane = panels.isNarrow;
  return html`<div class="side" role=${place ? "region" : nothing} aria-label=${place ? "Tools" : nothing}>
    <div class="column" role="group" aria-label="Tools" tabindex="0">${column}${isOnePane ? dock : nothing}</div>
    ${drawMessages(workspace)} ${place && isOnePane ? nothing : drawReasonRow(workspace)}
    ${drawRunBar(place ? panels.tools : panels.tab, workspace)} ${isOnePane ? nothing : dock}</div>`;
}

/** The screen has a side only while the reader looks into something that they have clicked. */
export function drawScreenSide(workspace: Workspace, theme: Theme) {
  const { panels, place, selection } = workspace;
  const { view } = panels;
  if (!view || !(selection.selected || (place && panels.detail))) return nothing;
  return html`<div class="side"><div class="column" role="group" aria-label="Tools" tabindex="0">
    ${drawInspector(workspace, view)}${place ? drawDetails(workspace, view, theme) : nothing}</div></div>`;
}

function drawColumn(workspace: Workspace, theme: Theme) {
  const { connection, place, panels, workshop, byHand } = workspace;
  const { view } = panels;
  if (workspace.isHome) return html`<sb-home></sb-home>`;
  if (!view) return place ? drawHead(workspace, place) : nothing;
  const card = connection.story
    ? html`<sb-narrator part="story" .workspace=${workspace} .connection=${connection} .view=${connection.view} ?embedded=${!place}></sb-narrator>`
    : nothing;
  const editor = workshop.layout?.tools(view) ?? nothing;
  if (!place) {
    const parts = [
      card,
      drawInspector(workspace, view),
      byHand.drawMessages(),
      editor,
      drawTabs(workspace, view, theme),
    ];
    return parts.every((part) => part === nothing) ? nothing : parts;
  }
  const { tools } = panels;
  // The tools of Key/value have the waiting messages below their console.
  const messages = tools === "kv" ? nothing : byHand.drawMessages();
  const faults = byHand.hasFaultsInColumn ? drawFaults(workspace) : nothing;
  return html`${workspace.story ? nothing : drawHead(workspace, place)} ${card} ${messages} ${editor}
    ${tools ? html`<div class="tools" part="panel" id="section-${tools}">${drawSection(tools, workspace, view, theme)}</div>` : nothing}
    ${faults}`;
}

/**
 * Draws the box with the reason for the headline. By hand it is there before the first move, and it never changes its
 * height, so that no button moves or is covered.
 */
export function drawReasonRow({ connection, panels, place, byHand, isHome }: Workspace) {
  const { view } = panels;
  if (!view || isHome) return nothing;
  const isAfterStep = place && !view.frame.byHand;
  const reason = byHand.isOn || isAfterStep ? drawReason(connection, view) : nothing;
  if (reason === nothing && !byHand.isOn) return nothing;

  // By hand, this sentence stands above the steps of the move.
  const remark = isAfterStep ? view.frame.uncommitted : null;
  return html`<div class="reason-row" part=${place ? nothing : "panel"} role="group" aria-label="Reason" tabindex="0">${reason}
    <p class="vacant">When a node makes a decision, its reason appears here.</p>${remark ? html`<p>${remark}</p>` : nothing}</div>`;
}

function drawDock(workspace: Workspace, theme: Theme) {
  const { view } = workspace.panels;
  if (!view || !workspace.place || workspace.isHome) return nothing;
  return html`<div class="dock">${drawInspector(workspace, view)}${drawDetails(workspace, view, theme)}</div>`;
}

function drawInspector(workspace: Workspace, view: View) {
  const { connection, place, selection } = workspace;
  if (!selection.selected) return nothing;
  return html`<sb-inspector part=${place ? nothing : "panel"} .connection=${connection} .view=${view}
    .selected=${selection.selected} .playing=${connection.playing}
    .shownPicture=${place ? workspace.pictures.shown : null} ?readonly=${workspace.asks}></sb-inspector>`;
}

const SIBLINGS: readonly PlaceId[] = ["kv", "shards"];

/** Draws the name of the place, or in Shards the links between it and Key/value, and the actions on the whole run. */
function drawHead(workspace: Workspace, place: RunPlace) {
  const { connection, system } = workspace;
  const left = connection.replacedRuns.at(-1);
  const size = connection.view ? sizeOf(connection.view) : "";
  const linkTo = (id: (typeof SIBLINGS)[number]) =>
    html`<a href=${PLACES[id].address} title=${PLACES[id].about}
      aria-current=${id === place ? "page" : nothing}>${id === "kv" ? "Single cluster" : PLACES[id].name}</a>`;
  const name =
    place === "shards"
      ? html`<nav aria-label="Key/value services">${SIBLINGS.map(linkTo)}</nav>`
      : html`<h2>${place === "lesson" ? "Free play" : PLACES[place].name}</h2>`;
  return html`<div class="head small">${name} ${workspace.byHand.drawSwitch()}
    ${
      left
        ? html`<button title="Return to the run that you left at ${seconds(left.at)}. Your work in this one is kept"
            @click=${() => void connection.reopenPreviousRun()}>◂<span class="hidden-text">Back to</span> my run</button>`
        : nothing
    }
    ${
      system === "protocol" || place === "mapreduce"
        ? nothing
        : html`<button class="new-run" aria-description=${size || nothing}
            title="Start over with different nodes, network or disks (n)" ?disabled=${!connection.view}
            @click=${() => workspace.openDialog("sb-new-run")}>${size ? html`<small aria-hidden="true">${size}</small>` : nothing}New run</button>`
    }</div>`;
}

/** Counts the nodes that a user would want more of. */
function sizeOf({ config, frame }: View): string {
  if (frame.shards) return count(frame.shards.groups.length, "group");
  return config.servers > 0 ? count(frame.members.voters.length, "server") : count(config.workers, "worker");
}

/** Draws one button or, once that is pressed, a row of all details above the open one. */
function drawDetails(workspace: Workspace, view: View, theme: Theme) {
  const { panels, story } = workspace;
  const details = panels.details.filter(({ id }) => id === panels.detail || !story?.allowed(view)?.hides(id));
  const open = details.find(({ id }) => id === panels.detail);
  if (workspace.asks && (!open || open.id === story?.panel)) return nothing;
  if (workspace.isQuiet && !open) return nothing;
  return html`<div class="details" role="group" aria-label="Details">${(open ? details : []).map(
    ({ id, name, about }) =>
      html`<button aria-expanded=${id === open?.id} title=${about} @click=${() => void panels.open(id)}>${name}</button>`,
  )}<button aria-label="Details" aria-expanded=${!!open} title=${open ? "Close (Escape)" : details.map(({ name }) => name).join(", ")}
      @click=${() => panels.toggle(open?.id ?? "steps")}>${open ? "✕" : "▴ Details"}</button></div>
    ${
      open
        ? html`<div class="detail" part="panel" id="section-${open.id}" role="group" aria-label=${open.name}
            tabindex="0">${drawSection(open.id, workspace, view, theme)}</div>${drawRunBar(open.id, workspace)}`
        : nothing
    }`;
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
