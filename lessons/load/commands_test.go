// These tests check the Kafka command lines that lessons show.

package load

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/tools"
	"controllerscope/core/scenario"
)

func TestStepCommandsAreValid(t *testing.T) {
	for _, name := range LessonIDs() {
		l, err := BuiltInLesson(name)
		require.NoError(t, err)
		for _, run := range l.Runs {
			for _, step := range run.Steps {
				assert.NoError(t, checkToolCommands(step.Command), "%s: step %s", name, step.ID)
			}
		}
	}
}

func TestCheckToolCommands(t *testing.T) {
	assert.NoError(t, checkToolCommands("kill -9 1\nkafka-server-stop.sh\nkafka-topics.sh --zookeeper x --list"))
	assert.Error(t, checkToolCommands("kafka-topics.sh --zookeeper x --create"))
	assert.Error(t, checkToolCommands("kafka-topics.sh --zookeeper x \\\n --topic 'a"))
	assert.Error(t, checkToolCommands("kafka-topic.sh --zookeeper x --list"))
}

// otherProgram matches the errors for real programs that scripts cannot run, such as kill.
var otherProgram = regexp.MustCompile(`unknown command|kafka-(server-st(art|op)|console-\w+) is not supported|` +
	`unsupported tool "kafka-(log-dirs|features|preferred-replica-election|run-class|dump-log)"`)

func checkToolCommands(text string) error {
	if !strings.Contains(text, "kafka-") {
		return nil
	}
	for line, err := range scenario.Commands().Lines("command", text) {
		if err == nil && strings.HasPrefix(line.Command, "kafka-") {
			err = tools.Command{Name: line.Command, Args: line.Shell.Args}.Check()
		}
		if err != nil && !otherProgram.MatchString(err.Error()) {
			return err
		}
	}
	return nil
}
