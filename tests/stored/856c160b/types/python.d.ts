/**
 * Lets the runs of `splitbrain/simulation` and `splitbrain/extras` in this thread run jobs in Python as well as in JavaScript. It loads
 * the engine too. It needs Node.
 */
export function enablePython(): Promise<void>;
