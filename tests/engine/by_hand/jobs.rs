//! Jobs that are driven by hand.

use super::{assert_sentences, play, run_lines, told};
use splitbrain::cluster::act::{TaskStage, job_moves};
use splitbrain::cluster::{Act, Monitor};
use splitbrain::describe::explain::explain_step;
use splitbrain::describe::{describe_step, last_move};
use splitbrain::scenario::{self, Session};
use splitbrain::sim::timeline::Timeline;

const PAPER: &str = "mapreduce paper";
const FINISH: &str = "by-hand off\nuntil the job is done within 60 s\nexpect all properties hold";

/// Returns three workers, and a job with two maps and a reduce whose input is stored.
fn job(settings: &str) -> Timeline<Monitor> {
    play(&format!(
        "title A\nservers 0\nclients 0\nworkers 3\n{settings}\nby-hand on\ntext a: the whale\ntext b: the ship\n\
         submit word-count into 1\ndeliver-all coordinator <-> store"
    ))
}

#[test]
fn a_cluster_without_servers_takes_the_plain_moves_too() {
    play(include_str!("job.txt"));
}

#[test]
fn a_slow_worker_and_its_replacement_both_finish_a_map() {
    let mut run = job("");
    assert_sentences(
        &mut run,
        &[
            ("ask-for-task W1", "The coordinator gave map 0 to W1.", ""),
            ("time-out-task map 0", "Map 0 on W1 timed out.", "cannot tell a crashed worker from a slow one"),
            ("ask-for-task W2", "gave map 0 to W2, attempt 2.", ""),
            ("run-task W2 map 0", "W2 finished map 0, and the coordinator marks it as done.", ""),
            ("run-task W1 map 0", "which was already complete", "its file has replaced W2's"),
        ],
    );
    run_lines(&mut run, FINISH);
}

#[test]
fn a_late_report_is_ignored_but_its_file_has_replaced_the_other() {
    let story = include_str!("late-file-wins.txt");
    let harmless = "That is harmless: the rename is atomic, and both attempts wrote the same bytes.";
    assert_eq!(
        told(&play(story))[1],
        format!("W1's report is ignored, but its file has replaced W2's. {harmless}")
    );

    let mut run = play(&format!("{} until renamed", story.trim_end()));
    assert_eq!(told(&run)[1], format!("W1's file has replaced W2's. {harmless}"));
    assert_sentences(&mut run, &[("run-task W1 reduce 0", "already complete", "No: W2 has completed it")]);
}

#[test]
fn in_the_paper_a_request_for_a_map_is_answered_by_the_maps() {
    let both_maps = "ask-for-task W1\nrun-task W1 map 0\nask-for-task W1\nrun-task W1 map 1\nask-for-task W2";
    let why = "No: W2 asks for a map, and all maps are completed.";
    assert_sentences(&mut job(&format!("{PAPER}\nlong-poll on")), &[(both_maps, "no task for W2", why)]);
}

#[test]
fn a_backup_attempt_is_the_answer_to_a_request_and_outlives_the_first_attempt() {
    let mut run = job("backup-after 1 s");
    run_lines(&mut run, "ask-for-task W1\nask-for-task W2\nrun-task W2 map 1\ncrash W1\ncrash W2\ncrash W3");
    run_lines(&mut run, "by-hand off\nwait 1100 ms\nby-hand on\nrestart W3\nask-for-task W3");
    assert_eq!(last_check(&run), "Is there a task for W3? Yes: map 0 is slow, and gets a backup attempt.");

    run_lines(&mut run, "fire coordinator overdue");
    assert_eq!(
        last_sentence(&run),
        "An attempt timed out, so the coordinator waits for the other attempt at its task."
    );
}

#[test]
fn a_repeated_rename_has_nothing_left_to_do() {
    let mut run = job("");
    run_lines(
        &mut run,
        "ask-for-task W1\nrun-task W1 map 0 until written\nduplicate the file renaming from W1",
    );
    run_lines(&mut run, "deliver the file renaming from W1\ndeliver the file renaming from W1");
    assert_eq!(
        last_check(&run),
        "Is there anything left to rename? No: it has mr-0-0 already, and tmp-map-0-1-0 does not exist."
    );
}

#[test]
fn an_overtaken_request_for_a_task_is_told_as_ignored() {
    let mut run = job("");
    run_lines(&mut run, "duplicate the request for a task from W1\nhold the request for a task from W1");
    run_lines(&mut run, "ask-for-task W1\nrun-task W1 map 0\nask-for-task W1");
    run_lines(&mut run, "release the request for a task from W1\ndeliver the request for a task from W1");
    assert_eq!(last_sentence(&run), "The coordinator ignores W1's request for a task.");
}

#[test]
fn the_report_of_a_lost_map_after_the_job_does_not_call_it_complete() {
    let mut run = job(PAPER);
    run_lines(&mut run, "ask-for-task W1\nrun-task W1 map 0\nask-for-task W2\nrun-task W2 map 1");
    run_lines(
        &mut run,
        "ask-for-task W2 reduce\nrun-task W2 reduce 0 until renamed\nhold the report from W2",
    );
    run_lines(
        &mut run,
        "time-out-worker W1\nask-for-task W3\nrelease the report from W2\nrun-task W2 reduce 0",
    );
    assert_sentences(
        &mut run,
        &[("run-task W3 map 0", "W3 reported map 0, attempt 2, after the end of the job.", "")],
    );
}

/// Returns the last check of the step that explains the last move, with its answer.
fn last_check(run: &Timeline<Monitor>) -> String {
    let step = last_move(run).unwrap().headline.step.unwrap();
    let check = explain_step(run, step).unwrap().checks.pop().unwrap();
    format!("{} {}", check.question, check.answer())
}

/// Returns the usual sentence of the step that explains the last move.
fn last_sentence(run: &Timeline<Monitor>) -> String {
    let step = run.step_at(last_move(run).unwrap().headline.step.unwrap()).unwrap();
    describe_step(&step, run.system().roster()).text
}

#[test]
fn a_worker_stops_between_reading_writing_renaming_and_reporting() {
    assert_sentences(
        &mut job(""),
        &[
            ("ask-for-task W1\nrun-task W1 map 0 until read", "W1 has read the input of map 0", ""),
            ("run-task W1 map 0 until written", "to temporary files", "leaves no partial output"),
            ("run-task W1 map 0 until renamed", "its final name", "does not know yet"),
            ("crash W1", "W1 crashed.", "until it times out"),
        ],
    );
}

#[test]
fn a_timeout_passes_a_leftover_timer_and_names_the_older_attempts() {
    assert_sentences(
        &mut job(""),
        &[
            (
                "ask-for-task W1\nask-for-task W2\ntime-out-task map 1",
                "Map 1 on W2 timed out. So did map 0 on W1, which began earlier.",
                "",
            ),
            (
                "ask-for-task W3\nrun-task W3 map 0\nrun-task W2 map 1\nask-for-task W2\ntime-out-task reduce 0",
                "Reduce 0 on W2 timed out.",
                "",
            ),
        ],
    );
}

#[test]
fn a_worker_that_gets_no_task_is_told_why_each_time() {
    let no_task = ("ask-for-task W3", "The coordinator has no task for W3 now.", "0 idle, 2 running");
    assert_sentences(&mut job(""), &[("ask-for-task W1\nask-for-task W2", "", ""), no_task, no_task]);
}

#[test]
fn a_lost_request_is_repeated_once_in_each_move() {
    assert_sentences(
        &mut job(""),
        &[
            ("ask-for-task W1\ncrash store\nrun-task W1 map 0", "was lost: the storage is down.", ""),
            ("run-task W1 map 0", "was lost: the storage is down.", ""),
            ("restart store\nrun-task W1 map 0", "W1 finished map 0", ""),
        ],
    );
}

#[test]
fn a_finished_map_survives_its_worker_only_in_the_lab() {
    let first_map = "ask-for-task W1\nrun-task W1 map 0\ncrash W1";
    assert_sentences(&mut job(""), &[(first_map, "W1 crashed.", "none of them runs again")]);

    let mut run = job(PAPER);
    let failed = "The coordinator marks W1 as failed after unanswered pings: 1 completed map runs again.";
    assert_sentences(&mut run, &[(first_map, "W1 crashed.", "when its pings go unanswered")]);
    run_lines(&mut run, "time-out-worker W1");
    let headline = last_move(&run).unwrap().headline;
    assert_eq!((headline.text.as_str(), headline.hint.contains("its worker's disk")), (failed, true));
    assert_sentences(&mut run, &[("ask-for-task W2", "gave map 0 to W2, attempt 2.", "")]);
    run_lines(&mut run, FINISH);
}

#[test]
fn in_the_paper_a_reduce_task_fetches_beside_a_map() {
    assert_sentences(
        &mut job(PAPER),
        &[
            ("ask-for-task W3 reduce", "no task for W3", "no reduce task may start yet, with 0 of 2 maps"),
            ("ask-for-task W1\nrun-task W1 map 0\nask-for-task W2", "gave map 1 to W2.", ""),
            ("ask-for-task W2 reduce", "gave reduce 0 to W2.", ""),
            ("run-task W2 reduce 0", "reduce 0 waits for the others.", ""),
            ("run-task W2 map 1\nrun-task W2 reduce 0", "the job is done.", ""),
        ],
    );
}

#[test]
fn a_worker_gets_its_answer_in_one_move() {
    let stories = [
        include_str!("ask-replicated.txt"),
        include_str!("ask-after-drop.txt"),
        include_str!("ask-before-take-over.txt"),
    ];
    for story in stories {
        for seed in 1..=10 {
            for design in ["mapreduce lab", "mapreduce paper"] {
                play(&story.replacen("\nservers", &format!("\nseed {seed}\n{design}\nservers"), 1));
            }
        }
    }
}

#[test]
fn a_run_of_release_1_4_with_a_replicated_coordinator_keeps_its_short_moves() {
    let story = include_str!("ask-replicated.txt").replacen("\nservers", "\nrevision 2\nservers", 1);
    play(&story.replace("expect a worker", "ask-for-task W3\nexpect not a worker"));
}

#[test]
fn a_replicated_coordinator_stores_a_report_in_the_same_move_although_the_servers_lost_messages() {
    let mut run = play(include_str!("ask-replicated.txt"));
    run_lines(&mut run, "run-task W3 map 0 until renamed\ndeliver-all W3 <-> coordinator\ndrop-all");
    run_lines(&mut run, "run-task W3 map 0\nexpect 1 maps are done\nexpect not a worker is busy");
}

/// Returns the stages to which W1 can take the task that these words begin with.
fn offered_stages(run: &Timeline<Monitor>, words: &str) -> Vec<TaskStage> {
    let w1 = run.system().roster().named("W1");
    let stage = |act| match act {
        Act::RunTask { node, task, until } if Some(node) == w1 && words.starts_with(&task.to_string()) => {
            Some(until)
        }
        _ => None,
    };
    job_moves(run.config(), run.world()).into_iter().filter_map(stage).collect()
}

#[test]
fn a_move_that_cannot_do_what_it_says_is_not_offered_but_its_line_still_works() {
    use TaskStage::{Read, Renamed, Reported, Written};
    let early_reduce = "ask-for-task W2\nrun-task W2 map 1\nask-for-task W1 reduce";
    for (settings, lines, offered, line) in [
        ("", "", &[Read, Written, Renamed, Reported][..], "map 0"),
        (PAPER, "", &[Renamed, Reported], "map 0 until written"),
        ("mapreduce paper\nlong-poll on", "", &[Renamed, Reported], "map 0 until written"),
        ("intermediate local", "", &[Read, Renamed, Reported], "map 0 until written"),
        ("without atomic-rename", "", &[Read, Renamed, Reported], "map 0 until written"),
        ("", "crash coordinator", &[Read, Written, Renamed], "map 0"),
        ("", "crash store", &[], "map 0"),
        (PAPER, early_reduce, &[], "reduce 0"),
    ] {
        let mut run = job(settings);
        run_lines(&mut run, &format!("ask-for-task W1\n{lines}"));
        assert_eq!(offered_stages(&run, line), offered, "{settings} {lines}");
        run_lines(&mut run, &format!("run-task W1 {line}"));
    }
}

#[test]
fn a_story_has_one_line_for_each_move_of_a_job() {
    for (settings, moves) in [
        ("", "ask-for-task W1\nrun-task W1 map 0 until written\ntime-out-task map 0\nrun-task W1 map 0\n"),
        (PAPER, "ask-for-task W1 reduce\ntime-out-worker W2\n"),
    ] {
        let mut run = job(settings);
        run_lines(&mut run, moves);
        let written = scenario::write(&run.saved_run(), "A").unwrap();
        assert!(written.ends_with(moves), "{written}");
    }
}

#[test]
fn a_move_of_a_job_that_is_not_possible_says_why() {
    for (settings, lines, why) in [
        ("", "by-hand off\nask-for-task W1", "switch `by-hand` on first"),
        ("", "ask-for-task store", "is not a worker"),
        ("", "ask-for-task W1 reduce", "only in the paper's design"),
        ("", "ask-for-task W1\nask-for-task W1", "W1 is busy with map 0"),
        ("", "crash W1\nask-for-task W1", "restart it first"),
        ("", "ask-for-task W1\nrun-task W1 map 1", "W1 does not run map 1"),
        ("", "run-task W1 map 0 until writen", "did you mean"),
        ("", "time-out-task map 7", "map 7 is not in progress"),
        ("", "time-out-worker W1", "sends no pings"),
        ("without reissue-after-timeout", "ask-for-task W1\ntime-out-task map 0", "is off"),
        (PAPER, "ask-for-task W1\ntime-out-task map 0", "time out its worker"),
        (PAPER, "time-out-worker W1\ntime-out-worker W1", "marked as failed already"),
    ] {
        let error = Session::default().play(&mut job(settings), lines).unwrap_err();
        assert!(error.why.contains(why), "{lines}: {error}");
    }
}

#[test]
fn a_run_that_goes_on_by_itself_has_no_moves() {
    let mut run = job("");
    assert_eq!(job_moves(run.config(), run.world()).len(), 3);
    run_lines(&mut run, "by-hand off");
    assert_eq!(job_moves(run.config(), run.world()), []);
}
