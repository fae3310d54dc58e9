import type { Action, Node } from "@splitbrain/shared/internal/engine.js";
import { hasLoadIn } from "@splitbrain/shared/saved-run.js";
import { expect, test } from "vitest";
import {
  changed,
  DEFAULT_MIX,
  inBrief,
  loaded,
  mixOf,
  PAUSES,
  renewed,
  sliderPositionOf,
  startLoad,
  toggled,
} from "../src/model/load.js";

const client = (id: number, busy: boolean): Node =>
  ({
    id,
    kind: "client",
    loaded: busy,
    client: { load: busy ? { ...DEFAULT_MIX, keys: 9 } : null },
  }) as unknown as Node;

test("as few clients as possible begin or end", () => {
  const clients = [client(5, false), client(6, true), client(7, false)];
  const described = (wanted: number) =>
    loaded(clients, wanted, DEFAULT_MIX).map((act) => ("client" in act ? [act.do, act.client] : []));
  expect(described(0)).toEqual([["quiet", 6]]);
  expect(described(1)).toEqual([]);
  expect(described(2)).toEqual([["load", 5]]);
  expect(described(3)).toEqual([
    ["load", 5],
    ["load", 7],
  ]);
  expect(renewed(clients, DEFAULT_MIX)).toEqual([{ do: "load", client: 6, ...DEFAULT_MIX, readable: true }]);
  expect(toggled(client(6, true), DEFAULT_MIX)).toEqual({ do: "quiet", client: 6 });
  expect(mixOf(clients).keys).toBe(9);
  expect(mixOf([client(5, false)])).toEqual(DEFAULT_MIX);
});

test("no more than all writes are compare-and-sets or deletes", () => {
  expect(changed({ ...DEFAULT_MIX, cas: 700 }, { deletes: 500 })).toMatchObject({ cas: 500, deletes: 500 });
  expect(changed({ ...DEFAULT_MIX, deletes: 700 }, { cas: 500 })).toMatchObject({ cas: 500, deletes: 500 });
  expect(changed(DEFAULT_MIX, { writes: 0 })).toEqual({ ...DEFAULT_MIX, writes: 0 });
});

test("a pause has a notch, and a load is told in a line", () => {
  expect(PAUSES[sliderPositionOf(60_000)]).toBe(60_000);
  expect(PAUSES[sliderPositionOf(61_000)]).toBe(120_000);
  expect(sliderPositionOf(9e9)).toBe(PAUSES.length - 1);
  expect(inBrief(0, DEFAULT_MIX)).toBe("no client is under load");
  expect(inBrief(2, DEFAULT_MIX)).toBe("2 clients, a pause of 60 ms, 5 keys, 60% writes");
});

test("a saved run has a load if any of its actions starts one", () => {
  const saved = (act: Action): string => JSON.stringify({ acts: [{ act }] });
  expect(hasLoadIn(saved(startLoad(client(5, false), DEFAULT_MIX)))).toBe(true);
  expect(hasLoadIn(saved({ do: "load", client: 5, ...DEFAULT_MIX }))).toBe(true);
  expect(hasLoadIn(saved({ do: "concurrent", client: 5, requests: 2, writes: 0 }))).toBe(true);
  expect(hasLoadIn(saved({ do: "get", client: 5, key: "load" }))).toBe(false);
  expect(hasLoadIn(null)).toBe(false);
});
