// A MapReduce program with every function that one can have. It fails on one record.
function map(key, value, emit) {
  if (value.includes("sleeps")) throw new Error("a bad record");
  for (const word of value.split(/\s+/).filter(Boolean)) {
    emit(word, 1);
    count(word.length > 3 ? "long" : "short");
  }
}

function combine(key, values) {
  return values.map(Number).reduce((a, b) => a + b);
}

function reduce(key, values) {
  return values.map(Number).reduce((a, b) => a + b);
}

function partition(key, n) {
  return key.length % n;
}
