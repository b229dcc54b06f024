package api

import (
	"errors"

	"controllerscope/core/diagnosis"
	"controllerscope/core/dump"
	"controllerscope/core/kafka/redact"
)

// This file implements the API method that explains the dump of a real cluster ("diagnose").

func (a *API) diagnose(request diagnoseRequest) (any, error) {
	cluster, err := dump.Read(request.Name, request.Text, request.Chroot)
	if choice, ok := errors.AsType[*dump.ChrootError](err); ok && len(choice.Found) > 0 {
		return diagnoseResponse{Chroots: choice.Found}, nil
	}
	if translatable, ok := err.(interface{ Text(language string) string }); ok {
		return nil, errors.New(translatable.Text(request.Language))
	}
	if err != nil {
		return nil, err
	}
	// The page can display and export any znode, and the file may not have come from the dump command.
	for i, node := range cluster.Tree {
		cluster.Tree[i].Data = redact.Znode(node.Path, node.Data)
	}
	playback, err := diagnosis.NewPlayback(cluster, diagnosis.Options{Language: request.Language})
	return diagnoseResponse{Playback: playback}, err
}
