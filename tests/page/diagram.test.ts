import { text } from "node:stream/consumers";
import { expect } from "vitest";
import { barriers } from "./support/accessibility.js";
import { idle } from "./support/held-clock.js";
import { Lab, until } from "./support/lab.js";
import { PHONE_IN_PROOFS, test } from "./support/visit.js";

/** A moment after the first election, in microseconds. The keys begin there, so it decides which events they reach. */
const MOMENT = 400_000;

for (const size of PHONE_IN_PROOFS) {
  test(`the diagram shows an election, by pointer and by keyboard, and saves it (${size})`, async ({ arrive }) => {
    const page = await arrive({ size, colorScheme: size === "desk" ? "light" : "dark", hasTouch: size === "phone" });
    const lab = await Lab.at(page);
    await until(
      () => lab.now(),
      (now) => now > MOMENT,
      "the leader has sent its first heartbeats",
    );
    await lab.pause();
    await lab.goTo(MOMENT);
    await lab.view("Diagram");
    const diagram = page.getByRole("application", { name: "Space-time diagram" });
    const announcement = page.locator("sb-diagram").getByRole("status");
    await announcement.getByText("timer ran out").waitFor();
    await until(
      () => page.getByText(/^Replaying the run: /).count(),
      (count) => count === 0,
      "the diagram has reached the moment shown",
    );

    // By keyboard: an event, what caused it, and that moment.
    const sentence = async () => ((await announcement.textContent()) ?? "").trim();
    const press = async (key: string) => {
      const before = await sentence();
      await diagram.press(key);
      return until(sentence, (text) => text !== before && /^\d/.test(text), `${key} tells of another event`);
    };
    const now = await lab.now();
    const [back, forth] = ["ArrowLeft", "ArrowRight"];
    await press(forth);
    await press(back);
    const effect = await press(back);
    const cause = await press(`Shift+${back}`);
    const at = (text: string) => Math.round(Number.parseFloat(text) * 1e6);
    expect(at(cause)).toBeLessThan(at(effect));
    expect(await barriers(page)).toEqual([]);
    await diagram.press("Enter");
    await until(
      () => lab.now(),
      (shown) => Math.abs(shown - at(cause)) < 100 && shown < now,
      "Enter goes to the moment of the event",
    );
    await diagram.press("Escape");

    // The length in view says how far the diagram is zoomed.
    const inView = page.getByText(/ in view$/);
    const before = await inView.textContent();
    await diagram.press("+");
    await until(
      () => inView.textContent(),
      (length) => length !== before,
      "plus zooms in",
    );
    await diagram.press("0");

    // By pointer: with the whole run in view, there are messages all along the lanes.
    const box = await diagram.boundingBox();
    if (!box) throw new Error("The diagram has no size.");
    for (let part = 0.2; !/^\d/.test(await sentence()) && part < 0.9; part += 0.01) {
      const at = [box.x + part * box.width, box.y + 0.4 * box.height] as const;
      if (size === "phone") await page.touchscreen.tap(...at);
      else await page.mouse.move(...at);
      await idle(page);
    }
    await until(sentence, (text) => /^\d/.test(text), "pointing at an event tells what it is");
    if (size === "phone") await page.getByRole("button", { name: "Go there" }).waitFor();

    for (const [form, wanted] of [
      ["svg", /^<svg [\s\S]*>S1<\/text>/],
      ["mermaid", /^sequenceDiagram\n[\s\S]*S\d->>S\d: vote request/],
      ["shiviz", /^\(\?<host>[\s\S]*\nS1 \{"S1":1\} /],
      ["trace", /"flow_in":true/],
    ] as const) {
      const download = page.waitForEvent("download");
      await page.getByRole("combobox", { name: "Save what is in view" }).selectOption(form);
      expect(await text(await (await download).createReadStream())).toMatch(wanted);
    }
  });
}
