import { expect } from "vitest";
import { decoded } from "./support/code.js";
import { inventory } from "./support/inventory.js";
import { Lab, until } from "./support/lab.js";
import { EVERY_SIZE, SIZES, test } from "./support/visit.js";

for (const size of EVERY_SIZE) {
  test(`a live cluster with a leader is there after loading (${size})`, async ({ arrive }) => {
    const page = await arrive({ size });
    const lab = await Lab.at(page);
    const servers = await lab.servers();
    expect(servers.map((server) => server.name)).toEqual(["S1", "S2", "S3", "S4", "S5"]);
    expect(servers.filter((server) => server.role === "leader")).toHaveLength(1);

    // Alive: time goes on without anybody touching anything.
    const then = await lab.now();
    await until(
      () => lab.now(),
      (now) => now > then,
      "time goes on",
    );
    await expect.poll(() => page.getByRole("heading", { level: 1 }).textContent()).toMatch(/S\d/);
  });
}

test("a first visitor reads what this is, and plays with a large ring and few controls", async ({ arrive }) => {
  const page = await arrive({ size: "laptop", first: true });
  const lab = await Lab.at(page);
  await page.getByRole("heading", { name: "Break a real Raft cluster, and see why it survives." }).waitFor();
  await page.getByRole("button", { name: /^Just play/ }).click();
  const controls = (await inventory(page)).filter(({ markup }) =>
    /^<(button|input|select|textarea|summary|a) /.test(markup),
  );
  expect(controls.length).toBeLessThanOrEqual(24);
  const circles = await lab.stage
    .locator("circle.track")
    .evaluateAll((drawn) => drawn.map((one) => one.getBoundingClientRect().toJSON() as DOMRect));
  const side = Math.min(
    Math.max(...circles.map(({ right }) => right)) - Math.min(...circles.map(({ left }) => left)),
    Math.max(...circles.map(({ bottom }) => bottom)) - Math.min(...circles.map(({ top }) => top)),
  );
  const { width, height } = SIZES.laptop;
  expect(side ** 2 / (width * height)).toBeGreaterThanOrEqual(0.25);
  // Who takes no part is not shown: a client comes with its first operation, and the workers come with a job.
  const card = (name: string) => lab.stage.getByRole("button", { name: new RegExp(`^${name}, `) });
  expect([await card("C1").count(), await card("W1").count()]).toEqual([0, 0]);
  await page.getByRole("button", { name: "Put a key" }).click();
  await page.getByRole("textbox", { name: "Operation" }).and(page.locator(":focus")).waitFor();
  await page.keyboard.type("put x 1");
  await page.keyboard.press("Enter");
  await card("C1").waitFor();
  await page.getByRole("button", { name: "All details" }).click();
  await card("W1").waitFor();
  await page.reload();
  await card("W1").waitFor();
});

test("a visitor who ignores the ways in and clicks a server plays", async ({ arrive }) => {
  const page = await arrive({ first: true });
  const lab = await Lab.at(page);
  await lab.server("S1").click();
  await page.getByRole("region", { name: "Inspector" }).waitFor();
  expect(await page.getByRole("button", { name: /^Just play/ }).count()).toBe(0);
  await page.reload();
  await lab.leader();
  expect(await page.getByRole("button", { name: /^Just play/ }).count()).toBe(0);
});

test("the key of the fault menu works on the welcome screen too", async ({ arrive }) => {
  const page = await arrive({ first: true });
  await (await Lab.at(page)).leader();
  await page.keyboard.press("f");
  await page.getByRole("menu", { name: "Break something" }).waitFor();
});

test("the cluster keeps its place when the page shows an achievement", async ({ arrive }) => {
  const page = await arrive({ size: "laptop", first: true });
  const lab = await Lab.at(page);
  await page.getByRole("button", { name: /^Just play/ }).click();
  await lab.fast();
  await lab.doBreak("Isolate the leader");
  const drawn = lab.server("S1").locator("circle.track");
  const before = await drawn.boundingBox();
  await page.getByRole("region", { name: "Achievement" }).waitFor();
  expect(await drawn.boundingBox()).toEqual(before);
});

test("what takes the stage gives the visitor's own run back, and so does a reload", async ({ arrive }) => {
  const page = await arrive({ first: true });
  const lab = await Lab.at(page);
  await lab.server("S1").click();
  await page.keyboard.press("c");
  const isDown = async () => (await lab.servers())[0]?.role === "crashed";
  await until(isDown, Boolean, "S1 is down");
  await lab.pause();
  const then = await lab.now();
  await page.keyboard.press("Escape");
  await page.getByRole("button", { name: "Learn" }).click();
  await page.getByRole("button", { name: /^Begin the course: / }).click();
  await lab.story.waitFor();
  expect(await isDown()).toBe(false);
  // A reload in a lesson keeps both.
  await page.reload();
  await lab.story.waitFor();
  await page.getByRole("button", { name: "Back to my run" }).click();
  await until(isDown, Boolean, "the own run is back");
  await lab.settled();
  expect(await lab.now()).toBe(then);
  expect(await page.getByRole("button", { name: "Back to my run" }).count()).toBe(0);
  await page.reload();
  await until(isDown, Boolean, "the reload brings it back");
  await lab.settled();
  expect(await lab.now()).toBe(then);
});

test("a new run has the settings that were chosen", async ({ arrive }) => {
  const lab = await Lab.at(await arrive());
  await lab.newRun({
    Servers: "3",
    "Election timeout, ms, longest": "450.5",
    "Pre-votes": "on",
    "Leader checks its quorum": "on",
    Reads: "under a lease",
    "Snapshot threshold, bytes": "",
  });
  await until(
    () => lab.servers(),
    (servers) => servers.length === 3,
    "the new run is shown",
  );
  const link = await lab.link();
  const { config } = JSON.parse(await decoded(link.slice(link.indexOf("#"))));
  expect(config).toMatchObject({
    servers: 3,
    electionTimeout: [300_000, 450_500],
    preVote: true,
    checkQuorum: true,
    reads: "lease",
    maxRaftState: null,
  });
});

test("a new run begins as the usual one, and like the last one on demand", async ({ arrive }) => {
  const page = await arrive();
  const lab = await Lab.at(page);
  await lab.newRun({ Servers: "3" });
  await until(
    () => lab.servers(),
    (servers) => servers.length === 3,
    "the new run is shown",
  );
  await page.keyboard.press("n");
  const dialog = page.getByRole("dialog", { name: "New run" });
  const servers = dialog.getByLabel("Servers", { exact: true });
  expect(await servers.inputValue()).toBe("5");
  await dialog.getByRole("button", { name: "Like the last run" }).click();
  await expect.poll(() => servers.inputValue()).toBe("3");
});
