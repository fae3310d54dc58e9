use super::*;
use crate::base::tagged::tagged;
use alloc::format;
use alloc::string::ToString;
use alloc::vec;
use alloc::vec::Vec;
use serde::{Deserialize, Serialize};

#[derive(Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Ship {
    name: String,
    #[serde(default)]
    crew: Vec<Hand>,
    #[serde(default)]
    orders: Vec<Order>,
}

#[derive(Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Hand {
    age: u16,
    owes: i32,
    watch: (u64, u64),
}

tagged! {
    #[allow(unreachable_pub)]
    pub enum Order by "do" {
        Stop "stop"
        Sail "sail" { to: String, #[serde(default)] knots: u16 }
    }
}

fn complaint(text: &str) -> String {
    read::<Ship>(text).unwrap_err().to_string()
}

#[test]
fn what_is_written_is_read_back() {
    let hand = Hand { age: 20, owes: -3, watch: (0, u64::MAX) };
    let orders = vec![Order::Stop, Order::Sail { to: "Nantucket".into(), knots: 7 }];
    let ship = Ship { name: "Pequod \"é\" \u{1F40B}\n".into(), crew: vec![hand], orders };
    let text = serde_json::to_string(&ship).unwrap();
    assert!(text.contains(r#"[{"do":"stop"},{"do":"sail","to":"Nantucket","knots":7}]"#), "{text}");
    assert_eq!(read::<Ship>(&text).unwrap(), ship);
}

#[test]
fn an_error_says_where_it_is() {
    let hand = |age: &str| format!(r#"{{"name":"Pequod","crew":[{{"age":{age},"owes":0,"watch":[1,2]}}]}}"#);
    assert!(read::<Ship>(&hand("30")).is_ok());
    for wrong in
        ["65536", "-1", "0.5", "1e3", "null", "\"old\"", "[]", "{}", "true", "99999999999999999999999"]
    {
        let told = complaint(&hand(wrong));
        assert!(told.starts_with("`crew[0].age`: ") && told.contains("expected a whole number"), "{told}");
    }
    assert!(complaint(r#"{"name":"A","crew":[{"age":1}]}"#).starts_with("`crew[0]`: missing field `owes`"));
    assert!(complaint(r#"{"name":"A","name":"B"}"#).contains("duplicate field `name`"));
    assert!(complaint(r#"{"name":"A","mast":3}"#).contains("`mast` is not a known field"));
}

#[test]
fn a_tagged_enum_is_read_to_the_letter() {
    let orders = |order: &str| format!(r#"{{"name":"A","orders":[{{"do":"stop"}},{order}]}}"#);
    for (order, why) in [
        (r#"{"do":"sail","to":"A","knots":-1}"#, "`orders[1].knots`: invalid value: integer `-1`"),
        (r#"{"knots":-1,"do":"sail","to":"A"}"#, "`orders[1].knots`: invalid value: integer `-1`"),
        (r#"{"do":"sail"}"#, "`orders[1]`: missing field `to`"),
        (r#"{"do":"sail","to":"A","by":1}"#, "`by` is not a known field"),
        (r#"{"do":"stop","to":"A"}"#, "`to` is not a known field"),
        (r#"{"do":"sail","to":"A","to":"B"}"#, "duplicate field `to`"),
        (r#"{"to":"A","do":"sail","to":"B"}"#, "duplicate field `to`"),
        (r#"{"do":"sink"}"#, "`sink` is not a value of `do`: use `stop` or `sail`"),
        (r#"{"to":"A"}"#, "missing field `do`"),
        (r#""stop""#, "expected an object with the field `do`"),
    ] {
        let told = complaint(&orders(order));
        assert!(told.contains(why), "{order}: {told}");
    }
    let sorted = orders(r#"{"knots":3,"do":"sail","to":"A"}"#);
    assert_eq!(read::<Ship>(&sorted).unwrap().orders[1], Order::Sail { to: "A".into(), knots: 3 });
}

#[test]
fn what_is_not_json_is_refused_with_line_and_column() {
    assert!(complaint("{\n \"name\": }").ends_with("expected value at line 2 column 10"));
    for wrong in [
        "",
        "{",
        "{\"name\":\"A\"",
        "{name:1}",
        "nul",
        "{\"name\":\"A\"} {}",
        "{\"name\":\"A\",}",
        "01",
        "\"\\x\"",
        "\"\\uD800\"",
        "\"a\nb\"",
        "- 1",
        "1.",
        "+1",
    ] {
        assert!(complaint(wrong).contains(" at line "), "{wrong:?}: {}", complaint(wrong));
    }
    let deep = format!(r#"{{"name":"A","orders":[{{"x":{}"#, "[".repeat(1_000_000));
    assert!(complaint(&deep).contains("recursion limit exceeded"));
}
