// A demo in which known images exit for the reasons of `crash-reasons.ts`.
import { seconds } from '#engine/sim/time'
import { type Demo, workload } from './demo'

const env = (...names: readonly string[]) =>
  `env: [${names.map((name) => `{ name: ${name}, value: root }`)}]`
const mount = (path: string) => `volumeMounts: [{ name: data, mountPath: ${path} }]`
const postgres = (tag: number, path: string) =>
  `image: 'postgres:${tag}', ${env('POSTGRES_PASSWORD')}, ${mount(`/var/lib/postgresql/${path}`)}`
const mysql = `image: 'mysql:8.4', ${env('MYSQL_ROOT_PASSWORD')}`
const asUser = 'securityContext: { runAsUser: 1000 }'
const readOnly = 'securityContext: { readOnlyRootFilesystem: true }'
const confD = `image: nginx, ${mount('/etc/nginx/conf.d')}`
const etcNginx = `image: nginx, ${mount('/etc/nginx')}`

/** A pod's container, and the text of its `nginx.conf`. Without a text, its volume is a claim. */
const pods: { readonly [name: string]: readonly [container: string, config?: string] } = {
  'no-password': ['image: postgres'],
  'lost-found': [postgres(16, 'data')],
  'old-mount': [postgres(18, 'data')],
  'not-owner': [`image: 'postgres:16', ${env('POSTGRES_PASSWORD')}, ${asUser}`],
  'as-root': ["image: 'postgres:16', command: [postgres]"],
  mysql: ['image: mysql'],
  mariadb: ['image: mariadb'],
  bitnami: ['image: bitnamilegacy/redis'],
  'root-user': [`image: mysql, ${env('MYSQL_ROOT_PASSWORD', 'MYSQL_USER')}`],
  'old-mysql': [`image: 'mysql:5.7', ${env('MYSQL_ROOT_PASSWORD')}, ${mount('/var/lib/mysql')}`],
  'old-option': [`${mysql}, args: [--default-authentication-plugin=mysql_native_password]`],
  'no-capabilities': [`${mysql}, securityContext: { capabilities: { drop: [ALL] } }`],
  'half-root': [`image: mongo, ${env('MONGO_INITDB_ROOT_USERNAME')}`],
  'no-fs-group': [`image: mongo, ${asUser}, ${mount('/data/db')}`],
  'no-mongo': ['image: mongo-express'],
  'nginx-user': [`image: nginx, ${asUser}`],
  'read-only': [`image: nginx, ${readOnly}`],
  httpd: [`image: httpd, ${readOnly}`],
  'same-port': ['image: nginx }, { name: second, image: nginx'],
  typo: [confD, 'servr {}'],
  upstream: [confD, 'server { location / { proxy_pass http://api:8080; } }'],
  variable: [confD, 'server { return 200 $GREETING; }'],
  'pid-file': [`image: nginxinc/nginx-unprivileged, ${mount('/etc/nginx')}`, 'events {}'],
  certificate: [confD, 'server { ssl_certificate /tls/a.crt; ssl_certificate_key /tls/a.key; }'],
  'whole-file': [confD, 'events {}'],
  fragment: [etcNginx, 'server {}'],
  'hidden-files': [etcNginx, 'events {} http { include mime.types; }'],
  'own-script': ["image: busybox, command: [sh, -c, 'echo Address in use; sleep 3; exit 1']"],
}

function manifestOf(name: string, [container, config]: (typeof pods)[string]): string {
  const head = (kind: string) =>
    `apiVersion: v1\nkind: ${kind}\nmetadata: { name: ${name}, namespace: default }\n`
  const source = config
    ? `${head('ConfigMap')}data: { nginx.conf: '${config}' }`
    : `${head('PersistentVolumeClaim')}spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }`
  const pod = `${head('Pod')}spec:\n  containers: [{ name: main, ${container} }]`
  if (!container.includes('volumeMounts')) return pod
  const volume = config ? `configMap: { name` : `persistentVolumeClaim: { claimName`
  return `${source}\n---\n${pod}\n  volumes: [{ name: data, ${volume}: ${name} } }]`
}

export const knownCrashes: Demo = {
  title: 'A known crash has its reason and its fix',
  spec: { masters: 1, storage: true },
  play(runner) {
    for (const [name, pod] of Object.entries(pods)) runner.scenario.apply(manifestOf(name, pod))
    runner.scenario.apply(workload('Deployment', 'db', 'image: postgres'))
    runner.observe(seconds(150))
  },
}
