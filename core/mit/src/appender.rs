//! A user of the service with sessions: it appends to keys and reads them.

use super::appends;
use super::cause::Cause;
use super::harness::TestResult;
use super::service::ServiceTester;
use super::user::{NextStep, Work, key, think_time};
use alloc::format;
use alloc::string::String;
use splitbrain::base::time::Span;
use splitbrain::cluster::Act;
use splitbrain::node::NodeId;
use splitbrain::protocols::kv::{Op, Reply, Text};

#[derive(Clone, Debug)]
pub(super) struct Appender {
    me: u32,
    work: Work,
    /// How many texts it has written.
    pub(super) written: u32,
    /// The value that its own key must have; `None` before the first operation.
    expected: Option<String>,
    /// True if it has called an operation and has not handled the reply yet.
    awaits_reply: bool,
}

impl Appender {
    pub(super) fn new(me: u32, work: Work) -> Appender {
        Appender { me, work, written: 0, expected: None, awaits_reply: false }
    }

    /// Returns what the user does next. After an answer it checks the answer and pauses; otherwise it calls
    /// its next operation.
    pub(super) fn next(&mut self, tester: &mut ServiceTester, clerk: NodeId) -> TestResult<NextStep> {
        if self.awaits_reply {
            self.awaits_reply = false;
            self.check(tester, clerk)?;
            // Users that append a fixed number of times to one key do not pause.
            let is_quick = matches!(self.work, Work::Append(_));
            return Ok(NextStep::Pause(if is_quick { Span::ZERO } else { think_time(tester) }));
        }
        let Some(op) = self.choose_operation(tester) else { return Ok(NextStep::End) };
        self.awaits_reply = true;
        Ok(NextStep::Ask(Act::ask(clerk, op)))
    }

    /// Chooses the next operation; none if the user's work is done.
    fn choose_operation(&mut self, tester: &mut ServiceTester) -> Option<Op> {
        match self.work {
            // All users append to the key "k", each this many times, even after the test has told its clients
            // to stop.
            Work::Append(times) => (self.written < times).then(|| self.append("k".into())),
            _ if tester.clients_stop => None,
            // One of `keys` shared keys, at random: 50% appends, 5% puts and 45% reads.
            Work::AnyKey(_) | Work::OneKey => {
                let key = if let Work::AnyKey(keys) = self.work {
                    key(tester.random_below(keys))
                } else {
                    "k".into()
                };
                Some(match tester.random_below(1_000) {
                    0..500 => self.append(key),
                    500..550 => Op::Put { key, value: self.next_text() },
                    _ => Op::Get { key },
                })
            }
            // The remaining arms are for a user with its own key, which it empties first.
            _ if self.expected.is_none() => {
                self.expected = Some(String::new());
                Some(Op::Put { key: key(self.me), value: Text::default() })
            }
            // An append in 500 of 1,000 cases, otherwise a read.
            _ if tester.with_probability(500) => Some(self.append(key(self.me))),
            _ => Some(Op::Get { key: key(self.me) }),
        }
    }

    /// Returns an operation that appends this user's next text to `key`.
    fn append(&mut self, key: Text) -> Op {
        Op::Append { key, value: self.next_text() }
    }

    /// Returns the next text to write, counts it, and adds it to the expected value of the user's own key.
    fn next_text(&mut self) -> Text {
        let text = match self.work {
            Work::OneKey => format!("[C{}#{}]", self.me + 1, self.written),
            _ => appends::text(self.me, self.written),
        };
        self.written += 1;
        if let Some(expected) = &mut self.expected {
            expected.push_str(&text);
        }
        text.into()
    }

    /// Checks the value that the user has read from its own key. No other client writes to that key, so the
    /// user knows its value.
    fn check(&self, tester: &ServiceTester, clerk: NodeId) -> TestResult<()> {
        let (Some(expected), Some(Reply::Value(value))) = (&self.expected, tester.answer(clerk)) else {
            return Ok(());
        };
        let value = value.as_ref().map_or("", Text::as_str);
        tester.require(Cause::WrongAnswer, value == expected, || {
            let pairs = value.bytes().zip(expected.bytes());
            let matching = pairs.take_while(|(read, wrote)| read == wrote).count();
            let excerpt = |text: &str| text.chars().skip(matching).take(20).collect::<String>();
            let (me, read, wrote) = (self.me, excerpt(value), excerpt(expected));
            format!("client {me} reads its own key, and after {matching} bytes it is {read:?} where it wrote {wrote:?}")
        })
    }
}
