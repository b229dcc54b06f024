//go:build slow

package render

// These tests cover the Glossary and Source articles pages and their links to lesson steps.

import (
	"slices"
	"testing"

	"github.com/goccy/go-yaml"
	"github.com/stretchr/testify/require"
)

// citingBuilder returns a builder whose course is a single step with the given citations.
func citingBuilder(t *testing.T, terms, articles []string) (*builder, stepLink) {
	t.Helper()
	b := testBuilder(t)
	l := *b.lessons[0]
	l.steps = slices.Clone(l.steps[:1])
	l.steps[0].Defines, l.steps[0].Articles = terms, articles
	b.lessons = []*tracedLesson{&l}
	return b, l.steps[0].link("en")
}

func TestGlossaryLinksToDefiningSteps(t *testing.T) {
	b, link := citingBuilder(t, []string{"replica"}, nil)
	groups, err := b.glossary("en")
	require.NoError(t, err)
	terms := map[string]glossaryTerm{}
	for _, group := range groups {
		for _, term := range group.Terms {
			require.NotEmpty(t, term.Name, term.ID)
			require.NotEmpty(t, term.Text, term.ID)
			terms[term.ID] = term
		}
	}
	require.Equal(t, &link, terms["replica"].Step)
	require.Equal(t, "副本", terms["replica"].Translation)
	require.Nil(t, terms["broker"].Step)
	require.Empty(t, terms["broker"].Translation, "the name is the same in Chinese")
}

func TestArticlesLinkToCitingSteps(t *testing.T) {
	b, link := citingBuilder(t, nil, []string{"failover", "purge-is-by-age"})
	data, err := b.articles("en")
	require.NoError(t, err)
	require.Len(t, data.Articles, 5)
	linked := map[string][]stepLink{}
	for _, entry := range data.entries() {
		if entry.Steps != nil {
			linked[entry.ID] = entry.Steps
		}
	}
	require.Equal(t, map[string][]stepLink{"failover": {link}, "purge-is-by-age": {link}}, linked)
}

func TestInvalidReferenceIDs(t *testing.T) {
	b, _ := citingBuilder(t, []string{"brocker"}, []string{"fallover"})
	_, err := b.glossary("en")
	require.ErrorContains(t, err, `unknown glossary term "brocker"`)
	_, err = b.articles("en")
	require.ErrorContains(t, err, `unknown article entry "fallover"`)
	_, err = b.backlinks("term", []string{"isr", "isr"}, "en", nil)
	require.EqualError(t, err, `duplicate term "isr"`)
}

func TestMissingTranslationIsAnError(t *testing.T) {
	var term termSpec
	err := yaml.Unmarshal([]byte("name: {en: replica}"), &term)
	require.ErrorContains(t, err, `missing "zh" translation`)
}
