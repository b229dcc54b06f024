package zkconn

// This file computes the client's side of SASL DIGEST-MD5 (RFC 2831), for qop=auth only.
//
// The mechanism is obsolete (RFC 6331), and Go's common SASL libraries omit it. The exception,
// beltran/gosasl, mishandles a challenge without qop, which is what ZooKeeper sends.

import (
	"crypto/md5"
	"crypto/subtle"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/text/encoding/charmap"
)

// respondToChallenge returns the digest-response (section 2.1.2), and the rspauth with which the
// server must then prove that it knows the password too (section 2.1.3).
func respondToChallenge(challenge string, login *Login, uri, clientNonce string) (response, proof string, err error) {
	offer := parseDirectives(challenge)
	realm, nonce := offer["realm"], offer["nonce"]
	if nonce == "" || offer["algorithm"] != "md5-sess" {
		return "", "", errors.New("the server sent an invalid DIGEST-MD5 challenge")
	}
	if qop, ok := offer["qop"]; ok && !slices.Contains(strings.Fields(strings.ReplaceAll(qop, ",", " ")), "auth") {
		return "", "", fmt.Errorf("the server requires qop %q, but only auth is supported", qop)
	}
	secret := md5.Sum([]byte(latin1(login.user) + ":" + latin1(realm) + ":" + latin1(login.password())))
	a1 := string(secret[:]) + ":" + nonce + ":" + clientNonce
	digest := func(a2 string) string {
		return hexMD5(hexMD5(a1) + ":" + nonce + ":00000001:" + clientNonce + ":auth:" + hexMD5(a2))
	}
	response = fmt.Sprintf("username=%s,realm=%s,nonce=%s,nc=00000001,cnonce=%s,digest-uri=%s,response=%s,qop=auth",
		quote(login.user), quote(realm), quote(nonce), quote(clientNonce), quote(uri), digest("AUTHENTICATE:"+uri))
	if offer["charset"] == "utf-8" {
		response = "charset=utf-8," + response
	}
	return response, digest(":" + uri), nil
}

// verifyProof reports whether the server's last token contains the expected rspauth.
func verifyProof(token, want string) bool {
	return subtle.ConstantTimeCompare([]byte(parseDirectives(token)["rspauth"]), []byte(want)) == 1
}

func hexMD5(text string) string { return fmt.Sprintf("%x", md5.Sum([]byte(text))) }

// latin1 converts text to ISO 8859-1 if it fits, as section 2.1.2.1 requires before hashing.
func latin1(text string) string {
	if converted, err := charmap.ISO8859_1.NewEncoder().String(text); err == nil {
		return converted
	}
	return text
}

var (
	directive  = regexp.MustCompile(`([\w-]+)\s*=\s*(?:"((?:\\.|[^"\\])*)"|([^\s,"]*))`)
	quotedPair = regexp.MustCompile(`\\(.)`)
)

// parseDirectives parses a list such as realm="a",charset=utf-8.
func parseDirectives(token string) map[string]string {
	values := map[string]string{}
	for _, match := range directive.FindAllStringSubmatch(token, -1) {
		values[strings.ToLower(match[1])] = quotedPair.ReplaceAllString(match[2], "$1") + match[3]
	}
	return values
}

func quote(text string) string {
	return `"` + strings.NewReplacer(`\`, `\\`, `"`, `\"`).Replace(text) + `"`
}
