// Workloads with the same shape as those of popular Helm charts.
import { describe, expect, it } from 'vitest'
import { DEPLOYMENTS, NAMESPACES, PODS } from '#engine/api/resources'
import { seconds } from '#engine/sim/time'
import { webhookConfiguration, webhookFor } from '../fixtures/admission-webhooks'
import { workstationAt } from '../workstation/workstation'
import { scenario } from './scenario'

const c = scenario({ masters: 1, workers: 1 })
c.boot()
const workstation = workstationAt(c)
const type = (line: string) => {
  const { stdout, stderr } = workstation.type(line)
  return (stdout + stderr).trim()
}

const bash = (script: string) => ['bash', '-ec', script]
const secretFile = '/secrets/password'

/** Applies a Deployment and a Service, with the hardened settings that charts have. */
function install(name: string, container: object, { port = 80, writable = [] as string[] } = {}) {
  const labels = { app: name }
  const volumeMounts = [
    { name: 'secret', mountPath: '/secrets' },
    ...['/tmp', ...writable].map((mountPath, i) => ({ name: 'data', mountPath, subPath: `${i}` })),
  ]
  const spec = {
    securityContext: { runAsUser: 1001, runAsGroup: 1001, fsGroup: 1001 },
    volumes: [
      { name: 'secret', secret: { secretName: 'shared' } },
      { name: 'data', emptyDir: {} },
    ],
    containers: [
      { name, volumeMounts, securityContext: { readOnlyRootFilesystem: true }, ...container },
    ],
  }
  const template = { metadata: { labels }, spec }
  const deployment = { selector: { matchLabels: labels }, template }
  c.apply(`
{ apiVersion: apps/v1, kind: Deployment, metadata: { name: ${name} }, spec: ${JSON.stringify(deployment)} }
---
{ apiVersion: v1, kind: Service, metadata: { name: ${name} }, spec: { selector: { app: ${name} }, ports: [{ port: ${port} }] } }`)
}

function waitFor(name: string): void {
  const isReady = () => c.view(DEPLOYMENTS).get(`default/${name}`)?.status?.readyReplicas === 1
  c.until(`${name} is ready`, isReady, seconds(90))
  c.advance(seconds(2))
}

const exec = (name: string, command: string) => {
  waitFor(name)
  return type(`kubectl exec deploy/${name} -- ${command}`)
}
const env = (variables: object) =>
  Object.entries(variables).map(([name, value]) => ({ name, value }))
const execProbe = (command: readonly string[]) => ({ exec: { command }, periodSeconds: 2 })

type('kubectl create secret generic shared --from-literal=password=sesame')

describe("Bitnami's images", () => {
  it('PostgreSQL takes its password from a file, and requires it from local clients too', () => {
    const container = {
      image: 'bitnami/postgresql:17.6.0',
      env: env({ POSTGRES_PASSWORD_FILE: secretFile, POSTGRESQL_ENABLE_TLS: 'yes' }),
      readinessProbe: execProbe(['pg_isready', '-h', '127.0.0.1']),
    }
    install('pg', container, { port: 5432, writable: ['/bitnami/postgresql'] })
    expect(exec('pg', "env PGPASSWORD=sesame psql -h pg -U postgres -Atc 'select 7'")).toBe('7')
    expect(exec('pg', "psql -U postgres -c 'select 7'")).toContain('no password supplied')
    expect(type('kubectl logs deploy/pg')).toContain(
      "doesn't simulate the variable POSTGRESQL_ENABLE_TLS,",
    )
  })

  it('MariaDB creates the database that its environment names', () => {
    const container = {
      image: 'bitnami/mariadb:12.0.2',
      env: env({ MARIADB_ROOT_PASSWORD_FILE: secretFile, MARIADB_DATABASE: 'shop' }),
      readinessProbe: execProbe(['mariadb-admin', 'ping']),
    }
    const writable = ['/bitnami/mariadb', '/opt/bitnami/mariadb/tmp']
    install('maria', container, { port: 3306, writable })
    expect(exec('maria', "mariadb -psesame -e 'show databases'")).toContain('shop')
  })

  it('a database without a password logs why it exits', () => {
    type('kubectl run open --image=bitnami/mysql --restart=Never')
    c.until('it fails', () => c.view(PODS).get('default/open')?.status.phase === 'Failed')
    expect(type('kubectl logs open')).toContain('MYSQL_ROOT_PASSWORD environment variable is empty')
  })

  it("a Redis replica reads an included file, and logs in with the primary's password", () => {
    const options = { port: 6379, writable: ['/bitnami/redis'] }
    const image = 'bitnami/redis:8.2.1'
    install('primary', { image, env: env({ REDIS_PASSWORD_FILE: secretFile }) }, options)
    const script = `echo "masterauth $(< ${secretFile})" > /tmp/auth.conf
      exec redis-server --dir /tmp --replicaof primary 6379 --include /tmp/auth.conf`
    install('replica', { image, command: bash(script) }, options)
    exec('primary', 'redis-cli -a sesame set color teal')
    expect(exec('replica', 'redis-cli get color')).toBe('teal')
  })

  it("MongoDB passes a probe that uses the image's libraries and db.hello()", () => {
    const script = `. /opt/bitnami/scripts/libversion.sh
      [ "$(get_sematic_version "$(mongod --version | tr -dc 0-9.)" 1)" = 8 ]
      mongosh --eval 'if (!(db.hello().secondary || db.hello().isWritablePrimary)) { throw new Error("no") }'`
    const container = {
      image: 'bitnami/mongodb:8.0.13',
      env: env({ MONGODB_ROOT_PASSWORD_FILE: secretFile }),
      readinessProbe: execProbe(bash(script)),
    }
    install('mongo', container, { port: 27_017, writable: ['/bitnami/mongodb'] })
    const check = `mongosh --eval 'if (!(db.hello().secondary)) { throw new Error("no") }'`
    expect(exec('mongo', check)).toContain('Error: no')
    expect(exec('mongo', "mongosh --eval 'db.a.find()'")).toContain('requires authentication')
  })

  it('nginx writes its configuration to an empty volume', () => {
    const container = {
      image: 'bitnami/nginx:1.29.1',
      env: env({ NGINX_HTTP_PORT_NUMBER: '8081' }),
    }
    const writable = ['/opt/bitnami/nginx/conf', '/opt/bitnami/nginx/tmp']
    install('site', container, { port: 8081, writable })
    expect(exec('site', 'curl -s site:8081')).toContain('Welcome to nginx!')
    const check = '. /opt/bitnami/scripts/libfs.sh; is_dir_empty /tmp && ! is_dir_empty /app'
    expect(exec('site', `bash -c '${check} && echo right'`)).toBe('right')
  })
})

it('podinfo passes and fails the checks of podcli, and validates its own tokens', () => {
  const check = 'podcli check http localhost:9898/readyz'
  const container = {
    image: 'ghcr.io/stefanprodan/podinfo:6.9.0',
    command: ['./podinfo', '--h2c', '--random-delay=false'],
    readinessProbe: execProbe(check.split(' ')),
  }
  install('info', container, { port: 9898 })
  const { token } = JSON.parse(exec('info', 'curl -sd ada info:9898/token')) as { token: string }
  const validate = (text: string) =>
    exec('info', `curl -sH 'Authorization: Bearer ${text}' info:9898/token/validate`)
  expect(validate(token)).toContain('"token_name": "ada"')
  expect(validate(`${token}x`)).toContain('signature is invalid')
  expect(type('kubectl logs deploy/info')).toContain("doesn't simulate --h2c, so")
  const disable = 'curl -sX POST localhost:9898/readyz/disable'
  expect(exec('info', `sh -c '${disable}; ${check}'`)).toContain('check failed')
})

it("Traefik serves its ping on an entry point, and reports that it doesn't route", () => {
  const container = {
    image: 'traefik:v3.5',
    args: ['--ping', '--entryPoints.traefik.address=:9000/tcp', '--entryPoints.web.address=:8000'],
    readinessProbe: { httpGet: { port: 9000, path: '/ping' } },
  }
  install('edge', container, { port: 8000 })
  expect(exec('edge', "curl -sw '%{http_code}' edge:8000")).toContain("doesn't route requests\n404")
})

it("Argo CD's installation command creates the Secret that its other pods need", () => {
  type('kubectl create role secrets --verb=create --resource=secrets')
  type('kubectl create rolebinding secrets --role=secrets --serviceaccount=default:default')
  type(
    'kubectl run init --image=quay.io/argoproj/argocd --restart=Never -- admin redis-initial-password',
  )
  c.until('it ends', () => c.view(PODS).get('default/init')?.status.phase === 'Succeeded')
  expect(type('kubectl get secret argocd-redis -o jsonpath={.data.auth}')).toHaveLength(24)
})

describe('a guessed server', () => {
  const image = 'quay.io/teashop/kettle:2'
  const service = { namespace: 'default', name: 'kettle', port: 8443 }
  install('kettle', { image, ports: [{ containerPort: 8443 }] }, { port: 8443 })

  it('admits as a webhook without a CA bundle, with a warning', () => {
    waitFor('kettle')
    const webhook = webhookFor('/check', 'CREATE configmaps', { clientConfig: { service } })
    c.apply(webhookConfiguration('Mutating', 'kettle', [webhook]))
    c.advance(seconds(1))
    const output = type('kubectl create configmap tea')
    expect(output).toContain('configmap/tea created')
    expect(output).toContain(`Warning: Kubarium doesn't simulate ${image}, so its webhook admitted`)
  })

  it("serves an empty API, which doesn't block the deletion of namespaces", () => {
    waitFor('kettle')
    type(`kubectl apply -f - <<END
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: { name: v1.tea.test }
spec: { group: tea.test, version: v1, groupPriorityMinimum: 100, versionPriority: 100, service: ${JSON.stringify(service)} }
END`)
    type('kubectl create namespace brief')
    c.advance(seconds(5))
    expect(type('kubectl get apiservice v1.tea.test -o yaml')).toContain("doesn't simulate")
    type('kubectl delete namespace brief --wait=false')
    c.until('the namespace is gone', () => !c.view(NAMESPACES).get('brief'), seconds(60))
  })
})
