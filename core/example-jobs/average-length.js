// Average length of words by their first letter

// An average of averages is none: so a value says how many words there are and how many letters they have.
function map(key, value, emit) {
  for (const word of value.toLowerCase().match(/\p{Letter}[\p{Letter}\p{Mark}]*/gu) ?? []) {
    const letters = [...word];
    emit(letters[0], { words: 1, letters: letters.length });
  }
}

// Sums can be added up in any order and as often as one likes, so a worker may do it before anything travels.
function combine(letter, values) {
  const sum = { words: 0, letters: 0 };
  for (const { words, letters } of values) {
    sum.words += words;
    sum.letters += letters;
  }
  return sum;
}

function reduce(letter, values) {
  const { words, letters } = combine(letter, values);
  count("words", words);
  return (letters / words).toFixed(3);
}

// The alphabet cut into n parts, so that the output of all partitions, one after the other, is in order.
// Letters such as é sort after z.
function partition(letter, n) {
  const place = Math.min(letter.charCodeAt(0) - "a".charCodeAt(0), 25);
  return Math.floor((place * n) / 26);
}
