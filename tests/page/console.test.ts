import { expect } from "vitest";
import { Lab, until } from "./support/lab.js";
import { PHONE_IN_PROOFS, test } from "./support/visit.js";

for (const size of PHONE_IN_PROOFS) {
  test(`the console remembers what was sent and completes verbs and keys (${size})`, async ({ arrive }) => {
    const lab = await Lab.paused(await arrive({ size, hash: "#kv" }));
    const { page } = lab;
    const line = page.getByRole("textbox", { name: "Operation" });
    await lab.send("C1", "put name Ishmael");
    await lab.send("C2", "put number 7");
    await lab.transcript.getByText("put number 7").waitFor();

    await line.fill("half");
    await line.press("ArrowUp");
    expect(await line.inputValue()).toBe("put number 7");
    await line.press("ArrowUp");
    await line.press("ArrowUp");
    expect(await line.inputValue()).toBe("put name Ishmael");
    await line.press("ArrowDown");
    await line.press("ArrowDown");
    expect(await line.inputValue()).toBe("half");

    await line.fill("ap");
    await line.press("Tab");
    expect(await line.inputValue()).toBe("append ");
    await page.keyboard.type("n");
    const offers = page.getByRole("group", { name: "Completions" });
    await offers.getByRole("button", { name: "number" }).waitFor();
    await page.keyboard.type("am");
    await line.press("Tab");
    expect(await line.inputValue()).toBe("append name ");
    await line.fill("get n");
    await offers.getByRole("button", { name: "number" }).click();
    expect(await line.inputValue()).toBe("get number ");
    await line.press("Enter");
    await page.getByRole("button", { name: "Run to the answer" }).click();
    expect(await lab.replied("C2", "get number")).toBe('"7"');
    await lab.rests();
    // Where there is nothing to complete, Tab goes on.
    await line.focus();
    await page.keyboard.press("Tab");
    await lab.button("Send").and(page.locator(":focus")).waitFor();

    await lab.send("C1", "help");
    await page.getByText("removes the key").waitFor();
  });

  test(`an example is answered in a paused run, and the transcript rewinds with time (${size})`, async ({ arrive }) => {
    const lab = await Lab.paused(await arrive({ size, hash: "#kv" }));
    const start = await lab.now();
    await lab.button("Example: put x 1").click();
    expect(await lab.replied("C1", "put x 1")).toBe("ok");
    await lab.rests();
    await lab.page.getByRole("textbox", { name: "Operation" }).fill("C2 get x");
    await lab.page.keyboard.press("Enter");
    const followed = lab.transcript.locator("[aria-current=true]");
    await followed.getByText("C2> get x").waitFor();
    await lab.transcript.getByRole("button", { name: "put x 1" }).click();
    await followed.getByText("put x 1").waitFor();

    await lab.goTo(start + 1_000);
    expect(await lab.transcript.getByRole("listitem").allInnerTexts()).toEqual([
      expect.stringMatching(/put x 1\s+waiting: sent to S\d/),
    ]);
  });

  test(`steady traffic is set by sliders, and stays out of the transcript (${size})`, async ({ arrive }) => {
    const lab = await Lab.paused(await arrive({ size, hash: "#kv" }));
    const { page } = lab;
    await lab.send("C1", "put mine 1");
    await lab.button("Settings of the traffic").click();
    const slider = (name: string) => page.getByRole("slider", { name });
    const isOn = () => page.getByRole("switch", { name: "Steady traffic" }).isChecked();
    // Settings are kept while no client is under load.
    await slider("Keys").fill("2");
    await slider("Clients under load").fill("2");
    await page.getByText("2 clients, a pause of 60 ms, 2 keys, 60% writes").waitFor();
    await until(isOn, (on) => on, "the clients are under load");
    await slider("Writes").fill("1000");
    await slider("Compare-and-sets").fill("500");
    await slider("Deletes").fill("800");
    await until(
      () => slider("Compare-and-sets").getAttribute("aria-valuetext"),
      (text) => text === "20%",
      "compare-and-sets give way to deletes",
    );
    await lab.fast();
    await lab.play();
    // The engine keeps only the last 256 operations of the traffic.
    await lab.leader(({ committed }) => committed > 300);
    await lab.pause();
    expect(await lab.transcript.getByRole("listitem").allInnerTexts()).toEqual([
      expect.stringMatching(/put mine 1\s+ok/),
    ]);

    await page.getByRole("switch", { name: "Steady traffic" }).click();
    await page.getByText("no client is under load").waitFor();
    await lab.show("Steps");
    const steps = (await lab.stepsAfter(0)).map(({ text }) => text).join("\n");
    expect(steps).toMatch(/delete [xy]/);
    expect(steps).not.toMatch(/get [xy]|(cas|delete) [zuvw]\b/);
  });
}

test("a pasted block is sent as separate commands, and a long value can be read whole", async ({ arrive }) => {
  const lab = await Lab.paused(await arrive({ hash: "#kv" }));
  const { page } = lab;
  const long = "0123456789".repeat(30);
  await page.getByRole("textbox", { name: "Operation" }).focus();
  await page.keyboard.insertText(`put user {"name":"Ann"}\nput long ${long}\nget long\n`);
  await page.keyboard.press("Enter");
  await page.getByText("was read as {name:Ann}").waitFor();
  await page.getByRole("button", { name: "Run to the answer" }).click();
  await lab.transcript.getByRole("button", { name: "Show all" }).click();
  expect(await page.getByRole("group", { name: "Value", exact: true }).innerText()).toBe(long);
  expect(await lab.transcript.getByRole("listitem").count()).toBe(3);
});

test("a demonstration repeats without its rule, and a clean run keeps the violated one", async ({ arrive }) => {
  const lab = new Lab(await arrive({ hash: "#kv/show/retry/4" }));
  const { page } = lab;
  await lab.stage.getByRole("button", { name: /^C1, client, append x a, attempt 2/ }).waitFor();
  await lab.button("See it without the rule").click();
  await lab.demonstration.getByText("without the rule “Detect duplicates”").waitFor();
  await lab.conclude();
  await lab.stage.getByText("applied twice", { exact: true }).first().waitFor();

  await lab.button("Try it yourself").click();
  await lab.transcript.getByText("append x a").waitFor();
  await lab.button("Crash the leader").click();
  const warning = page.getByText("“Detect duplicates” is off. A property was violated earlier.");
  await warning.waitFor();
  await lab.button("Start a clean run").click();
  await warning.waitFor({ state: "hidden" });
  await lab.unfold("What if a rule is off?");
  expect(await page.getByRole("switch", { name: "Detect duplicates" }).isChecked()).toBe(true);
  await lab.button(/my run/).click();
  await warning.waitFor();
});

test("the users of a sharded service have a console, and one click moves shards", async ({ arrive }) => {
  const lab = new Lab(await arrive({ hash: "#shards" }));
  await lab.button("Example: get x").waitFor();
  await lab.pause();
  await lab.button("Example: put x 1 at 0").click();
  expect(await lab.replied("U1", "put x 1 at 0")).toBe("ok");
  await lab.showMe("A shard moves to another group");
  await lab.conclude();
  await lab.page.getByText("Each group now serves six shards").waitFor();
  await lab.button("Done").click();
  await lab.fast();
  await lab.play();
  await lab.button("Join: group 2").click();
  await lab.page
    .getByRole("listitem")
    .filter({ hasText: /Group 2\s+6 shards/ })
    .waitFor();
  await lab.button("Leave: group 1").click();
  await lab.page
    .getByRole("listitem")
    .filter({ hasText: /Group 1\s+no shards/ })
    .waitFor();
  await lab.page.getByRole("list", { name: "Groups" }).getByText("12 shards").waitFor();
  await lab.send("U2", "get x");
  expect(await lab.replied("U2", "get x")).toBe("1 (version 1)");

  await lab.page.goto(new URL("#story=without/frozen-shard-refuses", lab.page.url()).href);
  await lab.page.getByRole("button", { name: "U1, client, idle, put k old at 0 → done" }).waitFor();
});
