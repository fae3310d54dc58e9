// The example programs of the editor. They are the interpreter's own examples, which are tested there.

const files: Record<string, string> = import.meta.glob("../../../web/script/examples/*.js", {
  query: "?raw",
  import: "default",
  eager: true,
});

export interface Example {
  readonly name: string;
  readonly code: string;
}

/** The name of an example: the comment in its first line, or else its file name. */
const named = (path: string, code: string) => {
  const name =
    /^\/\/ (\S.{2,60})\n/.exec(code)?.[1] ?? (/([^/]+)\.js$/.exec(path)?.[1] ?? path).replaceAll(/[-_]/g, " ");
  return name.charAt(0).toUpperCase() + name.slice(1);
};

/** The examples. Word count comes first, since it is the best known. */
export const EXAMPLES: readonly Example[] = Object.entries(files)
  .map(([path, code]): Example => ({ name: named(path, code), code }))
  .sort((one, other) => Number(/^word count/i.test(other.name)) - Number(/^word count/i.test(one.name)));
