//! Runs user code through an [`Interpreter`] and caches the answers, so that the code does not run twice for
//! the same input.

use super::program::Program;
use super::script::{Answer, Call, Failure, FailureKind, Interpreter};
use super::user_program::{Details, Language};
use crate::base::bytes::{Bytes, Hash};
use crate::base::fingerprint::fingerprint;
use crate::base::tree::Tree;
use crate::protocols::mapreduce::job::Recipe;
use crate::protocols::mapreduce::worker::result_cache::ResultCache;
use alloc::format;
use alloc::rc::Rc;
use alloc::string::String;
use alloc::vec::Vec;
use core::cell::RefCell;
use core::fmt;
use serde::{Serialize, Serializer};

/// An optional interpreter with a cache of its answers. All nodes of a run share it. It is not part of the
/// state of a run, so two engines always compare as equal.
#[derive(Clone, Default)]
pub struct Engine {
    interpreter: Option<Rc<dyn Interpreter>>,
    shared: Rc<Shared>,
}

/// What the clones of an engine have in common.
#[derive(Default)]
struct Shared {
    cache: RefCell<Cache>,
    results: RefCell<ResultCache>,
    /// The functions of each job in Rust, with the recipe that its coordinator and workers share.
    functions: RefCell<Vec<(Rc<Recipe>, Functions)>>,
}

/// Answers a call with a map and a reduce function in Rust.
pub(super) type Functions = Rc<dyn Fn(&Call<'_>) -> Rc<Packed>>;

/// The cached answers, by the hashes of code and call. With them, moving back and forth on a timeline does
/// not run user code again.
#[derive(Default)]
struct Cache {
    answers: Tree<(Hash, Hash), CacheEntry>,
    bytes: u64,
}

#[derive(Clone)]
struct CacheEntry {
    /// The code itself is compared as well, because a user could write two programs with the same hash.
    code: Bytes,
    answer: Result<Rc<Packed>, Failure>,
}

/// An answer whose pairs are packed. A word and its count take 8 bytes here and 54 in an [`Answer`], so the
/// cache holds the maps of a job seven times as large, and the sequential run need not repeat them.
pub(crate) struct Packed {
    /// The answer without its pairs.
    pub(crate) rest: Rc<Answer>,
    /// The details of the call; none unless the program is a module.
    pub(crate) details: Option<Rc<Details>>,
    /// All keys and values, one after the other.
    texts: String,
    /// The length of each key and value, as bytes that add up to it. Only the last byte of a length is below
    /// 255.
    lengths: Vec<u8>,
}

impl Packed {
    pub(super) fn new(mut answer: Answer, details: Option<Rc<Details>>) -> Packed {
        let mut texts = String::new();
        let mut lengths = Vec::new();
        for (key, value) in &core::mem::take(&mut answer.pairs) {
            for text in [key, value] {
                texts.push_str(text);
                (0..text.len() / 255).for_each(|_| lengths.push(u8::MAX));
                lengths.push((text.len() % 255) as u8);
            }
        }
        texts.shrink_to_fit();
        lengths.shrink_to_fit();
        Packed { rest: Rc::new(answer), details, texts, lengths }
    }

    /// Returns the emitted pairs, in order.
    pub(crate) fn pairs(&self) -> impl Iterator<Item = (&str, &str)> {
        let mut texts = self.texts.as_str();
        let mut lengths = self.lengths.iter();
        let mut next = move || {
            let mut length = 0;
            lengths.find(|&&part| {
                length += usize::from(part);
                part < u8::MAX
            })?;
            let text;
            (text, texts) = texts.split_at_checked(length)?;
            Some(text)
        };
        core::iter::from_fn(move || Some((next()?, next()?)))
    }

    /// Estimates the bytes that this takes in the cache. Besides their contents, a string takes 24 bytes and
    /// a counter with its number 32. Any other number takes 4.
    fn size(&self) -> u64 {
        let Answer { texts, numbers, skipped, counters, pairs: _, combine: _, partition: _ } = &*self.rest;
        let texts = texts.iter().map(|text| text.len() + 24);
        let counters = counters.iter().map(|(name, _)| name.len() + 32);
        let emitted = self.details.as_ref().map_or(0, |details| details.emitted.len());
        let others = self.texts.len() + self.lengths.len() + 4 * (numbers.len() + skipped.len() + emitted);
        texts.chain(counters).chain([others]).map(|len| len as u64).sum()
    }
}

/// Approximate size of a cache entry without its answer, in bytes.
const ENTRY_OVERHEAD: u64 = 200;

/// The size limit of a program in bytes. An interpreter reads a longer one for seconds, and cannot be stopped
/// meanwhile.
const MAX_PROGRAM_BYTES: usize = 1 << 20;

/// The cache is cleared when it would grow past this many bytes. Cleared answers are computed again when they
/// are needed.
const MAX_CACHE_BYTES: u64 = 64 << 20;

impl Engine {
    /// Returns an engine that runs user code through this interpreter.
    pub fn new(interpreter: Rc<dyn Interpreter>) -> Engine {
        Engine { interpreter: Some(interpreter), shared: Rc::default() }
    }

    /// Returns an engine that shares only the interpreter with this one.
    pub(crate) fn detached(&self) -> Engine {
        Engine { interpreter: self.interpreter.clone(), shared: Rc::default() }
    }

    /// Has `functions` answer the calls of the job that owns `recipe`.
    pub(super) fn attach(&self, recipe: &Rc<Recipe>, functions: &Functions) {
        self.shared.functions.borrow_mut().push((Rc::clone(recipe), Rc::clone(functions)));
    }

    /// Makes a call for the job that owns `recipe`: to its functions in Rust if it has any, and otherwise to
    /// `program`. The answers of functions are not cached. No sandbox keeps them deterministic, so the
    /// sequential run must call them again.
    pub(crate) fn ask_job(
        &self,
        recipe: &Recipe,
        program: &Program,
        call: &Call<'_>,
    ) -> Result<Rc<Packed>, Failure> {
        match self.functions_of(recipe) {
            Some(functions) => Ok(functions(call)),
            None => self.ask_packed(program, call),
        }
    }

    /// Returns the cache for the results of the tasks of the job that owns `recipe`; none if the job has functions
    /// in Rust. A replay must call those again, to notice if they are not deterministic.
    pub(in crate::protocols::mapreduce) fn results_of(
        &self,
        recipe: &Recipe,
    ) -> Option<&RefCell<ResultCache>> {
        self.functions_of(recipe).is_none().then_some(&self.shared.results)
    }

    fn functions_of(&self, recipe: &Recipe) -> Option<Functions> {
        let attached = self.shared.functions.borrow();
        // Closures cannot be compared, so two jobs with different functions have equal recipes.
        let (_, functions) = attached.iter().rfind(|(owner, _)| core::ptr::eq(&**owner, recipe))?;
        Some(Rc::clone(functions))
    }

    /// Makes one call to the user's code and caches the result, or returns the cached result. Fails if the
    /// code fails or is too long, or if there is no interpreter.
    pub fn ask(&self, code: &Bytes, call: &Call<'_>) -> Result<Rc<Answer>, Failure> {
        self.ask_program(&Program::Script { code: code.clone() }, call)
    }

    /// Like [`Engine::ask`], for any program that has code.
    pub fn ask_program(&self, program: &Program, call: &Call<'_>) -> Result<Rc<Answer>, Failure> {
        let packed = self.ask_packed(program, call)?;
        let pairs: Vec<_> = packed.pairs().map(|(key, value)| (key.into(), value.into())).collect();
        Ok(match pairs.is_empty() {
            true => Rc::clone(&packed.rest),
            false => Rc::new(Answer { pairs, ..Answer::clone(&packed.rest) }),
        })
    }

    /// Makes a call of a module, or finds it in the cache, and returns its details.
    pub fn details(&self, program: &Program, call: &Call<'_>) -> Result<Rc<Details>, Failure> {
        Ok(self.ask_packed(program, call)?.details.clone().unwrap_or_default())
    }

    /// Returns true if a call draws random numbers, and other ones change its answer. Ask this for both sides
    /// of a difference, because one side may have the answer that nearly all seeds give.
    #[doc(hidden)]
    pub fn depends_on_randomness(&self, program: &Program, call: &Call<'_>) -> bool {
        // Two independent choices differ, and each repeats this often, in less than 1 of 100,000 cases.
        const OTHER_SEEDS: u32 = 8;

        let has_drawn = self.details(program, call).is_ok_and(|details| details.is_random);
        let Some(module) = program.module().filter(|_| has_drawn) else { return false };
        let usual = self.ask_program(program, call).ok();
        (1..=OTHER_SEEDS).any(|seed| {
            let mut reseeded = module.clone();
            reseeded.other_seed = seed;
            self.ask_program(&reseeded.into(), call).ok() != usual
        })
    }

    /// Asks the interpreter for the language of a new module that states none.
    pub(crate) fn guess_language(&self, code: &Bytes) -> Option<Language> {
        self.interpreter.as_ref()?.guess_language(&code.text())
    }

    /// Like [`Engine::ask_program`], but returns the answer as the cache holds it, which saves a copy of the
    /// pairs.
    pub(crate) fn ask_packed(&self, program: &Program, call: &Call<'_>) -> Result<Rc<Packed>, Failure> {
        let code = program.code().cloned().unwrap_or_default();
        if code.as_slice().len() > MAX_PROGRAM_BYTES {
            let sentence =
                format!("the program has {} bytes; {MAX_PROGRAM_BYTES} is the most", code.as_slice().len());
            return Err(Failure::new(FailureKind::Program, sentence));
        }

        let module = program.module().map(|module| module.for_call(call));
        let module = module.as_ref();
        let program_hash = module.map_or(code.hash(), |module| Hash(fingerprint(module)));
        let key = (program_hash, Hash(fingerprint(call)));
        // True if the cached answer is for this very code, and not for other code with the same hash.
        let same = |entry: &&CacheEntry| entry.code.as_slice() == code.as_slice();
        if let Some(entry) = self.shared.cache.borrow().answers.get(&key).filter(same) {
            return entry.answer.clone();
        }

        let interpreter = self.interpreter.as_ref().ok_or_else(|| {
            Failure::new(FailureKind::Unavailable, "there is no interpreter for programs of your own here")
        })?;
        let answer = match module {
            Some(module) => {
                interpreter.run_module(module, call).map(|(answer, details)| (answer, Some(Rc::new(details))))
            }
            None => interpreter.run(&code.text(), call).map(|answer| (answer, None)),
        };
        let answer = answer.map(|(answer, details)| Rc::new(Packed::new(answer, details)));
        // Do not cache this failure: an interpreter may be available the next time.
        if answer.as_ref().is_err_and(|failure| failure.kind == FailureKind::Unavailable) {
            return answer;
        }

        let answer_bytes = match &answer {
            Ok(answer) => answer.size(),
            Err(failure) => failure.message.len() as u64,
        };
        let bytes = answer_bytes + ENTRY_OVERHEAD;
        let mut cache = self.shared.cache.borrow_mut();
        if cache.bytes.saturating_add(bytes) > MAX_CACHE_BYTES {
            *cache = Cache::default();
        }
        cache.bytes += bytes;
        cache.answers.insert(key, CacheEntry { code, answer: answer.clone() });
        answer
    }
}

impl fmt::Debug for Engine {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(if self.interpreter.is_some() { "Engine" } else { "no Engine" })
    }
}

impl PartialEq for Engine {
    /// Always true: an engine is no part of a run's state, so it must not make two states differ.
    fn eq(&self, _: &Engine) -> bool {
        true
    }
}

impl Eq for Engine {}

impl Serialize for Engine {
    /// Writes an empty value, because an engine is no part of a run's state.
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_unit()
    }
}
