// What all experiments share: values, statistics, the CSV file, and the work in workers, which are replaced by
// stand-ins.

import { expect, test, vi } from "vitest";
import type { Connection } from "../src/engine/connection.js";
import { axisFor } from "../src/features/analysis/experiment/axis.js";
import type { Design } from "../src/features/analysis/experiment/experiment.js";
import {
  batchesOf,
  csvOf,
  firstPlan,
  type Plan,
  pointsOf,
  statisticsOf,
} from "../src/features/analysis/experiment/points.js";
import { PUTS } from "../src/features/analysis/experiment/presets/service.js";
import { conclusionOf } from "../src/features/analysis/experiment/results.js";
import { CLIENTS, SERVERS, valuesIn } from "../src/features/analysis/experiment/settings.js";
import { type Places, Sweep } from "../src/features/analysis/experiment/sweep.js";
import type { Measurement, ServiceSetup } from "../src/model/measurements/setup.js";
import { stubStorage } from "./storage.js";

vi.stubGlobal("navigator", { hardwareConcurrency: 2 });

let onMeasurement = () => {};

vi.mock("../src/engine/extras.js", () => ({
  ExtrasWorker: class {
    #hasEnded = false;
    engine = {
      end: () => {
        this.#hasEnded = true;
      },
    };
    extras = {
      version: async () => "1.0.0",
      recordRun: async ({ clients }: ServiceSetup, seed: number) => `${clients} clients, seed ${seed}`,
      measureSeeds: async (_: ServiceSetup, seeds: number[]) => {
        await new Promise((resolve) => setTimeout(resolve));
        onMeasurement();
        if (this.#hasEnded) throw new Error("The worker has ended.");
        return seeds.map((seed) => measurement(seed, 1));
      },
    };
  },
}));

const measurement = (seed: number, figure?: number): Measurement =>
  figure === undefined ? { seed, failure: "=no, never" } : { seed, figures: { median: figure, throughput: figure } };

const design: Design<ServiceSetup> = {
  base: { ...PUTS, config: { servers: 3 } },
  settings: [CLIENTS, SERVERS],
  metrics: ["throughput"],
  seeds: () => 3,
};

test("typed values are sorted, and a wrong one is named with what is allowed", () => {
  const numbers = { min: 1, max: 1000 };
  expect(valuesIn("100, 9 9;20", numbers)).toEqual(["9", "20", "100"]);
  expect(valuesIn("300 - 150, 12–24", { ...numbers, areRanges: true })).toEqual(["12–24", "150–300"]);
  for (const text of ["0", "1001", "1,000", "2.5", "-3", "1-2", "x"])
    expect(() => valuesIn(text, numbers), text).toThrow("Enter whole numbers from 1 to 1000.");
  for (const text of ["", "1 2 3 4 5 6 7 8 9"]) expect(() => valuesIn(text, numbers)).toThrow("1 to 8 values");
});

test("a failed run is the worst for any metric, and leaves the mean unknown", () => {
  const measurements = [measurement(1, 30), measurement(2, 10), measurement(3, 80)];
  expect(statisticsOf({ measurements }, "median")).toMatchObject({ median: { seed: 1 }, mean: 40 });
  measurements.push(measurement(4), measurement(5));
  expect(statisticsOf({ measurements }, "median")).toMatchObject({ median: { seed: 3 }, mean: undefined });
  expect(statisticsOf({ measurements }, "throughput").ranked.map(({ seed }) => seed)).toEqual([3, 1, 2, 4, 5]);
});

test("a failure has no number in the CSV file or in the conclusion", () => {
  const plan = { ...firstPlan(design), values: ["1", "10"], changed: new Map([[SERVERS, "5"]]) };
  const points = pointsOf(plan).map((point, i) => ({
    ...point,
    measurements: [i === 0 ? measurement(1, 2.5) : measurement(1)],
  }));
  expect(points[1]?.setup).toMatchObject({ clients: 10, config: { servers: 5 } });
  expect(csvOf(plan, points)).toBe(
    `Clients,Servers,Seed,"Throughput, operations/s",Failure\r\n1,5,1,2.5,\r\n10,5,1,,"'=no, never"\r\n`,
  );
  expect(conclusionOf({ plan, points, metric: "throughput" })).toBe(
    "Throughput is 2.5/s with 1 client. Most runs fail with 10 clients.",
  );
});

test("the axis begins at zero, unless that would hide the small figures", () => {
  expect(axisFor([80, 100]).ticks).toEqual([0, 20, 40, 60, 80, 100]);
  const wide = axisFor([500, 44_000]);
  expect([wide.ticks, wide.share(100), wide.share(100_000)]).toEqual([[100, 1_000, 10_000, 100_000], 0, 1]);
  expect(axisFor([0, 44_000]).isLogarithmic).toBe(false);
});

test("every point gets its first seed before any gets its second", () => {
  expect(
    batchesOf(pointsOf(firstPlan(design)))
      .flatMap(({ seeds }) => seeds)
      .join(""),
  ).toBe("111122223333");
});

test("Cancel and the visit of a run keep the results, and another run of the user's replaces them", async () => {
  const view = { opened: 1, frame: { rulesOff: [] } };
  const openFound = vi.fn(async () => view.opened++);
  const connection = { view, openFound } as unknown as Connection;
  const sweep = new Sweep(
    "own",
    { title: "", about: "", place: "kv", design: async () => design },
    { runOf: async () => connection, visit: async () => ({ connection }) },
  );
  onMeasurement = () => sweep.done === 5 && sweep.cancel();
  await sweep.resume();
  expect([sweep.tally, sweep.problem]).toEqual(["5 of 12 runs", null]);

  onMeasurement = () => {};
  const { points } = sweep;
  await sweep.open(points[1] ?? expect.unreachable(), 2);
  expect(openFound).toHaveBeenCalledWith("10 clients, seed 2", "run");
  await sweep.resume();
  expect(sweep.points).toBe(points);
  expect(
    points.map(({ measurements }) =>
      measurements
        .map(({ seed }) => seed)
        .sort()
        .join(""),
    ),
  ).toEqual(Array(4).fill("123"));

  view.opened++;
  await sweep.resume();
  expect(sweep.points).not.toBe(points);
});

/** Returns the experiment as a page that was just loaded has it, and the number of batches that it has measured. */
async function loaded(shown: Design<ServiceSetup>): Promise<{ sweep: Sweep; batches: number }> {
  const sweep = new Sweep("own", { title: "", about: "", design: async () => shown }, {} as Places);
  let batches = 0;
  onMeasurement = () => batches++;
  await sweep.resume();
  return { sweep, batches };
}

test.each<[string, Partial<Plan>]>([
  ["typed values", { values: ["7", "70"] }],
  ["other settings", { varied: SERVERS, values: SERVERS.values, changed: new Map([[CLIENTS, "10"]]) }],
])("a reload keeps %s and their results, and measures nothing again", async (_, choice) => {
  stubStorage("sessionStorage");
  const { sweep: before } = await loaded(design);
  await before.run({ ...firstPlan(design), ...choice });
  before.guess = 1;
  before.save();

  const { sweep: after, batches } = await loaded(design);
  expect([after.plan, after.points, after.guess, batches]).toEqual([before.plan, before.points, 1, 0]);
  // A question is judged only for a setting's own list.
  expect(after.plan?.values === SERVERS.values).toBe(choice.varied === SERVERS);
});

test("after a reload with another base, the typed values are measured again", async () => {
  stubStorage("sessionStorage");
  const { sweep: before } = await loaded(design);
  await before.run({ ...firstPlan(design), values: ["7"] });
  before.save();

  const { sweep: after, batches } = await loaded({ ...design, base: { ...design.base, config: { servers: 5 } } });
  expect([after.plan?.values, batches]).toEqual([["7"], 3]);
});
