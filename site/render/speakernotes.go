package render

// This file collects the speaker notes that an instructor sees while presenting a lesson.

// speakerNotes is the teaching advice for one lesson, shown in the notes window of presenter mode.
// The window receives the current step and its answer from the lesson page at run time.
type speakerNotes struct {
	Instructions []string `json:"instructions"`
}

// speakerNotes returns the notes by lesson ID: the lesson's description, followed by any advice
// from the class plan.
func (b *builder) speakerNotes(lang string) (map[string]*speakerNotes, error) {
	plan, err := b.classPlan(lang)
	if err != nil {
		return nil, err
	}
	byLesson := map[string]*speakerNotes{}
	for _, l := range b.lessons {
		byLesson[l.ID] = &speakerNotes{Instructions: []string{b.summarize(l, lang).Description}}
	}
	for _, block := range plan.Lecture {
		if block.Lesson != nil {
			notes := byLesson[block.Lesson.ID]
			notes.Instructions = append(notes.Instructions, block.Advice)
		}
	}
	return byLesson, nil
}
