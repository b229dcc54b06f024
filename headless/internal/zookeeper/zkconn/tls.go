package zkconn

// This file performs the TLS handshake and verifies the server's certificate.

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"net"
)

// TLS configures encryption. The zero value trusts the system's CAs and has no client certificate.
type TLS struct {
	ServerName string // expected in every server's certificate; by default, the host that is dialed

	roots       *x509.CertPool
	certificate func() *tls.Certificate // a function for the same reason as Login.password
}

func (t *TLS) hasCertificate() bool { return t != nil && t.certificate != nil }

// handshake starts TLS on conn, or closes it. wantsCertificate reports whether the server asked for
// a client certificate, and is valid even if the handshake failed.
func (t *TLS) handshake(conn net.Conn, server string) (_ net.Conn, wantsCertificate bool, err error) {
	host, _, _ := net.SplitHostPort(server)
	name := cmp.Or(t.ServerName, host)
	client := tls.Client(conn, &tls.Config{
		ServerName:         name,
		InsecureSkipVerify: true, // replaced by VerifyConnection; see verifyName
		VerifyConnection:   func(state tls.ConnectionState) error { return t.verify(state.PeerCertificates, name) },
		GetClientCertificate: func(*tls.CertificateRequestInfo) (*tls.Certificate, error) {
			wantsCertificate = true
			if t.hasCertificate() {
				return t.certificate(), nil
			}
			return &tls.Certificate{}, nil
		},
	})
	ctx, cancel := context.WithTimeout(context.Background(), handshakeTimeout)
	defer cancel()
	if err := client.HandshakeContext(ctx); err != nil {
		conn.Close()
		return nil, wantsCertificate, err
	}
	return client, wantsCertificate, nil
}

// verify checks the server's certificate chain, which crypto/tls guarantees is not empty.
func (t *TLS) verify(chain []*x509.Certificate, name string) error {
	options := x509.VerifyOptions{Roots: t.roots, Intermediates: x509.NewCertPool()}
	for _, certificate := range chain[1:] {
		options.Intermediates.AddCert(certificate)
	}
	_, err := chain[0].Verify(options)
	if _, unknown := errors.AsType[x509.UnknownAuthorityError](err); unknown {
		return rejection("the server's certificate is signed by an unknown CA (%s); pass that CA's certificate "+
			"with --zk-ca", chain[0].Issuer)
	}
	if err != nil {
		return rejection("the server's certificate is invalid (%v); check it and the CA in --zk-ca", err)
	}
	if err := t.verifyName(chain[0], name); err != nil {
		return rejection("the server's certificate is for another host name (%v); use its name in --zk or "+
			"--zk-server-name", err)
	}
	return nil
}

// verifyName checks that the certificate was issued to name. By default keytool writes only a
// common name, which ZooKeeper's own client accepts (ZKHostnameVerifier) and crypto/tls does not.
// It is accepted here only from a CA that the user has chosen.
func (t *TLS) verifyName(certificate *x509.Certificate, name string) error {
	if t.roots != nil && len(certificate.DNSNames) == 0 && len(certificate.IPAddresses) == 0 {
		if certificate.Subject.CommonName == name {
			return nil
		}
		certificate = &x509.Certificate{DNSNames: []string{certificate.Subject.CommonName}}
	}
	return certificate.VerifyHostname(name)
}
