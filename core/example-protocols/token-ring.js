// A token ring (Le Lann, "Distributed Systems: Towards a Formal Approach", 1977). One token goes round, and only the
// node that has it may enter the critical section. `enter` is answered with its turn: 1 for the first to enter.
// The paper elects a node to replace a lost token. Here each pass is repeated until it is confirmed, so the token is
// never lost, but the ring waits for a node that is down.

// The token counts its passes, and lists the requests that it has served. `pass` is the last that this node has taken.
const token = disk({ pass: 0, served: [], here: false, unconfirmed: false });
const section = memory({ inside: false, waiting: [] });
const next = () => nodes[(nodes.indexOf(me) + 1) % nodes.length];

// N1 makes the token, once. After a crash a node goes on where it was.
start(() => {
  if (me === "N1" && token.pass === 0) take(1, []);
  else if (token.here) leave();
  else offer();
});

// The client may ask several nodes for one request, but it enters only once.
const turn = (request) => token.served.indexOf(request) + 1;
ask("enter", (_, request) => (turn(request) ? answer(request, turn(request)) : section.waiting.push(request)));

// A token that comes again is confirmed again, because the first confirmation may be lost. But it is taken only once.
on("token", ({ pass, served }) => {
  reply("taken", { pass });
  if (pass > token.pass) take(pass, served);
});

// One request for each visit, so that no node keeps the token from the others.
function take(pass, served) {
  Object.assign(token, { pass, served, here: true, unconfirmed: false });
  section.waiting = section.waiting.filter((request) => !turn(request));
  section.inside = section.waiting.length > 0;
  if (section.inside) {
    const request = section.waiting.shift();
    answer(request, token.served.push(request));
  }
  after(section.inside ? 300 : 100, "leave");
}

// The node gives the token up before it sends it: it cannot know when the next node begins to use it.
timer("leave", leave);
function leave() {
  [section.inside, token.here, token.unconfirmed] = [false, false, true];
  offer();
}

timer("again", offer);
function offer() {
  if (!token.unconfirmed) return;
  send(next(), "token", { pass: token.pass + 1, served: token.served });
  after(200, "again");
}

on("taken", ({ pass }) => {
  if (pass !== token.pass + 1) return;
  token.unconfirmed = false;
  stop("again");
});

const count = (look) => everywhere(look).filter(Boolean).length;
always("there is at most one token", () => {
  const passes = everywhere(() => token.pass);
  const onItsWay = () => token.unconfirmed && passes[nodes.indexOf(next())] <= token.pass;
  return count(() => token.here || onItsWay()) <= 1;
});
always("a node is inside only with the token", () => count(() => section.inside && !token.here) === 0);
always("no two requests get the same turn", () => {
  const turns = asked.filter((one) => one.answered).map((one) => one.answer);
  return new Set(turns).size === turns.length;
});
eventually("everyone who asked has entered", () => asked.every((one) => one.answered));

client(50, "N2", "enter");
client(100, "N3", "enter");
client(1200, "N1", "enter");
client(2400, "N3", "enter");

show(
  () => `${section.inside ? "inside" : token.here ? "token" : "no token"} · ${section.waiting.length} waiting`,
  () => (section.inside ? 2 : token.here),
);
