/// The one set of settings with which a library copes with crashes, hangs and rollouts.
///
/// The code is that of the writers in Tests/System/Kubernetes/clients, which a test compares it with.
package struct ClientAdvice: Sendable, Equatable {
    package let language: String
    package let code: String
}

extension ClientAdvice {
    static let jedis = ClientAdvice(
        language: "Java",
        code: """
            RedisClusterClient client = RedisClusterClient.builder()
                .nodes(Set.of(new HostAndPort(host, 6379)))
                .topologyRefreshPeriod(Duration.ofSeconds(5))
                .clientConfig(DefaultJedisClientConfig.builder()
                    .password(password).connectionTimeoutMillis(500).socketTimeoutMillis(1000).build())
                .build();
            """)

    static let lettuce = ClientAdvice(
        language: "Java",
        code: """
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
            """)

    static let goRedis = ClientAdvice(
        language: "Go",
        code: """
            client := redis.NewClusterClient(&redis.ClusterOptions{
                Addrs:                      []string{host + ":6379"},
                Password:                   password,
                DialTimeout:                500 * time.Millisecond,
                DialerRetries:              1,
                ReadTimeout:                time.Second,
                ClusterStateReloadInterval: time.Second,
            })
            """)

    static let ioredis = ClientAdvice(
        language: "JavaScript",
        code: """
            const client = new Cluster([{ host, port: 6379 }], {
              slotsRefreshInterval: 5000,
              redisOptions: { password, connectTimeout: 1000, socketTimeout: 2000 },
            });
            """)

    static let nodeRedis = ClientAdvice(
        language: "JavaScript",
        code: """
            const client = createCluster({
              rootNodes: [{ socket: { host, port: 6379 } }],
              topologyRefreshOnReconnectionAttemptStrategy: 500,
              defaults: {
                password,
                pingInterval: 1000,
                socket: { connectTimeout: 1000, socketTimeout: 3000, reconnectStrategy: 250 },
              },
            });
            """)

    static let redisPy = ClientAdvice(
        language: "Python",
        code: """
            client = RedisCluster(
                host=host, port=6379, password=password,
                socket_timeout=1, socket_connect_timeout=1, dynamic_startup_nodes=False,
            )
            """)

    static let valkeyPy = ClientAdvice(
        language: "Python",
        code: """
            client = ValkeyCluster(
                host=host, port=6379, password=password,
                socket_timeout=1, socket_connect_timeout=1, dynamic_startup_nodes=False,
            )
            """)
}
