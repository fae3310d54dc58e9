// Serves the built page for all tests.

import { existsSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { serve } from "../../../tools/serve.mjs";

export default async function setup(project) {
  const dist = fileURLToPath(new URL("../../../www/dist", import.meta.url));
  if (!existsSync(dist)) throw new Error("There is no built page to test: run make build.");
  if (!process.env.CHROME) throw new Error("CHROME must name a Chromium: make test sets it.");
  const server = await serve(dist, 0, "127.0.0.1", { offersWorker: true });
  project.provide("address", server.address);
  const hostile = new URL("../../../web/modules/script/hostile.json", import.meta.url);
  project.provide("hostile", existsSync(hostile) ? JSON.parse(readFileSync(hostile, "utf8")) : []);
  project.provide("ownProgram", readFileSync(new URL("../../jobs/own-program.json", import.meta.url), "utf8"));
  return server.close;
}
