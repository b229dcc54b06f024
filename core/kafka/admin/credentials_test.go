package admin

// This file tests the stored form of SCRAM credentials.

import (
	"crypto/pbkdf2"
	"crypto/sha256"
	"encoding/base64"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/request"
)

// The password and salt are those of the example in RFC 7677.
func TestFormatCredential(t *testing.T) {
	salt, err := base64.StdEncoding.DecodeString("W22ZaJ0SNY7soEsUEjb6gQ==")
	require.NoError(t, err)
	salted, err := pbkdf2.Key(sha256.New, "pencil", salt, 4096, sha256.Size)
	require.NoError(t, err)
	info := request.CredentialInfo{Mechanism: request.ScramSHA256, Iterations: 4096}
	require.Equal(t, "salt=W22ZaJ0SNY7soEsUEjb6gQ==,stored_key=WG5d8oPm3OtcPnkdi4Uo7BkeZkBFzpcXkuLmtbsT4qY=,"+
		"server_key=wfPLwcE6nTWhTAmQ7tl2KeoiWGPlZqQxSrmfPwDl2dU=,iterations=4096",
		formatCredential(request.CredentialChange{CredentialInfo: info, Salt: salt, SaltedPassword: salted}))
}
