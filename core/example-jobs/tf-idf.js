// No task sees all files, so a first job
// counts them.
const tally = {
  name: "count files",
  map(key, line, emit) {
    // A line's key is "path:number".
    const path = key.replace(/:\d+$/, "");
    emit(fileName(), path);
  },
  reduce(name, paths, emit) {
    if (new Set(paths).size > 1)
      throw Error(`2 files named ${name}`);
    count("files");
    emit(name, null);
  },
};

const score = {
  name: "score",
  input: "original",
  map(key, line, emit) {
    for (const word of line.split(/\s+/))
      if (word) emit(word, fileName());
  },
  reduce(word, files, emit) {
    const tf = new Map();
    for (const f of files)
      tf.set(f, (tf.get(f) ?? 0) + 1);
    const all = previous.counters.files;
    const idf = Math.log(all / tf.size);
    for (const [file, n] of tf)
      emit([word, file], n * idf);
  },
};

export const steps = [tally, score];
