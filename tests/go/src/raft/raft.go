// Package raft is a small Raft in the form of the MIT 6.5840 labs, after Figure 2 and Figure 13 of the paper
// (https://raft.github.io/raft.pdf). It is an example to read and to change: build it with Splitbrain's file beside
// it, and its servers run in the page's cluster.
package raft

import (
	"bytes"
	"math/rand"
	"sync"
	"time"

	"6.5840/labgob"
	"6.5840/labrpc"
)

const (
	heartbeat       = 100 * time.Millisecond
	electionTimeout = 300 * time.Millisecond // At least; up to twice as long.
)

// A Role is what a server is in its current term.
type Role int

const (
	Follower Role = iota
	Candidate
	Leader
)

// An Entry is one entry of the log.
type Entry struct {
	Term    int
	Command interface{}
}

// A Raft is one server.
type Raft struct {
	mu        sync.Mutex // Protects all fields below.
	peers     []*labrpc.ClientEnd
	persister *Persister
	me        int
	applyCh   chan ApplyMsg

	// Saved before the server answers a request (see persist).
	currentTerm       int
	votedFor          int // -1: none.
	log               []Entry
	lastIncludedIndex int // The snapshot replaces all entries up to this one. log[0] keeps its term.
	snapshot          []byte

	role             Role
	electionDeadline time.Time
	commitIndex      int
	lastApplied      int
	committed        *sync.Cond // Wakes the applier.

	// For the leader: the next entry to send to each server, and the last one that the server surely has.
	nextIndex  []int
	matchIndex []int
}

// Make starts a server. `persister` holds what it saved before a crash, if it did.
func Make(peers []*labrpc.ClientEnd, me int, persister *Persister, applyCh chan ApplyMsg) *Raft {
	rf := &Raft{peers: peers, me: me, persister: persister, applyCh: applyCh, votedFor: -1, log: make([]Entry, 1)}
	rf.committed = sync.NewCond(&rf.mu)
	rf.nextIndex = make([]int, len(peers))
	rf.matchIndex = make([]int, len(peers))
	rf.readPersist()
	rf.commitIndex = rf.lastIncludedIndex
	rf.lastApplied = rf.lastIncludedIndex
	rf.resetElectionTimer()
	go rf.ticker()
	go rf.applier()
	return rf
}

// GetState returns the current term and whether this server believes that it is the leader.
func (rf *Raft) GetState() (int, bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	return rf.currentTerm, rf.role == Leader
}

// Start adds a command to the log, if this server is the leader. It returns at once: the command may still be lost.
func (rf *Raft) Start(command interface{}) (int, int, bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if rf.role != Leader {
		return -1, rf.currentTerm, false
	}
	rf.log = append(rf.log, Entry{rf.currentTerm, command})
	rf.persist()
	rf.replicateToAll()
	return rf.lastIndex(), rf.currentTerm, true
}

// ---- The log ----

func (rf *Raft) lastIndex() int { return rf.lastIncludedIndex + len(rf.log) - 1 }

func (rf *Raft) termAt(index int) int { return rf.log[index-rf.lastIncludedIndex].Term }

// after returns a copy of the entries after an index. A copy, because messages are encoded when the lock is free again.
func (rf *Raft) after(index int) []Entry {
	return append([]Entry{}, rf.log[index-rf.lastIncludedIndex+1:]...)
}

// persist saves what the server must still know after a crash.
func (rf *Raft) persist() {
	var state bytes.Buffer
	e := labgob.NewEncoder(&state)
	e.Encode(rf.currentTerm)
	e.Encode(rf.votedFor)
	e.Encode(rf.lastIncludedIndex)
	e.Encode(rf.log)
	rf.persister.Save(state.Bytes(), rf.snapshot)
}

func (rf *Raft) readPersist() {
	state := rf.persister.ReadRaftState()
	if len(state) == 0 {
		return
	}
	d := labgob.NewDecoder(bytes.NewReader(state))
	for _, field := range []interface{}{&rf.currentTerm, &rf.votedFor, &rf.lastIncludedIndex, &rf.log} {
		if err := d.Decode(field); err != nil {
			panic(err)
		}
	}
	rf.snapshot = rf.persister.ReadSnapshot()
}

// call sends a request, and frees the lock until the reply is there. Everything may have changed by then.
func (rf *Raft) call(peer int, method string, args interface{}, reply interface{}) bool {
	rf.mu.Unlock()
	defer rf.mu.Lock()
	return rf.peers[peer].Call(method, args, reply)
}

// ---- Elections (§5.2, §5.4.1) ----

func (rf *Raft) resetElectionTimer() {
	rf.electionDeadline = time.Now().Add(electionTimeout + time.Duration(rand.Int63n(int64(electionTimeout))))
}

// ticker starts an election when the server has not heard from a leader for too long.
func (rf *Raft) ticker() {
	for {
		rf.mu.Lock()
		if !time.Now().Before(rf.electionDeadline) {
			if rf.role != Leader {
				rf.startElection()
			}
			rf.resetElectionTimer()
		}
		wait := time.Until(rf.electionDeadline)
		rf.mu.Unlock()
		time.Sleep(wait)
	}
}

func (rf *Raft) startElection() {
	rf.role = Candidate
	rf.currentTerm++
	rf.votedFor = rf.me
	rf.persist()
	args := RequestVoteArgs{rf.currentTerm, rf.me, rf.lastIndex(), rf.termAt(rf.lastIndex())}
	votes := 1
	for peer := range rf.peers {
		if peer == rf.me {
			continue
		}
		go func(peer int) {
			rf.mu.Lock()
			defer rf.mu.Unlock()
			var reply RequestVoteReply
			if !rf.call(peer, "Raft.RequestVote", &args, &reply) {
				return
			}
			rf.observe(reply.Term)
			if reply.VoteGranted && rf.role == Candidate && rf.currentTerm == args.Term {
				votes++
				if votes == len(rf.peers)/2+1 {
					rf.lead()
				}
			}
		}(peer)
	}
}

func (rf *Raft) lead() {
	rf.role = Leader
	for peer := range rf.peers {
		rf.nextIndex[peer] = rf.lastIndex() + 1
		rf.matchIndex[peer] = 0
	}
	go rf.sendHeartbeats(rf.currentTerm)
}

// observe makes the server a follower if others are in a newer term (§5.1).
func (rf *Raft) observe(term int) {
	if term > rf.currentTerm {
		rf.role = Follower
		rf.currentTerm = term
		rf.votedFor = -1
		rf.persist()
	}
}

type RequestVoteArgs struct {
	Term         int
	CandidateId  int
	LastLogIndex int
	LastLogTerm  int
}

type RequestVoteReply struct {
	Term        int
	VoteGranted bool
}

// RequestVote answers a candidate.
func (rf *Raft) RequestVote(args *RequestVoteArgs, reply *RequestVoteReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.observe(args.Term)
	reply.Term = rf.currentTerm
	free := rf.votedFor == -1 || rf.votedFor == args.CandidateId
	if args.Term == rf.currentTerm && free && rf.isUpToDate(args.LastLogIndex, args.LastLogTerm) {
		reply.VoteGranted = true
		rf.votedFor = args.CandidateId
		rf.persist()
		rf.resetElectionTimer()
	}
}

// isUpToDate is the election restriction (§5.4.1): a server votes only for candidates whose log has all that its own
// has.
func (rf *Raft) isUpToDate(lastIndex int, lastTerm int) bool {
	myTerm := rf.termAt(rf.lastIndex())
	return lastTerm > myTerm || lastTerm == myTerm && lastIndex >= rf.lastIndex()
}

// ---- Replication (§5.3, §5.4.2) ----

func (rf *Raft) sendHeartbeats(term int) {
	for {
		rf.mu.Lock()
		if rf.role != Leader || rf.currentTerm != term {
			rf.mu.Unlock()
			return
		}
		rf.replicateToAll()
		rf.mu.Unlock()
		time.Sleep(heartbeat)
	}
}

// stillLeads takes note of the term in a reply.
func (rf *Raft) stillLeads(term int, replyTerm int) bool {
	rf.observe(replyTerm)
	return rf.role == Leader && rf.currentTerm == term
}

func (rf *Raft) replicateToAll() {
	for peer := range rf.peers {
		if peer != rf.me {
			go rf.replicate(peer, rf.currentTerm)
		}
	}
}

// replicate sends a follower the entries that it lacks. If the logs differ further back, it tries again from there.
func (rf *Raft) replicate(peer int, term int) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	for rf.role == Leader && rf.currentTerm == term {
		previous := rf.nextIndex[peer] - 1
		if previous < rf.lastIncludedIndex {
			rf.sendSnapshot(peer)
			return
		}
		args := AppendEntriesArgs{term, previous, rf.termAt(previous), rf.after(previous), rf.commitIndex}
		var reply AppendEntriesReply
		if !rf.call(peer, "Raft.AppendEntries", &args, &reply) || !rf.stillLeads(term, reply.Term) {
			return
		}
		if reply.Success {
			rf.matched(peer, previous+len(args.Entries))
			return
		}
		if reply.ConflictIndex > rf.matchIndex[peer] {
			rf.nextIndex[peer] = reply.ConflictIndex
		}
	}
}

// matched notes that a follower has the leader's log up to an index. Replies may come in any order.
func (rf *Raft) matched(peer int, index int) {
	if index > rf.matchIndex[peer] {
		rf.matchIndex[peer] = index
		rf.nextIndex[peer] = index + 1
		rf.advanceCommit()
	}
}

// advanceCommit commits the last entry that a majority has. An entry of an earlier term is committed only together
// with one of the current term (§5.4.2, Figure 8).
func (rf *Raft) advanceCommit() {
	for index := rf.lastIndex(); index > rf.commitIndex && rf.termAt(index) == rf.currentTerm; index-- {
		count := 1
		for peer := range rf.peers {
			if peer != rf.me && rf.matchIndex[peer] >= index {
				count++
			}
		}
		if count > len(rf.peers)/2 {
			rf.commit(index)
			return
		}
	}
}

func (rf *Raft) commit(index int) {
	if index > rf.commitIndex {
		rf.commitIndex = index
		rf.committed.Signal()
	}
}

type AppendEntriesArgs struct {
	Term         int
	PrevLogIndex int
	PrevLogTerm  int
	Entries      []Entry
	LeaderCommit int
}

type AppendEntriesReply struct {
	Term          int
	Success       bool
	ConflictIndex int // Where the leader should try again.
}

// AppendEntries answers a leader.
func (rf *Raft) AppendEntries(args *AppendEntriesArgs, reply *AppendEntriesReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if !rf.follow(args.Term, &reply.Term) {
		return
	}
	if args.PrevLogIndex > rf.lastIndex() {
		reply.ConflictIndex = rf.lastIndex() + 1
		return
	}
	if args.PrevLogIndex > rf.lastIncludedIndex && rf.termAt(args.PrevLogIndex) != args.PrevLogTerm {
		// Skip the whole term that differs, not only one entry (end of §5.3).
		conflict := args.PrevLogIndex
		for conflict-1 > rf.lastIncludedIndex && rf.termAt(conflict-1) == rf.termAt(args.PrevLogIndex) {
			conflict--
		}
		reply.ConflictIndex = conflict
		return
	}
	// An old message must not shorten the log, so only an entry that differs replaces the rest.
	for i, entry := range args.Entries {
		index := args.PrevLogIndex + 1 + i
		if index > rf.lastIncludedIndex && (index > rf.lastIndex() || rf.termAt(index) != entry.Term) {
			rf.log = append(rf.log[:index-rf.lastIncludedIndex], args.Entries[i:]...)
			rf.persist()
			break
		}
	}
	reply.Success = true
	rf.commit(min(args.LeaderCommit, args.PrevLogIndex+len(args.Entries)))
}

// follow accepts the sender as the leader, unless its term is over.
func (rf *Raft) follow(term int, current *int) bool {
	rf.observe(term)
	*current = rf.currentTerm
	if term < rf.currentTerm {
		return false
	}
	rf.role = Follower
	rf.resetElectionTimer()
	return true
}

// applier gives committed commands and installed snapshots to the service, without holding the lock.
func (rf *Raft) applier() {
	rf.mu.Lock()
	for {
		for rf.lastApplied >= rf.commitIndex {
			rf.committed.Wait()
		}
		message := ApplyMsg{}
		if rf.lastApplied < rf.lastIncludedIndex {
			rf.lastApplied = rf.lastIncludedIndex
			message.SnapshotValid = true
			message.Snapshot = rf.snapshot
			message.SnapshotTerm = rf.log[0].Term
			message.SnapshotIndex = rf.lastIncludedIndex
		} else {
			rf.lastApplied++
			message.CommandValid = true
			message.Command = rf.log[rf.lastApplied-rf.lastIncludedIndex].Command
			message.CommandIndex = rf.lastApplied
		}
		rf.mu.Unlock()
		rf.applyCh <- message
		rf.mu.Lock()
	}
}

// ---- Snapshots (§7) ----

// Snapshot is called by the service: its snapshot contains all commands up to an index, so their entries can go.
func (rf *Raft) Snapshot(index int, snapshot []byte) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if index > rf.lastIncludedIndex && index <= rf.lastApplied {
		rf.replaceUpTo(index, rf.termAt(index), rf.after(index), snapshot)
	}
}

func (rf *Raft) replaceUpTo(index int, term int, rest []Entry, snapshot []byte) {
	rf.log = append([]Entry{{Term: term}}, rest...)
	rf.lastIncludedIndex = index
	rf.snapshot = snapshot
	rf.persist()
}

func (rf *Raft) sendSnapshot(peer int) {
	args := InstallSnapshotArgs{rf.currentTerm, rf.lastIncludedIndex, rf.log[0].Term, rf.snapshot}
	var reply InstallSnapshotReply
	if rf.call(peer, "Raft.InstallSnapshot", &args, &reply) && rf.stillLeads(args.Term, reply.Term) {
		rf.matched(peer, args.LastIncludedIndex)
	}
}

type InstallSnapshotArgs struct {
	Term              int
	LastIncludedIndex int
	LastIncludedTerm  int
	Data              []byte
}

type InstallSnapshotReply struct {
	Term int
}

// InstallSnapshot answers a leader that no longer has the entries which this server lacks.
func (rf *Raft) InstallSnapshot(args *InstallSnapshotArgs, reply *InstallSnapshotReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if !rf.follow(args.Term, &reply.Term) || args.LastIncludedIndex <= rf.commitIndex {
		return
	}
	rest := []Entry{}
	if args.LastIncludedIndex <= rf.lastIndex() && rf.termAt(args.LastIncludedIndex) == args.LastIncludedTerm {
		rest = rf.after(args.LastIncludedIndex)
	}
	rf.replaceUpTo(args.LastIncludedIndex, args.LastIncludedTerm, rest, args.Data)
	rf.commit(args.LastIncludedIndex)
}

// Kill quiets a server that a test has cut off for good: it no longer leads or starts elections.
func (rf *Raft) Kill() {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.role, rf.electionDeadline = Follower, time.Now().Add(time.Hour)
}

func min(a int, b int) int {
	if a < b {
		return a
	}
	return b
}
