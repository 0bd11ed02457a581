import { beforeAll, describe, expect, it } from 'vitest'
import { type Scenario, scenario } from '../../../../testing/scenario/scenario'
import { EVENTS, INGRESSES, PODS } from '../../../api/resources'
import { minutes, seconds } from '../../../sim/time'

const echo = (name: string, text: string) => `
apiVersion: v1
kind: Pod
metadata: { name: ${name}, labels: { app: ${name} } }
spec: { containers: [{ name: c, image: "hashicorp/http-echo:1.0", args: ["-text=${text}"] }] }
---
apiVersion: v1
kind: Service
metadata: { name: ${name} }
spec: { selector: { app: ${name} }, ports: [{ port: 80, targetPort: 5678 }] }
---`

const menu = `${echo('tea', 'a cup of tea')}${echo('coffee', 'a cup of coffee')}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: menu, annotations: { nginx.ingress.kubernetes.io/ssl-passthrough: 'true' } }
spec:
  rules:
    - http:
        paths:
          - { path: /tea, pathType: Prefix, backend: { service: { name: tea, port: { number: 80 } } } }
          - { path: /coffee, pathType: Exact, backend: { service: { name: coffee, port: { number: 80 } } } }
`

function runCommand(c: Scenario, line: string): string {
  const future = c.inject('test.type', () => c.cluster.type({ session: 'test', line }))
  if (typeof future === 'string') return c.fail(future)
  c.until(`"${line}" has ended`, () => future.done)
  const { stdout = '', stderr = '' } = future.value ?? {}
  return stdout + stderr
}

const addressOf = (c: Scenario, name: string) =>
  c.get(INGRESSES, `default/${name}`)?.status?.loadBalancer?.ingress?.[0]?.ip

const slow = `
apiVersion: v1
kind: Pod
metadata: { name: slow, labels: { app: slow } }
spec: { containers: [{ name: c, image: "registry.k8s.io/e2e-test-images/agnhost:2.53", args: [netexec] }] }
---
apiVersion: v1
kind: Service
metadata: { name: slow }
spec: { selector: { app: slow }, ports: [{ port: 8080 }] }
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: slow, annotations: { nginx.ingress.kubernetes.io/proxy-read-timeout: '1' } }
spec:
  rules:
    - http:
        paths:
          - { path: /shell, pathType: Prefix, backend: { service: { name: slow, port: { number: 8080 } } } }
`

const logCommand = 'kubectl logs -n ingress-nginx --tail=-1 -l app.kubernetes.io/name=ingress-nginx'

describe('ingress-nginx', () => {
  let c: Scenario
  beforeAll(() => {
    c = scenario({ masters: 1, workers: 1, ingress: true })
    c.boot()
  })

  it('publishes the address of an Ingress, routes by path, and writes events and an access log', () => {
    c.apply(menu)
    expect(c.get(INGRESSES, 'default/menu')?.spec?.ingressClassName).toBe('nginx')
    c.until('the Ingress has an address', () => addressOf(c, 'menu') !== undefined, minutes(1))
    const address = addressOf(c, 'menu')
    expect(address).toBe('192.168.0.80')
    c.advance(seconds(5))
    expect(c.request('outside', `http://${address}/tea`)).toMatchObject({
      status: 200,
      body: 'a cup of tea\n',
    })
    expect(c.request('internet', `http://${address}/tea/green?x=1`)).toMatchObject({
      status: 200,
      body: 'a cup of tea\n',
    })
    expect(c.request('outside', `http://${address}/coffee`).body).toBe('a cup of coffee\n')
    const missing = c.request('outside', `http://${address}/teapot`)
    expect(missing.status).toBe(404)
    expect(missing.body).toContain('<center>nginx</center>')

    const events = c.list(EVENTS, 'default').filter(({ reason }) => reason === 'Sync')
    expect(events[0]).toMatchObject({
      message: 'Scheduled for sync',
      source: { component: 'nginx-ingress-controller' },
    })
    const log = runCommand(c, logCommand)
    expect(log).toMatch(
      /^[\d.]+ - - \[01\/Jan\/2026:00:0\d:\d\d \+0000\] "GET \/tea HTTP\/1.1" 200 13 "-" "curl\/8.17.0" \d+ 0.00\d \[default-tea-80\] \[\] 10.244.1.\d+:5678 13 0.00\d 200 [0-9a-f]{32}$/m,
    )

    const notice = "Kubarium doesn't simulate the annotation ssl-passthrough, so it has no effect"
    expect(log.match(/Kubarium.*/g)).toEqual([notice, notice])
    const warnings = c
      .list(EVENTS, 'default')
      .filter(({ type, involvedObject }) => type === 'Warning' && involvedObject.kind !== 'Node')
    expect(warnings.map(({ message }) => message)).toEqual([notice])

    c.delete(PODS, 'default/tea')
    c.until('tea has no pod', () => c.get(PODS, 'default/tea') === undefined, minutes(1))
    c.advance(seconds(5))
    const empty = c.request('outside', `http://${address}/tea`)
    expect(empty.status).toBe(503)
    expect(empty.body).toContain('<h1>503 Service Temporarily Unavailable</h1>')
  })

  it('sends a GET that timed out again, but not a POST', () => {
    c.apply(slow)
    c.advance(seconds(20))
    for (const method of ['GET', 'POST']) {
      runCommand(c, `curl -u jane:x -X ${method} '192.168.0.80/shell?cmd=sleep%209'`)
    }
    const log = runCommand(c, logCommand)
    const timeouts = log.matchAll(/timed out .* while reading response header .* request: "(\w+)/g)
    expect([...timeouts].map(([, method]) => method).sort()).toEqual(['GET', 'GET', 'GET', 'POST'])
    expect(log).toMatch(/ - jane \[.*"POST \S+ HTTP\/1.1" 504 /)
  })
})
