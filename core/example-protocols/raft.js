// Raft (Ongaro and Ousterhout, 2014), with the names of Figure 2. Left out: snapshots and changes of membership.
// `append` is answered with the value's place in the log, where the leaders' empty entries do not count.

// Indexes start at 1, so log[0] is a placeholder.
const saved = disk({ currentTerm: 0, votedFor: null, log: [{ term: 0 }] });
const state = memory({ role: "follower", leaderId: null, votes: [], commitIndex: 0, nextIndex: {}, matchIndex: {} });
const TIMEOUT = [400, 800];
const lastIndex = () => saved.log.length - 1;
const committed = () => saved.log.slice(1, state.commitIndex + 1).filter((entry) => entry.request);

// A newer term in any message makes the node a follower. Returns false if the message is of an older term.
function isCurrent(term) {
  if (term > saved.currentTerm) {
    if (state.role === "leader") after(TIMEOUT, "election");
    [saved.currentTerm, saved.votedFor, state.role, state.leaderId] = [term, null, "follower", null];
  }
  return term === saved.currentTerm;
}

// Elections (§5.2). N1 stands first, so that a new cluster need not wait.
start(() => after(me === "N1" && saved.currentTerm === 0 ? 20 : TIMEOUT, "election"));
timer("election", () => {
  [saved.votedFor, state.role, state.leaderId, state.votes] = [me, "candidate", null, [me]];
  const term = ++saved.currentTerm;
  send(others, "RequestVote", { term, lastLogIndex: lastIndex(), lastLogTerm: saved.log.at(-1).term });
  after(TIMEOUT, "election");
});

// A vote goes only to a log that is at least as new as the voter's, so a leader has all committed entries (§5.4.1).
on("RequestVote", ({ term, lastLogIndex, lastLogTerm }, from) => {
  const ownTerm = saved.log.at(-1).term;
  const upToDate = lastLogTerm > ownTerm || (lastLogTerm === ownTerm && lastLogIndex >= lastIndex());
  const voteGranted = isCurrent(term) && (saved.votedFor ?? from) === from && upToDate;
  if (voteGranted) {
    saved.votedFor = from;
    after(TIMEOUT, "election");
  }
  reply("Vote", { term: saved.currentTerm, voteGranted });
});

on("Vote", ({ term, voteGranted }, from) => {
  if (!isCurrent(term) || state.role !== "candidate" || !voteGranted || state.votes.includes(from)) return;
  if (state.votes.push(from) < majority) return;
  [state.role, state.leaderId] = ["leader", me];
  for (const node of others) [state.nextIndex[node], state.matchIndex[node]] = [saved.log.length, 0];
  saved.log.push({ term }); // An empty entry of the new term commits the older ones with it (§8).
  stop("election");
  replicate();
});

// The client may ask twice, so the leader looks for the request in its log first.
ask("append", (value, request) => state.leaderId && send(state.leaderId, "Forward", { value, request }));
on("Forward", ({ value, request }) => {
  if (state.role !== "leader" || tell(request) || saved.log.some((entry) => entry.request === request)) return;
  saved.log.push({ term: saved.currentTerm, request, value });
  replicate();
});
function tell(request) {
  const place = committed().findIndex((entry) => entry.request === request) + 1;
  if (place > 0) answer(request, place);
  return place > 0;
}

// Log replication (§5.3). A message without entries is the heartbeat.
timer("heartbeat", replicate);
function replicate() {
  if (state.role !== "leader") return;
  for (const node of others) {
    const [term, prevLogIndex, leaderCommit] = [saved.currentTerm, state.nextIndex[node] - 1, state.commitIndex];
    const [prevLogTerm, entries] = [saved.log[prevLogIndex].term, saved.log.slice(prevLogIndex + 1)];
    send(node, "AppendEntries", { term, prevLogIndex, prevLogTerm, entries, leaderCommit });
  }
  after(150, "heartbeat");
}

on("AppendEntries", ({ term, prevLogIndex, prevLogTerm, entries, leaderCommit }, from) => {
  const refusal = { success: false, index: Math.min(prevLogIndex, saved.log.length) };
  if (!isCurrent(term)) return reply("Appended", { term: saved.currentTerm, ...refusal });
  [state.role, state.leaderId] = ["follower", from];
  after(TIMEOUT, "election");
  if (saved.log[prevLogIndex]?.term !== prevLogTerm) return reply("Appended", { term, ...refusal });
  let index = prevLogIndex;
  // Only a conflict cuts the log: a late message must not take back what a newer one has brought.
  for (const entry of entries) if (saved.log[++index]?.term !== entry.term) saved.log.splice(index, Infinity, entry);
  state.commitIndex = Math.max(state.commitIndex, Math.min(leaderCommit, index));
  reply("Appended", { term, success: true, index });
});

// The commit rule: a majority has the entry, and it is of the leader's own term (§5.4.2, Figure 8).
on("Appended", ({ term, success, index }, from) => {
  if (!isCurrent(term) || state.role !== "leader") return;
  if (success) state.matchIndex[from] = Math.max(state.matchIndex[from], index);
  state.nextIndex[from] = Math.max(state.matchIndex[from] + 1, success ? 0 : Math.min(index, state.nextIndex[from]));
  const copies = 1 + others.filter((node) => state.matchIndex[node] >= index).length;
  if (!success || copies < majority || saved.log[index].term !== term) return;
  while (state.commitIndex < index) {
    const { request } = saved.log[++state.commitIndex];
    if (request) tell(request);
  }
});

always("a term has at most one leader", () => {
  const terms = everywhere(() => state.role === "leader" && saved.currentTerm).filter(Boolean);
  return new Set(terms).size === terms.length;
});
always("a leader has every entry that was committed up to its term", () => {
  const all = everywhere(() => ({ ...saved, role: state.role, commit: state.commitIndex }));
  const has = (leader, node) => leader.log[node.commit]?.term === node.log[node.commit]?.term;
  return all.every((a) => a.role !== "leader" || all.every((b) => b.currentTerm > a.currentTerm || has(a, b)));
});
always("no two nodes commit different entries at one index", () => {
  const logs = everywhere(() => saved.log.slice(0, state.commitIndex + 1));
  const longest = logs.reduce((a, b) => (b.length > a.length ? b : a));
  return logs.every((log) =>
    log.every(({ term, request }, i) => term === longest[i].term && request === longest[i].request),
  );
});
always("an answered append stays in its place at a majority", () => {
  const logs = everywhere(() => saved.log.map((entry) => entry.request).filter(Boolean));
  const copies = (one) => logs.filter((log) => log[one.answer - 1] === one.request).length;
  return asked.every((one) => !one.answered || copies(one) >= majority);
});
always("each append has its own place, after all that were answered before", () => {
  const done = asked.filter((one) => one.answered);
  return done.every((a) =>
    done.every((b) => a === b || (a.ended < b.began ? a.answer < b.answer : a.answer !== b.answer)),
  );
});
eventually("every append is answered, and every node has it", () => {
  return asked.every((one) => one.answered) && everywhere(committed).every((log) => log.length === asked.length);
});

client(200, "N1", "append", "a");
client(900, "N2", "append", "b");
client(1600, "N3", "append", "c");
client(2400, "N1", "append", "d");
client(3200, "N2", "append", "e");

show(
  () => `${state.role} ${saved.currentTerm} · commit ${state.commitIndex}/${lastIndex()}`,
  () => saved.currentTerm,
);
