// The Web Worker in which the engine runs, so that a long computation does not block the page. The page starts one worker for the run, and
// others for the labs and for histories when they are first used.

import { expose } from "comlink";
import { Host } from "./host.js";
import { laboratory } from "./extras.js";
import { locate } from "./modules.js";
import { seat } from "./guest.js";
import { shrinker } from "./shrinker.js";

const host = Object.assign(new Host(), laboratory, shrinker, { locate, seat });

export type WorkerHost = typeof host;

expose(host);
