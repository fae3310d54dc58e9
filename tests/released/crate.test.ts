// The public items of the crate, compared with those of a release. core/Cargo.toml lists what may differ.

import { keepsWorking, run } from "./promise.js";

keepsWorking("the crate has every public item that it had", ({ commit }) => run(["tools/semver.sh", commit]));
