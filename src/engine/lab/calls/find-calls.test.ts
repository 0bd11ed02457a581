import { describe, expect, it } from 'vitest'
import type { Container, Service } from '../../api/generated/core-v1'
import { encodeBase64 } from '../../std/base64'
import { callsAnnotation, formatCalls, parseCalls } from './annotation'
import type { ServiceCall } from './call'
import demos from './demos.json'
import { findCalls } from './find-calls'
import { maskPasswords } from './mask'
import { isStandIn } from './stand-in-images'

function service(key: string, port: number, spec: object = {}): Service {
  const [name = '', namespace = 'default'] = key.split('.')
  const all = { selector: { app: name }, ports: [{ port }], ...spec }
  return { metadata: { name, namespace }, spec: all, status: {} } as Service
}

const services = [
  service('api', 8080),
  service('db', 5432),
  service('redis', 6379, { clusterIP: '10.96.4.4' }),
  service('kubernetes', 443, { selector: undefined, clusterIP: '10.96.0.1' }),
  service('kube-dns.kube-system', 53, { clusterIP: '10.96.0.10' }),
  service('site', 80),
  service('orders-service', 80),
  service('users', 80),
  service('stock', 80),
  service('jaeger', 4317),
  service('worker-1', 80),
  service('mongo', 27017, { clusterIP: 'None' }),
  service('invoices.billing', 9000),
  service('cloud-db', 5432, { selector: undefined, externalName: 'db.example.com' }),
]

interface Options {
  readonly container?: Partial<Container>
  readonly app?: string
  /** The data of both the ConfigMap and the Secret. */
  readonly data?: { readonly [key: string]: string }
  readonly annotation?: string
}

function find({ container, app = 'api', data = {}, annotation }: Options): readonly ServiceCall[] {
  const whole = { name: app, image: 'acme/app:1', ...container }
  const annotations = annotation === undefined ? undefined : { [callsAnnotation]: annotation }
  const volumes = [{ name: 'files', configMap: { name: 'settings' } }]
  const metadata = { name: 'settings' }
  const encoded = Object.entries(data).map(([key, value]) => [key, encodeBase64(value)])
  return findCalls(
    {
      namespace: 'default',
      metadata: { labels: { app }, annotations },
      spec: { containers: [whole], volumes },
      container: whole,
      configMap: () => ({ metadata, data }),
      secret: () => ({ metadata, data: Object.fromEntries(encoded) }),
    },
    services,
  )
}

function textOf(options: Options): string {
  const describeCall = (call: ServiceCall) => {
    const { target } = call
    const near = target.type === 'missing' && target.nearMatch ? `, ${target.nearMatch}?` : ''
    return formatCalls([call]) + (target.type === 'service' ? '' : ` (${target.type}${near})`)
  }
  return find(options).map(describeCall).join('; ')
}

/** Parses variables that are separated by ` & `. */
const envOf = (text: string) =>
  text.split(' & ').map((pair) => ({ name: pair.split('=')[0]!, value: pair.replace(/^.*?=/, '') }))

describe('variables', () => {
  it.each([
    ['DATABASE_URL=postgresql+asyncpg://me:p@ss/w#rd@db/shop', 'db:5432'],
    [
      'X=jdbc:postgresql://DB.default.svc.cluster.local.:5432/a',
      'db.default.svc.cluster.local.:5432',
    ],
    ['DSN=me:secret@tcp(db:5432)/shop', 'db:5432'],
    ['ConnectionStrings__Shop=Host=db;Port=5432;Password=x', 'db:5432'],
    ['SQL=Server=tcp:db,5432;User Id=sa', 'db:5432'],
    ['HOST_PRIMARY=db', 'db:5432'],
    ['ENDPOINT_USER=http://users', 'users:80'],
    ['RETURN_SERVICE_URL=http://stock', 'stock:80'],
    ['PGHOST=db', 'db:5432'],
    ['redisHost="redis" ', 'redis:6379'],
    ['REDIS=redis', 'redis:6379'],
    ['HOST_PART=db & URL=postgres://me@$(HOST_PART)/shop', 'db:5432'],
    ['CACHE_ADDR=$(REDIS_SERVICE_HOST):6379', 'redis:6379'],
    ['BILLING=invoices.billing:9000', 'invoices.billing:9000'],
    ['URL=postgres://db.svc.cluster.local:5432', 'db.svc.cluster.local:5432 (missing, db?)'],
    ['URI=mongodb://mongo-0.mongo:27017/a', 'mongo-0.mongo:27017'],
    ['URI=mongodb://mongo-0.mongo:27017,mongo-1.mongo:27017/a', 'mongo:27017'],
    ['SERVERS=users:80,stock:80', 'users:80 optional; stock:80 optional'],
    ['TRACES=jaeger:4317', 'jaeger:4317 optional'],
    ['DB_HOST=db & DB_PORT=5433', 'db:5433 (wrong port)'],
    ['DB_HOST=redis & PORT=3000', 'redis:6379'],
    ['DB_HOST=postgres', 'postgres (missing)'],
    ['REDIS_IP=redis-db', 'redis-db (missing)'],
    ['REDIS_IP=10.96.4.4', '10.96.4.4:6379'],
    ['REDIS_IP=10.96.7.7', '10.96.7.7 (missing)'],
    ['REDIS_HOST=10.100.7.7', '10.100.7.7 (not simulated)'],
    ['DNS_SERVER=10.96.0.10', '10.96.0.10 (not simulated)'],
    ['DB_DSN=me:secret@tcp(mysql:3306)/shop', 'mysql:3306 (missing)'],
    ['ORDERS_URL=http://orders', 'orders:80 (missing, orders-service?)'],
    ['USERS_URL=http://usres', 'usres:80 (missing, users?)'],
    ['INVOICES_HOST=invoices', 'invoices (missing, invoices.billing?)'],
    ['PEER_URL=http://worker-2', 'worker-2:80 (not simulated)'],
    ['SEARCH_URL=http://offers-service', 'offers-service:80 optional (missing)'],
    ['CHAT_HOST=ollama & CHAT_PORT=11434', 'ollama:11434 optional (missing)'],
    ['WSGI_SERVER=gunicorn', 'gunicorn (not simulated)'],
    ['ZIPKIN_URL=http://zipkin:9411', 'zipkin:9411 optional (not simulated)'],
    ['DB_HOST=shop.abc.rds.amazonaws.com', 'shop.abc.rds.amazonaws.com (not simulated)'],
    ['DB_HOST=cloud-db', 'cloud-db (not simulated)'],
  ])('%s', (text, expected) => {
    expect(textOf({ container: { env: envOf(text) } })).toBe(expected)
  })

  it.each([
    'DB_USER=redis',
    'POSTGRES_DB=db',
    'TEAM=site',
    'WORKER_IMAGE=redis:7',
    'CORS_ORIGINS=http://site',
    'OAUTH_REDIRECT_URI=http://site/done',
    'FRONTEND_URL=http://site',
    'REACT_APP_USERS_URL=http://users',
    'NO_PROXY=db,redis',
    'OTEL_SERVICE_NAME=users',
    'PUBLIC_URL=https://shop.example.com',
    'API_URL=http://api:8080',
    'DB_HOST=localhost',
    'DB_HOST=dummy',
    'NODE_IP=worker',
    'REDIS_ANNOUNCE_IP=redis-0',
    'DB_HOST=<your-host>',
    'DATABASE_URL=sqlite:///data/app.db',
  ])('%s is no call', (text) => {
    expect(textOf({ container: { env: envOf(text) } })).toBe('')
  })

  it("keeps a Secret's value out of the source", () => {
    const env = [
      { name: 'STORE_URI', valueFrom: { secretKeyRef: { name: 'settings', key: 'uri' } } },
    ]
    const calls = find({ container: { env }, data: { uri: 'postgres://me:hunter2@db/shop' } })
    expect(calls[0]?.source).toMatchObject({
      from: { kind: 'Secret', key: 'uri' },
      path: ['env', 0],
    })
    expect(JSON.stringify(calls)).not.toContain('hunter2')
    const outside = { uri: 'https://private.example.com:8443' }
    expect(textOf({ container: { env }, data: outside })).toBe('uri (not simulated)')
  })
})

describe('an object that is taken whole', () => {
  const container = { envFrom: [{ configMapRef: { name: 'settings' } }] }
  const few = { API_URL: 'http://api:8080', USERS_URL: 'http://users', DB_HOST: 'db' }
  const many = { ...few, STOCK_URL: 'http://stock', ORDERS_URL: 'http://orders-service' }

  it("makes a backend's calls to its siblings optional, if it has the backend's own address", () => {
    expect(textOf({ container, data: few })).toBe('users:80 optional; db:5432')
  })

  it.each(['api', 'mailer'])('gives %s only the databases of a long list', (app) => {
    expect(textOf({ container, data: many, app })).toBe('db:5432')
  })

  it('gives a front end all of a long list', () => {
    expect(find({ container, data: many, app: 'frontend' })).toHaveLength(5)
  })
})

it.each([
  [['--db-host', 'db', '--name', 'redis'], 'db:5432'],
  [['-Dspring.redis.host=redis'], 'redis:6379'],
  [['sh', '-c', '# wait-for db:5432\nexec app --backend-url=http://users/v1'], 'users:80'],
])('finds the calls in the arguments %j', (args, expected) => {
  expect(textOf({ container: { args } })).toBe(expected)
})

describe('mounted files', () => {
  const container = { volumeMounts: [{ name: 'files', mountPath: '/config' }] }

  it.each([
    ['a.yaml', 'cache:\r\n  host: redis # was db\r\n  port: 6379\r\n', 'redis:6379'],
    ['a.yaml', 'cors:\n  urls:\n  - http://site\nusers:\n  url: http://users\n', 'users:80'],
    ['a.yaml', `url: jdbc:postgresql://\${DB_HOST:db}:5432/shop\n`, 'db:5432'],
    ['a.json', '{"origin":"http://site","users":"http://users","host":"db"}', 'users:80; db:5432'],
    ['a.ini', '[database]\nhost = db\n; host = redis\n', 'db:5432'],
    ['a.xml', '<!--\n<host>redis</host>\n-->\n<host>db</host>', 'db:5432'],
    [
      'a.conf',
      'upstream orders {\n  server orders-service:80;\n}\nproxy_pass http://orders;',
      'orders-service:80',
    ],
    ['host', 'db\n', 'db:5432'],
    ['index.html', '<a href="http://users/">Users</a>', ''],
  ])('%s with %j', (name, text, expected) => {
    expect(textOf({ container, data: { [name]: text } })).toBe(expected)
  })

  it.each(['a', 'a:', 'a://', '"a":', '${a:', ' ', 'host=a\n', '<!--', 'http://a:1,'])(
    'ends on a megabyte of %j',
    (piece) => {
      const data = { 'large.conf': `url: ${piece.repeat(2 ** 20 / piece.length)}` }
      expect(find({ container, data }).length).toBeLessThanOrEqual(1)
    },
  )
})

describe('the annotation', () => {
  const container = { env: envOf('USERS_URL=http://users') }

  it('replaces every guess', () => {
    expect(
      textOf({ container, annotation: 'DB:5432,\nredis optional, nothing, example.com' }),
    ).toBe('db:5432; redis:6379 optional; nothing (missing); example.com (not simulated)')
    expect(textOf({ container, annotation: '' })).toBe('')
  })

  it('reports an entry that is no call, without its password', () => {
    expect(parseCalls('db:70000, redis, redis://:hunter2@redis')).toEqual({
      entries: [{ host: 'redis', port: undefined, isOptional: false }],
      errors: [expect.stringContaining('“db:70000”'), expect.stringContaining('redis://:***@')],
    })
  })
})

describe('the table of demos', () => {
  it.each(demos)('has a valid row for $images.0', ({ calls, source }) => {
    expect(parseCalls(calls).errors).toEqual([])
    expect(source).toMatch(/^https:\/\//)
  })

  it("adds a host that is only in a demo's code", () => {
    const container = { image: 'docker.io/dockersamples/examplevotingapp_vote:latest' }
    expect(find({ container })).toMatchObject([{ host: 'redis', source: { type: 'demo' } }])
  })
})

it.each([
  ['postgres://me:p@ss@db:5432/shop', 'postgres://me:***@db:5432/shop'],
  ['me:secret@tcp(db:3306)/shop', 'me:***@tcp(db:3306)/shop'],
  ['Host=db;Password=hunter2;Port=5432', 'Host=db;Password=***;Port=5432'],
  ['redis:6379,password=hunter2', 'redis:6379,password=***'],
  ['{"host":"db","password": "two words"}', '{"host":"db","password": ***}'],
  ['AUTH_URL=http://keycloak:8080/realms', 'AUTH_URL=http://keycloak:8080/realms'],
  ['TOKEN_URL=http://auth:8080/token', 'TOKEN_URL=http://auth:8080/token'],
])('masks %s', (text, expected) => {
  expect(maskPasswords(text)).toBe(expected)
})

it.each([
  ['acme/shop:1.0', [], true],
  ['localhost:5000/shop@sha256:abc', [], true],
  ['acme/shop', ['sleep', '3600'], false],
  ['docker.io/library/nginx:1.27', [], false],
  ['bitnami/redis', [], false],
  ['node:22', ['node', 'server.js'], true],
  ['python:3.13', ['python', '-m', 'http.server'], false],
  ['ghost:5', [], true],
  ['prom/prometheus', [], true],
])('decides whether %s %j is a stand-in', (image, command, expected) => {
  expect(isStandIn({ name: 'main', image, command })).toBe(expected)
})
