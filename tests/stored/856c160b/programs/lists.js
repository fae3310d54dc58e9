function map(key, line, emit) {
  emit(...line.split(" "));
}

function reduce(place, things, emit) {
  emit(place, things.join(","));
}
