// The link to a failure that `splitbrain test --watch` serves beside the page:
// `#failure=<hash>/raft.wasm/3B-basic-agreement-1.json`. It holds only names of files in one folder of the page's own
// server, so it cannot make the page fetch from elsewhere.

/** The beginning of such a link. */
export const FAILURE = "#failure=";
/** The folder beside the page. It has a folder for each program, whose name is the program's hash. */
export const FAILURES = "failures";

/** The hash of a program, the name of its file, and the name of a saved run of it. */
export interface ServedFailure {
  readonly hash: string;
  readonly program: string;
  readonly run: string;
}

/** Returns the URL fragment that opens a failure. */
export const failureLink = ({ hash, program, run }: ServedFailure): string => `${FAILURE}${hash}/${program}/${run}`;

/** Reads a URL fragment; null if it is not a whole link to a failure. */
export function servedFailureIn(fragment: string): ServedFailure | null {
  const [, hash, program, run] = /^#failure=([0-9a-f]{16})\/([\w-]+\.wasm)\/([\w-]+\.json)$/.exec(fragment) ?? [];
  return hash && program && run ? { hash, program, run } : null;
}
