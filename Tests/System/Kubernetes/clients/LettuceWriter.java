import io.lettuce.core.RedisURI;
import io.lettuce.core.SocketOptions;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.ClusterTopologyRefreshOptions;
import io.lettuce.core.cluster.RedisClusterClient;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Consumer;

/** Writes with Lettuce 6 or 7, whichever is on the class path. */
public class LettuceWriter extends Writer {
    public static void main(String[] arguments) throws IOException {
        new LettuceWriter().start(arguments);
    }

    @Override
    Consumer<String> connect(boolean isAdvised, String host, String password) {
        RedisURI uri = RedisURI.Builder.redis(host, 6379).withPassword(password.toCharArray()).build();
        var commands = (isAdvised ? advised(uri) : RedisClusterClient.create(uri)).connect().sync();
        return key -> commands.set(key, "1");
    }

    private static RedisClusterClient advised(RedisURI uri) {
        // BEGIN advised lettuce
        uri.setTimeout(Duration.ofSeconds(1));
        RedisClusterClient client = RedisClusterClient.create(uri);
        client.setOptions(ClusterClientOptions.builder()
            .socketOptions(SocketOptions.builder().connectTimeout(Duration.ofMillis(500)).build())
            .topologyRefreshOptions(ClusterTopologyRefreshOptions.builder()
                .enablePeriodicRefresh(Duration.ofSeconds(5))
                .enableAllAdaptiveRefreshTriggers()
                .adaptiveRefreshTriggersTimeout(Duration.ofSeconds(1))
                .refreshTriggersReconnectAttempts(1)
                .build())
            .build());
        // END advised
        return client;
    }
}
