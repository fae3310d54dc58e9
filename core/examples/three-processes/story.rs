//! The demonstration: starts three servers, kills and restarts them, and prints what happens. The program
//! checks each printed claim before it prints it.

use crate::client::Client;
use crate::sockets::write_frame;
use crate::wire::{Hello, Status};
use crate::{Failure, SERVERS};
use splitbrain::base::rng::KeyedRng;
use splitbrain::node::NodeId;
use std::collections::BTreeMap;
use std::io::{BufRead, BufReader, Write};
use std::net::{SocketAddr, TcpStream};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::mpsc;
use std::time::{Duration, Instant};
use std::{env, fs, process, thread};

/// The demonstration is stopped after this time. The servers exit when the process that started them ends.
const DEADLINE: Duration = Duration::from_secs(60);

/// The timeout for the election of a leader, and for all servers to apply equal commands.
const WAIT_TIMEOUT: Duration = Duration::from_secs(10);

/// Runs the demonstration in a temporary folder, which is kept only if the demonstration fails.
pub(crate) fn demonstrate() -> Result<(), Failure> {
    thread::spawn(|| {
        thread::sleep(DEADLINE);
        eprintln!("three-processes: after {} s it is still not over", DEADLINE.as_secs());
        process::exit(1);
    });
    let folder = env::temp_dir().join(format!("splitbrain-three-processes-{}", process::id()));
    let result = Story::begin(&folder).and_then(Story::run_scenario);
    match &result {
        Ok(()) => fs::remove_dir_all(&folder)?,
        Err(_) => eprintln!("three-processes: what the servers had saved is in {}", folder.display()),
    }
    result
}

struct Story {
    servers: Vec<Server>,
    client: Client,
    acknowledged: BTreeMap<String, String>,
}

struct Server {
    folder: PathBuf,
    process: Child,
    address: SocketAddr,
    running: bool,
}

/// Kills the server process, so that none is left running after the demonstration.
impl Drop for Server {
    fn drop(&mut self) {
        self.process.kill().ok();
        self.process.wait().ok();
    }
}

impl Server {
    fn start(id: u16, folder: PathBuf) -> Result<Server, Failure> {
        let mut process = Command::new(env::current_exe()?)
            .args(["--node", &id.to_string(), "--dir"])
            .arg(&folder)
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()?;
        let mut line = String::new();
        let output = process.stdout.take().ok_or("a server has no standard output")?;
        BufReader::new(output).read_line(&mut line)?;
        // A server that is started without `--peers` chooses a free port, and prints its address as its first
        // line.
        let address = line.trim().strip_prefix("listening on ").map(str::parse);
        match address {
            Some(Ok(address)) => Ok(Server { folder, process, address, running: true }),
            _ => {
                process.kill().ok();
                Err(format!("S{} did not start: `{}`", id + 1, line.trim()).into())
            }
        }
    }

    /// Kills the server like `kill -9`. The process cannot save anything first.
    fn kill(&mut self) -> Result<(), Failure> {
        self.process.kill()?;
        self.process.wait()?;
        self.running = false;
        Ok(())
    }
}

impl Story {
    fn begin(folder: &Path) -> Result<Story, Failure> {
        let servers = (0..SERVERS)
            .map(|id| Server::start(id, folder.join(format!("s{}", id + 1))))
            .collect::<Result<Vec<_>, _>>()?;
        let mut story = Story { servers, client: Client::new(Vec::new()), acknowledged: BTreeMap::new() };
        story.share_addresses()?;
        println!("Three servers are running, each a process of its own.");
        Ok(story)
    }

    fn run_scenario(mut self) -> Result<(), Failure> {
        self.kill_leader()?;
        self.kill_follower_during_writes()?;
        self.send_garbage()?;
        println!("The servers ignored noise, a frame of 4 GB and malformed messages.");
        self.put("after-the-noise", 50)?;
        self.kill_all()
    }

    /// Kills the leader and writes without it. After its restart it must catch up by a snapshot.
    fn kill_leader(&mut self) -> Result<(), Failure> {
        let leader = self.wait_for_leader()?;
        println!("They have elected S{}.", leader + 1);
        self.put("calm", 200)?;

        self.servers[leader].kill()?;
        println!("S{}, the leader, is killed with kill -9.", leader + 1);
        let began = Instant::now();
        self.put("without-the-first", 1)?;
        println!("The next command was committed {} ms later.", began.elapsed().as_millis());
        self.put("two-of-three", 200)?;
        self.restart(leader)?;
        self.check_agreement()?;
        if self.client.status(leader)?.installed == 0 {
            return Err(
                format!("S{} was not sent a snapshot, though its entries are gone", leader + 1).into()
            );
        }
        println!("What S{} had missed was no longer in any log: it was sent a snapshot.", leader + 1);
        Ok(())
    }

    /// Kills a follower from another thread while the client writes. After its restart it must catch up.
    fn kill_follower_during_writes(&mut self) -> Result<(), Failure> {
        let follower = (self.wait_for_leader()? + 1) % self.servers.len();
        let (halfway, signal) = mpsc::channel();
        thread::scope(|scope| {
            let victim = &mut self.servers[follower];
            let killer =
                scope.spawn(move || signal.recv().map_err(Failure::from).and_then(|()| victim.kill()));
            put(&mut self.client, &mut self.acknowledged, "before-it-dies", 100)?;
            halfway.send(())?;
            put(&mut self.client, &mut self.acknowledged, "while-it-dies", 100)?;
            killer.join().map_err(|_| "the killer died")?
        })?;
        println!(
            "S{}, a follower, was killed while 200 commands were on their way; all were committed.",
            follower + 1
        );
        self.restart(follower)?;
        self.check_agreement()
    }

    /// Kills and restarts all servers. No acknowledged write may be lost.
    fn kill_all(&mut self) -> Result<(), Failure> {
        for server in &mut self.servers {
            server.kill()?;
        }
        println!("All three are killed at once. Nothing is left of them but their files.");
        for id in 0..self.servers.len() {
            self.restart(id)?;
        }
        self.wait_for_leader()?;
        self.put("after-all", 50)?;
        self.check_agreement()?;
        println!("Nothing that was acknowledged is lost, and all three logs agree.");
        Ok(())
    }

    /// Tells the client and all running servers the addresses of all servers.
    fn share_addresses(&mut self) -> Result<(), Failure> {
        self.client.servers = self.servers.iter().map(|server| server.address).collect();
        let addresses: Vec<String> = self.client.servers.iter().map(SocketAddr::to_string).collect();
        for server in self.servers.iter_mut().filter(|server| server.running) {
            let input = server.process.stdin.as_mut().ok_or("a server has no standard input")?;
            writeln!(input, "peers {}", addresses.join(" "))?;
        }
        Ok(())
    }

    fn restart(&mut self, id: usize) -> Result<(), Failure> {
        let folder = self.servers[id].folder.clone();
        self.servers[id] = Server::start(id as u16, folder)?;
        println!("S{} is started again.", id + 1);
        self.share_addresses()
    }

    /// Waits for a leader and returns it. If several servers claim to lead, the one with the latest term
    /// counts.
    fn wait_for_leader(&self) -> Result<usize, Failure> {
        poll_until("a leader", || {
            let known = self.statuses().into_iter().flatten();
            let leaders = known.filter(|(_, status)| status.leads);
            leaders.max_by_key(|(_, status)| status.term).map(|(id, _)| id)
        })
    }

    /// Asks each server for its status. Returns it with the number of the server; none for a server that does
    /// not answer.
    fn statuses(&self) -> Vec<Option<(usize, Status)>> {
        let ids = 0..self.servers.len();
        ids.map(|id| self.client.status(id).ok().map(|status| (id, status))).collect()
    }

    /// Writes `count` new keys that begin with `key_prefix`. Prints the time taken if there are several.
    fn put(&mut self, key_prefix: &str, count: u32) -> Result<(), Failure> {
        let began = Instant::now();
        put(&mut self.client, &mut self.acknowledged, key_prefix, count)?;
        if count > 1 {
            println!(
                "{count} commands were committed, one after the other, in {} ms.",
                began.elapsed().as_millis()
            );
        }
        Ok(())
    }

    /// Waits until all servers have applied equal histories. Then checks that these contain every
    /// acknowledged write.
    fn check_agreement(&self) -> Result<(), Failure> {
        let all = poll_until("three servers that have applied the same", || {
            let known = self.statuses().into_iter().collect::<Option<Vec<_>>>()?;
            let first = (known[0].1.applied, known[0].1.chain);
            known.iter().all(|(_, status)| (status.applied, status.chain) == first).then_some(known)
        })?;
        for (id, status) in &all {
            let lost = self.acknowledged.iter().find(|(key, value)| status.store.0.get(*key) != Some(value));
            if let Some((key, _)) = lost {
                return Err(format!("S{} has lost `{key}`, which was acknowledged", id + 1).into());
            }
            if status.store != all[0].1.store {
                return Err(format!("S{} has another store than S1, after the same commands", id + 1).into());
            }
        }
        let bases: Vec<String> = all.iter().map(|(_, status)| status.base.to_string()).collect();
        println!(
            "All three have applied {} commands, with the same history; their snapshots reach to {}.",
            all[0].1.applied,
            bases.join(", ")
        );
        Ok(())
    }

    /// Sends invalid data to each server, because any program that knows a port can do so.
    fn send_garbage(&self) -> Result<(), Failure> {
        for (n, server) in (0..).zip(&self.servers) {
            let noise: Vec<u8> = (0..1_000).map(|index| KeyedRng::new(n).key(index).draw() as u8).collect();
            // The server may close the connection before it has read everything.
            TcpStream::connect(server.address)?.write_all(&noise).ok();
            // A frame begins with its length in four bytes, so this announces a frame of 4 GB.
            TcpStream::connect(server.address)?.write_all(&u32::MAX.to_le_bytes()).ok();
            let mut fake_peer = Client::connect(server.address, Hello::Peer(NodeId(0)))?;
            for len in 0..100 {
                // No valid message begins with this byte.
                write_frame(&mut fake_peer, &[&[0xee], &noise[..len]].concat()).ok();
            }
        }
        Ok(())
    }
}

/// Writes the keys `<key_prefix>-1` to `<key_prefix>-<count>`, and records each in `acknowledged`.
fn put(
    client: &mut Client,
    acknowledged: &mut BTreeMap<String, String>,
    key_prefix: &str,
    count: u32,
) -> Result<(), Failure> {
    for n in 1..=count {
        let (key, value) = (format!("{key_prefix}-{n}"), format!("{n} of {count}"));
        client.put(&key, &value)?;
        acknowledged.insert(key, value);
    }
    Ok(())
}

/// Calls `poll` again and again until it returns a value. Fails after a timeout.
fn poll_until<T>(what: &str, mut poll: impl FnMut() -> Option<T>) -> Result<T, Failure> {
    let began = Instant::now();
    while began.elapsed() < WAIT_TIMEOUT {
        if let Some(found) = poll() {
            return Ok(found);
        }
        thread::sleep(Duration::from_millis(20));
    }
    Err(format!("there was not {what} for {} s", WAIT_TIMEOUT.as_secs()).into())
}
