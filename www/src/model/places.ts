// The places of the application, and their addresses. An address is the fragment of a URL.

import { FAILURE } from "@splitbrain/shared/failure-link.js";
import type { Config } from "@splitbrain/shared/internal/engine.js";
import { PREFIX, STORY } from "@splitbrain/shared/link.js";
import { readRun, type SavedRun, tryReadRun } from "@splitbrain/shared/saved-run.js";
import {
  addressOfDemonstration,
  type DemonstrationRef,
  demonstrationAt,
  demonstrationOf,
  storyOf,
} from "./demonstrations.js";
import type { Emphasis } from "./emphasis.js";
import { LOGS, labWithTestsAt, OWN_RAFT, PROTOCOL } from "./fragments.js";

export interface Place {
  readonly address: string;
  readonly name: string;
  readonly about: string;
  /** The key that leads to it. */
  readonly key?: string;
  /** How its first run differs from the engine's default. A place without it is a full page, and has no run. */
  readonly config?: Partial<Config>;
}

export const PLACES = {
  home: { address: "", name: "Home", about: "The three systems, and where to begin", key: "0" },
  raft: {
    address: "#raft",
    name: "Raft",
    about: "Servers elect a leader and agree on one log",
    key: "1",
    // Its leader sends as Figure 2 of the paper says.
    config: { workers: 0, pipelining: false },
  },
  drawing: {
    address: "#raft/logs",
    name: "Ask about logs",
    about: "Who can win, what is safe, and can this state arise?",
  },
  practice: { address: "#raft/practice", name: "Practice", about: "Generated exercises on Raft's logs" },
  kv: {
    address: "#kv",
    name: "Key/value",
    about: "Clients put and get keys in a replicated store",
    key: "2",
    config: { servers: 3, workers: 0 },
  },
  shards: {
    address: "#shards",
    name: "Shards",
    about: "Groups of servers share the keys, and hand them over",
    // Its one server keeps the configurations.
    config: {
      servers: 1,
      spares: 0,
      clients: 0,
      workers: 0,
      service: "versions",
      host: "service",
      coordinator: "plain",
      others: { replica: 9, controller: 2, user: 2 },
    },
  },
  mapreduce: {
    address: "#mapreduce",
    name: "MapReduce",
    about: "Workers share a job, and survive crashes",
    key: "4",
    config: { servers: 0, clients: 0, workers: 4 },
  },
  learn: { address: "#learn", name: "Learn", about: "Labs 1 to 3, short lessons, challenges and real bugs", key: "8" },
  lesson: { address: "#story", name: "Lesson", about: "The lesson that was opened last", config: { workers: 0 } },
  experiments: { address: "#experiment", name: "Experiments", about: "Vary one setting, and get a curve" },
  elections: {
    address: "#experiment/election-timeouts",
    name: "Election timeouts",
    about: "Repeat the experiment of the Raft paper",
  },
  sort: { address: "#experiment/sort", name: "Sort", about: "Repeat the experiment of the MapReduce paper" },
  labs: {
    address: OWN_RAFT,
    name: "Go labs",
    about: "Test your solution to the labs of MIT 6.5840",
    key: "9",
    config: { workers: 0 },
  },
  protocol: {
    address: "#protocol",
    name: "JavaScript protocols",
    about: "Change Paxos, or write a protocol of your own",
    key: "l",
    config: { workers: 0 },
  },
  logs: { address: LOGS, name: "Server logs", about: "Draw and check the logs of etcd, Consul or your Raft", key: "v" },
  histories: { address: "#histories", name: "Histories", about: "Check a client history for linearizability" },
} as const satisfies Record<string, Place>;

export type PlaceId = keyof typeof PLACES;
/** The places that have a run of their own. */
export type RunPlace = { [Id in PlaceId]: (typeof PLACES)[Id] extends { config: object } ? Id : never }[PlaceId];
export type FullPage = Exclude<PlaceId, RunPlace | "home">;

export const PLACES_WITH_KEYS = Object.values(PLACES).filter((place) => "key" in place);

export const hasRun = (place: PlaceId): place is RunPlace => "config" in PLACES[place];

/** The pictures of a run. An address and the page's labels call them views. */
export const PICTURE_IDS = ["flow", "program", "ring", "service", "diagram", "compare"] as const;
export type PictureId = (typeof PICTURE_IDS)[number];

/** The places among which a run's configuration does not decide for certain. */
const ORIGINS = ["raft", "kv", "mapreduce"] as const;
export type Origin = (typeof ORIGINS)[number];

/** What an address means. */
export interface Route {
  readonly place: PlaceId;
  /** The fragment that names or holds the run to open, such as `#story=raft/election`. */
  readonly link?: string;
  /** The place that a link names with `&place=`. Releases up to 1.5 wrote it there, and not into the saved run. */
  readonly origin?: Origin;
  /** Without it, the run has its usual picture. */
  readonly picture?: PictureId;
  /** The number of the stop at which a linked story opens, from 1. */
  readonly stop?: number;
  /** What a link selects and follows. */
  readonly emphasis?: Emphasis;
  /**
   * What follows `#learn/`, `#experiment/`, `#raft/logs/`, `#raft/practice/`, `#histories/` or `#logs=`;
   * `example/NAME` after `#mapreduce/`, or `lab-N` after `#your-raft/`.
   */
  readonly section?: string;
}

/**
 * The place of each kind of link. That of a saved run is only a default: `placeFor` knows better once the run is
 * decoded.
 */
const LINKS: readonly (readonly [string, RunPlace])[] = [
  [PREFIX, "raft"],
  [STORY, "lesson"],
  [PROTOCOL, "protocol"],
  [FAILURE, "labs"],
];
/** One of the options that may follow a link, each after an `&`. */
export const OPTION = new RegExp(
  `^(place=(${ORIGINS.join("|")})|view=(${PICTURE_IDS.join("|")})|stop=\\d+|(select|follow)=.*)$`,
);
const ALIASES: Readonly<Record<string, string>> = { "#": "", "#labs": OWN_RAFT };

/** Whether a fragment names or holds a run, a story, a protocol or a failure. */
export const isLink = (address: string): boolean => LINKS.some(([prefix]) => address.startsWith(prefix));

/** Whether a text that was given as a story is a saved run instead. No story begins with a brace. */
export const isJson = (text: string): boolean => /^\s*\{/.test(text);

/** Parses an address. Returns null if there is no such place. */
export function routeOf(address: string): Route | null {
  const linked = LINKS.find(([prefix]) => address.startsWith(prefix))?.[1];
  if (linked) {
    const parts = address.split("&");
    const options = parts.splice(parts.findLastIndex((part) => !OPTION.test(part)) + 1);
    const { place, view, stop, ...emphasis } = Object.fromEntries(new URLSearchParams(options.join("&")));
    return {
      place: linked,
      link: parts.join("&"),
      origin: place as Origin | undefined,
      picture: view as PictureId | undefined,
      stop: Number(stop) || undefined,
      emphasis: Object.keys(emphasis).length > 0 ? emphasis : undefined,
    };
  }
  if (address.startsWith(`${LOGS}=`)) return { place: "logs", section: address.slice(LOGS.length + 1) };
  const demonstration = demonstrationAt(address);
  // It plays in the place of the lessons, so that it never touches the visitor's run.
  if (demonstration) return { place: "lesson", link: STORY + storyOf(demonstration), stop: demonstration.stop || 1 };
  const whole = placeAt(address);
  if (whole) return { place: whole };
  const [first = "", ...more] = address.split("/");
  const place = placeAt(first);
  const rest = more.join("/");
  const inner = placeAt(`${first}/${more[0]}`);
  if (inner === "drawing" || inner === "practice") return { place: inner, section: more.slice(1).join("/") };
  if (place === "learn" || place === "experiments" || (place === "mapreduce" && more[0] === "example"))
    return { place, section: rest };
  if (place === "histories" && (more[0] === "bars" || more[0] === "practice")) return { place, section: rest };
  if (place === "labs" && labWithTestsAt(rest)) return { place, section: rest };
  const picture = PICTURE_IDS.find((name) => name === rest);
  return place && hasRun(place) && picture ? { place, picture } : null;
}

const placeAt = (address: string) =>
  (Object.keys(PLACES) as PlaceId[]).find((id) => PLACES[id].address === (ALIASES[address] ?? address));

/** Appends the options that have a value to a link. */
export const withOptions = (link: string, options: Readonly<Record<string, string | undefined>>): string =>
  Object.entries(options).reduce(
    (address, [name, value]) =>
      value === undefined ? address : `${address}&${new URLSearchParams({ [name]: value })}`,
    link,
  );

/** Returns the demonstration that a link names; null for any other link. */
export const demonstrationIn = (link = ""): DemonstrationRef | null =>
  link.startsWith(STORY) ? demonstrationOf(link.slice(STORY.length)) : null;

export function addressOf({ place, link, origin, picture, emphasis, section, stop }: Route): string {
  const demonstration = demonstrationIn(link);
  if (demonstration && !picture && !emphasis) return addressOfDemonstration({ ...demonstration, stop });
  if (link) return withOptions(link, { place: origin, view: picture, stop: stop?.toString(), ...emphasis });
  const rest = picture ?? section;
  return rest ? `${PLACES[place].address}${place === "logs" ? "=" : "/"}${rest}` : PLACES[place].address;
}

const asOrigin = (name: unknown): Origin | undefined => ORIGINS.find((origin) => origin === name);

/** Returns the place that a saved run records, if it records one. */
export const placeIn = (script: string): Origin | undefined => recordedPlace(tryReadRun(script));

/**
 * Releases before 2.0 left the place out of a file or a link. There, clients with at most this many servers meant
 * Key/value, and a link named its place only if that was wrong.
 */
const MAX_KV_SERVERS_BEFORE_2 = 3;

function recordedPlace(run: Partial<SavedRun>): Origin | undefined {
  const { place, engine = "", config } = run;
  const impliesKv = /^[01]\./.test(engine) && config && config.clients > 0 && config.servers <= MAX_KV_SERVERS_BEFORE_2;
  return asOrigin(place) ?? (impliesKv && !isForJobs(run) ? "kv" : undefined);
}

function isForJobs({ config, acts = [] }: Partial<SavedRun>): boolean {
  if (!config?.workers) return false;
  return config.servers === 0 || acts.some(({ act }) => act.do === "submit");
}

/** Records in a valid saved run which system its place shows, unless only one place can show the run. */
export function withPlace(script: string, system: string | null): string {
  const place = asOrigin(system);
  return place ? JSON.stringify({ ...readRun(script), place }) : script;
}

/**
 * Returns the place of a saved run, which is JSON. A run that records none, such as one of the library, goes to
 * Raft, unless it has a job or the service with versions. A damaged run belongs to Raft, which shows the error.
 */
export function placeFor(script: string, origin?: Origin): RunPlace {
  try {
    const run = readRun(script);
    const { config } = run;
    if (config.protocol) return "protocol";
    if (config.program) return "labs";
    if (config.others?.replica) return "shards";
    const named = origin ?? recordedPlace(run);
    if (named) return named;
    if (isForJobs(run)) return "mapreduce";
    return config.clients > 0 && config.service === "versions" ? "kv" : "raft";
  } catch {
    return "raft";
  }
}

/** Returns the address that opens a saved run as its sender sees it. `code` is the encoded run. */
export const sharedAddress = (code: string, picture?: PictureId, emphasis?: Emphasis): string =>
  addressOf({ place: "raft", link: PREFIX + code, picture, emphasis });

/** Returns the address that opens these rows in Ask about logs. */
export function addressOfRows(rows: string): string {
  const encoded = String(new URLSearchParams({ "": rows })).slice(1);
  return `${PLACES.drawing.address}/${encoded}`;
}
