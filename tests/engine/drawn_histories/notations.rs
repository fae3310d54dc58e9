//! What the reader of drawings accepts and refuses.

use super::{ask, operations, random_numbers, refusal};
use crate::scaled;
use splitbrain::addons::histories::drawn::{Drawing, is_drawing};
use splitbrain::addons::histories::{File, Options};

/// A write and a read, in which `K` stands for the key and `V` for the value.
const LABELS: [[&str; 2]; 10] = [
    ["WKV", "RKV"],
    ["WV", "RV"],
    ["W(K)V", "R(K)V"],
    ["w(K)=V", "r(K)=V"],
    ["W(K,V)", "R(K,V)"],
    ["put(K,V)", "get(K) → V"],
    ["Put(\"K\", \"V\")", "Get(\"K\") -> \"V\""],
    ["write(K=V): ok", "read K returns V"],
    ["K.write(V)", "K.read(V)"],
    ["write('V')", "read() : V"],
];
const BARS: [[char; 3]; 5] =
    [['|', '-', '|'], ['[', '-', ']'], ['├', '─', '┤'], ['<', '-', '>'], ['|', '=', '|']];
/// Beginnings of a row that are all eight columns wide. `N` stands for the client's number.
const MARGINS: [&str; 6] =
    ["        ", "CN:     ", "PN\t", "客户N： ", "// TN   ", "CN:\u{a0}\u{a0}\u{a0}\u{a0}\u{a0}"];

fn columns(drawing: &Drawing) -> Vec<(u32, u32, u32)> {
    let origin = drawing.bars[0].start;
    drawing.bars.iter().map(|bar| (bar.start - origin, bar.client, bar.end.unwrap() - origin)).collect()
}

#[test]
fn random_histories_are_read_back_from_each_notation() {
    for seed in 0..scaled(4000) {
        let mut random = random_numbers(seed);
        let labels = LABELS[random(LABELS.len())];
        let [opener, dash, closer] = BARS[random(BARS.len())];
        let placement = ["inside", "above", "below"][random(3)];

        let mut lines = Vec::new();
        let mut expected = Vec::new();
        for client in 0..=random(3) {
            let mut row = MARGINS[random(MARGINS.len())].replace('N', &(client + 1).to_string());
            let mut label_row = " ".repeat(8);
            let mut column = 0;
            for _ in 0..=random(3) {
                let gap = if expected.is_empty() { 0 } else { 1 + random(20) };
                let inside = 22 + random(20);
                let is_read = random(2) == 1;
                let key = ["x", "y"][random(2)];
                let value = random(30).to_string();
                let label = labels[usize::from(is_read)].replace('K', key).replace('V', &value);

                let filling = format!("{:~^inside$}", if placement == "inside" { &label } else { "" });
                row += &format!("{:gap$}{opener}{}{closer}", "", filling.replace('~', &dash.to_string()));
                label_row += &format!("{:gap$} {label:^inside$} ", "");

                let key = if labels[0].contains('K') { format!("{key}: ") } else { String::new() };
                let meaning = format!("{key}{} {value}", if is_read { "read →" } else { "write" });
                let start = column + gap;
                column = start + inside + 2;
                expected.push(((start as u32, client as u32, column as u32 - 1), meaning));
            }
            lines.extend(match placement {
                "above" => vec![label_row, row],
                "below" => vec![row, label_row],
                _ => vec![row],
            });
        }
        expected.sort();
        let expected: (Vec<_>, Vec<_>) = expected.into_iter().unzip();

        let written = lines.join(["\n", "\r\n"][random(2)]);
        let formatted = ask(&written).drawing.to_text().unwrap();
        for text in [written, formatted] {
            assert!(is_drawing(&text), "{text}");
            assert_eq!((columns(&ask(&text).drawing), operations(&text)), expected, "\n{text}");
        }
    }
}

#[test]
fn a_label_or_a_result_may_stand_outside_the_bar() {
    for text in [
        "|--put(x,1)--| OK  |--get(x)--| returns 1 (fresh)",
        "|--put(x,1)--|  |--get(x) → ?--| -> 1 at t=20",
        "#1: |-write x 1 done-|\n[R1]:  |-read x => 1-|",
        "[--put(x,1)--]  [--get(x)--] 1",
        "|--put(x,1)--|  |--get(x)-->1",
        "|--Wx1--|--Rx1--|",
        "Wx1 |---|\nRx1   |---|",
        "A: --|W(x,1)|---|R(x,1)|-->",
        "A: |---| put(x,1)\nB:  |---| get(x) = 1",
        "put(x,1)   |---|\nget(x) → 1   |---|",
        "# A: |-write(x=1)-|\n# B:   |-read()-->x=1--|",
        "# |-Wx9-|\ntime |-----|\n```\n|-Wx1-| |-Rx1-|\n```",
    ] {
        assert_eq!(operations(text), ["x: write 1", "x: read → 1"], "{text}");
    }
}

#[test]
fn a_word_is_a_value_or_a_status_by_its_place() {
    for (text, same) in [
        ("|-get(x)-| b", "|-get(x) → b-|"),
        ("|-get(x)-| nil", "|-get(x) → NotFound-|"),
        ("|-Wx1-| |-Rx-| 2", "|-Wx1-| |-Rx2-|"),
        ("|-put(1,a)-| |-get(1)-| → b", "|-put(1,a)-| |-get(1) → b-|"),
        ("|-get(x)-| # stale", "|-get(x) → ?-|"),
        ("|-cas(x,1,2)-| fail", "|-cas(x,1,2) → fail-|"),
        ("|-put(x,some)-|", "|-put(x,'some')-|"),
    ] {
        assert_eq!(operations(text), operations(same), "{text}");
    }
}

#[test]
fn the_writes_tell_a_key_from_a_value() {
    assert_eq!(operations("|-Ax-| |-Rx-|")[1], "read → x");
    assert_eq!(operations("|-Ad-| |-Rd-|")[1], "read → d");
    assert_eq!(operations("|-Wx1-| |-Rx-|")[1], "x: read → ?");
    assert_eq!(operations("|-Wx1-| |-Ry-|")[1], "y: read → ?");
    assert_eq!(operations("|-W(x)a-| |-Rxa-|")[1], "x: read → a");
    assert_eq!(operations("|-write(a)-| |-read(a)-|")[1], "read → a");
    assert_eq!(operations("|-write(a,1)-| |-read(a)-|")[1], "a: read → ?");
    assert_eq!(operations("|-write(a,b)-| |-read(b)-|")[1], "b: read → ?");
    assert_eq!(operations("|-put(1,a)-| |-get(2)-|")[1], "2: read → ?");
}

#[test]
fn every_operation_takes_values_of_any_length() {
    for value in ["7", "42", "b", "blue", &"long".repeat(40)] {
        for (text, same) in [
            ("|-WxV-| |-AxV-| |-RxVV-|", "|-put(x,V)-| |-append(x,V)-| |-get(x) → VV-|"),
            ("|-WxV-| |-WyV-| |-Rx?-| |-RyV-|", "|-put(x,V)-| |-put(y,V)-| |-get(x)-| |-get(y) → V-|"),
            ("|-WV-| |-AV-| |-R?-|", "|-write(V)-| |-append(V)-| |-read()-|"),
            ("|-AV-| |-AV-| |-RVV-|", "|-append(V)-| |-append(V)-| |-read() → VV-|"),
            ("|-W(x)V-| |-A(x) = V-| |-R(x)-| VV", "|-put(x,V)-| |-append(x,V)-| |-get(x) → VV-|"),
            ("|-W(x) V-| |-R(x) V-|", "|-put(x,V)-| |-get(x) → V-|"),
            ("|-enq(q)V-| |-deq(q)-| V", "|-q.enq(V)-| |-q.deq() → V-|"),
        ] {
            let [text, same] = [text, same].map(|pattern| pattern.replace('V', value));
            assert_eq!(operations(&text), operations(&same), "{text}");
        }
    }
    assert!(ask("initial: 'not set'\n|-get(x) → 'not set'-|").conflict.is_none());
}

#[test]
fn what_is_not_understood_is_refused_with_its_cause() {
    for (text, cause) in [
        ("|-Wx1-|\n|-incr(x)-|", "line 2: “incr(x)” is not understood"),
        ("|-Add(1)-|", "not understood"),
        ("|-Abort-|", "not understood"),
        ("|-Wxa-| |-Wyb-| |-Rxa-|", "Write W(x,a) if x is a key, or W(xa)"),
        ("|-Wx1-| |-Abort-|", "not understood"),
        ("|-W1-| |-Wait-|", "not understood"),
        ("|-write(a) → lost-| |-read(a)-|", "not understood"),
        ("|-Wxa-|", "not understood"),
        ("|-Wx1-| |-Retry-|", "not understood"),
        ("|-put(x, y+1)-|", "not understood"),
        ("|-put(x,1) → timeout-|", "not understood"),
        ("|-put(x-|", "not understood"),
        ("|-put x)-|", "not understood"),
        ("|-put(x,)-|", "not understood"),
        ("|-write(x=)-|", "not understood"),
        ("|-set x to 1-|", "not understood"),
        ("|-W_1(5)-|", "not understood"),
        ("|-get(x) → pending-|", "not understood"),
        ("|-get(x) → ErrWrongLeader-|", "not understood"),
        ("|-Wx1-| -> timeout", "not understood"),
        ("|-Wx1-| failed", "not understood"),
        ("|--Wx1--...  |--Rx1--|", "overlap"),
        ("|--Wx1--  |--Rx1--|", "overlap"),
        ("Wx1 |-Rx1-|", "not in a complete bar"),
        ("|-Wx1-|\nC2: +--Rx2--+", "not in a complete bar"),
        ("|-Wx1-| |Rx2", "not in a complete bar"),
        ("|-Wx1 Rx1-|", "not understood"),
        ("|-Wx1-|\nC2: --Rx1--|", "line 2: “C2: --Rx1--|” is not in a complete bar"),
        ("|-Wx1-|\nC2: Rx1", "not in a complete bar"),
        ("|-Wx1-|\nC2: Rx1 Rx2", "not in a complete bar"),
        ("C2 --Rx1--| |-Wx1-|", "not in a complete bar"),
        ("|-Wx1-| |-read gives 1-|", "not understood"),
        ("|-Wx1-| |read → must be 1|", "not in a complete bar"),
        ("|-Wx1-| |-get(x)-| returns the old value", "not understood"),
        ("|-W1(x)-|", "not understood"),
        ("|-Wx1-| |-Rx>0-|", "not understood"),
        ("|-Aa-| [Ab]", "not in a complete bar"),
        ("[R1] |-W1-|", "not in a complete bar"),
        ("|-Wx1-|\nC2 Rx2", "not in a complete bar"),
        ("|-C1.write(1)-|", "begins with its client"),
        ("|-write(1,x)-| |-read(x) → 1-|", "the value first"),
        ("|-Wx1-| |-----|", "has no operation"),
        ("|--Rx1----", "must end with |"),
        ("C1: |-Wx1-|\nC1:  |-Rx1-|", "of C1 overlap"),
        ("|-W1-| |-Rx1-|", "names no key"),
        ("|-WX1-| |-Rx1-|", "different case"),
        ("|-W1-| |-pop()-|", "one kind of object"),
        ("|-put(x,a,0) OK-| |-get(x) → a-|", "lacks a version"),
        ("initial: x=0, y=1\n|-Rx0-|", "same initial value"),
        ("initial: x=0\n|-Ry0-|", "same initial value"),
    ] {
        assert!(refusal(text).contains(cause), "{text}: {}", refusal(text));
    }
}

#[test]
fn logs_and_other_histories_are_not_taken_for_drawings() {
    let line_of_json = r#"{"process":0,"call":{"write":"|--Wx1--|"},"called":1,"returned":[2,"done"]}"#;
    assert!(File::read(line_of_json.as_bytes(), &Options::default()).unwrap().drawn.is_none());
    for text in [
        line_of_json,
        "",
        "| a | b |\n|---|---|\n| 1 | 2 |",
        "12:00:01,002 |-INFO in ch.qos.logback - Found resource",
        "12:00:01 [R1] became leader at term 2\n12:00:02 [R2] became follower at term 2",
        "12:00:01 [__main__] S1 became leader at term 2",
        "12:00:01 [-] [R1] became leader at term 2",
        "S1 votedFor=[-1] term 2",
        "process,type,f,value\n0,invoke,cas,[-1 2]",
        "|---- START ----|\nS1 leads\nS2 follows\nS3 follows",
    ] {
        assert!(!is_drawing(text), "{text}");
    }
}

#[test]
fn an_open_bar_may_have_a_space_before_its_arguments() {
    for text in ["|--put (x, 1)--...", "|--put (x, 1)--... (crashed)", "|--put (x, 1)-->"] {
        let bar = &ask(text).drawing.bars[0];
        assert_eq!((bar.label.as_str(), bar.end), ("put (x, 1)", None), "{text}");
    }
}

#[test]
fn dashes_after_a_remark_do_not_reopen_a_bar_that_an_arrow_has_ended() {
    assert_eq!(ask("|--get(x)-->1 (ok) --").drawing.bars[0].end, Some(11));
}

#[test]
fn a_bar_that_is_too_short_for_its_label_is_widened_without_new_overlaps() {
    let mut drawing = ask("C1:   |-Wx1-|\nC2:          |-Rx1-|\nC3: |--Wx2--...").drawing;
    drawing.bars[1].label = "put(x,1)".into();
    assert_eq!(
        drawing.to_text().unwrap(),
        "C1:   |-put(x,1)-|\nC2:               |-Rx1-|\nC3: |--Wx2--...\n"
    );
}
