//! Finds the label of a row, and tells what kind of row it suggests.

use super::row::COLUMN_BORDERS;
use super::{MAX_SERVERS, brackets, is_digit, is_number, key, remarks};

const MAX_CHARS: usize = 24;
/// The longest label, with its facts, that is looked for in the middle of a line.
const MAX_HEAD_BYTES: usize = 60;

// Each of these lists has its words in the form of `key`, with spaces between them.
const SERVER_WORDS: &str =
    "leader follower candidate server node peer replica primary backup master 节点 服务器 领导者 跟随者";
const INDEX_WORDS: &str = "index indexes indices idx logindex logidx position pos slot slots entry entries offset lsn \
    indice índice indeks posición posição posizione pozycja индекс індекс позиция 索引 日志索引 下标 位置 序号 インデックス 인덱스";
const VARIABLES: &str = "commitindex leadercommit nextindex matchindex lastapplied currentterm votedfor \
    leadercommitindex prevlogindex prevlogterm lastlogindex lastlogterm";
/// The labels of facts, and of rows that say something about each column.
pub(super) const FACT_WORDS: &str = "term terms commit committed applied step time 任期";
/// The labels after which a single number is a count or part of a caption.
pub(super) const NUMBERED_WORDS: &str = "majority quorum figure fig example case question";
const CONTENT_WORDS: &str = "command commands cmd value values data 命令";

/// Splits a row into its label, with any facts in it, and its cells.
pub(super) fn split(text: &str) -> (&str, &str) {
    let is_in_table = text.starts_with(COLUMN_BORDERS);
    let text = text.trim_start_matches(['|', '│']).trim_start();
    let text =
        text.strip_prefix(['-', '*', '•']).filter(|rest| rest.contains(':')).map_or(text, str::trim_start);
    // A key of a map in EDN begins with its colon.
    let text =
        text.trim_start_matches('{').strip_prefix(':').filter(|rest| rest.contains('[')).unwrap_or(text);

    let first = text.split(|c: char| c.is_whitespace() || ",;|│[=".contains(c)).next().unwrap_or_default();
    let is_numbered =
        first.ends_with(')') && (!first.contains('(') || text.matches(')').count() == 1) && first != text;
    let is_entry = is_term(first)
        || first.trim_start_matches(brackets::OPENING).starts_with(is_digit) && first.contains(':');
    let is_label = is_numbered || first == "#" || !is_entry && first != "empty";

    let length = length_to_colon(text, first).or_else(|| length_of_words(text, first, is_in_table));
    text.split_at(length.unwrap_or(if is_label { first.len() } else { 0 }))
}

fn is_term(word: &str) -> bool {
    key(word).trim_start_matches('t').chars().all(is_digit)
}

/// Returns the length of a label that ends with a colon. A colon can also belong to an entry or a fact.
fn length_to_colon(text: &str, first: &str) -> Option<usize> {
    // The colon in "S1 (term: 3): 1 2" is the second.
    let colon = text
        .find("):")
        .map(|at| at + 1)
        .filter(|&at| text.find('(') < text[..at].find(':'))
        .or(text.find(':'))?;
    let (head, rest) = (&text[..colon], &text[colon + 1..]);
    let numbers = head.split([' ', ',', '\t']).filter(|word| is_number(word)).count();
    let is_in_fact =
        ["term", "commit", "commitindex", "vote", "for"].iter().any(|word| key(head).ends_with(word));
    let is_in_brackets =
        !brackets::are_balanced(head) && brackets::are_balanced(text) && !head.starts_with("{\"");

    // The first entry of "S1 1:x" or "1:x 2:y".
    let follows_name = numbers > 0 && (first.contains(is_digit) || head.contains(COLUMN_BORDERS));

    let next = rest.split(|c: char| !c.is_alphanumeric()).next().unwrap_or_default();
    let is_numbered_row = is_number(head) && (is_term(next) || remarks::is_keyword(next));
    let is_in_entry = follows_name
        && !is_numbered_row
        && head.ends_with(is_digit)
        && rest.starts_with(char::is_alphanumeric);
    let is_in_pair = is_term(first) && rest.contains(':') && !rest.starts_with(' ');

    (numbers <= 2 && !is_in_fact && !is_in_brackets && !is_in_entry && !is_in_pair).then_some(head.len() + 1)
}

/// Returns the length of a label of several words, as in "Server 2 1 1" and "Follower A | 1 | 1".
fn length_of_words(text: &str, first: &str, is_in_table: bool) -> Option<usize> {
    let rest = text[first.len()..].strip_prefix(' ')?;
    let second = rest.split(|c: char| !c.is_alphanumeric()).next().unwrap_or_default();
    let after_second = rest[second.len()..].trim_start();
    let is_word = first.chars().count() > 1 && first.chars().all(char::is_alphabetic) && first != "empty";

    let words = rest.split_inclusive([' ', '\t']).take_while(|word| is_part_of_name(word.trim()));
    let length: usize = words.map(str::len).sum();
    if is_word && length > 0 && rest[length..].trim_start().starts_with(|c| is_digit(c) || "[|│".contains(c))
    {
        return Some(first.len() + 1 + rest[..length].trim_end().len());
    }

    let has_own_cell = is_in_table || is_listed("follower replica", first);
    let ends_cell = after_second.starts_with('[') || has_own_cell && after_second.starts_with(COLUMN_BORDERS);
    let has_two_words = is_listed("server node peer log", first) || is_word && is_number(second) && ends_cell;
    has_two_words.then_some(first.len() + 1 + second.len())
}

fn is_part_of_name(word: &str) -> bool {
    !word.is_empty() && word.chars().all(char::is_alphabetic) && !remarks::is_keyword(word)
}

/// Splits "S1 (leader, term 3):" into the name and the facts about its server.
pub(super) fn name_and_facts(head: &str) -> (String, String) {
    const KEYWORDS: [&str; 9] =
        ["for", "currentterm", "leader", "crashed", "down", "term", "commit", "vote", "empty"];
    let is_fact = |word: &&str| {
        word.starts_with(['(', '[']) || KEYWORDS.iter().any(|known| key(word).starts_with(known))
    };

    let head = head.replace(['"', ':', '='], " ").replace('(', " (").replace('[', " [");
    let words: Vec<&str> = head.split_whitespace().collect();
    let (name, facts) =
        words.split_at(words.iter().skip(1).position(is_fact).map_or(words.len(), |at| at + 1));
    (name.join(" "), facts.join(" "))
}

pub(super) fn check(label: &str) -> Result<(), String> {
    if label.chars().count() > MAX_CHARS {
        return Err(format!("a label can have at most {MAX_CHARS} characters"));
    }
    Ok(())
}

/// Returns what the labels of one series have in common: "S1" and "S2" give "s".
pub(super) fn stem(label: &str) -> String {
    key(label).replace(is_digit, "")
}

/// Returns true if `next` can label another server on a line that begins with the label `first`.
pub(super) fn can_follow(first: &str, next: &str) -> bool {
    if [first, next].iter().any(|head| head.len() > MAX_HEAD_BYTES) || next.starts_with([' ', '/', '|']) {
        return false;
    }
    let [first, next] = [first, next].map(|head| name_and_facts(head).0);
    let is_letter = |name: &str| key(name).len() == 1;
    let is_role = |name: &str| is_listed(SERVER_WORDS, &stem(name));

    let is_similar = stem(&first) == stem(&next) && first.ends_with(is_digit) == next.ends_with(is_digit);
    let follows_role =
        is_role(&first) && (is_role(&next) || stem(&next).len() == 1 && next.ends_with(is_digit));
    key(&next).starts_with(char::is_alphabetic)
        && (is_similar || follows_role || is_letter(&first) && is_letter(&next))
}

/// Returns true for labels such as "S1", "(a)", "3" and "Follower B".
pub(super) fn suggests_server(label: &str) -> bool {
    let is_short = !key(label).is_empty() && stem(label).chars().count() <= 1;
    is_short || words(label).take(2).any(|word| is_listed(SERVER_WORDS, word)) || names_in(label).is_some()
}

pub(super) fn suggests_indexes(label: &str) -> bool {
    label == "#" || !label.contains(is_digit) && words(label).any(|word| is_listed(INDEX_WORDS, word))
}

/// Returns true for a variable of the paper's Figure 2, such as "nextIndex".
pub(super) fn is_variable(label: &str) -> bool {
    is_listed(VARIABLES, label) || words(label).any(|word| is_listed(VARIABLES, word))
}

/// Returns true for the labels of captions, and of rows that describe the logs, such as "command".
pub(super) fn suggests_annotation(label: &str) -> bool {
    [FACT_WORDS, NUMBERED_WORDS, CONTENT_WORDS].iter().any(|list| is_listed(list, &stem(label)))
}

/// Returns the servers of a label that lists several: "S1, S2" or "S3-S5".
pub(super) fn names_in(label: &str) -> Option<Vec<String>> {
    let prefix = &label[..label.find(is_digit).filter(|&at| at > 0)?];
    let number = |name: &str| name.trim().strip_prefix(prefix)?.parse::<usize>().ok();
    let numbers: Vec<usize> = match label.split_once(['-', '–', '~']) {
        Some((first, last)) => (number(first)?..=number(last)?).take(MAX_SERVERS + 1).collect(),
        None => label.split([',', '/', '&']).map(number).collect::<Option<_>>()?,
    };
    (numbers.len() > 1).then(|| numbers.iter().map(|number| format!("{prefix}{number}")).collect())
}

fn words(label: &str) -> impl Iterator<Item = &str> {
    label.split(|c: char| !c.is_alphabetic()).filter(|word| !word.is_empty())
}

/// Returns true if the word is among those of the list, which has spaces between them.
pub(super) fn is_listed(list: &str, word: &str) -> bool {
    let word = key(word);
    list.split(' ').any(|listed| listed == word)
}
