import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Writes to every partition of a topic until it is killed, and prints each acknowledged record or
 * error. The arguments are the bootstrap servers and the topic. See workload_test.go.
 */
public class Producer {
    public static void main(String[] args) throws InterruptedException {
        Map<String, Object> config =
            Map.of("bootstrap.servers", args[0], "acks", "all", "enable.idempotence", true);
        var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
        int partitions = producer.partitionsFor(args[1]).size();
        while (true) {
            for (int partition = 0; partition < partitions; partition++) {
                String value = "java-" + partition + " " + System.currentTimeMillis();
                producer.send(new ProducerRecord<>(args[1], partition, null, value),
                    (metadata, error) -> System.out.println(error == null ? value : error));
            }
            Thread.sleep(20);
        }
    }
}
