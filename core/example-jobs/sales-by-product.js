const COLUMNS = {
  day: "optional",
  product: "text",
  units: "number",
};

function map(key, line, emit) {
  // The header and empty lines give no row.
  const rows = parseRows(line, COLUMNS);
  for (const { product, units: n } of rows)
    // A value can be an object.
    emit(product, { sum: n, max: n });
}

// A combiner gets some of the values,
// and reduce gets its result as one
// more value. So it must be associative:
// a sum of sums is the sum, and a max
// of maxima is the max. A median of
// medians is not the median.
function combine(product, values) {
  return values.reduce((a, b) => ({
    sum: a.sum + b.sum,
    max: Math.max(a.max, b.max),
  }));
}

function reduce(product, values) {
  const all = combine(product, values);
  return `sum ${all.sum}, max ${all.max}`;
}
