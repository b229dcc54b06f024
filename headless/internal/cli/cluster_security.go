package cli

// This file applies the ZooKeeper security settings that only live brokers have.

import (
	"cmp"
	"errors"
	"fmt"
	"sync"

	"controllerscope/core/kafka/configdef"
	"controllerscope/headless/internal/live"
)

// secureCluster applies zookeeper.set.acl, and arranges for a warning if ZooKeeper stops accepting
// the credentials while the brokers run.
func (a *app) secureCluster(config *live.Config) error {
	setACL, ok := configdef.Boolean(cmp.Or(config.Props["zookeeper.set.acl"], "false"))
	switch security := config.ZK.Security; {
	case configdef.IsTrue(config.Props["zookeeper.ssl.client.enable"]) && security.TLS == nil:
		return errors.New("the zookeeper.ssl properties are not supported; use --zk-tls, --zk-ca and --zk-cert")
	case !ok:
		return fmt.Errorf("invalid zookeeper.set.acl %q (want true or false)", config.Props["zookeeper.set.acl"])
	case setACL && !security.Authenticates():
		return errors.New("zookeeper.set.acl=true requires --zk with --zk-sasl-file, --zk-digest-file or --zk-cert")
	}
	config.ZK.SecureACLs = setACL

	var reported sync.Map // brokers retry every second
	config.ZK.OnRejection = func(err error) {
		if _, repeated := reported.LoadOrStore(err.Error(), true); !repeated {
			fmt.Fprintln(a.stderr, "warning: cannot reconnect to ZooKeeper:", err)
		}
	}
	return nil
}
