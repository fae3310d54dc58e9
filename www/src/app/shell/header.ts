// The top bar: the buttons that act on the cluster, and those of the page.

import { html, nothing } from "lit";
import type { Connection } from "../../engine/connection.js";
import type { Tab } from "../../model/parts.js";
import { shape, type View } from "../../model/view.js";
import { LOGO } from "../../ui/logo.js";
import { backButton, breakSomething, detailsButton, keysButton, shareButton, type TopBar } from "../../ui/top-bar.js";
import type { LogsLauncher } from "./logs-launcher.js";
import { type ThemeChoice, themeAfter } from "./theme.js";
import { timeControls } from "./time-controls.js";

/** What the page does for its bar. */
export interface HeaderBar extends TopBar {
  readonly theme: ThemeChoice;
  readonly isWelcomeScreen: boolean;
  readonly logs: LogsLauncher;
  showTab(tab: Tab): void;
  /** Starts the full-screen view for a projector. */
  present(): void;
  /** Opens the editor for protocols. */
  write(): void;
  setTheme(theme: ThemeChoice): void;
}

export function header(bar: HeaderBar) {
  const { connection, view } = bar;
  const { all, controls } = bar.parts;
  if (bar.parts.small) return simpleHeader(bar);
  return html`<header part="controls" role=${all ? nothing : "group"} aria-label=${all ? nothing : "Controls"}>
    ${all ? LOGO : nothing}
    ${timeControls(connection, bar.parts)}
    ${controls.has("crash") && view ? crashButtons(connection, view) : nothing}
    <span class="space"></span>
    ${all ? backButton(connection) : nothing} ${bar.logs.wasOpen ? logsButton(bar) : nothing}
    <span class="facts">${all && view ? runSummary(view) : nothing} ${controls.has("checks") && view ? verdictButton(bar, view) : nothing}</span>
    ${controls.has("break") ? breakSomething(bar) : nothing}
    ${
      all
        ? html`${newRunButton(bar)} ${shareButton(bar)}
            <button
              class="icon present"
              aria-label="Present"
              title="Fill the screen, for a projector (e)"
              ?disabled=${!view}
              @click=${() => bar.present()}
            >${PRESENT_ICON}</button>
            ${themeButton(bar)} ${detailsButton(bar)} ${keysButton(bar)}`
        : nothing
    }
  </header>`;
}

const PRESENT_ICON = html`<svg viewBox="0 0 14 14" width="14" aria-hidden="true">
  <path d="M1 5V1h4M9 1h4v4M13 9v4H9M5 13H1V9" fill="none" stroke="currentColor" stroke-width="1.6" />
</svg>`;

/** Draws the top bar of the simple view. It has fewer buttons on the welcome screen and while a story is open. */
function simpleHeader(bar: HeaderBar) {
  const { connection, view, isWelcomeScreen } = bar;
  if (isWelcomeScreen)
    return html`<header>${LOGO}<span class="space"></span>${shareButton(bar)} ${keysButton(bar)}</header>`;
  const clusterButtons = html`${view ? crashButtons(connection, view) : nothing}
    <button title="Let a client write a key, and follow it to every server (2)" ?disabled=${!view} @click=${() => bar.showTab("kv")}>Put a key</button>
    <button
      class="job"
      title="Count the words of a book with MapReduce, on workers that may crash (4)"
      ?disabled=${!view}
      @click=${() => bar.showTab("mapreduce")}
    >Run a job</button>`;
  return html`<header>${LOGO} ${connection.story ? nothing : clusterButtons} ${breakSomething(bar)}
    <span class="space"></span>
    ${backButton(connection)} ${bar.logs.wasOpen || !connection.story ? logsButton(bar) : nothing}
    ${
      connection.story
        ? nothing
        : html`<button title="Short lessons that ask before they show (8)" @click=${() => bar.showTab("stories")}>Learn</button>
            <button class="own" title="Run and test your solution to the MIT labs (9)" @click=${() => bar.showTab("labs")}>Your lab</button>
            <button class="job" title="Write a protocol in JavaScript, or change Paxos (l)" @click=${bar.write}>Protocols</button>
            ${newRunButton(bar)}`
    }
    <button class="present" title="Fill the screen, for a projector (e)" ?disabled=${!view} @click=${() => bar.present()}>Present</button>
    ${shareButton(bar)} ${detailsButton(bar)} ${keysButton(bar)}</header>`;
}

function crashButtons(connection: Connection, { frame }: View) {
  const leader = frame.nodes.find(({ id }) => id === frame.leader);
  const down = frame.nodes.find(({ kind, status }) => kind === "server" && status === "down");
  return html`<button
    title="It loses everything that is not on its disk"
    ?disabled=${!leader}
    @click=${() => leader && void connection.act({ do: "crash", node: leader.id })}
  >Crash ${leader ? leader.name : "the leader"}</button>
    ${
      down
        ? html`<button
            title="It comes back with what is on its disk"
            @click=${() => void connection.act({ do: "restart", node: down.id })}
          >Restart ${down.name}</button>`
        : nothing
    }`;
}

/** Draws the button that opens the logs of the user's own servers. Before they were open, only a wide bar has room for it. */
const logsButton = ({ logs }: HeaderBar) =>
  html`<button class=${logs.wasOpen ? "back" : "roomy"} title="Draw and check the logs of your own servers (v)" @click=${() => void logs.open()}>${
    logs.wasOpen ? html`◂<span class="hidden-text">Back to</span> my logs` : "Your logs"
  }</button>`;

const runSummary = ({ config }: View) =>
  html`<span class="shape"><span class="seed">seed <b class="mono">${config.seed}</b> · </span>${shape(config)}</span>`;

/** Draws the button that says how many properties hold or are violated, and opens the Checks panel. */
function verdictButton(bar: HeaderBar, { frame, config }: View) {
  const { holds, broken } = frame.verdict;
  const bad = broken > 0;
  const n = bad ? broken : holds;
  const verb = bad ? "violated" : n === 1 ? "holds" : "hold";
  // The answers of a user's own service are checked by its tests and under History, so they are not among these properties.
  const ofWhat = config.seating?.service ? " of Raft" : "";
  return html`<button class="verdict ${bad ? "bad" : ""}" title="Open the checks" @click=${() => bar.showTab("checks")}>
    <i aria-hidden="true">${bad ? "✕" : "✓"}</i> <span>${n}<span class="rest"> ${n === 1 ? "property" : "properties"}${ofWhat}</span> ${verb}</span></button>`;
}

const newRunButton = ({ view, open }: HeaderBar) =>
  html`<button
    title="Choose the servers, the clients, the network and the disks of a new run (n)"
    ?disabled=${!view}
    @click=${() => open("sb-new-run")}
  ><span>New<span class="rest"> run</span></span> <kbd aria-hidden="true">n</kbd></button>`;

function themeButton({ theme, setTheme }: HeaderBar) {
  const next = themeAfter(theme);
  return html`<button
    class="icon theme"
    aria-label="Theme: ${theme}"
    title="Theme: ${theme}. Change to ${next}"
    @click=${() => setTheme(next)}
  >${theme === "system" ? "◐" : theme === "light" ? "☀" : "☾"}</button>`;
}
