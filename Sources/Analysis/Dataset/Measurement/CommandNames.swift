/// The commands that read keys and those that write them, according to the `COMMAND` flags of 6.2.5, 7.0.15, 8.2.3 and
/// Valkey 9.1.2. Commands that empty, move or swap databases are excluded.
///
/// SPUBLISH counts as a read, because it goes to the shard of its channel.
/// EVAL, FCALL and similar commands are in neither set: INFO counts the commands that scripts call separately.
enum CommandNames {
    static let reads = names(
        """
        bitcount bitfield_ro bitpos dump exists expiretime geodist geohash geopos georadius_ro
        georadiusbymember_ro geosearch get getbit getrange hexists hexpiretime hget hgetall hkeys hlen
        hmget hpexpiretime hpttl hrandfield hscan hstrlen httl hvals keys lcs lindex llen lpos lrange
        memory mget object pexpiretime pfcount pttl randomkey scan scard sdiff sinter sintercard
        sismember smembers smismember sort_ro srandmember sscan stralgo strlen substr sunion touch ttl
        type vcard vdim vemb vgetattr vinfo vismember vlinks vrandmember vsim xinfo xlen xpending xrange
        xread xrevrange zcard zcount zdiff zinter zintercard zlexcount zmscore zrandmember zrange
        zrangebylex zrangebyscore zrank zrevrange zrevrangebylex zrevrangebyscore zrevrank zscan zscore
        zunion spublish
        """)

    static let writes = names(
        """
        append bitfield bitop blmove blmpop blpop brpop brpoplpush bzmpop bzpopmax bzpopmin copy decr
        decrby del delex delifeq expire expireat geoadd georadius georadiusbymember geosearchstore
        getdel getex getset hdel hexpire hexpireat hgetdel hgetex hincrby hincrbyfloat hmset hpersist
        hpexpire hpexpireat hset hsetex hsetnx incr incrby incrbyfloat linsert lmove lmpop lpop lpush
        lpushx lrem lset ltrim mset msetex msetnx persist pexpire pexpireat pfadd pfmerge psetex rename
        renamenx restore rpop rpoplpush rpush rpushx sadd sdiffstore set setbit setex setnx setrange
        sinterstore smove sort spop srem sunionstore unlink vadd vrem vsetattr xack xackdel xadd
        xautoclaim xclaim xdel xdelex xreadgroup xtrim zadd zdiffstore zincrby zinterstore zmpop zpopmax
        zpopmin zrangestore zrem zremrangebylex zremrangebyrank zremrangebyscore zunionstore
        """)

    /// Commands without keys of their own. Any command in none of the three sets is newer, or belongs to a module.
    static let others = names(
        """
        acl asking auth bgrewriteaof bgsave client cluster command commandlog config dbsize debug discard
        echo eval eval_ro evalsha evalsha_ro exec fcall fcall_ro function hello info lastsave latency
        module monitor multi ping psubscribe psync publish pubsub punsubscribe quit readonly readwrite
        replconf reset role save script select slowlog ssubscribe subscribe sunsubscribe sync
        time unsubscribe unwatch wait waitaof watch
        """)

    /// The commands of monitoring, replication, Pub/Sub and connections. They don't go to the shard of a key, so more
    /// shards don't divide them.
    static let keyless = names(
        """
        acl auth client cluster command config dbsize echo hello info latency memory ping psubscribe psync publish
        pubsub punsubscribe quit readonly replconf role slowlog subscribe time unsubscribe
        """)

    /// The keyless commands that clients send on a new connection.
    static let setUp: Set<String> = names("auth client cluster command hello ping quit readonly")

    private static func names(_ text: String) -> Set<String> {
        Set(text.split(whereSeparator: \.isWhitespace).map(String.init))
    }
}
