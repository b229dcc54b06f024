package request

import "controllerscope/core/kafka"

// This file defines the requests that manage SCRAM credentials (KIP-554).

// ScramMechanism mirrors the enum of the same name.
type ScramMechanism int8

// The mechanisms that Kafka supports.
const (
	ScramSHA256 ScramMechanism = 1
	ScramSHA512 ScramMechanism = 2
)

// CredentialInfo is the part of a credential that is not secret.
type CredentialInfo struct {
	Mechanism  ScramMechanism
	Iterations int32
}

// DescribeCredentials asks which credentials the given users have, or all users if there are none.
// It mirrors DescribeUserScramCredentialsRequest.
type DescribeCredentials struct{ Users []string }

// DescribeCredentialsResponse has one result per user.
type DescribeCredentialsResponse struct {
	Error kafka.Error
	Users []UserCredentials
}

// UserCredentials lists the credentials of one user, or an error.
type UserCredentials struct {
	EntityResult
	Credentials []CredentialInfo
}

// AlterCredentials asks the active controller to set or delete credentials. It mirrors
// AlterUserScramCredentialsRequest.
type AlterCredentials struct{ Changes []CredentialChange }

// CredentialChange sets or deletes a user's credential for one mechanism.
type CredentialChange struct {
	User string
	CredentialInfo
	Delete               bool
	Salt, SaltedPassword []byte
}

// These methods implement Request and Response.

func (AlterCredentials) Kind() string                            { return "AlterUserScramCredentials" }
func (DescribeCredentials) Kind() string                         { return "DescribeUserScramCredentials" }
func (DescribeCredentialsResponse) Kind() string                 { return "DescribeUserScramCredentials" }
func (r DescribeCredentialsResponse) TopLevelError() kafka.Error { return r.Error }
