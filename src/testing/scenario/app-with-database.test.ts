// Plain manifests of an app with a database, which use nothing of Kubarium's own, are alive.
import { beforeAll, describe, expect, it } from 'vitest'
import { PODS } from '#engine/api/resources'
import { formatDiagnosis } from '#engine/lab/diagnosis/text'
import { seconds } from '#engine/sim/time'
import { fixAll } from '../fixtures/fix-all'
import { typistAt } from '../workstation/typist'
import { scenario } from './scenario'

const c = scenario({ masters: 1, workers: 1, workerMemory: '16Gi', calls: true, storage: true })
const { run } = typistAt(c)

const password = (name: string) =>
  `{name: ${name}, valueFrom: {secretKeyRef: {name: db, key: password}}}`
const deployment = (name: string, container: string, podFields = '') => `
apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}}
spec:
  strategy: {type: Recreate}
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec: {containers: [{name: main, ${container}}], ${podFields}}
---`
const service = (name: string, port: number) => `
{apiVersion: v1, kind: Service, metadata: {name: ${name}}, spec: {selector: {app: ${name}}, ports: [{port: ${port}}]}}
---`
const claim = (name: string) => `
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: ${name}}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
---`

const databases = [
  {
    name: 'redis',
    port: 6379,
    container: 'image: "redis:7"',
    folder: '/data',
    write: 'redis-cli set row tea',
    read: 'redis-cli get row',
  },
  {
    name: 'postgres',
    port: 5432,
    container: `image: "postgres:17", env: [${password('POSTGRES_PASSWORD')}, {name: PGDATA, value: /var/lib/postgresql/data/pgdata}]`,
    folder: '/var/lib/postgresql/data',
    write: `psql -U postgres -c "create table t (a text); insert into t values ('tea')"`,
    read: 'psql -U postgres -c "select a from t"',
  },
  {
    name: 'mysql',
    port: 3306,
    container: `image: "mysql:8.4", env: [${password('MYSQL_ROOT_PASSWORD')}, {name: MYSQL_DATABASE, value: app}]`,
    folder: '/var/lib/mysql',
    write: `mysql -pchange-me app -e "create table t (a text); insert into t values ('tea')"`,
    read: 'mysql -pchange-me app -e "select a from t"',
  },
  {
    name: 'mongo',
    port: 27017,
    container: `image: "mongo:8", env: [{name: MONGO_INITDB_ROOT_USERNAME, value: root}, ${password('MONGO_INITDB_ROOT_PASSWORD')}]`,
    folder: '/data/db',
    write: `mongosh -u root -p change-me --eval 'db.t.insertOne({a: "tea"})'`,
    read: `mongosh -u root -p change-me --eval 'db.t.find()'`,
  },
]

const visit = (name: string) => c.request('outside', `http://${name}.default/`)
const diagnosis = (name: string) => formatDiagnosis(c.cluster.diagnose(`deployment/${name}`), c.now)
const scale = (name: string, replicas: number) =>
  run(`kubectl scale deployment ${name} --replicas=${replicas}; sleep 60`)

/** The Services that have answered a Deployment's pods. The App graph draws a wire to each. */
function calledServices(name: string): readonly (string | undefined)[] {
  c.advance(seconds(2))
  const answered = (c.state.requests ?? []).filter(
    ({ route, outcome }) => outcome === 'ok' && route.caller.startsWith(`pod/default/${name}-`),
  )
  return [...new Set(answered.map(({ route }) => route.service))]
}

function apply(text: string): void {
  const line = 'kubectl apply -f app.yaml'
  c.perform({ type: 'writeFile', path: 'app.yaml', text })
  run(`${line}; sleep 10`)
  expect(fixAll(c, { line, errors: '' }).failures).toEqual([])
  c.advance(seconds(60))
}

beforeAll(() => {
  c.boot()
  run('kubectl create secret generic db --from-literal=password=change-me')
  const manifests = databases.flatMap(({ name, port, container }) => {
    const env = `[{name: DB_HOST, value: ${name}}, {name: DB_PORT, value: "${port}"}, ${password('DB_PASSWORD')}]`
    return [
      deployment(name, container),
      service(name, port),
      deployment(`uses-${name}`, `image: "my-app:1.0", ports: [{containerPort: 80}], env: ${env}`),
      service(`uses-${name}`, 80),
    ]
  })
  const worker = 'image: "my-worker:1.0", env: [{name: REDIS_HOST, value: redis}]'
  apply([...manifests, deployment('worker', worker)].join(''))
})

it('keeps a worker without a port running, which calls the Redis of its variable', () => {
  const pod = c.list(PODS, 'default').find(({ metadata }) => metadata.labels?.app === 'worker')
  expect(pod?.status?.containerStatuses).toMatchObject([{ ready: true, restartCount: 0 }])
  expect(calledServices('worker')).toEqual(['default/redis'])
})

describe.each(databases)('$name', ({ name, container, folder, write, read }) => {
  it("fails the visits of the user's own image only while it is gone", () => {
    expect(visit(`uses-${name}`).status).toBe(200)
    expect(calledServices(`uses-${name}`)).toEqual([`default/${name}`])
    scale(name, 0)
    expect(visit(`uses-${name}`).status).toBe(500)
    scale(name, 1)
    expect(visit(`uses-${name}`).status).toBe(200)
  })

  it("keeps its rows after its pod's deletion only on a claim", () => {
    const exec = `kubectl exec deploy/${name} --`
    const rowsOfNextPod = () => {
      expect(run(`${exec} ${write} >/dev/null; ${exec} ${read}`)).toContain('tea')
      return run(`kubectl delete pod -l app=${name}; sleep 60; ${exec} ${read} 2>&1 || true`)
    }
    expect(rowsOfNextPod()).not.toContain('tea')
    const mount = `volumeMounts: [{name: data, mountPath: ${folder}}]`
    const volume = `volumes: [{name: data, persistentVolumeClaim: {claimName: ${name}}}]`
    apply(claim(name) + deployment(name, `${container}, ${mount}`, volume))
    expect(rowsOfNextPod()).toContain('tea')
  })
})

describe('WordPress', () => {
  it('shows its setup page without variables', () => {
    apply(deployment('blog', 'image: "wordpress:6.8"') + service('blog', 80))
    const page = run('kubectl exec deploy/blog -- curl -sLi localhost')
    expect(page).toContain('Location: http://localhost/wp-admin/setup-config.php')
    expect(page).toContain('Setup Configuration File')
    expect(diagnosis('blog')).toMatch(/needs a database, but has no variable/)
  })

  it('calls its default host if a WORDPRESS_ variable is set', () => {
    apply(deployment('blog', 'image: "wordpress:6.8", env: [{name: WORDPRESS_DEBUG, value: "1"}]'))
    // The image's default host is `mysql`.
    run('kubectl delete service mysql; sleep 60')
    expect(visit('blog').body).toContain('Error establishing a database connection')
    expect(diagnosis('blog')).toMatch(/stuck .*needs a database/)
  })

  it('shows no setup page if a derived image has its own wp-config.php', () => {
    run("printf 'FROM wordpress:6.8\\nCOPY wp-config.php /usr/src/wordpress/\\n' > Dockerfile")
    run("echo '<?php' > wp-config.php; docker build -q -t me/site .; docker push me/site")
    apply(deployment('site', 'image: me/site') + service('site', 80))
    expect(visit('site').body).toContain('Error establishing a database connection')
  })

  it('logs in as root and creates its database, but only before version 5.7', () => {
    const env = `[{name: WORDPRESS_DB_HOST, value: store}, ${password('WORDPRESS_DB_PASSWORD')}]`
    const site = (name: string, tag: string) =>
      deployment(name, `image: "wordpress:${tag}", env: ${env}`) + service(name, 80)
    const store = `image: "mysql:5.6", env: [${password('MYSQL_ROOT_PASSWORD')}]`
    apply(
      [
        site('old', '4.8-apache'),
        site('new', '6.8'),
        deployment('store', store),
        service('store', 3306),
      ].join(''),
    )
    expect([visit('old').status, visit('new').status]).toEqual([302, 500])
  })

  it('opens through an Ingress once it has one, and fails while that is gone', () => {
    const env = `[{name: WORDPRESS_DB_HOST, value: mysql}, {name: WORDPRESS_DB_USER, value: root}, {name: WORDPRESS_DB_NAME, value: app}, ${password('WORDPRESS_DB_PASSWORD')}]`
    apply(`${deployment('blog', `image: "wordpress:6.8", env: ${env}`)}${service('mysql', 3306)}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: blog}
spec:
  ingressClassName: nginx
  rules: [{host: blog.test, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: blog, port: {number: 80}}}}]}}]`)
    const open = () => {
      c.perform({ type: 'openPage', url: 'http://blog.test/' })
      c.until('the page has loaded', () => !c.cluster.laptop.browser.isLoading)
      return c.state.browser?.loads.at(-1)?.status
    }
    expect(open()).toBe(200)
    expect(calledServices('blog')).toEqual(['default/mysql'])
    scale('mysql', 0)
    expect(open()).toBe(500)
    scale('mysql', 1)
    expect(open()).toBe(200)
  })
})
