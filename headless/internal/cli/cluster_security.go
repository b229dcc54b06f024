package cli

// This file applies the ZooKeeper security settings that only live brokers have.

import (
	"cmp"
	"errors"
	"fmt"
	"strings"
	"sync"

	"controllerscope/headless/internal/live"
)

// secureCluster applies zookeeper.set.acl, and arranges for a warning if ZooKeeper stops accepting
// the credentials while the brokers run.
func (a *app) secureCluster(config *live.Config) error {
	flag := func(key string) string { return strings.ToLower(cmp.Or(config.Props[key], "false")) }
	setACL := flag("zookeeper.set.acl")
	switch security := config.ZK.Security; {
	case flag("zookeeper.ssl.client.enable") == "true" && security.TLS == nil:
		return errors.New("the zookeeper.ssl properties are not supported; use --zk-tls, --zk-ca and --zk-cert")
	case setACL != "true" && setACL != "false":
		return fmt.Errorf("invalid zookeeper.set.acl %q (want true or false)", setACL)
	case setACL == "true" && !security.Authenticates():
		return errors.New("zookeeper.set.acl=true requires --zk with --zk-sasl-file, --zk-digest-file or --zk-cert")
	}
	config.ZK.SecureACLs = setACL == "true"

	var reported sync.Map // brokers retry every second
	config.ZK.OnRejection = func(err error) {
		if _, repeated := reported.LoadOrStore(err.Error(), true); !repeated {
			fmt.Fprintln(a.stderr, "warning: cannot reconnect to ZooKeeper:", err)
		}
	}
	return nil
}
