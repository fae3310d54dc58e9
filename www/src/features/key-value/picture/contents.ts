// Decides which parts the key/value picture must find room for.

import { isNearSnapshot } from "../../../model/service/evidence.js";
import type { Contents } from "../../../model/service/layout.js";
import { sitesOf } from "../../../model/sites.js";
import { type ServerPart, type Spotlight, subjectsOfStory } from "../../../model/spotlight.js";
import type { View } from "../../../model/view.js";
import { isAboutVotes } from "../../../model/votes.js";

export function contentsOf(view: View, spotlight: Spotlight | null, hasMoves: boolean): Contents {
  const { frame, config, logs } = view;
  // A user's own service keeps its store inside the program.
  const hasStore = !config.seating?.service && config.host !== "tester";
  const hasSnapshots = logs.rows.some(({ first }) => first > 1);
  const hasLoad = frame.nodes.some(({ client }) => client?.load || client?.concurrent);
  // Under load the values change all the time, and the columns must not.
  const lines = hasLoad ? [] : view.machines.flatMap(({ keys }) => keys);
  const usual: Contents = {
    servers: logs.rows.length,
    hasClients: frame.nodes.some(({ kind }) => kind === "client"),
    hasStore,
    hasTable: hasStore && config.service !== "versions",
    hasSnapshots,
    hasInstalled: view.machines.some(({ snapshot }) => snapshot && snapshot.from !== null),
    hasGauge: frame.maxRaftState !== null && (hasSnapshots || isNearSnapshot(frame)),
    hasLoad,
    hasMoves,
    hasSites: sitesOf(frame).length > 0,
    entries: logs.longest,
    storeLetters: Math.max(
      0,
      ...lines.map(({ key, value, version }) => `${key}: ${value}`.length + (version > 0 ? 3 : 0)),
    ),
  };
  return spotlight?.isSimplified ? onlyWhatIsShown(usual, spotlight, view) : usual;
}

/** Leaves out the parts that no stop of the story names. */
function onlyWhatIsShown(usual: Contents, spotlight: Spotlight, { frame, config }: View): Contents {
  const { needs } = spotlight;
  const shows = (wanted: ServerPart): boolean => subjectsOfStory(spotlight, "part").some(({ part }) => part === wanted);
  const hasDisk = shows("disk");
  const showsTable = shows("table");
  const showsStore = showsTable || shows("store") || subjectsOfStory(spotlight, "key").length > 0;
  // The nextIndex of a follower that has every entry is beyond the last one.
  const entries = Math.max(usual.entries ?? 0, needs.entries) + (needs.mentionsNextIndex ? 1 : 0);
  return {
    ...usual,
    hasStore: hasDisk || (usual.hasStore && showsStore),
    hasTable: hasDisk || (usual.hasTable && showsTable),
    entries,
    hasSnapshots: usual.hasSnapshots || needs.hasSnapshots || shows("snapshot"),
    hasInstalled: false,
    hasGauge: frame.maxRaftState !== null && shows("log-size"),
    hasMoves: false,
    simplified: {
      namesMessages: subjectsOfStory(spotlight, "message").length > 0,
      hasDisk,
      // A server's disk has its vote already.
      hasVotes: isAboutVotes(spotlight) && !hasDisk && !config.program,
    },
  };
}
