import type { Locator } from "playwright-core";
import { expect, inject } from "vitest";
import { Lab, until } from "./support/lab.js";
import { PHONE_IN_PROOFS, test } from "./support/visit.js";

// tests/engine runs all of them natively. Only the proofs wait for all of them here.
test("one click starts the course's tests in the page, and they pass", async ({ arrive }) => {
  const lab = await Lab.paused(await arrive({ hash: "#your-raft" }));
  const { page } = lab;
  await page.getByRole("table", { name: "Tests of 3A" }).waitFor();
  await page.getByRole("button", { name: "See our Raft take the course's tests" }).click();
  await page.getByRole("img", { name: "passed" }).first().waitFor();
  if (!inject("proofs")) return;

  await page.getByText(/of 100 passed/).waitFor({ timeout: 200_000 });
  for (const suite of ["1", "2", "3A", "3B", "3C", "3D", "4A", "4B", "4C", "5A", "5B", "5C"]) {
    const table = page.getByRole("table", { name: `Tests of ${suite}` });
    const tests = (await table.getByRole("row").count()) - 1;
    expect(await table.getByRole("img", { name: "passed" }).count()).toBe(tests);
  }
  await page.getByText("100 of 100 passed").waitFor();
});

/** Whether the middle of an element is on the screen, with nothing above it. */
const isInSight = (element: Locator) =>
  element.evaluate((one) => {
    const { x, y, width, height } = one.getBoundingClientRect();
    return one.contains((one.getRootNode() as ShadowRoot).elementFromPoint(x + width / 2, y + height / 2));
  });

test("a click before the list has been downloaded still shows the tests, and runs them", async ({ arrive }) => {
  const page = await arrive({ hash: "#learn", realTime: true });
  let release = () => {};
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  await page.context().route(/labs_bg.*\.wasm/, (route) => released.then(() => route.continue()));
  await page.getByRole("link", { name: "test your own solution" }).click();
  await page.getByRole("button", { name: "See our Raft take the course's tests" }).click();
  await page.getByText("Loading the tests…").waitFor();

  release();
  const first = page.getByRole("img", { name: "passed" }).first();
  await first.waitFor();
  expect(await isInSight(first)).toBe(true);
});

for (const size of ["desk", "phone"] as const) {
  test(`Learn leads to the tests of a lab, which are in sight, pass and open (${size})`, async ({ arrive }) => {
    const page = await arrive({ hash: "#learn", size });
    const links = page.getByRole("link", { name: /^Run the course's tests of lab/ });
    await links.first().waitFor();
    expect(await links.count()).toBe(3);
    await page.getByRole("link", { name: "Run the course's tests of lab 2" }).click();
    const verdict = page.getByText("28 of 28 passed");
    await verdict.waitFor();
    // The lab has the number that it has in Learn, whatever the visitor's year.
    const first = page.getByRole("table", { name: "Tests of 2A" }).getByRole("img", { name: "passed" }).first();
    expect([await isInSight(verdict), await isInSight(first)]).toEqual([true, true]);

    await page.getByRole("button", { name: "All labs" }).click();
    await page.getByText("60 tests of 2023").waitFor();
    await page.getByRole("button", { name: "Open initial election" }).click();
    await page.getByRole("button", { name: /^S\d, leader/ }).waitFor();
  });
}

for (const size of PHONE_IN_PROOFS) {
  test(`a test shows the handout's figures beside its own, and opens as a run, after which a new run has clients (${size})`, async ({
    arrive,
  }) => {
    const lab = await Lab.paused(await arrive({ hash: "#your-raft", size }));
    const { page } = lab;
    const table = (suite: string) => page.getByRole("table", { name: `Tests of ${suite}` });
    await page.getByRole("button", { name: "Run 3A" }).click();
    await until(
      () => table("3A").getByRole("img", { name: "passed" }).count(),
      (n) => n === 3,
      "3A has run",
    );
    await page.getByRole("button", { name: "Run basic agreement" }).click();

    // Seconds, RPCs, bytes and commits, each with the handout's under it.
    const row = table("3A").getByRole("row", { name: /initial election/ });
    const [, seconds, rpcs, bytes, commits] = await row.getByRole("cell").allTextContents();
    expect(seconds).toMatch(/^\d\.\d3\.5$/);
    expect(rpcs).toMatch(/^\d+58$/);
    expect(bytes).toMatch(/KB17 KB$/);
    expect(commits).toBe("00");

    await table("3B").getByRole("button", { name: "Open basic agreement" }).click();
    const leader = await lab.leader((one) => one.log > 0);
    expect(await lab.servers()).toHaveLength(3);
    expect(leader.committed).toBeGreaterThan(0);
    // It is the run itself: it goes on, and back to its beginning.
    await page.getByRole("slider", { name: "Time" }).press("Home");
    await page.getByRole("slider", { name: "Time" }).fill("0");
    await until(
      () => lab.now(),
      (now) => now === 0,
      "the beginning is shown",
    );
    expect((await lab.servers()).every((one) => one.role === "follower")).toBe(true);

    await lab.newRun({});
    await lab.leader();
    await lab.show("Console");
    await lab.send("C1", "put x 1");
    expect(await lab.replied("C1", "put x 1")).toBe("ok");
  });
}

test("a student finds the lab of the week with two clicks, and the year is remembered", async ({ arrive }) => {
  const lab = await Lab.paused(await arrive({ hash: "#your-raft" }));
  const { page } = lab;
  await page.getByRole("button", { name: "Lab 4B, Key/value service" }).click();
  await until(
    () => page.getByRole("table", { name: "Tests of 4B" }).evaluate((table) => table.getBoundingClientRect().top),
    (top) => top < 400,
    "its tests are in view",
  );
  const year = page.getByLabel("Year of the course");
  await year.selectOption("2020");
  await page.getByRole("table", { name: "Tests of 2A" }).waitFor();
  expect(await page.getByRole("table", { name: /^Tests of (4B|2D)/ }).count()).toBe(0);
  await page.reload();
  await page.getByRole("table", { name: "Tests of 2A" }).waitFor();
  expect(await year.inputValue()).toBe("2020");
});

test("a run of tests keeps its seed during a visit to another place, is cancelled half-way, and others run after it", async ({
  arrive,
}) => {
  const lab = await Lab.paused(await arrive({ hash: "#your-raft" }));
  const { page } = lab;
  const tables = page.getByRole("table", { name: /^Tests of/ });
  await tables.first().waitFor();
  const cancel = page.getByRole("group", { name: "Running the tests" }).getByRole("button", { name: "Cancel" });
  const seed = page.getByRole("spinbutton", { name: "Seed of the tests" });
  await seed.fill("7");
  await page.getByRole("button", { name: "Run all" }).click();
  await cancel.waitFor();
  expect(await seed.isDisabled()).toBe(true);

  await lab.go("Histories");
  await page.goBack();
  expect(await seed.inputValue()).toBe("7");
  await cancel.click();
  await until(
    () => cancel.count(),
    (n) => n === 0,
    "it stops",
  );
  expect(await tables.getByRole("img", { name: "passed" }).count()).toBeLessThan(100);
  expect(await page.locator(".good[role=status]").count()).toBe(0);

  await seed.fill("-5");
  await page.getByRole("button", { name: "Run all" }).click();
  await page.getByRole("alert").getByText("The tests need a seed").waitFor();
  expect([await cancel.count(), await tables.getByRole("img").count()]).toEqual([0, 0]);

  await seed.fill("8");
  await page.getByRole("button", { name: "Run 3A" }).click();
  await until(
    () => page.getByRole("table", { name: "Tests of 3A" }).getByRole("img", { name: "passed" }).count(),
    (n) => n === 3,
    "3A runs afterwards",
  );
  await page.getByText("3 of 100 passed, 97 not run").waitFor();
});

test("a rule that is off is noticed by the course's tests, and the failed run is branded", async ({ arrive }) => {
  const lab = await Lab.at(await arrive({ hash: "#your-raft" }));
  const { page } = lab;
  await lab.show("Rules");
  await page.getByRole("searchbox", { name: "Search the rules" }).fill("majority");
  await page.getByRole("switch", { name: "Majority to win" }).press("Space");
  await page.getByText(/Not the real protocol: “Majority to win” is off/).waitFor();
  expect(await page.locator("sb-headline .links + .hint").count()).toBe(1);
  expect(await page.getByRole("checkbox", { name: /without the rule “majority to win”/ }).isChecked()).toBe(true);
  await page.getByRole("button", { name: "Run 3A" }).click();
  const failed = page
    .getByRole("table", { name: "Tests of 3A" })
    .getByRole("row")
    .filter({
      has: page.getByRole("img", { name: "failed" }),
    });
  await failed.first().waitFor();
  await failed.first().getByRole("button", { name: /^Open/ }).click();
  await until(
    () => page.getByRole("button", { name: /propert(y|ies) violated/ }).count(),
    (n) => n > 0,
    "the run shows where it broke",
  );
  await page.getByText(/Not the real protocol: “Majority to win” is off/).waitFor();
  // Beside the red rows stands why, and how to see Raft itself.
  await page.getByText("These ran without the rule “majority to win”").waitFor();
  await page.getByRole("button", { name: "Run them with all rules on" }).click();
  await until(
    () => page.getByRole("table", { name: "Tests of 3A" }).getByRole("img", { name: "passed" }).count(),
    (n) => n === 3,
    "they pass with all rules on",
  );
});
