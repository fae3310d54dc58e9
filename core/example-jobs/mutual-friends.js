// Both friends emit the same key,
// because the pair is sorted.
function map(key, line, emit) {
  const [me, ...all] = line
    .split(/:?[\s,;]+/)
    .filter(Boolean);
  for (const friend of all)
    emit([me, friend].sort(), all);
}

function reduce(pair, [a, b = []]) {
  return a.filter((x) => b.includes(x));
}
