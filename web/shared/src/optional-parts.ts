// The large files of the site that few elements need. `splitbrain copy` leaves them out, and the page says which flag
// adds one.

/**
 * The two files of Pyodide, which the build checks against its version. A name never gets other contents, so browsers
 * can keep them. The build adds our modules and bytecode to the library, so that name also has the file's hash.
 */
export const PYTHON_FILES = {
  wasm: "python/pyodide-314.0.8.wasm",
  stdlib: "python/stdlib-314.0.8-810f79540576.zip",
} as const;

/** The size of both. A server that compresses them does not announce it. */
export const PYTHON_BYTES = 12_707_037;

export const PYTHON_NOTICES = "python/NOTICES.txt";

/** Each part, under the name of its flag. `files` matches its paths in the site, also those of earlier releases. */
export const OPTIONAL_PARTS = {
  texts: { about: "the long sample texts for MapReduce jobs", files: /\/(moby-dick|addresses)(-[\w-]{8})?\.json$/ },
  go: { about: 'the example Raft in Go, for buttons="all"', files: /\/raft(-[\w-]{8})?\.wasm$/ },
  python: { about: "Python, for MapReduce jobs", files: /^python\// },
} as const;

export type OptionalPart = keyof typeof OPTIONAL_PARTS;
