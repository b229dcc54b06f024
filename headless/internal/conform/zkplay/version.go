package zkplay

import (
	"errors"
	"io"
	"net"
	"strings"
	"time"
)

// This file asks a running ZooKeeper server for its version.

// ServerVersion returns the ZooKeeper version of the server at address. It uses srvr, the only
// four-letter command that is enabled by default.
func ServerVersion(address string) (string, error) {
	text, err := fourLetterWord(address, "srvr")
	if err != nil {
		return "", err
	}
	version, ok := strings.CutPrefix(strings.SplitN(text, "\n", 2)[0], "Zookeeper version: ")
	if !ok {
		return "", errors.New("unexpected response to the srvr command")
	}
	version, _, _ = strings.Cut(version, ",")
	return version, nil
}

// fourLetterWord sends an admin command and returns the response.
func fourLetterWord(address, word string) (string, error) {
	c, err := net.DialTimeout("tcp", address, 5*time.Second)
	if err != nil {
		return "", err
	}
	defer c.Close()
	_ = c.SetDeadline(time.Now().Add(5 * time.Second))
	if _, err := io.WriteString(c, word); err != nil {
		return "", err
	}
	b, err := io.ReadAll(c)
	if err != nil {
		return "", err
	}
	return string(b), nil
}
