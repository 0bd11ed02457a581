// The mistakes that a manifest alone shows, on their lines in the editor, and the lines that resemble them.
import { beforeAll, expect, it } from 'vitest'
import { parse, stringify } from 'yaml'
import { formatDiagnosis } from '#engine/lab/diagnosis/text'
import { seconds } from '#engine/sim/time'
import { parseManifest } from '#manifest/parse/parse-manifest'
import { readDrafts } from '../../ui/editor/drafts/read-drafts'
import { lineNotes } from '../../ui/editor/notes/line-notes'
import { typistAt } from '../workstation/typist'
import { scenario } from './scenario'

const c = scenario(
  { masters: 1, workers: 1, workerMemory: '16Gi', calls: true },
  { freezes: false },
)
c.boot()
const { run } = typistAt(c)
const line = (id: string) => formatDiagnosis(c.cluster.diagnose(id), c.now)

/** Returns an object in block style, so that each field has its own line. */
const object = (kind: string, name: string, fields: string) => {
  const apiVersion = /Deployment|StatefulSet/.test(kind) ? 'apps/v1' : 'v1'
  return `${stringify({ apiVersion, kind, metadata: { name }, ...parse(`{${fields}}`) })}---\n`
}
const template = (container: string, pod = '') =>
  `selector: {matchLabels: {app: NAME}}, template: {metadata: {labels: {app: NAME}},
   spec: {containers: [{name: main, ${container}}${pod.startsWith('{') ? `, ${pod}]` : `], ${pod}`}}}`
/** `pod` is a second container, or further fields of the pod. */
const deployment = (container: string, pod = '', name = 'NAME') =>
  object('Deployment', 'NAME', `spec: {${template(container, pod)}}`).replaceAll('NAME', name)
const env = (...pairs: string[]) =>
  `env: ${JSON.stringify(pairs.map((one) => ({ name: one.split('=')[0], value: one.split('=')[1] })))}`
const app = (...pairs: string[]) => `image: acme/app, ${env(...pairs)}`
const service = (...ports: string[]) =>
  object('Service', 'NAME', `spec: {selector: {app: NAME}, ports: [${ports}]}`)

const local = app('DB_HOST=localhost')
const config = object('ConfigMap', 'NAME', 'data: {DB_HOST: localhost, POSTGRES_PASSWORD: p}')
const fromConfig = (name: string) => `envFrom: [{configMapRef: {name: ${name}}}]`
const secret = (url: string) =>
  object('Secret', 'NAME', `stringData: {url: "${url}"}`) +
  deployment(
    'image: acme/app, env: [{name: DB_URL, valueFrom: {secretKeyRef: {name: NAME, key: url}}}]',
  )
const proxy = '{name: proxy, image: acme/proxy}'
const store = (container: string, ...paths: string[]) => {
  const mounts = paths.map((path, index) => `{name: d${index}, mountPath: ${path}}`)
  const claims = paths.map(
    (_, index) =>
      `{metadata: {name: d${index}}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}`,
  )
  const spec = template(`${container}, volumeMounts: [${mounts}]`)
  return object(
    'StatefulSet',
    'NAME',
    `spec: {replicas: 0, ${spec}, volumeClaimTemplates: [${claims}]}`,
  )
}
const pages = (path?: string) =>
  object('ConfigMap', 'NAME', 'data: {index.html: hello}') +
  deployment(
    `image: nginx, ${path ? `volumeMounts: [{name: v, mountPath: ${path}}]` : ''}`,
    'volumes: [{name: v, configMap: {name: NAME}}]',
  )
const chat = app('CHAT_URL=http://ollama:11434')
const server = 'image: acme/app, ports: [{containerPort: 8000}]'
const isLocal = ': localhost is this pod'
const isOffVolume = ': data not on volume'

/** Each case has its marked lines, each with its note. */
const cases: readonly [name: string, manifest: string, ...notes: string[]][] = [
  ['local', deployment(local), `value: localhost${isLocal}`],
  [
    'two',
    deployment(app('DB_HOST=localhost', 'REDIS_ADDR=127.0.0.1:6379')),
    `value: localhost${isLocal}`,
    'value: 127.0.0.1:6379: 127.0.0.1 is this pod',
  ],
  [
    'referred',
    deployment(app('WHERE=localhost', 'URL=postgres://$(WHERE)/a')),
    `value: localhost${isLocal}`,
  ],
  [
    'with-server',
    config +
      deployment(`image: acme/app, ${fromConfig('NAME')}`) +
      deployment(`image: "postgres:16", ${fromConfig('with-server')}`, '', 'postgres'),
    `DB_HOST: localhost${isLocal}`,
  ],
  [
    'hidden',
    secret('postgres://me:hunter2@localhost/a'),
    `url: postgres://me:hunter2@localhost/a${isLocal}`,
  ],
  [
    'hidden-name',
    secret('postgres://me:hunter2@nowhere/a'),
    'url: postgres://me:hunter2@nowhere/a: no such Service',
  ],
  [
    'blog',
    deployment(`image: wordpress, ${env('WORDPRESS_DB_HOST=localhost')}`),
    `value: localhost${isLocal}`,
  ],
  [
    'blog-name',
    deployment(`image: wordpress, ${env('WORDPRESS_DB_HOST=nowhere')}`),
    'value: nowhere: no such Service',
  ],
  ['blog-unset', deployment('image: wordpress'), 'image: wordpress: no database'],
  [
    'operator',
    deployment('image: acme/app, command: [migrate, "&&", serve]'),
    'command:: && needs a shell',
  ],
  [
    'pipe',
    deployment('image: acme/app, command: [serve, -v, "|", tee, /log]'),
    'command:: | needs a shell',
  ],
  [
    'newline',
    object('Secret', 'NAME', 'data: {DB_PASSWORD: cHcK}') +
      deployment('image: acme/app, envFrom: [{secretRef: {name: NAME}}]'),
    'DB_PASSWORD: cHcK: ends in a newline',
  ],
  ['bare', deployment(chat), 'value: http://ollama:11434: no such Service'],
  ['ip-name', deployment(app('REDIS_IP=redis-db')), 'value: redis-db: no such Service'],
  ['ip-stale', deployment(app('REDIS_IP=10.96.77.77')), 'value: 10.96.77.77: no such Service'],
  ['port', deployment(app('REDIS_HOST=redis', 'REDIS_PORT=6380')), 'value: "6380": no port 6380'],
  [
    'target',
    service('{port: 80, targetPort: 5000}') + deployment(server),
    'targetPort: 5000: port 5000 or 8000?',
  ],
  ['dump', store('image: redis', '/dump'), `mountPath: /dump${isOffVolume}`],
  ['dump-beside', store('image: redis', '/backups', '/db'), `mountPath: /db${isOffVolume}`],
  ['only-backups', store('image: redis', '/backups'), `volumeMounts:${isOffVolume}`],

  ['delimiter', deployment('image: acme/app, command: [load, --delimiter, "|"]')],
  ['delimiter-first', deployment('image: acme/app, command: [load, -d, "|", plants]')],
  ['blog-right', deployment(`image: wordpress, ${env('WORDPRESS_DB_HOST=redis:6379')}`)],
  ['blog-command', deployment('image: wordpress, command: [sleep, infinity]')],
  [
    'blog-volume',
    deployment(
      'image: wordpress, volumeMounts: [{name: site, mountPath: /var/www/html/}]',
      'volumes: [{name: site, hostPath: {path: /srv/site}}]',
    ),
  ],
  ['script', deployment('image: acme/app, command: [run.sh, migrate, "&&", serve]')],
  ['sidecar', deployment(local, proxy)],
  [
    'native',
    deployment(local, 'initContainers: [{name: p, image: acme/proxy, restartPolicy: Always}]'),
  ],
  ['on-node', deployment(local, 'hostNetwork: true')],
  ['own-server', deployment(`${local}, ports: [{containerPort: 5432}]`)],
  ['tunnel', deployment(`${local}, args: [with-cloud-sql-proxy]`)],
  ['known', deployment(`image: nginx, ${env('DB_HOST=localhost')}`)],
  [
    'bind',
    deployment(app('HOST=localhost', 'DB_BIND_ADDRESS=127.0.0.1', 'ALLOWED_HOSTS=localhost')),
  ],
  ['browser', deployment(app('DB_ADMIN_URL=http://localhost:8080', 'API_URL=http://localhost'))],
  ['unused', deployment(app('DB_HOST=localhost', 'DB_ENGINE=sqlite', 'TEST_DB_HOST=localhost'))],
  ['turned-off', deployment(app('REDIS_HOST=localhost', 'REDIS_ENABLED=false'))],
  ['replaced', deployment(app('REDIS_HOST=localhost', 'REDIS_URL=redis://redis'))],
  ['overridden', config + deployment(`${app('DB_HOST=db.example.com')}, ${fromConfig('NAME')}`)],
  [
    'shared',
    config +
      deployment(`image: acme/app, ${fromConfig('NAME')}`) +
      deployment(`image: acme/app, ${fromConfig('shared')}`, proxy, 'proxied'),
  ],
  ['ip-right', deployment(app('REDIS_IP=10.96.4.4'))],
  ['ip-outside', deployment(app('REDIS_IP=10.0.4.4'))],
  [
    'alias',
    deployment(app('DB_HOST=legacy'), 'hostAliases: [{ip: 10.0.0.9, hostnames: [legacy]}]'),
  ],
  ['search', deployment(app('DB_HOST=legacy'), 'dnsConfig: {searches: [corp.example.com]}')],
  ['bare-alias', deployment(chat, 'hostAliases: [{ip: 10.0.0.9, hostnames: [ollama]}]')],
  ['bare-search', deployment(chat, 'dnsConfig: {searches: [corp.example.com]}')],
  ['bare-node', deployment(chat, 'dnsPolicy: Default')],
  ['bare-hostname', deployment(chat, 'hostname: ollama')],
  [
    'bare-pod',
    object('Pod', 'NAME', `spec: {containers: [{name: main, ${app('PEER_URL=http://NAME:80')}}]}`),
  ],
  ['metrics', service('{name: a, port: 8000}', '{name: b, port: 9090}') + deployment(server)],
  ['flag', store('image: redis, args: [--dir, /dump]', '/dump')],
  ['working-dir', store('image: redis, workingDir: /dump', '/dump')],
  ['backups', store('image: "mongo:7"', '/data/db', '/backups')],
  [
    'tool',
    object(
      'Pod',
      'NAME',
      `spec: {restartPolicy: Never, volumes: [{name: d, hostPath: {path: /srv}}],
       containers: [{name: main, image: redis, command: ["true"], volumeMounts: [{name: d, mountPath: /out}]}]}`,
    ),
  ],
  ['pages-right', pages('/usr/share/nginx/html')],
  ['pages-elsewhere', pages('/var/www'), 'mountPath: /var/www: pages not served'],
  ['pages-unmounted', pages(), '- name: main: volume not mounted'],
  ['eighteen', store('image: "postgres:18"', '/var/lib/postgresql')],
  ['bitnami', store('image: bitnami/postgresql', '/bitnami/postgresql')],
  ['bitnami-moved', store(`image: bitnami/mysql, ${env('MYSQL_DATA_DIR=/disk/data')}`, '/disk')],
]

async function notesOn(text: string): Promise<readonly string[]> {
  const parsed = parseManifest(text)
  const drafts = await readDrafts(text, {
    client: {
      parse: async () => parsed,
      locate: async (fields) => fields.map(({ document, path }) => parsed.locate(document, path)),
    },
    defaultNamespace: 'default',
  })
  const noted = drafts.map((draft) => {
    const { kind, metadata } = draft.object
    return { draft, live: JSON.parse(run(`kubectl get ${kind} ${metadata.name} -o json`)) }
  })
  return lineNotes(noted, c.cluster.diagnose())
    .filter(({ type }) => type !== 'state')
    .map((note) => `${text.split('\n')[note.line - 1]?.trim()}: ${note.text}`)
}

const withName = (name: string, manifest: string) =>
  manifest.replaceAll('NAME', name).replace(/---\n$/, '')

beforeAll(() => {
  const redis = 'spec: {clusterIP: 10.96.4.4, selector: {app: redis}, ports: [{port: 6379}]}'
  c.apply(withName('redis', object('Service', 'NAME', redis) + deployment('image: redis')))
  for (const [name, manifest] of cases) c.apply(withName(name, manifest))
  c.advance(seconds(90))
})

it.each(cases)('marks only the wrong lines of %s', async (name, manifest, ...notes) => {
  expect(await notesOn(withName(name, manifest))).toEqual(notes)
})

it('prints each warning, and no password', () => {
  expect(line('deployment/two')).toMatch(/ok +DB_HOST names .* REDIS_ADDR /)
  expect(line('deployment/bare')).toMatch(
    /ok +bare has the host ollama in CHAT_URL, but no Service/,
  )
  expect(formatDiagnosis(c.cluster.diagnose(), c.now)).not.toContain('hunter2')
})

it("calls a Service's address, and fails on an address that no Service has", () => {
  const statusOf = (name: string) => {
    const ip = run(`kubectl get pod -l app=${name} -o jsonpath='{.items[0].status.podIP}'`)
    return run(`ssh worker-1 curl -s -m 20 -o /dev/null -w '%{http_code}' ${ip}:8080`)
  }
  expect(['ip-right', 'ip-stale', 'bare'].map(statusOf)).toEqual(['200', '500', '200'])
})

it('keeps a warning while the pod is replaced, and drops it with the fix', () => {
  run('kubectl delete pod -l app=local --wait=false')
  expect(line('deployment/local')).toMatch(/waiting .*DB_HOST names localhost/)
  run('kubectl set env deploy/local DB_HOST=redis')
  expect(line('deployment/local')).not.toContain('localhost')
})

it("doesn't blame the host of a Service that an operator may create", () => {
  c.apply(`
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: clusters.example.com }
spec:
  group: example.com
  scope: Namespaced
  names: { kind: Cluster, plural: clusters }
  versions: [{ name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object } } }]`)
  c.advance(seconds(5))
  const orders = 'apiVersion: example.com/v1\nkind: Cluster\nmetadata: { name: orders }'
  run(`echo '${orders}' | kubectl apply -f -`)
  c.apply(withName('operated', deployment(app('DB_HOST=orders-rw'))))
  c.advance(seconds(30))
  expect(line('deployment/operated')).toMatch(/An operator may create it.*\[deployment\/operated\]/)
})

it('admits that calls in code are unseen, when a database that no setting names is stopped', () => {
  c.apply(withName('mongo', service('{port: 27017}') + deployment('image: "mongo:7"')))
  c.advance(seconds(30))
  expect(line('service/mongo')).toMatch(/ok\n/)
  run('kubectl scale deploy mongo redis --replicas=0; sleep 40')
  expect(line('service/mongo')).toContain("can't see whether your code calls it")
  expect(line('service/redis')).not.toContain('your code')
})

it('names the unused claim that a wrong claimName may mean', () => {
  const spec = 'spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}'
  const volumes = 'volumes: [{name: d, persistentVolumeClaim: {claimName: pvc}}]'
  const user = deployment('image: nginx, volumeMounts: [{name: d, mountPath: /d}]', volumes)
  c.apply(withName('models', object('PersistentVolumeClaim', 'NAME', spec) + user))
  c.advance(seconds(10))
  expect(line('deployment/models')).toMatch(/pvc doesn't exist. Did you mean models, which no pod/)
})
