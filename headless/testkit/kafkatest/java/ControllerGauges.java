import com.yammer.metrics.core.Gauge;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import kafka.metrics.KafkaMetricsReporter;
import kafka.metrics.KafkaYammerMetrics;
import kafka.utils.VerifiableProperties;

/**
 * Writes the gauges of kafka.controller:type=KafkaController and UnderReplicatedPartitions to a file
 * five times a second, so that the recorder can read them without a JMX client.
 */
public class ControllerGauges implements KafkaMetricsReporter {
    @Override
    public void init(VerifiableProperties props) {
        Path file = Path.of(props.getString("recorder.gauges.file"));
        Thread thread = new Thread(() -> {
            while (true) {
                try {
                    Thread.sleep(200);
                    write(file);
                } catch (Exception e) {
                    // Keep the previous values and try again.
                }
            }
        });
        thread.setDaemon(true);
        thread.start();
    }

    private static void write(Path file) throws IOException {
        StringBuilder text = new StringBuilder();
        KafkaYammerMetrics.defaultRegistry().allMetrics().forEach((name, metric) -> {
            boolean wanted = "KafkaController".equals(name.getType())
                || "UnderReplicatedPartitions".equals(name.getName());
            if (wanted && metric instanceof Gauge) {
                text.append(name.getName() + " " + ((Gauge<?>) metric).value() + "\n");
            }
        });
        Path temporary = Files.writeString(Path.of(file + ".tmp"), text);
        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
    }
}
