// The calls of the WebAssembly modules that our manuals document. All others are marked as internal in the published
// types, so a new export is internal until it is listed here. tests/package/public-calls.test.ts compares the list with
// the manuals.

/** @type {(name: string, members: string) => string[]} */
const classWith = (name, members) => [name, ...members.split(/\s+/).map((member) => `${name}.${member}`)];

const ENGINE = [
  "EngineError",
  "initSync",
  "setInterpreter",
  "setProtocolInterpreter",
  ...classWith("JobReader", "flow records lineage trial"),
  ...classWith(
    "Playground",
    `open fromScript preset config defaultConfig act step stepBack runUntil seek frame checks rules script fingerprint submit jobOutput
    stepsSince why explain explainSteps marks branches switchBranch taskTimeout
    logs stateMachines operation operations operationsWith clientHistory dropNextReply service serviceBetween operationTime`,
  ),
];

/**
 * The public functions, classes and members, by the name of their module's file.
 * @type {Record<string, string[]>}
 */
export const PUBLIC_CALLS = {
  splitbrain: ENGINE,
  labs: [
    ...ENGINE,
    ...classWith("History", "open judge"),
    ..."readLogs askAboutLogs canArise canFollowersArise largerCluster repairsBy repairStory".split(" "),
  ],
  script: ["initSync", "run", "runProtocol", "Model"],
};

const MARK =
  "@internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.";

/** Every class has these members, which are as public as the class. */
const LIFECYCLE = ["constructor", "free"];

/**
 * Returns the types that wasm-bindgen wrote, with the mark on each function, class and member that is not public.
 * @type {(types: string, publicCalls: string[]) => string}
 */
export function withInternalMarks(types, publicCalls) {
  /** @type {string[]} */
  const lines = [];
  /** @type {string | undefined} */
  let openClass;

  for (const line of types.split("\n")) {
    const name = declaredIn(line, openClass);
    if (name !== undefined && !publicCalls.includes(name)) appendMark(lines, openClass ? "    " : "");
    lines.push(line);

    if (line.startsWith("export class ")) openClass = name;
    if (line === "}") openClass = undefined;
  }
  return lines.join("\n");
}

/**
 * Returns the name of the call that a line declares, such as `story` or `Playground.act`.
 * @type {(line: string, openClass: string | undefined) => string | undefined}
 */
function declaredIn(line, openClass) {
  if (openClass === undefined) return /^export (?:class|function) (\w+)/.exec(line)?.[1];
  const member = /^ {4}(?:\w+ )*(\w+)[(:]/.exec(line)?.[1];
  return member === undefined || LIFECYCLE.includes(member) ? undefined : `${openClass}.${member}`;
}

/**
 * Adds the mark to the comment with which `lines` end, or as a new comment. Editors show only a call's last comment.
 * @type {(lines: string[], indent: string) => void}
 */
function appendMark(lines, indent) {
  if (lines.at(-1) === `${indent} */`) lines.splice(-1, 0, `${indent} *`, `${indent} * ${MARK}`);
  else lines.push(`${indent}/** ${MARK} */`);
}
