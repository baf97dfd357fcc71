// Package rpctypes: what a cluster refuses, by name.
package rpctypes

import "google.golang.org/grpc/codes"

type EtcdError struct {
	code codes.Code
	desc string
}

func (e EtcdError) Code() codes.Code { return e.code }
func (e EtcdError) Error() string    { return e.desc }

// Of makes the error that came with a code.
func Of(code int, text string) error { return EtcdError{codes.Code(code), text} }

func Error(err error) error      { return err }
func ErrorDesc(err error) string { return err.Error() }

var (
	ErrEmptyKey                      error = EtcdError{codes.InvalidArgument, "etcdserver: key is not provided"}
	ErrKeyNotFound                   error = EtcdError{codes.InvalidArgument, "etcdserver: key not found"}
	ErrValueProvided                 error = EtcdError{codes.InvalidArgument, "etcdserver: value is provided"}
	ErrLeaseProvided                 error = EtcdError{codes.InvalidArgument, "etcdserver: lease is provided"}
	ErrTooManyOps                    error = EtcdError{codes.InvalidArgument, "etcdserver: too many operations in txn request"}
	ErrDuplicateKey                  error = EtcdError{codes.InvalidArgument, "etcdserver: duplicate key given in txn request"}
	ErrCompacted                     error = EtcdError{codes.OutOfRange, "etcdserver: mvcc: required revision has been compacted"}
	ErrFutureRev                     error = EtcdError{codes.OutOfRange, "etcdserver: mvcc: required revision is a future revision"}
	ErrNoSpace                       error = EtcdError{codes.ResourceExhausted, "etcdserver: mvcc: database space exceeded"}
	ErrLeaseNotFound                 error = EtcdError{codes.NotFound, "etcdserver: requested lease not found"}
	ErrLeaseExist                    error = EtcdError{codes.FailedPrecondition, "etcdserver: lease already exists"}
	ErrLeaseTTLTooLarge              error = EtcdError{codes.OutOfRange, "etcdserver: too large lease TTL"}
	ErrMemberExist                   error = EtcdError{codes.FailedPrecondition, "etcdserver: member ID already exist"}
	ErrPeerURLExist                  error = EtcdError{codes.FailedPrecondition, "etcdserver: Peer URLs already exists"}
	ErrMemberNotEnoughStarted        error = EtcdError{codes.FailedPrecondition, "etcdserver: re-configuration failed due to not enough started members"}
	ErrMemberBadURLs                 error = EtcdError{codes.InvalidArgument, "etcdserver: given member URLs are invalid"}
	ErrMemberNotFound                error = EtcdError{codes.NotFound, "etcdserver: member not found"}
	ErrMemberNotLearner              error = EtcdError{codes.FailedPrecondition, "etcdserver: can only promote a learner member"}
	ErrMemberLearnerNotReady         error = EtcdError{codes.FailedPrecondition, "etcdserver: can only promote a learner member which is in sync with leader"}
	ErrTooManyLearners               error = EtcdError{codes.FailedPrecondition, "etcdserver: too many learner members in cluster"}
	ErrRequestTooLarge               error = EtcdError{codes.InvalidArgument, "etcdserver: request is too large"}
	ErrTooManyRequests               error = EtcdError{codes.ResourceExhausted, "etcdserver: too many requests"}
	ErrRootUserNotExist              error = EtcdError{codes.FailedPrecondition, "etcdserver: root user does not exist"}
	ErrRootRoleNotExist              error = EtcdError{codes.FailedPrecondition, "etcdserver: root user does not have root role"}
	ErrUserAlreadyExist              error = EtcdError{codes.FailedPrecondition, "etcdserver: user name already exists"}
	ErrUserEmpty                     error = EtcdError{codes.InvalidArgument, "etcdserver: user name is empty"}
	ErrUserNotFound                  error = EtcdError{codes.FailedPrecondition, "etcdserver: user name not found"}
	ErrRoleAlreadyExist              error = EtcdError{codes.FailedPrecondition, "etcdserver: role name already exists"}
	ErrRoleNotFound                  error = EtcdError{codes.FailedPrecondition, "etcdserver: role name not found"}
	ErrRoleEmpty                     error = EtcdError{codes.InvalidArgument, "etcdserver: role name is empty"}
	ErrAuthFailed                    error = EtcdError{codes.InvalidArgument, "etcdserver: authentication failed, invalid user ID or password"}
	ErrPermissionDenied              error = EtcdError{codes.PermissionDenied, "etcdserver: permission denied"}
	ErrRoleNotGranted                error = EtcdError{codes.FailedPrecondition, "etcdserver: role is not granted to the user"}
	ErrPermissionNotGranted          error = EtcdError{codes.FailedPrecondition, "etcdserver: permission is not granted to the role"}
	ErrAuthNotEnabled                error = EtcdError{codes.FailedPrecondition, "etcdserver: authentication is not enabled"}
	ErrInvalidAuthToken              error = EtcdError{codes.Unauthenticated, "etcdserver: invalid auth token"}
	ErrInvalidAuthMgmt               error = EtcdError{codes.InvalidArgument, "etcdserver: invalid auth management"}
	ErrNoLeader                      error = EtcdError{codes.Unavailable, "etcdserver: no leader"}
	ErrNotLeader                     error = EtcdError{codes.FailedPrecondition, "etcdserver: not leader"}
	ErrLeaderChanged                 error = EtcdError{codes.Unavailable, "etcdserver: leader changed"}
	ErrNotCapable                    error = EtcdError{codes.Unavailable, "etcdserver: not capable"}
	ErrStopped                       error = EtcdError{codes.Unavailable, "etcdserver: server stopped"}
	ErrTimeout                       error = EtcdError{codes.Unavailable, "etcdserver: request timed out"}
	ErrTimeoutDueToLeaderFail        error = EtcdError{codes.Unavailable, "etcdserver: request timed out, possibly due to previous leader failure"}
	ErrTimeoutDueToConnectionLost    error = EtcdError{codes.Unavailable, "etcdserver: request timed out, possibly due to connection lost"}
	ErrUnhealthy                     error = EtcdError{codes.Unavailable, "etcdserver: unhealthy cluster"}
	ErrCorrupt                       error = EtcdError{codes.DataLoss, "etcdserver: corrupt cluster"}
	ErrBadLeaderTransferee           error = EtcdError{codes.FailedPrecondition, "etcdserver: bad leader transferee"}
	ErrClusterVersionUnavailable     error = EtcdError{codes.Unavailable, "etcdserver: cluster version not found during downgrade"}
	ErrWrongDowngradeVersionFormat   error = EtcdError{codes.InvalidArgument, "etcdserver: wrong downgrade target version format"}
	ErrInvalidDowngradeTargetVersion error = EtcdError{codes.InvalidArgument, "etcdserver: invalid downgrade target version"}
	ErrDowngradeInProcess            error = EtcdError{codes.FailedPrecondition, "etcdserver: cluster has a downgrade job in progress"}
	ErrNoInflightDowngrade           error = EtcdError{codes.FailedPrecondition, "etcdserver: no inflight downgrade job"}
	ErrInvalidSortOption             error = EtcdError{codes.InvalidArgument, "etcdserver: invalid sort option"}                                             // since 3.7
	ErrClusterIDMismatch             error = EtcdError{codes.FailedPrecondition, "etcdserver: cluster ID mismatch"}                                          // since 3.7
	ErrAuthOldRevision               error = EtcdError{codes.InvalidArgument, "etcdserver: revision of auth store is old"}                                   // since 3.7
	ErrTimeoutWaitAppliedIndex       error = EtcdError{codes.Unavailable, "etcdserver: request timed out, waiting for the applied index took too long"} // since 3.7
)
