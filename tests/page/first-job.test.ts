// The engine that shows the cluster also runs jobs, so the first job of a long run starts at once: no other engine is
// fetched, and nothing of the run is replayed.

import { expect } from "vitest";
import { decoded } from "./support/code.js";
import { JobPanel } from "./support/job.js";
import { Lab, until } from "./support/lab.js";
import { test } from "./support/visit.js";

test("the first job after long play starts at once, in the engine that has run the cluster all along", async ({
  arrive,
}) => {
  const lab = await Lab.at(await arrive());
  const { page } = lab;
  await lab.newRun({ "MapReduce workers": "4" });
  await lab.show("Job");
  await lab.fast();
  await until(
    () => lab.now(),
    (now) => now > 30_000_000,
    "half a minute of virtual time has passed",
  );
  await lab.pause();
  const jobs = new JobPanel(page);
  await jobs.text("one two two");
  const run = async () => JSON.parse(await decoded(new URL(await lab.link()).hash));
  const before = await run();
  const engines = page.workers();
  const fetched: string[] = [];
  page.on("request", (request) => fetched.push(request.url()));

  await jobs.run.click();
  await jobs.equal.waitFor();
  await lab.pause();
  const after = await run();
  // The job is one more act, at this very moment.
  expect(after.acts.slice(0, -1)).toEqual(before.acts);
  expect(after.acts.at(-1)).toMatchObject({ at: before.saved.at, after: before.saved.step, act: { do: "submit" } });
  expect(page.workers()).toEqual(engines);
  expect(fetched.filter((url) => /wasm/.test(url))).toEqual([]);
});
