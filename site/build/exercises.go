package main

import "controllerscope/core/course/exercise"

// exercisesData is the JSON embedded in the Exercises page: every lesson's exercise and the UI
// strings, including those of the sandbox controls that the page reuses.
type exercisesData struct {
	Words   map[string]string `json:"words"`
	Sandbox map[string]string `json:"sandbox"`
	Entries []exerciseEntry   `json:"entries"`
}

type exerciseEntry struct {
	Lesson      string             `json:"lesson"`
	LessonTitle string             `json:"lessonTitle"`
	Points      int                `json:"points"`
	Exercise    *exercise.Exercise `json:"exercise"`
	Text        *exercise.Text     `json:"text"`
}

func (b *builder) exercises(lang string) (exercisesData, error) {
	words, err := readWords(b.site, "exercises.")
	if err != nil {
		return exercisesData{}, err
	}
	sandboxWords, err := readWords(b.site, "sandbox.")
	if err != nil {
		return exercisesData{}, err
	}
	data := exercisesData{Words: words[lang], Sandbox: sandboxWords[lang]}
	for _, l := range b.lessons {
		if l.Exercise == nil {
			continue
		}
		data.Entries = append(data.Entries, exerciseEntry{
			Lesson:      l.ID,
			LessonTitle: l.Texts[lang].Title,
			Points:      l.Exercise.Points(),
			Exercise:    l.Exercise,
			Text:        l.Texts[lang].Exercise,
		})
	}
	return data, nil
}
