// Adds a server to a running cluster. The nodes of a run are fixed when it begins, so a run without a spare server is replayed with one.

import type { Action, Config, Micros, NodeId } from "splitbrain";
import type { Connection } from "../../engine/connection.js";
import { toggled, whyNoChange } from "../../model/members.js";
import { nameIn, type View } from "../../model/view.js";

/** The ring has no room for more. */
const MAX_SERVERS = 9;
/** The fields of actions that name nodes. */
const NODE_FIELDS = ["node", "client", "from", "to", "groups"];
/** A step that no run reaches, so that only the time counts. The numbers of the steps change in the replay. */
const ANY_STEP = 2 ** 40;

const serversIn = ({ servers, spares = 0 }: Config) => servers + spares;
const spareIn = ({ frame }: View) =>
  frame.nodes.find(
    ({ id, kind, status }) => kind === "server" && status === "up" && !frame.members.voters.includes(id),
  );

/** Returns why no server can be added now; null if one can. */
export function whyNoServer({ story }: Connection, view: View): string | null {
  const obstacle = whyNoChange(view);
  if (obstacle || spareIn(view)) return obstacle;
  if (story && !story.isQuiz) return "This lesson has no spare server.";
  return serversIn(view.config) >= MAX_SERVERS ? `The picture has room for ${MAX_SERVERS} servers.` : null;
}

export async function addServer(connection: Connection): Promise<void> {
  const before = connection.view;
  if (!before) return;
  const obstacle = whyNoServer(connection, before);
  if (obstacle) return connection.say(obstacle);
  const isReplayed = !spareIn(before);
  if (isReplayed) {
    connection.pause();
    await connection.openScript(withSpare(await connection.script()), connection.programs);
  }
  const view = connection.view ?? before;
  const spare = spareIn(view)?.id;
  if (spare === undefined) return;
  const late = whyNoChange(view);
  if (!late) await connection.act(...toggled(view.frame, spare));
  if (!connection.story) connection.play();
  if (isReplayed)
    connection.say(
      `The run was replayed with ${nameIn(view.frame, spare)} as a spare, so its details may differ. ${late ?? ""}`,
    );
}

/** Returns a saved run up to its saved moment, with one more spare server. The nodes after the servers move up by one. */
export function withSpare(script: string): string {
  const run = JSON.parse(script) as {
    config: Config;
    acts: { at: Micros; after: number; act: Action }[];
    saved: { at: Micros; step: number };
  };
  const spare: NodeId = serversIn(run.config);
  const moved = (id: unknown): unknown =>
    Array.isArray(id) ? id.map(moved) : typeof id === "number" && id >= spare ? id + 1 : id;
  const renumbered = (act: Action) =>
    Object.fromEntries(
      Object.entries(act).map(([field, value]) => [field, NODE_FIELDS.includes(field) ? moved(value) : value]),
    );
  return JSON.stringify({
    ...run,
    config: { ...run.config, spares: (run.config.spares ?? 0) + 1 },
    acts: run.acts
      // Messages get other numbers, so an action on one would hit another.
      .filter(({ after, act }) => after < run.saved.step && act.do !== "flight")
      .map(({ at, act }) => ({ at, after: ANY_STEP, act: renumbered(act) })),
    saved: { at: run.saved.at, step: ANY_STEP },
    fingerprint: undefined,
  });
}
