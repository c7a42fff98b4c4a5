// Writes with go-redis. README.md describes the arguments and the output.
package main

import (
	"context"
	"fmt"
	"log"
	"math/rand"
	"os"
	"strings"
	"time"

	"github.com/redis/go-redis/v9"
)

func connect(settings, host, password string) *redis.ClusterClient {
	if settings != "advised" {
		return redis.NewClusterClient(&redis.ClusterOptions{Addrs: []string{host + ":6379"}, Password: password})
	}
	// BEGIN advised go-redis
	client := redis.NewClusterClient(&redis.ClusterOptions{
		Addrs:                      []string{host + ":6379"},
		Password:                   password,
		DialTimeout:                500 * time.Millisecond,
		DialerRetries:              1,
		ReadTimeout:                time.Second,
		ClusterStateReloadInterval: time.Second,
	})
	// END advised
	return client
}

func write(client *redis.ClusterClient, key string) error {
	return client.Set(context.Background(), key, "1", 0).Err()
}

func writeForever(client *redis.ClusterClient, label string, keys []string, delay, pause time.Duration) {
	fmt.Println(label, time.Now().UnixMilli(), time.Now().UnixMilli(), "connected")
	time.Sleep(delay)
	for {
		start, outcome := time.Now(), "ok"
		if err := write(client, keys[rand.Intn(len(keys))]); err != nil {
			outcome = strings.ReplaceAll(err.Error(), "\n", " ")
		}
		fmt.Println(label, start.UnixMilli(), time.Now().UnixMilli(), outcome)
		time.Sleep(pause)
	}
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func milliseconds(text string) time.Duration {
	duration, err := time.ParseDuration(text + "ms")
	check(err)
	return duration
}

func main() {
	text, err := os.ReadFile(os.Args[2])
	check(err)
	shards := strings.Split(strings.TrimSpace(string(text)), "\n")
	for _, name := range os.Args[3:] {
		fields := strings.Split(name, ":")
		client := connect(fields[1], os.Args[1], os.Getenv("REDISCLI_AUTH"))
		pause, phase := milliseconds(fields[2]), milliseconds(fields[3])
		for _, keys := range shards {
			check(write(client, strings.Fields(keys)[0]))
		}
		for shard, keys := range shards {
			delay := (phase + pause*time.Duration(shard)/time.Duration(len(shards))) % pause
			go writeForever(client, fmt.Sprint(name, " ", shard), strings.Fields(keys), delay, pause)
		}
	}
	select {}
}
