import { expect } from "vitest";
import { TOUR } from "../../www/src/model/labs.js";
import { decoded } from "./support/code.js";
import { letTimePass } from "./support/held-clock.js";
import { inventory } from "./support/inventory.js";
import { Lab, until } from "./support/lab.js";
import { PHONE_IN_PROOFS, SIZES, test } from "./support/visit.js";

for (const size of PHONE_IN_PROOFS) {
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

for (const size of ["laptop", "phone"] as const)
  test(`the first screen offers the three systems over a living cluster, and Raft continues it (${size})`, async ({
    arrive,
  }) => {
    const page = await arrive({ size, hash: "" });
    const lab = await Lab.paused(page);
    await page.getByRole("heading", { name: "Break a distributed system, and see why it survives." }).waitFor();
    const systems = page.getByRole("list", { name: "Systems to run" }).getByRole("link");
    expect(await systems.evaluateAll((all) => all.map((one) => one.getAttribute("href")))).toEqual([
      "#raft",
      "#kv",
      "#mapreduce",
    ]);
    for (const part of [...(await systems.all()), lab.stage]) {
      const box = await part.boundingBox();
      expect(box && box.y + box.height).toBeLessThanOrEqual(SIZES[size].height);
    }
    const controls = (await inventory(page)).filter(({ markup }) =>
      /^<(button|input|select|textarea|summary|a) /.test(markup),
    );
    expect(controls.length).toBeLessThanOrEqual(22);
    const before = [await lab.now(), await lab.servers()];
    await systems.first().click();
    await lab.button("New run").waitFor();
    expect([await lab.now(), await lab.servers()]).toEqual(before);
  });

test("the leader is crashed by keyboard on the first screen, and the caption tells the election", async ({
  arrive,
}) => {
  const page = await arrive({ hash: "" });
  const lab = await Lab.paused(page);
  const old = await lab.leader();
  const crash = lab.button("Crash the leader");
  await crash.press("Enter");
  const caption = page.locator("sb-home-caption p");
  await caption.getByText("crashed").waitFor();
  // A wait would skip frames, and with them the brief candidacy.
  let message = "";
  while (!message.includes("leads term")) {
    await letTimePass(100);
    message += await caption.innerText();
  }
  expect(message).toContain("asks for votes");
  await lab.leader(({ term }) => term > old.term);
  expect(await crash.evaluate((button) => button.matches(":focus"))).toBe(true);
  expect(new URL(page.url()).hash).toBe("");
});

test("on a phone Learn has every card of the tour, and Back returns to the same card", async ({ arrive }) => {
  const page = await arrive({ hash: "", size: "phone" });
  const toLabs = () => page.goto(new URL("#learn/labs", page.url()).href);
  await toLabs();
  const labs = page.getByRole("region", { name: /^Lab \d/ });
  const cards = labs.getByRole("listitem").getByRole("link");
  const card = cards.filter({ hasText: "Split brain" });
  const atFirst = await card.boundingBox();
  expect(await cards.count()).toBe(TOUR.length);
  expect(await card.innerText()).toContain("2B · today 3B");

  await card.scrollIntoViewIfNeeded();
  const scrolled = await card.boundingBox();
  expect(scrolled).not.toEqual(atFirst);
  await card.click();
  await new Lab(page).stage.waitFor();
  await page.goBack();
  expect(await card.boundingBox()).toEqual(scrolled);

  // A link goes to its section, wherever the visitor was before.
  await page.goBack();
  await toLabs();
  expect(await card.boundingBox()).toEqual(atFirst);
  await page.goto(new URL("#learn/questions/raft/no-majority", page.url()).href);
  await page.locator("details[open] > summary:focus").waitFor();
});

test("a visitor who ignores the ways in and clicks a server plays", async ({ arrive }) => {
  const page = await arrive({ hash: "" });
  const lab = await Lab.at(page);
  await lab.server("S1").click();
  await page.getByRole("region", { name: "Inspector" }).waitFor();
  expect(new URL(page.url()).hash).toBe("#raft");
});

test("the key of the fault menu works on the first screen too", async ({ arrive }) => {
  const page = await arrive({ hash: "" });
  await Lab.at(page);
  await page.keyboard.press("f");
  await page.getByRole("menu").waitFor();
});

test("a new run has the chosen settings, and the next one begins as usual, or like it on demand", async ({
  arrive,
}) => {
  const lab = await Lab.at(await arrive());
  await lab.newRun({
    Servers: "3",
    "Election timeout, ms, longest": "450.5",
    "Pre-votes": "on",
    "Leader checks its quorum": "on",
    Reads: "under a lease",
    "maxraftstate, bytes": "",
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

  await lab.button("New run").click();
  const dialog = lab.page.getByRole("dialog", { name: "New run" });
  const servers = dialog.getByLabel("Servers", { exact: true });
  expect(await servers.inputValue()).toBe("5");
  await dialog.getByRole("button", { name: "Like the last run" }).click();
  await expect.poll(() => servers.inputValue()).toBe("3");
});
