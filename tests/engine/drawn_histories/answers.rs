//! The order, the conflict and the possible values of single drawings.

use super::{ask, refusal};
use splitbrain::addons::histories::drawn::Drawing;
use splitbrain::addons::histories::{File, Options};
use splitbrain::check::linearizable::Model;

fn report(text: &str, options: &Options) -> String {
    let file = File::read(text.as_bytes(), options).unwrap();
    let checked = file.check::<()>(u64::MAX, |checker| {
        checker.advance(10_000);
        Ok(())
    });
    checked.unwrap().report()
}

fn values(text: &str) -> Vec<String> {
    ask(text).outcomes.iter().map(|outcome| outcome.values.join(" ")).collect()
}

#[test]
fn a_conflict_names_only_the_bars_that_cause_it() {
    let text = "\
C1: |--Wk5--|  |--------Wk6--------|
C2:     |------Rk6------|
C3:                       |--Rk5--|
";
    let reason = "Wk6 begins after Wk5 has ended, and then Rk5 begins after Rk6 has ended. \
        No order that respects this explains Rk6 and Rk5.";
    let report = report(text, &Options::default());
    assert!(report.starts_with("not linearizable") && report.contains(reason), "{report}");

    let with_bystanders = format!("{text}C4: |-Wj1-| |-Rj1-| |-Rk?-|");
    assert_eq!(ask(&with_bystanders).conflict.unwrap().text, reason);
    assert_eq!(ask("|-Wx1-| |-Rx1-| |-Rx7-|").conflict.unwrap().bars, [2]);
}

#[test]
fn appends_get_the_order_that_the_read_shows() {
    let text = "\
|---Am---|  |---An---|
     |---Ao---|
             |---Romn---|";
    let report = report(text, &Options::default());
    assert!(report.starts_with("linearizable") && report.contains("order: Ao, Am, An, Romn\n"), "{report}");
}

#[test]
fn an_unknown_read_gets_each_possible_value_with_its_order() {
    let text = "\
C1: |----------Aa----------|
C2:   |--Ab--|
C3:             |--R?--|";
    let expected = "R? can return:
  b, in the order Ab, R?, Aa
  ab, in the order Aa, Ab, R?
  ba, in the order Ab, Aa, R?
";
    let report = report(text, &Options::default());
    assert!(report.contains(expected) && !report.contains("linearizable"), "{report}");
}

#[test]
fn an_unknown_read_is_not_reported_as_failed() {
    assert!(!report("|--Rx?--|", &Options::default()).contains("No operation succeeded"));
}

#[test]
fn other_kinds_of_object_have_possible_results_too() {
    assert_eq!(values("|-enq(a)-| |-enq(b)-| |-deq()-|\n|-enq(c)-|"), ["a", "c"]);
    assert_eq!(values("|-push(a)-| |-push(b)-| |-pop()-|"), ["b"]);
    assert_eq!(values("initial: 0\n|-cas(0,1)-|\n|-cas(0,2)-|"), ["ok refused", "refused ok"]);
    assert_eq!(values("|-put(x,a,0) ErrMaybe-| |-get(x)-|\n|-put(x,b,0) OK-|"), ["b (version 1)"]);
}

#[test]
fn a_dequeue_with_an_unknown_result_still_takes_a_value() {
    let text = "|-enq(a)-| |-deq() → ?-| |-deq() → a-|";
    assert!(ask(text).conflict.unwrap().bars.contains(&1));
    assert!(report(text, &Options::default()).starts_with("not linearizable"));
}

#[test]
fn the_initial_value_is_stated_or_noted() {
    let race = "|--Wx1--|\n  |--Rx?--|";
    assert_eq!(values(race), ["nil", "1"]);
    assert_eq!(values(&format!("Initial history\n{race}")), ["nil", "1"]);
    assert_eq!(values(&format!("Initially, x = 0.\n{race}")), ["0", "1"]);
    assert!(report(race, &Options { initial: Some("7".into()), ..Options::default() }).contains("  7, in"));

    let reads_zero = race.replace('?', "0");
    assert!(ask(&reads_zero).conflict.is_none());
    assert!(ask(&reads_zero).notes[0].contains("taken as 0"));
    assert!(ask(&format!("initial: nil\n{reads_zero}")).conflict.is_some());
}

#[test]
fn what_could_change_the_answer_is_noted() {
    for (text, note) in [
        ("|-Wx1-|\n      |-Rx?-|", "Wx1 ends where Rx? begins"),
        ("|-Wx1--...\n   |-Rx?-|", "Wx1 got no answer"),
        ("C1: |-Wx1-|\nC2: |-Rx?-|", "can lose spaces"),
        ("x is 5 at first\n|-Wx1-| |-Rx1-| (new) |-Rx1-| (new)", "Left out: “x is 5 at first”, “(new)”."),
        ("|-Wx1-|\n\n  |-Rx1-|", "above and below line 2 are read as one history"),
        ("# One\n|-Wx1-|\n# Two\n  |-Rx1-|", "above and below line 3 are read as one history"),
        ("|-Wxa-| |-Rxa-|", "Wxa as “x: write a”"),
    ] {
        assert!(ask(text).notes.concat().contains(note), "{text}");
    }
}

#[test]
fn a_markdown_heading_between_rows_is_refused() {
    assert!(refusal("## One\n|-Wx1-|\n## Two\n  |-Rx1-|").contains("line 3: “## Two” stands between"));
    assert!(refusal("C1: |-Wx1-|\n\n### Part b\n\nC1: |-Rx1-|").contains("line 3: “### Part b”"));
    assert!(ask("## One\n|-Wx1-|\n####\n  |-Rx1-|\n## End").conflict.is_none());
}

#[test]
fn a_model_that_contradicts_the_labels_is_refused() {
    let read = |model| File::read(b"|-Wx1-|", &Options { model: Some(model), ..Options::default() });
    assert!(read(Model::KeyValue).is_ok());
    assert!(read(Model::Queue).unwrap_err().contains("`register`"));
}

#[test]
fn a_drawing_is_answered_up_to_the_limits_and_refused_beyond() {
    let overlapping = |last: char| ('a'..=last).map(|c| format!("|-A{c}-|\n")).collect::<String>() + "|-R?-|";
    assert_eq!(ask(&overlapping('f')).outcomes.len(), 1957);
    assert!(refusal(&overlapping('g')).contains("more than 2000 possible results"));

    assert_eq!(values(&("|-Aa-| ".repeat(29) + "|-R?-|")), ["a".repeat(29)]);
    assert!(refusal(&"|-Aa-| ".repeat(31)).contains("at most 30 operations"));
    assert!(refusal(&format!("|-Wx1{}|", "-".repeat(1000))).contains("1000 columns"));
}

#[test]
fn exercises_are_of_three_kinds_and_keep_their_numbers() {
    let text_of = |seed| Drawing::exercise(seed).to_text().unwrap();
    let outcomes: Vec<usize> = (0..40).map(|seed| ask(&text_of(seed)).outcomes.len().min(2)).collect();
    assert!((0..=2).all(|kind| outcomes.contains(&kind)));
    let first = "\
C1: |-----Aa-----|           |----R?-----|
C2:     |-Ab-|           |--Rab--|
C3:                  |------Ac-------|
";
    assert_eq!(text_of(1), first);
}
