//! A client of the three servers. It sends one request at a time and repeats it until a server answers.

use crate::Failure;
use crate::sockets::{TIMEOUT, read_frame, write_frame};
use crate::store::Put;
use crate::wire::{Answer, ClientRequest, Hello, Status, decode, encode};
use splitbrain::protocols::raft::Index;
use std::io;
use std::net::{SocketAddr, TcpStream};
use std::thread;
use std::time::{Duration, Instant};

/// The time after which a client gives up a request.
const GIVE_UP_AFTER: Duration = Duration::from_secs(15);

/// The timeout for a single answer. The election of a new leader takes less time.
const ANSWER_TIMEOUT: Duration = Duration::from_millis(1_000);

pub(crate) struct Client {
    pub(crate) servers: Vec<SocketAddr>,
    /// The server that is asked first, because it is probably the leader.
    leader: usize,
    connection: Option<TcpStream>,
}

impl Client {
    pub(crate) fn new(servers: Vec<SocketAddr>) -> Client {
        Client { servers, leader: 0, connection: None }
    }

    /// Opens a connection and sends the first frame, which says who has opened it.
    pub(crate) fn connect(address: SocketAddr, hello: Hello) -> io::Result<TcpStream> {
        let mut stream = TcpStream::connect_timeout(&address, TIMEOUT)?;
        stream.set_nodelay(true)?;
        stream.set_write_timeout(Some(TIMEOUT))?;
        stream.set_read_timeout(Some(ANSWER_TIMEOUT))?;
        write_frame(&mut stream, &encode(&hello))?;
        Ok(stream)
    }

    /// Writes a value and returns the log index at which it was committed.
    pub(crate) fn put(&mut self, key: &str, value: &str) -> Result<Index, Failure> {
        let ask = ClientRequest::Put(Put { key: key.into(), value: value.into() });
        let began = Instant::now();
        while began.elapsed() < GIVE_UP_AFTER {
            let next = (self.leader + 1) % self.servers.len();
            // Follow the hint of a server that names another leader. After any other answer or an error, try
            // the next server.
            let next = match self.ask(self.leader, &ask) {
                Ok(Answer::Done(index)) => return Ok(index),
                Ok(Answer::NotLeader(Some(leader)))
                    if leader.index() != self.leader && leader.index() < self.servers.len() =>
                {
                    leader.index()
                }
                Ok(_) | Err(_) => next,
            };
            (self.leader, self.connection) = (next, None);
            thread::sleep(Duration::from_millis(20));
        }
        Err(format!("nobody has taken {key} for {} s", GIVE_UP_AFTER.as_secs()).into())
    }

    /// Sends a request and waits for its answer. Uses the open connection if there is one, and otherwise
    /// connects to `server`.
    fn ask(&mut self, server: usize, ask: &ClientRequest) -> Result<Answer, Failure> {
        let stream = match &mut self.connection {
            Some(stream) => stream,
            none => none.insert(Client::connect(self.servers[server], Hello::Client)?),
        };
        write_frame(stream, &encode(ask))?;
        Ok(decode(&read_frame(stream)?)?)
    }

    /// Asks one server for its status, on a separate connection.
    pub(crate) fn status(&self, server: usize) -> Result<Status, Failure> {
        let mut other = Client::new(self.servers.clone());
        match other.ask(server, &ClientRequest::Status)? {
            Answer::Status(status) => Ok(status),
            answer => Err(format!("asked how it is, a server said {answer:?}").into()),
        }
    }
}
