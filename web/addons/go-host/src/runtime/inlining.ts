// Finds the address of the trees in which Go records which calls it has inlined (`gofunc` in its runtime's
// `moduledata`).

/** The words of `moduledata` that can hold the address. Which one does depends on the version of Go. */
const CANDIDATES = { from: 36, to: 52 };

/**
 * Returns the first candidate for the address that `fits`; null if none does. `moduledata` begins with the addresses
 * `header` and `names`, of the line table and of its function names.
 */
export function addressOfTrees(
  view: DataView,
  header: number,
  names: number,
  fits: (address: number) => boolean,
): number | null {
  const wordAt = (at: number) => view.getUint32(at, true);
  for (let at = 0; at + 8 * CANDIDATES.to <= view.byteLength; at += 8) {
    if (wordAt(at) !== header || wordAt(at + 8) !== names) continue;
    for (let word = CANDIDATES.from; word < CANDIDATES.to; word++)
      if (fits(wordAt(at + 8 * word))) return wordAt(at + 8 * word);
  }
  return null;
}
