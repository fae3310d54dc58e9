//! Sends and receives frames over TCP. A frame is a length in four little-endian bytes, followed by that many
//! bytes.
//!
//! Between servers, each connection carries messages in one direction only. Each server opens a connection to
//! every other one, and its first frame says which server it is. Messages to an unreachable server are
//! dropped. Raft allows lost messages and sends the important ones again.

use crate::client::Client;
use crate::wire::{Hello, decode};
use crate::{Failure, SERVERS};
use splitbrain::node::NodeId;
use std::io::{self, ErrorKind, Read, Write};
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::sync::mpsc::{Receiver, Sender, SyncSender, channel, sync_channel};
use std::sync::{Arc, Mutex};
use std::thread;
use std::time::Duration;

/// A frame that has arrived.
pub(crate) enum Event {
    /// A frame from a peer. The sender's id is not verified.
    Peer(NodeId, Vec<u8>),
    /// A frame from a client, and the channel for its answer. If the channel is dropped without an answer,
    /// the connection is closed.
    Client(Vec<u8>, Sender<Vec<u8>>),
}

const MAX_FRAME_BYTES: u32 = 16 << 20;

pub(crate) fn write_frame(stream: &mut TcpStream, body: &[u8]) -> io::Result<()> {
    let len = u32::try_from(body.len())
        .ok()
        .filter(|&len| len <= MAX_FRAME_BYTES)
        .ok_or(ErrorKind::InvalidInput)?;
    stream.write_all(&[&len.to_le_bytes(), body].concat())
}

/// Reads one frame. The buffer grows only as bytes arrive, so a false length alone reserves no memory.
pub(crate) fn read_frame(stream: &mut TcpStream) -> io::Result<Vec<u8>> {
    let mut len = [0; 4];
    stream.read_exact(&mut len)?;
    let len = u32::from_le_bytes(len);
    if len > MAX_FRAME_BYTES {
        return Err(ErrorKind::InvalidData.into());
    }
    let mut body = Vec::new();
    stream.take(u64::from(len)).read_to_end(&mut body)?;
    if body.len() < len as usize { Err(ErrorKind::UnexpectedEof.into()) } else { Ok(body) }
}

/// Starts to accept connections. Returns the address that it listens on, with the port that the system chose
/// if `address` has port 0.
pub(crate) fn listen(address: SocketAddr, events: Sender<Event>) -> Result<SocketAddr, Failure> {
    let listener = TcpListener::bind(address).map_err(|why| format!("cannot listen on {address}: {why}"))?;
    let address = listener.local_addr()?;
    thread::spawn(move || {
        for stream in listener.incoming().flatten() {
            let events = events.clone();
            // An error on one connection ends only that connection.
            thread::spawn(move || receive(stream, &events).ok());
        }
    });
    Ok(address)
}

/// Serves one incoming connection until it fails: passes each frame to `events`, and writes the answers back
/// to a client.
fn receive(mut stream: TcpStream, events: &Sender<Event>) -> Result<(), Failure> {
    stream.set_nodelay(true)?;
    match decode(&read_frame(&mut stream)?)? {
        Hello::Peer(from) if from.0 >= SERVERS => Err(format!("there is no server {}", from.0).into()),
        Hello::Peer(from) => loop {
            events.send(Event::Peer(from, read_frame(&mut stream)?))?;
        },
        Hello::Client => loop {
            let (answer, answered) = channel();
            events.send(Event::Client(read_frame(&mut stream)?, answer))?;
            write_frame(&mut stream, &answered.recv()?)?;
        },
    }
}

/// The addresses of the servers. They may change while the servers run.
pub(crate) type Addresses = Arc<Mutex<Vec<SocketAddr>>>;

/// The outgoing messages to the other servers, with one queue and one thread for each.
pub(crate) struct Peers {
    addresses: Addresses,
    queues: Vec<SyncSender<Vec<u8>>>,
}

/// The maximum number of messages that wait for one peer.
const MAX_QUEUED_MESSAGES: usize = 256;

/// The timeout for opening a connection and for writing a frame.
pub(crate) const TIMEOUT: Duration = Duration::from_millis(200);

impl Peers {
    pub(crate) fn new(own: NodeId, addresses: Vec<SocketAddr>) -> Peers {
        let addresses = Arc::new(Mutex::new(addresses));
        let queue = |peer: u16| {
            let (queue, frames) = sync_channel(MAX_QUEUED_MESSAGES);
            let addresses = addresses.clone();
            thread::spawn(move || send_all(own, NodeId(peer), &addresses, &frames));
            queue
        };
        Peers { queues: (0..SERVERS).map(queue).collect(), addresses }
    }

    pub(crate) fn addresses(&self) -> Addresses {
        self.addresses.clone()
    }

    pub(crate) fn send(&self, to: NodeId, frame: Vec<u8>) {
        if let Some(queue) = self.queues.get(to.index()) {
            // If the queue is full, the message is lost.
            queue.try_send(frame).ok();
        }
    }
}

/// Sends each queued frame from the server `own` to `peer`, and connects when needed. A frame that cannot be
/// sent is dropped.
fn send_all(own: NodeId, peer: NodeId, addresses: &Addresses, frames: &Receiver<Vec<u8>>) {
    let mut connection: Option<(SocketAddr, TcpStream)> = None;
    for frame in frames {
        let address = addresses.lock().ok().and_then(|known| known.get(peer.index()).copied());
        let Some(address) = address else { continue };
        // The peer may have restarted at another address.
        connection = connection.filter(|(known, _)| *known == address);
        if connection.is_none() {
            connection = Client::connect(address, Hello::Peer(own)).ok().map(|stream| (address, stream));
        }
        if let Some((_, stream)) = &mut connection
            && write_frame(stream, &frame).is_err()
        {
            connection = None;
        }
    }
}
