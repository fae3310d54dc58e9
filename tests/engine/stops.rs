//! Tests of what the engine hands to a page: a story's outline, its stops and the moment of its takeaway.

use splitbrain::node::NodeId;
use splitbrain::scenario::{LineKind, Outline, Scenario, SecondRun, Transcript, first_run, line_kinds};

const QUESTION: &str = "question Who?; answer Nobody: no leader; answer A server: a leader";

fn story(lines: &str) -> String {
    format!("title A; servers 3; {lines}").replace("; ", "\n")
}

fn play(lines: &str) -> Transcript {
    Scenario::parse(&story(lines)).unwrap().run().unwrap()
}

fn takeaway_stop(transcript: &Transcript) -> Option<usize> {
    transcript.takeaway_stop(&transcript.stops())
}

#[test]
fn paragraphs_of_one_moment_are_one_stop_and_the_last_words_stay_until_the_end() {
    let paragraphs =
        |lines| play(lines).stops().into_iter().map(|stop| stop.paragraphs.join("|")).collect::<Vec<_>>();
    assert_eq!(paragraphs("> One.; show S1; > Two.; wait 1 s; > Three."), ["One.|Two.", "Three."]);
    assert_eq!(paragraphs("> One.; wait 1 s"), ["One.", "One."]);
    assert_eq!(paragraphs("wait 1 s"), [""]);
}

#[test]
fn a_paragraph_without_show_highlights_the_numbered_names_in_it() {
    let mentioned = |lines| play(lines).stops().remove(0).mentioned;
    assert_eq!(mentioned("> S1's log is not that of S3, S22 or s2."), [NodeId(0), NodeId(2)]);
    assert_eq!(mentioned("> 服务器S2是领导者"), [NodeId(1)]);
    assert_eq!(mentioned("workers 1; > The coordinator reads from the store."), []);
    assert_eq!(mentioned("show S1; > S2 waits."), []);
}

#[test]
fn the_words_next_index_and_disk_ask_for_their_marks() {
    for (text, expected) in [
        ("Its nextIndex is 2.", (true, false)),
        ("It is on two disks.", (false, true)),
        ("The next index is on a diskette.", (false, false)),
    ] {
        let marks = play(&format!("> {text}")).marks();
        assert_eq!((marks.next_index, marks.disk), expected, "{text}");
    }
}

#[test]
fn a_takeaway_belongs_to_the_stop_at_its_line() {
    let task = "goal G; reach S1 crashed; allow crash 1";
    for (lines, expected) in [
        ("> One.; wait 1 s; > Two.; take T; wait 1 s; > Three.".into(), Some(1)),
        ("> One.; wait 1 s; take T; > Two.; wait 1 s; > Three.".into(), Some(1)),
        ("> One.; take T; crash S1".into(), Some(0)),
        // No paragraph has this moment.
        ("> One.; wait 1 s; take T; wait 1 s; > Two.; wait 1 s; > Three.".into(), Some(1)),
        // It would give the answer away.
        (
            format!("> One.; take T; {QUESTION}; until a leader; answered; > Two.; wait 1 s; > Three."),
            Some(1),
        ),
        ("> One.; wait 1 s; > Two.; take T".into(), None),
        ("take T; seed 2; > One.; wait 1 s; > Two.".into(), None),
        ("wait 1 s; take T; > One.; wait 1 s; > Two.".into(), None),
        (format!("> One.; wait 1 s; > Two.; {task}; take T; solution; crash S1"), None),
        (format!("> One.; wait 1 s; > Two.; {task}; solution; crash S1; take T"), None),
    ] {
        assert_eq!(takeaway_stop(&play(&lines)), expected, "{lines}");
    }
}

#[test]
fn each_run_has_its_own_takeaway() {
    let first = "without one-vote-a-term; checkpoint; > One.; take T; wait 1 s; > Two.";
    for (second, expected) in
        [("> A.; wait 1 s; > B.; take U; wait 1 s", Some(1)), ("> A.; wait 1 s; > B.", None)]
    {
        let text = story(&format!("{first}; again with one-vote-a-term; {second}"));
        assert_eq!(takeaway_stop(&SecondRun::parse(&text).unwrap().unwrap().run().unwrap()), expected);
    }
}

#[test]
fn a_line_in_a_block_is_no_part_of_the_outline() {
    let lines = "title B; goal of the day; question marks; solution; found; again with us; submit it; > Quoted; take it";
    for block in
        ["text notes.txt ---; LINES; ---", "program END; LINES; END", "text unfinished.txt ---; LINES"]
    {
        let text = story(&block.replace("LINES", lines));
        assert_eq!(Outline::read(&text), Outline::read("title A"), "{block}");
        assert_eq!(first_run(&text), text);
    }
}

#[test]
fn an_outline_has_the_parts_of_a_story_that_has_mistakes() {
    let outline = Outline::read(&story(&format!(
        "paper §5; > One; > line.; crahs S1; > Two.; {QUESTION}; submit x; take T; goal\tWin.; solution; wait; again with r; take U"
    )));
    assert_eq!((outline.title.as_str(), outline.paper.as_str()), ("A", "§5"));
    assert_eq!(outline.paragraphs, ["One line.", "Two."]);
    assert_eq!(outline.takeaways, ["T", "U"]);
    assert_eq!((outline.task.as_deref(), outline.second_run.as_deref()), (Some("Win."), Some("r")));
    assert_eq!((outline.questions, outline.minutes), (1, 2));
    assert!(outline.has_solution && outline.has_job);
    assert!(!Outline::read(&story("goal Win.; solution withheld")).has_solution);
}

#[test]
fn the_first_run_keeps_all_other_lines_as_they_are() {
    let text = story("# Why; checkpoint; text a ---; checkpoint; ---; ; again with r; > Two.");
    assert_eq!(first_run(&text), story("# Why; text a ---; checkpoint; ---; "));
}

#[test]
fn each_line_has_a_kind() {
    use LineKind::{Block, Comment, Facts, Instruction, Prose};
    assert_eq!(
        line_kinds("# a\n> b\nuntil c\ntext d ---\n# e\n---\ncrash S1\nprogram ---\n> f\n"),
        [Comment, Prose, Facts, Instruction, Block, Block, Instruction, Instruction, Block, Block]
    );
    assert_eq!(line_kinds(""), [Comment]);
}
