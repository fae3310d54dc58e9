import { expect } from "vitest";
import { Lab, until } from "./support/lab.js";
import { PHONE_IN_PROOFS, test } from "./support/visit.js";

test("space plays and pauses, arrows step, and letters open what they name", async ({ arrive }) => {
  const lab = await Lab.at(await arrive());
  const { page } = lab;
  const { keyboard } = page;
  // Nothing was clicked yet: the page has given its element the keys.
  await keyboard.press("Space");
  await lab.playButton("Play").waitFor();
  await lab.rests();
  const at = await lab.now();
  await keyboard.press("ArrowRight");
  await until(
    () => lab.now(),
    (now) => now > at,
    "→ steps forward",
  );
  const on = await lab.now();
  await keyboard.press("ArrowLeft");
  await until(
    () => lab.now(),
    (now) => now < on,
    "← steps back",
  );
  await keyboard.press("Space");
  await lab.playButton("Pause").waitFor();
  await keyboard.press("Space");
  await lab.playButton("Play").waitFor();

  await keyboard.press("f");
  await page.getByRole("menu").waitFor();
  await keyboard.press("ArrowDown");
  await keyboard.press("Escape");
  await until(
    () => page.getByRole("menu").count(),
    (n) => n === 0,
    "Escape closes the menu",
  );
  for (const [key, name] of [
    ["s", "Share this run"],
    ["?", "Shortcuts and legend"],
    ["n", "New run"],
    ["p", "Partition the servers"],
  ] as const) {
    await keyboard.press(key);
    await page.getByRole("dialog", { name }).waitFor();
    await keyboard.press("Escape");
    await until(
      () => page.getByRole("dialog").count(),
      (n) => n === 0,
      `Escape closes ${name}`,
    );
  }
  for (const [key, name] of [
    ["3", "History"],
    ["5", "Checks"],
    ["6", "Steps"],
    ["7", "Rules"],
  ] as const) {
    await keyboard.press(key);
    await lab.section(name).waitFor();
    await keyboard.press(key);
    await lab.section(name).waitFor({ state: "detached" });
  }
  const hasSpeed = (wanted: (value: string) => boolean, description: string) =>
    until(() => lab.speed.inputValue(), wanted, description);
  expect(await lab.speed.inputValue()).toBe("auto");
  // The first press leaves the pace that follows the events, so it sets what the next ones are compared with.
  await keyboard.press(",");
  const before = Number(await hasSpeed((value) => value !== "auto", "a key sets a fixed speed"));
  await keyboard.press(".");
  await hasSpeed((value) => Number(value) === before + 1, ". is faster");
  await keyboard.press(",");
  await hasSpeed((value) => Number(value) === before, ", is slower");
  await keyboard.press("a");
  await hasSpeed((value) => value === "auto", "a lets the events set the pace");
  for (const [key, address] of Object.entries({
    d: "#raft/service",
    2: "#kv",
    4: "#mapreduce",
    8: "#learn",
    9: "#your-raft",
    v: "#logs",
    0: "",
  })) {
    await keyboard.press("1");
    await lab.stage.waitFor();
    await keyboard.press(key);
    await until(
      async () => new URL(page.url()).hash,
      (hash) => hash === address,
      `${key} leads to “${address}”`,
    );
  }
});

test("a character is a key however a keyboard types it, and Ctrl leaves it to the browser", async ({ arrive }) => {
  const lab = await Lab.at(await arrive());
  const { page } = lab;
  const type = (key: string, how: Omit<KeyboardEventInit, "view">) =>
    page.evaluate(
      ([key, how]) => {
        let at = document.activeElement;
        while (at?.shadowRoot?.activeElement) at = at.shadowRoot.activeElement;
        at?.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true, composed: true, ...how }));
      },
      [key, how] as const,
    );
  // As in France and, with AltGr on Windows, in Switzerland.
  await type("6", { shiftKey: true });
  await lab.section("Steps").waitFor();
  await type("7", { ctrlKey: true, altKey: true, modifierAltGraph: true });
  await lab.section("Rules").waitFor();
  await type("S", {});
  await page.getByRole("dialog", { name: "Share this run" }).waitFor();
  await page.keyboard.press("Escape");
  await type("7", { ctrlKey: true });
  await type("n", { metaKey: true });
  await type("F", { shiftKey: true });
  await lab.section("Rules").waitFor();
  expect((await page.getByRole("dialog").count()) + (await page.getByRole("menu").count())).toBe(0);
});

test("after a click the keys are still the page's, also when the button has disappeared, but not in a field", async ({
  arrive,
}) => {
  const lab = await Lab.at(await arrive());
  const { page } = lab;
  const { keyboard } = page;
  const spaceToggles = async () => {
    const before = await lab.playButton("Play").isVisible();
    await keyboard.press("Space");
    await lab.playButton(before ? "Pause" : "Play").waitFor();
  };
  await lab.show("Steps");
  await spaceToggles();
  await lab.server("S2").click();
  await spaceToggles();
  await lab.button("Step").click();
  await spaceToggles();
  await lab.doBreak("Crash the leader");
  await spaceToggles();
  expect(await page.getByRole("menu").count()).toBe(0);

  await page.getByRole("button", { name: "Close the inspector" }).click();
  await keyboard.press("w");
  await page.getByRole("button", { name: "Close why" }).press("Enter");
  await keyboard.press("5");
  await lab.section("Checks").waitFor();
  // The console unfolds ready for typing, and keys typed there are no commands.
  const wasPlaying = await lab.playButton("Pause").isVisible();
  await lab.show("Console");
  await page.getByRole("textbox", { name: "Operation" }).and(page.locator(":focus")).waitFor();
  await keyboard.type("put fish s? p");
  expect(await page.getByRole("textbox", { name: "Operation" }).inputValue()).toBe("put fish s? p");
  expect(await page.getByRole("dialog").or(page.getByRole("menu")).count()).toBe(0);
  expect(await lab.playButton("Pause").isVisible()).toBe(wasPlaying);
});

test("typing after a button fires no shortcut, goes to the console if there is one, and Escape ends it", async ({
  arrive,
}) => {
  const lab = await Lab.paused(await arrive({ hash: "#kv" }));
  const { page } = lab;
  const { keyboard } = page;
  const prompt = page.getByRole("textbox", { name: "Operation" });
  const opensPartition = async () => {
    await keyboard.press("p");
    await page.getByRole("dialog", { name: "Partition the servers" }).waitFor();
    await keyboard.press("Escape");
  };

  await lab.button("Drop the next reply").click();
  await keyboard.type("append x b");
  expect(await prompt.inputValue()).toBe("append x b");
  await prompt.clear();
  await lab.button("Step").press("Enter");
  await keyboard.type("lock v 1");
  expect(await prompt.inputValue()).toBe("lock v 1");
  await keyboard.press("Escape");
  await opensPartition();

  await lab.go("Raft");
  await lab.leader();
  await lab.button("Crash the leader").click();
  await keyboard.type("put x 2");
  await page.getByText("After a button, letters are not shortcuts").waitFor();
  expect([await page.getByRole("dialog").count(), new URL(page.url()).hash]).toEqual([0, "#raft"]);
  await keyboard.press("Escape");
  await opensPartition();
});

test("a server is reached, selected, crashed and restarted by keys alone", async ({ arrive }) => {
  const lab = await Lab.at(await arrive());
  const { page } = lab;
  await lab.fast();
  await tabTo(lab, () => lab.server("S1"));
  await page.keyboard.press("ArrowRight");
  await page.keyboard.press("Enter");
  await page.getByRole("region", { name: "Inspector" }).getByRole("heading", { name: /^S2/ }).waitFor();
  const role = async () => (await lab.servers()).find((server) => server.name === "S2")?.role;
  await page.keyboard.press("c");
  await until(role, (now) => now === "crashed", "c crashes it");
  await page.keyboard.press("c");
  await until(role, (now) => now !== "crashed", "c restarts it");
  await page.keyboard.press("Escape");
  await until(
    () => page.getByRole("region", { name: "Inspector" }).count(),
    (n) => n === 0,
    "Escape deselects",
  );
});

test("a link is cut and opened by keys alone", async ({ arrive }) => {
  const lab = await Lab.at(await arrive());
  const { page } = lab;
  await lab.pause();
  await tabTo(lab, () => page.getByRole("button", { name: "Link S1 – S2, open" }));
  await page.keyboard.press("Enter");
  await page.getByRole("dialog", { name: "Link S1 – S2" }).waitFor();
  await page.keyboard.press("Enter");
  await page.getByRole("button", { name: "Link S1 – S2, cut" }).waitFor();
  await page.keyboard.press("h");
  await page.getByRole("button", { name: "Link S1 – S2, open" }).waitFor();
});

for (const size of PHONE_IN_PROOFS) {
  test(`Tab reaches the header, the stage, the panels and the timeline, and leaves again (${size})`, async ({
    arrive,
  }) => {
    const lab = await Lab.at(await arrive({ size }));
    await lab.page.keyboard.press("Space");
    await lab.playButton("Play").waitFor();
    const seen: string[] = [];
    // After the last control the focus leaves the page for the browser's own.
    for (let i = 0; i < 80 && !seen.includes("outside"); i++) {
      await lab.page.keyboard.press("Tab");
      seen.push(await focused(lab));
    }
    expect(seen.at(-1)).toBe("outside");
    for (const place of [
      /^time: Play/,
      /^time: Speed/,
      /^header: Key.value/,
      /^header: (Share|Menu)/,
      /^faults: More/,
      /^stage: Link/,
      /^stage: S\d/,
      /^panels: Details/,
      /^time: Time/,
    ]) {
      expect(
        seen.some((stop) => place.test(stop)),
        `${place} among ${seen.join(", ")}`,
      ).toBe(true);
    }
  });
}

async function tabTo(lab: Lab, target: () => ReturnType<Lab["button"]>) {
  for (let i = 0; i < 60; i++) {
    await lab.page.keyboard.press("Tab");
    if ((await target().count()) === 1 && (await target().evaluate((one) => one.matches(":focus")))) return;
  }
  throw new Error("Tab does not lead there");
}

/** Where the focus is: a part of the page, and what the focused thing is called. */
function focused(lab: Lab): Promise<string> {
  return lab.page.evaluate(() => {
    let at = document.activeElement;
    if (at === null || at === document.body) return "outside";
    const trail = [at?.localName ?? ""];
    while (at?.shadowRoot?.activeElement) {
      at = at.shadowRoot.activeElement;
      trail.push(at.localName);
    }
    const parts = {
      "sb-stage": "stage",
      "sb-timeline": "time",
      "sb-time-bar": "time",
      "sb-top-bar": "header",
      "sb-fault-bar": "faults",
    };
    const part = Object.entries(parts).find(([element]) => trail.includes(element))?.[1] ?? "panels";
    const name = at?.getAttribute("aria-label") ?? at?.querySelector("title")?.textContent ?? at?.textContent ?? "";
    return `${part}: ${name.replace(/\s+/g, " ").trim()}`;
  });
}
