// Our Raft plays the elections of logs. `play()` has run each story, so a story that does not hold is an exception
// here.

import assert from "node:assert/strict";
import { test } from "node:test";
import { story } from "splitbrain/extras";
import { IN_PROOFS } from "../support/proofs.mjs";
import { bug, read, SAMPLES, sample, seededRandom, where } from "./support/logs.mjs";

const LESSON = `stands: node {who=1} stands in {term=2}
votes: node {who=1} votes for {for=2} in {term=3}
counts: node {who=1} counts {from=2} of {term=3}
leads: node {who=1} leads in {term=2}
follows: node {who=1} follows in {term=2}
starts: node {who=1} starts in {term=2}`;

/** Plays a log whose lines, without the word `node`, are separated by commas. */
const play = (lines, name = "test.log") =>
  read({
    "lesson.txt": LESSON,
    [name]: lines
      .split(", ")
      .map((line) => `node ${line}\n`)
      .join(""),
  }).parts[0].play;

const narration = ({ story: text }) =>
  story(text)
    .beats.map(({ text }) => text)
    .join(" ");
const winners = ({ story }) => [...story.matchAll(/^until (S\d+) leads/gm)].map(([, server]) => server);

for (const name of SAMPLES)
  test(`${name} is played to its end, with the leaders of the log, and so is each of its files alone`, () => {
    const files = sample(name);
    for (const { facts, play } of read(files).parts) {
      const terms = new Set(facts.filter(({ kind }) => kind === "leads").map(({ term }) => term));
      assert.deepEqual([play.stop, play.remarks, winners(play).length], [null, [], terms.size]);
    }
    const logs = Object.keys(files).filter((file) => file.endsWith(".log"));
    for (const file of logs.length > 1 ? logs : [])
      for (const { play } of read({ [file]: files[file] }).parts) assert.equal(play.stop, null);
  });

test("the story of a real etcd has its leaders in their terms, its crash and its restart", () => {
  const { play } = read(sample("etcd-plain")).parts[0];
  const actions = play.story.match(/^(crash|restart|until) .*?(is \d|$)/gm);
  assert.deepEqual(actions, [
    "until S2 leads and term of S2 is 2",
    "crash S2",
    "until S1 leads and term of S1 is 3",
    "restart S2",
    "until S2 leads and term of S2 is 4",
  ]);
  assert.match(narration(play), /S2 stands for term 2\. S2 gets the vote of S1 and S3\. S2 wins\./);
});

for (const [file, line, why, shown] of [
  [
    "two-votes.log",
    /term=72, candidate=1/,
    /0 votes for \S*1 in term 72, and has voted for \S*2/,
    /S1 noted vote-refused-already-voted/,
  ],
  [
    "late-votes.log",
    /S2 achieved Majority/,
    /counted a vote of term 17 when it was in term 18/,
    /S3 noted vote-reply-of-other-term/,
  ],
  [
    "term-falls.log",
    /follower at term 7/,
    /is in term 7, and was in term 8/,
    /crash (S\d).*restart \1.*expect term of \1 is 1/s,
  ],
])
  test(`${file} stops at the line of its mistake, and our Raft does otherwise`, () => {
    const files = bug(file);
    const { report, parts } = read(files);
    const { stop, story } = parts[0].play;
    assert.match(files[file].split("\n")[stop.place.line - 1], line);
    assert.match(stop.why, why);
    assert.match(story, shown);
    assert.ok(narration({ story }).includes(`At ${where(report, stop.place)} the log does what our Raft would not.`));
  });

test("a vote that is forgotten in a restart is refused by our restarted server", () => {
  const { stop, story } = play("1 stands in 4, 2 stands in 4, 3 votes for 1 in 4, 3 starts in 4, 3 votes for 2 in 4");
  assert.equal(stop.place.line, 5);
  assert.match(story, /crash S3.*restart S3.*until S3 noted vote-refused-already-voted/s);
});

test("the reason for a stop also has the names of the story's servers", () => {
  const vote = play("0 stands in 2, 2 stands in 2, 1 votes for 0 in 2, 1 votes for 2 in 2").stop;
  assert.match(vote.why_in_story, /^S2 \(the log's \S*1\) votes for S3 \(the log's \S*2\) in term 2/);
  assert.doesNotMatch(vote.why, /the log's/);
  const leader = play("9 follows in 1, 7 leads in 1, 8 leads in 1").stop;
  assert.match(leader.why_in_story, /^S2 \(the log's \S*8\) leads term 1, which S1 \(the log's \S*7\) has won/);
});

test("a second leader of a term is refused", () => {
  const { stop, story } = play("3 follows in 1, 1 leads in 1, 2 leads in 1");
  assert.deepEqual([stop.place.line, winners({ story })], [3, ["S1"]]);
  assert.match(story, /deliver the vote request from S2 to S3/);
});

test("a leader by late votes stops the story only if it cannot have had others", () => {
  const late = "1 stands in 1, 2 votes for 1 in 1, 1 stands in 2, 1 counts 2 of 1, 1 leads in 2";
  const proved = play(`${late}, 3 stands in 2, 2 votes for 3 in 2`);
  assert.equal(proved.stop.place.line, 5);
  assert.match(proved.story, /S1 noted vote-reply-of-other-term/);
  const possible = play(`3 follows in 0, ${late}`);
  assert.equal(possible.stop, null);
  assert.match(possible.remarks.join(), /vote of an earlier term before it won term 2/);
});

for (const [gap, lines, expected, text] of [
  ["a late beginning", "2 follows in 900, 3 follows in 900, 1 leads in 901", ["S1"], /term 901, which is term 1 here/],
  [
    "terms that rose unseen",
    "1 leads in 1, 2 leads in 4, 3 leads in 700",
    ["S1", "S2", "S3"],
    /term 700, which is term 5 here/,
  ],
  [
    "a leader that stands again",
    "3 follows in 1, 2 votes for 1 in 1, 1 leads in 1, 1 leads in 2",
    ["S1", "S1"],
    /story adds that of S2/,
  ],
  ["files that are missing", "1 leads in 1", ["S1"], /S2 \(not in the log\)/],
  ["pre-votes", "2 stands in 1, 3 stands in 1, 1 leads in 1", ["S1"], /takes this for a pre-vote/],
  ["other members", "2 votes for 3 in 1, 1 leads in 1, 2 leads in 2", ["S2"], /may have had other members/],
])
  test(`the story goes on despite ${gap}`, () => {
    const played = play(lines);
    assert.deepEqual([played.stop, winners(played)], [null, expected]);
    assert.match(`${narration(played)} ${played.remarks}`, text);
  });

test("of a long log the first elections are played, or those before its mistake", () => {
  const lines = Array.from({ length: 500 }, (_, i) => `${(i % 101) + 1} leads in ${3 * i + 3}`).join(", ");
  const [healthy, broken] = [play(lines), play(`${lines}, 1 leads in 1500`)];
  assert.deepEqual([healthy.elections, healthy.stop, broken.elections, broken.stop.place.line], [60, null, 60, 501]);
  assert.match(healthy.remarks.join(), /first 60 of 500/);
  assert.throws(() => play(`${lines}, 102 follows in 1`), /102 servers.*at most 101/);
});

test("a file's name stays text", () => {
  const played = play("1 leads in 1, 2 leads in 1", "a\ncrash S1\rprogram ---\u2028<b>.log");
  assert.doesNotMatch(played.story, /^(crash|program)/m);
  assert.equal(story(played.story).title, "The elections in a crash S1 program --- <b>.log");
});

test("whatever a log says, its story runs", () => {
  const seeds = IN_PROOFS ? 300 : 100;
  let stops = 0;
  for (let seed = 1; seed <= seeds; seed++) {
    const draw = seededRandom(seed);
    const below = (limit) => Math.floor(draw() * limit);
    const size = 2 + below(5);
    let term = 1 + below(2) * below(900);
    const lines = Array.from({ length: 1 + below(40) }, () => {
      term += below(2) * below(3);
      const other = 1 + below(size);
      const actions = [
        "stands in",
        "leads in",
        "follows in",
        "starts in",
        `votes for ${other} in`,
        `counts ${other} of`,
      ];
      return `${1 + below(size)} ${actions[below(actions.length)]} ${term - Number(below(12) === 0)}`;
    });
    if (play(lines.join(", ")).stop) stops++;
  }
  assert.ok(stops > 0.1 * seeds && stops < 0.9 * seeds, `${stops} of ${seeds} stop`);
});
