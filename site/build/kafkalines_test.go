package main

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/site/render"
)

func TestEveryKafkaReferenceResolves(t *testing.T) {
	names, err := citedKafkaNames("..")
	require.NoError(t, err)
	// These come only from an event, a Go function and a lesson, respectively.
	require.Subset(t, names, []string{"KafkaScheduler.schedule", "Sender.runOnce", "KafkaZkClient.createTopLevelPaths"})
	for _, name := range names {
		assert.Regexp(t, `\.(scala|java)#L\d+$`, render.KafkaURL(name), `%s: run "make kafka-lines"`, name)
	}
}

const exampleScala = `object Partition {
  def apply(): Partition = ???
}

/**
 * class Comment
 */
class Partition(val topic: String,
                var epoch: Int
) extends Logging {
  val leader = 1
  def leader(id: Int) = id

  def shrink(): Unit = shrink(0)

// an unindented comment
  private[cluster] def shrink(lag: Int): Unit = {
    def expand() = ???
  }

  class Watcher {
    override def process(): Unit = ???
  }
  def process(): Unit = ???
}

class Replica {
  def fetch(): Unit = ???
}
`

const exampleJava = `public class Sender {
    public void run() {
        return runOnce(
    }

    void runOnce() {
    }
}
`

func TestFindKafkaDeclaration(t *testing.T) {
	jars := [][]kafkaDeclaration{outline("Partition.scala", exampleScala), outline("Sender.java", exampleJava)}
	for name, want := range map[string]int{
		"Partition":                 8,
		"Partition.apply":           2,
		"Partition.epoch":           9,
		"Partition.leader":          12,
		"Partition.shrink":          17,
		"Partition.expand":          18,
		"Partition.Watcher.process": 22,
		"Partition.process":         24,
		"Sender.runOnce":            6,
		"Partition.fetch":           0,
		"Comment":                   0,
	} {
		d, found := findKafkaDeclaration(jars, name)
		assert.Equal(t, want != 0, found, name)
		assert.Equal(t, want, d.line, name)
	}
}
