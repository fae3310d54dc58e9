// The palette's entries that are made from the typed text: a fault with the name of a node, or a line for the console.

import type { Action, Frame, NodeId } from "splitbrain";
import type { KeyValue } from "../../features/key-value/panel.js";
import { parseLine } from "../../model/console-command.js";
import { hasClients } from "../../model/sections.js";
import { isolated, toggles } from "../../model/toggles.js";
import type { Page } from "../page.js";
import type { Entry } from "./entries.js";

const plain =
  (verb: "crash" | "restart" | "isolate" | "pause" | "resume") =>
  (_: Frame, node: NodeId): Action[] => [{ do: verb, node }];

/** Each command has its title, the words that ask for it, and its actions. */
const NODE_COMMANDS: readonly [string, RegExp, (frame: Frame, node: NodeId) => Action[]][] = [
  ["Crash", /^(crash|kill|stop|fail)$/, plain("crash")],
  ["Restart", /^(restart|start|reboot|revive|recover)$/, plain("restart")],
  ["Isolate", /^(isolate|cut|cut off|disconnect|partition)$/, plain("isolate")],
  [
    "Reconnect",
    /^(reconnect|connect|heal)$/,
    (frame, node) => (isolated(frame, node) ? toggles(frame, node).isolate : []),
  ],
  ["Pause", /^(pause|freeze|suspend)$/, plain("pause")],
  ["Resume", /^(resume|unpause)$/, plain("resume")],
  ["Force a timeout on", /^(force a )?(time ?out|fire|elect)( on)?$/, (frame, node) => toggles(frame, node).fire],
];

export const typedEntries = (page: Page, text: string): Entry[] => [
  ...nodeEntries(page, text),
  ...consoleEntries(page, text),
];

/** A name alone lists all commands. A page without a cluster sends them to Raft. */
function nodeEntries(page: Page, text: string): Entry[] {
  const words = text.toLowerCase().trim().split(/\s+/);
  const names =
    page.workspace?.connection.view?.frame.nodes.map(({ name }) => name) ?? text.toUpperCase().match(/\bS\d\b/g);
  const name = names?.find((one) => words.includes(one.toLowerCase()));
  if (!name) return [];
  const verb = words.filter((word) => word !== name.toLowerCase()).join(" ");
  // A name such as “store” is more likely a search.
  const isAlone = verb === "" && /\d/.test(name);
  return NODE_COMMANDS.filter(([, pattern]) => isAlone || pattern.test(verb)).map(([title, , actionsOn]) => ({
    group: "Commands",
    title: `${title} ${name}`,
    note: page.workspace ? "" : "in Raft",
    async run() {
      const { connection } = page.workspace ?? (await page.visit("raft"));
      const frame = connection.view?.frame;
      const node = frame?.nodes.find((one) => one.name === name);
      const actions = frame && node ? actionsOn(frame, node.id) : [];
      if (actions.length > 0) await connection.act(...actions);
      else connection.say(`“${title} ${name}” is not possible right now.`);
    },
  }));
}

function consoleEntries(page: Page, text: string): Entry[] {
  const open = page.workspace?.connection.view;
  const view = open && hasClients(open.config) ? open : null;
  const line = parseLine(text, view?.frame.nodes.map(({ name }) => name) ?? [], view?.config.service);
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
