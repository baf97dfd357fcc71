// since 3.7
package mvccpb

// IsCreate tells a new key from one that was there.
func (e *Event) IsCreate() bool {
	return e.GetType() == PUT && e.GetKv().GetCreateRevision() == e.GetKv().GetModRevision()
}

func (e *Event) IsModify() bool {
	return e.GetType() == PUT && e.GetKv().GetCreateRevision() != e.GetKv().GetModRevision()
}
