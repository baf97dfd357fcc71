package clientv3

type OpOption func(*Op)

func (op *Op) applyOpts(opts []OpOption) {
	for _, opt := range opts {
		opt(op)
	}
}

// Earlier releases let the last one win.
const sinceV35 = true

func (op *Op) choose() {
	if sinceV35 && op.isOptsWithPrefix && op.isOptsWithFromKey {
		panic("`WithPrefix` and `WithFromKey` cannot be set at the same time, choose one")
	}
}

func OpGet(key string, opts ...OpOption) Op {
	ret := Op{t: tRange, key: []byte(key)}
	ret.applyOpts(opts)
	ret.choose()
	return ret
}

// refuse panics at options that make no sense in a request.
func (op Op) refuse(in string, more ...bool) {
	names := []string{"lease", "range", "revision"}
	for i, is := range more {
		if is {
			panic("unexpected " + names[i] + " in " + in)
		}
	}
	switch {
	case op.limit != 0:
		panic("unexpected limit in " + in)
	case op.sort != nil:
		panic("unexpected sort in " + in)
	case op.serializable:
		panic("unexpected serializable in " + in)
	case op.countOnly:
		panic("unexpected countOnly in " + in)
	case op.minModRev != 0, op.maxModRev != 0:
		panic("unexpected mod revision filter in " + in)
	case op.minCreateRev != 0, op.maxCreateRev != 0:
		panic("unexpected create revision filter in " + in)
	case in != "watch" && (op.filterDelete || op.filterPut):
		panic("unexpected filter in " + in)
	case in != "watch" && op.createdNotify:
		panic("unexpected createdNotify in " + in)
	}
}

func OpDelete(key string, opts ...OpOption) Op {
	ret := Op{t: tDeleteRange, key: []byte(key)}
	ret.applyOpts(opts)
	ret.choose()
	ret.refuse("delete", ret.leaseID != 0, false, ret.rev != 0)
	return ret
}

func OpPut(key, val string, opts ...OpOption) Op {
	ret := Op{t: tPut, key: []byte(key), val: []byte(val)}
	ret.applyOpts(opts)
	ret.refuse("put", false, ret.end != nil, ret.rev != 0)
	return ret
}

func OpTxn(cmps []Cmp, thenOps []Op, elseOps []Op) Op {
	return Op{t: tTxn, cmps: cmps, thenOps: thenOps, elseOps: elseOps}
}

func WithLease(leaseID LeaseID) OpOption { return func(op *Op) { op.leaseID = leaseID } }
func WithLimit(n int64) OpOption         { return func(op *Op) { op.limit = n } }
func WithRev(rev int64) OpOption         { return func(op *Op) { op.rev = rev } }

type SortTarget int
type SortOrder int

const (
	SortNone SortOrder = iota
	SortAscend
	SortDescend
)

const (
	SortByKey SortTarget = iota
	SortByVersion
	SortByCreateRevision
	SortByModRevision
	SortByValue
)

type SortOption struct {
	Target SortTarget
	Order  SortOrder
}

func WithSort(target SortTarget, order SortOrder) OpOption {
	return func(op *Op) {
		if target == SortByKey && order == SortAscend {
			// That is the order they come in.
			order = SortNone
		}
		op.sort = &SortOption{target, order}
	}
}

func GetPrefixRangeEnd(prefix string) string { return string(getPrefix([]byte(prefix))) }

func getPrefix(key []byte) []byte {
	end := append([]byte{}, key...)
	for i := len(end) - 1; i >= 0; i-- {
		if end[i] < 0xff {
			end[i]++
			return end[:i+1]
		}
	}
	return []byte{0}
}

func WithPrefix() OpOption {
	return func(op *Op) {
		op.isOptsWithPrefix = true
		if len(op.key) == 0 {
			op.key, op.end = []byte{0}, []byte{0}
			return
		}
		op.end = getPrefix(op.key)
	}
}

func WithRange(endKey string) OpOption { return func(op *Op) { op.end = []byte(endKey) } }

func WithFromKey() OpOption {
	return func(op *Op) {
		op.isOptsWithFromKey = true
		if len(op.key) == 0 {
			op.key = []byte{0}
		}
		op.end = []byte("\x00")
	}
}

func WithSerializable() OpOption          { return func(op *Op) { op.serializable = true } }
func WithKeysOnly() OpOption              { return func(op *Op) { op.keysOnly = true } }
func WithCountOnly() OpOption             { return func(op *Op) { op.countOnly = true } }
func WithMinModRev(rev int64) OpOption    { return func(op *Op) { op.minModRev = rev } }
func WithMaxModRev(rev int64) OpOption    { return func(op *Op) { op.maxModRev = rev } }
func WithMinCreateRev(rev int64) OpOption { return func(op *Op) { op.minCreateRev = rev } }
func WithMaxCreateRev(rev int64) OpOption { return func(op *Op) { op.maxCreateRev = rev } }
func WithFirstCreate() []OpOption         { return withTop(SortByCreateRevision, SortAscend) }
func WithLastCreate() []OpOption          { return withTop(SortByCreateRevision, SortDescend) }
func WithFirstKey() []OpOption            { return withTop(SortByKey, SortAscend) }
func WithLastKey() []OpOption             { return withTop(SortByKey, SortDescend) }
func WithFirstRev() []OpOption            { return withTop(SortByModRevision, SortAscend) }
func WithLastRev() []OpOption             { return withTop(SortByModRevision, SortDescend) }

func withTop(target SortTarget, order SortOrder) []OpOption {
	return []OpOption{WithPrefix(), WithSort(target, order), WithLimit(1)}
}

func WithProgressNotify() OpOption { return func(op *Op) { op.progressNotify = true } }
func WithCreatedNotify() OpOption  { return func(op *Op) { op.createdNotify = true } }
func WithFilterPut() OpOption      { return func(op *Op) { op.filterPut = true } }
func WithFilterDelete() OpOption   { return func(op *Op) { op.filterDelete = true } }
func WithPrevKV() OpOption         { return func(op *Op) { op.prevKV = true } }
func WithFragment() OpOption       { return func(op *Op) { op.fragment = true } }
func WithIgnoreValue() OpOption    { return func(op *Op) { op.ignoreValue = true } }
func WithIgnoreLease() OpOption    { return func(op *Op) { op.ignoreLease = true } }

func IsOptsWithPrefix(opts []OpOption) bool {
	op := Op{}
	op.applyOpts(opts)
	return op.isOptsWithPrefix
}

func IsOptsWithFromKey(opts []OpOption) bool {
	op := Op{}
	op.applyOpts(opts)
	return op.isOptsWithFromKey
}
