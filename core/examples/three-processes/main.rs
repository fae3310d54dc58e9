//! Runs the unmodified `Raft` of this crate on a real machine: three operating-system processes with a real
//! clock, files and sockets.
//!
//! The core does no IO. A server asks for all IO with its [`Effect`](splitbrain::node::Effect)s, and a host
//! carries them out. The simulator is one such host, and this example is another. Its modules, in the best
//! order to read them:
//!
//! * `host`: gives each input to `Raft` and carries out the effects;
//! * `disk`: saves the persistent state, so that a crash leaves either the old state or the new one;
//! * `sockets` and `wire`: the frames between processes, and their content;
//! * `store`: the replicated state machine, a map from keys to values;
//! * `client` and `story`: a client, and the demonstration that kills the servers.
//!
//! ```text
//! cargo run --release -p splitbrain --example three-processes
//! ```
//!
//! starts three servers as child processes and writes through them. It kills them with `kill -9`, one by one
//! and all at once, and starts them again. Then it checks that no acknowledged write is lost. You can also
//! start the servers by hand, each in its own terminal:
//!
//! ```text
//! three-processes --node 0 --peers 127.0.0.1:7001,127.0.0.1:7002,127.0.0.1:7003 --dir a
//! three-processes --node 1 --peers 127.0.0.1:7001,127.0.0.1:7002,127.0.0.1:7003 --dir b
//! three-processes --node 2 --peers 127.0.0.1:7001,127.0.0.1:7002,127.0.0.1:7003 --dir c
//! three-processes --peers 127.0.0.1:7001,127.0.0.1:7002,127.0.0.1:7003 --put whale=white
//! ```
//!
//! The example leaves out some things that a real service needs. A real service tells a repeated command from
//! a new one (`splitbrain::protocols::kv` does this with sessions), sends reads through the leader, and
//! accepts Raft messages only from its peers.

mod host;
mod disk;
mod sockets;
mod wire;
mod store;
mod client;
mod story;

use client::Client;
use splitbrain::node::NodeId;
use std::error::Error;
use std::io::{self, BufRead, Write};
use std::net::SocketAddr;
use std::path::PathBuf;
use std::process::ExitCode;
use std::{env, process, thread};

pub(crate) const SERVERS: u16 = 3;

/// An error that ends the program, with a message for the user.
pub(crate) type Failure = Box<dyn Error + Send + Sync>;

fn main() -> ExitCode {
    match Args::read(env::args().skip(1)).and_then(run) {
        Ok(()) => ExitCode::SUCCESS,
        Err(why) => {
            eprintln!("three-processes: {why}");
            ExitCode::FAILURE
        }
    }
}

fn run(args: Args) -> Result<(), Failure> {
    match args {
        Args { node: Some(node), peers, dir: Some(dir), put: None } => serve(node, &peers, dir),
        Args { node: None, peers, dir: None, put: Some((key, value)) } if !peers.is_empty() => {
            let index = Client::new(peers).put(&key, &value)?;
            println!("committed at index {index}");
            Ok(())
        }
        Args { node: None, peers, dir: None, put: None } if peers.is_empty() => story::demonstrate(),
        _ => {
            Err("give nothing, or --node N --dir DIR [--peers A,B,C], or --peers A,B,C --put KEY=VALUE"
                .into())
        }
    }
}

/// Runs one server. With `--peers` it listens on its own address from that list. Without, it listens on a
/// free port and prints the address to its standard output. The parent process then writes `peers A B C` to
/// the server's standard input. The server exits when that input is closed.
fn serve(node: NodeId, peers: &[SocketAddr], dir: PathBuf) -> Result<(), Failure> {
    let own_address = peers.get(node.index()).copied();
    let (events, inbox) = std::sync::mpsc::channel();
    let address =
        sockets::listen(own_address.unwrap_or_else(|| SocketAddr::from(([127, 0, 0, 1], 0))), events)?;
    let peers = sockets::Peers::new(node, peers.to_vec());
    if own_address.is_none() {
        println!("listening on {address}");
        io::stdout().flush()?;
        let known = peers.addresses();
        thread::spawn(move || {
            for line in io::stdin().lock().lines().map_while(Result::ok) {
                let addresses =
                    line.strip_prefix("peers ").map(|list| list.split(' ').map(str::parse).collect());
                if let (Some(Ok(addresses)), Ok(mut known)) = (addresses, known.lock()) {
                    *known = addresses;
                }
            }
            process::exit(0);
        });
    }
    host::Host::start(node, dir, peers)?.run(&inbox)
}

#[derive(Default)]
struct Args {
    node: Option<NodeId>,
    peers: Vec<SocketAddr>,
    dir: Option<PathBuf>,
    put: Option<(String, String)>,
}

impl Args {
    fn read(mut words: impl Iterator<Item = String>) -> Result<Args, Failure> {
        let mut args = Args::default();
        while let Some(word) = words.next() {
            let value = words.next().ok_or_else(|| format!("{word} needs a value"))?;
            match word.as_str() {
                "--node" => args.node = Some(NodeId(value.parse::<u16>()?)).filter(|node| node.0 < SERVERS),
                "--peers" => args.peers = value.split(',').map(str::parse).collect::<Result<_, _>>()?,
                "--dir" => args.dir = Some(PathBuf::from(value)),
                "--put" => {
                    let (key, value) = value.split_once('=').ok_or("--put needs KEY=VALUE")?;
                    args.put = Some((key.into(), value.into()));
                }
                _ => return Err(format!("there is no {word}").into()),
            }
        }
        if !args.peers.is_empty() && args.peers.len() != usize::from(SERVERS) {
            return Err(format!("there are {SERVERS} servers: give as many addresses").into());
        }
        Ok(args)
    }
}
