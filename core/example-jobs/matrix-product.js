// The rows of A and the columns of B.
const SIZE = param("size", 2);

// Each element goes to every cell of
// the product that needs it.
function map(key, line, emit) {
  if (!line.trim()) return;
  const [name, i, j, x] = JSON.parse(line);
  const isNamed = ["A", "B"].includes(name);
  if (!isNamed || !Number.isFinite(x))
    throw Error('write ["A" or "B",i,j,x]');
  if ((name === "A" ? i : j) >= SIZE)
    throw Error("raise the parameter size");
  for (let n = 0; n < SIZE; n++)
    if (name === "A") emit([i, n], [j, x]);
    else emit([n, j], [i, x]);
}

// An index comes twice if neither of
// its two factors is zero.
function reduce(cell, factors) {
  const first = {};
  let sum = 0;
  for (const [k, x] of factors)
    if (k in first) sum += first[k] * x;
    else first[k] = x;
  return sum;
}
