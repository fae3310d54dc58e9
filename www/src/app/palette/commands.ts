// The palette's entries that are made from the typed text: a fault with the name of a node, or a line for the console.

import type { Action, Frame, NodeId } from "@splitbrain/shared/internal/engine.js";
import type { KeyValue } from "../../features/key-value/panel.js";
import { parseLine } from "../../model/console-command.js";
import { hasClients } from "../../model/sections.js";
import { isolated, toggles } from "../../model/toggles.js";
import type { Page } from "../page.js";
import type { Entry } from "./entries.js";

/** Returns the actions of a command for a node; none if the command is not possible now. */
type ActionsOn = (frame: Frame, node: NodeId) => Action[];

/** Makes a command that is one action on its node. */
function plain(verb: "crash" | "restart" | "isolate" | "pause" | "resume"): ActionsOn {
  return (_frame, node) => [{ do: verb, node }];
}

const reconnect: ActionsOn = (frame, node) => (isolated(frame, node) ? toggles(frame, node).isolate : []);

const NODE_COMMANDS: readonly [title: string, words: RegExp, actionsOn: ActionsOn][] = [
  ["Crash", /^(crash|kill|stop|fail)$/, plain("crash")],
  ["Restart", /^(restart|start|reboot|revive|recover)$/, plain("restart")],
  ["Cut off", /^(isolate|cut|cut off|disconnect|partition)$/, plain("isolate")],
  ["Reconnect", /^(reconnect|connect|heal)$/, reconnect],
  ["Pause", /^(pause|freeze|suspend)$/, plain("pause")],
  ["Resume", /^(resume|unpause)$/, plain("resume")],
  ["Force a timeout on", /^(force a )?(time ?out|fire|elect)( on)?$/, (frame, node) => toggles(frame, node).fire],
];

/** Returns the commands for the node that the text names. A node's name alone lists all of them. */
export function nodeEntries(page: Page, text: string): Entry[] {
  const words = text.toLowerCase().trim().split(/\s+/);
  const nodes = page.workspace?.connection.view?.frame.nodes;
  const names = nodes?.map(({ name }) => name) ?? text.toUpperCase().match(/\bS\d\b/g);
  const name = names?.find((one) => words.includes(one.toLowerCase()));
  if (!name) return [];

  const verb = words.filter((word) => word !== name.toLowerCase()).join(" ");
  // A name such as “store” is more likely a search.
  const isAlone = verb === "" && /\d/.test(name);
  const commands = NODE_COMMANDS.filter(([, pattern]) => isAlone || pattern.test(verb));
  return commands.map(([title, , actionsOn]) => ({
    group: "Commands",
    title: `${title} ${name}`,
    note: page.workspace ? "" : "in Raft",
    run: () => runOnNode(page, title, name, actionsOn),
  }));
}

/** Runs a command on the node with this name. A page without a cluster sends it to Raft. */
async function runOnNode(page: Page, title: string, name: string, actionsOn: ActionsOn): Promise<void> {
  const { connection } = page.workspace ?? (await page.visit("raft"));
  const frame = connection.view?.frame;
  const node = frame?.nodes.find((one) => one.name === name);
  const actions = frame && node ? actionsOn(frame, node.id) : [];
  if (actions.length > 0) await connection.act(...actions);
  else connection.showNotice(`“${title} ${name}” is not possible right now.`);
}

/** Returns an entry that sends the text from the console, if it is a line of requests. */
export function consoleEntries(page: Page, text: string): Entry[] {
  const open = page.workspace?.connection.view;
  const view = open && hasClients(open.config) ? open : null;
  const names = view?.frame.nodes.map(({ name }) => name) ?? [];
  const line = parseLine(text, names, view?.config.service);
  if (!("requests" in line)) return [];

  const run = async () => {
    const workspace = (view && page.workspace) ?? (await page.visit("kv"));
    await workspace.panels.open("kv", { focus: false });
    await workspace.renderRoot.querySelector<KeyValue>("sb-key-value")?.run(text);
  };
  return [
    { group: "Commands", title: text.trim(), about: "Send it from the console", note: view ? "" : "in Key/value", run },
  ];
}
