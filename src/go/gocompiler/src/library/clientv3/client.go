// Package clientv3: etcd's client as programs see it. A call becomes an Op, its options change the
// Op, the Op becomes a message, and the message goes to one of the endpoints.
package clientv3

import (
	"context"
	"errors"
	"etcdscope/wire"
	"strconv"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc"
)

func call(method string, endpoints []string, message []byte, patience int64, token string, manner []int64) (answer string, code int, why string)
func open(method string, endpoints []string, message []byte, token string, manner []int64) (stream int)
func send(stream int, message []byte)
func hear(stream int) (message string, code int, why string)
func hang(stream int)

var (
	ErrNoAvailableEndpoints = errors.New("etcdclient: no available endpoints")
	ErrOldCluster           = errors.New("etcdclient: old cluster version")
	ErrMutuallyExclusiveCfg = errors.New("Username/Password and Token configurations are mutually exclusive") // since 3.7
)

type Config struct {
	Endpoints            []string
	AutoSyncInterval     time.Duration
	DialTimeout          time.Duration
	DialKeepAliveTime    time.Duration
	DialKeepAliveTimeout time.Duration
	MaxCallSendMsgSize   int
	MaxCallRecvMsgSize   int
	Username             string
	Password             string
	Token                string // since 3.7
	RejectOldCluster     bool
	DialOptions          []grpc.DialOption
	Context              context.Context
	PermitWithoutStream  bool
	MaxUnaryRetries       uint          // since 3.7
	BackoffWaitBetween    time.Duration // since 3.7
	BackoffJitterFraction float64       // since 3.7
}

type Client struct {
	Cluster
	KV
	Lease
	Watcher
	Auth
	Maintenance

	Username, Password string
	Token              string // since 3.7

	cfg       Config
	endpoints []string
	next      int
	token     string
	manner    []int64
	ctx       context.Context
	cancel    context.CancelFunc
	isClosed  bool
}

// clients counts them: each keeps its connections from call to call.
var clients int64

func New(cfg Config) (*Client, error) {
	if len(cfg.Endpoints) == 0 {
		return nil, ErrNoAvailableEndpoints
	}
	if cfg.Token != "" && cfg.Username+cfg.Password != "" { // since 3.7
		return nil, ErrMutuallyExclusiveCfg // since 3.7
	} // since 3.7
	if recv, send := cfg.MaxCallRecvMsgSize, cfg.MaxCallSendMsgSize; recv > 0 && send > recv {
		return nil, errors.New("gRPC message recv limit (" + strconv.Itoa(recv) +
			" bytes) must be greater than send limit (" + strconv.Itoa(send) + " bytes)")
	}
	base := cfg.Context
	if base == nil {
		base = context.TODO()
	}
	ctx, cancel := context.WithCancel(base)
	c := &Client{cfg: cfg, endpoints: cfg.Endpoints, ctx: ctx, cancel: cancel,
		Username: cfg.Username, Password: cfg.Password}
	clients++
	c.manner = []int64{clients, int64(cfg.DialKeepAliveTime), int64(cfg.DialKeepAliveTimeout), 0, 0, 0}
	if cfg.PermitWithoutStream {
		c.manner[5] = 1
	}
	c.manner[3], c.manner[4] = int64(cfg.MaxUnaryRetries), int64(cfg.BackoffWaitBetween) // since 3.7
	c.Token, c.token = cfg.Token, cfg.Token                                              // since 3.7
	c.Cluster, c.KV, c.Lease = NewCluster(c), NewKV(c), NewLease(c)
	c.Watcher, c.Auth, c.Maintenance = NewWatcher(c), NewAuth(c), NewMaintenance(c)
	if asks := c.Username != "" || cfg.RejectOldCluster; asks && cfg.DialTimeout > 0 {
		var stop context.CancelFunc
		ctx, stop = context.WithTimeout(ctx, cfg.DialTimeout)
		defer stop()
	}
	if err := c.waitForConnection(ctx); err != nil {
		c.Close()
		return nil, err
	}
	err := c.login(ctx)
	if err == nil && cfg.RejectOldCluster {
		err = c.checkVersion(ctx)
	}
	if err != nil {
		c.Close()
		return nil, err
	}
	if cfg.AutoSyncInterval != 0 {
		go c.autoSync()
	}
	return c, nil
}

// login gets a token for a client with a name and a password.
func (c *Client) login(ctx context.Context) error {
	if !c.hasPassword() {
		return nil
	}
	resp, err := c.Authenticate(ctx, c.Username, c.Password)
	if err == nil {
		c.token = resp.Token
	} else if err == rpctypes.ErrAuthNotEnabled {
		c.token = ""
		return nil
	}
	return err
}

func (c *Client) hasPassword() bool { return c.Username != "" && c.Password != "" }

// loginForStream gets the new token with which clientv3 opens each stream (streamClientInterceptor).
func (c *Client) loginForStream(ctx context.Context) error {
	for {
		if err := c.login(ctx); !isConnectionError(err) {
			return err
		}
	}
}

// isConnectionError tells whether the connection failed. An error that a member returned does not count.
func isConnectionError(err error) bool {
	const prefix = "rpc error: code = Unavailable"
	return err != nil && len(err.Error()) > len(prefix) && err.Error()[:len(prefix)] == prefix
}

// checkVersion asks all endpoints: each member here is new enough, if it answers.
func (c *Client) checkVersion(ctx context.Context) error {
	for _, endpoint := range c.endpoints {
		if _, err := c.Status(ctx, endpoint); err != nil {
			return err
		}
	}
	return nil
}

func NewFromURL(url string) (*Client, error)     { return New(Config{Endpoints: []string{url}}) }
func NewFromURLs(urls []string) (*Client, error) { return New(Config{Endpoints: urls}) }

func (c *Client) Close() error {
	c.cancel()
	c.Watcher.Close()
	c.Lease.Close()
	if !c.isClosed {
		c.isClosed = true
		return nil
	}
	return c.ctx.Err()
}

func (c *Client) Ctx() context.Context       { return c.ctx }
func (c *Client) Endpoints() []string        { return append([]string{}, c.endpoints...) }
func (c *Client) SetEndpoints(eps ...string) { c.endpoints = eps }

func (c *Client) Sync(ctx context.Context) error {
	mresp, err := c.MemberList(ctx)
	if err != nil {
		return err
	}
	var eps []string
	for _, m := range mresp.Members {
		if m.Name != "" && !m.IsLearner {
			eps = append(eps, m.ClientURLs...)
		}
	}
	c.SetEndpoints(eps...)
	return nil
}

func (c *Client) autoSync() {
	for {
		select {
		case <-c.ctx.Done():
			return
		case <-time.After(c.cfg.AutoSyncInterval):
			ctx, cancel := context.WithTimeout(c.ctx, 5*time.Second)
			c.Sync(ctx)
			cancel()
		}
	}
}

type leaderKey struct{}

// WithRequireLeader makes calls and streams fail with ErrNoLeader at a member that has no leader.
func WithRequireLeader(ctx context.Context) context.Context {
	return context.WithValue(ctx, leaderKey{}, true)
}

// failure is the error that a code and its text stand for.
func failure(code int, why string) error {
	switch why {
	case context.DeadlineExceeded.Error():
		return context.DeadlineExceeded
	case context.Canceled.Error():
		return context.Canceled
	}
	if len(why) > 11 && why[:11] == "etcdserver:" {
		return rpctypes.Of(code, why)
	}
	return errors.New(why)
}

type reply struct {
	answer string
	code   int
	why    string
}

// rpc sends a request to any of the endpoints. If a member does not accept the token, it logs in and tries again.
func (c *Client) rpc(ctx context.Context, endpoints []string, manner []int64, method string, request, response any) (err error) {
	for attempt := 0; attempt < 100; attempt++ {
		err = c.attempt(ctx, endpoints, manner, method, request, response)
		if err != rpctypes.ErrInvalidAuthToken && err != rpctypes.ErrUserEmpty || !c.hasPassword() {
			break
		}
		if err := c.login(ctx); err != nil {
			return err
		}
	}
	return err
}

// attempt sends a request with the current token and reads the response.
func (c *Client) attempt(ctx context.Context, endpoints []string, manner []int64, method string, request, response any) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	if c.ctx.Err() != nil {
		return errors.New("rpc error: code = Canceled desc = grpc: the client connection is closing")
	}
	message, patience := wire.Marshal(request), int64(-1)
	most := c.cfg.MaxCallSendMsgSize
	if most == 0 {
		most = 2 * 1024 * 1024
	}
	if len(message) > most {
		return errors.New("rpc error: code = ResourceExhausted desc = trying to send message larger than max (" +
			strconv.Itoa(len(message)) + " vs. " + strconv.Itoa(most) + ")")
	}
	if deadline, ok := ctx.Deadline(); ok {
		patience = int64(time.Until(deadline))
	}
	if ctx.Value(leaderKey{}) != nil {
		manner = append(append([]int64{}, manner...), 1)
	}
	var r reply
	if ctx.Done() == nil {
		r.answer, r.code, r.why = call(method, endpoints, message, patience, c.token, manner)
	} else {
		done := make(chan reply, 1)
		go func() {
			answer, code, why := call(method, endpoints, message, patience, c.token, manner)
			done <- reply{answer, code, why}
		}()
		select {
		case r = <-done:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	if r.why != "" {
		return failure(r.code, r.why)
	}
	wire.Unmarshal([]byte(r.answer), response)
	return nil
}

// pick gives the endpoints in the order of this call: each begins with the next one.
func (c *Client) pick() []string {
	first := c.next % len(c.endpoints)
	c.next++
	return append(append([]string{}, c.endpoints[first:]...), c.endpoints[:first]...)
}

func (c *Client) ask(ctx context.Context, method string, request, response any) error {
	return c.rpc(ctx, c.pick(), c.manner, method, request, response)
}

// dial asks one endpoint, over a connection of its own.
func (c *Client) dial(ctx context.Context, endpoint, method string, request, response any) error {
	manner := append([]int64{0}, c.manner[1:]...)
	return c.rpc(ctx, []string{endpoint}, manner, method, request, response)
}
