import { expect, inject } from "vitest";
import { read } from "../../www/test/scanner.js";
import { decoded, encoded } from "./support/code.js";
import { recordDialogs } from "./support/dialogs.js";
import { idle } from "./support/held-clock.js";
import { Lab, until } from "./support/lab.js";
import { ServiceRun } from "./support/service-run.js";
import { type Arrive, PHONE_IN_PROOFS, test } from "./support/visit.js";

/** Everything by which a person would tell one moment from another. */
async function moment(lab: Lab) {
  const logs = await lab.logs();
  const headline = await lab.page.getByRole("heading", { level: 1 }).textContent();
  await lab.show("Steps");
  await lab.page.getByRole("list", { name: "Steps" }).getByRole("listitem").first().waitFor();
  const steps = await lab.stepsAfter(0);
  await lab.show("Console");
  await lab.rests();
  const operations = await lab.transcript.innerText();
  return { now: await lab.now(), servers: await lab.servers(), logs, headline, steps, operations };
}

/** Equal in all; of the steps, which reach further back where one has watched them happen, as far as both go. */
function same(a: Awaited<ReturnType<typeof moment>>, b: typeof a) {
  const both = Math.min(a.steps.length, b.steps.length);
  expect(both).toBeGreaterThan(5);
  expect({ ...a, steps: a.steps.slice(-both) }).toEqual({ ...b, steps: b.steps.slice(-both) });
}

/** A run in which things happened: writes, a crash, an election, more writes. Paused. */
async function eventfulRun(lab: Lab) {
  await lab.realTime();
  await lab.show("Console");
  await lab.send("C1", "put x 1");
  await lab.replied("C1", "put x 1");
  const old = await lab.leader();
  await lab.doBreak("Crash the leader");
  await lab.leader((leader) => leader.name !== old.name);
  await lab.send("C1", "append x 2");
  await lab.replied("C1", "append x 2");
  await lab.pause();
}

const hashOf = (link: string) => new URL(link).hash;

for (const size of PHONE_IN_PROOFS) {
  test(`the link opened in a fresh profile shows the same moment (${size})`, async ({ arrive }) => {
    const mine = await Lab.at(await arrive({ size }));
    await eventfulRun(mine);
    const link = await mine.link();
    const seen = await moment(mine);

    const theirs = await Lab.at(await arrive({ size, hash: hashOf(link) }));
    await theirs.playButton("Play").waitFor();
    await until(
      () => theirs.now(),
      (now) => now === seen.now,
      "the replay arrives at the moment",
    );
    same(await moment(theirs), seen);
    expect(await theirs.page.getByRole("alert").count()).toBe(0);

    // And what comes next is the same too.
    for (const lab of [mine, theirs]) {
      await lab.page.locator("sb-page").focus();
      for (let i = 0; i < 5; i++) await lab.page.keyboard.press("ArrowRight");
      await lab.rests();
    }
    same(await moment(theirs), await moment(mine));
  });
}

test("the QR code holds the link, as large as the window if wanted, and a refused copy leaves the text in a field", async ({
  arrive,
}) => {
  const lab = await Lab.at(await arrive({ size: "laptop", colorScheme: "dark" }));
  const { page } = lab;
  await eventfulRun(lab);
  await lab.shortcut("s");
  const link = page.getByRole("textbox", { name: "Link to this run" });
  const code = page.getByRole("button", { name: "QR code of the link" });
  await code.waitFor();
  const drawn = await code.locator("svg").evaluate((svg: SVGSVGElement) => ({
    size: svg.viewBox.baseVal.width,
    path: svg.querySelector("path")?.getAttribute("d") ?? "",
    colours: [getComputedStyle(svg).fill, getComputedStyle(svg.parentElement as Element).backgroundColor],
  }));
  expect(read(drawn)).toBe(await link.inputValue());
  expect(drawn.colours).toEqual(["rgb(0, 0, 0)", "rgb(255, 255, 255)"]);
  await code.click();
  expect((await code.boundingBox())?.height).toBeGreaterThan(650);
  await page.keyboard.press("Escape");
  expect((await code.boundingBox())?.height).toBeLessThan(200);

  await page.evaluate(() => {
    navigator.clipboard.writeText = () => Promise.reject(new Error("refused"));
  });
  // Enter does what the primary button says.
  await page.keyboard.press("Escape");
  await lab.shortcut("s");
  await code.waitFor();
  await page.keyboard.press("Enter");
  expect(await page.getByRole("textbox", { name: "Link to copy" }).inputValue()).toBe(await link.inputValue());
});

// www/test/opening-runs.test.ts has the other ways in which a link can be unusable.
test("a link that cannot be used is answered with a sentence, also over another notice, and the page works", async ({
  arrive,
}) => {
  const lab = await Lab.at(await arrive({ hash: `#run=${await encoded('{"splitbrain":2}')}` }));
  const { page } = lab;
  const alert = page.getByRole("alert").filter({ hasText: /\w/ });
  await alert.filter({ hasText: "config" }).waitFor();

  await page.goto(new URL("#run=hello", page.url()).href);
  await alert.filter({ hasText: "damaged" }).waitFor();
  await alert.getByRole("button", { name: "Dismiss" }).click();
  await alert.waitFor({ state: "detached" });
  const then = await lab.now();
  await until(
    () => lab.now(),
    (now) => now > then,
    "time goes on",
  );
});

test("a page that is open already opens a pasted link, and a file larger than any link", async ({ arrive }) => {
  const lab = await Lab.at(await arrive());
  const { page } = lab;
  const run = new ServiceRun({ servers: 5 }, "raft").put("x", "1");
  const arrives = () =>
    until(
      () => lab.now(),
      (now) => now === run.frame.moment.at,
      "the replay arrives at the moment",
    );

  await page.goto(new URL(await run.link(), page.url()).href);
  await arrives();
  await lab.playButton("Play").waitFor();

  const link = await run.put("y", "2").link();
  const json = await decoded(link.replace(/&.*/, ""));
  await page.getByRole("banner").getByRole("button", { name: "Share" }).click();
  await page.getByLabel("Run file").evaluate((input: HTMLInputElement, text) => {
    const chosen = new DataTransfer();
    chosen.items.add(new File([text.padEnd(5_000_000)], "run.json"));
    input.files = chosen.files;
    input.dispatchEvent(new Event("change"));
  }, json);
  await arrives();
});

/** Opens Raft, and holds back the code of the dialogs until `sendCode` is called. */
async function withLateDialogs(arrive: Arrive) {
  const page = await arrive({ realTime: true });
  let sendCode = () => {};
  const isSent = new Promise<void>((done) => {
    sendCode = done;
  });
  await page.goto("about:blank");
  await page.route(/assets\/later-/, (route) => isSent.then(() => route.continue()));
  await page.goto(`${inject("address")}#raft`);
  const lab = await Lab.at(page);
  return { page, share: lab.button("Share"), dialog: page.getByRole("dialog"), sendCode };
}

test("a dialog that was asked for twice while its code was loading stays closed after Escape", async ({ arrive }) => {
  const { page, share, dialog, sendCode } = await withLateDialogs(arrive);
  const opened = await recordDialogs(page, { closesEach: true });
  await share.click();
  await share.click();
  sendCode();
  await idle(page);
  expect([await opened(), await dialog.count()]).toEqual([["Share this run"], 0]);
});

test("Escape withdraws the request for a dialog whose code is loading", async ({ arrive }) => {
  const { page, share, dialog, sendCode } = await withLateDialogs(arrive);
  await share.click();
  await page.keyboard.press("Escape");
  sendCode();
  await idle(page);
  expect(await dialog.count()).toBe(0);

  await share.click();
  await dialog.getByRole("heading", { name: "Share this run" }).waitFor();
});
