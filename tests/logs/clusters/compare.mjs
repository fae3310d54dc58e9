// Compares what is read from a cluster's logs with what the servers' status told.

import assert from "node:assert/strict";
import { read, verdicts } from "../support/logs.mjs";

const DAY = 86_400_000;

/** By how many milliseconds the line of a win can come after the status that shows it. */
const LATE_LINE = 500;

/** The causes that are true of each fault. A leader that shuts down can hand over first. */
const CAUSES = {
  kill: ["restart", "unreachable-peer", "missed-heartbeats"],
  pause: ["missed-heartbeats", "unreachable-peer"],
  "lost quorum": ["lost-quorum"],
  transfer: ["transfer"],
  restart: ["shutdown", "transfer"],
};

/**
 * Fails at a difference. Returns for each outage its fault, its reported cause, and its true and reported lengths in
 * milliseconds.
 */
export function compare({ files, truth }, { hasTerms }) {
  const { report, parts } = read(files);
  assert.deepEqual(report.servers, Object.keys(truth.starts));
  assert.deepEqual([...report.alerts, ...report.verdicts.flatMap(({ findings }) => findings)], []);
  const holding = verdicts(report, "holds").map(({ property }) => property);
  for (const property of ["election-safety", "only-forward"])
    assert.equal(holding.includes(property), hasTerms, property);
  if (hasTerms) assert.equal(parts[0].play.stop, null);

  const leaders = watchedLeaders(report.incident, truth);
  assert.deepEqual(
    leaders.map(({ server, term }) => [server, term ?? null]),
    truth.leaders.map(({ server, term }) => [server, hasTerms ? term : null]),
  );
  const later = parts[0].facts.slice(leaders[0].time.fact);
  for (const [name, starts] of Object.entries(truth.starts)) {
    // A server may start for the first time only after the first leader has won.
    const isStart = ({ kind, server }) => kind === "starts" && server === name;
    const first = parts[0].facts.find(isStart);
    assert.equal(later.filter((fact) => isStart(fact) && fact !== first).length, starts - 1, `restarts of ${name}`);
  }

  const outages = report.incident.outages.filter(({ scope }) => scope === "cluster");
  assert.deepEqual(
    outages.filter(({ to }) => !to || to.at > leaders.at(-1).time.at),
    [],
  );
  return truth.outages.map(({ fault, milliseconds }, index) => {
    const found = outages.filter(({ to }) => to.at > leaders[index].time.at && to.at <= leaders[index + 1].time.at);
    assert.ok(found.length > 0, `no outage is reported for the ${fault}`);
    const cause = found[0].cause.id;
    const reported = Math.round(found.reduce((sum, { length }) => sum + (length.likely ?? length.least), 0) / 1000);
    const row = { fault, cause, milliseconds, reported };
    assert.ok(Math.abs(reported - milliseconds) <= truth.electionTimeout[1], JSON.stringify(row));
    if (fault) assert.ok([...CAUSES[fault], "unknown"].includes(cause), JSON.stringify(row));
    return row;
  });
}

/**
 * Returns the reported leaders, without those from before the cluster was set up, and without those that led too
 * briefly to be asked.
 */
function watchedLeaders({ leaders, outages }, truth) {
  const timeOfDay = (text) => Date.parse(`1970-01-01T${/\d\d:\d\d:[\d.]+/.exec(text)[0]}Z`);
  const age = ({ time }, now) => (timeOfDay(now) - timeOfDay(time.text) + DAY + LATE_LINE) % DAY;
  const seen = truth.leaders.map(
    ({ server, from }) => leaders.filter((one) => one.server === server).sort((a, b) => age(a, from) - age(b, from))[0],
  );
  const isBrief = ({ time }) => outages.some(({ from }) => from.fact > time.fact && from.at - time.at <= 1_000_000);
  return leaders.slice(leaders.indexOf(seen[0])).filter((leader) => seen.includes(leader) || !isBrief(leader));
}
