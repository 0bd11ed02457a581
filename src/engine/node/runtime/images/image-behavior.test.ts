// Starts many images on one node: what partial descriptions guess, and where images fail to start.
import { beforeAll, describe, expect, it } from 'vitest'
import {
  cluster,
  events,
  execIn,
  logOf,
  nodeName,
  pod,
  run,
  state,
} from '../../../../testing/fixtures/node-fixture'
import type { Container } from '../../../api/generated/core-v1'
import { CONFIGMAPS, PODS, SERVICES } from '../../../api/resources'
import { seconds } from '../../../sim/time'

type Row = readonly [title: string, container: Partial<Container>, log: string]

const unknown = 'registry.acme.io/shop/cart:1.0'
const partial = 'hashicorp/vault:1.21'
const script = (text: string) => ({ command: ['bash', '-c', text] })
const readyIf = (handler: object) => ({ readinessProbe: { ...handler, periodSeconds: 5 } })
const execProbe = (...command: string[]) => readyIf({ exec: { command } })
const env = (variables: { readonly [name: string]: string }) => ({
  env: Object.entries(variables).map(([name, value]) => ({ name, value })),
})
const mount = (name: string, mountPath: string, readOnly = false) => ({
  volumeMounts: [{ name, mountPath, readOnly }],
})
const dropAll = { securityContext: { capabilities: { drop: ['ALL'] } } }
const readOnlyRoot = { securityContext: { readOnlyRootFilesystem: true } }
const mysql = { image: 'mysql:8.4', ...env({ MYSQL_ROOT_PASSWORD: 'p' }) }
const postgres = { image: 'postgres:17', ...env({ POSTGRES_PASSWORD: 'p' }) }

const becomeReady: readonly Row[] = [
  [
    'a script that sources a missing file and runs unknown programs',
    { image: unknown, ...script('set -e; . /opt/lib.sh; setup; serve; echo done') },
    'guessing that the command keeps running',
  ],
  [
    'a script that starts its unknown server in the background',
    { image: unknown, ...script('serve & sleep 1d'), ...readyIf({ httpGet: { port: 81 } }) },
    'guessing that serve succeeds',
  ],
  [
    'a script that fails on a missing file',
    { image: partial, ...script('cp /opt/defaults.conf /tmp && sleep 1d') },
    'guessing that the command keeps running',
  ],
  [
    'a probe for a file that the unknown server would write',
    { image: unknown, ...execProbe('cat', '/tmp/ready') },
    "guessing that the container's probes",
  ],
  [
    "a probe that checks an unknown program's output",
    { image: partial, ...execProbe('sh', '-c', '[ "$(vault-status)" = ok ]') },
    "guessing that the container's probes",
  ],
  [
    'a probe of an undescribed path',
    { image: partial, ...readyIf({ httpGet: { port: 8200, path: '/v1/sys/leader' } }) },
    'guessing that this image serves /v1/sys/leader',
  ],
  [
    'an HTTPS probe of an undescribed port',
    { image: partial, ...readyIf({ httpGet: { port: 8443, scheme: 'HTTPS' } }) },
    'guessing that this image listens on port 8443',
  ],
  [
    'runAsNonRoot with an unknown user',
    { image: unknown, securityContext: { runAsNonRoot: true }, ...script('id -u; sleep 1d') },
    '65532',
  ],
  [
    'one port for TCP and UDP',
    { image: unknown, ports: [{ containerPort: 53 }, { containerPort: 53, protocol: 'UDP' }] },
    'generic server',
  ],
  [
    "a gRPC probe of etcd's image",
    {
      image: 'registry.k8s.io/etcd:3.6.4-0',
      command: ['etcd'],
      ...readyIf({ grpc: { port: 2379 } }),
    },
    'ready to serve client requests',
  ],
  [
    'go-httpbin on port 8080',
    { image: 'mccutchen/go-httpbin', ...readyIf({ httpGet: { port: 8080, path: '/get' } }) },
    'listening on http://0.0.0.0:8080',
  ],
  [
    "the bootcamp image's curl and server.js",
    {
      image: 'gcr.io/google-samples/kubernetes-bootcamp:v1',
      ...execProbe('bash', '-c', 'cat server.js && curl -f localhost:8080'),
    },
    'Total Requests: 2',
  ],
  [
    'postgres on Alpine as its own user, on another port',
    {
      image: 'postgres:17-alpine',
      securityContext: { runAsUser: 70 },
      ...env({ POSTGRES_PASSWORD: 'p', PGPORT: '5433' }),
      ...execProbe('pg_isready'),
    },
    'port 5433',
  ],
  [
    'a start script with gosu',
    { image: 'redis:7', ...script('gosu redis id; sleep 1d') },
    'uid=999(redis)',
  ],
  ['vish/stress without arguments', { image: 'vish/stress' }, 'Allocated "0" memory'],
  [
    'nginx with only the capabilities that it needs',
    {
      image: 'nginx:1.27',
      securityContext: { capabilities: { drop: ['ALL'], add: ['CHOWN', 'SETGID', 'SETUID'] } },
    },
    'start worker processes',
  ],
  [
    'MariaDB 10, which still has mysqladmin',
    { ...mysql, image: 'mariadb:10.11', ...execProbe('mysqladmin', 'ping', '-pp') },
    'ready for connections',
  ],
  [
    "a probe that runs a placeholder server's program as a client",
    { image: partial, args: ['server', '-dev'], ...execProbe('vault', 'status') },
    'Vault server started',
  ],
  [
    "a probe that searches a placeholder server's response",
    {
      image: 'zookeeper:3.8',
      ...execProbe('sh', '-c', 'echo srvr | nc -w 1 localhost 2181 | grep Mode'),
    },
    "guessing that the container's probes",
  ],
  [
    'a Java server with a limit below its usual memory use',
    { image: 'cassandra:4.1', resources: { limits: { memory: '600Mi' } } },
    'Startup complete',
  ],
  [
    "a probe of Kibana's status",
    { image: 'kibana:8.11.1', ...readyIf({ httpGet: { port: 5601, path: '/api/status' } }) },
    'guessing that this image serves /api/status',
  ],
  [
    'mongod behind numactl',
    { image: 'mongo:4.4', command: ['numactl', '--interleave=all', 'mongod', '--bind_ip_all'] },
    'Waiting for connections',
  ],
  [
    "an old postgres without a password, probed with Alpine's bash",
    { image: 'postgres:10.4-alpine', ...execProbe('bash', '-c', '/usr/local/bin/pg_isready') },
    'WARNING: No password has been set',
  ],
  [
    'Redis Sentinel on its own port',
    { image: 'redis:7', args: ['--sentinel'], ...execProbe('redis-cli', '-p', '26379', 'ping') },
    "doesn't simulate the setting sentinel",
  ],
]

const stayUnready: readonly Row[] = [
  [
    'a wrong path of nginx',
    { image: 'nginx:1.27', ...readyIf({ httpGet: { port: 80, path: '/x' } }) },
    ' 404 ',
  ],
  [
    'a wrong port of nginx',
    { image: 'nginx:1.27', ...readyIf({ tcpSocket: { port: 81 } }) },
    'start worker',
  ],
  [
    'a program that redis lacks',
    { image: 'redis:7', ...execProbe('sh', '-c', 'curl x') },
    'Ready to accept',
  ],
  [
    'the legacy shell in MongoDB 8',
    { image: 'mongo:8', ...execProbe('sh', '-c', 'mongo') },
    'Waiting for',
  ],
  [
    'a probe that always fails',
    { image: unknown, ...execProbe('sh', '-c', 'exit 1') },
    'generic server',
  ],
]

const failToStart: readonly Row[] = [
  [
    'a missing program in busybox',
    { image: 'busybox:1.36', command: ['sh', '-c', 'serve'] },
    'not found',
  ],
  [
    'a script that ends with exit 1',
    { image: unknown, ...script('serve; exit 1') },
    'serve succeeds',
  ],
  [
    'a script that a ConfigMap lacks',
    { image: unknown, ...script('/scripts/run.sh'), ...mount('config', '/scripts') },
    'No such file or directory',
  ],
  ['a partly described server without its password', { image: 'couchdb:3' }, 'Admin Party'],
  [
    'the same server after a gap in its start script',
    { image: 'couchdb:3', ...script('set -e; . /opt/lib.sh; couchdb; echo stopped') },
    'Admin Party',
  ],
  [
    'MYSQL_USER=root',
    { ...mysql, ...env({ MYSQL_ROOT_PASSWORD: 'p', MYSQL_USER: 'root' }) },
    'cannot be used for the root user',
  ],
  [
    'an option that MySQL has removed',
    { ...mysql, args: ['--default-authentication-plugin=mysql_native_password'] },
    "unknown variable 'default-authentication-plugin=mysql_native_password'",
  ],
  [
    'MySQL on a read-only root',
    { ...mysql, ...readOnlyRoot },
    'OS errno 30 - Read-only file system',
  ],
  [
    'MySQL on a read-only volume',
    { ...mysql, ...mount('data', '/var/lib/mysql', true) },
    "chown: changing ownership of '/var/lib/mysql': Read-only file system",
  ],
  ['the first postgres that needs a password', { image: 'postgres:10.12' }, 'is not specified'],
  [
    'a Java server with less than half of its usual memory',
    { image: 'cassandra:4.1', resources: { limits: { memory: '256Mi' } } },
    '',
  ],
  ['postgres without capabilities', { ...postgres, ...dropAll }, 'failed switching to "postgres"'],
  [
    'postgres with a password and its file',
    { ...postgres, ...env({ POSTGRES_PASSWORD: 'p', POSTGRES_PASSWORD_FILE: '/p' }) },
    'are set (but are exclusive)',
  ],
  [
    'MongoDB with a user but no password',
    { image: 'mongo:8', ...env({ MONGO_INITDB_ROOT_USERNAME: 'root' }) },
    'both must be specified',
  ],
  [
    'MongoDB without capabilities',
    { image: 'mongo:8', ...dropAll, ...mount('data', '/data/db') },
    "chown: changing ownership of '/data/db': Operation not permitted",
  ],
  [
    'redis on a read-only volume',
    { image: 'redis:7', ...mount('data', '/data', true) },
    "chown: changing ownership of '.': Read-only file system",
  ],
  [
    'nginx without capabilities',
    { image: 'nginx:1.27', ...dropAll },
    'chown("/var/cache/nginx/client_temp", 101) failed (1: Operation not permitted)',
  ],
  [
    'redis with an empty password',
    { image: 'redis:7', ...script('redis-server --requirepass $PASS') },
    'wrong number of arguments',
  ],
  [
    'memcached as root',
    { image: 'memcached', securityContext: { runAsUser: 0 } },
    'without the -u switch',
  ],
  ['httpd without capabilities', { image: 'httpd:2.4', ...dropAll }, 'AH02156: setgid'],
  [
    'chown without CAP_CHOWN',
    { image: 'busybox:1.36', command: ['chown', '1000', '/tmp'], ...dropAll },
    'Operation not permitted',
  ],
]

const invalidName: Row = ['an invalid name', { image: 'Nginx' }, '']
const copyTask: Row = ['a task', { image: unknown, command: ['cp', '/usr/bin/cart', '/tmp'] }, '']
const rows = [...becomeReady, ...stayUnready, ...failToStart, invalidName, copyTask]
const nameOf = (title: string) => `pod-${rows.findIndex((row) => row[0] === title)}`

let node: ReturnType<typeof cluster>
const stateOf = (title: string) => state(node.api, nameOf(title))
const logFor = (title: string) =>
  logOf(node.runtime(), pod(node.api, nameOf(title))?.metadata.uid ?? '')

beforeAll(() => {
  node = cluster()
  const { api } = node
  api.runTask(api.client.create(CONFIGMAPS, { metadata: { name: 'config', namespace: 'default' } }))
  const volumes = [
    { name: 'data', emptyDir: {} },
    { name: 'config', configMap: { name: 'config' } },
  ]
  for (const row of rows) {
    const restartPolicy =
      becomeReady.includes(row) || stayUnready.includes(row) ? 'Always' : 'Never'
    run(api, nameOf(row[0]), { restartPolicy, volumes, containers: [{ name: 'c', ...row[1] }] })
  }
  api.advance(seconds(60))
})

it.each(becomeReady)('becomes ready: %s', (title, _, log) => {
  expect(logFor(title)).toContain(log)
  expect(stateOf(title)).toMatchObject({ ready: true, restartCount: 0 })
})

it.each(stayUnready)('stays unready: %s', (title, _, log) => {
  expect(logFor(title)).toContain(log)
  expect(stateOf(title)).toMatchObject({ ready: false, started: true })
})

it.each(failToStart)('fails: %s', (title, _, log) => {
  expect(logFor(title)).toContain(log)
  expect(stateOf(title)?.state?.terminated?.exitCode).toBeGreaterThan(0)
})

it('completes a task that copies a file of an unknown image', () => {
  expect(logFor(copyTask[0])).toContain('guessing that the command succeeds')
  expect(stateOf(copyTask[0])?.state?.terminated?.exitCode).toBe(0)
})

it('ends the work of a Job or an init container, but not the server of a bare pod', () => {
  const { api } = cluster()
  const server = { name: 'c', image: unknown, ports: [{ containerPort: 8000 }] }
  const wait = script('until topics --list | grep -q orders; do sleep 1; done')
  const initContainers = [
    { ...server, name: 'migrate' },
    { name: 'wait', image: unknown, ...wait },
    { name: 'dump', image: 'postgres:17', ...script('pg_dump -f /tmp/dump && du /tmp/dump') },
    { name: 'unseal', image: partial, command: ['vault', 'operator', 'unseal'] },
  ]
  run(api, 'bare', { restartPolicy: 'Never', initContainers, containers: [server] })
  const ownerReferences = [{ apiVersion: 'batch/v1', kind: 'Job', name: 'job', uid: '1' }]
  const metadata = { name: 'job', namespace: 'default', ownerReferences }
  const spec = { nodeName, restartPolicy: 'Never', containers: [server] }
  api.runTask(api.client.create(PODS, { metadata, spec }))
  api.advance(seconds(90))
  expect(state(api, 'bare')).toMatchObject({ ready: true })
  expect(pod(api, 'job')?.status?.phase).toBe('Succeeded')
})

it("opens the port of a guessed server's Service, unless the pod declares another", () => {
  const node = cluster()
  const { api } = node
  const labels = { app: 'cart' }
  const spec = { selector: labels, ports: [{ port: 80, targetPort: 8761 }] }
  api.runTask(api.client.create(SERVICES, { metadata: { name: 'a', namespace: 'default' }, spec }))
  const pods = { silent: {}, declaring: { ports: [{ containerPort: 8080 }] } }
  for (const [name, fields] of Object.entries(pods)) {
    const spec = { nodeName, containers: [{ name: 'c', image: unknown, ...fields }] }
    api.runTask(api.client.create(PODS, { metadata: { name, namespace: 'default', labels }, spec }))
  }
  api.advance(seconds(30))
  const codeIn = (name: string) => execIn(node, name, ['nc', '-z', 'localhost', '8761']).code
  expect(Object.keys(pods).map(codeIn)).toEqual([0, 1])
})

it('reports an invalid image name with its reason', () => {
  expect(stateOf(invalidName[0])?.state?.waiting).toEqual({
    reason: 'InvalidImageName',
    message:
      'Failed to apply default image tag "Nginx": couldn\'t parse image name "Nginx": invalid reference format: repository name (library/Nginx) must be lowercase',
  })
})

describe('the guess is marked', () => {
  const name = nameOf('a probe of an undescribed path')

  it('by an event, which a complete image lacks', () => {
    const marks = (pod: string) => events(node.api, pod).filter((text) => /^Simulated/.test(text))
    expect(marks(name)).toEqual([expect.stringContaining('only partly simulated')])
    expect(marks(nameOf('a wrong port of nginx'))).toEqual([])
  })

  it.each([
    ['vault-cli status', 126, "this use of vault-cli isn't simulated, so it didn't run"],
    [
      'curl -s localhost:8200/v1/sys/health',
      0,
      'guessing that this image has curl.\n{"initialized"',
    ],
    ['cat /vault/config', 1, 'the real one may have more files'],
  ])('in the output of the exec %s', (line, code, text) => {
    expect(execIn(node, name, line.split(' '))).toEqual({
      code,
      shown: expect.stringContaining(text),
    })
  })
})

it("fails on bash's words only where sh is known to be dash", () => {
  const { api } = cluster()
  const rows = [
    ...['source /etc/os-release', '[[ a ]]', 'declare a', 'let a=1', '((a++))', 'time true'].map(
      (text) => ['haproxy:3.0', text, 127] as const,
    ),
    ['haproxy:3.0', 'a=(1 2)', 2],
    ['haproxy:3.0', 'unknown-tool', 0],
    ['fedora', '[[ a == b ]]', 1],
    ['rabbitmq:alpine', 'source /etc/os-release', 0],
    [unknown, 'source /etc/os-release', 0],
  ] as const
  for (const [i, [image, text]] of rows.entries()) {
    run(api, `sh-${i}`, {
      restartPolicy: 'Never',
      containers: [{ name: 'c', image, command: ['sh', '-c', text] }],
    })
  }
  api.advance(seconds(30))
  const codeOf = (i: number) => state(api, `sh-${i}`)?.state?.terminated?.exitCode
  expect(rows.map(([image, text], i) => [image, text, codeOf(i)])).toEqual(rows)
})

describe('the gap record', () => {
  const gapsOf = (image: string, container: object) => {
    const { api } = cluster()
    run(api, 'p', { restartPolicy: 'Never', containers: [{ name: 'c', image, ...container }] })
    api.advance(seconds(30))
    return api.sim.causes.gaps.since().map((gap) => `${gap.handling} ${gap.kind} ${gap.name}`)
  }
  const install = 'apt-get update; apt-get install -y marigold'

  it.each([
    [unknown, {}, [`guessed image ${unknown}`]],
    [unknown, script('echo a'), [`guessed image ${unknown}`]],
    [unknown, script('migrate; exit 3'), [`guessed image ${unknown}`, 'refused program migrate']],
    [partial, { command: ['id'] }, []],
    [partial, script('curl -V; exit 3'), ['guessed program curl']],
    [partial, script('cat /opt/a; exit 3'), ['refused operand /opt/a']],
    ['ubuntu', script('cat /etc/marigold.conf'), []],
    [
      'ubuntu',
      script(`${install}; cat /etc/marigold.conf`),
      ['guessed package marigold', 'refused operand /etc/marigold.conf'],
    ],
    ['nginx', {}, []],
  ])('of %s with %j has %j', (image, container, gaps) => {
    expect(gapsOf(image, container)).toEqual(gaps)
  })
})
