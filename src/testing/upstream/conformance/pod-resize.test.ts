// Ports of `test/e2e/common/node/pod_resize.go`, with the checks of its `podresize` and `cgroups`
// frameworks.
import { beforeAll, beforeEach, describe, expect, it } from 'vitest'
import type { Pod } from '#engine/api/generated/core-v1'
import { isReady } from '#engine/api/machinery/conditions'
import { busybox, Suite } from './suite'

let s: Suite

beforeAll(() => {
  s = new Suite()
})

beforeEach(() => s.beginTest())

/** A container's CPU in millicores, and its memory in mebibytes. */
interface Size {
  readonly cpu?: number
  readonly cpuLimit?: number
  readonly memory?: number
  readonly memoryLimit?: number
}

const name = 'resize-test'
const tags = '[MinimumKubeletVersion:1.34] [Conformance]'

function resourcesOf({ cpu, cpuLimit, memory, memoryLimit }: Size) {
  const list = (millicores: number | undefined, mebibytes: number | undefined) => ({
    ...(millicores && { cpu: `${millicores}m` }),
    ...(mebibytes && { memory: `${mebibytes}Mi` }),
  })
  const limits = cpuLimit || memoryLimit ? { limits: list(cpuLimit, memoryLimit) } : {}
  return { requests: list(cpu, memory), ...limits }
}

const containersOf = (sizes: readonly Size[]) =>
  sizes.map((size, index) => ({ name: `c${index + 1}`, resources: resourcesOf(size) }))

/** The weights that upstream accepts: those of runc before and since 1.3.2. */
function expectedWeights(millicores = 0): string[] {
  const shares = Math.max(2, Math.floor((millicores * 1024) / 1000))
  const log = Math.log2(shares)
  const quadratic = shares === 2 ? 1 : Math.ceil(10 ** ((log * log + 125 * log) / 612 - 7 / 34))
  return [1 + Math.floor(((shares - 2) * 9999) / 262_142), quadratic].map(String)
}

function verifyCgroups(sizes: readonly Size[]): void {
  expect(s.exec(name, 'mount -t cgroup2', 'c1').stdout).toContain('/sys/fs/cgroup')
  for (const [index, { cpu, cpuLimit, memoryLimit }] of sizes.entries()) {
    const read = (file: string) =>
      s.exec(name, `head -n 1 /sys/fs/cgroup/${file}`, `c${index + 1}`).stdout.trim()
    expect(read('memory.max')).toBe(memoryLimit ? String(memoryLimit * 2 ** 20) : 'max')
    expect(read('cpu.max')).toBe(`${cpuLimit ? Math.max(1_000, cpuLimit * 100) : 'max'} 100000`)
    expect(expectedWeights(cpu)).toContain(read('cpu.weight'))
  }
}

function verifyResized(sizes: readonly Size[]): void {
  const isActuated = ({ metadata, status }: Pod) =>
    status.observedGeneration === metadata.generation &&
    !status.conditions?.some(({ type }) => type.startsWith('PodResize'))
  s.until('the resize is actuated', () => isActuated(s.pod(name)) && isReady(s.pod(name)))
  const { spec, status } = s.pod(name)
  for (const [index, { resources }] of containersOf(sizes).entries()) {
    expect(spec.containers[index]?.resources).toEqual(resources)
    expect(status.containerStatuses?.[index]?.resources).toEqual(resources)
    expect(status.containerStatuses?.[index]?.allocatedResources).toEqual(resources.requests)
    expect(status.containerStatuses?.[index]?.restartCount).toBe(0)
  }
  verifyCgroups(sizes)
}

function create(sizes: readonly Size[]): void {
  const script = 'grep Cpus_allowed_list /proc/self/status | cut -f2 && sleep 1d'
  const securityContext = { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } }
  const common = { image: busybox, command: ['/bin/sh'], args: ['-c', script], securityContext }
  s.start(name, {
    os: { name: 'linux' },
    restartPolicy: 'OnFailure',
    terminationGracePeriodSeconds: 0,
    securityContext: {
      runAsNonRoot: true,
      runAsUser: 1000,
      seccompProfile: { type: 'RuntimeDefault' },
    },
    containers: containersOf(sizes).map((container) => ({ ...container, ...common })),
  })
  verifyResized(sizes)
}

function patch(sizes: readonly Size[]): void {
  const { status } = s.send({
    method: 'PATCH',
    path: s.path('pods', `${name}/resize`),
    contentType: 'application/strategic-merge-patch+json',
    body: { spec: { containers: containersOf(sizes) } },
  })
  expect(status).toBe(200)
  verifyResized(sizes)
}

function patchAndRollBack(original: readonly Size[], resized: readonly Size[]): void {
  create(original)
  patch(resized)
  patch(original)
}

/** Returns Guaranteed containers. Like upstream, it adds 2m and 2Mi for each position. */
const guaranteed = (cpus: readonly number[], memories: readonly number[]): Size[] =>
  cpus.map((millicores, index) => {
    const [cpu, memory] = [millicores + 2 * index, (memories[index] as number) + 2 * index]
    return { cpu, cpuLimit: cpu, memory, memoryLimit: memory }
  })

describe('[sig-node] Pod InPlace Resize Container', () => {
  it.each([
    [
      'increase cpu & mem on c1, c2, decrease cpu & mem on c3 - net increase',
      [25, 25, 15],
      [40, 40, 30],
    ],
    [
      'increase cpu & mem on c1, decrease cpu & mem on c2, c3 - net decrease',
      [25, 15, 15],
      [40, 30, 30],
    ],
    ['increase: CPU (c1,c3), memory (c2, c3) ; decrease: CPU (c2)', [25, 15, 25], [35, 40, 40]],
  ])(`guaranteed pods with multiple containers 3 containers - %s ${tags}`, (_, cpus, memories) => {
    patchAndRollBack(guaranteed([20, 20, 20], [35, 35, 35]), guaranteed(cpus, memories))
  })

  it(`burstable pods - extended 6 containers - various operations performed (including adding limits and requests) ${tags}`, () => {
    create([{ cpu: 20 }, { memory: 35 }, { cpu: 20, memory: 35 }, { cpu: 20 }, { memory: 35 }])
    patch([
      { cpu: 25, cpuLimit: 35 },
      { memory: 30, memoryLimit: 50 },
      { cpu: 20, memory: 30 },
      { cpu: 15, memory: 35 },
      { cpu: 20, memory: 40 },
    ])
  })

  it(`burstable pods - extended resize with equivalents ${tags}`, () => {
    patchAndRollBack([{ cpu: 2, cpuLimit: 10 }], [{ cpu: 1, cpuLimit: 5 }])
  })

  it(`resize pod via the replace endpoint ${tags}`, () => {
    create([{ cpu: 20, memory: 35 }])
    const pod = s.pod(name)
    expect(pod.metadata.generation).toBe(1)
    const desired = { cpu: 25, memory: 40 }
    const containers = [{ ...pod.spec.containers[0], resources: resourcesOf(desired) }]
    const path = s.path('pods', `${name}/resize`)
    const body = { ...pod, spec: { ...pod.spec, containers } }
    expect(s.send({ method: 'PUT', path, body }).body).toMatchObject({
      metadata: { generation: 2 },
    })
    verifyResized([desired])
    expect(s.get(path).body).toEqual(s.get(s.path('pods', name)).body)
  })
})
