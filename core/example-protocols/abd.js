// The ABD register (Attiya, Bar-Noy and Dolev, "Sharing Memory Robustly in Message-Passing Systems", 1995).
// Any two majorities share a node, so a read meets every finished write. No leader is elected.
// As in the paper there is one writer, N1, and every node reads. Both requests are answered with { version, value }.

const WRITER = "N1";
const copy = disk({ version: 0, value: null });
const writer = disk({ requests: [] });
// The requests that this node works on, each with the message of its phase and the nodes that have replied to it.
const work = memory({ open: {} });

// A write that the client asks for twice keeps its version. Otherwise it could come back after a later write.
ask("write", (value, request) => send(WRITER, "forward", { value, request }));
on("forward", ({ value, request }) => {
  if (!writer.requests.includes(request)) writer.requests.push(request);
  begin(request, "store", { version: writer.requests.indexOf(request) + 1, value });
});

// A read first finds the newest version at a majority.
ask("read", (_, request) => work.open[request] || begin(request, "query", { version: 0, value: null }));
on("query", ({ request }) => reply("found", { ...copy, request }));
on("found", ({ version, value, request }, from) => {
  const job = work.open[request];
  if (job?.phase !== "query") return;
  if (version > job.newest.version) job.newest = { version, value };
  // That version may be at one node only. The read stores it at a majority, so that no later read finds an older one.
  if (hasMajority(job, from)) begin(request, "store", job.newest);
});

on("store", ({ version, value, request }) => {
  if (version > copy.version) [copy.version, copy.value] = [version, value];
  reply("stored", { version, request });
});
on("stored", ({ version, request }, from) => {
  const job = work.open[request];
  if (job?.phase === "store" && version === job.newest.version && hasMajority(job, from)) finish(request);
});

function begin(request, phase, newest) {
  work.open[request] = { phase, newest, replied: [] };
  sendPhase(request);
}

function hasMajority(job, from) {
  if (!job.replied.includes(from)) job.replied.push(from);
  return job.replied.length >= majority;
}

function finish(request) {
  answer(request, work.open[request].newest);
  delete work.open[request];
}

// Messages get lost, so a phase goes out again to the nodes that have not replied.
function sendPhase(request) {
  const { phase, newest, replied } = work.open[request];
  const silent = nodes.filter((node) => !replied.includes(node));
  send(silent, phase, phase === "store" ? { ...newest, request } : { request });
  after(400, "again");
}
timer("again", () => Object.keys(work.open).forEach(sendPhase));

// Together the two claims say that the register is linearizable: the versions give the order.
always("no request sees an older version than one that was answered before it", () => {
  const done = asked.filter((one) => one.answered);
  const follows = (a, b) => b.answer.version >= a.answer.version + (b.name === "write" ? 1 : 0);
  return done.every((a) => done.every((b) => b.began < a.ended || follows(a, b)));
});
always("a version has the value of its write", () => {
  const [writes] = everywhere(() => writer.requests.map((request) => asked.find((one) => one.request === request)));
  const written = [null, ...writes.map((write) => write.value)].map((value) => JSON.stringify(value));
  return asked.every(({ answer }) => !answer || JSON.stringify(answer.value) === written[answer.version]);
});
eventually("every request is answered", () => asked.every((one) => one.answered));

// Three times a write, with reads close behind it.
for (const [i, value] of ["red", "blue", "green"].entries()) {
  client(100 + 1200 * i, "N1", "write", value);
  client(120 + 1200 * i, "N1", "read");
  client(220 + 1200 * i, "N2", "read");
  client(320 + 1200 * i, "N3", "read");
}

show(
  () => `version ${copy.version} · ${JSON.stringify(copy.value).slice(0, 14)}`,
  () => copy.version,
);
