package zkconn

// This file loads certificates and keys from PEM, and says how to convert other formats.

import (
	"bytes"
	"crypto/tls"
	"crypto/x509"
	"encoding/asn1"
	"errors"
	"fmt"
)

// SetCA trusts the certificates in a PEM file instead of the system's.
func (t *TLS) SetCA(certificates []byte) error {
	if err := checkPEM(certificates, "keytool -list -rfc -keystore FILE > ca.pem",
		"openssl pkcs12 -in FILE -nokeys -out ca.pem"); err != nil {
		return fmt.Errorf("--zk-ca: %w", err)
	}
	t.roots = x509.NewCertPool()
	if !t.roots.AppendCertsFromPEM(certificates) {
		return errors.New("--zk-ca: the file contains no valid certificate")
	}
	return nil
}

// SetCertificate sets the client certificate. If key is nil, the key is in the same PEM file.
func (t *TLS) SetCertificate(certificate, key []byte) error {
	const (
		fromPKCS12 = "openssl pkcs12 -in FILE -nodes -out client.pem"
		fromJKS    = "keytool -importkeystore -srckeystore FILE -destkeystore client.p12 -deststoretype PKCS12 && " +
			"openssl pkcs12 -in client.p12 -nodes -out client.pem"
	)
	if err := checkPEM(certificate, fromJKS, fromPKCS12); err != nil {
		return fmt.Errorf("--zk-cert: %w", err)
	}
	keyFlag := "--zk-key"
	if key == nil {
		key, keyFlag = certificate, "--zk-cert"
	}
	switch err := checkPEM(key, fromJKS, fromPKCS12); {
	case err != nil:
		return fmt.Errorf("%s: %w", keyFlag, err)
	case bytes.Contains(key, []byte("ENCRYPTED PRIVATE KEY")), bytes.Contains(key, []byte("4,ENCRYPTED")):
		return fmt.Errorf("%s: the private key is encrypted; decrypt it with: --zk-key <(openssl pkey -in FILE)",
			keyFlag)
	case !bytes.Contains(key, []byte("PRIVATE KEY")):
		return fmt.Errorf("%s: the file contains no private key; pass the key with --zk-key", keyFlag)
	}
	pair, err := tls.X509KeyPair(certificate, key)
	if err != nil {
		return fmt.Errorf("--zk-cert and --zk-key: %w", err)
	}
	t.certificate = func() *tls.Certificate { return &pair }
	return nil
}

const (
	jksMagic   = "\xfe\xed\xfe\xed"
	jceksMagic = "\xce\xce\xce\xce"
)

// checkPEM returns an error unless data is PEM. The other arguments are commands that convert it.
func checkPEM(data []byte, fromJKS, fromPKCS12 string) error {
	switch {
	case bytes.Contains(data, []byte("-----BEGIN ")):
		return nil
	case bytes.HasPrefix(data, []byte(jksMagic)), bytes.HasPrefix(data, []byte(jceksMagic)):
		return errors.New("the file is a Java key store; convert it to PEM with: " + fromJKS)
	case isPKCS12(data):
		return errors.New("the file is a PKCS12 key store; convert it to PEM with: " + fromPKCS12)
	}
	return errors.New(`the file is not in PEM format; convert DER with "openssl x509 -inform der" or ` +
		`"openssl pkey -inform der"`)
}

// isPKCS12 recognizes the start of a PFX structure (RFC 7292).
func isPKCS12(data []byte) bool {
	var header struct{ Version int }
	_, err := asn1.Unmarshal(data, &header)
	return err == nil && header.Version == 3
}
