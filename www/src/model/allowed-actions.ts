// The actions that a task allows: what they are called, what the visitor clicks for them, and how many are left.

import { count, inWords, list } from "@splitbrain/shared/format.js";
import type { Action } from "@splitbrain/shared/internal/engine.js";
import type { Goal } from "@splitbrain/shared/internal/extras.js";
import { wordOf } from "./action-buttons.js";
import type { KeyActionName } from "./console-command.js";
import type { Offer } from "./fault-table.js";
import type { Section } from "./sections.js";

/** What an action is done to, or with which part of the page. */
export type ActionTarget =
  | "node"
  | "link"
  | "message"
  | "menu"
  | "heal"
  | "partition"
  | "members"
  | "kv"
  | "load"
  | "rules"
  | "mapreduce";

interface Kind {
  /** What it is called after “you may”. */
  readonly name: string;
  readonly at: ActionTarget;
}

const actionsAt = (at: ActionTarget, names: Record<string, string>) =>
  Object.entries(names).map(([word, name]): [string, Kind] => [word, { name, at }]);

/** Every action by its word in an allowance. */
const ACTIONS: ReadonlyMap<string, Kind> = new Map([
  ...actionsAt("node", {
    anything: "do anything else",
    crash: "crash a node",
    restart: "restart a node",
    pause: "pause a node",
    resume: "resume a node",
    fire: "fire a timer",
    postpone: "postpone a timer",
    isolate: "cut off a node",
    slow: "slow a node down",
    drift: "change the speed of a clock",
    disk: "change the speed of a disk",
    stall: "stall a disk",
    unstall: "resume a stalled disk",
    wipe: "wipe a disk",
    ask: "send a node a request",
    start: "give a server a command",
    snapshot: "take a snapshot",
    maxraftstate: "change maxraftstate",
    transfer: "transfer leadership",
    join: "let a group join",
    leave: "let a group leave",
    "send-to": "send a client's request to a server",
    "ask-for-task": "let a worker ask for a task",
    "run-task": "let a worker go on with its task",
    "time-out-task": "time out a task",
    "time-out-worker": "time out a worker",
  }),
  ...actionsAt("menu", {
    links: "change the quality of links",
    lie: "make a disk lie",
    flush: "make the disks honest again",
    network: "change the whole network",
    reseed: "change the seed",
    "by-hand": "turn “By hand” on or off",
  }),
  ...actionsAt("link", {
    cut: "cut a link",
    open: "open a link",
  }),
  ...actionsAt("message", {
    hold: "hold messages back",
    drop: "drop a message",
    duplicate: "duplicate a message",
    corrupt: "corrupt a message",
    deliver: "deliver a message now",
    "deliver-all": "deliver all waiting messages",
    "drop-all": "drop all waiting messages",
    release: "release a message",
    delay: "delay a message",
    hurry: "speed up a message",
  }),
  ...actionsAt("heal", { heal: "heal the network" }),
  ...actionsAt("partition", { partition: "partition the network" }),
  ...actionsAt("members", { members: "change the members" }),
  ...actionsAt("kv", {
    put: "put a key",
    get: "get a key",
    append: "append to a key",
    cas: "compare and set a key",
    delete: "delete a key",
    "put-at": "put a key at a version",
    lock: "take a lock",
    unlock: "release a lock",
  } satisfies Record<KeyActionName, string>),
  ...actionsAt("load", { load: "start a steady load", quiet: "end a steady load" }),
  ...actionsAt("rules", { rule: "switch a rule on or off" }),
  ...actionsAt("mapreduce", { speed: "change the speed of a worker", submit: "submit a job" }),
]);

/** Returns the description of the action with the keyword `word`, such as `crash`, and where on the page it is done. */
export const kindOf = (word: string): Kind => ACTIONS.get(word) ?? { name: inWords(word).toLowerCase(), at: "node" };

/**
 * Returns true if `action` repeats the link action `previous` in the opposite direction. Such a pair counts as one
 * action.
 */
const isOtherDirection = (previous: Action | undefined, action: Action): boolean =>
  previous?.do === "link" &&
  action.do === "link" &&
  previous.from === action.to &&
  previous.to === action.from &&
  previous.state === action.state;

/** The keyword of each fault that is not yet a list of actions. */
const EFFECTS = {
  partition: "partition",
  "mid-write": "crash",
  "next-reply": "drop",
  reseed: "reseed",
  "crash-worker": "crash",
  "slow-worker": "speed",
} as const;

/** What a task allows at a moment. */
export class Allowed {
  readonly #allowance: Goal["allowance"];
  readonly #done: readonly number[];
  readonly #refusal: string | null;

  /** `done`: how often each item of the allowance was done. `refusal`: why no action is allowed at this moment. */
  constructor(allowance: Goal["allowance"], done: readonly number[], refusal: string | null = null) {
    this.#refusal = refusal;
    this.#allowance = allowance;
    this.#done = done;
  }

  /**
   * Returns the index of the allowance item for the action `word`, or else of the item `anything`; -1 if there is
   * neither.
   */
  #indexOf(word: string): number {
    const indexOfKeyword = (name: string) => this.#allowance.findIndex(({ what }) => what === name);
    const own = indexOfKeyword(word);
    return own >= 0 ? own : indexOfKeyword("anything");
  }

  /**
   * Returns how often the action with the keyword `word` is allowed in total: 0 if never, infinity if there is no
   * limit.
   */
  most(word: string): number {
    const item = this.#allowance[this.#indexOf(word)];
    return item ? (item.most ?? Number.POSITIVE_INFINITY) : 0;
  }

  left(word: string): number {
    return this.most(word) - (this.#done[this.#indexOf(word)] ?? 0);
  }

  /** Returns true if the task allows at least one of the actions with these keywords, even if its number is used up. */
  some(...words: string[]): boolean {
    return words.some((word) => this.most(word) > 0);
  }

  /** Returns true if the task allows these kinds of action, even if their number is used up. */
  has(actions: readonly Action[]): boolean {
    return actions.every((action) => this.most(wordOf(action)) > 0);
  }

  /** Returns true if a fault or a repair is possible now, and the task would accept it. */
  accepts({ effect }: Pick<Offer, "effect">): boolean {
    if (this.#refusal !== null) return false;
    if (typeof effect === "string") return this.left(EFFECTS[effect]) > 0;
    return effect !== null && this.refusal(this.fit(effect)) === null;
  }

  /** Returns true for a section of the column whose controls the task would refuse. */
  hides(section: Section): boolean {
    if (section === "raft") return !this.some("anything");
    const words = [...ACTIONS].filter(([, { at }]) => at === section).map(([word]) => word);
    return words.length > 0 && !this.some(...words);
  }

  /**
   * Returns what a control of the page does within the task. A control may send more than the user asks for: Heal also
   * resets the quality of the links, and a partition heals first. Such an addition stays only if it is free, so that
   * one click counts as one action.
   */
  fit(actions: readonly Action[]): Action[] {
    const isAddition = (action: Action, next?: Action) =>
      (action.do === "quality" && next?.do === "heal" && this.some("heal")) ||
      (action.do === "heal" && next?.do === "partition");
    const isFree = (action: Action) => this.most(wordOf(action)) === Number.POSITIVE_INFINITY;
    const wanted = actions.filter((action, i) => isFree(action) || !isAddition(action, actions[i + 1]));
    // A readable load writes to x and y, which tasks are about.
    return wanted.map((action) => (action.do === "load" ? { ...action, readable: false } : action));
  }

  /**
   * Returns a sentence that says why the task forbids these actions, or that too few are left; null if they are
   * allowed.
   */
  refusal(actions: readonly Action[]): string | null {
    if (this.#refusal !== null) return this.#refusal;
    const usesByItem = new Map<number, number>();
    let previous: Action | undefined;
    for (const action of actions) {
      // Cutting or opening a link in both directions is two actions, but counts as one.
      const isSameActionReversed = isOtherDirection(previous, action);
      previous = isSameActionReversed ? undefined : action;
      if (isSameActionReversed) continue;
      const word = wordOf(action);
      const { name } = kindOf(word);
      if (this.most(word) === 0) return `This task does not let you ${name}. ${this.describe()}`;
      const item = this.#indexOf(word);
      const uses = (usesByItem.get(item) ?? 0) + 1;
      usesByItem.set(item, uses);
      if (this.left(word) < uses)
        return `In this task you may ${name} only ${times(this.most(word))}. Press Play, or start again.`;
    }
    return null;
  }

  describe(): string {
    const possible = this.#allowance.filter(({ what }) => this.left(what) > 0);
    if (possible.length === 0) return "You have used all allowed actions. Press Play, or start again.";
    return `You may ${list(possible.map(({ what }) => kindOf(what).name))}.`;
  }
}

/** Says how often in words: “once”, “twice”, “3 times”. */
const times = (n: number): string => ["once", "twice"][n - 1] ?? count(n, "time");

/** Returns what follows an action's name in “You may …”, such as “ twice (1 left)”; nothing if it has no limit. */
export function limitInWords(most: number | null, spent: number): string {
  if (most === null) return "";
  if (spent === 0) return ` ${times(most)}`;
  return ` ${times(most)} (${spent < most ? `${most - spent} left` : "used"})`;
}
