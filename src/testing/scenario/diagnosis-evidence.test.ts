// The causes that the diagnosis finds in calls, logs and probes, and states that last only a moment.
import { beforeAll, expect, it } from 'vitest'
import { formatDiagnosis } from '#engine/lab/diagnosis/text'
import { type Micros, millis, minutes } from '#engine/sim/time'
import { typistAt } from '../workstation/typist'
import { scenario } from './scenario'

const c = scenario(
  { masters: 1, workers: 1, workerMemory: '16Gi', storage: true },
  { freezes: false },
)
c.boot()
const { run } = typistAt(c)
const line = (id: string) => formatDiagnosis(c.cluster.diagnose(id), c.now)
const entry = (id: string) => c.cluster.diagnose(id).entries[0]

function expectNotStuckUntil(id: string, goal: RegExp, interval: Micros): void {
  const end = c.now + minutes(1)
  while (c.now < end && !goal.test(line(id)) && entry(id)?.state !== 'stuck') c.advance(interval)
  expect(line(id)).toMatch(goal)
}

function deploy(name: string, container: string, podFields = ''): void {
  c.apply(`
apiVersion: apps/v1
kind: Deployment
metadata: { name: ${name} }
spec:
  selector: { matchLabels: { app: ${name} } }
  template:
    metadata: { labels: { app: ${name} } }
    spec: { containers: [{ name: main, ${container} }], ${podFields} }`)
}

const env = (prefix: string, values: object) =>
  `env: ${JSON.stringify(Object.entries(values).map(([key, value]) => ({ name: prefix + key, value })))}`
const blog = (values: object) =>
  `image: wordpress, ${env('WORDPRESS_DB_', { HOST: 'db', USER: 'root', PASSWORD: 'p', ...values })}`
const script = (text: string, image = 'busybox') => `image: ${image}, command: [sh, -c, "${text}"]`
const proxy = (to: string) =>
  script(
    `echo 'server { location / { proxy_pass http://${to}; } }' > /etc/nginx/conf.d/default.conf; nginx -g 'daemon off;'`,
    'nginx',
  )
const mysql = `image: "mysql:8.0", ${env('MYSQL_', { ROOT_PASSWORD: 'p', DATABASE: 'wordpress' })}`
const probe = 'Probe: { httpGet: { path: /wp-login.php, port: 80 } }'
const mongo = `image: "mongo:7", ${env('MONGO_INITDB_ROOT_', { USERNAME: 'a', PASSWORD: 'p\n' })}`
const init = `initContainers: [{ name: hold, ${script('until wget -q web/up; do sleep 9; done')} }]`
const liveness = 'livenessProbe: { exec: { command: [cat, /up] }, failureThreshold: 90 }'
const hostPath = (name: string) =>
  `volumes: [{ name: d, hostPath: { path: /srv/${name}, type: DirectoryOrCreate } }]`
const mountAt = (path: string) => `volumeMounts: [{ name: d, mountPath: ${path} }]`
const postgres = (path: string, values = {}) =>
  `image: "postgres:16", ${env('', { POSTGRES_PASSWORD: 'p', ...values })}, ${mountAt(path)}`
const asUser = (container: string) =>
  `${container}, securityContext: { runAsUser: 1200 }, ${mountAt('/data')}`
const denied = /stuck .*user 1200 .* on volume d.*hostPath.*runAsUser\]/

const cases: readonly [name: string, container: string, RegExp, pod?: string][] = [
  ['sound', blog({}), /ok\n/],
  ['external', blog({ HOST: 'db.example.com' }), /ok\n/],
  ['host', blog({ HOST: 'bd' }), /stuck +Service bd doesn't exist.*env\[0\]/],
  ['local', blog({ HOST: 'localhost' }), /stuck .*port 3306.*env\[0\]/],
  ['schema', blog({ NAME: 'blog' }), /stuck .*Unknown database.*env\[3\]/],
  ['newline', blog({ PASSWORD: 'p\n' }), /stuck .*denied.*newline.*env\[2\]/],
  ['unready', `${blog({ PASSWORD: 'q' })}, readiness${probe}`, /stuck .*denied.*env\[2\]/],
  ['killed', `${blog({ PASSWORD: 'q' })}, liveness${probe}`, /stuck .*denied.*env\[2\]/],
  ['upstream', proxy('web:81'), /stuck +Service web has no port 81.*command/],
  ['sidecar', proxy('127.0.0.1:81'), /stuck +Nothing listens on port 81/],
  ['ends', script('echo set REGION'), /stuck .*code 0.*“set REGION”/],
  ['exits', script('echo set REGION; sleep 5; exit 3'), /stuck .*code 3.*“set REGION”/],
  ['long', script(`echo ${'x'.repeat(300)} reason; false`), /stuck .*….* reason”/],
  ['waits', 'image: nginx', /stuck .*waits for “wget -q web\/up”.*404/, init],
  ['doomed', `image: nginx, ${liveness}`, /ok .*liveness probe.*90 failures/],
  [
    'module',
    'image: "node:22-alpine", workingDir: /app, args: [node, ./a.js]',
    /“Error: Cannot find module '\/app\/a.js'”/,
  ],
  ['late', blog({ HOST: '$(WORDPRESS_DB_X):3306', X: 'db' }), /stuck .*defined later.*env\[0\]/],
  ['shell', blog({ HOST: '$STORE' }), /stuck .*shell's syntax.*env\[0\]/],
  ['unset', blog({ PASSWORD: '$(PW)' }), /stuck .*no variable PW.*env\[2\]/],
  ['argument', 'image: busybox, args: [sleep, $DELAY]', /stuck .*only \$\(DELAY\).*args\]/],
  ['above', postgres('/var/lib/postgresql'), /ok .*lost.*VOLUME.*mountPath\]/, hostPath('a')],
  ['beside', postgres('/data'), /ok .*data isn't on volume d\. \[/, hostPath('b')],
  ['moved', postgres('/data', { PGDATA: '/data/pg' }), /ok\n/, hostPath('c')],
  ['redirect', asUser(script('echo a > /data/a')), denied, hostPath('d')],
  ['gnu', asUser(script('mkdir /data/a', 'debian')), denied, hostPath('d')],
  ['relative', asUser(script('cd /data; touch a')), denied, hostPath('d')],
  [
    'owner',
    `${postgres('/var/lib/postgresql/data')}, securityContext: { runAsUser: 999 }`,
    /stuck .*fsGroup doesn't apply/,
    hostPath('d'),
  ],
  ['elsewhere', asUser(script('touch /etc/a')), /stuck .*Its log has/, hostPath('d')],
  ['mongo', mongo, /ok .*newline.*env\[1\]/],
]

beforeAll(() => {
  c.apply(`
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: rows }
spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }`)
  const mount = 'volumeMounts: [{ name: d, mountPath: /var/lib/mysql, subPath: db }]'
  deploy(
    'twins',
    `${mysql}, ${mount}`,
    'volumes: [{ name: d, persistentVolumeClaim: { claimName: rows } }]',
  )
  expectNotStuckUntil('persistentvolumeclaim/rows', /ok\n/, millis(2))
  deploy('db', mysql)
  deploy('web', 'image: nginx')
  run('kubectl expose deploy db --port=3306; kubectl expose deploy web --port=80; sleep 60')
  run('kubectl scale deploy twins --replicas=2; kubectl create job guess --image=acme/report')
  run('kubectl create job fails --image=busybox -- sh -c "echo no input; false"')
  for (const [name, container, , pod] of cases) deploy(name, container, pod)
  c.advance(minutes(3))
})

it.each(cases)('explains the Deployment %s after a request', (name, _, expected) => {
  const ip = run(`kubectl get pod -l app=${name} -o jsonpath='{.items[0].status.podIP}'`)
  c.request('worker-1', `http://${ip}`)
  expect(line(`deployment/${name}`)).toMatch(expected)
})

it('drops a failed call as soon as its Service exists', () => {
  run('kubectl expose deploy db --name=bd --port=3306')
  expect(entry('deployment/host')?.state).toBe('ok')
})

it('names the replicas that share a claim, also between two crashes', () => {
  expect(line('deployment/twins')).toMatch(/stuck .*locked.*spec\.replicas\]/)
})

it("quotes a Job's log, counts crashing pods, and names a stand-in", () => {
  expect(line('job/fails')).toContain('“no input”')
  expect(entry('deployment/ends')?.counts?.crashing).toBe(1)
  expect(entry('job/guess')?.standIn).toBe('acme/report')
  expect(entry('deployment/web')?.standIn).toBeUndefined()
})

it.each([
  ['Ingress', 'web', 'web'],
  ['Egress', 'sound', 'DNS'],
])('remarks on a request that an %s policy has dropped', (type, app, target) => {
  c.apply(`
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: door }
spec: { podSelector: { matchLabels: { app: ${app} } }, policyTypes: [${type}] }`)
  run('sleep 5; kubectl exec deploy/sound -- curl -m 3 web || true')
  expect(line(`deployment/${app}`)).toMatch(
    RegExp(`ok .*dropped a request from sound to ${target}`),
  )
  run('kubectl delete netpol door')
  expect(line(`deployment/${app}`)).toMatch(/ok\n/)
})

it('forgets a budget as soon as it is deleted', () => {
  run('kubectl create pdb keep --selector=app=web --min-available=1; kubectl cordon worker-1')
  expect(entry('machine/worker-1')?.cause?.type).toBe('drainBlocked')
  run('kubectl delete pdb keep')
  expect(entry('machine/worker-1')?.cause).toBeUndefined()
})

it("doesn't take an eviction for a wrong port", () => {
  run('kubectl uncordon worker-1; sleep 5; kubectl exec deploy/web -- fallocate -l 90G /tmp/big')
  expectNotStuckUntil('service/web', /waiting .*is still stopping/, millis(20))
})

it('quotes the error of a unit, and of a static pod', () => {
  run(
    'ssh worker-1 "echo : | sudo tee /var/lib/kubelet/config.yaml; sudo systemctl restart kubelet"',
  )
  run(
    `ssh master-1 "sudo sed -i s/--leader-elect/--nope/ /etc/kubernetes/manifests/kube-scheduler.yaml"`,
  )
  c.advance(minutes(1))
  expect(line('machine/worker-1')).toMatch(/stuck .*Its log has “failed .*config/)
  expect(line('machine/master-1')).toMatch(/stuck .*Its log has .*--nope/)
})
