// A stripe counts the words that follow
// one word.
function map(key, line, emit) {
  const words = line.match(/\S+/g) ?? [];
  for (let i = 1; i < words.length; i++)
    emit(words[i - 1], { [words[i]]: 1 });
}

function combine(word, stripes) {
  const sum = Object.create(null);
  for (const stripe of stripes)
    for (const w in stripe)
      sum[w] = (sum[w] ?? 0) + stripe[w];
  return sum;
}

function reduce(word, stripes, emit) {
  const sum = combine(word, stripes);
  let total = 0;
  for (const w in sum) total += sum[w];
  for (const w in sum)
    emit([word, w], sum[w] / total);
}
