package zkensemble

// This file issues short-lived TLS certificates for test servers and clients.

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// Certificate is a certificate and its key, stored in PEM files.
type Certificate struct {
	File, KeyFile string
	CombinedFile  string // both, as in a key store

	template *x509.Certificate
	key      *ecdsa.PrivateKey
}

// NewCA returns a self-signed certificate authority.
func NewCA(t testing.TB, name string) *Certificate {
	ca := &Certificate{template: &x509.Certificate{
		Subject: pkix.Name{CommonName: name}, IsCA: true, BasicConstraintsValid: true,
	}}
	ca.sign(t, ca)
	return ca
}

// Issue returns a certificate signed by c.
func (c *Certificate) Issue(t testing.TB, commonName string, hosts ...string) *Certificate {
	issued := &Certificate{template: &x509.Certificate{Subject: pkix.Name{CommonName: commonName}, DNSNames: hosts}}
	c.sign(t, issued)
	return issued
}

// sign generates the subject's key and writes its files.
func (c *Certificate) sign(t testing.TB, subject *Certificate) {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	require.NoError(t, err)
	subject.key = key
	subject.template.NotBefore, subject.template.NotAfter = time.Now().Add(-time.Hour), time.Now().Add(24*time.Hour)
	certificateDER, err := x509.CreateCertificate(rand.Reader, subject.template, c.template, key.Public(), c.key)
	require.NoError(t, err)
	keyDER, err := x509.MarshalPKCS8PrivateKey(key)
	require.NoError(t, err)

	dir := t.TempDir()
	write := func(name string, data []byte) string {
		file := filepath.Join(dir, name)
		require.NoError(t, os.WriteFile(file, data, 0o600))
		return file
	}
	certificatePEM := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: certificateDER})
	keyPEM := pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: keyDER})
	subject.File, subject.KeyFile = write("certificate.pem", certificatePEM), write("key.pem", keyPEM)
	subject.CombinedFile = write("combined.pem", append(keyPEM, certificatePEM...))
}
