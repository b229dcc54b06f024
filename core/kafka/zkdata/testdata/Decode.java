import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.PrintStream;
import kafka.zk.*;

/**
 * Runs Kafka's own znode decoders to produce the expected results in decoded.tsv, whose columns
 * are the kind of znode, its data and the result. To add a case, append the first two columns and
 * run this program with the Kafka 2.8.2 jars:
 *
 * <pre>java -cp 'libs/*' Decode.java < decoded.tsv > new.tsv && mv new.tsv decoded.tsv</pre>
 */
public class Decode {
    public static void main(String[] args) throws Exception {
        var out = new PrintStream(System.out, true, UTF_8);
        for (String line : new String(System.in.readAllBytes(), UTF_8).split("\n")) {
            String[] columns = line.split("\t", -1);
            Object result;
            try {
                result = decode(columns[0], columns[1].getBytes(UTF_8));
            } catch (Exception e) {
                result = "throws";
            }
            out.println(columns[0] + "\t" + columns[1] + "\t" + result);
        }
    }

    static Object decode(String kind, byte[] data) {
        switch (kind) {
            case "plan":
                var plan = ReassignPartitionsZNode.decode(data);
                if (plan.isLeft()) return "ignored";
                if (plan.toOption().get().values().exists(r -> r == null)) return "null replicas";
                return new String(ReassignPartitionsZNode.encode(plan.toOption().get()), UTF_8);
            case "election":
                return PreferredReplicaElectionZNode.decode(data).mkString("[", " ", "]");
            case "isr":
                return IsrChangeNotificationSequenceZNode.decode(data).mkString("[", " ", "]");
            case "logdir":
                return LogDirEventNotificationSequenceZNode.decode(data).getOrElse(() -> -1);
            case "controller":
                return ControllerZNode.decode(data).getOrElse(() -> -1);
            case "topic":
                return TopicZNode.decode("t", data).assignment().size();
            case "config":
                return ConfigEntityZNode.decode(data).size();
            case "feature":
                return FeatureZNode.decode(data).features().features().size();
            case "broker":
                return BrokerIdZNode.decode(1, data).broker().endPoints().iterator()
                    .map(e -> e.connectionString() + "=" + e.securityProtocol())
                    .mkString("[", " ", "]");
            default:
                throw new AssertionError("unknown kind " + kind);
        }
    }
}
