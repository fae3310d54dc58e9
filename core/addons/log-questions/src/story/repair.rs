//! The story in which a leader repairs one follower.

use super::{SETTLE, Story, name_of, unconfirmed};
use crate::drawing::spaced;
use crate::{Drawing, RepairRound};
use splitbrain::cluster::Config;
use splitbrain::scenario::Scenario;

/// At each stop, a message is halfway to its receiver.
const HALF_LATENCY_MICROS: u64 = 5_000;

impl<'a> Story<'a> {
    /// Returns the configuration in which a repair is recorded. Its story has the same, and so the same times.
    pub(crate) fn config_of_repair(drawing: &Drawing, fast_backup: bool) -> Result<Config, String> {
        let head = Story::head_of_repair(drawing, "Repair", fast_backup).lines.join("\n");
        Ok(Scenario::parse(&head).map_err(unconfirmed)?.config)
    }

    /// Writes and confirms the story of these rounds between a leader and a follower.
    pub(crate) fn of_repair(
        drawing: &Drawing,
        [leader, follower]: [usize; 2],
        rounds: &[RepairRound],
        fast_backup: bool,
    ) -> Result<String, String> {
        let how = if fast_backup { "with" } else { "without" };
        let title = format!(
            "How {} repairs {}, {how} the fast back-up",
            drawing.names[leader], drawing.names[follower]
        );
        let mut story = Story::head_of_repair(drawing, &title, fast_backup);
        let other_servers = drawing.servers_where(|server| {
            ![leader, follower].contains(&server) && !drawing.servers[server].crashed
        });
        story.links("cut", leader, &other_servers);
        for competitor in drawing.servers_where(|server| server != leader && drawing.leads(server)) {
            // A follower that still takes itself for a leader must be able to reply.
            story.reach_only(competitor, (competitor == follower).then_some(leader).as_slice());
        }

        let mut now = HALF_LATENCY_MICROS;
        add!(story, "wait {now} us");
        story.introduce_drawn_state(&format!(
            "{} leads term {}, and here it reaches only {}. Its nextIndex starts at {}, just after its last entry.",
            name_of(leader),
            story.terms[leader],
            name_of(follower),
            story.logs[leader].len() + 1
        ));
        for round in rounds {
            let end = round.at.0 + HALF_LATENCY_MICROS;
            add!(story, "wait {} us", end - now);
            story.narrate_round(leader, follower, round);
            now = end;
        }
        story.end_repair(leader, follower);
        story.confirmed()
    }

    fn head_of_repair(drawing: &'a Drawing, title: &str, fast_backup: bool) -> Story<'a> {
        // A second heartbeat would repeat a request.
        let mut story = Story::new(drawing, title, "heartbeat 10 s");
        if !fast_backup {
            add!(story, "without fast-backup");
        }
        story.start_in_drawn_state();
        story
    }

    fn narrate_round(&mut self, leader: usize, follower: usize, round: &RepairRound) {
        let RepairRound { prev_log_index, prev_log_term, reply, next_index, .. } = round;
        let name = name_of(follower);
        if !round.accepted {
            let reason = if *prev_log_index > round.log.len() as u64 { "too-short" } else { "conflict" };
            add!(self, "expect {name} noted entries-refused-{reason} once");
        }
        self.logs[follower].clone_from(&round.log);
        self.expect_log(follower);

        add!(
            self,
            "> {} sends prevLogIndex {prev_log_index} and prevLogTerm {prev_log_term}.",
            name_of(leader)
        );
        add!(self, "> {name} {reply} After this reply, nextIndex is {next_index}.");
    }

    /// Ends with equal logs. Entries past the end of the leader's log go only when a new entry conflicts.
    fn end_repair(&mut self, leader: usize, follower: usize) {
        let name = name_of(follower);
        add!(self, "{SETTLE}");
        if self.logs[follower] != self.logs[leader] {
            self.append(leader, self.terms[leader]);
            add!(
                self,
                "> Nothing conflicts with the rest of the log of {name}, until the leader gets a new command."
            );
            add!(self, "until terms of {name} are {}", spaced(&self.logs[leader]));
        }
        if self.drawing.servers.len() > 2 {
            add!(self, "heal");
        }
        add!(self, "> {name} now has the same log as {}.", name_of(leader));
    }
}
