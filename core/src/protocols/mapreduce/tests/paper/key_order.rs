//! Tests of keys that are arrays or null.

use super::*;

#[test]
fn a_reduce_gets_arrays_element_by_element_in_order_and_then_the_strings() {
    let arrays = [
        "null",
        "[]",
        "[false]",
        "[true]",
        "[-10]",
        "[-2]",
        "[2]",
        "[2,1]",
        "[10]",
        r#"["a",2]"#,
        r#"["ab"]"#,
        "[[0]]",
    ];
    let sorted: Vec<String> =
        arrays.map(keys::of_json).into_iter().chain(["A".into(), "[2]".into()]).collect();
    let reversed: Vec<(&str, &str)> = sorted.iter().rev().map(|key| (key.as_str(), "1")).collect();

    let mut worker = Harness::<Worker>::new(&config());
    let mut store = Harness::new(&config());
    worker.given(TaskId::reduce(0));
    worker.reads(STORE, &pairs(&reversed), 1);
    worker.ring(Timer::Work);
    served(&mut worker, &mut store);
    let output = store.node.view().text(FileName { job: JobId(1), file: File::Output(0) });
    assert_eq!(output, Some(sorted.iter().map(|key| format!("{key} 1\n")).collect()));
}

#[test]
fn an_array_is_shown_as_its_json_but_is_another_key_than_that_text() {
    let array = keys::of_json("[1]");
    assert_eq!((keys::text(&array), keys::json(&array)), ("[1]", Some("[1]")));
    assert_eq!((keys::text("[1]"), keys::json("[1]")), ("[1]", None));
}
