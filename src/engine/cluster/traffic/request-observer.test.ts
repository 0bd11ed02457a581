import { readFileSync } from 'node:fs'
import { beforeAll, describe, expect, it } from 'vitest'
import { type Scenario, scenario } from '../../../testing/scenario/scenario'
import { workstationAt } from '../../../testing/workstation/workstation'
import { GATEWAYCLASSES, PODS } from '../../api/resources'
import { hopText, respondingPod } from '../../lab/traffic/hop-text'
import type { RequestCount } from '../../lab/traffic/requests'
import { HopTrace } from '../../node/network/request-trace'
import { millis, minutes, seconds } from '../../sim/time'
import { RequestObserver } from './request-observer'

const shop = readFileSync(new URL('../../../testing/fixtures/shop.yaml', import.meta.url), 'utf8')
const url = 'http://shop.example.com/api/'

/** Shortens a pod or a Service to the first word of its name. */
const app = (key = '?') => key.split('/').at(-1)?.split('-')[0]

/** Sums a field by `caller > Service > pod: outcome`, and leaves out zeros. */
function sums(c: Scenario, field: keyof RequestCount & ('recent' | 'total' | 'perSecond')) {
  const result: { [leg: string]: number } = {}
  for (const { route, outcome, [field]: value } of c.state.requests ?? []) {
    const leg = `${[route.caller, route.service, route.pod].map((key) => app(key)).join(' > ')}: ${outcome}`
    if (value > 0) result[leg] = Number(((result[leg] ?? 0) + value).toFixed(9))
  }
  return result
}

function run(c: Scenario, line: string): string {
  const { stdout, stderr } = workstationAt(c).type(line)
  return stdout + stderr
}

describe('the requests of a shop', () => {
  const c = scenario({ masters: 1, workers: 3, ingress: true, storage: true })
  const visits = (count: unknown) => ({
    'internet > ingress > ingress: ok': count,
    'ingress > frontend > frontend: ok': count,
    'frontend > api > api: ok': count,
    'api > db > db: ok': count,
  })
  const passedOn = {
    'internet > ingress > ingress: upstream error': 1,
    'ingress > frontend > frontend: upstream error': 1,
    'frontend > api > api: upstream error': 1,
  }
  /** Returns the legs that an action causes. */
  function legsOf(action: () => unknown) {
    c.advance(seconds(11))
    action()
    c.advance(millis(500))
    return sums(c, 'recent')
  }
  const visit = () => c.request('internet', url)
  const exec = (line: string) => () => run(c, `kubectl exec client -- ${line}`)
  const steps = () => visit().hops?.map((hop) => hopText(hop).replace(/-\w{8,10}-\w{5}\b/g, ''))

  beforeAll(() => {
    c.boot()
    c.apply(shop)
    run(c, 'kubectl delete cronjob/report hpa/api')
    run(c, 'kubectl run client --image=nicolaka/netshoot -l app=report -- sleep infinity')
    run(
      c,
      'kubectl run redis --image=redis; kubectl expose pod redis --port=6379 --cluster-ip=None',
    )
    c.advance(minutes(3))
  })

  it('are absent while only probes and the control plane send', () => {
    expect(c.state.requests).toBeUndefined()
  })

  it("have a stream's rate and count on every leg", () => {
    for (const perSecond of [5, 3]) {
      c.perform({ type: 'startTraffic', name: 'visitors', from: 'internet', url, perSecond })
      for (let i = 0; i < 10; i++) {
        c.advance(millis(730))
        expect(sums(c, 'perSecond')).toEqual(visits(expect.closeTo(perSecond, 6)))
      }
    }
    const sent = c.state.traffic?.[0]?.sent
    c.perform({ type: 'stopTraffic' })
    c.advance(seconds(1))
    expect(sums(c, 'total')).toEqual(visits(sent))
    expect(sums(c, 'perSecond')).toEqual({})
    for (const { route } of c.state.requests ?? []) {
      const isFirst = route.caller === 'internet'
      const hasGate = isFirst || app(route.caller) === 'ingress'
      expect(route.stream).toBe(isFirst ? 'visitors' : undefined)
      expect(app(route.entry)).toBe(isFirst ? 'worker' : '?')
      expect(route.gate).toBe(hasGate ? 'Ingress default/shop' : undefined)
    }
  })

  it('are traced to the database, in the order of arrival', () => {
    expect(app(respondingPod(visit()))).toBe('api')
    expect(steps()?.filter((text) => !/worker-|DNS/.test(text))).toMatchInlineSnapshot(`
      [
        "Service ingress-nginx/ingress-nginx-controller chose ingress-nginx/ingress-nginx-controller, the only endpoint on this node.",
        "Rule shop.example.com/ of Ingress shop (class nginx) leads to Service frontend.",
        "The controller chose frontend, one of 3 endpoints of Service frontend.",
        "frontend received the request, and called api.",
        "Service api chose api, its only endpoint.",
        "api received the request, and called db.",
        "NetworkPolicy db-clients allows ingress from api to db-0.",
        "db-0 answered on port 3306.",
        "api answered on port 80.",
        "frontend answered on port 80.",
        "ingress-nginx/ingress-nginx-controller answered on port 80.",
      ]
    `)
  })

  it.each([
    ['curl frontend', { 'client > frontend > frontend: ok': 1 }],
    ['wget -O- frontend', { 'client > frontend > frontend: ok': 1 }],
    ['nc -z db-0.db 3306', { 'client > db > db: ok': 1 }],
    [
      'sh -c "(echo ping; sleep 2; echo ping) | nc -w 3 redis 6379"',
      { 'client > redis > redis: ok': 2 },
    ],
    ['curl db:3306', { 'client > db > db: refused': 1 }],
    ['curl -m 1 frontend:81', { 'client > frontend > ?: no port': 1 }],
    ['curl nowhere', { 'client > ? > ?: no name': 1 }],
    ['curl api/wp-admin/index.php', { 'client > api > api: error': 1, 'api > db > db: ok': 1 }],
    ['sh -c "curl localhost; curl -k https://kubernetes; nslookup db; getent hosts x"', {}],
  ])('include those of `%s` in a pod', (line, legs) => {
    expect(legsOf(exec(line))).toEqual(legs)
  })

  it("include curl on a machine and on the user's computer", () => {
    const ip = c.get(PODS, 'default/client')?.status.podIP
    expect(legsOf(() => run(c, `ssh worker-1 curl ${ip}`))).toEqual({
      'worker > ? > client: refused': 1,
    })
    const [flag] = /--resolve \S+/.exec(run(c, `curl -X POST ${url}`)) ?? []
    expect(legsOf(() => run(c, `curl ${flag} ${url}`))).toEqual(visits(1))
  })

  it("reach an Ingress with wget's advice, and fail at a Service that doesn't exist", () => {
    run(c, 'kubectl create ingress typo --class=nginx --rule=shop.local/*=typo:80')
    c.advance(minutes(1))
    expect(run(c, 'curl shop.local')).toMatch('To reach Ingress typo, add --resolve shop.local:80:')
    const [line = ''] = /wget --header.*/.exec(run(c, 'wget shop.local')) ?? []
    expect(legsOf(() => run(c, line))).toEqual({
      'internet > ingress > ingress: upstream error': 1,
      'ingress > typo > ?: no endpoints': 1,
    })
  })

  it("reach a host below localhost, at another port, with curl's advice", () => {
    run(c, 'kubectl create ingress echo --class=nginx --rule=echo.localhost/*=typo:80')
    c.advance(minutes(1))
    const line = 'curl -k https://echo.localhost:8443/ping'
    const output = run(c, line)
    expect(output).toContain('Failed to connect to echo.localhost port 8443')
    expect(run(c, `${line} ${/--connect-to \S+:443/.exec(output)}`)).toContain('503')
  })

  it('name the route of a Gateway, whose mirrored copy fails on its own', () => {
    c.apply(`
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: { name: site }
spec:
  gatewayClassName: ${c.list(GATEWAYCLASSES)[0]?.metadata.name}
  listeners: [{ name: http, port: 80, protocol: HTTP, hostname: site.local }]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: { name: site }
spec:
  parentRefs: [{ name: site }]
  rules:
    - backendRefs: [{ name: frontend, port: 80 }]
      filters: [{ type: RequestMirror, requestMirror: { backendRef: { name: db, port: 3306 } } }]`)
    c.advance(minutes(1))
    const gate = 'HTTPRoute default/site'
    expect(c.request('internet', 'http://site.local').legs).toMatchObject([
      { caller: 'internet', gate },
      { gate, service: 'default/frontend' },
    ])
  })

  it('are denied as soon as a policy drops them', () => {
    const allow = (port: number) =>
      run(
        c,
        `kubectl patch netpol db-clients -p '{"spec":{"ingress":[{"ports":[{"port":${port}}]}]}}'`,
      )
    allow(1)
    const denied = { 'api > db > db: denied': 1 }
    expect(legsOf(() => c.inject('test', () => c.cluster.request('internet', url)))).toEqual(denied)
    expect(c.state.requests?.at(-1)).toMatchObject({
      policies: ['default/db-clients'],
      direction: 'ingress',
    })
    c.advance(seconds(5))
    expect(sums(c, 'recent')).toEqual({ ...denied, ...passedOn })
    const { hops, mend } = visit()
    expect(hops?.filter((hop) => 'fault' in hop)).toMatchObject([{ type: 'policy' }])
    expect(mend).toMatch('Add a NetworkPolicy for db-0')
    allow(3306)
  })

  it('are denied if an egress policy drops their DNS lookup', () => {
    c.apply(`
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: no-egress }
spec: { podSelector: { matchLabels: { app: api } }, policyTypes: [Egress] }`)
    expect(legsOf(visit)).toEqual({ ...passedOn, 'api > db > ?: denied': 1 })
    run(c, 'kubectl delete netpol no-egress')
  })

  it.each([
    ['db', { ...passedOn, 'api > db > ?: no endpoints': 1 }],
    [
      'api',
      {
        ...passedOn,
        'frontend > api > api: upstream error': undefined,
        'frontend > api > ?: no endpoints': 1,
      },
    ],
    [
      'frontend',
      {
        'internet > ingress > ingress: upstream error': 1,
        'ingress > frontend > ?: no endpoints': 1,
      },
    ],
  ])('fail at Service %s if it has no endpoints', (name, legs) => {
    run(c, `kubectl set selector service ${name} app=typo`)
    c.advance(seconds(30))
    expect(legsOf(visit)).toEqual(legs)
    expect(visit().mend).toMatch(`Check service/${name} spec.selector.`)
    run(c, `kubectl set selector service ${name} app=${name}`)
  })

  it('fail without DNS, except in nginx, which resolved its upstream at startup', () => {
    run(c, 'kubectl -n kube-system set selector service kube-dns k8s-app=typo')
    expect(legsOf(visit)).toEqual({ ...passedOn, 'api > db > ?: no name': 1 })
    run(c, 'kubectl -n kube-system set selector service kube-dns k8s-app=kube-dns')
  })

  it("time out at a dead worker's pods, even if the proxy's retry succeeds", () => {
    c.advance(seconds(11))
    c.machine(c.get(PODS, 'default/db-0')?.spec.nodeName ?? '').powerOff('abrupt')
    const dbIp = c.get(PODS, 'default/db-0')?.status.podIP
    c.request('outside', `http://${dbIp}:3306`)
    c.advance(millis(500))
    expect(sums(c, 'recent')).toEqual({ 'worker > ? > db: timeout': 1 })
    const legs = legsOf(() => {
      for (let i = 0; i < 6; i++) {
        c.inject('test', () => c.cluster.request('internet', 'http://shop.example.com'))
      }
      c.advance(seconds(6))
    })
    expect(legs).toEqual({
      'internet > ingress > ingress: ok': 6,
      'ingress > frontend > frontend: ok': 6,
      'ingress > frontend > frontend: timeout': 2,
    })
  })
})

it("counts a timeout at the dead node behind a cloud's load balancer", () => {
  const c = scenario({ masters: 1, workers: 1, provider: 'cloud' })
  c.boot()
  run(c, 'kubectl run web --image=nginx; kubectl expose pod web --port=80 --type=LoadBalancer')
  c.advance(minutes(2))
  const balancer = c.state.provider?.balancers[0]?.ip
  c.machine('worker-1').powerOff('abrupt')
  c.request('internet', `http://${balancer}`)
  c.advance(seconds(1))
  expect(c.state.requests).toMatchObject([
    { route: { balancer, entry: 'worker-1', service: 'default/web' }, outcome: 'timeout' },
  ])
})

describe('a stream from a shell on a worker', () => {
  /** Powers off the shell's worker, which has no web pod. */
  function play(onStep: (c: Scenario) => unknown = () => {}) {
    const c = scenario({ masters: 1, workers: 2 })
    c.boot()
    const onWorker2 = `--overrides='{"spec":{"nodeName":"worker-2"}}'`
    run(c, `kubectl run web --image=nginx --port=80 --expose ${onWorker2}`)
    run(
      c,
      `kubectl run loop --image=busybox ${onWorker2} -- sh -c 'while sleep 1; do wget -O- web; done'`,
    )
    c.advance(seconds(30))
    c.perform({ type: 'startTraffic', from: 'outside', url: 'http://web.default' })
    for (let i = 0; i < 100; i++) {
      if (i === 15) c.machine('worker-1').powerOff('abrupt')
      c.advance(millis(130))
      onStep(c)
    }
    return c.state
  }
  let state: Scenario['state']
  beforeAll(() => {
    state = play()
  })

  it('moves to a running worker without a failure or a delay', () => {
    expect(state.traffic).toMatchObject([{ worker: 'worker-2', failed: 0 }])
    expect(state.traffic?.[0]?.recent.latency?.p95Micros).toBeLessThan(millis(20))
  })

  it('has the same counts and trace hash, however often they are read', () => {
    const { requests, traceHash } = play((c) => c.state)
    expect(requests?.map(({ route }) => route.caller)).toContain('pod/default/loop')
    expect([requests, traceHash]).toEqual([state.requests, state.traceHash])
  })

  it('has the same trace hash without counting', () => {
    const { prototype } = RequestObserver
    const { startTrace } = prototype
    prototype.startTrace = () => new HopTrace()
    try {
      const { requests, traceHash } = play()
      expect([requests, traceHash]).toEqual([undefined, state.traceHash])
    } finally {
      prototype.startTrace = startTrace
    }
  })
})
