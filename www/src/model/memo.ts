// Remembers the last result of a computation, for values that every frame asks for.

/** Returns a function that calls `compute` only if `from` has other items than at the last call. */
export function memo<T>(): (from: readonly unknown[], compute: () => T) => T {
  let last: { readonly from: readonly unknown[]; readonly result: T } | undefined;
  return (from, compute) => {
    const isKnown = last?.from.length === from.length && last.from.every((item, i) => item === from[i]);
    if (!last || !isKnown) last = { from, result: compute() };
    return last.result;
  };
}
