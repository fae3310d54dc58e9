// The code of the example protocols, in the order of their index.

import index from "../../../../core/example-protocols/index.json";

const FOLDER = "../../../../core/example-protocols";
const FILES = import.meta.glob<string>("../../../../core/example-protocols/*.js", {
  query: "?raw",
  import: "default",
  eager: true,
});

export const PROTOCOLS: ReadonlyMap<string, string> = new Map(
  index.map(({ name }) => [name, FILES[`${FOLDER}/${name}.js`] ?? ""]),
);
