// Package etcdserverpb: what its messages do besides. The messages themselves are written from etcd's
// description of them.
package etcdserverpb

// Choose gives the member of a union that a number on the wire means.
func (m *ResponseOp) Choose(n int) any {
	switch n {
	case 1:
		m.Response = &ResponseOp_ResponseRange{&RangeResponse{}}
		return m.GetResponseRange()
	case 2:
		m.Response = &ResponseOp_ResponsePut{&PutResponse{}}
		return m.GetResponsePut()
	case 3:
		m.Response = &ResponseOp_ResponseDeleteRange{&DeleteRangeResponse{}}
		return m.GetResponseDeleteRange()
	}
	m.Response = &ResponseOp_ResponseTxn{&TxnResponse{}}
	return m.GetResponseTxn()
}
