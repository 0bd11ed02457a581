// Tests what a process sees from inside its container: user, hostname, files and limits.
import { describe, expect, it } from 'vitest'
import {
  cluster,
  events,
  execIn,
  logOf,
  pod,
  run,
  state,
} from '../../../testing/fixtures/node-fixture'
import type { Container, PodSpec } from '../../api/generated/core-v1'
import { isReady } from '../../api/machinery/conditions'
import { CONFIGMAPS } from '../../api/resources'
import { seconds } from '../../sim/time'

/** Runs a shell command in a container with these settings, and returns its output. */
function outputOf(
  command: string,
  container: Partial<Container> = {},
  spec: Partial<PodSpec> = {},
) {
  const node = cluster()
  const created = node.api.client.create(CONFIGMAPS, {
    metadata: { name: 'it', namespace: 'default' },
    data: { key: 'value\n' },
  })
  node.api.runTask(created)
  const defaults = { name: 'c', image: 'busybox:1.36', command: ['sleep', '3600'] }
  run(node.api, 'it', { ...spec, containers: [{ ...defaults, ...container }] })
  node.api.until(() => isReady(pod(node.api, 'it')))
  return execIn(node, 'it', ['sh', '-c', command]).shown
}

describe("a container's user", () => {
  it.each<[Partial<Container>, Partial<PodSpec>, string]>([
    [{}, {}, 'uid=0(root) gid=0(root) groups=0(root),10(wheel)\n'],
    [{ securityContext: { runAsUser: 1000 } }, {}, 'uid=1000 gid=0(root)\n'],
    [
      { securityContext: { runAsUser: 1001 } },
      {
        securityContext: { runAsUser: 1, runAsGroup: 3000, fsGroup: 2000, supplementalGroups: [7] },
      },
      'uid=1001 gid=3000 groups=7,2000,3000\n',
    ],
  ])('follows container %j and pod %j', (container, spec, id) => {
    expect(outputOf('id', container, spec).replace(/(\d+)\((?!root|wheel)\w+\)/g, '$1')).toBe(id)
  })

  it('has the capabilities that the security context leaves to root', () => {
    const capabilities = { drop: ['ALL'], add: ['NET_BIND_SERVICE'] }
    const command = 'grep -E "CapEff" /proc/self/status'
    expect(outputOf(command)).toBe('CapEff:\t00000000a80425fb\n')
    expect(outputOf(command, { securityContext: { capabilities } })).toBe(
      'CapEff:\t0000000000000400\n',
    )
    const privileged = { securityContext: { privileged: true } }
    expect(outputOf(command, privileged)).toBe('CapEff:\t000001ffffffffff\n')
  })
})

it.each([
  [
    { allowPrivilegeEscalation: false },
    'Effective uid: 1000',
    /^ip: RTNETLINK answers: Op.* permitted$/,
  ],
  [{}, 'Effective uid: 0', /^ip: RTNETLINK answers: Operation not permitted$/],
  [{ privileged: true, runAsUser: 0 }, 'Effective uid: 0', /doesn't simulate ip link add/],
])(
  'allows privilege escalation and network changes as the security context specifies: %j',
  (context, uid, expectedError) => {
    const { api, runtime } = cluster()
    const image = 'registry.k8s.io/e2e-test-images/nonewprivs:1.4'
    const command = ['ip', 'link', 'add', 'dummy0', 'type', 'dummy']
    run(api, 'it', {
      restartPolicy: 'Never',
      containers: [
        { name: 'who', image, securityContext: { runAsUser: 1000, ...context } },
        { name: 'link', image: 'busybox', command, securityContext: context },
      ],
    })
    api.advance(seconds(20))
    const { containers } = runtime().pod(pod(api, 'it')?.metadata.uid ?? '')
    const [who, link] = ['who', 'link'].map((name) => {
      const id = containers.find(({ config }) => config.name === name)?.id ?? ''
      return (runtime().logs(id) ?? []).map(({ text }) => text).join()
    })
    expect(who).toBe(uid)
    expect(link).toMatch(expectedError)
  },
)

describe('the hostname of a pod with a subdomain', () => {
  const spec = { hostname: 'a', subdomain: 'web' }
  it.each([
    [{}, 'a', 'a.web.default.svc.cluster.local\ta'],
    [
      { setHostnameAsFQDN: true },
      'a.web.default.svc.cluster.local',
      'a.web.default.svc.cluster.local\ta',
    ],
  ])('%j', (more, name, line) => {
    const shown = outputOf('hostname; cat /etc/hosts', {}, { ...spec, ...more })
    expect(shown).toMatch(new RegExp(`^${name}\n`))
    expect(shown).toContain(`\t${line}\n`)
  })

  it("is rejected when the FQDN exceeds Linux's limit", () => {
    const { api } = cluster()
    const subdomain = 'x'.repeat(63)
    run(api, 'it', {
      setHostnameAsFQDN: true,
      subdomain,
      containers: [{ name: 'c', image: 'nginx' }],
    })
    api.advance(seconds(5))
    expect(events(api, 'it').join()).toContain(
      'is too long (64 characters is the max, 92 characters',
    )
  })
})

describe("a container's files and settings", () => {
  const volumes = [
    { name: 'map', configMap: { name: 'it', defaultMode: 0o400 } },
    { name: 'empty', emptyDir: {} },
    { name: 'small', emptyDir: { medium: 'Memory', sizeLimit: '1Ki' } },
  ]
  const mounts = [
    { name: 'map', mountPath: '/map' },
    { name: 'map', mountPath: '/one', subPath: 'key' },
    { name: 'empty', mountPath: '/empty' },
    { name: 'small', mountPath: '/small' },
  ]

  it.each([
    ['pwd', '/srv/deep\n'],
    ['cat /etc/hostname; tail -n 1 /etc/hosts | cut -f 2', 'it\nit\n'],
    ['grep nameserver /etc/resolv.conf', 'nameserver 10.96.0.10\n'],
    ['readlink /map/key; cat /map/key /one', '..data/key\nvalue\nvalue\n'],
    ['stat -L -c "%a" /map/key', '440\n'],
    ['ls -la /map | grep -c " 1970 "', '0\n'],
    ['stat -c "%a %g" /empty', '2777 2000\n'],
    ['echo x > /map/new', "sh: can't create /map/new: Read-only file system\n"],
    ['head -c 2000 /dev/zero > /small/x || echo full', 'full\n'],
    ['sysctl kernel.shm_rmid_forced', 'kernel.shm_rmid_forced = 1\n'],
    ['grep -E "NoNew|Secc" /proc/self/status | cut -f 2 | xargs', '1 2\n'],
    ['tr "\\0" " " < /proc/1/cmdline', 'sleep 3600 '],
    ['echo seen > /proc/1/fd/1; echo ok', 'ok\n'],
  ])('%s', (command, shown) => {
    const securityContext = { allowPrivilegeEscalation: false }
    const container = { workingDir: '/srv/deep', volumeMounts: mounts, securityContext }
    const sysctls = [{ name: 'kernel.shm_rmid_forced', value: '1' }]
    const seccompProfile = { type: 'RuntimeDefault' }
    const spec = { volumes, securityContext: { fsGroup: 2000, sysctls, seccompProfile } }
    expect(outputOf(command, container, spec)).toContain(shown)
  })
})

it('resizes a running container in place, and restarts it only if its resizePolicy requires it', () => {
  const node = cluster()
  const { api } = node
  const resizePolicy = [{ resourceName: 'memory', restartPolicy: 'RestartContainer' }]
  const resources = { requests: { cpu: '100m' }, limits: { cpu: '200m', memory: '100Mi' } }
  const container = {
    name: 'c',
    image: 'busybox',
    command: ['sleep', '999'],
    resizePolicy,
    resources,
  }
  run(api, 'it', { terminationGracePeriodSeconds: 1, containers: [container] })
  api.until(() => isReady(pod(api, 'it')))
  const resize = (limits: object) => {
    const body = { spec: { containers: [{ name: 'c', resources: { limits } }] } }
    const contentType = 'application/strategic-merge-patch+json'
    const path = '/api/v1/namespaces/default/pods/it/resize'
    const { status } = api.runTask(api.client.send({ method: 'PATCH', path, contentType, body }))
    expect(status).toBe(200)
    api.advance(seconds(20))
    const files = ['cpu.max', 'cpu.weight', 'memory.max'].map((name) => `/sys/fs/cgroup/${name}`)
    return execIn(node, 'it', ['cat', ...files])
      .shown.split('\n')
      .slice(0, 3)
  }
  expect(resize({ cpu: '300m' })).toEqual(['30000 100000', '17', '104857600'])
  expect(state(api, 'it')?.restartCount).toBe(0)
  expect(resize({ memory: '200Mi' })).toEqual(['30000 100000', '17', '209715200'])
  expect(state(api, 'it')?.restartCount).toBe(1)
  expect(events(api, 'it')).toContain('Killing: Container c resize requires restart')
})

describe('a hostPath volume', () => {
  it.each([
    ['Directory', '/nowhere', '/nowhere is not a directory'],
    ['File', '/etc', '/etc is not a file'],
    ['Socket', '/etc/passwd', '/etc/passwd is not a socket file'],
    ['DirectoryOrCreate', '/new/one', undefined],
    ['FileOrCreate', '/tmp/new', undefined],
  ])('is checked against type %s: %s', (type, path, reason) => {
    const { api } = cluster()
    const volumes = [{ name: 'v', hostPath: { path, type } }]
    const volumeMounts = [{ name: 'v', mountPath: '/v' }]
    run(api, 'it', { volumes, containers: [{ name: 'c', image: 'nginx', volumeMounts }] })
    api.advance(seconds(10))
    const failed = `FailedMount: MountVolume.SetUp failed for volume "v" : hostPath type check failed: ${reason}`
    expect(events(api, 'it').includes(failed)).toBe(reason !== undefined)
    expect(isReady(pod(api, 'it'))).toBe(reason === undefined)
  })
})

it('lets a container chroot into its node, as `kubectl debug node` does', () => {
  const node = cluster()
  const volumes = [{ name: 'host-root', hostPath: { path: '/' } }]
  const volumeMounts = [{ name: 'host-root', mountPath: '/host' }]
  const container = { name: 'c', image: 'busybox', command: ['sleep', '999'], volumeMounts }
  run(node.api, 'it', { volumes, containers: [container] })
  node.api.until(() => isReady(pod(node.api, 'it')))
  const shown = (script: string) =>
    execIn(node, 'it', ['chroot', '/host', 'sh', '-c', script]).shown
  expect(shown('cat /etc/hostname; pwd; touch /srv/x; ls /srv')).toBe('worker-1\n/\nx\n')
  expect(execIn(node, 'it', ['ls', '/host/srv']).shown).toBe('x\n')
  expect(execIn(node, 'it', ['chroot', '/nowhere'])).toEqual({
    shown: "chroot: can't change root directory to '/nowhere': No such file or directory\n",
    code: 1,
  })
})

it("evicts a pod that exceeds an emptyDir's sizeLimit", () => {
  const { api } = cluster()
  const volumes = [{ name: 'cache', emptyDir: { sizeLimit: '1Ki' } }]
  const volumeMounts = [{ name: 'cache', mountPath: '/cache' }]
  const command = ['sh', '-c', 'head -c 5000 /dev/zero > /cache/x; exec sleep 3600']
  const container = { name: 'c', image: 'busybox:1.36', command, volumeMounts }
  run(api, 'it', { volumes, terminationGracePeriodSeconds: 1, containers: [container] })
  api.advance(seconds(30))
  const message = 'Usage of EmptyDir volume "cache" exceeds the limit "1Ki". '
  expect(pod(api, 'it')?.status).toMatchObject({ phase: 'Failed', reason: 'Evicted', message })
})

describe('an exec command', () => {
  it.each([
    ['true', 0],
    ['exit 7', 7],
    ['nothing', 127],
    ['/etc/passwd', 126],
    ['kill -9 $$', 137],
    ['kill $$', 143],
  ])('%s exits with %d', (script, code) => {
    const node = cluster()
    run(node.api, 'it', { containers: [{ name: 'c', image: 'nginx' }] })
    node.api.until(() => isReady(pod(node.api, 'it')))
    expect(execIn(node, 'it', ['sh', '-c', script]).code).toBe(code)
  })

  it("reads the client's stdin, or an immediate EOF without it", () => {
    const node = cluster()
    run(node.api, 'it', { containers: [{ name: 'c', image: 'nginx' }] })
    node.api.until(() => isReady(pod(node.api, 'it')))
    expect(execIn(node, 'it', ['cat'], 'hello\n')).toEqual({ shown: 'hello\n', code: 0 })
    expect(execIn(node, 'it', ['cat'])).toEqual({ shown: '', code: 0 })
  })
})

it('resumes an idle container on a request, without a restart or duplicate log lines', () => {
  const node = cluster()
  const { api, runtime } = node
  run(api, 'it', { containers: [{ name: 'c', image: 'nginx' }] })
  api.until(() => isReady(pod(api, 'it')))
  api.advance(seconds(60))
  const log = () => logOf(runtime(), pod(api, 'it')?.metadata.uid ?? '')
  const before = log()
  expect(execIn(node, 'it', ['curl', '-s', 'localhost']).shown).toContain('Welcome to nginx!')
  expect(log().startsWith(before)).toBe(true)
  expect(log().slice(before.length)).toMatch(
    /^\n127.*"GET \/ HTTP\/1.1" 200[^\n]*$|^\n10.*"GET \/ HTTP\/1.1" 200[^\n]*$/,
  )
  expect(state(api, 'it')?.restartCount).toBe(0)
})
