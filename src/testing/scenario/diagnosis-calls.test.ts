// The causes that the diagnosis finds in the calls of a pod's own programs.
import { beforeAll, expect, it } from 'vitest'
import { formatDiagnosis } from '#engine/lab/diagnosis/text'
import { seconds } from '#engine/sim/time'
import { typistAt } from '../workstation/typist'
import { scenario } from './scenario'

const c = scenario({ masters: 1, workers: 1, workerMemory: '16Gi' }, { freezes: false })
c.boot()
const { run } = typistAt(c)
const line = (id: string) => formatDiagnosis(c.cluster.diagnose(id), c.now)

const create = (kind: string, name: string, fields: string, apiVersion = 'v1') =>
  c.apply(
    `{ apiVersion: ${apiVersion}, kind: ${kind}, metadata: { name: ${name}, labels: { app: ${name} } }, ${fields} }`,
  )
const pod = (name: string, container: string, fields = '') =>
  create('Pod', name, `spec: { containers: [{ name: main, ${container} }], ${fields} }`)
const script = (text: string, image = 'busybox') =>
  `image: "${image}", command: [sh, -c, '${text}']`
const loop = (text: string, image?: string) =>
  script(`while true; do ${text}; sleep 20; done`, image)
const env = (values: object) =>
  `env: ${JSON.stringify(Object.entries(values).map(([name, value]) => ({ name, value })))}`
const psql = (values: object) => `${loop('psql -w -c "select 1"', 'postgres:17')}, ${env(values)}`
const login = { PGHOST: 'db', PGUSER: 'postgres', PGPASSWORD: 'p' }
const curl = (args: string) => loop(`curl -m 3 ${args}`, 'curlimages/curl')
const kubectl = (args = 'get pods') => loop(`kubectl ${args}`, 'bitnami/kubectl')
const as = (account: string) => `serviceAccountName: ${account}`
const token = '$(cat /var/run/secrets/kubernetes.io/serviceaccount/token)'
const pages = 'image: nginx, volumeMounts: [{ name: d, mountPath: /usr/share/nginx/html }]'
const siteVolume = 'volumes: [{ name: d, configMap: { name: site } }]'
const once = 'restartPolicy: Never'

const cases: readonly [name: string, container: string, RegExp, pod?: string][] = [
  ['sound', curl('web'), /ok\n/],
  ['outside', curl('web.example.org'), /ok\n/],
  ['absent', curl('web/absent'), /ok\n/],
  ['short', curl('back'), /ok .*to back .*There is one in shop.*back\.shop\?.*command\]/],
  ['typo', `${loop('wget $TO')}, ${env({ TO: 'webb' })}`, /ok .*Did you mean web\?.*env\[0\]/],
  ['domain', curl('back.shpo'), /ok .*Did you mean back\.shop\?/],
  ['headless', curl('peers:81'), /ok .*nothing listens on port 81 in web/],
  ['port', loop('nc -z -w 2 web 81'), /ok .*Service web has no port 81, only 80/],
  ['unset', loop('wget http://$TO'), /ok .*no variable TO/],
  ['no-operand', loop('wget -qO- -T 2 $TO'), /ok .*no variable TO/],
  ['argument', loop('redis-cli -h $TO ping', 'redis'), /ok .*no variable TO/],
  ['no-account', psql({ ...login, PGUSER: 'clerk' }), /ok .*"clerk".*pod\/db .*env\]/],
  ['no-url', curl('http://$TO'), /ok .*no variable TO/],
  ['page', curl('site'), /ok .*status 403.*has no index\.html.*configmap\/site data\]/],
  ['no-dns', curl('web'), /ok .*from no-dns to DNS.*spec\.egress\]/],
  ['guest', curl('db:5432'), /ok .*from guest to db.*egress\[1\]\.ports\]/],
  ['login', psql(login), /ok\n/],
  ['password', psql({ ...login, PGPASSWORD: 'q' }), /ok .*authentication failed.*env\[2\]/],
  ['user', psql({ ...login, PGUSER: 'postgress' }), /ok .*authentication failed.*env\[1\]/],
  ['no-user', psql({ ...login, PGUSER: '' }), /ok .*PGUSER is empty.*env\[1\]/],
  ['no-password', psql({ PGHOST: 'db', PGUSER: 'postgres' }), /ok .*no password.*env\]/],
  ['no-host', psql({ PGHOSTT: 'db' }), /ok .*PGHOSTT, but not PGHOST.*env\[0\]\.name/],
  ['redis', loop('redis-cli -h cache get a', 'redis'), /ok .*NOAUTH/],
  ['allowed', kubectl(), /ok\n/, as('reader')],
  ['verb', kubectl('delete pod a'), /ok .*may not delete pods.*rules\[0\]\.verbs/, as('reader')],
  ['scope', kubectl('get pods -n shop'), /ok .*only in the namespace default/, as('reader')],
  ['rule', kubectl('get secrets'), /ok .*Role pods has no rule.*role\/pods rules\]/, as('reader')],
  ['subject', kubectl('get cm'), /ok .*raeder, which doesn't exist.*subjects\[0\]/, as('reader')],
  ['role', kubectl(), /ok .*Role pod, which doesn't exist.*roleRef\.name\]/, as('lost')],
  ['anonymous', curl('-k https://kubernetes/api/v1/pods'), /ok .*didn't have the pod's token/],
  [
    'token',
    curl(`-k -H "Authorization: Bearer ${token}" https://kubernetes/api/v1/nodes`),
    /ok .*ServiceAccount default may not list nodes at the cluster scope/,
  ],
  [
    'account',
    script('kubectl get svc', 'bitnami/kubectl'),
    /stuck .*serviceAccountName: idle/,
    once,
  ],
  ['once', script('wget back'), /stuck .*There is one in shop/, once],
  ['once-404', script('wget web/absent'), /stuck .*ended with exit code 1\. Its log/, once],
  [
    'waits',
    'image: nginx',
    /stuck .*There is one in shop/,
    `initContainers: [{ name: hold, ${script('until wget back; do sleep 20; done')} }]`,
  ],
]

beforeAll(() => {
  run(`kubectl create ns shop; kubectl -n shop create service clusterip back --tcp=80
    kubectl create configmap site --from-literal=home.html=hello
    for name in reader lost idle; do kubectl create sa $name; done
    for name in pods services configmaps; do kubectl create role $name --verb=list --resource=$name; done
    bind() { kubectl create rolebinding $1 --role=$2 --serviceaccount=default:$1; }
    bind reader pods; bind lost pod; bind idle services; bind raeder configmaps`)
  pod('web', 'image: nginx')
  pod('site', pages, siteVolume)
  pod('db', `image: "postgres:17", ${env({ POSTGRES_PASSWORD: 'p' })}`)
  pod('cache', 'image: redis, args: [--requirepass, p]')
  const limit = (app: string, egress: string) =>
    create(
      'NetworkPolicy',
      app,
      `spec: { podSelector: { matchLabels: { app: ${app} } }, egress: ${egress} }`,
      'networking.k8s.io/v1',
    )
  limit('no-dns', '[{ to: [{ podSelector: {} }], ports: [{ port: 80 }] }]')
  limit(
    'guest',
    '[{ ports: [{ port: 53, protocol: UDP }] }, { to: [{ podSelector: {} }], ports: [{ port: 5433 }] }]',
  )
  run(`for to in web:80 site:80 db:5432 cache:6379; do kubectl expose pod \${to%:*} --port=\${to#*:}; done
    kubectl expose pod web --name=peers --port=80 --cluster-ip=None; sleep 20`)
  for (const [name, container, , fields] of cases) pod(name, container, fields)
  const writer =
    '{ name: writer, image: acme/writer, volumeMounts: [{ name: d, mountPath: /out }] }'
  const probe = 'readinessProbe: { httpGet: { path: /today, port: 80 } }'
  create(
    'Pod',
    'news',
    `spec: { containers: [${writer}, { name: web, ${pages}, ${probe} }], volumes: [{ name: d }] }`,
  )
  c.advance(seconds(90))
})

it.each(cases)('explains the pod %s', (name, _, expected) => {
  expect(line(`pod/${name}`)).toMatch(expected)
})

it('names the stand-in that would write the page of a probe', () => {
  expect(line('pod/news')).toMatch(/writer shares that volume.*stand-in.*containers\[0\]\.image/)
})

it("doesn't take a typed command for the pod's own call", () => {
  run(
    `kubectl exec sound -- sh -c 'curl back; true'; kubectl exec allowed -- kubectl get nodes || true`,
  )
  expect(line('pod/sound') + line('pod/allowed')).toMatch(/ok\n.*ok\n/s)
})

it('drops a remark as soon as its cause is gone', () => {
  run(`kubectl create service clusterip back --tcp=80; kubectl delete netpol no-dns
    kubectl create role pod --verb=list --resource=pods`)
  for (const name of ['short', 'no-dns', 'role']) expect(line(`pod/${name}`)).toMatch(/ok\n/)
})

it('notices that the account of a running pod was deleted', () => {
  run('kubectl delete sa reader; sleep 40')
  expect(line('pod/allowed')).toMatch(/ok .*ServiceAccount reader was deleted/)
})
