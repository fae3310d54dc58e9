// The Web Worker in which the engine runs, so that a long computation does not block the page. The page starts one
// worker for the run, and others for stories, the diagram and searches when they are first used.

import { expose } from "comlink";
import "./error-fields.js";
import { callExtras } from "./extras.js";
import { Host } from "./host.js";
import { locate } from "./modules.js";
import { setGuest } from "./stored-guest.js";

const host = Object.assign(new Host(), { locate, setGuest, callExtras });

export type WorkerHost = typeof host;

expose(host);
