// Without a reduce, the pairs are the
// output.
function map(key, line, emit) {
  const [path, status] =
    line.match(/\S+/g) ?? [];
  if (!path) return;
  if (!/^\d{3}$/.test(status))
    throw Error("word 2 is no status code");
  if (Number(status) >= 500)
    emit(path, status);
}
