// The rules that have a switch in the tools of Raft, by their names, with what to try without them.

export const ADVICE = {
  "one-vote-a-term": "Now pause, fire the election timers of two followers, and play: a server votes for both.",
  "election-restriction":
    "Now cut off a follower, and send a command. Once that is committed, pause, heal, fire the follower's election timer, and play: it wins without the entry.",
  "random-election-timeout": "Now play for a moment, and crash the leader: the followers time out together.",
  "majority-to-commit": "Now cut off the leader, and send a command to each side: both sides commit.",
} as const;
