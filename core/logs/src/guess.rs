//! Guesses what a sentence means and what its slots are, from the words that programs commonly use. A person accepts or corrects each guess.

use crate::meaning::{Field, Meaning};
use crate::report::{Guess, Piece};
use crate::slots::SERVER_WORDS;

/// Each meaning, with the phrases of which a sentence must have one. A word that ends in `*` may go on. The first row that fits decides.
const PHRASES: [(Option<Meaning>, &str); 15] = [
    (Some(Meaning::Test), "=== run|new test|begin* test|start* test|test start*|test begin*"),
    (
        None,
        "pre vote* grant*|pre vote* resp*|pre vote* repl*|prevote* grant*|prevote* resp*|grant* pre|already|ignor*|stale|reset*|not leader|lost leader",
    ),
    (Some(Meaning::Probes), "pre vote*|prevote*|pre candidate|precandidate"),
    (None, "reject* by|denied by|rejection from|refus* by|not become|fail*|cannot|can t"),
    (
        Some(Meaning::Refuses),
        "reject* vote|refus* vote|den* vote|den* its|refus* its|refus* to vote|vote den*|vote reject*|vote refus*|not vot*|not grant*|granted false|decision x|reject* request vote",
    ),
    (
        Some(Meaning::Leads),
        "becom* leader|became leader|now leader|leader now|to leader|as leader|elected|won|win|wins|winning|has majority|got majority|achiev* majority|reach* majority|leads|leading|event leader|state leader|role leader|leader elect*|takes over|took over|takes office|leadership acquired|acquir* leadership|assum* leadership|promoted|i am leader",
    ),
    (
        Some(Meaning::Counts),
        "got vote|get* vote|receiv* vote from|recv vote from|vote from|vote receiv*|granted by|granted from|count* vote|vote count*|vote resp* from|request vote resp*|ballot from",
    ),
    (None, "receiv* request vote|receiv* vote request|recv request vote|got request vote|request from"),
    (
        Some(Meaning::Votes),
        "vote for|votes for|voted|voting for|grant*|gives vote|gave vote|give vote|vote to|cast*|event vote|decision o|backs|supports|endors*|accept* vote",
    ),
    (
        Some(Meaning::Follows),
        "becom* follower|became follower|now follower|to follower|as follower|step* down|stepdown|follows|following|event follower|state follower|role follower|new leader|demoted",
    ),
    (
        Some(Meaning::Stands),
        "becom* candidate|became candidate|now candidate|to candidate|as candidate|start* election|start* new election|begin* election|call* election|new election|election start*|campaign*|stands|standing|candidacy|event candidate|state candidate|role candidate|start vote|ask* for votes|request* votes|runs for|running for",
    ),
    (Some(Meaning::Asks), "request vote|vote request|ask* for vote|request* vote"),
    (Some(Meaning::Applied), "apply|applied|applies|applying|execut*"),
    (Some(Meaning::Committed), "commit|commits|committed|committing|commitindex"),
    (
        Some(Meaning::Starts),
        "restart*|started|starting|starts|start up|boot*|recover*|restor*|init|initiali*|is up",
    ),
];

const STOPS: &str = "shut* down|shutdown|stopp*|stops|killed|crash*|exit*";
const RAFT_WORDS: [&str; 9] =
    ["vot", "lead", "elect", "candida", "follow", "term", "commit", "appl", "major"];
const TERM_WORDS: [&str; 8] = ["term", "t", "epoch", "view", "round", "ballot", "era", "generation"];
const GROUP_WORDS: [&str; 7] = ["group", "shard", "region", "partition", "gid", "g", "range"];

/// Returns how likely a message tells of Raft: the number of its words of Raft, up to 3.
pub(crate) fn promise(text: &str) -> usize {
    let text = text.to_ascii_lowercase();
    RAFT_WORDS.iter().filter(|word| text.contains(*word)).count().min(3)
}

/// Returns true for a word that can take another's place in a sentence without being a name.
pub(crate) fn is_common_word(word: &str) -> bool {
    const COMMON: &str = "true false info warn warning debug error trace send sends sent sending recv receive received receives got from to for \
        start started starting stop stopped stopping closed established lost added removed reader writer append entries heartbeat snapshot request reply \
        response granted denied rejected accepted ok failed success up down new old is not log timer pers state";
    promise(word) > 0
        || word.starts_with("Msg")
        || words(word).iter().all(|word| COMMON.split(' ').any(|common| common == word))
}

pub(crate) fn guess(pieces: &[Piece]) -> Guess {
    // A slot counts as no word, so that `grants S1 its vote` and `grants its vote` are alike.
    let plain: Vec<String> =
        pieces.iter().filter(|piece| !piece.slot).flat_map(|piece| words(&piece.text)).collect();
    let plain: Vec<&str> = plain
        .iter()
        .map(String::as_str)
        .filter(|word| !["the", "a", "an", "s", "my"].contains(word))
        .collect();
    let row = PHRASES.iter().find(|(_, phrases)| has_phrase(&plain, phrases));
    let mut meaning =
        row.map_or_else(|| has_phrase(&plain, STOPS).then_some(Meaning::Stops), |(meaning, _)| *meaning);
    let mut fields = fields(pieces, meaning);
    let lacks = |meaning: Option<Meaning>, fields: &[Option<Field>]| {
        meaning.and_then(Meaning::required).is_some_and(|field| !fields.contains(&Some(field)))
    };
    if lacks(meaning, &fields) {
        // `asks for votes` and `votes for itself` name no other server.
        meaning = (meaning == Some(Meaning::Asks) || has_phrase(&plain, "for itself|for self|for myself"))
            .then_some(Meaning::Stands);
        fields = self::fields(pieces, meaning);
    }
    Guess {
        meaning: meaning.map(|meaning| meaning.name().into()),
        fields: fields.iter().map(|field| field.map(|field| field.name().into())).collect(),
    }
}

/// Returns the words of a text in small letters. `currentTerm` is two words, and an arrow is `to` or `from`.
fn words(text: &str) -> Vec<String> {
    let (mut spaced, mut last) = (String::new(), ' ');
    for letter in text.replace("->", " to ").replace("=>", " to ").replace("<-", " from ").chars() {
        spaced.extend((last.is_ascii_lowercase() && letter.is_ascii_uppercase()).then_some(' '));
        spaced.push(if letter.is_ascii_alphabetic() { letter.to_ascii_lowercase() } else { ' ' });
        last = letter;
    }
    spaced.split_whitespace().map(String::from).collect()
}

fn has_phrase(words: &[&str], phrases: &str) -> bool {
    let fits = |wanted: &str, word: &str| {
        wanted.strip_suffix('*').map_or(wanted == word, |stem| word.starts_with(stem))
    };
    phrases.split('|').any(|phrase| {
        let wanted: Vec<&str> = phrase.split(' ').collect();
        words
            .windows(wanted.len())
            .any(|window| wanted.iter().zip(window).all(|(wanted, word)| fits(wanted, word)))
    })
}

/// What a slot seems to be by the words before it.
#[derive(Clone, Copy, PartialEq)]
enum Hint {
    Is(Field),
    /// A server that is named as the other one: after `for`, `to` or `from`.
    Other,
    Server,
    /// A number or an id about which the words say nothing.
    Bare,
    Nothing,
}

fn fields(pieces: &[Piece], meaning: Option<Meaning>) -> Vec<Option<Field>> {
    let slots = (0..pieces.len()).filter(|&index| pieces[index].slot);
    let hints: Vec<Hint> = slots.map(|index| hint(pieces, index, meaning)).collect();
    let offered = meaning.map_or(&[Field::Who, Field::Term, Field::Group][..], Meaning::fields);
    let mut fields = vec![None; hints.len()];
    let mut give = |field: Field, wanted: &[Hint]| {
        let free =
            |hint: &Hint| (0..hints.len()).find(|&slot| hints[slot] == *hint && fields[slot].is_none());
        if let Some(slot) = wanted
            .iter()
            .find_map(free)
            .filter(|_| offered.contains(&field) && !fields.contains(&Some(field)))
        {
            fields[slot] = Some(field);
        }
    };
    offered.iter().for_each(|&field| give(field, &[Hint::Is(field)]));
    let names_only_one =
        hints.iter().filter(|hint| matches!(hint, Hint::Server | Hint::Other | Hint::Is(Field::Who))).count()
            == 1;
    let needs_other = meaning.and_then(Meaning::required).is_some_and(|field| !field.is_number());
    if !(needs_other && names_only_one) {
        give(Field::Who, &[Hint::Server]);
    }
    [Field::For, Field::From, Field::To]
        .into_iter()
        .for_each(|field| give(field, &[Hint::Other, Hint::Server]));
    give(Field::Leader, &[Hint::Other]);
    if meaning == Some(Meaning::Committed) {
        give(Field::Commit, &[Hint::Is(Field::Index), Hint::Bare]);
    }
    [Field::Index, Field::Entry].into_iter().for_each(|field| give(field, &[Hint::Bare]));
    fields
}

fn hint(pieces: &[Piece], index: usize, meaning: Option<Meaning>) -> Hint {
    let text = |index: Option<usize>| {
        index.and_then(|index| pieces.get(index)).map_or("", |piece| piece.text.as_str())
    };
    let (before, value, after) = (text(index.checked_sub(1)), text(Some(index)), text(Some(index + 1)));
    let all = words(before);
    let [second, last] = [2, 1].map(|back| all.len().checked_sub(back).map_or("", |word| all[word].as_str()));
    let is_number = value.parse::<i64>().is_ok();
    let is_server_word =
        |word: &str| SERVER_WORDS.contains(&word) || ["s", "n", "p", "r", "raft"].contains(&word);
    let is_other_word = |word: &str| {
        ["for", "to", "from", "by", "candidate", "voter", "src", "dst", "follows", "following"]
            .contains(&word)
    };
    let is_old = ["log", "last", "prev", "old", "previous", "entry"].contains(&second)
        || (second == "from" && !is_server_word(last));
    let is_about_entries = matches!(meaning, Some(Meaning::Applied | Meaning::Committed));
    // dragonboat writes `[shard:replica]`, with five digits each.
    let is_padded = |value: &str| value.len() == 5 && value.starts_with('0');
    match last {
        _ if is_padded(value) && before.ends_with('[') && after == ":" => Hint::Is(Field::Group),
        _ if is_padded(value) && before == ":" => Hint::Server,
        _ if before == " - " && after.starts_with(']') => Hint::Is(Field::Group),
        _ if is_number && after.starts_with(" ->") && !is_server_word(last) => Hint::Nothing,
        "go" | "rs" | "cpp" | "cxx" | "cc" | "java" | "py" | "pid" | "thread" | "tid" => Hint::Nothing,
        "to" if is_number
            && index >= 3
            && words(text(Some(index - 3))).iter().any(|word| word == "term")
            && all.len() == 1 =>
        {
            Hint::Is(Field::Term)
        }
        word if TERM_WORDS.contains(&word) && is_number => {
            if is_old {
                Hint::Nothing
            } else {
                Hint::Is(Field::Term)
            }
        }
        word if GROUP_WORDS.contains(&word) || (word == "id" && GROUP_WORDS.contains(&second)) => {
            Hint::Is(Field::Group)
        }
        "commit" | "committed" | "ci" if is_number && meaning != Some(Meaning::Applied) => {
            Hint::Is(Field::Commit)
        }
        "index" | "idx" if is_number && second == "commit" && meaning != Some(Meaning::Applied) => {
            Hint::Is(Field::Commit)
        }
        "index" | "idx" | "slot" | "entry" | "at" | "i" if is_number => {
            if is_old && second != "log" && second != "entry" {
                Hint::Nothing
            } else {
                Hint::Is(Field::Index)
            }
        }
        "cmd" | "command" | "value" | "op" | "data" | "val" => Hint::Is(Field::Entry),
        "me" | "self" | "who" => Hint::Is(Field::Who),
        "id" if second == "my" => Hint::Is(Field::Who),
        word if is_other_word(word) && is_about_entries => Hint::Bare,
        word if (is_other_word(word) || (is_server_word(word) && is_other_word(second))) && index > 1 => {
            Hint::Other
        }
        word if meaning == Some(Meaning::Follows)
            && index > 1
            && (word == "leader" || (is_server_word(word) && second == "leader")) =>
        {
            Hint::Other
        }
        word if is_server_word(word) || !is_number => Hint::Server,
        "leader" | "follower" | "candidate" | "" if index <= 1 => Hint::Server,
        _ if index <= 1 && before.ends_with('[') => Hint::Server,
        "grants" | "backs" | "supports" | "endorses" | "voted" | "votes"
            if meaning == Some(Meaning::Votes) =>
        {
            Hint::Other
        }
        _ => Hint::Bare,
    }
}
