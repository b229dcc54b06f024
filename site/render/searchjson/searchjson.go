// Package searchjson defines the file that the search dialog fetches, an array of [Document]. The
// site's TypeScript types are generated from it.
//
// Unlike the site's other data, the file has no content hash in its name, so a page from one release may
// fetch the file of another. Keep changes to the format compatible.
package searchjson

// Document is a place on the site that a search can find. All its text is plain.
type Document struct {
	Kind  string `json:"kind" enum:"term,error,name,lesson,step,exercise,page,section,message,metric"`
	Title string `json:"title"`
	// Context says where the document is, if its kind is not enough.
	Context string `json:"context,omitempty"`
	Text    string `json:"text"`
	// Synonyms are other names for the subject. They are searched but not displayed.
	Synonyms []string `json:"synonyms,omitempty"`
	Href     string   `json:"href"` // relative to the home page
}
