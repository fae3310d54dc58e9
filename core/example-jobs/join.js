const SHOPS = { id: "text", shop: "text" };
const SALES = { id: "text", item: "text" };

// Rows of both tables with the same
// shop number meet in one reduce call.
function map(key, line, emit) {
  if (/^shops\b/i.test(fileName()))
    for (const r of parseRows(line, SHOPS))
      emit(r.id, { shop: r.shop });
  else
    for (const r of parseRows(line, SALES))
      emit(r.id, { item: r.item });
}

function reduce(id, rows, emit) {
  const shops = rows.filter((r) => r.shop);
  const sales = rows.filter((r) => r.item);
  for (const { shop } of shops)
    for (const { item } of sales)
      emit(id, `${shop},${item}`);
}
