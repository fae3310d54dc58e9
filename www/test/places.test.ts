import type { Config } from "@splitbrain/shared/internal/engine.js";
import { expect, test } from "vitest";
import {
  addressOf,
  PLACES,
  type PlaceId,
  placeFor,
  placeIn,
  type Route,
  routeOf,
  withPlace,
} from "../src/model/places.js";
import { systemOf } from "../src/model/sections.js";

test("every place is found at its address", () => {
  for (const [place, { address }] of Object.entries(PLACES)) expect(routeOf(address)).toEqual({ place });
  expect(routeOf("#labs")).toEqual({ place: "labs" });
});

test.each<[string, Route]>([
  ["#raft/diagram", { place: "raft", picture: "diagram" }],
  ["#learn/museum", { place: "learn", section: "museum" }],
  ["#experiment/clients", { place: "experiments", section: "clients" }],
  ["#your-raft/lab-2", { place: "labs", section: "lab-2" }],
  ["#logs=abc", { place: "logs", section: "abc" }],
  ["#story=raft/election", { place: "lesson", link: "#story=raft/election" }],
  ["#story=raft/election&view=compare", { place: "lesson", link: "#story=raft/election", picture: "compare" }],
  [
    "#run=abc&view=flow&select=W1&follow=%3Cb%3E+%26view%3Dring%0A",
    { place: "raft", link: "#run=abc", picture: "flow", emphasis: { select: "W1", follow: "<b> &view=ring\n" } },
  ],
  ["#story=a &select=b\nc\n", { place: "lesson", link: "#story=a &select=b\nc\n" }],
  ["#protocol=challenge/echo", { place: "protocol", link: "#protocol=challenge/echo" }],
])("%s is read and written back", (address, route) => {
  expect(routeOf(address)).toEqual(route);
  expect(addressOf(route)).toBe(address);
});

test("an unknown address has no route", () => {
  for (const address of [
    "#rafts",
    "#raft/",
    "#raft/pie",
    "#logs/diagram",
    "#/diagram",
    "#constructor",
    "#your-raft/lab-9",
  ])
    expect(routeOf(address), address).toBeNull();
});

/** The default run of the releases, which had all kinds of node. */
const RELEASED = { servers: 5, clients: 2, workers: 4 };
const saved = (config: object, ...acts: string[]) =>
  JSON.stringify({
    engine: "1.5.0",
    config: { ...RELEASED, ...config },
    acts: acts.map((name) => ({ act: { do: name } })),
  });

test.each<[PlaceId, string]>([
  ["raft", saved({}, "put", "crash")],
  ["raft", saved(PLACES.raft.config)],
  ["kv", saved(PLACES.kv.config)],
  ["shards", saved(PLACES.shards.config)],
  ["mapreduce", saved(PLACES.mapreduce.config)],
  ["mapreduce", saved({}, "put", "submit")],
  ["protocol", saved({ protocol: { nodes: 3 } })],
  ["labs", saved({ program: { name: "raft.wasm" } })],
  ["raft", "[]"],
  ["raft", "no JSON"],
])("a saved run opens in %s: %s", (place, savedRun) => {
  expect(placeFor(savedRun)).toBe(place);
});

test.each<[PlaceId, object]>([
  ["raft", { servers: 3, workers: 0 }],
  ["kv", { servers: 5, workers: 0 }],
  ["mapreduce", {}],
])("a run that was saved in %s opens there, although its settings %j suggest another place", (place, config) => {
  expect(placeFor(saved(config))).not.toBe(place);
  expect(placeFor(withPlace(saved(config), place))).toBe(place);
});

test("the number of servers tells the place only in a run of the releases that meant it so", () => {
  const savedBy = (engine: string, config: object) => JSON.stringify({ ...JSON.parse(saved(config)), engine });
  const places = (engine: string) => [3, 5].map((servers) => placeFor(savedBy(engine, { servers })));
  expect(["0.1.0", "1.5.0", "2.0.0", "10.0.0"].map(places).join(" ")).toBe("kv,raft kv,raft raft,raft raft,raft");
  expect(placeFor(savedBy("2.0.0", { service: "versions" }))).toBe("kv");

  // A figure saves the run again with the present engine, so it must learn the place on loading.
  expect([placeIn(saved({ servers: 3 })), placeIn(saved({ servers: 3 }, "submit"))]).toEqual(["kv", undefined]);
});

test("a recorded place does not count if it cannot show the run, or does not exist", () => {
  expect(placeFor(withPlace(saved({ program: { name: "raft.wasm" } }), "kv"))).toBe("labs");
  expect(placeFor(JSON.stringify({ ...JSON.parse(saved(PLACES.kv.config)), place: "learn" }))).toBe("kv");
});

test("a link of release 1.5 opens in the place and the view that it names", () => {
  const route = routeOf("#run=abc&place=kv&view=diagram");
  expect(route).toMatchObject({ link: "#run=abc", picture: "diagram" });
  expect(placeFor(saved(PLACES.raft.config), route?.origin)).toBe("kv");
});

test("a run that lacks the nodes of its place shows the system that it has", () => {
  const run = (config: Partial<Config>) => ({ ...RELEASED, ...config }) as Config;
  expect(systemOf(run({}), "kv", false)).toBe("kv");
  expect(systemOf(run({ clients: 0, workers: 0 }), "kv", false)).toBe("raft");
  expect(systemOf(run({ workers: 0 }), "mapreduce", false)).toBe("raft");
  expect(systemOf(run({ servers: 0, clients: 0 }), "raft", false)).toBe("mapreduce");
});
