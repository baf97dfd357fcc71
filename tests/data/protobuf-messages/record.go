// Writes down etcd's gRPC interface as its own module describes it; `record` runs it.
package main

import (
	"fmt"

	"go.etcd.io/etcd/api/v3/authpb"
	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"go.etcd.io/etcd/api/v3/versionpb"
	"go.etcd.io/etcd/server/v3/etcdserver/api/v3election/v3electionpb"
	"go.etcd.io/etcd/server/v3/etcdserver/api/v3lock/v3lockpb"
	"google.golang.org/genproto/googleapis/api/annotations"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/runtime/protoimpl"
)

func main() {
	for _, file := range []protoreflect.FileDescriptor{
		mvccpb.File_kv_proto,
		authpb.File_auth_proto,
		etcdserverpb.File_rpc_proto,
		v3lockpb.File_v3lock_proto,
		v3electionpb.File_v3election_proto,
	} {
		services := file.Services()
		for i := range services.Len() {
			service(services.Get(i))
		}
		enums(file.Enums())
		messages(file.Messages())
	}
}

func service(service protoreflect.ServiceDescriptor) {
	methods := service.Methods()
	for i := range methods.Len() {
		method := methods.Get(i)
		fmt.Printf("rpc %s(%s%s) returns (%s%s)", method.FullName(),
			when(method.IsStreamingClient(), "stream "), method.Input().FullName(),
			when(method.IsStreamingServer(), "stream "), method.Output().FullName())
		http, _ := proto.GetExtension(method.Options(), annotations.E_Http).(*annotations.HttpRule)
		if http != nil {
			fmt.Printf(" %s", http.GetPost())
			for _, more := range http.AdditionalBindings {
				fmt.Printf(" %s", more.GetPost())
			}
		}
		fmt.Println()
	}
}

func enums(enums protoreflect.EnumDescriptors) {
	for i := range enums.Len() {
		values := enums.Get(i).Values()
		for n := range values.Len() {
			value := values.Get(n)
			fmt.Printf("value %s.%s = %d%s\n", enums.Get(i).FullName(), value.Name(), value.Number(),
				since(value, versionpb.E_EtcdVersionEnumValue))
		}
	}
}

func messages(messages protoreflect.MessageDescriptors) {
	for i := range messages.Len() {
		message := messages.Get(i)
		fmt.Printf("message %s%s\n", message.FullName(), since(message, versionpb.E_EtcdVersionMsg))
		fields := message.Fields()
		for n := range fields.Len() {
			field := fields.Get(n)
			kind := field.Kind().String()
			if field.Enum() != nil {
				kind = string(field.Enum().FullName())
			} else if field.Message() != nil {
				kind = string(field.Message().FullName())
			}
			choice := ""
			if field.ContainingOneof() != nil {
				choice = " oneof " + string(field.ContainingOneof().Name())
			}
			fmt.Printf("field %s %s%s = %d%s%s\n", field.FullName(), when(field.IsList(), "repeated "),
				kind, field.Number(), choice, since(field, versionpb.E_EtcdVersionField))
		}
		enums(message.Enums())
		inner := message.Messages()
		if inner.Len() > 0 {
			panic("a message within a message")
		}
	}
}

func when(holds bool, text string) string {
	if holds {
		return text
	}
	return ""
}

// since tells the release that brought it, where that is not the first.
func since(of protoreflect.Descriptor, mark *protoimpl.ExtensionInfo) string {
	release, _ := proto.GetExtension(of.Options(), mark).(string)
	return when(release != "" && release != "3.0", " since "+release)
}
