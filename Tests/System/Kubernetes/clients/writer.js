// Writes with ioredis or node-redis. README.md describes the arguments and the output.
const { readFileSync } = require('node:fs');
const { setTimeout: sleep } = require('node:timers/promises');

const [host, keysFile, ...names] = process.argv.slice(2);
const password = process.env.REDISCLI_AUTH;

function createIoredis(settings) {
  const { Cluster } = require('ioredis');
  if (settings !== 'advised') return new Cluster([{ host, port: 6379 }], { redisOptions: { password } });
  // BEGIN advised ioredis
  const client = new Cluster([{ host, port: 6379 }], {
    slotsRefreshInterval: 5000,
    redisOptions: { password, connectTimeout: 1000, socketTimeout: 2000 },
  });
  // END advised
  return client;
}

function createNodeRedis(settings) {
  const { createCluster } = require('@redis/client');
  if (settings !== 'advised') {
    return createCluster({ rootNodes: [{ socket: { host, port: 6379 } }], defaults: { password } });
  }
  // BEGIN advised node-redis
  const client = createCluster({
    rootNodes: [{ socket: { host, port: 6379 } }],
    topologyRefreshOnReconnectionAttemptStrategy: 500,
    defaults: {
      password,
      pingInterval: 1000,
      socket: { connectTimeout: 1000, socketTimeout: 3000, reconnectStrategy: 250 },
    },
  });
  // END advised
  return client;
}

async function connect(library, settings) {
  const client = library === 'ioredis' ? createIoredis(settings) : createNodeRedis(settings);
  client.on('error', (error) => console.error(Date.now(), library, settings, String(error)));
  if (library === 'node-redis') await client.connect();
  return client;
}

async function writeForever(client, label, keys, delay, pause) {
  console.log(`${label} ${Date.now()} ${Date.now()} connected`);
  await sleep(delay);
  while (true) {
    const start = Date.now();
    let outcome = 'ok';
    try {
      await client.set(keys[Math.floor(Math.random() * keys.length)], '1');
    } catch (error) {
      outcome = `${error.constructor.name}: ${error.message}`.replaceAll('\n', ' ');
    }
    console.log(`${label} ${start} ${Date.now()} ${outcome}`);
    await sleep(pause);
  }
}

async function main() {
  const shards = readFileSync(keysFile, 'utf8').trim().split('\n').map((line) => line.split(' '));
  for (const name of names) {
    const [library, settings, pause, phase] = name.split(':');
    const client = await connect(library, settings);
    for (const keys of shards) await client.set(keys[0], '1');
    for (const [shard, keys] of shards.entries()) {
      const delay = (Number(phase) + (pause * shard) / shards.length) % pause;
      writeForever(client, `${name} ${shard}`, keys, delay, Number(pause));
    }
  }
}

// One client's unhandled rejection must not end the others.
process.on('unhandledRejection', (error) => console.error(Date.now(), 'unhandled rejection', error));
main();
