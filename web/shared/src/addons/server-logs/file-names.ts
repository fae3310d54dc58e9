// Files that lie beside logs and quote their lines. Read as logs, they would add servers and events.

/** A log pattern file has a name that ends with `patterns` or `lesson`, with or without `.txt`. */
export const isPatternFile = (name: string): boolean => /\b(patterns|lesson)(\.txt)?$/i.test(name);

/** Returns true for a document such as a saved report. */
export const isDocument = (name: string): boolean => /\.(md|svg|html)$/i.test(name);
