import { describe, expect, it } from 'vitest'
import {
  cluster,
  events,
  execIn,
  run,
  shell,
  state,
} from '../../../../testing/fixtures/node-fixture'
import { CONFIGMAPS, SECRETS } from '../../../api/resources'
import { seconds } from '../../../sim/time'
import { parseEnvFile } from './env-file'

const node = cluster(
  {},
  { 'var/lib/kubelet/seccomp/audit.json': '{"defaultAction": "SCMP_ACT_LOG"}' },
)
const { api } = node
const metadata = { namespace: 'default', name: 'settings' }
api.runTask(api.client.create(CONFIGMAPS, { metadata, data: { 'a.conf': 'a' } }))
api.runTask(api.client.create(SECRETS, { metadata }))

/** A failure after an init container shows only in the sync that retries it. */
const retryDelayMax = seconds(15)

let count = 0
/** Creates a pod, and returns its name once the kubelet has tried to start it. */
function start(spec: object): string {
  const name = `pod-${count++}`
  run(api, name, { restartPolicy: 'Never', ...spec })
  api.advance(seconds(6))
  return name
}

describe('a Localhost profile', () => {
  const withProfile = (field: string, localhostProfile: string) => ({
    securityContext: { [field]: { type: 'Localhost', localhostProfile } },
    ...shell('sleep 99'),
  })

  it.each([
    ['seccompProfile', 'open /var/lib/kubelet/seccomp/missing: no such file or directory'],
    ['appArmorProfile', 'apparmor profile not found missing'],
  ])('must exist on the node: %s', (field, message) => {
    expect(state(api, start(withProfile(field, 'missing')))?.state?.waiting).toEqual({
      reason: 'CreateContainerError',
      message: expect.stringContaining(message),
    })
  })

  it('is loaded, and reported as not enforced', () => {
    const name = start(withProfile('seccompProfile', 'audit.json'))
    expect(state(api, name)?.ready).toBe(true)
    expect(events(api, name)).toContainEqual(expect.stringMatching(/^Simulated: .*seccompProfile/))
  })
})

describe('a config volume', () => {
  const mounting = (mount: object) => ({
    volumes: [{ name: 'v', configMap: { name: 'settings' } }],
    ...shell('sleep 99', { volumeMounts: [{ name: 'v', ...mount }] }),
  })

  it.each([
    [{ configMap: { name: 'settings' } }, ': configmap references non-existent config key: b'],
    [{ secret: { secretName: 'settings' } }, ': references non-existent secret key: b'],
  ])('reports a missing key: %j', (volume, message) => {
    const [[type, source] = []] = Object.entries(volume)
    const volumes = [{ name: 'v', [`${type}`]: { ...source, items: [{ key: 'b', path: 'b' }] } }]
    const name = start({ ...mounting({ mountPath: '/v' }), volumes })
    expect(events(api, name)).toContainEqual(expect.stringContaining(message))
  })

  it('has a directory for a subPath that names no key', () => {
    const name = start(mounting({ mountPath: '/opt/b.conf', subPath: 'b.conf' }))
    expect(execIn(node, name, ['cat', '/opt/b.conf']).shown).toContain('Is a directory')
  })

  it.each([
    { mountPath: '/etc/group' },
    { mountPath: '/etc/group', subPath: 'b.conf' },
    { mountPath: '/tmp', subPath: 'a.conf' },
  ])('must be of the same type as its mount point: %j', (mount) => {
    expect(state(api, start(mounting(mount)))?.state?.terminated).toMatchObject({
      reason: 'StartError',
      message: expect.stringMatching(/error mounting .* not a directory$/),
    })
  })
})

describe('an emptyDir that an init container has prepared', () => {
  const prepared = (script: string, container: object) => ({
    volumes: [{ name: 'v', emptyDir: {} }],
    initContainers: shell(script, { name: 'init', volumeMounts: [{ name: 'v', mountPath: '/v' }] })
      .containers,
    ...shell('sleep 99', container),
  })

  it.each([
    ['out', 'failed to prepare subPath for volumeMount "v" of container "c"'],
    ['out/new', 'failed to create subPath directory for volumeMount "v" of container "c"'],
    ['in/new', undefined],
  ])('gives a subPath no way out through a symlink: %s', (subPath, message) => {
    const volumeMounts = [{ name: 'v', mountPath: '/m', subPath }]
    const name = start(prepared('cd /v; ln -s /etc out; mkdir d; ln -s d in', { volumeMounts }))
    api.advance(retryDelayMax)
    expect(state(api, name)?.state?.waiting?.message).toBe(message)
    expect(state(api, name)?.ready).toBe(message === undefined)
  })

  it('provides the variables of fileKeyRef', () => {
    const withKey = (key: string) => {
      const env = [{ name: 'A', valueFrom: { fileKeyRef: { volumeName: 'v', path: 'e', key } } }]
      return start(prepared(`echo "MOOD='calm'" > /v/e`, { env }))
    }
    expect(execIn(node, withKey('MOOD'), ['sh', '-c', 'echo $A']).shown).toBe('calm\n')
    const name = withKey('NONE')
    api.advance(retryDelayMax)
    expect(state(api, name)?.state?.waiting?.message).toContain('"NONE" not found')
  })
})

it.each([
  ["# note\n\n  B='x' # note\nA='1\n#2'\nA='3'", '1\n#2'],
  ["B='x'\n", ''],
  ['A=1', undefined],
  ['B="x"\nA=\'1\'', undefined],
  ["A='1''2'", undefined],
])('parseEnvFile reads A from %j', (text, value) => {
  expect(parseEnvFile(text, 'A')).toBe(value)
})

it("leaves out the image's groups under supplementalGroupsPolicy Strict, and reports the user", () => {
  const groupsUnder = (supplementalGroupsPolicy: string) => {
    const securityContext = { runAsUser: 1000, runAsGroup: 30, supplementalGroupsPolicy }
    const image = 'registry.k8s.io/e2e-test-images/agnhost:2.53'
    return state(api, start({ securityContext, ...shell('sleep 99', { image }) }))?.user?.linux
  }
  expect(groupsUnder('Merge')).toEqual({ uid: 1000, gid: 30, supplementalGroups: [30, 50_000] })
  expect(groupsUnder('Strict')?.supplementalGroups).toEqual([30])
})

it.each([
  ['0', 7],
  ['3', 8],
  ['4', 0],
])("ends a Python script's branch for the index %s with code %i", (value, exitCode) => {
  const script = `import os, sys
slot = int(os.getenv("SLOT"))
if os.environ["SLOT"] == '0':
    print("first")
    sys.exit(7)
elif slot % 2 != 0:
    sys.exit(8)
else:
    pass`
  const container = { image: 'python', command: ['python3', '-c', script] }
  const name = start(shell('', { ...container, env: [{ name: 'SLOT', value }] }))
  expect(state(api, name)?.state?.terminated?.exitCode).toBe(exitCode)
})

it.each(['busybox', 'debian'])('ends a loop of the shell that is PID 1 on SIGINT: %s', (image) => {
  const name = start(shell('while true; do sleep 1; done', { image }))
  execIn(node, name, ['sh', '-c', 'kill -INT 1'])
  api.advance(seconds(3))
  expect(state(api, name)?.state?.terminated?.exitCode).toBe(130)
})

it('shows OOMKilled before CrashLoopBackOff', () => {
  const resources = { limits: { memory: '16Mi' } }
  const name = start({ restartPolicy: 'Always', ...shell('tail /dev/zero', { resources }) })
  expect(state(api, name)).toMatchObject({ state: { terminated: { reason: 'OOMKilled' } } })
  api.until(() => state(api, name)?.state?.waiting?.reason === 'CrashLoopBackOff')
})

it("doesn't ask to install a package that the image has", () => {
  const name = start({ containers: [{ name: 'c', image: 'nginx' }] })
  expect(execIn(node, name, ['apt', 'install', 'curl'])).toEqual({
    shown: expect.stringContaining('curl is already the newest version'),
    code: 0,
  })
})

it('records an event for the fields that have no effect', () => {
  const notices = (spec: object) =>
    events(api, start({ ...spec, ...shell('true') })).filter((text) => text.startsWith('Simulated'))
  expect(notices({ hostIPC: false })).toEqual([])
  expect(notices({ hostIPC: true })).toEqual([
    "Simulated: Kubarium doesn't simulate spec.hostIPC. The pod keeps its own /dev/shm.",
  ])
})
