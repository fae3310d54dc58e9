import { expect } from "vitest";
import { JobPanel } from "./support/job.js";
import { Lab, until } from "./support/lab.js";
import { test } from "./support/visit.js";

const [SLOW, IDLE, QUICK, REAL] = [1 / 50, 1 / 10, 1 / 5, 1];

/**
 * Notes in each frame the speed that Auto shows, as a part of real time, the moment, and the labels of the nodes. The
 * page does that itself, because a phase can be over between two looks from outside. Returns a function that reads the
 * notes.
 */
async function watch(lab: Lab) {
  const parts = [lab.page.locator("sb-time-bar .speed"), lab.page.getByRole("slider", { name: "Time" })];
  const notes = await lab.page.evaluateHandle(
    ([speed, time, stage]) => {
      const notes: { speed: number; now: number; nodes: string }[] = [];
      const note = () => {
        const [above = "", below = "1"] = (speed?.querySelector("small")?.textContent ?? "").split("/");
        notes.push({
          speed: Number.parseFloat(above) / Number(below),
          now: Number((time as HTMLInputElement).value),
          nodes: stage?.textContent ?? "",
        });
        requestAnimationFrame(note);
      };
      note();
      return notes;
    },
    await Promise.all([...parts, lab.stage].map((part) => part.elementHandle())),
  );
  return () => notes.jsonValue();
}

test("by itself a run follows a crash and an election slowly, and hurries in between", async ({ arrive }) => {
  const lab = await Lab.at(await arrive({ realTime: true }));
  const old = await lab.leader();
  const frames = await watch(lab);
  await until(frames, (all) => all.at(-1)?.speed === IDLE, "time passes calmly while nothing is expected");
  await lab.doBreak("Crash the leader");
  await lab.leader(({ term }) => term > old.term);

  const afterCrash = (await frames()).filter(({ nodes }) => nodes.includes("crashed"));
  const crash = afterCrash.findIndex(({ speed }) => speed <= SLOW);
  const wait = afterCrash.findIndex(({ speed }) => speed >= QUICK);
  const election = afterCrash.findIndex(({ speed, nodes }) => speed <= SLOW && nodes.includes("candidate"));
  expect(crash, "the crash is followed").toBeGreaterThanOrEqual(0);
  expect(wait, "the wait for the next election is short").toBeGreaterThan(crash);
  expect(election, "the election is followed").toBeGreaterThan(wait);
  expect((afterCrash[election]?.now ?? 0) - (afterCrash[crash]?.now ?? 0)).toBeGreaterThan(200_000);
});

test("nobody waits for the input of a job: it is stored in real time", async ({ arrive }) => {
  const page = await arrive({ hash: "#mapreduce", realTime: true });
  const lab = new Lab(page);
  const frames = await watch(lab);
  await page.getByRole("button", { name: "Run", exact: true }).click();
  await new JobPanel(page).reach("map", 1);
  expect((await frames()).map(({ speed }) => speed)).toContain(REAL);
});
