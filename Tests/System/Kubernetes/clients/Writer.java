import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;

/** The common part of the Java writers. README.md describes the arguments and the output. */
abstract class Writer {
    /** Returns a function that writes one key with a new client. */
    abstract Consumer<String> connect(boolean isAdvised, String host, String password);

    void start(String[] arguments) throws IOException {
        List<String[]> shards =
            Files.readAllLines(Path.of(arguments[1])).stream().map(line -> line.split(" ")).toList();
        String password = System.getenv("REDISCLI_AUTH");
        for (String name : Arrays.copyOfRange(arguments, 2, arguments.length)) {
            String[] fields = name.split(":");
            Consumer<String> client = connect(fields[1].equals("advised"), arguments[0], password);
            long pause = Long.parseLong(fields[2]);
            for (String[] keys : shards) client.accept(keys[0]);
            for (int shard = 0; shard < shards.size(); shard++) {
                String label = name + " " + shard;
                String[] keys = shards.get(shard);
                long delay = (Long.parseLong(fields[3]) + pause * shard / shards.size()) % pause;
                new Thread(() -> writeForever(client, label, keys, delay, pause)).start();
            }
        }
    }

    private static void writeForever(Consumer<String> client, String label, String[] keys, long delay, long pause) {
        report(label, System.currentTimeMillis(), "connected");
        sleep(delay);
        while (true) {
            long start = System.currentTimeMillis();
            String outcome = "ok";
            try {
                client.accept(keys[ThreadLocalRandom.current().nextInt(keys.length)]);
            } catch (RuntimeException error) {
                outcome = error.toString().replace('\n', ' ');
            }
            report(label, start, outcome);
            sleep(pause);
        }
    }

    private static void report(String label, long start, String outcome) {
        System.out.println(label + " " + start + " " + System.currentTimeMillis() + " " + outcome);
    }

    private static void sleep(long milliseconds) {
        try {
            Thread.sleep(milliseconds);
        } catch (InterruptedException error) {
            throw new IllegalStateException(error);
        }
    }
}
