// Everything that can be done to a cluster, from the page: with a mouse, with keys alone, and with a finger. Each
// action is known by the sentence that the page then tells.

import type { Locator, Page } from "playwright-core";
import { expect, inject } from "vitest";
import { Lab, until } from "./support/lab.js";
import { test } from "./support/visit.js";

/** How a person works the controls. */
interface InputDevice {
  readonly name: string;
  press(control: Locator): Promise<void>;
  /** Chooses from a list. */
  choose(list: Locator, option: string): Promise<void>;
}

const DEVICES: readonly (InputDevice & { visitor: object })[] = [
  {
    name: "a mouse",
    visitor: {},
    press: (control) => control.click(),
    choose: async (list, option) => void (await list.selectOption({ label: option })),
  },
  {
    name: "keys alone",
    visitor: {},
    press: async (control) => {
      await control.focus();
      await control.page().keyboard.press("Enter");
    },
    choose: async (list, option) => {
      await list.focus();
      // As one types the beginning of what one wants.
      await list.page().keyboard.type(option.replace(/[^\x20-\x7e].*/, ""), { delay: 20 });
      await list.evaluate((one) => (one as HTMLElement).blur());
    },
  },
  {
    name: "a finger",
    visitor: { size: "phone", hasTouch: true, isMobile: true },
    press: (control) => control.tap(),
    choose: async (list, option) => {
      await list.tap();
      await list.selectOption({ label: option });
    },
  },
];

/** An action: what is done, and the sentence it is known by. */
type ActionButton = readonly [name: string, message: RegExp, act: (at: Place) => Promise<void>];

interface Place {
  readonly page: Page;
  readonly lab: Lab;
  readonly device: InputDevice;
  readonly inspector: Locator;
  button(name: string | RegExp): Locator;
  select(name: string | RegExp): Locator;
}

/** Done in the inspector of S1, which follows; the links and the message come after. */
const TO_A_NODE: readonly ActionButton[] = [
  ["a crash", /S1.* crashed/, (at) => at.device.press(at.button("Crash"))],
  ["a restart", /S1 was restarted/, (at) => at.device.press(at.button("Restart"))],
  ["a pause", /S1 was paused/, (at) => at.device.press(at.button("Pause S1"))],
  ["a resume", /S1 was resumed/, (at) => at.device.press(at.button("Resume S1"))],
  [
    "a slow node",
    /S1 was slowed down by 100 ms/,
    async (at) => {
      await at.device.press(at.inspector.getByText("More actions"));
      await at.device.choose(at.select("Handling delay of S1"), "100 ms");
    },
  ],
  [
    "a fast clock",
    /S1's clock now drifts by 1000000 parts/,
    (at) => at.device.choose(at.select("Clock of S1"), "twice as fast"),
  ],
  [
    "a timer put off",
    /S1's election timer was postponed/,
    async (at) => {
      // A server that was just restarted has yet to take its first step.
      for (let i = 0; i < 40 && (await at.button(/^Postpone its election timer/).count()) === 0; i++) await step(at);
      await at.device.press(at.button(/^Postpone its election timer/));
    },
  ],
  ["a timer forced", /Forced an election timeout on S1/, (at) => at.device.press(at.button(/^Fire election timer/))],
  ["a slow disk", /S1's writes now take 100 ms/, (at) => at.device.choose(at.select("Disk of S1"), "100–200 ms")],
  ["a stalled disk", /S1's disk stalled/, (at) => at.device.press(at.button("Stall its disk"))],
  ["a disk that goes on", /S1's disk resumed/, (at) => at.device.press(at.button("Resume its disk"))],
  ["isolation", /S1 was cut off from all others/, (at) => at.device.press(at.button(/^Cut off(?! the)/))],
  ["reconnection", /The link from (.* to S1|S1 to .*) was opened/, (at) => at.device.press(at.button(/^Reconnect/))],
  [
    "a link cut one way",
    /The link from S1 to S2 was cut/,
    async (at) => {
      await at.device.press(at.inspector.getByText(/^Links/));
      await at.device.choose(at.select("Link S1 to S2"), "cut");
    },
  ],
  [
    "a link that holds messages one way",
    /The link from S2 to S1 now holds its messages/,
    (at) => at.device.choose(at.select("Link S2 to S1"), "holds messages"),
  ],
  [
    "a slow link",
    /quality of the link from S1 to S2/,
    (at) => at.device.choose(at.select("Latency S1 to S2"), "200–400 ms"),
  ],
  [
    "a link that loses",
    /quality of the link from S2 to S1/,
    (at) => at.device.choose(at.select("Messages lost, S2 to S1"), "1 in 5"),
  ],
  [
    "a link that doubles",
    /quality of the link from S1 to S2/,
    (at) => at.device.choose(at.select("Messages duplicated, S1 to S2"), "half"),
  ],
  [
    "a link that reorders",
    /quality of the link from S2 to S1/,
    (at) => at.device.choose(at.select("Messages reordered, S2 to S1"), "1 in 20"),
  ],
  [
    "a link between a client and a server",
    /The link from C1 to S1 was cut/,
    async (at) => {
      await at.device.press(
        at.inspector.getByRole("group", { name: "Link of S1 with" }).getByRole("button", { name: "C1" }),
      );
      await at.device.choose(at.select("Link C1 to S1"), "cut");
    },
  ],
  [
    "a wiped disk",
    /The disk of S1.* was wiped: Raft assumes that this never happens/,
    async (at) => {
      await at.device.press(at.inspector.getByText("Wipe its disk…"));
      await at.inspector.getByText(/it may vote twice in a term/).waitFor();
      await at.device.press(at.button("Wipe disk of S1"));
    },
  ],
];

const TO_A_MESSAGE: readonly ActionButton[] = [
  ["a message doubled", / from .* to .* (was|were) copied/, (at) => at.device.press(at.button("Duplicate"))],
  ["a message held", / from .* to .* (was|were) held back/, (at) => at.device.press(at.button("Hold"))],
  ["a message released", / from .* to .* (was|were) released/, (at) => at.device.press(at.button("Release"))],
  ["a message delayed", / from .* to .* (was|were) delayed/, (at) => at.device.press(at.button("Delay 100 ms"))],
  ["a message delivered", / from .* to .* (was|were) delivered/, (at) => at.device.press(at.button("Deliver now"))],
  ["a message damaged", / from .* to .* (was|were) damaged/, (at) => at.device.press(at.button("Corrupt"))],
  ["a message dropped", / from .* to .* (was|were) dropped/, (at) => at.device.press(at.button("Drop"))],
];

const fromTheMenu = (item: string) => async (at: Place) => {
  await at.device.press(at.page.getByRole("button", { name: "More faults" }));
  const wanted = at.page.getByRole("menuitem", { name: new RegExp(`^${item}`) });
  await at.page.getByRole("menu", { name: "More faults" }).waitFor();
  if (!(await wanted.isVisible())) await at.device.press(at.page.getByRole("menuitem", { name: /^All \d+ faults/ }));
  await at.device.press(wanted);
};

const TO_THE_CLUSTER: readonly ActionButton[] = [
  ["loss everywhere", /The quality of every link was changed/, fromTheMenu("Drop 20% of messages")],
  ["doubling everywhere", /The quality of every link was changed/, fromTheMenu("Duplicate 20% of messages")],
  ["reordering everywhere", /The quality of every link was changed/, fromTheMenu("Reorder 20% of messages")],
  ["a slow network", /The quality of every link was changed/, fromTheMenu("Slow network")],
  ["a bridge", /The network was split: S1 S2 \| S4 S5\./, fromTheMenu("Build a bridge")],
  ["healing", /The network healed/, (at) => at.device.press(at.lab.button("Heal"))],
  ["links cut one way", /The link from S\d to S\d was cut/, fromTheMenu("Deafen the leader")],
  ["everything repaired", /The network healed|The quality .* was changed/, fromTheMenu("Repair all")],
  ["a new seed", /The random seed was changed to \d+/, fromTheMenu("Continue with a new seed")],
  [
    "three sets",
    /The network was split: S2 S3 \| S1 S4 \| S5 C1\./,
    async (at) => {
      await fromTheMenu("Partition…")(at);
      const dialog = at.page.getByRole("dialog", { name: "Partition the servers" });
      await at.device.press(dialog.getByRole("button", { name: "Add a side" }));
      for (const box of [
        "S1 on side b",
        "S2 on side a",
        "S3 on side a",
        "S4 on side b",
        "S5 on side c",
        "C1 on side c",
      ]) {
        const one = dialog.getByRole("checkbox", { name: box });
        if (await one.isChecked()) continue;
        // A checkbox is ticked by Space; Enter is not its key.
        if (at.device.name === "keys alone") await one.press("Space");
        else await at.device.press(one);
      }
      await at.device.press(dialog.getByRole("button", { name: "Partition", exact: true }));
    },
  ],
];

/** One action for each kind of control: a menu, the fault bar, a button, a list and a message's button. */
const SAMPLE = ["a bridge", "healing", "a crash", "a restart", "a slow node", "a message doubled"];

for (const device of DEVICES) {
  // A phone has the least room, so the finger tries every action. In the proofs all hands do.
  const triesAll = device.name === "a finger" || inject("proofs");
  const tried = (actions: readonly ActionButton[]) => actions.filter(([name]) => triesAll || SAMPLE.includes(name));

  test(`every ${triesAll ? "fault" : "kind of control"} is within reach of ${device.name}`, async ({ arrive }) => {
    const page = await arrive(device.visitor);
    const lab = await Lab.at(page);
    await lab.pause();
    const inspector = page.getByRole("region", { name: "Inspector" });
    const at: Place = {
      page,
      lab,
      device,
      inspector,
      button: (name) => inspector.getByRole("button", { name, exact: true }),
      select: (name) => inspector.getByRole("combobox", { name, exact: true }),
    };
    const all = page.getByRole("list", { name: "What just happened" });
    const does = async ([name, shownText, act]: ActionButton) => {
      await act(at);
      await until(
        async () => (await all.getByRole("listitem").allTextContents()).slice(0, 3).join(" "),
        (text) => shownText.test(text.replace(/\s+/g, " ")),
        `${name} is told`,
      );
    };

    for (const action of tried(TO_THE_CLUSTER.slice(0, -1))) await does(action);
    // The leader was deafened and freed again: S1 may be anybody by now, but for these it must be up.
    await device.press(lab.server("S1"));
    await inspector.waitFor();
    for (const action of tried(TO_A_NODE)) await does(action);
    // A link that holds its messages would hold the one that is taken.
    await fromTheMenu("Repair all")(at);
    for (const action of tried(TO_A_MESSAGE)) {
      if ((await at.button("Drop").count()) === 0 || (await at.button("Drop").isDisabled())) await takeAMessage(at);
      await does(action);
    }
    await device.press(at.button("Close the inspector"));
    for (const action of TO_THE_CLUSTER.slice(-1)) await does(action);
  });
}

/** Selects a message in flight from the inspector of a client or server that has one, going on until there is one. */
async function takeAMessage(at: Place) {
  const { lab, device, inspector } = at;
  for (let i = 0; i < 60; i++) {
    for (const name of ["S2", "S3", "S4", "S5"]) {
      await device.press(lab.server(name));
      await inspector.getByRole("heading", { name: new RegExp(`^${name}`) }).waitFor();
      const list = inspector.locator("details.flights");
      if (!(await list.evaluate((one) => (one as HTMLDetailsElement).open)))
        await device.press(list.locator("summary"));
      const first = list.getByRole("button").first();
      if ((await first.count()) > 0) {
        await device.press(first);
        await inspector.getByRole("heading", { name: /^Message from/ }).waitFor();
        return;
      }
    }
    await step(at);
  }
  throw new Error("No message is ever in flight");
}

async function step({ lab, device }: Place) {
  await device.press(lab.button("Step"));
  await lab.rests();
}

test("a message says what it is while the pointer is over it, and a click takes it", async ({ arrive }) => {
  const lab = await Lab.at(await arrive());
  const { page } = lab;
  await lab.pause();
  const leader = (await lab.leader()).name;
  // Messages that are held stay where a pointer finds them: a little way out from the leader.
  await lab.doBreak("Hold the leader's messages");
  await page.getByText(/^Messages from S\d to .* are held/).waitFor();
  const tip = page.locator(".tip");
  const centre = async (name: string) => {
    const box = await lab.server(name).locator("circle.body").boundingBox();
    return { x: (box?.x ?? 0) + (box?.width ?? 0) / 2, y: (box?.y ?? 0) + (box?.height ?? 0) / 2 };
  };
  const from = await centre(leader);
  const to = await centre(leader === "S1" ? "S2" : "S1");
  let at: { x: number; y: number } | null = null;
  // Steps to the next heartbeat; then a sweep along the link.
  for (let i = 0; i < 30 && at === null; i++) {
    await page.keyboard.press("ArrowRight");
    await lab.rests();
    for (let part = 0.2; part < 0.5 && at === null; part += 0.04) {
      const spot = { x: from.x + (to.x - from.x) * part, y: from.y + (to.y - from.y) * part };
      await page.mouse.move(spot.x, spot.y);
      if ((await tip.filter({ hasText: "held" }).count()) > 0) at = spot;
    }
  }
  expect(at).not.toBeNull();
  expect(await tip.textContent()).toMatch(new RegExp(`^${leader} → S\\d .*held`));
  await page.mouse.click(at?.x ?? 0, at?.y ?? 0);
  await page
    .getByRole("region", { name: "Inspector" })
    .getByRole("heading", { name: /^Message from/ })
    .waitFor();

  // Dragged off its line it is thrown away, which is no click.
  await page.keyboard.press("Escape");
  await page.mouse.move(at?.x ?? 0, at?.y ?? 0);
  await page.mouse.down();
  const [x, y] = [to.x - from.x, to.y - from.y].map((part) => (60 * part) / Math.hypot(to.x - from.x, to.y - from.y));
  await page.mouse.move((at?.x ?? 0) - (y ?? 0), (at?.y ?? 0) + (x ?? 0), { steps: 4 });
  await tip.filter({ hasText: "is lost" }).waitFor();
  await page.mouse.up();
  expect(await page.getByRole("region", { name: "Inspector" }).count()).toBe(0);
});

test("the line of a partition is dragged: to other servers, and off the ring to heal", async ({ arrive }) => {
  const lab = await Lab.at(await arrive());
  const { page } = lab;
  await lab.pause();
  await page.keyboard.press("p");
  const dialog = page.getByRole("dialog", { name: "Partition the servers" });
  // S1 alone, at the top of the ring.
  for (const [i, side] of ["a", "b", "b", "b", "b"].entries()) {
    const box = dialog.getByRole("checkbox", { name: `S${i + 1} on side ${side}` });
    if (!(await box.isChecked())) await box.click();
  }
  await dialog.getByRole("button", { name: "Partition", exact: true }).click();
  await page.getByText("Partition: S1 | S2 S3 S4 S5").waitFor();

  const line = page.locator("sb-stage .partition .grip");
  const grip = () =>
    line.evaluate((one) => {
      const path = one as unknown as SVGPathElement;
      const middle = path.getPointAtLength(path.getTotalLength() / 2);
      const box = path.ownerSVGElement?.getBoundingClientRect();
      return { x: middle.x + (box?.x ?? 0), y: middle.y + (box?.y ?? 0) };
    });
  const drag = async (by: number) => {
    const from = await grip();
    await page.mouse.move(from.x, from.y);
    await page.mouse.down();
    await page.mouse.move(from.x, from.y + by / 2, { steps: 4 });
    await page.mouse.move(from.x, from.y + by, { steps: 4 });
    await page.mouse.up();
  };
  const centre = async (name: string) => {
    const box = await lab.server(name).locator("circle.body").boundingBox();
    return (box?.y ?? 0) + (box?.height ?? 0) / 2;
  };
  // Down past S2 and S5, which stand at one height, and not as far as S3 and S4.
  await drag((await centre("S3")) - (await centre("S2")));
  await page.getByText("Partition: S1 S2 S5 | S3 S4").waitFor();
  await drag(-500);
  await until(
    () => page.getByText(/^Partition: /).count(),
    (n) => n === 0,
    "every link is open",
  );
});

test("a follower that lost its disk stays behind, and the page says why", async ({ arrive }) => {
  const lab = await Lab.at(await arrive());
  const { page } = lab;
  await lab.fast();
  await lab.button("Send a command").click();
  await until(
    () => lab.servers(),
    (all) => all.every((one) => one.committed >= 1),
    "everybody knows of it",
  );
  await lab.pause();
  await lab.doBreak("Wipe a follower's disk");
  const crashed = async () => (await lab.servers()).find((one) => one.role === "crashed");
  const wiped = (await until(crashed, Boolean, "a follower has crashed"))?.name ?? "";
  await lab.server(wiped).focus();
  await page.keyboard.press("Enter");
  const inspector = page.getByRole("region", { name: "Inspector" });
  await inspector
    .getByText(new RegExp(`${wiped} acknowledged entries up to 1 and then lost them with its disk`))
    .waitFor();
  await inspector.getByText(/stays behind until another server leads/).waitFor();
});

test("the menu of faults stays open when its focused item becomes impossible", async ({ arrive }) => {
  const lab = await Lab.at(await arrive());
  const { page } = lab;
  await lab.leader();
  await lab.pause();
  await lab.button(/^More faults/).click();
  const focused = page.getByRole("menuitem").and(page.locator(":focus"));
  expect(await focused.textContent()).toBe("Crash the leader");

  // A real click would take the focus from the menu.
  await lab.button("Crash the leader").dispatchEvent("click");
  await page.getByRole("menuitem", { name: "Crash the leader", disabled: true }).waitFor();
  await page.keyboard.press("Enter");
  await page.keyboard.press("ArrowDown");
  expect(await focused.textContent()).toBe("Crash a follower");
});
