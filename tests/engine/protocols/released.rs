//! Protocols that were written for release 1.0.0 run as they did. The errors of their handlers are part of a
//! saved run's fingerprint.

use super::*;

fn first_error(code: &str, nodes: u16) -> String {
    let mut run = Run(Timeline::open(cluster(code, nodes)).unwrap());
    while run.broken().is_empty() {
        assert!(run.0.step(Time(1_000)), "nothing fails in {code}");
    }
    run.0.system().claims().unwrap().failure().unwrap().to_string()
}

#[test]
fn the_later_names_of_the_api_are_free() {
    for name in ["assume", "cluster", "role", "nodesOf", "isUp", "linearizable"] {
        for own in ["const NAME = () => 7;", "function NAME() { return 7; }", "globalThis.NAME = () => 7;"] {
            let code = format!(
                "{own} const s = memory({{ x: NAME() }}); [() => {{ s.x += NAME(); }}].forEach(start);"
            );
            assert_eq!(Run::of(&code.replace("NAME", name)).wait(1).field(N1, "s.x"), "14", "{name}: {own}");
        }
        let code = format!("const {name} = disk({{ x: 1 }});");
        assert_eq!(Run::of(&code).field(N1, &format!("{name}.x")), "1");
        let error = first_error(&format!("start(() => {name}(me));"), 1);
        assert_eq!(error, format!("line 1: ReferenceError: {name} is not defined"));
    }
}

/// Each line of the loop is one step, so one more call or jump in our JavaScript moves the error to the line
/// before.
#[test]
fn an_endless_loop_ends_in_the_line_in_which_the_release_ended_it() {
    let declarations = "const s = disk({ a: 1, log: Array(99).fill(1) }); on('m', f); timer('t', f); ask('p', f); \
                        client(1, 'N1', 'p'); always('x', () => true); show(f); function cluster() {} // isUp, role";
    let calls = "s.a++; s.log.push(now()); send(others, 'm'); after(1, 't'); stop('t'); note(me, random(3)); answer('r1');";
    let lines = [
        (1, "", ""),
        (2, "", ""),
        (3, "", ""),
        (4, "", ""),
        (25, "", ""),
        (3, "", declarations),
        (3, calls, declarations),
    ]
    .map(|(nodes, calls, rest)| {
        let body = "f();\n".repeat(9_999);
        let error = first_error(
            &format!("const f = () => {{}}; start(() => {{ {calls} for (;;) {{\n{body}}} }}); {rest}"),
            nodes,
        );
        error["line ".len()..].split_once(": it ran for too long").unwrap().0.parse::<u32>().unwrap()
    });
    assert_eq!(lines, [9650, 9570, 9486, 9398, 6625, 7461, 7069]);
}
