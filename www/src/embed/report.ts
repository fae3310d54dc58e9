// Tells the author's page what happens in the cluster that it shows.

import type { ClusterEvents } from "splitbrain/element";
import type { Connection } from "../engine/connection.js";
import { nameIn } from "../model/view.js";

export type Tell = <E extends keyof ClusterEvents>(name: E, detail: ClusterEvents[E]["detail"]) => void;

/** Returns a function that looks at the cluster after each change, and tells what is new since the last time. */
export function reporter(connection: Connection, tell: Tell): () => void {
  const told = new Map<keyof ClusterEvents, string>();
  const once = <E extends keyof ClusterEvents>(name: E, detail: ClusterEvents[E]["detail"] | null) => {
    const now = JSON.stringify(detail);
    if (told.get(name) === now) return;
    told.set(name, now);
    if (detail) tell(name, detail);
  };
  return () => {
    const { view, story } = connection;
    if (!view) return;
    const { frame, checks } = view;
    once("beat", story && { beat: story.sceneAt(view) + 1, of: story.scenes.length });
    const term = frame.nodes.find(({ id }) => id === frame.leader)?.server?.term;
    once("leader", term === undefined ? null : { name: nameIn(frame, frame.leader), term });
    const index = Math.max(0, ...frame.nodes.map(({ server }) => server?.commitIndex ?? 0));
    once("commit", index > 0 ? { index } : null);
    const broken = checks.find(({ holds }) => !holds);
    once("violation", broken ? { property: broken.name, means: broken.sentence } : null);
    const judged = story?.judged;
    once("solved", judged?.state === "solved" ? { acts: judged.spent } : null);
  };
}
