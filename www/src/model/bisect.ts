// Binary search in sorted lists.

/**
 * The index of the first item for which `isTrue` holds, or the length if there is none. It must hold for all later
 * items too.
 */
export function bisect<T>(items: ArrayLike<T>, isTrue: (item: T, index: number) => boolean): number {
  let low = 0;
  let high = items.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (isTrue(items[middle] as T, middle)) high = middle;
    else low = middle + 1;
  }
  return low;
}
