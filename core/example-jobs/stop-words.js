// Every task can read a side file.
const stop = new Set(
  readFile("stop.txt").split(/\s+/),
);

function map(key, line, emit) {
  const words = line.match(/\S+/g) ?? [];
  for (const word of words)
    if (!stop.has(word)) emit(word, 1);
}

function reduce(word, ones) {
  return ones.length;
}
