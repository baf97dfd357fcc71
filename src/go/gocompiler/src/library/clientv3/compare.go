package clientv3

import pb "go.etcd.io/etcd/api/v3/etcdserverpb"

type Cmp struct{ c *pb.Compare } // since 3.7
type Cmp pb.Compare             // until 3.7

// compare is the message that it stands for.
func (cmp *Cmp) compare() *pb.Compare { return cmp.GetCompare() }      // since 3.7
func (cmp *Cmp) compare() *pb.Compare { return (*pb.Compare)(cmp) }    // until 3.7
func of(c pb.Compare) Cmp             { return FromCompare(&c) }       // since 3.7
func of(c pb.Compare) Cmp             { return Cmp(c) }                // until 3.7

func Compare(own Cmp, result string, v any) Cmp {
	cmp := *own.compare()
	switch result {
	case "=":
		cmp.Result = pb.Compare_EQUAL
	case "!=":
		cmp.Result = pb.Compare_NOT_EQUAL
	case ">":
		cmp.Result = pb.Compare_GREATER
	case "<":
		cmp.Result = pb.Compare_LESS
	default:
		panic("Unknown result op")
	}
	switch cmp.Target {
	case pb.Compare_VALUE:
		val, ok := v.(string)
		if !ok {
			panic("bad compare value")
		}
		cmp.TargetUnion = &pb.Compare_Value{Value: []byte(val)}
	case pb.Compare_VERSION:
		cmp.TargetUnion = &pb.Compare_Version{Version: mustInt64(v)}
	case pb.Compare_CREATE:
		cmp.TargetUnion = &pb.Compare_CreateRevision{CreateRevision: mustInt64(v)}
	case pb.Compare_MOD:
		cmp.TargetUnion = &pb.Compare_ModRevision{ModRevision: mustInt64(v)}
	case pb.Compare_LEASE:
		cmp.TargetUnion = &pb.Compare_Lease{Lease: mustInt64(v)}
	}
	return of(cmp)
}

func mustInt64(val any) int64 {
	switch v := val.(type) {
	case int64:
		return v
	case int:
		return int64(v)
	case LeaseID:
		return int64(v)
	}
	panic("bad value")
}

func Value(key string) Cmp          { return of(pb.Compare{Key: []byte(key), Target: pb.Compare_VALUE}) }
func Version(key string) Cmp        { return of(pb.Compare{Key: []byte(key), Target: pb.Compare_VERSION}) }
func CreateRevision(key string) Cmp { return of(pb.Compare{Key: []byte(key), Target: pb.Compare_CREATE}) }
func ModRevision(key string) Cmp    { return of(pb.Compare{Key: []byte(key), Target: pb.Compare_MOD}) }
func LeaseValue(key string) Cmp     { return of(pb.Compare{Key: []byte(key), Target: pb.Compare_LEASE}) }

func (cmp *Cmp) KeyBytes() []byte      { return cmp.compare().Key }
func (cmp *Cmp) WithKeyBytes(k []byte) { cmp.compare().Key = k }

func (cmp *Cmp) ValueBytes() []byte {
	if union, ok := cmp.compare().TargetUnion.(*pb.Compare_Value); ok {
		return union.Value
	}
	return nil
}

func (cmp *Cmp) WithValueBytes(v []byte) { cmp.compare().TargetUnion.(*pb.Compare_Value).Value = v }

func (cmp Cmp) ranged(end []byte) Cmp {
	c := *cmp.compare()
	c.RangeEnd = end
	return of(c)
}

func (cmp Cmp) WithRange(end string) Cmp { return cmp.ranged([]byte(end)) }
func (cmp Cmp) WithPrefix() Cmp          { return cmp.ranged(getPrefix(cmp.compare().Key)) }
