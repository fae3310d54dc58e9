// Turns the facts of logs into what the space-time diagram draws, and finds the fact of a line. A fact's index is its
// row among the events.

import { cut } from "@splitbrain/shared/format.js";
import type { DiagramOutage, LogFacts, LogPlace, LogsReport } from "@splitbrain/shared/internal/extras.js";
import { sleep } from "../../../engine/clock.js";
import { MarkIndex } from "../../../model/mark-index.js";
import { Events, NO_MESSAGE } from "../../run/diagram/events.js";
import type { Excerpt } from "../../run/diagram/formats.js";
import type { Sign } from "../../run/diagram/picture.js";
import { Squeezed } from "./squeeze.js";

const WHATS = ["line", "start", "crash", "receive"] as const;
const ROLES = [null, "follower", "candidate", "leader"] as const;
const WARNINGS = ["loses-quorum", "times-out", "no-leader", "slow-disk", "overloaded", "unreachable", "wrong-cluster"];
/** The kinds of fact whose name stands at their place. */
const NAMED = new Set(["starts", "stops", "transfers", "recovers", "restores", "leaves"]);
/** Fewer facts than this are prepared at once. */
const MANY_FACTS = 50_000;

export class Drawn {
  /** For each file and line, its first fact; -1 if it has none in this part. */
  readonly #factOfLine: readonly Int32Array[];

  /** Prepares facts for drawing. Each step goes through all of them, so the page may answer between the steps. */
  static async of(facts: LogFacts, report: LogsReport): Promise<Drawn> {
    const soon = async <T>(step: () => T) => {
      if (facts.at.length > MANY_FACTS) await sleep(0);
      return step();
    };
    const axis = await soon(() => new Squeezed(facts, repeatedWarnings(facts)));
    const events = await soon(() => eventsOf(facts, axis.places));
    const marks = await soon(() => marksOf(facts, axis.places, report));
    const outages = await soon(() => outagesOf(facts, axis.places));
    const warnings = await soon(() => warningsOf(facts, report));
    // The diagram finds the lanes in the cache of `MarkIndex` then.
    await soon(() => MarkIndex.of(marks));
    return soon(() => new Drawn(facts, report, axis, events, marks, outages, warnings));
  }

  private constructor(
    readonly facts: LogFacts,
    readonly report: LogsReport,
    readonly axis: Squeezed,
    readonly events: Events,
    readonly marks: readonly Sign[],
    readonly outages: readonly DiagramOutage[],
    /** For each server, its facts that report trouble. */
    readonly warnings: readonly (readonly number[])[],
  ) {
    this.#factOfLine = report.files.map(({ lines }) => new Int32Array(lines + 1).fill(-1));
    for (let fact = this.length - 1; fact >= 0; fact--)
      (this.#factOfLine[facts.file[fact] as number] as Int32Array)[facts.line[fact] as number] = fact;
  }

  get length(): number {
    return this.facts.at.length;
  }

  placeOf(fact: number): LogPlace {
    return { file: this.facts.file[fact] ?? 0, line: this.facts.line[fact] ?? 1 };
  }

  /** Returns the first fact in a line; null if it has none. */
  factAt({ file, line }: LogPlace): number | null {
    const fact = this.#factOfLine[file]?.[line] ?? -1;
    return fact < 0 ? null : fact;
  }

  /** Returns the fact of a line, or else of the nearest line in its file that has one; null if the file has none. */
  factNear({ file, line }: LogPlace): number | null {
    const facts = this.#factOfLine[file] ?? [];
    for (let distance = 0; distance < facts.length; distance++) {
      const [before = -1, after = -1] = [facts[line - distance], facts[line + distance]];
      if (before >= 0 || after >= 0) return before >= 0 ? before : after;
    }
    return null;
  }

  /** Gives events their real times and their words, and the servers names that other tools accept. */
  forExport({ events, nodes }: Excerpt): Excerpt {
    const { axis, facts, report } = this;
    const name = (server: number) => report.servers[server]?.replaceAll(/\W/g, "_") ?? "";
    const words = (fact: number) => {
      const term = facts.term[fact] ?? -1;
      const other = facts.other[fact] ?? -1;
      return `${kindOf(facts, fact)}${other < 0 ? "" : ` (${name(other)})`}${term < 0 ? "" : ` in term ${term}`}`;
    };
    return {
      nodes: nodes.map(({ node }) => ({ node, name: name(node) })),
      events: events.map(({ at, path, ...event }) => ({
        ...event,
        at: axis.real(at),
        path: path && { ...path, sent: axis.real(path.sent), due: axis.real(at) },
        text: words(event.place),
      })),
    };
  }
}

const kindOf = (facts: LogFacts, fact: number) => facts.kinds[facts.kind[fact] as number];

/** Returns a test for a warning that its server has already logged since the last fact that is no warning. */
function repeatedWarnings({ kinds, kind, server }: LogFacts): (fact: number) => boolean {
  const isWarning = kinds.map((name) => WARNINGS.includes(name));
  const seen = new Set<number>();
  return (fact) => {
    const key = (server[fact] as number) * kinds.length + (kind[fact] as number);
    const isRepeat = seen.has(key);
    if (isWarning[kind[fact] as number]) seen.add(key);
    else if (seen.size > 0) seen.clear();
    return isRepeat;
  };
}

function warningsOf(facts: LogFacts, { servers }: LogsReport): number[][] {
  const isWarning = facts.kinds.map((kind) => WARNINGS.includes(kind));
  const warnings = servers.map((): number[] => []);
  for (let fact = 0; fact < facts.kind.length; fact++)
    if (isWarning[facts.kind[fact] as number]) warnings[facts.server[fact] as number]?.push(fact);
  return warnings;
}

/** Returns an event for each fact. A fact with a cause is the end of an arrow. */
function eventsOf(facts: LogFacts, places: Float64Array): Events {
  const { length } = places;
  const columns = {
    step: new Float64Array(length),
    at: places,
    due: places,
    cause: new Float64Array(length).fill(-1),
    what: new Uint8Array(length),
    node: new Uint16Array(facts.server),
    other: new Uint16Array(length),
    sent: new Float64Array(length),
    kind: new Uint8Array(length).fill(NO_MESSAGE),
    term: new Float64Array(length).fill(-1),
  };
  const whatOfKind = facts.kinds.map((kind) =>
    WHATS.indexOf(kind === "starts" ? "start" : kind === "stops" ? "crash" : "line"),
  );
  for (let fact = 0; fact < length; fact++) {
    columns.step[fact] = fact;
    columns.what[fact] = whatOfKind[facts.kind[fact] as number] as number;
    const cause = facts.cause[fact] as number;
    if (cause < 0 || facts.server[cause] === facts.server[fact]) continue;
    const message = (facts.message[cause] as number) < 0 ? facts.message[fact] : facts.message[cause];
    if ((message as number) < 0) continue;
    columns.what[fact] = WHATS.indexOf("receive");
    // Where clocks could not be put right, an arrow may point back. Chains of causes must not, or they could be
    // circles.
    if (cause < fact) columns.cause[fact] = cause;
    columns.other[fact] = facts.server[cause] as number;
    columns.sent[fact] = places[cause] as number;
    columns.kind[fact] = message as number;
    columns.term[fact] = facts.term[cause] as number;
  }
  return new Events(columns, { events: WHATS, kinds: facts.messages });
}

/**
 * Returns the marks in order of time: changes of role and term, votes, starts, commits, and the lines that break a
 * property.
 */
function marksOf(facts: LogFacts, places: Float64Array, report: LogsReport): Sign[] {
  const violations = new Map<number, string>();
  for (const { outcome, title, findings } of report.verdicts)
    for (const { part, fact } of findings)
      if (outcome === "broken" && part === report.part && !violations.has(fact)) violations.set(fact, `✕ ${title}`);
  const votesFor = shortNames(report.servers, 8).map((name) => `votes ${name}`);
  const roles = report.servers.map((): Sign["role"] => null);
  const terms = report.servers.map((): Sign["term"] => null);
  const marks: Sign[] = [];
  /** Adds a mark at a fact, with its server's present role and term. */
  const mark = (fact: number, kind: Sign["kind"], label = "") => {
    const node = facts.server[fact] as number;
    marks.push({ at: places[fact] as number, node, kind, label, role: roles[node] ?? null, term: terms[node] ?? null });
  };
  for (let fact = 0; fact < places.length; fact++) {
    const node = facts.server[fact] as number;
    const kind = kindOf(facts, fact);
    const term = termAfter(facts, fact) ?? terms[node] ?? null;
    // A server follows after a start, and in a new term for which the line names no role.
    const isNew = kind === "starts" || (terms[node] !== null && term !== terms[node]);
    const role = ROLES[facts.role[fact] as number] ?? (isNew ? "follower" : (roles[node] ?? null));
    const hasChanged = role !== roles[node] || term !== terms[node];
    roles[node] = role;
    terms[node] = term;
    if (kind === "leads" || kind === "stands") mark(fact, kind === "leads" ? "leader" : "election");
    else if (hasChanged) mark(fact, "role");
    if (kind === "votes" && facts.other[fact] !== node)
      mark(fact, "remark", votesFor[facts.other[fact] as number] ?? "votes");
    if (kind && NAMED.has(kind)) mark(fact, "remark", kind);
    if (kind === "commits") mark(fact, "commit");
    if (violations.has(fact)) mark(fact, "violation", violations.get(fact));
  }
  return marks;
}

/**
 * Returns the term of a fact's server, if the fact has it. A warning, or a vote that is counted or refused, may be of
 * another term than the server's.
 */
function termAfter(facts: LogFacts, fact: number): number | null {
  const kind = kindOf(facts, fact);
  const term = facts.term[fact] as number;
  return term < 0 || kind === "counts" || kind === "refuses" || kind === "probe-fails" || WARNINGS.includes(kind ?? "")
    ? null
    : term;
}

/**
 * Returns the times in which a server is stopped, or silent before it starts anew. A killed server writes no last line,
 * so its silence is drawn from its last fact on, and that of a leader from the moment at which another server stands.
 */
function outagesOf(facts: LogFacts, places: Float64Array): DiagramOutage[] {
  const outages: DiagramOutage[] = [];
  const silent = new Map<number, { from: number; stopped: boolean }>();
  const leaders = new Set<number>();
  places.forEach((at, fact) => {
    const node = facts.server[fact] as number;
    const kind = kindOf(facts, fact);
    const last = silent.get(node);
    if (last && (last.stopped || kind === "starts")) outages.push({ node, from: last.from, to: at });
    if (kind === "stands") {
      for (const leader of leaders) silent.set(leader, { from: at, stopped: false });
      leaders.clear();
    }
    if (kind === "leads") leaders.add(node);
    else if (kind === "stops" || kind === "starts" || kind === "follows") leaders.delete(node);
    silent.set(node, { from: at, stopped: kind === "stops" });
  });
  for (const [node, { from, stopped }] of silent) if (stopped) outages.push({ node, from, to: null });
  return outages;
}

/** Shortens names to at most `length` characters. If their beginnings do not tell them apart, their ends are kept. */
export function shortNames(names: readonly string[], length: number): string[] {
  const beginnings = names.map((name) => cut(name, length));
  if (new Set(beginnings).size === names.length) return beginnings;
  return names.map((name) => (name.length <= length ? name : `…${name.slice(1 - length)}`));
}
