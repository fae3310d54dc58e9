const tally = {
  name: "count",
  map(key, line, emit) {
    for (const word of line.split(/\s+/))
      if (word) emit(word, 1);
  },
  reduce: (word, ones) => ones.length,
};

// One key brings all counts together.
const select = {
  name: "select",
  map(key, line, emit) {
    const [word, n] = line.split("\t");
    emit(null, [word, Number(n)]);
  },
  *reduce(_, all) {
    // The first sort breaks ties.
    all.sort().sort((a, b) => b[1] - a[1]);
    yield* all.slice(0, param("k", 3));
  },
};

export const steps = [tally, select];
