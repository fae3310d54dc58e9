package labrpc

import (
	"math/rand"
	"sync"
	"time"
)

// A Network carries the requests between the hosts of one test. It runs in the tester's process.
type Network struct {
	mu    sync.Mutex // Protects the network and its hosts.
	hosts map[string]*Host
	lossy bool
}

// A Handler answers an encoded request. It returns false if it has no reply.
type Handler func(svcMeth string, args []byte) ([]byte, bool)

// A Host is a server or a client.
type Host struct {
	network   *Network
	handler   Handler
	connected bool
}

func MakeNetwork() *Network { return &Network{hosts: map[string]*Host{}} }

// SetLossy sets whether the network delays all requests and replies, and loses one in ten.
func (n *Network) SetLossy(lossy bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.lossy = lossy
}

// AddHost adds a connected host. It takes the place of an earlier one with this name.
func (n *Network) AddHost(name string) *Host {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.hosts[name] = &Host{network: n, connected: true}
	return n.hosts[name]
}

// MakeEnds makes a ClientEnd from this host to each of the named ones.
func (h *Host) MakeEnds(names []string) []*ClientEnd { return EndsThrough(h.Send, names) }

// EndsThrough makes a ClientEnd to each of the named hosts. Their requests go to send.
func EndsThrough(send Fcall, names []string) []*ClientEnd {
	ends := make([]*ClientEnd, len(names))
	for i, name := range names {
		ends[i] = &ClientEnd{endname: name}
		ends[i].SetCall(send)
	}
	return ends
}

// Serve sets the handler of the requests to this host.
func (h *Host) Serve(handler Handler) {
	h.network.mu.Lock()
	defer h.network.mu.Unlock()
	h.handler = handler
}

// Connect connects the host or cuts it off.
func (h *Host) Connect(connected bool) {
	h.network.mu.Lock()
	defer h.network.mu.Unlock()
	h.connected = connected
}

// Send delivers a request to the named host, and returns its reply unless one of the two is lost.
func (h *Host) Send(to string, svcMeth string, args []byte) ([]byte, bool) {
	receiver := h.travel(to)
	if receiver == nil {
		time.Sleep(50 * time.Millisecond)
		return nil, false
	}
	reply, ok := receiver.handler(svcMeth, args)
	return reply, ok && h.travel(to) == receiver
}

// travel takes the time of one message. It returns the host at the far end, or nil if the message is lost.
func (h *Host) travel(name string) *Host {
	n := h.network
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.lossy {
		n.mu.Unlock()
		time.Sleep(time.Duration(rand.Intn(20)) * time.Millisecond)
		n.mu.Lock()
	}
	to := n.hosts[name]
	if to == nil || to.handler == nil || !to.connected || !h.connected || n.lossy && rand.Intn(10) == 0 {
		return nil
	}
	return to
}
