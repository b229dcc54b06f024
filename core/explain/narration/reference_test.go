package narration

// This file compares explanations with the reference files in testdata, so that a change to any of them shows in a
// diff. Run the tests with -update to rewrite the text, and then read that diff.
//
// A file is a txtar archive. It starts with what its case is about, and has a section named "script".
//
//   - testdata/inputs has scripts that are easy to get wrong, with all that "controllerscope run" says about them.
//     Their expect lines show the state that the text has to agree with.
//   - testdata/stories has what the sandbox's menus offer, with only the commands and the outcomes.
//
// The text proves only that nothing has changed. What must be true of it is in further sections, with a phrase on
// each line. -update leaves those alone; see checkPhrases.

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/tools/txtar"

	"controllerscope/core/scenario"
	"controllerscope/core/trace"
)

// reference is one file.
type reference struct {
	name, path string
	*txtar.Archive
}

func readReferences(t *testing.T, folder string) (references []reference) {
	paths, err := filepath.Glob("testdata/" + folder + "/*.txtar")
	require.NoError(t, err)
	require.NotEmpty(t, paths)
	for _, path := range paths {
		archive, err := txtar.ParseFile(path)
		require.NoError(t, err)
		references = append(references, reference{strings.TrimSuffix(filepath.Base(path), ".txtar"), path, archive})
	}
	return references
}

func readInputs(t *testing.T) []reference { return readReferences(t, "inputs") }

func (r reference) section(name string) string {
	for _, file := range r.Files {
		if file.Name == name {
			return string(file.Data)
		}
	}
	return ""
}

func (r reference) phrases(section string) list {
	return strings.FieldsFunc(r.section(section), func(c rune) bool { return c == '\n' })
}

func (r reference) inputs() scenario.Inputs { return scenario.Inputs{Script: r.section("script")} }

// compare checks a section's text or, with -update, rewrites it.
func (r reference) compare(t *testing.T, section, got string) {
	if !*update {
		assert.Equal(t, r.section(section), got, "%s: if the change is intended, run the test with -update", section)
		return
	}
	i := slices.IndexFunc(r.Files, func(file txtar.File) bool { return file.Name == section })
	if i < 0 {
		i, r.Files = len(r.Files), append(r.Files, txtar.File{Name: section})
	}
	r.Files[i].Data = []byte(got)
	require.NoError(t, os.WriteFile(r.path, txtar.Format(r.Archive), 0o644))
}

// checkPhrases checks what a case is about. It takes the steps that the sandbox shows, which leave out nothing.
func (r reference) checkPhrases(t *testing.T, steps []Step) {
	require.NotEmpty(t, r.Comment, "the file does not say what it is about")
	oneLine := strings.NewReplacer("\n  ", " ").Replace
	text, lastStep := oneLine(plainText(steps...)), oneLine(plainText(steps[len(steps)-1]))
	var links list
	for _, step := range steps {
		links = append(links, chains(step.Problems...)...)
	}
	for _, file := range r.Files {
		rest := text
		for _, phrase := range r.phrases(file.Name) {
			switch file.Name {
			case "says in order":
				var found bool
				_, rest, found = strings.Cut(rest, phrase)
				require.True(t, found, "%q is missing or out of order in\n%s", phrase, text)
			case "last step says":
				assert.Contains(t, lastStep, phrase)
			case "why says": // in the chain of causes of any problem
				assert.Contains(t, strings.Join(links, "\n"), phrase)
			case "never says":
				assert.NotContains(t, text, phrase)
			default:
				isKnown := slices.Contains(list{"topic", "script", "without a cause"}, file.Name)
				require.True(t, isKnown || strings.HasPrefix(file.Name, "text"), "unknown section %q", file.Name)
			}
		}
	}
}

var stepMarks = map[string]string{"command": ">", "event": "*", "outcome": "=", "state": "="}

// printed lays out steps as the terminal does, but with each paragraph on one line.
func printed(run *trace.Trace, steps []Step) string {
	var text strings.Builder
	for _, step := range steps {
		title, body, _ := strings.Cut(plainText(step), "\n")
		seconds := float64(run.TimeAt(max(step.MainEvent, 0))) / 1000
		fmt.Fprintf(&text, "%s %s (%.3f s)\n%s", stepMarks[step.Kind], title, seconds, body)
	}
	return text.String()
}

func TestInputs(t *testing.T) {
	for _, input := range readInputs(t) {
		t.Run(input.name, func(t *testing.T) {
			t.Parallel()
			run := record(t, input.inputs())
			input.compare(t, "text", printed(run, Abridge(run, load(t, "en"))))
			steps := Narrate(run, -1, load(t, "en"))
			input.checkPhrases(t, steps)
			for _, step := range steps {
				assertPresentable(t, step)
				for _, problem := range step.Problems {
					if !slices.Contains(input.phrases("without a cause"), problem.Title) {
						assert.NotEmpty(t, problem.Cause+problem.Text, problem.Title)
					}
				}
			}
		})
	}
}

// commandsAndOutcomes drops the starting point, the cluster's reactions, and the text of commands.
func commandsAndOutcomes(steps []Step) (kept []Step) {
	for _, step := range steps[1:] {
		if step.Kind == "command" {
			step.Text = nil
		}
		if step.Kind != "event" {
			kept = append(kept, step)
		}
	}
	return kept
}

// Each story runs on three brokers and the topic orders, whose replicas and configs are in the section "topic".
func TestStories(t *testing.T) {
	const start = "cluster brokers=0,1,2\nbroker start 0\nuntil idle\nbroker start 1\nbroker start 2\nuntil idle\n"
	producers := []struct{ section, commands string }{
		{"text without a producer", ""},
		{"text with acks=all", "producer start app orders-0 acks=all\nplay 2500ms\n"},
		{"text with acks=1", "producer start app orders-0 acks=1\nplay 2500ms\n"},
	}
	for _, story := range readReferences(t, "stories") {
		t.Run(story.name, func(t *testing.T) {
			t.Parallel()
			setup := start + "topic create orders " + story.section("topic") + "until idle\n"
			for _, producer := range producers {
				run := record(t, scenario.Inputs{Script: setup + producer.commands + story.section("script")})
				steps := Abridge(run, load(t, "en"))
				story.compare(t, producer.section, printed(run, commandsAndOutcomes(steps)))
				story.checkPhrases(t, steps)
			}
		})
	}
}
