// What the demonstrations of Raft read from the run, so that a conclusion is also true while a rule is off.

import type { NodeId } from "splitbrain";
import type { ServiceStaging } from "../../key-value/demonstrations/staging.js";

export const termOf = (staging: ServiceStaging, id: NodeId): number => staging.node(id).server?.term ?? 0;
export const leads = (staging: ServiceStaging, id: NodeId): boolean => staging.node(id).server?.role === "leader";
