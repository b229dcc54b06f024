package main

import (
	"encoding/json"

	"controllerscope/core/course/lesson"
	"controllerscope/site/render"
)

// addDetails adds the descriptions of the invariants, which the Details view loads on demand.
func addDetails(assets *render.Assets) error {
	assets.Details = map[string]string{}
	for _, lang := range lesson.Languages() {
		invariants, err := render.DescribeInvariants(lang)
		if err != nil {
			return err
		}
		data, err := json.Marshal(invariants)
		if err != nil {
			return err
		}
		assets.Details[lang] = assets.Files.AddHashed("details-"+lang+".json", data)
	}
	return nil
}
