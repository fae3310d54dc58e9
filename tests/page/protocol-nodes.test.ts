// A cluster whose nodes run a user's protocol, in the parts of the page that any cluster has: stage, inspector, panels,
// diagram and searches.

import { text } from "node:stream/consumers";
import type { Page } from "playwright-core";
import { expect } from "vitest";
import { barriers } from "./support/accessibility.js";
import { encoded } from "./support/code.js";
import { Lab, until } from "./support/lab.js";
import { type Arrive, proof, test, type Visitor } from "./support/visit.js";

/** A node that has written a value forgets it in a crash, which breaks the claim. */
const CODE = `const store = disk({ writes: 0 });
const cache = memory({ value: 0 });
ask("set", (value, request) => {
  store.writes++;
  cache.value = value;
  send(others, "copy-over", { value });
  answer(request, "done");
  after(900, "rest");
});
on("copy-over", ({ value }) => {
  cache.value = value;
  note("it believes the sender");
});
timer("rest", () => {});
always("a well-known value is never lost", () => everywhere(() => store.writes === 0 || cache.value > 0).every(Boolean));
client(100, "N1", "set", 7);
show(() => "value " + cache.value + " <i>and a label that is much longer than the room below a node</i>", () => cache.value);`;

const PROPERTY = "a well-known value is never lost";
/** The moment at which N1's copies are half-way, since a message takes 100 ms and a write 1 ms. */
const HALF_WAY = 251_000;

/** Opens a run of `CODE` by a link, paused at the time `at`. */
async function open(arrive: Arrive, at: number, visitor: Visitor = {}): Promise<Lab> {
  const pace = { latency: [100_000, 100_000], diskLatency: [1_000, 1_000] };
  const config = {
    servers: 0,
    clients: 0,
    workers: 0,
    seed: 1,
    ...pace,
    protocol: { nodes: 3, script: { code: CODE } },
  };
  const savedRun = { splitbrain: 2, engine: "1.0.0", config, acts: [], saved: { at, step: Number.MAX_SAFE_INTEGER } };
  const lab = new Lab(await arrive({ ...visitor, hash: `#run=${await encoded(JSON.stringify(savedRun))}` }));
  await lab.button("Run this code").click();
  await lab.page.getByRole("group", { name: "Properties" }).waitFor();
  await until(
    () => lab.now(),
    (now) => now === at,
    "the run is at its saved moment",
  );
  return lab;
}

async function centre(lab: Lab, name: string) {
  const box = await lab.server(name).locator("circle.body").boundingBox();
  if (!box) throw new Error(`${name} is not drawn`);
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}

async function drag({ mouse }: Page, from: { x: number; y: number }, to: { x: number; y: number }) {
  await mouse.move(from.x, from.y);
  await mouse.down();
  await mouse.move(to.x, to.y, { steps: 3 });
  await mouse.up();
}

const expectSentence = ({ page }: Lab, sentence: string | RegExp) =>
  page.getByRole("status", { name: "Announcements" }).filter({ hasText: sentence }).waitFor();

test("the stage shows labels and named messages, and a message, a link and a node can be broken there", async ({
  arrive,
}) => {
  const lab = await open(arrive, HALF_WAY);
  const { page } = lab;
  await lab.stage.getByRole("button", { name: /^N1, value 7 <i>.* a node<\/i>, timer “rest”$/ }).waitFor();
  await lab.stage.getByRole("button", { name: "Link N1 – N2, open" }).waitFor({ state: "attached" });
  const labels = await lab.stage
    .locator(".beside text")
    .evaluateAll((all) => all.map((one) => one.innerHTML.replace(/<!--.*?-->|<title>.*/g, "")));
  expect(labels).toEqual([7, 0, 0].map((value) => expect.stringMatching(`^value ${value} &lt;i&gt;.*…$`)));

  // The message is taken near the end of its pill, and thrown away.
  const [one, two, three] = [await centre(lab, "N1"), await centre(lab, "N2"), await centre(lab, "N3")];
  const pill = { x: (one.x + two.x) / 2 + 24, y: (one.y + two.y) / 2 + 2 };
  await page.mouse.move(pill.x, pill.y);
  await page.getByText("N1 → N2 copy-over {value: 7}").waitFor();
  await drag(page, pill, { x: pill.x + 70, y: pill.y - 40 });
  await expectSentence(lab, "The message from N1 to N2 is lost");
  const x = (two.x * 3 + three.x) / 4;
  await drag(page, { x: x - 30, y: two.y + 30 }, { x: two.x + 30, y: two.y - 130 });
  await expectSentence(lab, /Partition: (N2 apart from N1 and N3|N1 and N3 apart from N2)/);

  await lab.server("N1").click();
  const inspector = page.getByRole("region", { name: "Inspector" });
  const [disk, memory] = ["On disk", "In memory"].map((name) => inspector.getByRole("group", { name }));
  await disk?.getByText("store.writes").waitFor();
  expect(await memory?.locator("dt, dd").allTextContents()).toEqual(["cache.value", "7"]);
  await inspector.getByText("849 ms left").waitFor();
  expect(await barriers(page)).toEqual([]);
  await inspector.getByRole("button", { name: "Crash", exact: true }).click();
  await lab.stage.getByRole("button", { name: /^N1, crashed, value 0/ }).waitFor();
  await memory?.getByText("Nothing: N1 has crashed.").waitFor();
  expect(await disk?.locator("dt, dd").allTextContents()).toEqual(["store.writes", "1"]);

  // A request with a mistake says so, and stays in its field.
  await lab.server("client").click();
  expect(await inspector.getByRole("button", { name: "Crash", exact: true }).isDisabled()).toBe(true);
  await inspector.getByRole("combobox", { name: "Node" }).selectOption("N3");
  const value = inspector.getByRole("textbox", { name: "Value" });
  await value.fill("[4, 2");
  await value.press("Enter");
  await page.getByRole("alert").filter({ hasText: /\w/ }).waitFor();
  await value.press("]");
  await value.press("Enter");
  await inspector.getByRole("group", { name: "Requests" }).getByText("r2 set [4, 2]").waitFor();
});

test("steps, the diagram and the side-by-side view use the protocol's names", async ({ arrive }) => {
  const lab = await open(arrive, 320_000);
  const { page } = lab;
  await lab.show("Steps");
  await lab.button("Changes of state").waitFor();
  await page
    .getByRole("list", { name: "Steps" })
    .getByText("cache.value 0 → 7 · it believes the sender")
    .first()
    .waitFor();
  expect(await page.getByRole("button", { name: /Elections|Next election|Next commit/ }).count()).toBe(0);

  await lab.view("Diagram");
  await page.getByRole("toolbar", { name: "Diagram" }).getByRole("button", { name: "All" }).click();
  await page.getByText("Replaying the run:").waitFor({ state: "detached" });
  for (const [form, wanted] of [
    ["svg", />copy-over<\/text>/],
    ["mermaid", /\n {2}N1->>N2: copy-over, 301.0 ms\n/],
  ] as const) {
    const download = page.waitForEvent("download");
    await page.getByRole("combobox", { name: "Save what is in view" }).selectOption(form);
    expect(await text(await (await download).createReadStream())).toMatch(wanted);
  }

  await lab.compare();
  await lab.button("What if N1 crashed now?").click();
  await page.getByRole("group", { name: "This run" }).getByText("1 property violated").waitFor();
  const other = page.getByRole("group", { name: "The other branch" });
  await other.getByText("no violation").waitFor();
  await other.getByRole("button", { name: /^N1, value 7/ }).waitFor();
});

proof(
  "the three searches violate the property, and the counterexample opens without another question",
  async ({ arrive }) => {
    const lab = await open(arrive, HALF_WAY);
    const { page } = lab;
    await lab.show("Checks");
    await lab.button("Searches").click();

    const checker = page.getByRole("region", { name: "Model checking" });
    await checker.getByRole("combobox", { name: "Crashes" }).selectOption("1");
    await checker.getByRole("button", { name: "Check the model" }).click();
    await checker.getByText(`“${PROPERTY}” is violated after 1 event`).waitFor();
    expect(await page.getByRole("region", { name: "A long wait" }).count()).toBe(0);

    const random = page.getByRole("region", { name: "Random search" });
    await random.getByRole("combobox", { name: "runs" }).selectOption("200");
    await random.getByRole("combobox", { name: "seconds each" }).selectOption("1");
    await random.getByRole("button", { name: "Search", exact: true }).click();
    await random.getByRole("list", { name: "Violated properties" }).getByText(`“${PROPERTY}”`).waitFor();
    await random.getByRole("list", { name: "Costs" }).getByText("messages for each request").waitFor();
    expect(await random.getByText(/Who leads/).count()).toBe(0);

    const guided = page.getByRole("region", { name: "Guided search" });
    await guided.getByRole("button", { name: "Find a counterexample" }).click();
    await guided
      .getByRole("list", { name: "What happens" })
      .getByText(`That violates the property “${PROPERTY}”`)
      .waitFor();
    await guided.getByText(/, with \d nodes?:/).waitFor();
    await guided.getByRole("button", { name: "Open it" }).click();
    await lab.button("This run").click();
    const broken = lab.column.getByRole("listitem").filter({ hasText: `${PROPERTY} is violated` });
    await broken.getByText(/s, step \d+: /).waitFor();
    await lab.button("Step back").click();
    await broken.waitFor({ state: "detached" });
    await lab.jumpTo("violation");
    await lab.button("Next violation").click();
    await broken.waitFor();

    // What was found says nothing about another text.
    await lab.button("Searches").click();
    const findings = lab.column.getByText(`“${PROPERTY}”`, { exact: true });
    await findings.first().waitFor();
    await page.getByRole("textbox", { name: /^Program/ }).fill(CODE.replace("cache = memory", "cache = disk"));
    await findings.first().waitFor({ state: "detached" });
  },
);

test("two protocols get the same faults, on one clock", async ({ arrive }) => {
  const lab = new Lab(await arrive({ hash: "#protocol=multi-paxos", size: "laptop" }));
  const { page } = lab;
  await page.getByRole("combobox", { name: "Same faults, another protocol" }).selectOption("Raft");
  const [ours, theirs] = [
    page.getByRole("group", { name: "Multi-Paxos" }),
    page.getByRole("group", { name: "Raft", exact: true }),
  ];
  await theirs.getByRole("list", { name: "Properties" }).waitFor();
  await lab.pause();
  await ours.getByRole("button", { name: /^N3\b/ }).click();
  await page.getByRole("region", { name: "Inspector" }).getByRole("button", { name: "Crash", exact: true }).click();
  await theirs.getByRole("button", { name: /^N3, crashed/ }).waitFor();
  await lab.fast();
  await lab.play();
  for (const side of [ours, theirs])
    await side.getByText(/[1-9]\d* of \d+ answered · [1-9][\d,]* messages · median latency/).waitFor();
  await page
    .getByRole("table", { name: "Answers" })
    .getByRole("row", { name: /^r\d+ append .* from N[12] .* from N[12]$/ })
    .first()
    .waitFor();
  await lab.button("Close the comparison").click();
  await theirs.waitFor({ state: "detached" });
});

test("a story's own code runs after a click, and its task takes a request", async ({ arrive }) => {
  const story = `title A value
program ---
${CODE}
---
> Nothing has been written.
goal Let N2 take the value 5.
reach N2 cache.value is 5
allow ask 1
within 5 s
solution
ask N1 set 5
until N2 cache.value is 5`;
  const lab = new Lab(await arrive({ hash: `#story=${await encoded(story)}`, size: "phone" }));
  const { page } = lab;
  await page.getByRole("dialog").getByText("const store = disk").waitFor();
  expect(await lab.story.count()).toBe(0);
  await lab.button("Run this code").click();
  const task = lab.story.getByRole("group", { name: "Task" });
  await task.getByText("Click a node to act on it.").waitFor();
  await lab.server("N1").click();
  const inspector = page.getByRole("region", { name: "Inspector" });
  await inspector.getByRole("textbox", { name: "Value" }).fill("5");
  expect(await inspector.getByText(/allows no action|^Crash/).count()).toBe(0);
  await inspector.getByRole("button", { name: "Ask" }).click();
  await inspector.waitFor({ state: "detached" });
  await lab.play();
  await task.getByText("The task is solved.").waitFor();
});
