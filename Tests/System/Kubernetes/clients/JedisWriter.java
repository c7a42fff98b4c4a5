import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.function.Consumer;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClusterClient;

/** Writes with Jedis. */
public class JedisWriter extends Writer {
    public static void main(String[] arguments) throws IOException {
        new JedisWriter().start(arguments);
    }

    @Override
    Consumer<String> connect(boolean isAdvised, String host, String password) {
        RedisClusterClient client = isAdvised ? advised(host, password) : withDefaults(host, password);
        return key -> client.set(key, "1");
    }

    private static RedisClusterClient withDefaults(String host, String password) {
        return RedisClusterClient.builder()
            .nodes(Set.of(new HostAndPort(host, 6379)))
            .clientConfig(DefaultJedisClientConfig.builder().password(password).build())
            .build();
    }

    private static RedisClusterClient advised(String host, String password) {
        // BEGIN advised jedis
        RedisClusterClient client = RedisClusterClient.builder()
            .nodes(Set.of(new HostAndPort(host, 6379)))
            .topologyRefreshPeriod(Duration.ofSeconds(5))
            .clientConfig(DefaultJedisClientConfig.builder()
                .password(password).connectionTimeoutMillis(500).socketTimeoutMillis(1000).build())
            .build();
        // END advised
        return client;
    }
}
