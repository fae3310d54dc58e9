// The public items of the crate, compared with those of the latest release. README.md says why that covers the earlier ones.

import { keepsWorking, LATEST, run } from "./promise.js";

keepsWorking(
  "the crate has every public item that it had, and no enum or public struct has grown",
  ({ commit }) => run(["tools/semver.sh", commit]),
  [LATEST],
);
