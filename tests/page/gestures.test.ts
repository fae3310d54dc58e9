import type { Page } from "playwright-core";
import { expect } from "vitest";
import { barriers } from "./support/accessibility.js";
import { Lab, until } from "./support/lab.js";
import { cases, test, type Visitor } from "./support/visit.js";

interface Point {
  readonly x: number;
  readonly y: number;
}

/** What presses, moves and lets go: a mouse, or a finger. */
interface InputDevice {
  down(at: Point): Promise<void>;
  move(to: Point): Promise<void>;
  up(): Promise<void>;
}

const mouse = async ({ mouse }: Page): Promise<InputDevice> => ({
  down: async ({ x, y }) => {
    await mouse.move(x, y);
    await mouse.down();
  },
  move: ({ x, y }) => mouse.move(x, y, { steps: 4 }),
  up: () => mouse.up(),
});

async function finger(page: Page): Promise<InputDevice> {
  const session = await page.context().newCDPSession(page);
  const touch = (type: "touchStart" | "touchMove" | "touchEnd", ...touchPoints: Point[]) =>
    session.send("Input.dispatchTouchEvent", { type, touchPoints }).then(() => {});
  let last: Point = { x: 0, y: 0 };
  return {
    down: (at) => {
      last = at;
      return touch("touchStart", at);
    },
    move: async (to) => {
      for (let i = 1; i <= 4; i++)
        await touch("touchMove", { x: last.x + ((to.x - last.x) * i) / 4, y: last.y + ((to.y - last.y) * i) / 4 });
      last = to;
    },
    up: () => touch("touchEnd"),
  };
}

// A mouse also drags in faults.test.ts, partition.test.ts and protocol-nodes.test.ts.
const DEVICES = cases<{ by: string; visitor: Visitor; device: (page: Page) => Promise<InputDevice> }>(
  [{ by: "finger", visitor: { size: "phone", hasTouch: true, isMobile: true }, device: finger }],
  [{ by: "mouse", visitor: { size: "desk" }, device: mouse }],
);

const middle = async (lab: Lab, name: string): Promise<Point & { r: number }> => {
  const box = await lab.server(name).locator("circle.body").boundingBox();
  if (!box) throw new Error(`${name} is not drawn`);
  return { x: box.x + box.width / 2, y: box.y + box.height / 2, r: box.width / 2 };
};

const part = (a: Point, b: Point, t: number): Point => ({ x: a.x + (b.x - a.x) * t, y: a.y + (b.y - a.y) * t });

/** What the page says to screen readers. */
const announcement = ({ page }: Lab) => page.getByRole("status", { name: "Announcements" });

/** Steps until the leader has just sent a message to a server, and selects it there. */
async function message(lab: Lab): Promise<{ from: string; to: string }> {
  const { page } = lab;
  await lab.pause();
  const leader = await lab.leader();
  const to = (await lab.servers()).find((one) => one.name !== leader.name)?.name ?? "";
  await lab.server(leader.name).click();
  const inspector = page.getByRole("region", { name: "Inspector" });
  const sent = inspector.locator("button").filter({ hasText: `${leader.name} → ${to}` });
  await inspector
    .getByRole("button", { name: /^Crash/ })
    .first()
    .waitFor();
  await page.locator("sb-page").focus();
  // A message that is on its way already may be at the door, where it cannot be hurried.
  for (const isSent of [false, true]) {
    while ((await sent.count()) > 0 !== isSent) {
      await page.keyboard.press("ArrowRight");
      await lab.rests();
    }
  }
  await inspector.getByText(/^Messages in flight/).click();
  await sent.first().click();
  return { from: leader.name, to };
}

/** The fate of the selected message, and when it arrives in microseconds. */
async function messageState(lab: Lab): Promise<string> {
  const inspector = lab.page.getByRole("region", { name: "Inspector" });
  const state = inspector.locator("dt", { hasText: "status" }).locator("+ dd");
  // The message may arrive between two questions, so there is only one.
  return (await state.allTextContents())[0] ?? "gone";
}

const waitForState = (lab: Lab, wanted: (state: string) => boolean, description: string) =>
  until(() => messageState(lab), wanted, description);

/** Where the message that has just left a server for another is drawn: a mouse that finds it is told what it is. */
async function mark(lab: Lab, from: string, to: string): Promise<Point> {
  const [a, b] = [await middle(lab, from), await middle(lab, to)];
  const length = Math.hypot(b.x - a.x, b.y - a.y);
  const found: number[] = [];
  for (let away = a.r; away < length - a.r; away += 4) {
    const at = part(a, b, away / length);
    await lab.page.mouse.move(at.x, at.y);
    const tip = lab.stage.locator("xpath=..").getByText(`${from} → ${to}`);
    if ((await tip.count()) > 0) found.push(away);
  }
  const [first, last] = [found[0], found.at(-1)];
  if (first === undefined || last === undefined) throw new Error(`no message from ${from} to ${to} is drawn`);
  return part(a, b, (first + last) / 2 / length);
}

for (const { by, visitor, device } of DEVICES) {
  test(`a message is hurried, held back, held before arrival, handed over and thrown away by ${by}`, async ({
    arrive,
  }) => {
    const page = await arrive(visitor);
    const lab = await Lab.at(page);
    const { from, to } = await message(lab);
    const { down, move, up } = await device(page);
    const before = await messageState(lab);
    const at = await mark(lab, from, to);
    const [a, b] = [await middle(lab, from), await middle(lab, to)];
    const timerR = await lab.server(to).locator("circle.track").getAttribute("r").then(Number);
    const door = part(b, a, (timerR + 3) / Math.hypot(b.x - a.x, b.y - a.y));
    const length = Math.hypot(b.x - a.x, b.y - a.y);
    const aside = {
      x: (a.x + b.x) / 2 - (70 * (b.y - a.y)) / length,
      y: (a.y + b.y) / 2 + (70 * (b.x - a.x)) / length,
    };

    for (const [target, says, becomes] of [
      [part(at, door, 0.5), /arrives .* sooner/, /^arrives in (?!0)/],
      [part(at, a, 0.8), /arrives .* later/, /^arrives in/],
      [door, /waits just before S\d until you release it/, /^held$/],
      [b, /arrives now/, /^arrives in 0/],
      [aside, /is lost/, /^gone$/],
    ] as const) {
      await down(at);
      await move(target);
      await page.getByText(says).first().waitFor();
      await up();
      await waitForState(lab, (now) => becomes.test(now) && now !== before, `the message ${says}`);
      await until(
        async () => (await announcement(lab).textContent()) ?? "",
        (sentence) => says.test(sentence),
        "a screen reader says it",
      );
      // Going back undoes it.
      await page.locator("sb-page").focus();
      while ((await messageState(lab)) !== before) {
        await page.keyboard.press("ArrowLeft");
        await lab.rests();
      }
    }
  });

  test(`a loop around one server separates it from the others, by ${by}`, async ({ arrive }) => {
    const page = await arrive(visitor);
    const lab = await Lab.at(page);
    await lab.pause();
    // Before the first election there is no message that the hand could pick up instead.
    await lab.goTo(100_000);
    const { x, y, r } = await middle(lab, "S1");
    const { down, move, up } = await device(page);
    // From below, where nothing is written, and sideways at first: up and down a finger scrolls the page.
    const at = (turn: number) => ({ x: x + 1.7 * r * Math.sin(turn), y: y + 1.7 * r * Math.cos(turn) });
    await down(at(0));
    for (let i = 1; i <= 12; i++) await move(at((i / 12.5) * 2 * Math.PI));
    await page.getByText("Partition: S1 apart from S2, S3, S4 and S5").first().waitFor();
    await up();
    await page.getByText("Partition: S1 | S2 S3 S4 S5").waitFor();
  });

  test(`a crash is moved, ended and removed on the fault track by ${by}`, async ({ arrive }) => {
    const page = await arrive(visitor);
    const lab = await Lab.at(page);
    await lab.fast();
    const old = await lab.leader();
    await until(
      () => lab.now(),
      (now) => now > 1_000_000,
      "a second has passed",
    );
    await lab.doBreak("Crash the leader");
    await lab.leader((one) => one.name !== old.name);
    await lab.pause();
    const end = await lab.now();
    const crash = page.getByRole("group", { name: "Faults" }).getByRole("button", { name: `${old.name} crashed` });
    const when = async () => (await crash.getAttribute("aria-label")) ?? "";
    const before = await when();
    const roles = async () => new Map((await lab.servers()).map((one) => [one.name, one.role]));

    await crash.scrollIntoViewIfNeeded();
    const { down, move, up } = await device(page);
    const drag = async (fromEnd: boolean, by: number) => {
      const box = await crash.boundingBox();
      if (!box) throw new Error("the crash is not drawn");
      const at = { x: fromEnd ? box.x + box.width - 3 : box.x + 5, y: box.y + box.height / 2 };
      await down(at);
      await move({ x: at.x + by, y: at.y });
      await up();
    };
    await drag(false, -40);
    const moved = await until(when, (now) => now !== before, "the crash is at another time");
    const branch = page.getByRole("combobox", { name: "Branch" });
    await branch.waitFor();
    expect(await branch.getByRole("option").count()).toBe(2);
    // The branch is listed before the run goes back to the change.
    await until(
      () => lab.now(),
      (now) => now < end,
      "the run is at the change",
    );
    await lab.rests();
    expect((await roles()).get(old.name)).toBe("crashed");

    // The old run is still there.
    await branch.selectOption({ index: 0 });
    await until(when, (now) => now === before, "the old branch has the old crash");
    await branch.selectOption({ index: 1 });
    await until(when, (now) => now === moved, "the new one has the new");
    await lab.rests();

    await drag(true, -10);
    await until(when, (now) => / from .* to /.test(now), "the server is restarted");
    // The bar shows its new end during the drag, before the run has changed.
    await until(roles, (now) => now.get(old.name) === "follower", "the picture shows the restart");
    await lab.rests();

    await crash.click();
    expect(await barriers(page)).toEqual([]);
    await page
      .getByRole("dialog", { name: `${old.name} crashed` })
      .getByRole("button", { name: "Remove" })
      .click();
    await until(
      () => crash.count(),
      (n) => n === 0,
      "there is no crash",
    );
  });
}

test("keys move and remove a fault", async ({ arrive }) => {
  const lab = await Lab.at(await arrive());
  const { page } = lab;
  await lab.fast();
  await lab.doBreak("Crash the leader");
  await lab.leader();
  await lab.pause();
  const track = page.getByRole("group", { name: "Faults" }).getByRole("button");
  const before = await track.getAttribute("aria-label");
  await track.focus();
  await page.keyboard.press("ArrowLeft");
  await page.keyboard.press("ArrowLeft");
  await page.getByRole("combobox", { name: "Branch" }).waitFor();
  await lab.rests();
  const after = await track.getAttribute("aria-label");
  expect(after).not.toBe(before);
  await until(
    async () => (await announcement(lab).textContent()) ?? "",
    (sentence) => /S\d crashed .* earlier, at .* as a new branch/.test(sentence),
    "a screen reader says it",
  );
  await track.focus();
  await page.keyboard.press("Delete");
  await until(
    () => track.count(),
    (n) => n === 0,
    "the crash is removed",
  );
});

test("the inspector does to a message what a hand does", async ({ arrive }) => {
  const lab = await Lab.at(await arrive());
  await message(lab);
  const buttons = lab.page.getByRole("group", { name: "Actions for this message" });
  const before = await messageState(lab);
  await buttons.getByRole("button", { name: /sooner$/ }).click();
  await waitForState(lab, (now) => now !== before, "it arrives sooner");
  await buttons.getByRole("button", { name: "Hold before arrival" }).click();
  await waitForState(lab, (now) => now === "held", "it is held");
  await buttons.getByRole("button", { name: "Release" }).click();
  await waitForState(lab, (now) => /^arrives/.test(now), "it goes on");
});
