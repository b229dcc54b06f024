package render

// This file loads the tooltip texts for glossary terms.

// tooltips holds the explanations that appear when a glossary term is hovered or focused.
type tooltips struct {
	Terms map[string]termTooltip `json:"terms"` // by glossary ID
}

type termTooltip struct {
	Name    string   `json:"name"`
	Text    string   `json:"text"`
	Aliases []string `json:"aliases,omitempty"` // phrases in prose that link to the term
}

// readTooltips reads text/glossary.yaml in one language.
func readTooltips(lang string) (tooltips, error) {
	var glossary glossaryFile
	if err := readYAML("glossary.yaml", &glossary); err != nil {
		return tooltips{}, err
	}
	tips := tooltips{Terms: map[string]termTooltip{}}
	for _, t := range glossary.terms() {
		tips.Terms[t.ID] = termTooltip{Name: t.Name[lang], Text: t.Text[lang], Aliases: t.Aliases[lang]}
	}
	return tips, nil
}
