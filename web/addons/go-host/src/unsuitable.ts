// The notice for a Raft that cannot take the tests of snapshots. It has a file of its own, so that the page can show it
// without the host.

export const WITHOUT_SNAPSHOTS =
  "Your Raft has no method Snapshot(index int, snapshot []byte), as in the course until 2020. So snapshots are not tested.";
