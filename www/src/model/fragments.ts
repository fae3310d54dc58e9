// The URL fragments that features link to. model/places.ts has all addresses.

export const OWN_RAFT = "#your-raft";

/** Returns the address that runs the course's tests of lab 1, 2 or 3 on our own systems. */
export const addressOfTests = (lab: number): string => `${OWN_RAFT}/lab-${lab}`;

/** Returns the lab that such an address names after its slash; undefined for any other text. */
export const labWithTestsAt = (section: string): number | undefined =>
  /^lab-[123]$/.test(section) ? Number(section.at(-1)) : undefined;

/** The fragment of the view of a user's server logs. After `#logs=` comes a lesson, which says how to read them. */
export const LOGS = "#logs";

/** The beginning of a fragment that names a protocol: `#protocol=paxos`. */
export const PROTOCOL = "#protocol=";
