// What clients print when a server dies, stops, or loses a kept connection. The values are those of
// Debian 12's curl 7.88.1 and nginx 1.22.1, on loopback.
import { beforeAll, expect, it } from 'vitest'
import { workstationAt } from '../workstation/workstation'
import { scenario } from './scenario'

const c = scenario({ masters: 1, workers: 2 })
const user = workstationAt(c)

function run(line: string): string {
  const { stdout, stderr } = user.type(line)
  return `${stdout}${stderr}`
}

const format = `-o /dev/null -w '%{http_code} %{time_total}\\n'`
const curl = (url: string) => `kubectl exec client -- curl -sS -m 20 ${format} ${url}`
/** Runs a command one second into a request, and waits for the pods afterwards. */
const during = (url: string, command: string) =>
  run(`${curl(url)} & sleep 1; ${command}; wait; sleep 30`)
const podCount = (script: string) =>
  Number(run(`kubectl exec client -- sh -c '${script}' | grep ^Hostname | sort -u | wc -l`))
const tenTimes = (url: string) => `for i in $(seq 10); do curl -s ${url}; done`

beforeAll(() => {
  c.boot()
  run(`kubectl run client --image=curlimages/curl --overrides='{"spec":{"nodeName":"worker-1"}}' -- sleep 1d
kubectl run slow --image=stefanprodan/podinfo --overrides='{"spec":{"nodeName":"worker-2"}}' --port=9898 --expose
kubectl create deployment who --image=traefik/whoami --replicas=4; kubectl expose deployment who --port=80`)
  c.apply(`apiVersion: v1
kind: ConfigMap
metadata: { name: front }
data:
  default.conf: |
    upstream pool { server who:80; keepalive 8; }
    server {
      location / { proxy_pass http://slow:9898; proxy_connect_timeout 2s; }
      location /impatient/ { proxy_pass http://slow:9898/; proxy_read_timeout 1s; }
      location /kept { proxy_pass http://pool; proxy_http_version 1.1; proxy_set_header Connection ""; }
      location /closed { proxy_pass http://pool; }
    }
---
apiVersion: v1
kind: Pod
metadata: { name: front, labels: { app: front } }
spec:
  nodeName: worker-1
  volumes: [{ name: config, configMap: { name: front } }]
  containers: [{ name: main, image: "nginx:1.22", volumeMounts: [{ name: config, mountPath: /etc/nginx/conf.d }] }]`)
  run('kubectl expose pod front --port=80; sleep 40')
})

it('balances connections, and not requests', () => {
  expect(podCount('curl -s "who/?[1-20]"')).toBe(1)
  expect(podCount('curl -s -H "Connection: close" "who/?[1-20]"')).toBeGreaterThan(1)
  expect(podCount(tenTimes('front/kept'))).toBe(1)
  expect(podCount(tenTimes('front/closed'))).toBeGreaterThan(1)
})

it("replaces nginx's kept connection when its pod is gone", () => {
  run('kubectl delete pod -l app=who; sleep 10')
  expect(run(curl('front/kept'))).toMatch(/^200 /)
})

it("separates nginx's timeouts for connecting and for reading", () => {
  expect(run(curl('front/delay/3'))).toMatch(/^200 3\./)
  expect(run(curl('front/impatient/delay/3'))).toMatch(/^504 1\./)
  expect(run('kubectl logs front')).toContain('timed out) while reading response header')
})

it('closes a request when its server is killed', () => {
  const output = during('slow:9898/delay/9', 'lab crashContainer --pod slow')
  expect(output).toContain('curl: (52) Empty reply from server')
  expect(output).toMatch(/^000 [01]\./m)
  expect(during('front/delay/9', 'lab crashContainer --pod slow')).toMatch(/^502 [01]\./m)
  expect(run('kubectl logs front')).toContain('upstream prematurely closed connection')
})

it('lets curl connect again when a reused connection dies', () => {
  const output = during('-v slow:9898 slow:9898/delay/9', 'lab crashContainer --pod slow')
  expect(output).toContain('* Connection died, retrying a fresh connect (retry count: 1)')
  expect(output).toContain('curl: (7) Failed to connect to slow port 9898')
  run('kubectl wait --for=condition=Ready pod slow --timeout=2m')
})

it('finishes a request on SIGQUIT, and closes it on SIGTERM', () => {
  const signal = (name: string) => `kubectl exec front -- sh -c 'kill -${name} 1'`
  expect(during('front/delay/5', signal('QUIT'))).toMatch(/^200 5\./m)
  expect(during('front/delay/5', signal('TERM'))).toContain('curl: (52) Empty reply from server')
})

it('times a request out when its machine dies', () => {
  expect(during('slow:9898/delay/9', 'lab powerOff worker-2')).toContain(
    'curl: (28) Operation timed out',
  )
})
