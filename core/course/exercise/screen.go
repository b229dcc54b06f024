package exercise

import (
	"controllerscope/core/course/modelcheck"
	"controllerscope/core/explain/diagram"
	"controllerscope/core/scenario"
)

// This file defines what the site needs to present a part of an exercise.

// Screen is a part of a variant, with the student's work so far. Its prose has the format of the
// exercise's Text. The site decides when to reveal the results.
type Screen struct {
	Kind    string        `json:"kind" enum:"goal,predict,controller,incident,program"`
	Title   string        `json:"title"`
	Task    string        `json:"task"`
	Hints   []string      `json:"hints,omitempty"`
	Debrief string        `json:"debrief"`
	Show    *diagram.Show `json:"show,omitempty" ts:"Show"`

	// Visible is the run that the student works with, and Full also has what is to be predicted, or
	// the faults that follow the student's commands.
	Visible scenario.Inputs `json:"visible" ts:"{ setup: string; script: string; seed: number }"`
	Full    scenario.Inputs `json:"full" ts:"{ setup: string; script: string; seed: number }"`
	// Chosen is the run in which the student's answers replace the failed leaders. It is nil if none
	// of the answers is about such an election.
	Chosen *scenario.Inputs `json:"chosen,omitempty" ts:"{ setup: string; script: string; seed: number }"`
	// From is the last event that is not worth narrating.
	From int `json:"from"`

	Commands []string `json:"commands,omitempty"` // allowed prefixes
	Manual   bool     `json:"manual"`
	Par      int      `json:"par"`
	Used     int      `json:"used"`
	// PublicSolution has commands that meet all goals, if the exercise publishes them.
	PublicSolution []string `json:"publicSolution,omitempty"`
	// Ends has the last event of the given script and then of each accepted entry. Problem says why
	// the next entry was rejected.
	Ends    []int  `json:"ends"`
	Problem string `json:"problem"`
	// HasFaults reports whether faults follow the commands. FaultProblem says why they could not run.
	HasFaults    bool   `json:"hasFaults,omitempty"`
	FaultProblem string `json:"faultProblem,omitempty"`

	Items     []Item         `json:"items"`
	Points    int            `json:"points"`
	MaxPoints int            `json:"maxPoints"`
	Moves     *MoveScreen    `json:"moves,omitempty"`
	Console   *Console       `json:"console,omitempty"`
	Program   *ProgramScreen `json:"program,omitempty"`

	// Best is the best of the latest solution and the kept ones, or nil if none of them earns points.
	// BestPoints is what Points would be with it.
	Best       *Solution `json:"best,omitempty"`
	BestPoints int       `json:"bestPoints"`
	// GoalsLeft reports whether even that solution misses a goal.
	GoalsLeft bool `json:"goalsLeft,omitempty"`

	// HasQuestions reports whether the results give answers away, so that checking ends an attempt.
	HasQuestions bool `json:"hasQuestions"`
	// AnswerPoints is the share of Points for questions and moves, which is secret until then.
	AnswerPoints int `json:"answerPoints"`
}

// Solution is the work that a student can check as often as they like: commands, or a function.
// Answers are no part of it, or trying each option in turn would earn the points.
type Solution struct {
	Commands []string `json:"commands,omitempty"`
	Code     string   `json:"code,omitempty"`
}

// Item is a goal, question or move.
type Item struct {
	ID          string  `json:"id"`
	Control     string  `json:"control" enum:"goal,constraint,text,choice,multi,order,sequence"`
	Prompt      string  `json:"prompt"`
	Options     []Label `json:"options,omitempty"`
	Met         bool    `json:"met"`
	Got         string  `json:"got"`
	Want        string  `json:"want"`
	Explanation string  `json:"explanation"`
	Event       int     `json:"event"`
	// Brokers is set if the item asks for brokers. It has the option or the text that selects each, by broker ID.
	Brokers map[string]string `json:"brokers,omitempty"`
	// IsSingle reports whether the answer is one value instead of a list.
	IsSingle bool `json:"isSingle,omitempty"`
	// WantedForm is set if a typed answer has the wrong form, and says in plain text what to enter. It
	// gives nothing away, so it can be shown before the answer is checked.
	WantedForm string `json:"wantedForm,omitempty"`
	// Recoverable marks a constraint that has to hold only after the last command.
	Recoverable bool `json:"recoverable,omitempty"`
	// Effect says what the answer to a "leader" move did in Screen.Chosen.
	Effect string `json:"effect,omitempty"`
	// FailingCall is the smallest call in which the function of a programming task misses this goal.
	FailingCall *Call `json:"failingCall,omitempty"`
	// Failure is a scenario in which it does, if one was found.
	Failure *Playback `json:"failure,omitempty"`
}

// MoveScreen is the picture in which the student makes the controller's moves. Its text is plain.
type MoveScreen struct {
	// Scene is the cluster after Event, an event of Screen.Full that precedes every move.
	Scene   diagram.Scene `json:"scene" ts:"Scene"`
	Event   int           `json:"event"`
	Prompts []Prompt      `json:"prompts"`
	// Show replaces Screen.Show when Kafka's moves are played.
	Show diagram.Show `json:"show" ts:"Show"`
}

// Prompt asks for the path of a token, for a write to a state znode, or for the recipients of the requests.
type Prompt struct {
	// Part is the ID of the part of the controller in which it appears.
	Part     string `json:"part"`
	Title    string `json:"title"`
	Question string `json:"question"`
	Moves    []Move `json:"moves"`
	// Machine is set for a path. It has every state, and only the token to move.
	Machine *diagram.Machine `json:"machine,omitempty" ts:"Machine"`
	// Znode is set for a write. It is the ID of an item in the scene.
	Znode string `json:"znode,omitempty"`
}

// Move is an Item that is answered in a Prompt.
type Move struct {
	ID    string `json:"id"`
	Label string `json:"label,omitempty"` // such as "ISR"
	// Unchanged is the answer that leaves everything as it is.
	Unchanged string `json:"unchanged"`
	// Request is the name of the API, if the answer lists its recipients.
	Request string `json:"request,omitempty"`
}

// ProgramScreen is what only a programming task has. Screen.Problem has any error in the code.
type ProgramScreen struct {
	Starter string `json:"starter"`
	// Calls is the number of calls that were checked.
	Calls     int `json:"calls"`
	ErrorLine int `json:"errorLine,omitempty"`
	// Example is the scenario to play, if any: the first failure, or a run of a function that has passed.
	Example *Playback `json:"example,omitempty"`
	// KafkaRule is set once the tests pass.
	KafkaRule string `json:"kafkaRule,omitempty"`
	// Election is set in a stage of the election project, which has no simulation to show.
	Election *Election `json:"election,omitempty"`
}

// Election is the model checker's verdict.
type Election struct {
	// Summary says what was checked. It is empty unless the code has run.
	Summary string `json:"summary"`
	// Rows has the initial cluster, followed by any counterexample.
	Rows []modelcheck.Row `json:"rows" ts:"Row[]"`
}

// Playback is a scenario, with the answers that the student's function gave in it.
type Playback struct {
	Story  string          `json:"story"`
	Inputs scenario.Inputs `json:"inputs" ts:"{ setup: string; script: string; seed: number }"`
	Show   *diagram.Show   `json:"show,omitempty" ts:"Show"`
	// Harm describes the damage that was observed at the end, if any.
	Harm  string `json:"harm,omitempty"`
	Calls []Call `json:"calls,omitempty"`
}

// Call is an answer of the student's function; see program.Call.
type Call struct {
	Text   string `json:"text"`
	Result string `json:"result"`
	Output string `json:"output,omitempty"`
	// Event is the index of the next trace event at the time.
	Event int `json:"event"`
	// IsSuspect marks the answer that misses the goal.
	IsSuspect bool `json:"isSuspect,omitempty"`
}

// Label is an option as it is displayed.
type Label struct {
	ID   string `json:"id"`
	Text string `json:"text"`
}

// Console is what an operator can see of a cluster.
type Console struct {
	Brokers []string `json:"brokers,omitempty"`
	Metrics []Metric `json:"metrics"`
	Topics  string   `json:"topics"` // the output of kafka-topics --describe
	Znodes  []Znode  `json:"znodes,omitempty"`
}

// Metric has a value for each broker, which is empty if the broker does not respond.
type Metric struct {
	Name   string   `json:"name"`
	Values []string `json:"values,omitempty"`
}

// Znode is a path and its data.
type Znode struct {
	Path string `json:"path"`
	Data string `json:"data"`
}
