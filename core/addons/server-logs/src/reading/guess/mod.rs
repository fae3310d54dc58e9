//! Guesses what a sentence means and what its slots (its numbers and ids) are, from the words that programs
//! commonly use. A person accepts or corrects each guess.

mod code;
mod hint;
mod doubt;

use super::meaning::{Field, Meaning};
use super::slots::relevance;
use crate::model::report::{Guess, Piece};
use code::Prose;
use doubt::Guessed;
use hint::{Hint, hint};

/// Each meaning, with the phrases of which a sentence must have one. A `*` matches the rest of a word. The
/// first row that fits decides.
const PHRASES: [(Option<Meaning>, &str); 21] = [
    (Some(Meaning::Test), "=== run|new test|begin* test|start* test|test start*|test begin*"),
    // The role after a change counts, whatever role or reason the line names besides.
    (Some(Meaning::Follows), "leader to follower|candidate to follower|chang* leader from"),
    (Some(Meaning::Stands), "leader to candidate"),
    (Some(Meaning::Probes), "start* pre election"),
    (
        None,
        "pre vote* grant*|pre vote* resp*|pre vote* repl*|prevote* grant*|prevote* resp*|grant* pre|already|\
         pre election|accept* pre|reject* pre|receiv* pre|receiv* request vote pre|repl* to pre|\
         repl* to election|\
         ignor*|stale|reset*|not leader|lost leader|learn*|knows|forward*|redirect*|heartbeat* to",
    ),
    (Some(Meaning::Probes), "pre vote*|prevote*|pre candidate|precandidate"),
    (
        None,
        "granted false|granted no|reject* by|denied by|rejection from|refus* by|not become|fail*|cannot|can t",
    ),
    (
        Some(Meaning::Refuses),
        "reject* vote|refus* vote|den* vote|den* its|refus* its|refus* to vote|vote den*|vote reject*|\
         vote refus*|not vot*|not grant*|decision x|reject* request vote",
    ),
    (Some(Meaning::Follows), "step* down as leader|step* down from leader|resign*|no longer leader"),
    (
        Some(Meaning::Leads),
        "becom* leader|became leader|now leader|leader now|to leader|as leader|elected|won|win|wins|winning|\
         has majority|got majority|achiev* majority|reach* majority|leads|leading|event leader|state leader|\
         role leader|takes over|took over|takes office|leadership acquired|acquir* leadership|\
         assum* leadership|promoted|i am leader",
    ),
    (Some(Meaning::Votes), "cast* vote"),
    (
        Some(Meaning::Asks),
        "requests vote|requesting vote|send* request vote|sent request vote|send* vote request",
    ),
    (
        Some(Meaning::Counts),
        "receiv* vote resp*|receiv* vote repl*|recv vote resp*|receiv* request vote repl*|receiv* grant*|\
         got vote|get* vote|receiv* vote from|recv vote from|vote from|vote receiv*|granted by|granted from|\
         count* vote|vote count*|vote resp* from|request vote resp*|ballot from",
    ),
    (None, "receiv* request vote|receiv* vote request|recv request vote|got request vote|request from"),
    (
        Some(Meaning::Votes),
        "vote for|votes for|voted|voting for|grant*|gives vote|gave vote|give vote|vote to|cast*|event vote|decision o|backs|supports|endors*|accept* vote",
    ),
    (
        Some(Meaning::Follows),
        "becom* follower|became follower|now follower|to follower|as follower|step* down|stepdown|follows|\
         following|event follower|state follower|role follower|new leader|demoted",
    ),
    (
        Some(Meaning::Stands),
        "becom* candidate|became candidate|now candidate|to candidate|as candidate|start* election|\
         start* new election|init* leader election|start* leader election|begin* election|call* election|new election|election start*|campaign*|stands|\
         standing|candidacy|event candidate|state candidate|role candidate|start vote|ask* for votes|\
         request* votes|runs for|running for",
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

/// Returns true for a word that can take another's place in a sentence without being a name.
pub(crate) fn is_common_word(word: &str) -> bool {
    const COMMON: &str = "true false info warn warning debug error trace send sends sent sending recv receive received receives got from to for \
        start started starting stop stopped stopping closed established lost added removed reader writer append entries heartbeat snapshot request reply \
        response granted denied rejected accepted ok failed success up down new old is not log timer pers state";
    relevance(word) > 0
        || word.starts_with("Msg")
        || words(word).iter().all(|word| COMMON.split(' ').any(|common| common == word))
}

pub(crate) fn guess(pieces: &[Piece]) -> Guess {
    // A slot counts as no word, so that `grants S1 its vote` and `grants its vote` are alike.
    let prose = code::prose(pieces);
    let plain = words(&prose.text);
    let plain: Vec<&str> = plain
        .iter()
        .map(String::as_str)
        .filter(|word| !["the", "a", "an", "s", "my"].contains(word))
        .collect();
    let row = PHRASES.iter().find(|(_, phrases)| has_phrase(&plain, phrases));
    let mut meaning =
        row.map_or_else(|| has_phrase(&plain, STOPS).then_some(Meaning::Stops), |(meaning, _)| *meaning);
    let (mut hints, mut fields) = fields(pieces, &prose, meaning);
    let lacks_required_field = |meaning: Option<Meaning>, fields: &[Option<Field>]| {
        meaning.and_then(Meaning::required).is_some_and(|field| !fields.contains(&Some(field)))
    };
    if lacks_required_field(meaning, &fields) {
        // `asks for votes` and `votes for itself` name no other server.
        meaning = (meaning == Some(Meaning::Asks) || has_phrase(&plain, "for itself|for self|for myself"))
            .then_some(Meaning::Stands);
        (hints, fields) = self::fields(pieces, &prose, meaning);
    }
    let guessed = |meaning| Guessed {
        pieces,
        words: &plain,
        has_code: prose.has_code,
        meaning,
        hints: &hints,
        fields: &fields,
    };
    Guess {
        doubt: meaning.and_then(|meaning| guessed(meaning).doubt()).map(Into::into),
        meaning: meaning.map(|meaning| meaning.name().into()),
        fields: fields.iter().map(|field| field.map(|field| field.name().into())).collect(),
    }
}

/// Returns the words of a text in small letters. `currentTerm` is two words, an arrow is `to` or `from`, and
/// a flag of 0 is `no`.
fn words(text: &str) -> Vec<String> {
    let (mut spaced, mut last) = (String::new(), ' ');
    for letter in
        text.replace('0', " no ").replace("->", " to ").replace("=>", " to ").replace("<-", " from ").chars()
    {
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

fn hints(pieces: &[Piece], prose: &Prose, meaning: Option<Meaning>) -> Vec<Hint> {
    let mut writer = None;
    let of_slot = |index: usize| {
        let (hint, value) = (hint(pieces, index, meaning, prose.in_thread[index]), &pieces[index].text);
        // A message often names its sender again. That is not the other server, though a server can vote for
        // itself.
        let may_repeat = matches!((hint, meaning), (Hint::Server, _) | (Hint::Other, Some(Meaning::Asks)));
        if may_repeat && writer == Some(value) {
            return Hint::Repeated;
        }
        writer = writer.or(matches!(hint, Hint::Server | Hint::Is(Field::Who)).then_some(value));
        hint
    };
    (0..pieces.len()).filter(|&index| pieces[index].slot).map(of_slot).collect()
}

/// Returns the hint and the field of each slot.
fn fields(pieces: &[Piece], prose: &Prose, meaning: Option<Meaning>) -> (Vec<Hint>, Vec<Option<Field>>) {
    let hints = hints(pieces, prose, meaning);
    let offered = meaning.map_or(&[Field::Who, Field::Term, Field::Group][..], Meaning::fields);
    let mut fields = vec![None; hints.len()];
    let mut assign = |field: Field, wanted: &[Hint]| {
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
    offered.iter().for_each(|&field| assign(field, &[Hint::Is(field)]));
    let names_only_one = hints
        .iter()
        .filter(|hint| matches!(hint, Hint::Server | Hint::Other | Hint::Repeated | Hint::Is(Field::Who)))
        .count()
        == 1;
    let needs_other = meaning.and_then(Meaning::required).is_some_and(|field| !field.is_number());
    if !(needs_other && names_only_one) {
        assign(Field::Who, &[Hint::Server]);
    }
    [Field::For, Field::From, Field::To]
        .into_iter()
        .for_each(|field| assign(field, &[Hint::Other, Hint::Server]));
    if meaning == Some(Meaning::Committed) {
        assign(Field::Commit, &[Hint::Is(Field::Index), Hint::Bare]);
    }
    [Field::Index, Field::Entry].into_iter().for_each(|field| assign(field, &[Hint::Bare]));
    (hints, fields)
}
