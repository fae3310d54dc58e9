//! Reads the paths and tokens of a Rust file, without its comments, strings and `#[cfg(test)]` items.
//!
//! It reads tokens instead of a syntax tree, so that it also sees the code in macros.

use proc_macro2::{Delimiter, TokenStream, TokenTree};

/// The segments of a path from the crate's root.
pub(crate) type Segments = Vec<String>;

#[derive(Default)]
pub(crate) struct Source {
    /// Each path that begins with `crate`, `super` or `self`, resolved. A `use` with braces gives one for
    /// each leaf.
    pub(crate) paths: Vec<Segments>,
    /// Identifiers, numbers and punctuation, in order.
    pub(crate) tokens: Vec<String>,
    /// The modules that the file declares with `#[cfg(test)] mod name;`.
    pub(crate) test_modules: Vec<Segments>,
}

impl Source {
    pub(crate) fn parse(text: &str, module: &[String]) -> Source {
        let mut source = Source::default();
        source.read(text.parse().expect("a source file consists of Rust's tokens"), module);
        source
    }

    fn read(&mut self, stream: TokenStream, module: &[String]) {
        let all: Vec<TokenTree> = stream.into_iter().collect();
        let mut rest = all.as_slice();
        while let Some(first) = rest.first() {
            let length = match rest {
                [hash, TokenTree::Group(attribute), item @ ..]
                    if is(hash, "#") && attribute.stream().to_string().replace(' ', "") == "cfg(test)" =>
                {
                    2 + self.skip_test_item(item, module)
                }
                [keyword, TokenTree::Ident(name), TokenTree::Group(body), ..] if is(keyword, "mod") => {
                    self.read(body.stream(), &child(module, name));
                    3
                }
                [_, next, ..] if starts_path(first, next) => self.read_path(rest, module.to_vec()),
                [TokenTree::Group(group), ..] => {
                    self.read(group.stream(), module);
                    1
                }
                _ => {
                    self.tokens.extend(Some(first.to_string()).filter(|token| !token.contains('"')));
                    1
                }
            };
            rest = &rest[length..];
        }
    }

    /// Returns the number of tokens in the first item. A comma between generic parameters ends it early, so a
    /// rule may see too much of a test, but never too little of the code.
    fn skip_test_item(&mut self, tokens: &[TokenTree], module: &[String]) -> usize {
        let is_last = |token: &TokenTree| match token {
            TokenTree::Group(group) => group.delimiter() == Delimiter::Brace,
            _ => is(token, ";") || is(token, ","),
        };
        let length = tokens.iter().position(is_last).map_or(tokens.len(), |last| last + 1);
        if let [.., keyword, name, end] = &tokens[..length]
            && is(keyword, "mod")
            && is(end, ";")
        {
            self.test_modules.push(child(module, name));
        }
        length
    }

    /// Reads the rest of a path that has led to `path` so far. Returns the number of its tokens.
    fn read_path(&mut self, tokens: &[TokenTree], mut path: Segments) -> usize {
        match &tokens[0] {
            TokenTree::Group(list) => {
                let inner: Vec<TokenTree> = list.stream().into_iter().collect();
                for branch in inner.split(|token| is(token, ",")).filter(|branch| !branch.is_empty()) {
                    self.read_path(branch, path.clone());
                }
                return 1;
            }
            TokenTree::Ident(name) if name == "crate" => path.clear(),
            TokenTree::Ident(name) if name == "super" => drop(path.pop()),
            TokenTree::Ident(name) if name != "self" => {
                self.tokens.push(name.to_string());
                path.push(name.to_string());
            }
            // `self`, the `*` of a glob, and the `<` of generic arguments add no segment.
            _ => {}
        }
        match tokens {
            [_, colon, other, rest @ ..] if is(colon, ":") && is(other, ":") && !rest.is_empty() => {
                3 + self.read_path(rest, path)
            }
            _ => {
                self.paths.push(path);
                1
            }
        }
    }
}

/// `pub(crate)` and `self.field` are no paths, but `use crate as other` is.
fn starts_path(first: &TokenTree, next: &TokenTree) -> bool {
    let is_module = is(first, "crate") || is(first, "super");
    (is_module || is(first, "self")) && is(next, ":") || is_module && is(next, "as")
}

fn is(token: &TokenTree, text: &str) -> bool {
    !matches!(token, TokenTree::Group(_)) && token.to_string() == text
}

fn child(module: &[String], name: &impl ToString) -> Segments {
    [module, &[name.to_string()]].concat()
}

fn parse_in_sim_world(text: &str) -> Source {
    Source::parse(text, &["sim".into(), "world".into()])
}

fn paths(text: &str) -> Vec<String> {
    parse_in_sim_world(text).paths.iter().map(|path| path.join("::")).collect()
}

#[test]
fn each_leaf_of_a_nested_use_is_a_path() {
    assert_eq!(
        paths("use crate::{node::{self, NodeId as Id}, protocols::{kv, raft::log::*},};"),
        ["node", "node::NodeId", "protocols::kv", "protocols::raft::log"]
    );
}

#[test]
fn relative_paths_are_resolved() {
    assert_eq!(paths("use super::super::protocols::raft::Raft;"), ["protocols::raft::Raft"]);
    assert_eq!(paths("use self::super::{super::check, Step};"), ["check", "sim::Step"]);
    assert_eq!(paths("mod inner { use super::super::Step; }"), ["sim::Step"]);
    assert_eq!(paths("use crate as root; use super::super::*;"), ["", ""]);
}

#[test]
fn paths_are_found_in_code_and_macros_but_not_in_comments_or_strings() {
    let text = r#"
        /// See [`crate::a`].
        pub(crate) fn f(&self) { log!("crate::b", crate::c::<u8>(self.x)) } // crate::d
    "#;
    assert_eq!(paths(text), ["c"]);
}

#[test]
fn only_the_item_behind_cfg_test_is_skipped() {
    let source = parse_in_sim_world(
        "#[cfg(test)] mod tests; use crate::a;
         #[cfg(test)] mod more { use crate::b; const X: f32 = 0.0; } use crate::c;
         struct S { #[cfg(test)] probe: crate::d::Probe, ratio: f64 }",
    );
    assert_eq!(source.paths, [["a"], ["c"]]);
    assert_eq!(source.test_modules, [["sim", "world", "tests"]]);
    assert_eq!(["f32", "f64"].map(|name| source.tokens.iter().any(|token| token == name)), [false, true]);
}
