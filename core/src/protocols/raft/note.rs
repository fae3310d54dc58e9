//! Notes: the reasons for a server's decisions, mostly why it refused or ignored an input. Many of these decisions
//! change no state and send no message, so the note is their only trace.

crate::base::notes::notes! {
    VoteRefusedStaleTerm "No vote: the candidate's term is over (§5.1).";
    VoteRefusedAlreadyVoted "No vote: it went to another candidate in this term (§5.2).";
    VoteRefusedLogBehind "No vote: the candidate's log is less up to date (§5.4.1).";
    VoteReplyOfOtherTerm "Ignored: the vote belongs to an earlier election (§5.1).";
    VoteReplyAfterElection "Ignored: the election of this term is already decided here (§5.2).";
    VoteReplyFromStranger "Ignored: the vote comes from a server that was not asked.";
    NoTermLeft "No election: there is no term after the last one that a number can hold.";
    EntriesRefusedStaleTerm "Refused: the leader that sent this has been replaced (§5.1).";
    EntriesRefusedTooShort "Refused: the log ends before the entry that should come just before these (§5.3).";
    EntriesRefusedConflict "Refused: the entry just before these has another term here (§5.3).";
    EntriesAlreadyHeld "Nothing to do: the log already holds these entries (§5.3).";
    EntriesFromSecondLeader "Ignored: a term cannot have two leaders (§5.2).";
    AppendReplyOfOtherTerm "Ignored: the reply belongs to an earlier term (§5.1).";
    AppendReplyAfterLeading "Ignored: this server no longer leads the term in which it asked (§5.1).";
    AppendReplyFromStranger "Ignored: the reply comes from a server that was not sent anything.";
    MatchBeyondLog "Ignored: the follower claims entries that this leader does not have.";
    RefusalSettled "Ignored: the refused request has been overtaken; another is on its way (§5.3).";
    SnapshotOutdated "Ignored: a snapshot at least as recent is here already (§7).";
    SnapshotOfUnapplied "Ignored: a snapshot can only replace what has been applied (§7).";
    SnapshotRefusedStaleTerm "Refused: the leader that sent this snapshot has been replaced (§5.1).";
    SnapshotAlreadyHeld "Nothing to do: all that this snapshot replaces is known here to be committed (§7).";
    SnapshotBeyondCounting "Ignored: no log can be as long as this snapshot says.";
    ChunkOutOfPlace "Not taken: the chunk does not begin where what has arrived of the snapshot ends (§7).";
    SnapshotReplyOfOtherTerm "Ignored: the reply to a snapshot belongs to an earlier term (§5.1).";
    SnapshotReplyAfterLeading "Ignored: this server no longer leads the term in which it sent the snapshot (§5.1).";
    SnapshotReplyFromStranger "Ignored: the reply comes from a server that was not sent a snapshot.";
    SnapshotReplySettled "Ignored: the answered chunk has been overtaken; another is on its way (§7).";
    ProposalWithoutLeading "Refused: only the leader takes commands (§5.1).";
    ProposalWhileHandingOver "Refused: this leader is transferring leadership (dissertation §3.10).";
    ReadWithoutLeading "Refused: only the leader knows what is committed (§8).";
    VoteRefusedLeaderHeard "No vote, and no new term: this server hears a leader that relies on it (§6).";
    StandsNotYet "No election yet: this server hears a leader that counts on it (dissertation §6.4.1).";
    PreVoteRefusedStaleTerm "It would not vote: the asking server's term is over (§5.1).";
    PreVoteRefusedLeaderHeard "It would not vote: it hears a leader (dissertation §9.6).";
    PreVoteRefusedLogBehind "It would not vote: the asking server's log is less up to date (§5.4.1).";
    PreVoteReplyOutlived "Ignored: this server no longer asks whether it would be elected.";
    NoQuorum "Steps down: no majority has answered for an election time-out (dissertation §6.2).";
    TransferWithoutLeading "Refused: only the leader can hand over leadership (dissertation §3.10).";
    TransferToNobody "Ignored: leadership can be handed to another server of the cluster only.";
    TransferAbandoned "Goes on leading: the other has not taken over in time (dissertation §3.10).";
    TimeoutNowOutlived "Ignored: the leader that asked this server to stand has been replaced.";
    TimerOutOfPlace "Ignored: this timer means nothing in the present role.";
    ChangeWithoutLeading "Refused: only the leader can change the members (§6).";
    ChangeOfNothing "Ignored: these are the members already, or none at all (§6).";
    ChangeTooLarge "Refused: without joint consensus, one server can be added or removed at a time (dissertation §4.1).";
    ChangeUnderWay "Refused: another change of the members is not committed yet (§6).";
    ChangeWaitsForCommit "Waits: a leader that has committed nothing in its term may not know of another change (dissertation §4.1).";
    StandsNotOutside "No election: this server is no member of the cluster (§6).";
    RemovedFromCluster "Steps down: the cluster goes on without this server, and that is committed (§6).";
    MembershipIsFixed "Ignored: the members cannot be changed from outside (§6).";
    PreVoteReplyOfOtherTerm "Ignored: the answer comes from another term, and this server does not look at such answers.";
}
