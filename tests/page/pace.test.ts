import { expect } from "vitest";
import { Lab, until } from "./support/lab.js";
import { test } from "./support/visit.js";

const [SLOW, CALM, QUICK, REAL] = [1 / 50, 1 / 10, 1 / 5, 1];

/** The speed that Auto shows, as a part of real time. */
async function speedOf({ page }: Lab): Promise<number> {
  const [above = "", below = "1"] = (await page.locator("sb-time-bar .speed small").innerText()).split("/");
  return Number.parseFloat(above) / Number(below);
}

test("by itself a run follows a crash and an election slowly, and hurries in between", async ({ arrive }) => {
  const page = await arrive({ everyFrame: true });
  const lab = await Lab.at(page);
  const speed = () => speedOf(lab);
  const old = await lab.leader();
  await until(speed, (now) => now === CALM, "time passes calmly while nothing is expected");

  await lab.doBreak("Crash the leader");
  await until(speed, (now) => now <= SLOW, "the crash is followed");
  const crashed = await lab.now();
  await until(speed, (now) => now >= QUICK, "the wait for the next election is short");
  await until(speed, (now) => now <= SLOW, "the election is followed");
  await lab.stage
    .getByRole("button", { name: /^S\d, candidate/ })
    .first()
    .waitFor();
  expect((await lab.now()) - crashed).toBeGreaterThan(200_000);
  await lab.leader(({ term }) => term > old.term);
});

test("nobody waits for the input of a job: it is stored in real time", async ({ arrive }) => {
  const page = await arrive({ hash: "#mapreduce", everyFrame: true });
  const lab = new Lab(page);
  await page.getByRole("button", { name: "Run", exact: true }).click();
  await until(
    () => speedOf(lab),
    (now) => now === REAL,
    "virtual time passes like real time",
  );
  await lab.stage
    .getByRole("button", { name: /^W\d, worker, map/ })
    .first()
    .waitFor();
});
