//! Work that cannot go on, of which the headline must say why.

use super::play;
use splitbrain::base::time::Span;
use splitbrain::cluster::{Act, Monitor};
use splitbrain::describe::{Headline, headline, last_move};
use splitbrain::node::NodeId;
use splitbrain::scenario::Session;
use splitbrain::sim::timeline::Timeline;

const LOST_CHANGE: &str = "The membership change was lost with its leader";
const LOST_JOB: &str = "The job was lost with its coordinator, before it was stored.";

fn run_lines(run: &mut Timeline<Monitor>, lines: &str) {
    Session::default().play(run, lines).unwrap_or_else(|error| panic!("{error}\n{lines}"));
}

fn now(run: &Timeline<Monitor>) -> Headline {
    headline(run.world(), run.system())
}

/// Returns the headlines of the next three seconds.
fn coming(run: &mut Timeline<Monitor>) -> Vec<Headline> {
    let end = run.world().now() + Span::secs(3);
    std::iter::from_fn(|| run.step(end).then(|| now(run))).collect()
}

fn tells_lost_change(run: &mut Timeline<Monitor>) -> bool {
    coming(run)
        .iter()
        .any(|narration| narration.text.starts_with(LOST_CHANGE) || narration.hint.contains("was lost"))
}

/// Returns five servers, of which S5 was removed during a fault, and has since raised its term.
fn with_removed_server(settings: &str, fault: &str, repair: &str) -> Timeline<Monitor> {
    play(&format!(
        "title A\nservers 5\n{settings}\nfire S1 election\nuntil S1 leads\n{fault}\nremove S5 by S1\nwait 1 s\n{repair}\nwait 3 s"
    ))
}

#[test]
fn a_change_that_its_new_server_has_made_fail_is_told_with_that_server_and_the_remedy() {
    for (fault, repair) in [("crash S5", "restart S5"), ("isolate S5", "heal")] {
        let mut run = with_removed_server("", fault, repair);
        run_lines(&mut run, "add S5 by S1");
        let narration =
            coming(&mut run).into_iter().rfind(|narration| narration.text.starts_with(LOST_CHANGE)).unwrap();
        assert_eq!(narration.text, format!("{LOST_CHANGE}, S1."));
        assert!(narration.hint.contains("S5 had raised its term, and so deposed S1"), "{narration:?}");

        // Both remedies of the hint work.
        run_lines(
            &mut run,
            "add S5 by leader\nuntil not a leader\nuntil a leader\nadd S5 by leader\nwait 3 s",
        );
        run_lines(&mut run, "expect members of leader are S1 S2 S3 S4 S5");
        let mut run = with_removed_server("pre-vote on", fault, repair);
        run_lines(&mut run, "add S5 by S1");
        assert!(!tells_lost_change(&mut run));
        run_lines(&mut run, "expect members of leader are S1 S2 S3 S4 S5");
    }
}

const THREE_AND_A_SPARE: &str =
    "title A\nservers 3\nspares 1\nfire S1 election\nuntil S1 leads\nput C1 x 1\nwait 1 s";

#[test]
fn a_change_is_lost_with_a_leader_that_has_not_replicated_it() {
    // In the second case the change has an entry, which only that leader has.
    for lines in ["add S4 by S1\ncrash S1", "isolate S1\nremove S3 by S1\nwait 200 ms"] {
        let mut run = play(&format!("{THREE_AND_A_SPARE}\n{lines}\nwait 2 s"));
        let narration = now(&run);
        assert_eq!(narration.text, format!("{LOST_CHANGE}, S1."), "{lines}");
        assert!(narration.hint.ends_with("the new leader, does not have it. Ask again."), "{narration:?}");

        run_lines(&mut run, "add S4 by leader");
        assert!(!tells_lost_change(&mut run), "{lines}");
    }
}

#[test]
fn a_change_that_the_next_leader_has_is_not_lost() {
    for change in ["add S4 by S1", "members S2 S3 S4 by S1", "remove S1 by S1"] {
        let mut run = play(&format!("{THREE_AND_A_SPARE}\n{change}\nwait 1 s\ncrash S1"));
        assert!(!tells_lost_change(&mut run), "{change}");
    }
}

#[test]
fn another_request_to_the_old_leader_does_not_bring_its_change_back() {
    let lines = "isolate S1\nadd S4 by S1\nwait 2 s\nmembers S2 S3 by leader\nwait 1 s";
    let mut run = play(&format!("{THREE_AND_A_SPARE}\n{lines}"));
    run.act(Act::Transfer { node: NodeId(0), to: NodeId(1) }).unwrap();
    assert!(!tells_lost_change(&mut run));
}

#[test]
fn by_hand_the_move_that_elects_the_next_leader_tells_of_the_lost_change() {
    let lines = "by-hand on\nadd S4 by S1\ncrash S1\ndrop-all\nfire S3 election\nfire S2 election\ndrop-all\nfire S2 election\ndeliver-all";
    let run = play(&format!("{THREE_AND_A_SPARE}\n{lines}\nexpect S2 leads"));
    assert!(last_move(&run).unwrap().headline.hint.starts_with("The change was lost"));
}

const REPLICATED: &str = "title A\nservers 3\nclients 0\nworkers 1\ncoordinator replicated\ntext a: rye oat rye\nwait 3 s\nsubmit word-count into 1";

#[test]
fn a_job_that_a_replicated_coordinator_has_not_stored_is_told_as_lost() {
    // The coordinator fails before the servers have the job, or before the storage has its input.
    for fault in
        ["crash coordinator\nrestart coordinator", "crash store\nwait 1 s\ncrash coordinator\nrestart store"]
    {
        let mut run = play(&format!("{REPLICATED}\n{fault}\nwait 60 s"));
        let narration = now(&run);
        assert_eq!(narration.text, LOST_JOB, "{fault}");
        assert!(narration.hint.ends_with("Run it again."), "{narration:?}");

        run_lines(&mut run, "text a: rye\nsubmit word-count into 1");
        assert!(coming(&mut run).iter().all(|narration| narration.text != LOST_JOB), "{fault}");
        run_lines(&mut run, "expect the job is done");
    }
}

#[test]
fn a_job_that_a_standby_takes_over_is_not_lost() {
    let mut run = play(&format!("{REPLICATED}\nuntil a worker is busy\ncrash coordinator"));
    assert!((0..5).flat_map(|_| coming(&mut run)).all(|narration| narration.text != LOST_JOB));
    run_lines(&mut run, "expect the job is done");
}

#[test]
fn the_headline_names_the_map_for_which_early_reduce_tasks_wait() {
    for (worker, cluster, reduces) in [("W1", "workers 2", 1), ("W2", "workers 3\ntext c: a ship", 3)] {
        let mut run = play(&format!(
            "title A\nservers 0\nclients 0\nmapreduce paper\n{cluster}\ntext a: the whale\ntext b: the ship\n\
             submit word-count into {reduces}\nuntil an assignment to {worker} is on its way\nstall {worker}\nwait 100 s"
        ));
        let narration = now(&run);
        assert!(narration.text.starts_with("The job is waiting for map "), "{narration:?}");
        assert!(
            narration.text.ends_with(&format!("its worker, {worker}, has a stalled disk.")),
            "{narration:?}"
        );
        assert_eq!(narration.hint, format!("To end the wait, resume {worker}'s disk."));
        run_lines(&mut run, &format!("unstall {worker}\nuntil the job is done within 10 s"));
    }
}
