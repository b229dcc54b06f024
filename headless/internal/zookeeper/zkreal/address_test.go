package zkreal

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// Connection strings get default ports and chroots, and malformed ones are rejected.
func TestParseAddress(t *testing.T) {
	for text, want := range map[string]Address{
		"h":                      {Servers: []string{"h:2181"}, Chroot: "/controllerscope"},
		"h1:1,h2:65535, h3/a/b":  {Servers: []string{"h1:1", "h2:65535", "h3:2181"}, Chroot: "/a/b"},
		"127.0.0.1:2181/":        {Servers: []string{"127.0.0.1:2181"}, Chroot: ""},
		"[::1]/x,y":              {Servers: []string{"[::1]:2181"}, Chroot: "/x,y"},
		"[::1]:7":                {Servers: []string{"[::1]:7"}, Chroot: "/controllerscope"},
		"h:2181/zookeeper-tests": {Servers: []string{"h:2181"}, Chroot: "/zookeeper-tests"},
	} {
		got, err := ParseAddress(text)
		require.NoError(t, err, text)
		assert.Equal(t, want, got, text)
		again, err := ParseAddress(got.String())
		require.NoError(t, err, got.String())
		assert.Equal(t, got, again)
	}
	for text, want := range map[string]string{
		"":              `ZooKeeper address "": missing host (want host:port,host:port/chroot)`,
		"a,,b":          `ZooKeeper address "a,,b": missing host (want host:port,host:port/chroot)`,
		"h:0":           `ZooKeeper address "h:0": invalid port "0" (want 1 to 65535)`,
		"h:x/y":         `ZooKeeper address "h:x/y": invalid port "x" (want 1 to 65535)`,
		":1":            `ZooKeeper address ":1": invalid server ":1" (want host:port)`,
		"h/a/":          `ZooKeeper address "h/a/": invalid chroot /a/ (want /name or /name/name)`,
		"h/a/../b":      `ZooKeeper address "h/a/../b": invalid chroot /a/../b (want /name or /name/name)`,
		"h/zookeeper/x": `ZooKeeper address "h/zookeeper/x": chroot /zookeeper/x is reserved by ZooKeeper`,
	} {
		_, err := ParseAddress(text)
		assert.EqualError(t, err, want)
	}
}
