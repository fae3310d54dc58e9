import { expect, test } from "vitest";
import { OUT_OF_MEMORY, trapText, watchMemory } from "../src/trap.js";

test("a trap is blamed on memory only if a module can get no more", () => {
  const trap = new WebAssembly.RuntimeError("unreachable");
  watchMemory({ memory: new WebAssembly.Memory({ initial: 1 }) });
  expect(trapText(trap)).toBe("unreachable");

  watchMemory({ memory: new WebAssembly.Memory({ initial: 1, maximum: 2 }) });
  expect(trapText(trap)).toBe(OUT_OF_MEMORY);
  expect(trapText(new Error("no such node"))).toBe("no such node");
});
