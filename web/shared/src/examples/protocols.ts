// The code of the example protocols, in the order of their index.

import { PROTOCOL_NAMES } from "./protocol-index.js";

const FOLDER = "../../../../core/example-protocols";
const FILES = import.meta.glob<string>("../../../../core/example-protocols/*.js", {
  query: "?raw",
  import: "default",
  eager: true,
});

export const PROTOCOLS: ReadonlyMap<string, string> = new Map(
  PROTOCOL_NAMES.map((name) => [name, FILES[`${FOLDER}/${name}.js`] ?? ""]),
);
