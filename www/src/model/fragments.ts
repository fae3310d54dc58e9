// The URL fragments that features link to. model/places.ts has all addresses.

export const OWN_RAFT = "#your-raft";

/** The fragment of the view of a user's server logs. After `#logs=` comes a lesson, which says how to read them. */
export const LOGS = "#logs";

/** The beginning of a fragment that names a protocol: `#protocol=paxos`. */
export const PROTOCOL = "#protocol=";
