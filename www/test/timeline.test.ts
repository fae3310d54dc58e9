import { afterEach, expect, test, vi } from "vitest";
import { drawTimeline } from "../src/features/timeline/draw.js";

afterEach(() => vi.unstubAllGlobals());

/** The heights at which the names of the servers are written on a timeline. */
function namesAt(servers: number, height: number, track = 0): number[] {
  const at: number[] = [];
  const names = Array.from({ length: servers }, (_, i) => `S${i + 1}`);
  const fillText = (text: string, _x: number, y: number) => void (names.includes(text) && at.push(y));
  // A context that knows no other call than that does nothing.
  const ink = new Proxy({ fillText } as Record<string, unknown>, {
    get: (known, name: string) => known[name] ?? (() => ({ width: 0 })),
    set: () => true,
  });
  vi.stubGlobal("window", { devicePixelRatio: 1 });
  const canvas = { getContext: () => ink, style: {} } as unknown as HTMLCanvasElement;
  const scale = { left: 40, right: 600, end: 1_000, edge: 636 };
  drawTimeline(canvas, {
    width: 640,
    height,
    scale,
    servers: names,
    marks: [],
    track: { height: track, times: [] },
    branches: [],
    now: 0,
    known: 0,
    hidden: null,
    feats: true,
    theme: "light",
  });
  return at;
}

test("the names of servers never overlap, however many there are and however low the timeline is", () => {
  for (const servers of [1, 3, 5, 7, 9])
    for (const height of [60, 80, 100, 150]) {
      const at = namesAt(servers, height);
      expect(at.length, `${servers} servers`).toBeGreaterThan(0);
      // A capital and a digit of this size need nine pixels.
      for (let i = 1; i < at.length; i++) expect((at[i] ?? 0) - (at[i - 1] ?? 0)).toBeGreaterThanOrEqual(8.9);
    }
});

test("each of five servers has its name beside its lane on a small screen, also when there are faults", () => {
  expect(namesAt(5, 95, 16)).toHaveLength(5);
});
