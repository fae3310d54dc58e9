import { expect, test, vi } from "vitest";
import { unknownWord } from "../src/engine/unknown-word.js";

vi.mock("../src/engine/extras.js", () => ({ splitbrain: { unknownWord: () => Promise.reject(new Error("Offline")) } }));

test("a mistyped word is named even if the engine cannot be downloaded", async () => {
  const error = await unknownWord("a panel", "log", ["logs"]);
  expect(error.message).toBe("`log` is not a panel");
});
