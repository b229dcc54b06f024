package zkconn

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// These tests cover the DIGEST-MD5 computation.

// The IMAP example in section 4 of RFC 2831.
func TestRFCExample(t *testing.T) {
	response, proof, err := respondToChallenge(
		`realm="elwood.innosoft.com",nonce="OA6MG9tEQGm2hh",qop="auth",algorithm=md5-sess,charset=utf-8`,
		newLogin(t, "chris:secret"), "imap/elwood.innosoft.com", "OA6MHXh6VqTrRk")
	require.NoError(t, err)
	assert.Equal(t, `charset=utf-8,username="chris",realm="elwood.innosoft.com",nonce="OA6MG9tEQGm2hh",`+
		`nc=00000001,cnonce="OA6MHXh6VqTrRk",digest-uri="imap/elwood.innosoft.com",`+
		`response=d388dad90d4bbd760a152321f2143af7,qop=auth`, response)
	assert.True(t, verifyProof("rspauth=ea40f60335c427b5527b84dbabcdfffd", proof))
}

func TestUnusableChallenges(t *testing.T) {
	for _, challenge := range []string{`=`, `nonce="`, `nonce=a`, `nonce=a,algorithm=md5-sess,qop="auth-conf"`} {
		_, _, err := respondToChallenge(challenge, newLogin(t, "a:b"), saslURI, "n")
		assert.Error(t, err, challenge)
	}
}
