// The names of a job's files, as `File` in core/src/protocols/mapreduce/job.rs writes them. The page also needs them for
// a draft, and the command for a folder on disk, where the engine has no job to ask.

/** Returns the name of the file that a map task writes for a reduce task. */
export const intermediateName = (map: number, reduce: number): string => `mr-${map}-${reduce}`;

/** Returns the name of a reduce task's output, or of a map task's in a job without reduce tasks. */
export const outputName = (task: number): string => `mr-out-${task}`;

export const isOutputName = (name: string): boolean => /^mr-out-\d+$/.test(name);
