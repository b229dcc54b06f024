import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * The applications that the recorder's experiments run on Kafka's own producer and consumer.
 *
 * <pre>
 * Clients produce TOPIC PARTITION NAME INTERVAL_MS K=V...
 * Clients consume TOPIC PARTITION K=V...
 * </pre>
 */
public class Clients {
    public static void main(String[] args) throws InterruptedException {
        TopicPartition partition = new TopicPartition(args[1], Integer.parseInt(args[2]));
        Properties config = new Properties();
        for (String arg : args) {
            String[] setting = arg.split("=", 2);
            if (setting.length == 2) {
                config.put(setting[0], setting[1]);
            }
        }
        if (args[0].equals("produce")) {
            produce(config, partition, args[3], Long.parseLong(args[4]));
        } else {
            consume(config, partition);
        }
    }

    /**
     * Sends the values NAME/0, NAME/1 and so on until SIGTERM, and then closes the producer. For each
     * record it prints "result VALUE WAITED_MS ok", or the exception's class in place of "ok".
     */
    private static void produce(Properties config, TopicPartition partition, String name, long intervalMs)
            throws InterruptedException {
        CountDownLatch stopping = new CountDownLatch(1);
        Thread main = Thread.currentThread();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            stopping.countDown();
            try {
                main.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }));
        try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            int sequence = 0;
            do {
                String value = name + "/" + sequence++;
                long start = System.nanoTime();
                producer.send(new ProducerRecord<>(partition.topic(), partition.partition(), null, value),
                    (metadata, e) -> System.out.printf("result %s %d %s%n", value,
                        (System.nanoTime() - start) / 1_000_000, e == null ? "ok" : e.getClass().getSimpleName()));
            } while (!stopping.await(intervalMs, TimeUnit.MILLISECONDS));
        }
        System.out.println("done");
    }

    /** Prints "record VALUE" for each record up to the high watermark. */
    private static void consume(Properties config, TopicPartition partition) {
        try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            while (consumer.position(partition) < end) {
                consumer.poll(Duration.ofSeconds(1)).forEach(r -> System.out.println("record " + r.value()));
            }
        }
        System.out.println("done");
    }
}
