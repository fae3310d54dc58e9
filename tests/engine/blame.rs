//! The causes of a timeout lead to the fault behind it, and to no other.

use splitbrain::describe::blame;
use splitbrain_tests::stories::parse;

/// Runs the lines of a story, which `;` separates, and returns the fault behind its last step.
fn blamed(lines: &str) -> Option<String> {
    let story = parse(&format!("title Why\n{}", lines.replace("; ", "\n"))).unwrap();
    let run = story.run().unwrap_or_else(|failure| panic!("{lines}: {failure}")).timeline;
    let mut step = run.world().last_step().clone();
    loop {
        let cause = run.step_at(step.caused_by()?)?;
        if let Some((_, text)) = blame(&run, &step, &cause) {
            return Some(text);
        }
        step = cause;
    }
}

const S3_LEADS: &str = "servers 5; clients 1; seed 6; until S3 leads; wait 1 s";

#[test]
fn an_election_is_blamed_on_what_stopped_the_heartbeats() {
    for (faults, named) in [
        ("crash S3", "S3 crashed"),
        ("pause S3", "S3 was paused"),
        ("isolate S3", "S3 was cut off"),
        ("partition S3 S4 | S1 S2 S5", "The network was split"),
        ("cut S3 -> S1", "The link from S3 to S1 was cut"),
        ("crash S4; pause S3; wait 10 ms; crash S3", "S3 was paused"),
        ("isolate S3; wait 1 ms; heal; crash S3", "S3 crashed"),
        ("isolate S3; heal; pause S3; resume S3; cut S1 -> S3; wait 1 s; crash S3", "S3 crashed"),
    ] {
        let text = blamed(&format!("{S3_LEADS}; {faults}; until term of S1 is 2")).expect(faults);
        assert!(
            text.starts_with(named) && text.contains(", so S3's heartbeats stopped reaching S"),
            "{text}"
        );
    }
}

#[test]
fn retries_forced_timeouts_and_deposed_leaders_name_their_faults() {
    for (lines, text) in [
        ("crash S4; fire S1 election; until S1 leads", "Forced an election timeout on S1."),
        (
            "pause S3; wait 2 s; resume S3; until S3 follows",
            "S3 was paused, so S3 could not reach a majority.",
        ),
        ("crash S3 S4 S5; until term of S1 is 5", "S5 crashed, so S"),
        (
            "put C1 x 1; until an answer from S3 to C1 is on its way; drop the answer from S3 to C1; \
             until not C1 waits within 20 s",
            "A message was dropped, so C1 got no reply from S3.",
        ),
    ] {
        let narration = blamed(&format!("{S3_LEADS}; {lines}")).expect(lines);
        assert!(narration.starts_with(text), "{narration}");
    }
}

#[test]
fn a_task_timeout_is_blamed_on_the_crash_of_its_worker() {
    let narration = blamed(
        "servers 0; clients 0; workers 1; task-timeout 2 s; text a.txt: a whale; submit word-count into 1; \
         until a piece of output from W1 is on its way; crash W1; until a task was issued again within 5 s",
    );
    assert_eq!(narration.as_deref(), Some("W1 crashed, so the coordinator got no reply from W1."));
}

#[test]
fn the_first_election_is_not_blamed_on_a_crashed_follower() {
    assert_eq!(blamed("servers 5; seed 6; wait 1 ms; crash S1; until a leader"), None);
}
