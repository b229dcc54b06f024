package render

// This file lists the examples for the trace viewer, the page for browsing the event log of a
// simulation run.

// traceViewerData is the JSON embedded in the trace viewer page: the lesson
// traces that it offers as examples.
type traceViewerData struct {
	Examples []exampleTrace `json:"samples"`
}

type exampleTrace struct {
	Title string `json:"title"`
	Run   string `json:"run"`
	File  string `json:"file"` // relative to the site root
}

func (b *builder) traceViewer(lang string) (traceViewerData, error) {
	var data traceViewerData
	for _, l := range b.lessons {
		for i, run := range l.Runs {
			data.Examples = append(data.Examples,
				exampleTrace{Title: l.Texts[lang].Title, Run: run.ID, File: l.traceFiles[i]})
		}
	}
	return data, nil
}
