// The menu “Break something”: common faults, and the ways to repair them.

import { css, html, nothing } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import type { Action, Frame, Node, NodeId } from "splitbrain";
import type { Connection } from "../../engine/connection.js";
import { partOf } from "../../model/members.js";
import { nameIn, type View } from "../../model/view.js";
import { send } from "../../ui/dom/dom.js";
import { indexAfterKey } from "../../ui/dom/focus.js";
import { Connected } from "../../ui/panel.js";

/** The effect of a menu item: actions on the cluster, opening the partition dialog, or a crash during the next write. */
type Effect = Action[] | "partition" | "mid-write";

interface Item {
  readonly label: string;
  readonly hint: string;
  /** Returns the item's effect on the cluster in `frame`; null if the item is not possible now. */
  readonly actions: (frame: Frame) => Effect | null;
}

const isServer = ({ kind }: Node) => kind === "server" || kind === "node";

/** Returns a function that gives a menu item's actions: `action` on the leader, or null without a leader. */
const onLeader = (action: (node: NodeId) => Action) => (frame: Frame) =>
  frame.leader === null ? null : [action(frame.leader)];

/** Like `onLeader`, for the last running follower; null if there is none. Spare servers are left out, because they do not vote. */
const onFollower = (action: (node: NodeId) => Action) => (frame: Frame) => {
  const follower = frame.nodes.findLast(
    ({ id, kind, status }) =>
      kind === "server" && status === "up" && id !== frame.leader && partOf(frame, id) !== "spare",
  );
  return follower ? [action(follower.id)] : null;
};

/** Like `onLeader`, with one action for each link between the leader and another server; null if there is no such link. */
const onLinksOfLeader = (action: (leader: NodeId, other: NodeId) => Action) => (frame: Frame) => {
  const { leader } = frame;
  const others = frame.nodes.filter((node) => isServer(node) && node.id !== leader);
  return leader === null || others.length === 0 ? null : others.map((other) => action(leader, other.id));
};

/** Returns a function that gives the action that applies `change`, such as a loss rate, to the quality of every link. */
const onEveryLink = (change: object) => (): Action[] => [{ do: "quality", from: null, to: null, ...change }];

/** Returns the actions that split the servers into two sides, with one server that reaches both; null for fewer than 3 servers. */
function bridge(frame: Frame): Action[] | null {
  const ids = frame.nodes.filter(isServer).map((node) => node.id);
  if (ids.length < 3) return null;
  const half = Math.ceil(ids.length / 2) - 1;
  // The server `ids[half]` is in no group, and a partition leaves its links alone. So `heal` first opens links that were cut before.
  return [{ do: "heal" }, { do: "partition", groups: [ids.slice(0, half), ids.slice(half + 1)] }];
}

interface Group {
  readonly name: string;
  readonly items: readonly Item[];
}

const PARTITION: Item = {
  label: "Partition…",
  hint: "Choose the sides, or drag a line on the stage",
  actions: () => "partition",
};

const UNRELIABLE: readonly Item[] = [
  {
    label: "Drop 20% of messages",
    hint: "On every link",
    actions: onEveryLink({ loss: 200 }),
  },
  {
    label: "Duplicate 20% of messages",
    hint: "On every link",
    actions: onEveryLink({ duplication: 200 }),
  },
  {
    label: "Reorder 20% of messages",
    hint: "They arrive up to 2 s late, after newer ones",
    actions: onEveryLink({ reordering: 200 }),
  },
  {
    label: "Slow network",
    hint: "Every message takes 40 to 120 ms",
    actions: onEveryLink({ latency: [40_000, 120_000] }),
  },
];

/** The faults of a Raft cluster. */
const GROUPS: readonly Group[] = [
  {
    name: "Crash",
    items: [
      {
        label: "Crash the leader",
        hint: "It stops at once. Its disk stays",
        actions: onLeader((node) => ({ do: "crash", node })),
      },
      {
        label: "Crash a follower",
        hint: "It stops at once. Its disk stays",
        actions: onFollower((node) => ({ do: "crash", node })),
      },
      {
        label: "Crash in mid-write",
        hint: "Waits for the next write of a server",
        actions: () => "mid-write",
      },
      {
        label: "Crash every server",
        hint: "All of them at the same moment",
        actions: (frame) => {
          const up = frame.nodes.filter((node) => isServer(node) && node.status !== "down");
          return up.length > 0 ? up.map((node) => ({ do: "crash", node: node.id })) : null;
        },
      },
      {
        label: "Crash a busy worker",
        hint: "It stops in the middle of its task",
        actions: (frame) => {
          const busy = frame.nodes.find((node) => node.worker?.task && node.status === "up");
          return busy ? [{ do: "crash", node: busy.id }] : null;
        },
      },
      {
        label: "Wipe a follower's disk",
        hint: "It crashes, and its disk is erased",
        actions: onFollower((node) => ({ do: "wipe", node })),
      },
    ],
  },
  {
    name: "Cut off",
    items: [
      {
        label: "Isolate the leader",
        hint: "Cuts its links to all other servers",
        actions: onLeader((node) => ({ do: "isolate", node })),
      },
      PARTITION,
      {
        label: "Build a bridge",
        hint: "Only one server reaches both sides",
        actions: bridge,
      },
      {
        label: "Deafen the leader",
        hint: "It can send, but not receive",
        actions: onLinksOfLeader((leader, other) => ({ do: "link", from: other, to: leader, state: "cut" })),
      },
      {
        label: "Hold the leader's messages",
        hint: "They wait until you open the links",
        actions: onLinksOfLeader((leader, other) => ({ do: "link", from: leader, to: other, state: "hold" })),
      },
      {
        label: "Pause the leader",
        hint: "It does nothing until you resume it",
        actions: onLeader((node) => ({ do: "pause", node })),
      },
    ],
  },
  {
    name: "Make it slow or unreliable",
    items: [
      ...UNRELIABLE,
      {
        label: "Stall the leader's disk",
        hint: "Its writes do not complete",
        actions: onLeader((node) => ({ do: "stall", node })),
      },
      {
        label: "Let a follower's disk lie",
        hint: "It reports a write before it is made",
        actions: onFollower((node) => ({ do: "lie", node })),
      },
      {
        label: "Slow the leader's disk",
        hint: "Every write takes 100 to 200 ms",
        actions: onLeader((node) => ({ do: "disk", node, latency: [100_000, 200_000] })),
      },
      {
        label: "Speed up a follower's clock",
        hint: "It runs twice as fast",
        actions: onFollower((node) => ({ do: "drift", node, ppm: 1_000_000 })),
      },
    ],
  },
];

/** The menu names so many nodes of a protocol. The others are broken in the inspector. */
const MAX_NAMED_NODES = 3;

/** Returns the menu's groups of faults for a user's protocol. They name nodes, because the page knows of no leader there. */
function protocolGroups({ nodes }: Frame): Group[] {
  const all = nodes.filter(isServer);
  // Makes a menu item that does `fault` for each of the first `MAX_NAMED_NODES` nodes. It is disabled unless the node is up.
  const itemsPerNode = (verb: string, hint: string, fault: "crash" | "isolate" | "pause") =>
    all.slice(0, MAX_NAMED_NODES).map(({ id, name, status }) => ({
      label: `${verb} ${name}`,
      hint,
      actions: () => (status === "up" ? [{ do: fault, node: id }] : null),
    }));
  const up = all.filter(({ status }) => status !== "down");
  return [
    {
      name: "Crash",
      items: [
        ...itemsPerNode("Crash", "Its memory is lost, and its disk stays", "crash"),
        { label: "Crash in mid-write", hint: "Waits for the next write of a node", actions: () => "mid-write" },
        {
          label: "Crash every node",
          hint: "All of them at the same moment",
          actions: () => (up.length > 0 ? up.map(({ id }) => ({ do: "crash", node: id })) : null),
        },
      ],
    },
    {
      name: "Cut off",
      items: [
        ...itemsPerNode("Isolate", "Cuts its links to all other nodes", "isolate"),
        PARTITION,
        { label: "Build a bridge", hint: "Only one node reaches both sides", actions: bridge },
      ],
    },
    { name: "Make it slow or unreliable", items: UNRELIABLE },
  ];
}

/** Undoes all faults: opens the links, starts the nodes, and resets disks, clocks and the network to the configuration. */
function repairAll(view: View): Action[] {
  const { frame, config } = view;
  return [
    { do: "heal" },
    // `flush` makes lying disks honest again, and writes down what is in their caches.
    { do: "flush" },
    {
      do: "quality",
      from: null,
      to: null,
      latency: config.latency,
      loss: config.loss,
      duplication: config.duplication,
      reordering: config.reordering ?? 0,
    },
    ...frame.nodes.flatMap((node): Action[] => [
      ...(node.status === "down" ? [{ do: "restart" as const, node: node.id }] : []),
      ...(node.status === "paused" ? [{ do: "resume" as const, node: node.id }] : []),
      ...(node.stalled ? [{ do: "unstall" as const, node: node.id }] : []),
      ...(node.slow > 0 ? [{ do: "slow" as const, node: node.id, by: 0 }] : []),
      ...(node.drift !== 0 ? [{ do: "drift" as const, node: node.id, ppm: 0 }] : []),
      // `node.disk` is the shortest and the longest time of a write. The two pairs are compared as strings.
      ...(String(node.disk) !== String(config.diskLatency)
        ? [{ do: "disk" as const, node: node.id, latency: config.diskLatency }]
        : []),
    ]),
  ];
}

/** How many steps are taken to wait for a write. */
const MAX_WAIT_STEPS = 600;

/**
 * Steps until a node that `isWanted` accepts has a write under way, and crashes it, so that the write is lost. Shows a notice if that does
 * not happen within `MAX_WAIT_STEPS`.
 */
export async function crashInWrite(connection: Connection, isWanted: (node: Node) => boolean): Promise<void> {
  const crashed = await connection.actWhen(
    "Waiting for a write",
    ({ frame }) => {
      const node = frame.nodes.find((one) => isWanted(one) && one.writes.length > 0);
      return node ? [{ do: "crash", node: node.id }] : null;
    },
    MAX_WAIT_STEPS,
  );
  const advice = connection.view?.frame.protocol ? "Make a request" : "Put a key or run a job";
  if (!crashed) connection.say(`Nothing was written in the next ${MAX_WAIT_STEPS} steps. ${advice}, and try again.`);
}

@customElement("sb-break-menu")
export class BreakMenu extends Connected {
  static override styles = css`
    .list {
      position: absolute;
      right: 0;
      top: calc(100% + 8px);
      z-index: 20;
      width: 900px;
      max-width: calc(100vw - 20px);
      max-height: calc(100dvh - 80px);
      overflow: auto;
      display: grid;
      grid-template: auto 1fr / repeat(3, minmax(0, 1fr));
      gap: 8px;
      background: var(--card);
      border: 1px solid var(--line);
      border-radius: 12px;
      padding: 10px;
      box-shadow: 0 12px 40px rgb(0 0 0 / 0.22);
    }
    /* "Crash" and "Repair" share the first column; the longer lists have a column each. */
    .list > :nth-child(2),
    .list > :nth-child(3) {
      grid-row: span 2;
    }
    .list > :nth-child(4) {
      grid-column: 1;
    }
    .list button {
      width: 100%;
      display: grid;
      justify-content: start;
      justify-items: start;
      gap: 0;
      text-align: left;
      border-color: transparent;
      padding: 6px 10px;
      white-space: normal;
    }
    .list h3 {
      margin: 4px 10px;
    }
    @container (max-width: 760px) {
      .list {
        position: fixed;
        left: 10px;
        right: 10px;
        top: 112px;
        max-height: calc(100dvh - 124px);
        width: auto;
        display: block;
      }
    }
    /* In the page of an author it stays inside the element. */
    :host([embedded]) .list {
      position: absolute;
      inset: 6px;
      width: auto;
      max-height: none;
      box-shadow: none;
    }
  `;

  @property({ attribute: false }) view: View | null = null;
  @state() private open = false;

  show() {
    if (this.open) {
      this.#close();
      return;
    }
    this.#setOpen(true);
    void this.updateComplete.then(() =>
      this.renderRoot.querySelector<HTMLElement>("[role=menuitem]:not(:disabled)")?.focus(),
    );
  }

  /** Closes the menu. With `refocus`, the focus goes back to the button that opened it, which is this element's previous sibling. */
  #close(refocus = true) {
    this.#setOpen(false);
    if (refocus && this.previousElementSibling instanceof HTMLElement) this.previousElementSibling.focus();
  }

  /** Opens or closes the menu, and tells screen readers so on its button, which is this element's previous sibling. */
  #setOpen(open: boolean) {
    this.open = open;
    this.previousElementSibling?.setAttribute("aria-expanded", String(open));
  }

  override render() {
    return this.open && this.view ? this.#drawMenu(this.view) : nothing;
  }

  /** Draws the open menu: the groups of faults, then the repairs. */
  #drawMenu(view: View) {
    const group = (name: string, items: unknown) =>
      html`<div role="group" aria-label=${name}><h3 class="fine" aria-hidden="true">${name}</h3>${items}</div>`;
    // Draws a menu item. It is disabled if `act` is null.
    const item = (label: string, hint: string, act: (() => void) | null) =>
      html`<button role="menuitem" tabindex="-1" aria-description=${hint} ?disabled=${act === null} @click=${act}>
        ${label}<span class="fine" aria-hidden="true">${hint}</span></button>`;
    // Draws a fault's item as it applies now: disabled if it is impossible, and with the node's name if it hits one node of a Raft run.
    const drawFaultItem = ({ label, hint, actions }: Item) => {
      const found = actions(view.frame);
      const singleAction = Array.isArray(found) && found.length === 1 ? found[0] : undefined;
      const nodePrefix =
        singleAction && "node" in singleAction && !view.frame.protocol
          ? `${nameIn(view.frame, singleAction.node)}. `
          : "";
      return item(
        label,
        found === null ? "Not possible right now" : `${nodePrefix}${hint}`,
        found === null ? null : () => this.#carryOut(found),
      );
    };
    return html`<div class="list" role="menu" aria-label="Break something" @keydown=${this.#keys} @focusout=${this.#closeOnFocusOut}>
      ${(view.frame.protocol ? protocolGroups(view.frame) : GROUPS).map(({ name, items }) => group(name, items.map(drawFaultItem)))}
      ${group("Repair", [
        item("Heal all links", "Open every link (h)", () => this.#carryOut([{ do: "heal" }])),
        item("Repair all", "Opens all links, starts all nodes, resets disks and the network", () =>
          this.#carryOut(repairAll(view)),
        ),
        view.frame.protocol
          ? nothing
          : item("Change the members…", "Add, remove or replace servers (m)", () => {
              this.#close();
              send(this, "sb-members", null);
            }),
        item("Reseed from here", "New random numbers from this moment on", async () =>
          this.#carryOut([{ do: "reseed", seed: await this.connection.freshSeed() }]),
        ),
      ])}
    </div>`;
  }

  #carryOut(actions: Effect) {
    this.#close();
    // The page opens the partition dialog when it gets the event `sb-partition`.
    if (actions === "mid-write") void crashInWrite(this.connection, isServer);
    else if (actions === "partition") send(this, "sb-partition", null);
    else void this.connection.act(...actions);
  }

  /** Handles keys in the menu: the arrows, Home and End move the focus, and Escape closes the menu. */
  #keys(event: KeyboardEvent) {
    const items = [...this.renderRoot.querySelectorAll<HTMLElement>("[role=menuitem]:not(:disabled)")];
    const at = items.indexOf((this.renderRoot as ShadowRoot).activeElement as HTMLElement);
    const to = indexAfterKey(event.key, at, items.length, { ArrowDown: 1, ArrowUp: -1 });
    event.stopPropagation();
    if (event.key === "Escape") this.#close();
    else if (to !== null) {
      event.preventDefault();
      items[to]?.focus();
    }
  }

  /** Closes the menu when the focus leaves it, unless the focus goes to the menu's button. */
  #closeOnFocusOut(event: FocusEvent) {
    const to = event.relatedTarget;
    if (to instanceof Node && (this.renderRoot.contains(to) || to === this.previousElementSibling)) return;
    this.#close(false);
  }
}
