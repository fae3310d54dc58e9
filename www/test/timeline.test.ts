import type { Mark, Node } from "@splitbrain/shared/internal/engine.js";
import { afterEach, expect, test, vi } from "vitest";
import { drawTimeline } from "../src/features/analysis/timeline/draw.js";
import { rowsOf } from "../src/features/analysis/timeline/picture.js";
import { linear } from "../src/features/analysis/timeline/scale.js";
import { MarkIndex } from "../src/model/mark-index.js";

afterEach(() => vi.unstubAllGlobals());

/**
 * Draws the lanes of servers. Returns the heights at which their names are written, and the number of calls to the
 * canvas.
 */
function draw(servers: number, height: number, faultRows = 0, marks: readonly Mark[] = []) {
  const drawn = { names: [] as number[], calls: 0 };
  const nodes = Array.from({ length: servers }, (_, id) => ({ id, name: `S${id + 1}` }) as Node);
  const fillText = (text: string, _x: number, y: number) => void (/^S\d$/.test(text) && drawn.names.push(y));
  // A context that knows no other call than that only counts.
  const ctx = new Proxy({ fillText } as Record<string, unknown>, {
    get: (known, name: string) => known[name] ?? (() => ({ width: 0, call: drawn.calls++ })),
    set: () => true,
  });
  vi.stubGlobal("window", { devicePixelRatio: 1 });
  const canvas = { getContext: () => ctx, style: {} } as unknown as HTMLCanvasElement;
  const known = marks.at(-1)?.at ?? 0;
  const scale = linear(64, 600, Math.max(1_000, known));
  drawTimeline(canvas, {
    ...{ kind: "servers", nodes, bars: [], scale, whole: scale, until: known, known, now: known },
    ...{ faults: [], followed: undefined, branches: [], hidden: null, hasAchievements: true, theme: "light" },
    width: 640,
    rows: rowsOf(height, { kind: "servers", nodes }, faultRows, false),
    marks: MarkIndex.of(marks),
  });
  return drawn;
}

/** Marks in which five servers take turns to lead and to commit. */
const busy = (length: number) =>
  Array.from({ length }, (_, i) => {
    const change = i % 2 ? { kind: "commit", role: null, term: null } : { kind: "leader", role: "leader", term: i };
    return { at: i * 1_000, step: i, node: i % 5, label: "", ...change } as Mark;
  });

test("the names of servers never overlap, however many there are and however low the timeline is", () => {
  for (const servers of [1, 3, 5, 7, 9])
    for (const height of [60, 80, 100, 150]) {
      const at = draw(servers, height).names;
      expect(at.length, `${servers} servers`).toBeGreaterThan(0);
      // A capital and a digit of this size need nine pixels.
      for (let i = 1; i < at.length; i++) expect((at[i] ?? 0) - (at[i - 1] ?? 0)).toBeGreaterThanOrEqual(8.9);
    }
});

test("each of five servers has its name beside its lane on a small screen, also when there are faults", () => {
  expect(draw(5, 95, 1).names).toHaveLength(5);
  expect(draw(5, 106, 2).names).toHaveLength(5);
});

test("a run that is ten times as long takes no more drawing", () => {
  expect(draw(5, 106, 0, busy(200_000)).calls).toBeLessThan(1.2 * draw(5, 106, 0, busy(20_000)).calls);
});

test("the index of marks grows with its branch, and starts again if the marks differ", () => {
  const marks = busy(10);
  const index = MarkIndex.of(marks.slice(0, 4));
  expect(MarkIndex.of(marks)).toBe(index);
  expect(index.ofKind("commit")).toHaveLength(5);
  expect(index.nearest(["commit", "leader"], 4, -1)?.step).toBe(3);
  expect(index.nearest(["leader"], 4, 1)?.step).toBe(6);
  const other = MarkIndex.of([...marks.slice(0, 2), ...busy(3).slice(2)]);
  expect(other.ofKind("commit")).toHaveLength(1);
});
