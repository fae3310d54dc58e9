package labrpc

import (
	"math/rand"
	"reflect"
	"strings"
	"sync"
	"time"
)

// A Network carries the requests between the hosts of one test. In Splitbrain's cluster it is not used.
type Network struct {
	mu    sync.Mutex // Protects the network and its hosts.
	ch    chan reqMsg
	hosts map[string]*Host
	lossy bool
}

// A Host is a server or a client. A service is an object on a host whose methods others can call, as "Type.Method".
type Host struct {
	network   *Network
	services  map[string]reflect.Value
	connected bool
}

// A route is the name of a ClientEnd.
type route struct {
	from *Host
	to   string
}

func MakeNetwork() *Network {
	n := &Network{ch: make(chan reqMsg), hosts: map[string]*Host{}}
	go func() {
		for request := range n.ch {
			go func(request reqMsg) { request.replyCh <- n.deliver(request) }(request)
		}
	}()
	return n
}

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
	n.hosts[name] = &Host{n, map[string]reflect.Value{}, true}
	return n.hosts[name]
}

// MakeEnds makes a ClientEnd from this host to each of the named ones.
func (h *Host) MakeEnds(names []string) []*ClientEnd {
	ends := make([]*ClientEnd, len(names))
	for i, name := range names {
		ends[i] = &ClientEnd{endname: route{h, name}, ch: h.network.ch, done: make(chan struct{})}
	}
	return ends
}

// Serve adds a service to the host.
func (h *Host) Serve(service interface{}) {
	h.network.mu.Lock()
	defer h.network.mu.Unlock()
	h.services[reflect.TypeOf(service).Elem().Name()] = reflect.ValueOf(service)
}

// Connect connects the host or cuts it off.
func (h *Host) Connect(connected bool) {
	h.network.mu.Lock()
	defer h.network.mu.Unlock()
	h.connected = connected
}

// deliver calls the method that a request names, and returns its reply unless one of the two is lost.
func (n *Network) deliver(request reqMsg) replyMsg {
	way, names := request.endname.(route), strings.Split(request.svcMeth, ".")
	service := n.travel(way, names[0])
	if !service.IsValid() {
		time.Sleep(50 * time.Millisecond)
		return replyMsg{}
	}
	method := service.MethodByName(names[1])
	args, reply := reflect.New(method.Type().In(0).Elem()), reflect.New(method.Type().In(1).Elem())
	decode(request.args, args.Interface())
	method.Call([]reflect.Value{args, reply})
	after := n.travel(way, names[0])
	return replyMsg{after.IsValid() && after.Interface() == service.Interface(), encode(reply.Interface())}
}

// travel takes the time of one message. It returns the service at the far end, or the zero Value if the message is lost.
func (n *Network) travel(way route, service string) reflect.Value {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.lossy {
		n.mu.Unlock()
		time.Sleep(time.Duration(rand.Intn(20)) * time.Millisecond)
		n.mu.Lock()
	}
	to := n.hosts[way.to]
	if to == nil || !to.connected || !way.from.connected || n.lossy && rand.Intn(10) == 0 {
		return reflect.Value{}
	}
	return to.services[service]
}
