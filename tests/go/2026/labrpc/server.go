package labrpc

import (
	"reflect"
	"strings"
	"sync"
)

func Marshall(value any) []byte { return encode(value) }

func Unmarshall(data []byte, value any) { decode(data, value) }

// A Service is an object whose methods others can call, as "Type.Method". They take pointers to arguments and reply.
type Service struct{ receiver reflect.Value }

func MakeService(receiver any) *Service { return &Service{reflect.ValueOf(receiver)} }

// A Server is the services of one process.
type Server struct{ services sync.Map }

func MakeServer() *Server { return &Server{} }

func (s *Server) AddService(service *Service) {
	s.services.Store(service.receiver.Type().Elem().Name(), service)
}

// Dispatch calls a method with encoded arguments, and returns its encoded reply.
func (s *Server) Dispatch(server, svcMeth, client string, encoded []byte) ([]byte, bool) {
	typeName, methodName, _ := strings.Cut(svcMeth, ".")
	service, known := s.services.Load(typeName)
	if !known {
		panic("there is no service " + typeName)
	}
	method := service.(*Service).receiver.MethodByName(methodName)
	args, reply := reflect.New(method.Type().In(0).Elem()), reflect.New(method.Type().In(1).Elem())
	decode(encoded, args.Interface())
	method.Call([]reflect.Value{args, reply})
	return encode(reply.Interface()), true
}
