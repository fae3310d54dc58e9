//! Decides who wrote each line, and which names are those of one server.

use crate::file::File;
use crate::meaning::Field;
use crate::names::{Name, Names, is_number};
use std::collections::{BTreeMap, BTreeSet};

/// A file's index, and the container or machine that a line of it names.
pub(crate) type Outlet = (usize, Option<Name>);

#[derive(Default)]
pub(crate) struct Servers {
    /// The writer of the lines that name none. An outlet with lines of several servers has none.
    writers: BTreeMap<Outlet, Name>,
    /// For a second name of a server, its first.
    aliases: BTreeMap<Name, Name>,
    /// The servers that only a file or a container names.
    pub(crate) unnamed: BTreeSet<Name>,
    /// The names that people gave to servers.
    titles: BTreeMap<Name, Name>,
    /// Each server's cluster, if the logs tell of more than one.
    pub(crate) clusters: BTreeMap<Name, Name>,
}

impl Servers {
    pub(crate) fn of(files: &[File], names: &mut Names) -> Servers {
        let mut servers = Servers::default();
        servers.find_writers(files, names);
        servers.aliases = one_to_one(servers.told(files, Field::Alias).map(|(who, alias)| (alias, who)));
        servers.join_unnamed(files, names);
        servers.titles = one_to_one(servers.told(files, Field::Name));
        servers.title_by_files(files, names);
        servers.clusters = servers.told(files, Field::Cluster).collect();
        if servers.clusters.values().collect::<BTreeSet<_>>().len() < 2 {
            servers.clusters.clear();
        }
        servers
    }

    /// Returns the server that wrote a line: `who` if the line names it, and otherwise the server of its file or container (`outlet`).
    pub(crate) fn writer(&self, outlet: Outlet, who: Option<Name>) -> Option<Name> {
        who.or_else(|| self.writers.get(&outlet).copied()).map(|name| self.first_name(name))
    }

    pub(crate) fn first_name(&self, name: Name) -> Name {
        self.aliases.get(&name).copied().unwrap_or(name)
    }

    /// Returns the name by which a server is shown, and its id if that is another.
    pub(crate) fn shown(&self, name: Name, names: &Names) -> (String, Option<String>) {
        match self.titles.get(&name) {
            Some(&title) => (names.text(title).into(), Some(names.text(name).into())),
            None => (names.shown(name), None),
        }
    }

    fn find_writers(&mut self, files: &[File], names: &mut Names) {
        let mut named: BTreeMap<Outlet, BTreeSet<Name>> = BTreeMap::new();
        for (index, file) in files.iter().enumerate() {
            for raw in file.raw_facts() {
                named.entry((index, raw.host)).or_default().extend(raw.who);
            }
        }
        // A rotated file may lack the server's name. It then takes the name from the other files of that server.
        let mut families: BTreeMap<Name, BTreeSet<Name>> = BTreeMap::new();
        let labels = labels(files);
        let mut label = |(file, host): Outlet| host.unwrap_or_else(|| names.of(&labels[file]));
        for (&outlet, whos) in &named {
            families.entry(label(outlet)).or_default().extend(whos);
        }
        for (&outlet, whos) in &named {
            let label = label(outlet);
            let whos = if whos.is_empty() { &families[&label] } else { whos };
            if whos.is_empty() {
                self.unnamed.insert(label);
            }
            if whos.len() <= 1 {
                self.writers.insert(outlet, whos.first().copied().unwrap_or(label));
            }
        }
    }

    /// Returns the servers with what lines tell as this field of theirs.
    fn told(&self, files: &[File], field: Field) -> impl Iterator<Item = (Name, Name)> {
        let namings = files
            .iter()
            .enumerate()
            .flat_map(|(index, file)| file.namings().map(move |naming| (index, naming)));
        let told = namings.filter(move |(_, naming)| naming.field == field);
        told.filter_map(|(index, naming)| {
            Some((self.writer((index, naming.host), naming.who)?, naming.value))
        })
    }

    /// Shows a server that has only an address or a long id by the name of its file or container, if other servers have their own.
    fn title_by_files(&mut self, files: &[File], names: &mut Names) {
        let labels = labels(files);
        let pairs: Vec<_> = self
            .writers
            .iter()
            .map(|(&(file, host), &who)| (who, host.unwrap_or_else(|| names.of(&labels[file]))))
            .collect();
        let titles = one_to_one(pairs.into_iter());
        let taken: BTreeSet<Name> = self.titles.values().copied().collect();
        let is_better = |&(who, title): &(Name, Name)| {
            names.text(title).len() < names.text(who).len().min(24) && names.text(who).len() > 12
        };
        for (who, title) in titles.iter().map(|(&who, &title)| (who, title)).filter(is_better) {
            if titles.len() > 1 && !taken.contains(&title) {
                self.titles.entry(who).or_insert(title);
            }
        }
    }

    /// Returns true for an id that may belong to a server that is known only by its address.
    pub(crate) fn is_loose(&self, name: Name, names: &Names) -> bool {
        let is_address = |name: Name| names.text(name).contains(':');
        let lacks_id =
            |writer: &Name| is_address(*writer) && !self.aliases.values().any(|first| first == writer);
        !is_address(name)
            && !self.aliases.contains_key(&name)
            && !self.unnamed.contains(&name)
            && self.writers.values().any(lacks_id)
    }

    /// Takes `node2.log` for the server that others call `2` or `node2:8300`, if all servers that they name are found in this way.
    fn join_unnamed(&mut self, files: &[File], names: &Names) {
        if self.unnamed.is_empty() {
            return;
        }
        let raw_facts = || files.iter().flat_map(File::raw_facts);
        let writers: BTreeSet<Name> =
            raw_facts().filter_map(|raw| raw.who).chain(self.unnamed.iter().copied()).collect();
        let others = raw_facts().filter_map(|raw| raw.fact.other).map(|other| self.first_name(other));
        let strangers: BTreeSet<Name> = others.filter(|other| !writers.contains(other)).collect();
        let mut keys: BTreeMap<&str, Vec<Name>> = BTreeMap::new();
        for &label in &self.unnamed {
            let text = names.text(label);
            let number = &text[text.trim_end_matches(|c: char| c.is_ascii_digit()).len()..];
            BTreeSet::from([text, number])
                .into_iter()
                .for_each(|key| keys.entry(key).or_default().push(label));
        }
        let label_of = |stranger: Name| {
            let text = names.text(stranger);
            let found = keys
                .get(text)
                .or_else(|| keys.get(text.split([':', '.']).next().filter(|host| !is_number(host))?));
            found
                .or_else(|| keys.get(text.rsplit_once(':')?.1))
                .filter(|labels| labels.len() == 1)
                .map(|labels| (stranger, labels[0]))
        };
        let joined = one_to_one(strangers.iter().filter_map(|&stranger| label_of(stranger)));
        // If the files count from 1 and the servers from 0, some server is left over.
        if joined.len() == strangers.len() {
            self.aliases.values_mut().for_each(|name| *name = joined.get(name).copied().unwrap_or(*name));
            self.aliases.extend(joined);
        }
    }
}

/// Keeps the pairs whose two names are in no other pair. An address that two servers had in turn must not make them one.
fn one_to_one(pairs: impl Iterator<Item = (Name, Name)>) -> BTreeMap<Name, Name> {
    let pairs: BTreeSet<(Name, Name)> = pairs.filter(|(left, right)| left != right).collect();
    let mut uses: BTreeMap<Name, u32> = BTreeMap::new();
    pairs
        .iter()
        .flat_map(|&(left, right)| [left, right])
        .for_each(|name| *uses.entry(name).or_default() += 1);
    pairs.into_iter().filter(|(left, right)| uses[left] == 1 && uses[right] == 1).collect()
}

/// Returns for each file the name of a server that only the file names. Rotated files get the same, and files of the same name do not.
fn labels(files: &[File]) -> Vec<String> {
    let paths: Vec<&str> = files.iter().map(|file| stem(&file.name)).collect();
    let base = |path: &'_ str| path.rsplit(['/', '\\']).next().unwrap_or_default().to_owned();
    let label = |(index, path): (usize, &&str)| {
        let namesakes = files[..index].iter().filter(|file| file.name == files[index].name).count();
        let needs_folder = paths.iter().any(|other| other != path && base(other) == base(path));
        let label = if needs_folder { path.to_string() } else { base(path) };
        if namesakes > 0 { format!("{label} ({})", namesakes + 1) } else { label }
    };
    paths.iter().enumerate().map(label).collect()
}

/// Returns a path without `.log` and what rotation puts after it.
fn stem(path: &str) -> &str {
    let start = path.rfind(['/', '\\']).map_or(0, |slash| slash + 1);
    let end = [".log", ".txt", ".out", ".err", ".json", ".ndjson"]
        .iter()
        .filter_map(|end| path[start..].rfind(end))
        .min();
    end.filter(|&end| end > 0).map_or(path, |end| &path[..start + end])
}
