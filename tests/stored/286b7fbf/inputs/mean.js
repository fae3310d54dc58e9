// The mean rain of each city. It fails on a record without a number.
function map(key, line, emit) {
  const [city, rain] = line.split(",");
  console.log("read", key);
  count("rows");
  emit(city, { sum: Number(rain), rows: 1 });
}

function combine(city, parts) {
  return parts.reduce((a, b) => ({ sum: a.sum + b.sum, rows: a.rows + b.rows }));
}

function reduce(city, parts) {
  const { sum, rows } = combine(city, parts);
  return sum / rows;
}
