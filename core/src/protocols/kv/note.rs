//! Notes: the reasons why a server or a client ignored an input, or did less than expected.

use crate::protocols::raft;

crate::base::notes::notes! {
    + Raft(raft::Note);
    AnsweredBefore "Answered from the session table: this command was already executed (§8).";
    AlreadyWaiting "Nothing to do: an earlier copy of this request is already waiting for its answer.";
    RequestOutlived "Ignored: the client has moved on to a later command, so it has its answer (§8).";
    SkippedDuplicate "Skipped: this command was already executed, under the same number (§8).";
    TurnedAwayAtIndex "The client is redirected: a different command was applied at its index.";
    TurnedAwayFromTerm "The client is redirected: this server no longer leads the term in which it took the command.";
    TurnedAwayBySnapshot "The client is redirected: a snapshot replaced its command's index before this server applied it.";
    SnapshotUnreadable "The state stays as it is: these bytes are not a snapshot of it.";
    NotForServer "Ignored: a server sends no requests, so it expects no answers.";
    ReplyOfOtherLife "Ignored: the answer is meant for another session of this clerk.";
    ReplyOutlived "Ignored: the operation has returned already.";
    RedirectOutlived "Ignored: this clerk is no longer waiting for that server.";
    ReplyFromStranger "Ignored: the answer comes from a node that is not one of the servers.";
    NotForClerk "Ignored: a clerk executes nothing and has no Raft.";
    NobodyToAsk "Cannot send: this clerk knows no servers.";
    TimerOutOfPlace "Ignored: this timer is no longer needed.";
    NoSuchLock "Ignored: this clerk does not hold that lock.";
}
