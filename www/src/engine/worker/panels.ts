// Collects what the panels show of the present moment.

import type { Frame, Micros, Playground } from "@splitbrain/shared/internal/engine.js";
import type { View } from "../../model/view.js";
import type { Answer, Query } from "./contract.js";

export function panelsOf(engine: Playground, frame: Frame, query: Query): Answer["panels"] {
  const { machines, storeSearch, history, service } = query;
  return {
    logs: logsOf(engine, frame, query),
    achieved: engine
      .achievements()
      .flatMap(({ name, occurrence }) => (occurrence ? { name, step: occurrence.step } : [])),
    branches: engine.branches(),
    operations: engine.operationsWith(query.operations, {
      asked: query.askedOperations,
      pinned: query.pinned ?? undefined,
      shorten: true,
    }),
    machines: machines ? engine.stateMachines(machines) : [],
    storeSearch: storeSearch && engine.stateMachines(storeSearch),
    history: history && engine.clientHistory(wholeTime(history.from), wholeTime(history.to), history.limit, true),
    service: service === null ? null : servedSince(engine, Math.min(service, frame.moment.at)),
  };
}

function logsOf(engine: Playground, { nodes }: Frame, { logsFrom, logsCount }: Query): View["logs"] {
  // A crashed server has only the log on its disk (`durable`).
  const longest = Math.max(0, ...nodes.map((node) => node.server?.lastIndex ?? node.durable?.lastIndex ?? 0));
  const followsEnd = logsFrom === "latest";
  const from = followsEnd ? Math.max(1, longest - logsCount + 1) : logsFrom;
  return { from, followsEnd, longest, rows: engine.logs(from, logsCount) };
}

const servedSince = (engine: Playground, since: Micros): View["service"] => ({
  ...engine.service(),
  recent: engine.serviceBetween(since, Number.MAX_SAFE_INTEGER),
});

/** Rounds a time that was computed from pixels to one that the engine accepts. */
const wholeTime = (at: number): Micros => Math.min(Math.max(0, Math.round(at)), Number.MAX_SAFE_INTEGER);
