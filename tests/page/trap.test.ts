import { expect } from "vitest";
import { JobRun } from "./support/job-run.js";
import { Lab, until } from "./support/lab.js";
import { PHONE_IN_PROOFS, test } from "./support/visit.js";

for (const size of PHONE_IN_PROOFS) {
  test(`after a trap in the engine a fresh one shows the same moment, and the page says so (${size})`, async ({
    arrive,
  }) => {
    const lab = await Lab.at(await arrive({ size, expectedError: /a test asked for it/ }));
    const { page } = lab;
    await lab.fast();
    await lab.show("Console");
    await lab.send("C1", "put x 1");
    await lab.replied("C1", "put x 1");
    const old = await lab.leader();
    await lab.doBreak("Crash the leader");
    await lab.leader((leader) => leader.name !== old.name);
    await lab.pause();
    const before = { now: await lab.now(), servers: await lab.servers(), logs: await lab.logs() };

    const engines = new Set(page.workers());
    expect(engines.size).toBe(1);
    await page.locator("sb-page").evaluate((one) => (one as unknown as { provokeTrap(): Promise<void> }).provokeTrap());
    const alert = page.getByRole("alert").filter({ hasText: /\w/ });
    await alert.waitFor();
    expect(await alert.innerText()).toMatch(/engine stopped.*It was restarted.*restored/s);
    await until(
      () => lab.now(),
      (now) => now === before.now,
      "the moment is back",
    );
    await lab.rests();
    expect({ now: await lab.now(), servers: await lab.servers(), logs: await lab.logs() }).toEqual(before);
    expect(page.workers()).toHaveLength(1);
    expect(page.workers().some((worker) => engines.has(worker))).toBe(false);

    // It is a cluster like any other: it goes on, and remembers.
    await alert.getByRole("button", { name: "Dismiss" }).click();
    await lab.play();
    await lab.show("Console");
    await lab.send("C2", "get x");
    expect(await lab.replied("C2", "get x")).toBe('"1"');
  });
}

test("after a trap a job is drawn again, and its keys can be followed", async ({ arrive }) => {
  const hash = await new JobRun().toTheEnd().link();
  const page = await arrive({ hash, expectedError: /a test asked for it/ });
  const output = page.getByRole("group", { name: "Output", exact: true });
  await output.getByRole("button", { name: "whale 4" }).waitFor();
  await page.locator("sb-page").evaluate((one) => (one as unknown as { provokeTrap(): Promise<void> }).provokeTrap());
  await page.getByRole("alert").getByRole("button", { name: "Dismiss" }).click();
  await output.getByRole("button", { name: "whale 4" }).click();
  await page
    .getByRole("group", { name: "Data flow" })
    .getByText(/^hash\(".whale."\) mod 2 = \d$/)
    .waitFor();
});

test("a refused call that an async function awaits is a notice, and no uncaught error", async ({ arrive }) => {
  const { page } = await Lab.at(await arrive({}));
  await page.locator("sb-page").evaluate((one) => {
    const { connection } = one as unknown as { connection: { branchAs(json: string, label: string): Promise<void> } };
    void (async () => await connection.branchAs("{}", "none"))();
  });
  await page.getByRole("alert").getByRole("button", { name: "Dismiss" }).click();
});
