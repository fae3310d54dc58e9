// How many words occur once, twice and so on, without the words of a side file and the short ones.
const stop = new Set(readFile("stop.txt").split("\n"));
const size = (key, values) => values.length;

function* words(key, line) {
  for (const word of line.split(" ")) if (word.length >= param("letters", 1) && !stop.has(word)) yield [word, fileName()];
}

export const steps = [
  { name: "count", map: words, reduce: (word, files, emit) => emit(word, files.length) },
  { name: "group", map: (key, line, emit) => emit([Number(line.split("\t")[1])], 1), reduce: size, partition: ([times], n) => times % n },
];
