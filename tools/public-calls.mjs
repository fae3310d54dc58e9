// The calls of the WebAssembly modules that our manuals document. The published types have no others, so a new export is
// internal until it is listed here. tests/package/public-calls.test.ts compares the types with the manuals.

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
  script: ["initSync", "run", "runProtocol", ...classWith("Model", "initial step reads")],
};

/**
 * The types that no public call uses, but a manual names: those of the command's JSON.
 * @type {Record<string, string[]>}
 */
export const FURTHER_TYPES = { labs: ["HistoryReport", "JobProblem", "LogsReport", "SearchBatch", "Story"] };
