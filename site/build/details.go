package main

import (
	"encoding/json"

	"controllerscope/core/course/lesson"
	"controllerscope/core/locale"
	"controllerscope/core/sim"
	"controllerscope/site/render"
)

// addDetails adds the narration's sentence for each violated invariant, which the Details view loads on demand.
func addDetails(assets *render.Assets) error {
	assets.Details = map[string]string{}
	for _, lang := range lesson.Languages() {
		catalog, err := locale.Load(lang)
		if err != nil {
			return err
		}
		sentences := map[string]string{}
		for _, name := range sim.ViolationNames() {
			sentences[name] = catalog.Format("narration.violated." + name)
		}
		data, err := json.Marshal(sentences)
		if err != nil {
			return err
		}
		assets.Details[lang] = assets.Files.AddHashed("details-"+lang+".json", data)
	}
	return nil
}
