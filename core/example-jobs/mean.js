const COLUMNS = {
  place: "text",
  rain: "number",
};

// A mean of means is wrong, so each value
// is a sum and a count.
function map(key, line, emit) {
  for (const r of parseRows(line, COLUMNS))
    emit(r.place, [r.rain, 1]);
}

function combine(place, parts) {
  return parts.reduce(
    ([a, m], [b, n]) => [a + b, m + n],
  );
}

function reduce(place, parts) {
  const [sum, n] = combine(place, parts);
  return sum / n;
}
