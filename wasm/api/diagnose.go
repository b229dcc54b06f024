package api

import (
	"errors"
	"strings"
	"sync"

	"controllerscope/core/diagnosis"
	"controllerscope/core/dump"
	"controllerscope/core/kafka/tools"
	"controllerscope/core/kafkalog"
)

// This file implements the API methods that explain a real cluster's dump ("diagnose") and logs ("explain").

var logReference = sync.OnceValue(kafkalog.Load)

func (a *API) explain(request explainRequest) (any, error) {
	return logReference().Explain(request.Language, strings.NewReader(request.Text))
}

// diagnose recognizes each file by its content. There can be only one dump. Of the
// other kinds, the last file counts.
func (*API) diagnose(request diagnoseRequest) (response diagnoseResponse, err error) {
	var whole dump.Dump
	var properties tools.PropertiesFile
	options := diagnosis.Options{Language: request.Language, KafkaVersion: request.KafkaVersion}
	response.Used = map[string]int{}
	for i, f := range request.Files {
		parsed, err := dump.Parse(f.Name, f.Text)
		kind := "dump"
		if other, ok := errors.AsType[*dump.FileError](err); ok {
			kind = other.Kind
		}
		switch kind {
		case dump.DescribeOutput:
			options.Description, err = dump.ParseDescription(f.Name, f.Text)
		case dump.ServerProperties:
			properties = tools.PropertiesFile{Name: f.Name, Text: f.Text, Values: tools.ParseProperties(f.Text)}
			options.Props, err = properties.Values, nil
		default:
			if _, repeated := response.Used[kind]; repeated {
				return response, &dump.FileError{File: f.Name, Kind: dump.SecondDump}
			}
			whole = parsed
		}
		if err != nil {
			return response, err
		}
		response.Used[kind] = i
	}
	if _, hasDump := response.Used["dump"]; !hasDump {
		return response, nil
	}
	cluster, err := whole.Cluster(request.Chroot)
	if choice, ok := errors.AsType[*dump.ChrootError](err); ok && len(choice.Found) > 0 {
		response.Chroots = choice.Found
		return response, nil
	}
	if err != nil {
		return response, err
	}
	cluster.Redact() // the page can display and export any znode
	response.Illustration, err = diagnosis.NewIllustration(cluster, options)
	return response, properties.Locate(err)
}
