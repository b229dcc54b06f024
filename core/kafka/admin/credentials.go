package admin

import (
	"crypto/hmac"
	"crypto/sha256"
	"crypto/sha512"
	"encoding/base64"
	"fmt"
	"hash"
	"maps"
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/zkdata"
)

// This file handles the requests for SCRAM credentials, which are stored as user configs. Our
// brokers authenticate nobody, but real brokers in the same cluster use them.

var scramMechanisms = map[request.ScramMechanism]struct {
	configKey string
	newHash   func() hash.Hash
}{
	request.ScramSHA256: {"SCRAM-SHA-256", sha256.New},
	request.ScramSHA512: {"SCRAM-SHA-512", sha512.New},
}

const minIterations, maxIterations = 4096, 16384

// DescribeCredentials lists mechanisms and iteration counts. It mirrors
// ZkAdminManager.describeUserScramCredentials.
func (m *Manager) DescribeCredentials(r request.DescribeCredentials) (response request.DescribeCredentialsResponse) {
	users, all := r.Users, len(r.Users) == 0
	entity := zkdata.Sanitize
	if all {
		var err error
		if users, err = m.zk.GetAllEntitiesWithConfig(zkdata.ConfigTypeUsers); err != nil {
			return request.DescribeCredentialsResponse{Error: kafka.UNKNOWN_SERVER_ERROR}
		}
		entity = func(user string) string { return user } // Kafka reports these names without decoding them.
	}
	for _, user := range slices.Compact(slices.Sorted(slices.Values(users))) {
		credentials, err := m.credentials(entity(user))
		result := entityResult(zkdata.ConfigTypeUsers, user, err)
		if !all || result.Error != kafka.RESOURCE_NOT_FOUND {
			response.Users = append(response.Users,
				request.UserCredentials{EntityResult: result, Credentials: credentials})
		}
	}
	return response
}

// credentials takes a sanitized user name.
func (m *Manager) credentials(user string) (found []request.CredentialInfo, err error) {
	if user == "" {
		return nil, apiErrorf(kafka.RESOURCE_NOT_FOUND, "Username must not be empty")
	}
	config, err := m.zk.GetEntityConfigs(zkdata.ConfigTypeUsers, user)
	for _, mechanism := range slices.Sorted(maps.Keys(scramMechanisms)) {
		_, text, _ := strings.Cut(config[scramMechanisms[mechanism].configKey], ",iterations=")
		if iterations, err := strconv.ParseInt(text, 10, 32); err == nil {
			found = append(found, request.CredentialInfo{Mechanism: mechanism, Iterations: int32(iterations)})
		}
	}
	if err == nil && found == nil {
		err = apiErrorf(kafka.RESOURCE_NOT_FOUND, "Attempt to describe a user credential that does not exist: %s", user)
	}
	return found, err
}

// AlterCredentials applies either all or none of each user's changes. active must report whether
// this broker is the active controller. It mirrors ZkAdminManager.alterUserScramCredentials.
func (m *Manager) AlterCredentials(active bool, r request.AlterCredentials) request.EntityResponse {
	changes := map[string][]request.CredentialChange{}
	for _, change := range r.Changes {
		changes[change.User] = append(changes[change.User], change)
	}
	response := request.EntityResponse{RequestKind: r.Kind()}
	for _, user := range slices.Sorted(maps.Keys(changes)) {
		var err error = &APIError{Code: kafka.NOT_CONTROLLER}
		if active {
			err = m.alterCredentials(zkdata.Sanitize(user), changes[user])
		}
		response.Entities = append(response.Entities, entityResult(zkdata.ConfigTypeUsers, user, err))
	}
	return response
}

func (m *Manager) alterCredentials(entity string, changes []request.CredentialChange) error {
	if err := validateCredentials(changes); err != nil {
		return err
	}
	config, err := m.zk.GetEntityConfigs(zkdata.ConfigTypeUsers, entity)
	if err != nil {
		return err
	}
	for _, change := range changes {
		switch key := scramMechanisms[change.Mechanism].configKey; {
		case !change.Delete:
			config[key] = formatCredential(change)
		case config[key] == "":
			return apiErrorf(kafka.RESOURCE_NOT_FOUND, "Attempt to delete a user credential that does not exist")
		default:
			delete(config, key)
		}
	}
	return m.writeConfig(zkdata.ConfigTypeUsers, entity, config)
}

func validateCredentials(changes []request.CredentialChange) error {
	seen := map[request.ScramMechanism]bool{}
	for _, change := range changes {
		switch _, known := scramMechanisms[change.Mechanism]; {
		case change.User == "":
			return apiErrorf(kafka.UNACCEPTABLE_CREDENTIAL, "Username must not be empty")
		case !known:
			return apiErrorf(kafka.UNSUPPORTED_SASL_MECHANISM, "Unknown SCRAM mechanism")
		case !change.Delete && change.Iterations < minIterations:
			return apiErrorf(kafka.UNACCEPTABLE_CREDENTIAL, "Too few iterations")
		case change.Iterations > maxIterations:
			return apiErrorf(kafka.UNACCEPTABLE_CREDENTIAL, "Too many iterations")
		case seen[change.Mechanism]:
			return apiErrorf(kafka.DUPLICATE_RESOURCE, "A user credential cannot be altered twice in the same request")
		}
		seen[change.Mechanism] = true
	}
	return nil
}

// formatCredential returns the StoredKey and ServerKey of RFC 5802 as a config value. It mirrors
// ScramFormatter.generateCredential and ScramCredentialUtils.credentialToString.
func formatCredential(change request.CredentialChange) string {
	newHash := scramMechanisms[change.Mechanism].newHash
	sum := func(h hash.Hash, data []byte) []byte {
		h.Write(data)
		return h.Sum(nil)
	}
	clientKey := sum(hmac.New(newHash, change.SaltedPassword), []byte("Client Key"))
	serverKey := sum(hmac.New(newHash, change.SaltedPassword), []byte("Server Key"))
	encode := base64.StdEncoding.EncodeToString
	return fmt.Sprintf("salt=%s,stored_key=%s,server_key=%s,iterations=%d",
		encode(change.Salt), encode(sum(newHash(), clientKey)), encode(serverKey), change.Iterations)
}
