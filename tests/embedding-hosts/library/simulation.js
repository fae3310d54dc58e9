import { simulate } from "splitbrain/simulation";

// A story by name needs one more script, which is imported on demand.
const run = await simulate("raft/election");
document.body.append(`The leader is ${run.untilLeader()}.`);
