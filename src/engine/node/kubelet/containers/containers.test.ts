import { describe, expect, it } from 'vitest'
import type { ApiFixture } from '../../../../testing/fixtures/api-fixture'
import {
  cluster,
  events,
  eventsOf,
  logOf,
  pod,
  run,
  state,
} from '../../../../testing/fixtures/node-fixture'
import type { Container, Service } from '../../../api/generated/core-v1'
import { isReady } from '../../../api/machinery/conditions'
import { SERVICES } from '../../../api/resources'
import { minutes, seconds } from '../../../sim/time'

/**
 * Creates a pod with one container and advances the clock by `after`. Returns the container's
 * status and log, and the pod's phase.
 */
function runOne(container: Partial<Container>, more: object = {}, after = seconds(20)) {
  const { api, runtime } = cluster()
  run(api, 'it', { ...more, containers: [{ name: 'c', image: 'busybox:1.36', ...container }] })
  api.advance(after)
  const uid = pod(api, 'it')?.metadata.uid ?? ''
  return {
    api,
    status: state(api, 'it'),
    phase: pod(api, 'it')?.status?.phase,
    log: logOf(runtime(), uid),
  }
}

const never = { restartPolicy: 'Never' }

describe("a container's command", () => {
  it.each<[string, Partial<Container>, string]>([
    ['args replace CMD', { args: ['sleep', '3600'] }, 'running'],
    [
      'command replaces ENTRYPOINT and CMD',
      { image: 'nginx', command: ['sleep', '9999'] },
      'running',
    ],
    ['args follow ENTRYPOINT', { image: 'hashicorp/http-echo', args: ['-text=hi'] }, 'running'],
    [
      'an entrypoint script prepends its program to flags',
      { image: 'redis:7', args: ['--port', '7000'] },
      'running',
    ],
    ['a shell without stdin exits', {}, 'exit 0'],
    ['debian without stdin exits', { image: 'debian:12' }, 'exit 0'],
    ['a REPL without stdin exits', { image: 'python:3.12-slim' }, 'exit 0'],
    ['a shell with a tty keeps running', { tty: true }, 'running'],
    ['a REPL with stdin keeps running', { image: 'node:22', stdin: true }, 'running'],
    ['the container exits when nginx daemonizes', { image: 'nginx', command: ['nginx'] }, 'exit 0'],
    [
      'an entrypoint script fails on an unknown command',
      { image: 'nginx', args: ['frobnicate'] },
      'exit 127',
    ],
  ])('%s', (_, container, expected) => {
    const { state } = runOne(container, never).status ?? {}
    const { exitCode } = state?.terminated ?? {}
    expect(state?.running ? 'running' : `exit ${exitCode}`).toBe(expected)
  })

  it.each([
    [['sleep 3600'], 'exec: "sleep 3600": executable file not found in $PATH'],
    [['exit', '1'], 'exec: "exit": executable file not found in $PATH'],
    [['/no/such'], 'exec: "/no/such": stat /no/such: no such file or directory'],
  ])('%j cannot be started', (command, reason) => {
    const { api, status, phase } = runOne({ command }, never)
    const startedAt = '1970-01-01T00:00:00Z'
    expect(status?.state?.terminated).toMatchObject({
      exitCode: 128,
      reason: 'StartError',
      startedAt,
    })
    expect(status?.state?.terminated?.message).toContain(reason)
    expect(phase).toBe('Failed')
    expect(
      events(api, 'it').some((text) => text.startsWith('Failed: Error: ') && text.includes(reason)),
    ).toBe(true)
  })

  it('is retried with back-off after a failed start', () => {
    const { status } = runOne({ command: ['nothing'] }, {}, seconds(600))
    expect(status?.state?.waiting?.reason).toBe('CrashLoopBackOff')
    expect(status?.lastState?.terminated?.reason).toBe('StartError')
  })
})

describe('an ephemeral container', () => {
  it("runs once next to the other containers and does not affect the pod's readiness", () => {
    const { api, runtime } = cluster()
    run(api, 'it', { containers: [{ name: 'c', image: 'nginx:1.27' }] })
    api.until(() => state(api, 'it')?.ready === true)
    const debug = { name: 'debug', image: 'busybox', command: ['sh', '-c', 'echo hi; sleep 9'] }
    const path = '/api/v1/namespaces/default/pods/it/ephemeralcontainers'
    const body = { spec: { ephemeralContainers: [debug, { name: 'typo', image: 'ngnix' }] } }
    const contentType = 'application/strategic-merge-patch+json'
    api.runTask(api.client.send({ method: 'PATCH', path, contentType, body }))
    api.advance(seconds(5))
    const statuses = () => pod(api, 'it')?.status?.ephemeralContainerStatuses
    expect(statuses()?.[0]).toMatchObject({ name: 'debug', ready: false, state: { running: {} } })
    expect(statuses()?.[1]?.state?.waiting?.reason).toMatch(/^(ErrImagePull|ImagePullBackOff)$/)
    const started = eventsOf(api, 'Started').map(({ involvedObject }) => involvedObject.fieldPath)
    expect(started).toEqual(['spec.containers{c}', 'spec.ephemeralContainers{debug}'])
    api.advance(seconds(60))
    expect(statuses()?.[0]).toMatchObject({
      restartCount: 0,
      state: { terminated: { exitCode: 0 } },
    })
    expect(isReady(pod(api, 'it'))).toBe(true)
    expect(logOf(runtime(), pod(api, 'it')?.metadata.uid ?? '')).toContain('hi')
  })
})

it.each([
  [{}, 'it'],
  [{ hostname: 'web' }, 'web'],
  [{ hostname: 'web', hostnameOverride: 'shop.example.com' }, 'shop.example.com'],
  [{ hostNetwork: true }, 'worker-1'],
])('derives the hostname from the pod spec: %j', (spec, name) => {
  expect(runOne({ command: ['hostname'] }, { ...never, ...spec }).log).toBe(name)
})

it('reaches other containers of the pod at localhost, and resolves hostAliases', () => {
  const { api, runtime } = cluster()
  run(api, 'web', { containers: [{ name: 'c', image: 'nginx' }] })
  api.until(() => isReady(pod(api, 'web')))
  const ip = pod(api, 'web')?.status?.podIP ?? ''
  const names = ['localhost', 'http://127.0.0.1:80', 'it', 'shop.local/x']
  const script = `sleep 5; cat /etc/hosts; for h in ${names.join(' ')}; do wget -qO- $h; done; sleep 99`
  run(api, 'it', {
    hostAliases: [{ ip, hostnames: ['shop', 'shop.local'] }],
    containers: [
      { name: 'web', image: 'nginxdemos/hello:plain-text' },
      { name: 'c', image: 'busybox', command: ['sh', '-c', script] },
    ],
  })
  api.advance(seconds(20))
  const log = logOf(runtime(), pod(api, 'it')?.metadata.uid ?? '')
  expect(log).toContain(`${pod(api, 'it')?.status?.podIP}\tit\n`)
  expect(log).toContain(`# Entries added by HostAliases.\n${ip}\tshop\tshop.local\n`)
  expect(log.match(/^Server name: it$/gm)).toHaveLength(3)
  expect(log).toContain('wget: server returned error: HTTP/1.1 404')
})

it("reports a container's resources and volume mounts in its status", () => {
  const mounts = { volumeMounts: [{ name: 'v', mountPath: '/v', readOnly: true }] }
  const spec = { volumes: [{ name: 'v', emptyDir: {} }] }
  const { status } = runOne({ command: ['sleep', '9'], ...mounts }, spec)
  expect(status?.resources).toEqual({})
  expect(status?.volumeMounts?.[0]).toEqual({
    name: 'v',
    mountPath: '/v',
    readOnly: true,
    recursiveReadOnly: 'Disabled',
  })
})

describe('images with an unknown program', () => {
  const image = 'example-corp/thing:1.0'

  it('run as servers under restartPolicy Always or with a port, and otherwise exit', () => {
    expect(runOne({ image }).status?.state?.running).toBeDefined()
    expect(runOne({ image }, never).phase).toBe('Succeeded')
    expect(runOne({ image, ports: [{ containerPort: 80 }] }, never).phase).toBe('Running')
    const initContainers = [{ name: 'migrate', image }]
    expect(runOne({ image }, { initContainers }).phase).toBe('Running')
  })

  it.each([
    ['alpine/git', { args: ['--version'] }, 'git version 2.49.1'],
    [
      'perl:5.40',
      { command: ['perl', '-Mbignum=bpi', '-wle', 'print bpi(30)'] },
      '3.14159265358979323846264338328',
    ],
  ])('%s prints its output and exits', (image, more, printed) => {
    const { phase, log } = runOne({ image, ...more }, never)
    expect([phase, log]).toEqual(['Succeeded', printed])
  })
})

describe('container termination', () => {
  const fails = (script: string, more: Partial<Container> = {}) =>
    runOne({ command: ['sh', '-c', script], ...more }, never).status?.state?.terminated

  it('reports the message in the termination log', () => {
    expect(fails('echo out of paper > /dev/termination-log; exit 2')?.message).toBe(
      'out of paper\n',
    )
    expect(fails('echo x > /tmp/end', { terminationMessagePath: '/tmp/end' })?.message).toBe('x\n')
    expect(fails('echo lost; exit 1')?.message).toBeUndefined()
  })

  it('reports the tail of the log after a failure under FallbackToLogsOnError', () => {
    const terminationMessagePolicy = 'FallbackToLogsOnError'
    expect(fails('echo one; echo two; exit 1', { terminationMessagePolicy })?.message).toBe(
      'one\ntwo\n',
    )
    expect(fails('echo fine', { terminationMessagePolicy })?.message).toBeUndefined()
  })

  it.each([
    [{ operator: 'In', values: [42] }, 42, true],
    [{ operator: 'In', values: [42] }, 7, false],
    [{ operator: 'NotIn', values: [42] }, 7, true],
    [{ operator: 'NotIn', values: [42] }, 42, false],
  ])(
    'applies restartPolicyRules before the restart policy: %j, exit %d',
    (exitCodes, code, restarts) => {
      const restartPolicyRules = [{ action: 'Restart', exitCodes }]
      const command = ['sh', '-c', `sleep 1; exit ${code}`]
      const result = runOne({ command, restartPolicy: 'Never', restartPolicyRules }, never)
      expect([(result.status?.restartCount ?? 0) > 0, result.phase]).toEqual([
        restarts,
        restarts ? 'Running' : 'Failed',
      ])
    },
  )

  it('backs off when a restart rule restarts the container', () => {
    const exitCodes = { operator: 'In', values: [42] }
    const restartPolicyRules = [{ action: 'Restart', exitCodes }]
    const command = ['sh', '-c', 'exit 42']
    const { status, phase } = runOne(
      { command, restartPolicy: 'Never', restartPolicyRules },
      never,
      seconds(600),
    )
    expect(status?.state?.waiting?.reason).toBe('CrashLoopBackOff')
    expect(phase).toBe('Running')
  })

  it('restarts every container of the pod under a RestartAllContainers rule', () => {
    const { api } = cluster()
    const image = 'busybox:1.36'
    const action = 'RestartAllContainers'
    const restartPolicyRules = [{ action, exitCodes: { operator: 'In', values: [42] } }]
    const command = ['sh', '-c', 'sleep 5; exit 42']
    const watcher = { name: 'watcher', image, command, restartPolicy: 'Never', restartPolicyRules }
    run(api, 'learner', {
      ...never,
      initContainers: [{ name: 'prepare', image, command: ['true'] }],
      containers: [watcher, { name: 'worker', image, command: ['sleep', '3600'] }],
    })
    api.until(() => pod(api, 'learner')?.status?.containerStatuses?.[1]?.restartCount === 1)
    const { status } = pod(api, 'learner') ?? {}
    const all = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])]
    expect(all.map(({ restartCount }) => restartCount)).toEqual([1, 1, 1])
    expect(status?.conditions?.find((c) => c.type === 'AllContainersRestarting')?.status).toBe(
      'False',
    )
    api.advance(seconds(12))
    expect(pod(api, 'learner')?.status?.phase).toBe('Running')
    expect(pod(api, 'learner')?.status?.containerStatuses?.[1]?.restartCount).toBeGreaterThan(1)
  })

  it("prefers the container's restart policy to the pod's", () => {
    const command = ['sh', '-c', 'exit 1']
    expect(
      runOne({ command, restartPolicy: 'OnFailure' }, never).status?.restartCount,
    ).toBeGreaterThan(0)
    expect(runOne({ command, restartPolicy: 'Never' }).phase).toBe('Failed')
  })
})

describe('a container that runs out of memory', () => {
  it.each([{ limits: { memory: '32Mi' } }, {}])('is OOM-killed: %j', (resources) => {
    const { status } = runOne(
      { command: ['sh', '-c', 'tail /dev/zero; sleep 9'], resources },
      never,
    )
    expect(status?.state?.terminated).toMatchObject({ reason: 'OOMKilled', exitCode: 137 })
  })
})

describe('container permissions', () => {
  const nonRoot = { securityContext: { runAsNonRoot: true } }

  it.each([
    ['nginx', {}, /^container has runAsNonRoot and image will run as root \(pod: "it_default\(/],
    ['memcached', {}, /image has non-numeric user \(memcache\), cannot verify user is non-root/],
    ['nginx', { runAsUser: 0 }, /^container's runAsUser breaks non-root policy/],
    ['nginxinc/nginx-unprivileged', {}, undefined],
    ['busybox', { runAsUser: 1000 }, undefined],
  ])('%s as %j under runAsNonRoot', (image, securityContext, message) => {
    const { status } = runOne({ image, args: ['sleep', '99'], securityContext }, nonRoot)
    const { waiting } = status?.state ?? {}
    if (message) expect(waiting?.reason).toBe('CreateContainerConfigError')
    if (message) expect(waiting?.message).toMatch(message)
    else expect(waiting).toBeUndefined()
  })

  it('allow writes only to writable mounts under readOnlyRootFilesystem', () => {
    const securityContext = { readOnlyRootFilesystem: true }
    const bare = runOne({ image: 'nginx', securityContext }, never)
    expect(bare.status?.state?.terminated?.exitCode).toBe(1)
    expect(bare.log).toContain(
      'mkdir() "/var/cache/nginx/client_temp" failed (30: Read-only file system)',
    )
    const volumeMounts = ['/var/cache/nginx', '/run'].map((mountPath) => ({ name: 'v', mountPath }))
    const volumes = [{ name: 'v', emptyDir: {} }]
    const mounted = runOne({ image: 'nginx', securityContext, volumeMounts }, { volumes })
    expect(mounted.status?.state?.running).toBeDefined()
    const readOnlyMounts = [{ name: 'v', mountPath: '/v', readOnly: true }]
    const onMount = ['sh', '-c', 'echo x > /x && echo x > /v/x || exit 6']
    const readOnlyMount = runOne(
      { command: onMount, volumeMounts: readOnlyMounts },
      { ...never, volumes },
    )
    expect(readOnlyMount.status?.state?.terminated?.exitCode).toBe(6)
    const command = ['sh', '-c', 'echo x > /x || exit 5']
    const written = runOne({ command, securityContext }, never)
    expect(written.status?.state?.terminated?.exitCode).toBe(5)
    expect(written.log).toContain("sh: can't create /x: Read-only file system")
  })

  it('do not allow binding a port that another container of the pod has bound', () => {
    const { api, runtime } = cluster()
    const nginxContainer = (name: string) => ({ name, image: 'nginx:1.27' })
    run(api, 'twins', { containers: [nginxContainer('one'), nginxContainer('two')] })
    api.advance(minutes(1))
    const counts = pod(api, 'twins')?.status?.containerStatuses?.map((c) => c.restartCount)
    expect(counts).toEqual([0, expect.any(Number)])
    expect(counts?.[1]).toBeGreaterThan(0)
    const log = logOf(runtime(), pod(api, 'twins')?.metadata.uid ?? '')
    expect(log).toContain('bind() to 0.0.0.0:80 failed (98: Address already in use)')
  })
})

describe('host ports', () => {
  const withHostPort = (hostIP?: string, protocol = 'TCP') => ({
    containers: [
      {
        name: 'c',
        image: 'nginx',
        ports: [{ containerPort: 80, hostPort: 8080, hostIP, protocol }],
      },
    ],
  })

  it('conflict only for the same protocol and an overlapping address', () => {
    const { api } = cluster()
    run(api, 'one', withHostPort('127.0.0.1'))
    run(api, 'other-address', withHostPort('10.0.2.1'))
    run(api, 'other-protocol', withHostPort(undefined, 'UDP'))
    run(api, 'everywhere', withHostPort())
    api.advance(seconds(10))
    const phases = ['one', 'other-address', 'other-protocol', 'everywhere'].map(
      (name) => pod(api, name)?.status?.phase,
    )
    expect(phases).toEqual(['Running', 'Running', 'Running', 'Failed'])
    expect(pod(api, 'everywhere')?.status?.reason).toBe('NodePorts')
  })
})

describe("a container's environment", () => {
  const print = { command: ['env'] }

  function service(
    api: ApiFixture,
    name: string,
    namespace: string,
    spec: Service['spec'],
  ): string {
    const body = { apiVersion: 'v1', kind: 'Service', metadata: { name, namespace }, spec }
    const created = api.runTask(api.client.create<Service>(SERVICES, body))
    if (!created.ok) throw new Error(created.error.message)
    api.advance(seconds(1))
    return created.value.spec?.clusterIP ?? ''
  }

  it('has PATH, HOSTNAME and the variables of the Services in its namespace', () => {
    const { api, runtime } = cluster()
    const ports = [
      { name: 'web-ui', port: 8080 },
      { name: 'dns', port: 53, protocol: 'UDP' },
    ]
    const ip = service(api, 'my-shop', 'default', { ports })
    service(api, 'headless', 'default', { clusterIP: 'None', ports })
    run(api, 'look', { ...never, containers: [{ name: 'c', image: 'busybox', ...print }] })
    run(api, 'off', {
      ...never,
      enableServiceLinks: false,
      containers: [{ name: 'c', image: 'busybox', ...print }],
    })
    api.advance(seconds(10))
    const log = (name: string) => logOf(runtime(), pod(api, name)?.metadata.uid ?? '').split('\n')
    expect(log('look')).toEqual(
      expect.arrayContaining([
        'PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin',
        'HOSTNAME=look',
        `MY_SHOP_SERVICE_HOST=${ip}`,
        'MY_SHOP_SERVICE_PORT=8080',
        'MY_SHOP_SERVICE_PORT_WEB_UI=8080',
        `MY_SHOP_PORT=tcp://${ip}:8080`,
        `MY_SHOP_PORT_53_UDP=udp://${ip}:53`,
        `MY_SHOP_PORT_53_UDP_ADDR=${ip}`,
      ]),
    )
    expect(log('look').some((line) => line.startsWith('HEADLESS'))).toBe(false)
    expect(log('off').some((line) => line.startsWith('MY_SHOP'))).toBe(false)
  })

  it("uses the node's allocatable for resourceFieldRef when the container has no limit", () => {
    const of = (name: string, resource: string, divisor?: string) => ({
      name,
      valueFrom: { resourceFieldRef: { resource, ...(divisor ? { divisor } : {}) } },
    })
    const env = [
      of('CPU', 'limits.cpu'),
      of('MEM', 'limits.memory', '1Mi'),
      of('ASKED', 'requests.cpu'),
    ]
    const { log } = runOne({ ...print, env }, never)
    expect(log.split('\n')).toEqual(expect.arrayContaining(['CPU=4', 'MEM=8092', 'ASKED=0']))
  })
})
