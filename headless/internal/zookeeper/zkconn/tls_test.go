package zkconn

import (
	"crypto/x509"
	"crypto/x509/pkix"
	"testing"

	"github.com/stretchr/testify/assert"
)

// A common name counts only without alternative names, and only from a CA that the user chose.
func TestCommonName(t *testing.T) {
	private, system := &TLS{roots: x509.NewCertPool()}, &TLS{}
	certificate := &x509.Certificate{Subject: pkix.Name{CommonName: "zk1.example.com"}}
	assert.NoError(t, private.verifyName(certificate, "ZK1.example.com"))
	assert.Error(t, private.verifyName(certificate, "zk2.example.com"))
	assert.Error(t, system.verifyName(certificate, "zk1.example.com"))
	certificate.DNSNames = []string{"zk2.example.com"}
	assert.Error(t, private.verifyName(certificate, "zk1.example.com"))
}
