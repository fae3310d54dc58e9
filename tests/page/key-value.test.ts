import { expect } from "vitest";
import { Lab } from "./support/lab.js";
import { test } from "./support/visit.js";

test("a value of a megabyte, and keys that JavaScript objects would stumble over, are stored like any other", async ({
  arrive,
}) => {
  const lab = await Lab.at(await arrive({ hash: "#kv" }));
  await lab.fast();
  await lab.send("C1", `put big ${"m".repeat(1_000_000)}`);
  await lab.send("C1", "get big");
  expect(await lab.replied("C1", "get big")).toMatch(/^"m+…"$/);

  for (const key of ["__proto__", "constructor", "hasOwnProperty"]) {
    await lab.send("C1", `put ${key} of-${key}`);
    await lab.replied("C1", `put ${key} of-${key}`);
    await lab.send("C1", `get ${key}`);
    expect(await lab.replied("C1", `get ${key}`)).toBe(`"of-${key}"`);
  }
});

test("what is not an operation is answered with what would be one, and stays in the line", async ({ arrive }) => {
  const lab = await Lab.paused(await arrive({ hash: "#kv" }));
  for (const line of ["", "put", "frobnicate x", "get"]) {
    await lab.send("C1", line);
    await expect.poll(() => lab.page.getByRole("alert").textContent()).toMatch(/put x 1|get x/);
    expect(await lab.page.getByRole("textbox", { name: "Operation" }).inputValue()).toBe(line);
  }
});
