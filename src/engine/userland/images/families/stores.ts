import { wait } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { newDirectory, newProgram } from '../../files/node'
import type { Program } from '../../shell/process'
import { emptyDirectories, programsIn } from '../bases/base'
import { debian, ubuntu } from '../bases/debian'
import { distroless } from '../bases/distroless'
import { baseOf, derivedFrom, type ImageContents, type ImageTag, image, images } from '../define'
import { elasticsearchHandler } from '../programs/elasticsearch'
import { etcd, etcdctl, etcdutl } from '../programs/etcd'
import { gosu } from '../programs/gosu'
import { memcached } from '../programs/memcached'
import { entrypointOf } from '../servers/entrypoint'
import { serveMux } from '../servers/go'
import { goNotFound, jsonResponse, pathOf, textResponse } from '../servers/http'
import { lazyServer } from '../servers-module'
import { runUnknownProgram } from '../stand-ins/guess'
import { type PlainServerOptions, plainServer } from '../stand-ins/plain'
import { noInterfaceNote, standInResponse } from '../stand-ins/stand-in-page'
import { versionOnlyTool } from '../stand-ins/version-only-tool'

interface StoreOptions extends PlainServerOptions {
  readonly tools?: { readonly [name: string]: Program }
  readonly contents?: Partial<ImageContents>
}

/**
 * Defines an image that starts one server through an entrypoint script and may include command-line
 * tools.
 */
function store(options: StoreOptions): ImageContents {
  const { name, tools = {}, contents = {}, ports } = options
  const { files, programs, ...rest } = contents
  return {
    on: debian(),
    files: {
      'usr/local/bin/docker-entrypoint.sh': newProgram('entrypoint'),
      ...programsIn('usr/local/bin', [name, ...Object.keys(tools)].join(' ')),
      ...files,
    },
    entrypoint: ['docker-entrypoint.sh'],
    cmd: [name],
    ports,
    programs: {
      entrypoint: entrypointOf(name),
      [name]: plainServer(options),
      ...tools,
      ...programs,
    },
    ...rest,
  }
}

/**
 * Creates a health check tool that succeeds if its server's port is open in the pod, and fails with
 * `code` otherwise.
 */
function healthCheckTool(
  port: number,
  successMessage: string,
  failureMessage: string,
  code = 1,
): Program {
  return function* (process) {
    const { args, computer } = process
    // The tools' own protocols, with which they reach other nodes, aren't simulated.
    if (args.some((arg) => /^(-n|-h|--node|--host)\b/.test(arg)))
      return yield* runUnknownProgram(process)
    const isOpen = () => computer.network.sockets.some((socket) => socket.port === port)
    const waits = args.some((arg) => /^(wait|await_\w+)$/.test(arg))
    while (waits && !isOpen()) yield* wait(computer.sleep(seconds(1)))
    const isUp = isOpen()
    if (isUp) yield* process.print(successMessage)
    else yield* process.errors.write(failureMessage)
    return isUp ? 0 : code
  }
}

function mongo({ version }: ImageTag): ImageContents {
  // mongosh came with version 5, and the legacy shell left with version 6.
  const major = Number.parseInt(version, 10)
  const shells = `${major >= 5 ? 'mongosh' : ''} ${major < 6 ? 'mongo' : ''}`
  const tools = 'mongos mongodump mongorestore mongoimport mongoexport mongostat mongotop'
  return {
    on: ubuntu(),
    files: {
      'usr/local/bin/docker-entrypoint.sh': newProgram('entrypoint'),
      ...programsIn('usr/bin', `mongod ${shells} ${tools} jq numactl openssl`),
      ...programsIn('usr/local/bin', 'gosu'),
      'data/db': newDirectory({ uid: 999, gid: 999, mode: 0o1777 }),
      'docker-entrypoint-initdb.d': newDirectory(),
    },
    users: ['mongodb:x:999:999::/data/db:/bin/false'],
    entrypoint: ['docker-entrypoint.sh'],
    cmd: ['mongod'],
    ports: [27_017],
    volumes: ['/data/db', '/data/configdb'],
    isComplete: true,
    programs: {
      entrypoint: lazyServer((servers) => servers.mongoEntrypoint),
      mongod: lazyServer((servers) => (process) => servers.mongod(process, major)),
      mongosh: lazyServer((servers) => (process) => servers.mongosh(process, major)),
      mongo: lazyServer((servers) => servers.mongosh),
      gosu,
      numactl: lazyServer((servers) => servers.numactl),
    },
  }
}

const kafka = store({
  name: 'kafka-server-start.sh',
  ports: [9092],
  startMillis: 3_000,
  memoryMiB: 350,
  started: 'INFO [KafkaRaftServer nodeId=1] Kafka Server started (kafka.server.KafkaRaftServer)\n',
  contents: { files: emptyDirectories('opt/kafka/bin opt/kafka/config') },
})

/** Images of message queues, caches and data stores, other than those in `databaseImages`. */
export const storeImages = [
  image('memcached', 31, (tag) => ({
    on: baseOf(tag),
    files: {
      'usr/local/bin/docker-entrypoint.sh': newProgram('entrypoint'),
      ...programsIn('usr/local/bin', 'memcached'),
    },
    entrypoint: ['docker-entrypoint.sh'],
    cmd: ['memcached'],
    user: 'memcache',
    users: ['memcache:x:11211:11211::/home/memcache:/bin/sh'],
    ports: [11_211],
    isComplete: true,
    programs: { entrypoint: entrypointOf('memcached'), memcached },
  })),
  image('mongo', 272, mongo),
  image('mongodb/mongodb-community-server', 272, derivedFrom(mongo), { version: '8.0.0' }),
  image(
    'rabbitmq',
    111,
    store({
      name: 'rabbitmq-server',
      ports: [5672, 15_692],
      startMillis: 6_000,
      memoryMiB: 100,
      started: ' completed with 4 plugins.\nServer startup complete; 4 plugins started.\n',
      tools: {
        'rabbitmq-diagnostics': healthCheckTool(
          5672,
          'Will ping rabbit@localhost. This only checks if the OS process is running and registered with epmd. Timeout: 60000 ms.\nPing succeeded\n',
          'Error:\nFailed to connect and authenticate to rabbit@localhost in 60000 ms\n',
          69,
        ),
        rabbitmqctl: healthCheckTool(
          5672,
          'Status of node rabbit@localhost ...\n',
          'Error: unable to perform an operation on node rabbit@localhost.\n',
          69,
        ),
      },
      contents: { on: ubuntu() },
    }),
  ),
  ...images(
    'apache/kafka confluentinc/cp-kafka docker.io/wurstmeister/kafka strimzi/kafka',
    380,
    kafka,
  ),
  ...images(
    'zookeeper confluentinc/cp-zookeeper',
    130,
    store({
      name: 'zkServer.sh',
      ports: [2181],
      startMillis: 900,
      memoryMiB: 90,
      started: 'INFO  [main:o.a.z.s.NIOServerCnxnFactory] - binding to port 0.0.0.0/0.0.0.0:2181\n',
      service: () => ({
        onMessage: ({ text }) =>
          text.trim() === 'ruok' ? 'imok' : text.trim() === 'stat' ? 'Mode: standalone\n' : '',
      }),
    }),
  ),
  image(
    'nats',
    7.5,
    store({
      name: 'nats-server',
      ports: [4222, 8222],
      startMillis: 20,
      memoryMiB: 12,
      started: '[1] [INF] Server is ready\n',
      service: () => ({
        http: serveMux({
          '/healthz': () => jsonResponse({ status: 'ok' }),
          '/varz': () => jsonResponse({ server_id: 'nats', port: 4222 }),
        }),
        onMessage: ({ text }) => (/^PING/i.test(text) ? 'PONG\r\n' : ''),
      }),
    }),
  ),
  ...images('quay.io/coreos/etcd gcr.io/etcd-development/etcd', 22.9, {
    on: distroless,
    files: programsIn('usr/local/bin', 'etcd etcdctl etcdutl'),
    cmd: ['/usr/local/bin/etcd'],
    ports: [2379, 2380],
    isComplete: true,
    programs: { etcd, etcdctl, etcdutl },
  }),
  ...images(
    'elasticsearch docker.elastic.co/elasticsearch/elasticsearch opensearchproject/opensearch',
    640,
    ({ version }) =>
      store({
        name: 'elasticsearch',
        contents: { user: '1000' },
        ports: [9200, 9300],
        startMillis: 9_000,
        memoryMiB: 900,
        started: '{"log.level":"INFO","message":"started","service.name":"ES_ECS"}\n',
        service: ({ computer, variables }) => ({
          http: elasticsearchHandler(
            version,
            computer.hostname,
            variables.get('cluster.name') ?? 'docker-cluster',
          ),
        }),
      }),
    { version: '9.2.1' },
  ),
  ...images(
    'kibana docker.elastic.co/kibana/kibana',
    400,
    store({
      name: 'kibana',
      contents: { user: '1000' },
      ports: [5601],
      startMillis: 8_000,
      memoryMiB: 400,
      service: () => ({
        http: (request) =>
          pathOf(request) === '/' ? textResponse('', 302, { Location: '/app/home' }) : goNotFound,
      }),
    }),
  ),
  ...images(
    'logstash docker.elastic.co/logstash/logstash',
    450,
    store({
      name: 'logstash',
      contents: { user: '1000' },
      ports: [9600],
      startMillis: 8_000,
      memoryMiB: 500,
    }),
  ),
  ...images(
    'minio/minio quay.io/minio/minio',
    57,
    store({
      name: 'minio',
      ports: [9000, 9001],
      startMillis: 200,
      memoryMiB: 90,
      started:
        'MinIO Object Storage Server\nAPI: http://0.0.0.0:9000\nWebUI: http://0.0.0.0:9001\n',
      service: ({ computer }) => ({
        http: serveMux({
          '/': ({ request }) => {
            const type = { 'Content-Type': 'application/xml' }
            const plain = textResponse('<Error><Code>AccessDenied</Code></Error>', 403, type)
            return standInResponse(computer, request, { plain, note: noInterfaceNote })
          },
          '/minio/health/': () => textResponse(''),
        }),
      }),
      contents: { cmd: ['minio'], files: emptyDirectories('data') },
    }),
  ),
  image(
    'cassandra',
    190,
    store({
      name: 'cassandra',
      ports: [9042, 7000],
      startMillis: 15_000,
      memoryMiB: 900,
      started: 'INFO  [main] CassandraDaemon.java:780 - Startup complete\n',
      tools: {
        nodetool: healthCheckTool(
          9042,
          'UN  127.0.0.1  100 KiB  16  100.0%\n',
          "nodetool: Failed to connect to '127.0.0.1:7199'\n",
        ),
        cqlsh: versionOnlyTool('cqlsh 6.2.0\n'),
      },
    }),
  ),
  ...images(
    'gcr.io/google-samples/cassandra',
    250,
    store({ name: 'cassandra', ports: [9042, 7000], startMillis: 15_000, memoryMiB: 500 }),
  ),
  image(
    'influxdb',
    150,
    store({
      name: 'influxd',
      startCpuMillis: 500,
      ports: [8086],
      memoryMiB: 60,
      service: () => ({
        http: serveMux({
          '/health': () => jsonResponse({ name: 'influxdb', status: 'pass' }),
          '/ping': () => textResponse('', 204),
        }),
      }),
    }),
  ),
  image(
    'couchdb',
    90,
    store({
      name: 'couchdb',
      startCpuMillis: 2_000,
      ports: [5984],
      memoryMiB: 60,
      service: () => ({ http: () => jsonResponse({ couchdb: 'Welcome', version: '3.5.1' }) }),
      requiredVariables: [
        [
          'COUCHDB_USER',
          '*************************************************************\nERROR: CouchDB 3.0+ will no longer run in "Admin Party"\n       mode. You *MUST* specify an admin user and password.\n*************************************************************\n',
        ],
      ],
    }),
  ),
  image(
    'neo4j',
    260,
    store({
      name: 'neo4j',
      ports: [7474, 7687],
      startMillis: 5_000,
      memoryMiB: 500,
      started: 'INFO  Started.\n',
    }),
  ),
  image(
    'cockroachdb/cockroach',
    150,
    store({ name: 'cockroach', ports: [26_257, 8080], startMillis: 1_500, memoryMiB: 200 }),
  ),
  ...images(
    'hashicorp/vault vault',
    165,
    store({
      name: 'vault',
      ports: [8200],
      memoryMiB: 60,
      started: '==> Vault server started! Log data will stream in below:\n',
      service: () => ({
        http: serveMux({
          '/v1/sys/health': () =>
            jsonResponse({ initialized: true, sealed: false, standby: false, version: '1.21.1' }),
        }),
      }),
    }),
  ),
  ...images(
    'hashicorp/consul consul',
    60,
    store({
      name: 'consul',
      ports: [8500, 8600],
      memoryMiB: 40,
      started: '==> Consul agent running!\n',
      service: () => ({
        http: serveMux({ '/v1/status/leader': () => jsonResponse('127.0.0.1:8300') }),
      }),
    }),
  ),
  // The driver itself runs as a simulation process, in `src/engine/add-ons/csi`.
  image('kubarium/csi-disk-driver', 28.4, {
    on: distroless,
    files: { 'csi-disk-driver': newProgram('csi-disk-driver') },
    entrypoint: ['/csi-disk-driver'],
    isComplete: true,
  }),
  // The operator itself runs as a simulation process, in `src/engine/add-ons/operator`.
  image('kubarium/redis-operator', 14.2, {
    on: distroless,
    files: { 'redis-operator': newProgram('redis-operator') },
    entrypoint: ['/redis-operator'],
    isComplete: true,
    user: '65532:65532',
  }),
]
