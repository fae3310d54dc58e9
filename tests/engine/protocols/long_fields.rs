//! The interpreter keeps the values of long fields between calls. No answer may depend on that.

use splitbrain::addons::workshop::scripted::Interpreter as _;
use splitbrain::addons::workshop::scripted::interpreter::{Answer, Call, Task};
use splitbrain::swarm::rng::Rng;
use splitbrain_script::Protocols;
use std::rc::Rc;

const CHANGES: &[&str] = &[
    "note(s.log, s.map)",
    "s.log.push({ term: n, deep: { list: [n, 'é\"'] } })",
    "s.log.push(n, -0, 0, NaN, n / 7, undefined, [])",
    "s.log = [...s.log.slice(2), { term: n }]",
    "s.log.shift()",
    "s.log.unshift({ term: n })",
    "s.log.reverse()",
    "s.log.length = 9",
    "s.log[1] = Object.is(s.log[1], 0) ? -0 : 0",
    "one().term = n",
    "one()[n % 3] = [n]",
    "const { term } = one(); delete one().term; one().term = term",
    "s.map['key ' + n % 4] = s.log.pop()",
    "delete s.map[Object.keys(s.map)[0]]",
    "s.map = { ...s.log }",
    "s.log = Object.values(s.map)",
    "s.log.unshift(frozen, frozen)",
    "s.log.unshift(unfrozen); note(unfrozen)",
    "s.log.push(one())",
    "s.map.shared = one()",
    "s.log.push(s.log)",
    "s.log.push(n); throw 'after a change'",
    "s.log.named = 1",
    "s.log.push('x'.repeat(70000))",
    "Object.freeze(one())",
    "Object.preventExtensions(s.log)",
    "Object.defineProperty(s.log, 'length', { writable: false })",
    "Object.defineProperty(one(), 'term', { writable: false })",
    "Object.defineProperty(one(), 'term', { enumerable: false })",
    "Object.defineProperty(one(), 'term', { get: () => n, enumerable: true })",
    "Object.defineProperty(one(), '__proto__', { value: [n], enumerable: true })",
    "note(String(one())); Object.setPrototypeOf(one(), null)",
    "note(one()[Symbol.for('s')]); one()[Symbol.for('s')] = n",
    "s.log.push(new Proxy({}, {}))",
];

#[test]
fn a_handler_does_the_same_with_and_without_kept_values() {
    let handlers = CHANGES
        .iter()
        .zip(0..)
        .map(|(change, index)| format!("on('m{index}', (n) => {{ s.other; {change} }});\n"));
    let code = format!(
        "const log = Array.from({{ length: 16 }}, (_, term) => ({{ term, at: 'x' }})), frozen = {{ term: 0 }};
         const s = memory({{ log, map: {{ ...log }}, other: 0 }}), one = () => s.log.find((entry) => entry?.term >= 0);
         {{ const unfrozen = {{ term: 0 }};\n{} }}",
        handlers.collect::<String>()
    );
    let (cached, plain) = (Protocols::default(), Protocols::default());
    let Ok(Answer::Loaded(outline)) = cached.run(&code, 1, &Task::Load) else { panic!("it loads") };
    let mut states: Vec<Vec<Rc<str>>> =
        vec![outline.fields.iter().map(|field| field.initial.clone()).collect()];
    let (mut rng, mut handled) = (Rng::new(1, 1), 0);
    for round in 0..3_000 {
        if rng.below(8) == 0 {
            states.truncate(1 + rng.below(states.len() as _) as usize);
        }
        let (mut state, handler) = (states.last().unwrap().clone(), rng.below(CHANGES.len() as _) as u8);
        let value = Some(round.to_string().into());
        let mut call = Call { node: 0, state: state.clone(), handler, value, from: 0, now: 0, rng_state: 0 };
        let answer = cached.run(&code, 1, &Task::Handle(call.clone()));
        // Nothing is kept of a call that touches a list with a hole.
        call.state[2] = "[, ]".into();
        assert_eq!(
            answer,
            plain.run(&code, 1, &Task::Handle(call)),
            "{round}: {}",
            CHANGES[usize::from(handler)]
        );
        if let Ok(Answer::Handled(reaction)) = answer {
            reaction.changed.into_iter().for_each(|(field, text)| state[usize::from(field)] = text);
            states.push(state);
            handled += 1;
        }
    }
    assert!(handled > 1_500, "{handled}");
}
