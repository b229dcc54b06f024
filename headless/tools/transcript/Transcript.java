// Records the output of Kafka 2.8.2's command-line tools, which the simulated tools are tested
// against. It starts ZooKeeper and three brokers in this JVM, runs each "$ " line of a transcript,
// and replaces the lines in between with the real output. See headless/docs/scripts.md for usage.
//
// Given the addresses of a broker and of ZooKeeper instead of a transcript, it runs each line of
// standard input against that cluster and prints the output, followed by a NUL byte.

import java.io.*;
import java.lang.reflect.InvocationTargetException;
import java.net.InetSocketAddress;
import java.nio.file.*;
import java.util.*;
import kafka.server.*;
import org.apache.kafka.common.utils.*;
import org.apache.zookeeper.server.*;

public class Transcript {
    static final Map<String, String> TOOLS = Map.of(
        "kafka-topics", "TopicCommand",
        "kafka-configs", "ConfigCommand",
        "kafka-consumer-groups", "ConsumerGroupCommand",
        "kafka-leader-election", "LeaderElectionCommand",
        "kafka-reassign-partitions", "ReassignPartitionsCommand");
    static final int ZOOKEEPER_PORT = 22181, FIRST_BROKER_PORT = 29492;

    static final ByteArrayOutputStream output = new ByteArrayOutputStream();
    static final Map<Integer, KafkaServer> brokers = new HashMap<>();
    static String broker = "127.0.0.1:" + FIRST_BROKER_PORT, zookeeper = "127.0.0.1:" + ZOOKEEPER_PORT;
    static Path directory;
    static String result; // the current tool's output at its first attempt to exit

    public static void main(String[] args) throws Exception {
        PrintStream console = System.err, stdout = System.out;
        directory = Files.createTempDirectory("transcript");
        int status = 0;
        try {
            captureTools();
            if (args.length == 1) record(Path.of(args[0]));
            else serve(args[0], args[1], stdout);
        } catch (Throwable e) {
            e.printStackTrace(console);
            status = 1;
        }
        Utils.delete(directory.toFile());
        Runtime.getRuntime().halt(status);
    }

    static void captureTools() {
        org.apache.log4j.Logger.getRootLogger().setLevel(org.apache.log4j.Level.OFF);
        System.setOut(new PrintStream(output, true));
        System.setErr(System.out);
        Exit.setExitProcedure((status, message) -> {
            exit(status);
            throw new IllegalStateException("exit");
        });
    }

    static void serve(String brokerAddress, String zookeeperAddress, PrintStream stdout) throws Exception {
        broker = brokerAddress;
        zookeeper = zookeeperAddress;
        for (Scanner input = new Scanner(System.in); input.hasNextLine(); stdout.flush()) {
            stdout.print(run(input.nextLine()) + "\0");
        }
    }

    static void record(Path file) throws Exception {
        System.setProperty("zookeeper.forceSync", "no");
        File data = directory.resolve("zookeeper").toFile();
        ServerCnxnFactory.createFactory(new InetSocketAddress("127.0.0.1", ZOOKEEPER_PORT), 0)
            .startup(new ZooKeeperServer(data, data, 2000));

        StringBuilder transcript = new StringBuilder();
        for (String line : Files.readAllLines(file)) {
            if (line.startsWith("#")) transcript.append(line + "\n");
            if (line.startsWith("$ ")) transcript.append(line + "\n" + run(line.substring(2)));
        }
        Files.writeString(file, transcript);
    }

    static String run(String command) throws Exception {
        String[] words = command.split(" ");
        if (words[0].equals("echo")) return shell(command);
        if (!words[0].equals("broker")) return runTool(command);
        int id = Integer.parseInt(words[2]);
        if (words[1].equals("start")) startBroker(id);
        else brokers.remove(id).shutdown();
        Thread.sleep(3000);
        return "";
    }

    static void startBroker(int id) {
        KafkaConfig config = new KafkaConfig(Map.of(
            "broker.id", "" + id,
            "listeners", "PLAINTEXT://127.0.0.1:" + (FIRST_BROKER_PORT + id),
            "log.dirs", directory.resolve("broker" + id).toString(),
            "zookeeper.connect", "127.0.0.1:" + ZOOKEEPER_PORT,
            "auto.leader.rebalance.enable", "false",
            "password.encoder.secret", "secret"));
        brokers.put(id, new KafkaServer(config, Time.SYSTEM, scala.Option.empty(), false));
        brokers.get(id).startup();
    }

    static String runTool(String command) throws Exception {
        String[] words = shell("printf '%s\\0' " + command)
            .replace("kafka:9092", broker)
            .replace("zk:2181", zookeeper)
            .replaceAll("\\w+\\.(json|properties)", directory + "/$0")
            .split("\0");
        output.reset();
        result = null;
        try {
            Class.forName("kafka.admin." + TOOLS.get(words[0])).getMethod("main", String[].class)
                .invoke(null, (Object) Arrays.copyOfRange(words, 1, words.length));
            exit(0);
        } catch (InvocationTargetException e) {
            System.err.println("Exception in thread \"main\" " + e.getCause());
            exit(1);
        }
        if (!result.endsWith("[failed]\n") && !command.matches(".*-(describe|list)( .*|$)")) {
            Thread.sleep(command.contains("-execute") ? 3000 : 400); // let the change take effect
        }
        return result.replace(broker, "kafka:9092").replace(zookeeper, "zk:2181")
            .replace(directory + "/", "");
    }

    // Saves the output without the option table and stack traces.
    static void exit(int status) {
        if (result != null) return;
        result = output.toString()
            .replaceAll("(?ms)^Option +Description.*", "")
            .replaceAll("(?ms)^(Error: [^\n]*\n).*", "$1")
            .replaceAll("(?ms)^\tat .*", "");
        if (!result.isEmpty() && !result.endsWith("\n")) result += "\n";
        if (status != 0) result += "[failed]\n";
    }

    static String shell(String command) throws Exception {
        Process shell = new ProcessBuilder("sh", "-c", command).directory(directory.toFile()).start();
        return new String(shell.getInputStream().readAllBytes());
    }
}
