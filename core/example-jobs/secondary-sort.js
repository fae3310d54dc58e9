const COLUMNS = {
  place: "text",
  day: "number",
  degrees: "number",
};

// The day is part of the key, so the
// shuffle sorts by it, as a number.
function map(key, line, emit) {
  for (const r of parseRows(line, COLUMNS))
    emit([r.place, r.day], r.degrees);
}

// All days of a place go to one task.
function partition([place], n) {
  return place.charCodeAt(0) % n;
}
