// The workshop: a protocol is written beside its running cluster, is shared, is searched, and cannot harm the page.

import { expect } from "vitest";
import { barriers } from "./support/accessibility.js";
import { decoded, encoded } from "./support/code.js";
import { inventory } from "./support/inventory.js";
import { Lab, until } from "./support/lab.js";
import { proof, test } from "./support/visit.js";
import { Workshop } from "./support/workshop.js";

/** A protocol whose nodes count the ticks of a timer. `tick` is its line 4. */
const ticking = (tick: string, label = "ticks", top = "") => `const state = disk({ ticks: 0, a: [], b: [] }); ${top}
start(() => after(10, "tick"));
timer("tick", () => {
  ${tick}
  after(10, "tick");
});
on("ping", () => {});
show(() => "${label} " + state.ticks);
`;

test("what is typed runs at the same moment with the same faults, and a wrong line loses nothing", async ({
  arrive,
}) => {
  const page = await arrive({ hash: "#protocol=new", reducedMotion: "reduce" });
  const workshop = await Workshop.of(page);
  await workshop.button("Request…").click();
  await page.getByRole("dialog").getByRole("textbox").fill('"by hand"');
  await page.keyboard.press("Enter");
  await workshop.doBreak("Crash N3");
  await workshop.show("Steps");
  await page.getByRole("button", { name: "Routine" }).click();
  const isInHandler = async () => {
    await workshop.stepOnce();
    return (await workshop.editor.locator(".running").allTextContents()).join();
  };
  await until(isInHandler, (line) => line.startsWith('on("copy"'), "the handler of the message is marked");
  await workshop.labelled("N2", "value by hand");

  // A field is completed, and the label follows.
  await workshop.editor.getByText("`value").click();
  await page.keyboard.press("Home");
  await page.keyboard.press("Shift+End");
  await page.keyboard.type('show(() => "has " + state.va');
  await page.getByRole("option", { name: "value" }).click();
  await page.keyboard.type(");");
  await workshop.labelled("N2", "has by hand");
  await workshop.labelled("N3", "crashed");
  const moment = await workshop.now();

  await page.keyboard.type(" oops(");
  await workshop.status.getByText("The last version that worked goes on.").waitFor();
  await workshop.labelled("N2", "has by hand");
  expect(await workshop.now()).toBe(moment);
  expect(await barriers(page)).toEqual([]);
  expect((await inventory(page)).filter(({ name, explained }) => !name || !explained)).toEqual([]);

  await page.reload();
  await workshop.editor.getByText("oops(").waitFor();
  await workshop.labelled("N3", "crashed");
  expect(await workshop.now()).toBe(moment);
  await workshop.choose("Paxos");
  expect(page.url()).toMatch(/#protocol=paxos$/);
  await workshop.choose("My protocol");
  await workshop.editor.getByText("oops(").waitFor();
  await workshop.labelled("N1", "has null");
});

proof("one change breaks Paxos, and the link to the counterexample runs only after a click", async ({ arrive }) => {
  const page = await arrive({ hash: "", colorScheme: "dark", permissions: ["clipboard-read", "clipboard-write"] });
  await new Lab(page).go("JavaScript protocols");
  const workshop = await Workshop.of(page);
  await workshop.change();
  const { broken, acts } = await workshop.search();
  expect(broken).toEqual(["only one value is chosen"]);
  expect(acts).toBeLessThanOrEqual(12);
  await workshop.properties.getByText("says memory where disk stood").waitFor();
  expect(await barriers(page)).toEqual([]);
  await workshop.button("Copy the link").click();
  await page.getByText("Copied.").waitFor();
  const { hash } = new URL(await page.evaluate(() => navigator.clipboard.readText()));

  // The same acts do no harm to the right code.
  await workshop.change("Undo this change");
  await workshop.properties.getByText("Your new code runs under the actions of the old counterexample").waitFor();
  await expect.poll(() => workshop.broken.count()).toBe(0);

  // Another program is not judged by the requests of that run.
  await workshop.write(`const got = disk({ all: [] });
ask("add", (value, request) => { got.all.push(value); answer(request); });
show(() => "got " + got.all);
client(1, "N1", "add", 7);`);
  await page.getByText("The planned requests have changed").waitFor();
  await workshop.labelled("N1", "got 7");

  const friend = await arrive({ hash });
  const fetched: string[] = [];
  friend.context().on("request", (request) => fetched.push(request.url()));
  const question = friend.getByRole("dialog", { name: "This run contains code" });
  await question.getByText("acceptor = memory").waitFor();
  await question.getByRole("button", { name: "Do not open it" }).click();
  await Lab.at(friend);
  expect(fetched.filter((address) => address.includes("script_bg"))).toEqual([]);

  const savedRun = JSON.parse(await decoded(hash));
  savedRun.config.protocol.script.code = "const state = disk({});\nlet hidden = 0;";
  await friend.goto(new URL(`#run=${await encoded(JSON.stringify(savedRun))}`, friend.url()).href);
  await question.getByRole("button", { name: "Run this code" }).click();
  await friend
    .getByRole("alert")
    .getByText(/cannot run\. Line 2: /)
    .waitFor();

  await friend.goto(new URL(hash, friend.url()).href);
  await question.getByRole("button", { name: "Run this code" }).click();
  const theirs = await Workshop.of(friend);
  await theirs.broken.getByText("only one value is chosen").waitFor();
  expect(fetched.some((address) => address.includes("script_bg"))).toBe(true);
  await theirs.button("Back to the planned requests").click();
  await theirs.labelled("N1", "promised 3");
});

const COUNTER = "const next = (() => { let n = 0; return () => ++n; })();";

/** Programs that must end in a sentence, with the line that it names. */
const HARMFUL: readonly (readonly [code: string, line: number, says: RegExp])[] = [
  [ticking("while (true) state.ticks++;"), 4, /ran for too long/],
  [ticking('state.a = ["x".repeat(10_000_000)];'), 4, /state\.a is too large/],
  [ticking('for (let i = 0; i < 1e6; i++) send(me, "ping");'), 4, /too much in one step/],
  [ticking("state.ticks = Date.now();"), 4, /no real clock/],
  [ticking("state.a = state.b = [1];"), 4, /hold the same list/],
  [ticking("state.ticks = next();", "ticks", COUNTER), 3, /two runs diverge in timer\("tick"/],
];

proof(
  "a program that never ends, floods or hides something gets a sentence at its line, and the run goes on",
  async ({ arrive }) => {
    const page = await arrive({ hash: "#protocol=new", reducedMotion: "reduce", expectedError: /a test asked for it/ });
    const workshop = await Workshop.of(page);
    for (const [i, [code, line, says]] of HARMFUL.entries()) {
      await workshop.write(code);
      await workshop.button(/^Reference/).click();
      await workshop.status.getByRole("button", { name: `Line ${line}`, exact: true }).waitFor();
      const sentence = workshop.editor.locator(`.cm-line:nth-child(${line}) + .sentence`);
      expect(await sentence.textContent()).toMatch(says);
      await workshop.write(ticking("state.ticks++;", `version ${i}:`));
      await workshop.labelled("N1", `version ${i}:`);
      const then = await workshop.now();
      const stepped = async () => {
        await workshop.button("Step").click();
        return workshop.now();
      };
      await until(stepped, (now) => now > then, "time goes on");
    }
    // A new engine gets the interpreter too.
    await page
      .locator("sb-page")
      .evaluate((shown) => (shown as unknown as { provokeTrap(): Promise<void> }).provokeTrap());
    await page.getByRole("alert").getByText("It was restarted and your run restored").waitFor();
    await workshop.write(ticking("state.ticks++;", "restored"));
    await workshop.labelled("N1", "restored");
  },
);
