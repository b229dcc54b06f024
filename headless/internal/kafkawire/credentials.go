package kafkawire

// This file implements the server's side of the requests that manage SCRAM credentials.

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"controllerscope/core/kafka/request"
)

func decodeDescribeCredentials(msg *kmsg.DescribeUserSCRAMCredentialsRequest) (r request.DescribeCredentials) {
	for _, user := range msg.Users {
		r.Users = append(r.Users, user.Name)
	}
	return r
}

func encodeDescribeCredentialsResponse(response request.DescribeCredentialsResponse) kmsg.Response {
	msg := &kmsg.DescribeUserSCRAMCredentialsResponse{ErrorCode: int16(response.Error)}
	for _, user := range response.Users {
		result := kmsg.DescribeUserSCRAMCredentialsResponseResult{
			User: user.Name, ErrorCode: int16(user.Error), ErrorMessage: nullableString(user.Message)}
		for _, info := range user.Credentials {
			result.CredentialInfos = append(result.CredentialInfos,
				kmsg.DescribeUserSCRAMCredentialsResponseResultCredentialInfo{
					Mechanism: int8(info.Mechanism), Iterations: info.Iterations})
		}
		msg.Results = append(msg.Results, result)
	}
	return msg
}

func decodeAlterCredentials(msg *kmsg.AlterUserSCRAMCredentialsRequest) (r request.AlterCredentials) {
	for _, x := range msg.Deletions {
		info := request.CredentialInfo{Mechanism: request.ScramMechanism(x.Mechanism)}
		r.Changes = append(r.Changes, request.CredentialChange{User: x.Name, CredentialInfo: info, Delete: true})
	}
	for _, x := range msg.Upsertions {
		info := request.CredentialInfo{Mechanism: request.ScramMechanism(x.Mechanism), Iterations: x.Iterations}
		r.Changes = append(r.Changes, request.CredentialChange{
			User: x.Name, CredentialInfo: info, Salt: x.Salt, SaltedPassword: x.SaltedPassword})
	}
	return r
}

func encodeAlterCredentialsResponse(response request.EntityResponse) kmsg.Response {
	msg := &kmsg.AlterUserSCRAMCredentialsResponse{}
	for _, user := range response.Entities {
		msg.Results = append(msg.Results, kmsg.AlterUserSCRAMCredentialsResponseResult{
			User: user.Name, ErrorCode: int16(user.Error), ErrorMessage: nullableString(user.Message)})
	}
	return msg
}
