// Further seeds, sizes and variations of a claim run only in `make proofs`, which sets PROOFS=1.

export const IN_PROOFS = Boolean(process.env.PROOFS);

/**
 * Returns the items in the proofs, and none otherwise.
 * @type {<Item>(...items: Item[]) => Item[]}
 */
export const inProofs = (...items) => (IN_PROOFS ? items : []);
