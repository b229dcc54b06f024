package dynconfig

import (
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/configdef"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkclient"
	"controllerscope/core/kafka/zkdata"
)

// This file reproduces the ZooKeeper traffic of a broker's listeners for ACL and delegation token
// changes.

// SecurityListener consumes ACL or delegation token change notifications. Neither feature is
// implemented, so it ignores their content, but it reads and purges them as a real broker does.
type SecurityListener struct{ listener listener }

// securityNotifications lists each kind of notification with the config that enables it. See
// AclAuthorizer.startZkChangeListeners and DelegationTokenManager.startup.
var securityNotifications = []struct{ enabledBy, sequence, thread string }{
	{"delegation.token.secret.key", zkdata.TokenChangeSequencePath, "token"},
	{"authorizer.class.name", zkdata.ACLChangeSequencePath, "acl"},
	{"authorizer.class.name", zkdata.ExtendedACLSequencePath, "extended-acl"},
}

// NewSecurityListeners returns the listeners that the broker's properties enable. They share the
// broker's ZooKeeper session, whereas Kafka's authorizer opens its own.
func NewSecurityListeners(
	e env.Env, zk *zkclient.Client, id kafka.BrokerID, props map[string]string,
) (out []*SecurityListener) {
	for _, x := range securityNotifications {
		if configdef.String(props[x.enabledBy]) == "" {
			continue
		}
		i := strings.LastIndexByte(x.sequence, '/')
		out = append(out, &SecurityListener{listener{
			env:     e,
			zk:      zk,
			broker:  id.String(),
			root:    x.sequence[:i],
			prefix:  x.sequence[i+1:],
			thread:  x.thread,
			process: func([]byte) error { return nil },
		}})
	}
	return out
}

// Startup creates the parent znode if necessary and starts the listener.
func (c *SecurityListener) Startup() error {
	if err := c.listener.zk.MakeSurePersistentPathExists(c.listener.root); err != nil {
		return err
	}
	c.listener.init()
	return nil
}

// Shutdown stops the listener, if it has been started.
func (c *SecurityListener) Shutdown() {
	if c.listener.open {
		c.listener.close()
	}
}

// Dump writes the listener's state to the state document.
func (c *SecurityListener) Dump(d *state.Changes) { c.listener.dump(d) }
