// The URL fragments that name a place in the page.

export const OWN_RAFT = "#your-raft";

/** The fragment of the view of a user's server logs. After `#logs=` comes a lesson, which says how to read them. */
export const LOGS = "#logs";
export const isLogs = (hash: string) => hash === LOGS || hash.startsWith(`${LOGS}=`);

/** The beginning of a fragment that names a protocol: `#protocol=paxos`. */
export const PROTOCOL = "#protocol=";
