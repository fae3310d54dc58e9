function map(key, line, emit) {
  const words = line.match(/\S+/g) ?? [];
  for (let i = 1; i < words.length; i++) {
    emit([words[i - 1], words[i]], 1);
    emit([words[i - 1]], 1);
  }
}

function partition([word], n) {
  return word.length % n;
}

// The shorter key sorts first, so a
// word's total comes before its pairs.
let total;
function reduce(key, ones, emit) {
  if (key.length === 1) total = ones.length;
  else emit(key, ones.length / total);
}
