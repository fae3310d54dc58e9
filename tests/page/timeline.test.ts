import { expect } from "vitest";
import { Lab, until } from "./support/lab.js";
import { DESKTOP_IN_PROOFS, PHONE_IN_PROOFS, test } from "./support/visit.js";

const STEPS = 15;

/** Steps forward `n` times, reading each step as the panel tells it. */
async function walk(lab: Lab, n: number): Promise<string[]> {
  const announced: string[] = [];
  let at = await lab.step();
  for (let i = 0; i < n; i++) {
    await lab.page.keyboard.press("ArrowRight");
    const before = at;
    at = await until(
      () => lab.step(),
      (step) => step > before,
      "a step is made",
    );
    announced.push((await lab.page.locator("[aria-current=step]").first().innerText()).replace(/\s+/g, " "));
  }
  return announced;
}

/** All steps are listed, routine ones too, so that the current one is always marked. */
async function listAllSteps(lab: Lab) {
  await lab.show("Steps");
  await lab.page.getByRole("group", { name: "Kinds of step" }).getByRole("button", { name: "Routine" }).click();
}

for (const size of PHONE_IN_PROOFS) {
  test(`back at the crash, stepping forward gives the same steps again (${size})`, async ({ arrive }) => {
    const lab = await Lab.at(await arrive({ size }));
    await lab.pause();
    await listAllSteps(lab);
    await lab.doBreak("Crash the leader");
    await until(async () => (await lab.servers()).some((one) => one.role === "crashed"), Boolean, "the leader is down");
    await lab.page.locator("sb-page").focus();
    const first = await walk(lab, STEPS);
    const servers = await lab.servers();

    const end = await lab.back("Previous fault");
    // The seek ends at the moment of the crash: the walk begins with the step after it.
    await lab.page.locator("sb-page").focus();
    const again = await walk(lab, STEPS);
    expect(again).toEqual(first);
    expect(await lab.now()).toBe(end);
    expect(await lab.servers()).toEqual(servers);
  });
}

for (const size of PHONE_IN_PROOFS) {
  test(`dragging the timeline back shows an earlier moment, and forth the later one again (${size})`, async ({
    arrive,
  }) => {
    const lab = await Lab.at(await arrive({ size }));
    await lab.fast();
    await until(
      () => lab.now(),
      (now) => now > 1_500_000,
      "a second and a half have passed",
    );
    await lab.pause();
    const end = await lab.now();
    const servers = await lab.servers();
    const time = lab.page.getByRole("slider", { name: "Time" });
    await time.scrollIntoViewIfNeeded();
    const box = await time.boundingBox();
    if (!box) throw new Error("the timeline is not drawn");
    const y = box.y + box.height / 2;
    const max = Number(await time.getAttribute("max"));
    const x = box.x + (box.width * end) / max;
    await lab.page.mouse.move(x, y);
    await lab.page.mouse.down();
    await lab.page.mouse.move(box.x + box.width * 0.2, y, { steps: 5 });
    await until(
      () => lab.now(),
      (now) => now < end / 2,
      "the moment shown is earlier",
    );
    await lab.page.mouse.move(box.x + box.width, y, { steps: 5 });
    await lab.page.mouse.up();
    await until(
      () => lab.now(),
      (now) => now === end,
      "the last moment is back",
    );
    await until(
      async () => JSON.stringify(await lab.servers()),
      (now) => now === JSON.stringify(servers),
      "so are its servers",
    );
  });
}

test("the chart of the clients tells how long they wait, up to the moment shown", async ({ arrive }) => {
  const lab = new Lab(await arrive({ hash: "#kv" }));
  const { page } = lab;
  const timeline = page.getByRole("region", { name: "Timeline" });
  await timeline.getByRole("button", { name: "clients" }).click();
  const chart = timeline.getByRole("img", { name: /^Latency and throughput over time/ });
  await until(
    () => chart.getAttribute("aria-label"),
    (label) => /No answer yet/.test(label ?? ""),
    "the chart says that it is empty",
  );
  await lab.fast();
  await lab.send("C1", "put x 1");
  await lab.replied("C1", "put x 1");
  await lab.pause();
  await until(
    () => chart.getAttribute("aria-label"),
    (label) => /1 answer: .*median (\d+ ms), 99th percentile \1/.test(label ?? ""),
    "the answer is counted",
  );
  await lab.back("Previous commit");
  await until(
    () => chart.getAttribute("aria-label"),
    (label) => /No answer yet/.test(label ?? ""),
    "before the answer there is none",
  );
});

test("the timeline of a story shows no fault before it has happened there", async ({ arrive }) => {
  // At its first stop S1 is about to crash. In a lesson, only a comparison or a task has the timeline.
  const page = await arrive({ hash: "#story=raft/figure-8-d&view=compare" });
  const lab = new Lab(page);
  await lab.story.getByText("This is Figure 8 of the Raft paper.").waitFor();
  await lab.rests();
  const faults = page.getByRole("group", { name: "Faults" }).getByRole("button");
  const now = ((await lab.now()) / 1e6).toFixed(3);
  const names = await until(
    () => faults.evaluateAll((all) => all.map((one) => one.getAttribute("aria-label") ?? "")),
    (all) => all.length > 0,
    "the faults so far are shown",
  );
  expect(names.filter((name) => name.endsWith(`since ${now} s`))).toEqual([]);
});

test("the clients' lanes show each operation, and a click or a key follows it", async ({ arrive }) => {
  const lab = new Lab(await arrive({ hash: "#kv" }));
  const { page } = lab;
  await lab.fast();
  const operations = page.getByRole("listbox", { name: "Operations of the clients" });
  const followed = (name: RegExp) => operations.getByRole("option", { name, selected: true });
  await lab.send("C1", "put x a");
  const put = followed(/^C1: put x a, from .* to .*, takes effect at /);
  await put.waitFor();
  await lab.send("C2", "get x");
  const get = followed(/^C2: get x → "a", from /);
  await get.waitFor();
  await lab.pause();
  await lab.button(/^Linearizable: the dots show one valid order/).waitFor();

  const box = await get.boundingBox();
  if (!box) throw new Error("the get is not drawn");
  expect(box.width, "after much idle time a bar still has room for its text").toBeGreaterThan(45);
  const now = await lab.now();
  await operations.press("ArrowLeft");
  await put.waitFor();
  await page.mouse.click(box.x + box.width / 2, box.y + box.height / 2);
  await get.waitFor();
  expect(await lab.now(), "following does not move the run").toBe(now);
});

for (const size of DESKTOP_IN_PROOFS) {
  test(`the headline tells each step, and neither the picture nor a control moves (${size})`, async ({ arrive }) => {
    const lab = await Lab.at(await arrive({ size }));
    const { page } = lab;
    await lab.fast();
    await until(
      () => lab.now(),
      (now) => now > 1_000_000,
      "the election is old news",
    );
    await lab.pause();
    await lab.showLanes();
    const fixed = [
      page.locator("sb-stage"),
      lab.playButton("Play"),
      lab.button("Step"),
      lab.speed,
      lab.button("Next event"),
      lab.button(/^More faults/),
    ];
    const boxes = () => Promise.all(fixed.map((one) => one.boundingBox()));
    const before = await boxes();
    const headline = page.locator("sb-headline h1");
    const waitForText = (wanted: (text: string) => boolean, description: string) =>
      until(() => headline.innerText(), wanted, description);
    await lab.doBreak("Crash the leader");
    await waitForText((text) => text.includes("crashed"), "the crash is told");
    await lab.button("Step").click();
    const first = await waitForText((text) => !text.endsWith("crashed."), "the next step is told");
    await lab.button("Step").click();
    await waitForText((text) => text !== first, "the step after it is told");
    await lab.button("Step back").click();
    await waitForText((text) => text === first, "the earlier step is told again");
    await lab.speed.selectOption("auto");
    expect(await boxes()).toEqual(before);
  });
}
