// The shuffle brings duplicates together.
function map(key, line, emit) {
  const words = line.match(/\S+/g) ?? [];
  for (const word of words)
    emit(word, null);
}

function reduce(word, _, emit) {
  emit(word, null);
}
