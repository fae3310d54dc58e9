// A token ring (Le Lann, "Distributed Systems: Towards a Formal Approach", 1977). One token goes round, and only the
// node that has it may enter the critical section. `enter` is answered with the number of the token's pass.
// The paper elects a node to replace a lost token. Here each pass is repeated until it is confirmed, so the token is
// never lost, but the ring waits for a node that is down.

// The token counts its passes. `pass` is the highest number that this node has taken.
const token = disk({ pass: 0, here: false, unconfirmed: false });
const section = memory({ inside: false, waiting: [] });
const next = () => nodes[(nodes.indexOf(me) + 1) % nodes.length];

// N1 makes the token, once. After a crash a node goes on where it was.
start(() => {
  if (me === "N1" && token.pass === 0) take(1);
  else if (token.here) leave();
  else offer();
});

ask("enter", (_, request) => {
  if (!section.waiting.includes(request)) section.waiting.push(request);
});

// A token that comes again is confirmed again, because the first confirmation may be lost. But it is taken only once.
on("token", ({ pass }) => {
  reply("taken", { pass });
  if (pass > token.pass) take(pass);
});

// One request for each visit, so that no node keeps the token from the others.
function take(pass) {
  [token.pass, token.here, token.unconfirmed] = [pass, true, false];
  section.inside = section.waiting.length > 0;
  if (section.inside) answer(section.waiting.shift(), pass);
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
  send(next(), "token", { pass: token.pass + 1 });
  after(200, "again");
}

on("taken", ({ pass }) => {
  if (pass !== token.pass + 1) return;
  token.unconfirmed = false;
  stop("again");
});

const count = (look) => everywhere(look).filter(Boolean).length;
always("at most one node has the token", () => count(() => token.here) <= 1);
always("a node is inside only with the token", () => count(() => section.inside && !token.here) === 0);
eventually("everyone who asked has entered", () => asked.every((one) => one.answered));

client(50, "N2", "enter");
client(100, "N3", "enter");
client(1200, "N1", "enter");
client(2400, "N3", "enter");

show(
  () => `${section.inside ? "inside" : token.here ? "token" : "no token"} · ${section.waiting.length} waiting`,
  () => (section.inside ? 2 : token.here),
);
