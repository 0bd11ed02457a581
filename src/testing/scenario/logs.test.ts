import { beforeAll, describe, expect, it } from 'vitest'
import type { ApiResponse } from '#engine/client/request'
import { minutes, seconds } from '#engine/sim/time'
import { nodeIsReady } from './queries'
import { type Scenario, scenario } from './scenario'

const pods = `apiVersion: v1
kind: Pod
metadata: {name: web}
spec: {nodeName: worker-1, containers: [{name: web, image: 'nginx:1.27'}]}
---
apiVersion: v1
kind: Pod
metadata: {name: hello}
spec: {nodeName: worker-1, restartPolicy: Never, containers: [{name: c, image: hello-world}]}
---
apiVersion: v1
kind: Pod
metadata: {name: two}
spec:
  nodeName: worker-2
  initContainers: [{name: setup, image: 'busybox:1.37', command: [sh, -c, 'echo preparing']}]
  containers:
  - name: ticks
    image: busybox:1.37
    command: [sh, -c, 'i=0; while true; do echo "tick $i"; i=$((i+1)); sleep 1; done']
  - name: crash
    image: busybox:1.37
    command: [sh, -c, 'echo begin; echo "fatal: ünlucky" >&2; sleep 1; exit 3']
---
apiVersion: v1
kind: Pod
metadata: {name: nopull}
spec: {nodeName: worker-1, containers: [{name: c, image: 'registry.invalid/none:1'}]}
---
apiVersion: v1
kind: Pod
metadata: {name: unbound}
spec: {nodeSelector: {no: where}, containers: [{name: c, image: 'busybox:1.37'}]}
`

function log(c: Scenario, pod: string, query: { readonly [name: string]: string } = {}) {
  const path = `/api/v1/namespaces/default/pods/${pod}/log`
  return c.sendRaw({ method: 'GET', path, query })
}

const messageOf = ({ body }: ApiResponse) => (body as { message?: string }).message

function startPods(): Scenario {
  const c = scenario({ masters: 1, workers: 2 })
  c.boot()
  c.apply(pods)
  c.until('web runs', () => log(c, 'web').status === 200 && log(c, 'web').body !== '')
  return c
}

describe('logs', () => {
  let c: Scenario
  let early: ApiResponse

  beforeAll(() => {
    c = scenario({ masters: 1, workers: 2 })
    c.boot()
    c.apply(pods)
    c.until('the pod exists', () => log(c, 'web').status !== 404)
    early = log(c, 'web')
    c.until('the container runs', () => log(c, 'web').status === 200)
    c.until(
      'two has restarted',
      () => log(c, 'two', { container: 'crash', previous: '1' }).status === 200,
    )
    for (const reason of ["image can't be pulled", 'trying and failing to pull image']) {
      const message = `container "c" in pod "nopull" is waiting to start: ${reason}`
      c.until(message, () => messageOf(log(c, 'nopull')) === message)
    }
    c.advance(seconds(10))
  })

  it('return an error while the container is being created', () => {
    expect(early.status).toBe(400)
    expect(messageOf(early)).toBe(
      'container "web" in pod "web" is waiting to start: ContainerCreating',
    )
  })

  it('of a web server record its startup and each request', () => {
    c.request('outside', `http://${podIp(c, 'web')}/missing`)
    const lines = String(log(c, 'web').body).split('\n')
    expect(lines.some((line) => /\[notice\] 1#1: nginx\/1\.27\.\d+$/.test(line))).toBe(true)
    expect(lines.at(-2)).toMatch(
      /^[\d.]+ - - \[01\/Jan\/2026:00:\d\d:\d\d \+0000\] "GET \/missing HTTP\/1\.1" 404 \d+ "-" "curl/,
    )
  })

  it('of an image without a shell appear once', () => {
    expect(String(log(c, 'hello').body).match(/Hello from Docker!/g)).toHaveLength(1)
  })

  it.each<[string, string, { readonly [name: string]: string }, RegExp]>([
    ['the output of an init container', 'two', { container: 'setup' }, /^preparing\n$/],
    ['stdout and stderr', 'two', { container: 'crash' }, /^begin\nfatal: ünlucky\n$/],
    [
      'the previous container instance',
      'two',
      { container: 'crash', previous: 'true' },
      /^begin\nfatal: ünlucky\n$/,
    ],
    ['the last lines', 'two', { container: 'ticks', tailLines: '2' }, /^tick \d+\ntick \d+\n$/],
    ['no lines', 'two', { container: 'ticks', tailLines: '0' }, /^$/],
    [
      'the lines of the last seconds',
      'two',
      { container: 'ticks', sinceSeconds: '2' },
      /^(tick \d+\n){2}$/,
    ],
    [
      'the lines since a time',
      'two',
      { container: 'ticks', sinceTime: '2040-01-01T00:00:00Z' },
      /^$/,
    ],
    ['a limited number of bytes', 'two', { container: 'ticks', limitBytes: '10' }, /^tick 0\ntic$/],
    [
      'only complete characters',
      'two',
      { container: 'crash', limitBytes: '14' },
      /^begin\nfatal: $/,
    ],
    [
      'timestamps',
      'two',
      { container: 'ticks', tailLines: '1', timestamps: 'true' },
      /^2026-01-01T00:00:\d\d\.\d{6}000Z tick \d+\n$/,
    ],
  ])('return %s', (_, pod, query, text) => {
    const { status, body } = log(c, pod, query)
    expect(status).toBe(200)
    expect(body).toMatch(text)
  })

  it.each<[string, { readonly [name: string]: string }, number, string]>([
    [
      'two',
      {},
      400,
      'a container name must be specified for pod two, choose one of: [ticks crash] or one of the init containers: [setup]',
    ],
    ['two', { container: 'x' }, 400, 'container x is not valid for pod two'],
    [
      'two',
      { container: 'ticks', previous: 'true' },
      400,
      'previous terminated container "ticks" in pod "two" not found',
    ],
    ['nobody', {}, 404, 'pods "nobody" not found'],
    [
      'web',
      { tailLines: '-1' },
      422,
      'PodLogOptions "web" is invalid: tailLines: Invalid value: -1: must be greater than or equal to 0',
    ],
    [
      'web',
      { limitBytes: '0', sinceSeconds: '0' },
      422,
      'PodLogOptions "web" is invalid: [limitBytes: Invalid value: 0: must be greater than 0, sinceSeconds: Invalid value: 0: must be greater than 0]',
    ],
    ['web', { tailLines: 'x' }, 400, 'strconv.ParseInt: parsing "x": invalid syntax'],
    ['web', { follow: 'true' }, 400, 'a log is followed on a stream'],
  ])('of %s with %j are rejected with the upstream message', (pod, query, status, message) => {
    const response = log(c, pod, query)
    expect([response.status, messageOf(response)]).toEqual([status, message])
  })

  it('of an unscheduled pod return 204 No Content', () => {
    expect(log(c, 'unbound')).toMatchObject({ status: 204 })
  })
})

describe('the log of a pod', () => {
  it('can be followed until its container ends', () => {
    const c = startPods()
    c.until('the ticks container runs', () => log(c, 'two', { container: 'ticks' }).status === 200)
    let text = ''
    let end: ApiResponse | undefined
    c.runReadOnly(() => {
      const path = '/api/v1/namespaces/default/pods/two/log'
      const query = { container: 'ticks', follow: 'true', tailLines: '1' }
      c.cluster.outside.watch(
        { method: 'GET', path, query },
        {
          onEvent: () => c.fail('a log stream sent a watch event'),
          onText: (part) => {
            text += part
          },
          onClose: (response) => {
            end = response
          },
        },
      )
    })
    c.advance(seconds(5))
    expect(text).toMatch(/^(tick \d+\n){5,7}$/)
    expect(end).toBeUndefined()
    c.perform({ type: 'crashContainer', pod: 'two', container: 'ticks' })
    c.until('the stream ends', () => end !== undefined, seconds(2))
    expect(end).toMatchObject({ status: 200 })
  })

  it.each([
    ['whose kubelet is dead', 'connect: connection refused'],
    ['whose machine is isolated', 'i/o timeout'],
  ])('%s cannot be retrieved', (which, reason) => {
    const c = startPods()
    if (which === 'whose kubelet is dead') c.machine('worker-1').crash('kubelet')
    else c.machine('worker-1').isolate()
    const { status, body } = log(c, 'web', { tailLines: '5' })
    expect(status).toBe(500)
    const url = 'https://192.168.1.1:10250/containerLogs/default/web/web?tailLines=5'
    expect(body).toEqual({
      kind: 'Status',
      apiVersion: 'v1',
      metadata: {},
      status: 'Failure',
      message: `Get "${url}": dial tcp 192.168.1.1:10250: ${reason}`,
      code: 500,
    })
  })

  it('outlives its container and a power cut', () => {
    const c = startPods()
    const crash = { container: 'crash', previous: 'true' }
    c.until('the crash container has exited once', () => log(c, 'two', crash).status === 200)
    c.perform({ type: 'restart', machine: 'worker-2' })
    c.until(
      'the worker is NotReady or powered on again',
      () => !nodeIsReady(c, 'worker-2') || c.machine('worker-2').power === 'on',
    )
    c.until(
      'the kubelet responds',
      () => log(c, 'two', { container: 'ticks', previous: 'true' }).status === 200,
      minutes(3),
    )
    expect(log(c, 'two', { container: 'ticks', previous: 'true' }).body).toMatch(/^tick 0\n/)
    c.until(
      'the crash container has run again',
      () => log(c, 'two', crash).body === 'begin\nfatal: ünlucky\n',
    )
  })
})

function podIp(c: Scenario, name: string): string {
  const pod = c.sendRaw({ method: 'GET', path: `/api/v1/namespaces/default/pods/${name}` })
  return (pod.body as { status: { podIP: string } }).status.podIP
}
