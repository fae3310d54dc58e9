// `splitbrain/python`. It is bundled with the command, whose code it shares.

import { withPython } from "@splitbrain/python/interpreter.js";
import { setInterpreter } from "@splitbrain/shared/internal/extras.js";
import { run } from "splitbrain/script";
import { simulate } from "splitbrain/simulation";
import { loadPython } from "./python.js";

export async function enablePython(): Promise<void> {
  // The first simulation loads the engine and sets its interpreter, so it must not come later.
  const first = await simulate();
  first.free();

  const python = await loadPython();
  setInterpreter(withPython(run, python));
}
