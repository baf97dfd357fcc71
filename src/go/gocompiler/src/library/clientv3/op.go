package clientv3

import pb "go.etcd.io/etcd/api/v3/etcdserverpb"

type opType int

const (
	tRange opType = iota + 1
	tPut
	tDeleteRange
	tTxn
)

type Op struct {
	t   opType
	key []byte
	end []byte

	limit        int64
	sort         *SortOption
	serializable bool
	keysOnly     bool
	countOnly    bool
	minModRev    int64
	maxModRev    int64
	minCreateRev int64
	maxCreateRev int64

	rev    int64
	prevKV bool

	fragment    bool
	ignoreValue bool
	ignoreLease bool

	progressNotify bool
	createdNotify  bool
	filterPut      bool
	filterDelete   bool

	val     []byte
	leaseID LeaseID

	cmps    []Cmp
	thenOps []Op
	elseOps []Op

	isOptsWithFromKey bool
	isOptsWithPrefix  bool
}

func (op Op) IsTxn() bool                { return op.t == tTxn }
func (op Op) Txn() ([]Cmp, []Op, []Op)   { return op.cmps, op.thenOps, op.elseOps }
func (op Op) KeyBytes() []byte           { return op.key }
func (op Op) RangeBytes() []byte         { return op.end }
func (op Op) ValueBytes() []byte         { return op.val }
func (op Op) Rev() int64                 { return op.rev }
func (op Op) IsPut() bool                { return op.t == tPut }
func (op Op) IsGet() bool                { return op.t == tRange }
func (op Op) IsDelete() bool             { return op.t == tDeleteRange }
func (op Op) IsSerializable() bool       { return op.serializable }
func (op Op) IsKeysOnly() bool           { return op.keysOnly }
func (op Op) IsCountOnly() bool          { return op.countOnly }
func (op Op) MinModRev() int64           { return op.minModRev }
func (op Op) MaxModRev() int64           { return op.maxModRev }
func (op Op) MinCreateRev() int64        { return op.minCreateRev }
func (op Op) MaxCreateRev() int64        { return op.maxCreateRev }
func (op *Op) WithKeyBytes(key []byte)   { op.key = key }
func (op *Op) WithRangeBytes(end []byte) { op.end = end }
func (op *Op) WithValueBytes(v []byte)   { op.val = v }

func (op Op) toRangeRequest() *pb.RangeRequest {
	r := &pb.RangeRequest{
		Key: op.key, RangeEnd: op.end, Limit: op.limit, Revision: op.rev,
		Serializable: op.serializable, KeysOnly: op.keysOnly, CountOnly: op.countOnly,
		MinModRevision: op.minModRev, MaxModRevision: op.maxModRev,
		MinCreateRevision: op.minCreateRev, MaxCreateRevision: op.maxCreateRev,
	}
	if op.sort != nil {
		r.SortOrder = pb.RangeRequest_SortOrder(op.sort.Order)
		r.SortTarget = pb.RangeRequest_SortTarget(op.sort.Target)
	}
	return r
}

func (op Op) toPutRequest() *pb.PutRequest {
	return &pb.PutRequest{Key: op.key, Value: op.val, Lease: int64(op.leaseID), PrevKv: op.prevKV,
		IgnoreValue: op.ignoreValue, IgnoreLease: op.ignoreLease}
}

func (op Op) toDeleteRequest() *pb.DeleteRangeRequest {
	return &pb.DeleteRangeRequest{Key: op.key, RangeEnd: op.end, PrevKv: op.prevKV}
}

func (op Op) toTxnRequest() *pb.TxnRequest {
	r := &pb.TxnRequest{}
	for i := range op.cmps {
		r.Compare = append(r.Compare, op.cmps[i].compare())
	}
	for _, one := range op.thenOps {
		r.Success = append(r.Success, one.toRequestOp())
	}
	for _, one := range op.elseOps {
		r.Failure = append(r.Failure, one.toRequestOp())
	}
	return r
}

func (op Op) toRequestOp() *pb.RequestOp {
	switch op.t {
	case tRange:
		return &pb.RequestOp{Request: &pb.RequestOp_RequestRange{RequestRange: op.toRangeRequest()}}
	case tPut:
		return &pb.RequestOp{Request: &pb.RequestOp_RequestPut{RequestPut: op.toPutRequest()}}
	case tDeleteRange:
		return &pb.RequestOp{Request: &pb.RequestOp_RequestDeleteRange{RequestDeleteRange: op.toDeleteRequest()}}
	case tTxn:
		return &pb.RequestOp{Request: &pb.RequestOp_RequestTxn{RequestTxn: op.toTxnRequest()}}
	}
	panic("Unknown Op")
}
