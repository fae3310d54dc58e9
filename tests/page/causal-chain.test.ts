// The space-time diagram at the violation of a protocol's property.

import { text } from "node:stream/consumers";
import { expect } from "vitest";
import { barriers } from "./support/accessibility.js";
import { encoded } from "./support/code.js";
import { Lab, until } from "./support/lab.js";
import { PHONE_IN_PROOFS, test } from "./support/visit.js";

/** The chain takes a second, which is more than the diagram shows at first. The chatter is no part of it. */
const CODE = `const s = memory({ state: "calm" });
start(() => after(1000, me === "N1" ? "spark" : "chat"));
timer("chat", () => send("N1", "chatter"));
on("chatter", () => {});
timer("spark", () => send("N2", "light", { with: "<b>fire</b>" }));
on("light", () => after(980, "fuse"));
timer("fuse", () => send("N3", "bang"));
on("bang", () => { s.state = null; });
always("all are calm", () => everywhere(() => s.state).every(Boolean));`;

for (const size of PHONE_IN_PROOFS)
  test(`a link to a violation shows its causal chain in the diagram, and lists it (${size})`, async ({ arrive }) => {
    const protocol = { nodes: 3, script: { code: CODE } };
    const config = { servers: 0, clients: 0, workers: 0, seed: 1, latency: [10_000, 10_000], protocol };
    const saved = { at: 2_000_000, step: Number.MAX_SAFE_INTEGER };
    const run = JSON.stringify({ splitbrain: 2, engine: "1.0.0", config, acts: [], saved });
    const page = await arrive({ size, hash: `#run=${await encoded(run)}` });
    const lab = new Lab(page);
    await lab.button("Run this code").click();
    await page.getByRole("heading", { name: "This violates “all are calm”." }).waitFor();
    await lab.view("Diagram");
    const diagram = page.locator("sb-diagram");
    await diagram.getByText("bold and numbered: led to the violation").waitFor();

    // The picture has all numbers in view, and names only the messages of the chain.
    const drawn = async () => {
      const download = page.waitForEvent("download");
      await diagram.getByRole("combobox", { name: "Save what is in view" }).selectOption("svg");
      const svg = await text(await (await download).createReadStream());
      return [...svg.matchAll(/>(\d|light|bang|chatter)<\/text>/g)].map(([, word]) => word).sort();
    };
    const words = await until(drawn, (all) => all.includes("light"), "the beginning of the chain is drawn");
    expect(words).toEqual(["1", "2", "3", "4", "5", "bang", "light"]);

    await diagram.getByRole("button", { name: "Chain" }).press("Enter");
    const lines = diagram.getByRole("list", { name: "What led to the violation" }).getByRole("listitem");
    await lines.nth(1).getByText('N2 got “light” {with: "<b>fire</b>"} from N1.').waitFor();
    await lines.nth(3).getByText("It set s.state to null.").waitFor();
    expect(await barriers(page)).toEqual([]);

    await lines.getByRole("button", { name: "at 1.010 s" }).press("Enter");
    await diagram.getByText("80 ms in view").waitFor();
    expect(await drawn()).toEqual(["1", "2", "light"]);
  });
