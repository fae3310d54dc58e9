package labrpc

// A ClientEnd in the form of 2026 and later: SetCall lets it use the network of others.
type ClientEnd struct {
	endname interface{}
	ch      chan reqMsg
	done    chan struct{}
	callf   Fcall
}

type Fcall func(endname string, svcMeth string, args []byte) ([]byte, bool)

func (e *ClientEnd) SetCall(f Fcall) { e.callf = f }

func (e *ClientEnd) Call(svcMeth string, args interface{}, reply interface{}) bool {
	answer, ok := e.callf(e.endname.(string), svcMeth, encode(args))
	if ok {
		decode(answer, reply)
	}
	return ok
}
