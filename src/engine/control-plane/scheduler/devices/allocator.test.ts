import { expect, it } from 'vitest'
import type {
  Device,
  DeviceClaim,
  ExactDeviceRequest,
  ResourceSliceSpec,
} from '../../../api/generated/resource-v1'
import { nodeOf } from '../testing/fixtures'
import { Allocator, poolDevices, requestsOf } from './allocator'

const metadata = { namespace: 'default', name: 'x' }
const gpu = (name: string, numa: number, memory = '8Gi'): Device => ({
  name,
  attributes: { numa: { int: numa }, 'other.io/firmware': { version: `1.${numa}.0` } },
  capacity: { memory: { value: memory } },
})
const pool = { name: 'p', generation: 1, resourceSliceCount: 1 }
const slice = {
  driver: 'gpu.io',
  pool,
  nodeName: 'n',
  devices: [gpu('a', 0), gpu('b', 1, '80Gi'), gpu('c', 1)],
}
const where = (expression: string) => ({ selectors: [{ cel: { expression } }] })
const deviceClassName = 'gpu'
const exactly = (...requests: Partial<ExactDeviceRequest>[]) => ({
  requests: requests.map((each, i) => ({ name: `r${i}`, exactly: { deviceClassName, ...each } })),
})

/** Returns the names of the chosen devices, or the error. */
function allocate(devices: DeviceClaim, slices: Partial<ResourceSliceSpec>[] = [{}], taken = '') {
  const inventory = {
    devices: poolDevices(slices.map((fields) => ({ metadata, spec: { ...slice, ...fields } }))),
    allocatedIds: new Set([`gpu.io/p/${taken}`]),
    classes: { get: () => ({ metadata, spec: where('device.driver == "gpu.io"') }) },
  }
  const allocator = new Allocator(inventory, nodeOf('n'))
  const choices = allocator.allocate(requestsOf({ metadata, spec: { devices }, status: {} }))
  return allocator.error ?? choices?.map(({ device }) => device.name).join('')
}

it.each([
  ['device.capacity["gpu.io"].memory.compareTo(quantity("40Gi")) >= 0', 'b'],
  ['device.attributes["other.io"].firmware.isGreaterThan(semver("1.0.5"))', 'b'],
  ['cel.bind(gpu, device.attributes["gpu.io"], gpu.numa == 0)', 'a'],
  ['has(device.attributes["none.io"].numa)', undefined],
  [
    'device.attributes["gpu.io"].model == "x"',
    'claim default/x: selector #0: CEL runtime error: no such key: model',
  ],
])('selects by %s', (expression, expected) => {
  expect(allocate(exactly(where(expression)))).toBe(expected)
})

it('allocates a count of free devices, or all if none is taken', () => {
  expect(allocate(exactly({ count: 2 }), [{}], 'a')).toBe('bc')
  expect(allocate(exactly({ count: 4 }))).toBeUndefined()
  expect(allocate(exactly({ allocationMode: 'All' }))).toBe('abc')
  expect(allocate(exactly({ allocationMode: 'All' }), [{}], 'a')).toBeUndefined()
  expect(allocate(exactly({ allocationMode: 'All' }), [])).toBeUndefined()
})

it('backtracks for later requests, constraints and alternatives', () => {
  expect(allocate(exactly({}, where('device.attributes["gpu.io"].numa == 0')))).toBe('ba')
  expect(allocate({ ...exactly({}, {}), constraints: [{ matchAttribute: 'gpu.io/numa' }] })).toBe(
    'bc',
  )
  expect(
    allocate({ ...exactly({ count: 3 }), constraints: [{ distinctAttribute: 'gpu.io/numa' }] }),
  ).toBeUndefined()
  const firstAvailable = [4, 2, 1].map((count) => ({ name: `n${count}`, deviceClassName, count }))
  expect(allocate({ requests: [{ name: 'r', firstAvailable }] })).toBe('ab')
})

it('skips other nodes and drivers, incomplete and outdated pools, and tainted devices', () => {
  const tainted = { devices: [{ name: 't', taints: [{ key: 'hot', effect: 'NoSchedule' }] }] }
  for (const fields of [
    { nodeName: 'm' },
    { driver: 'x.io' },
    { pool: { ...pool, resourceSliceCount: 2 } },
    tainted,
  ]) {
    expect(allocate(exactly({}), [fields])).toBeUndefined()
  }
  expect(allocate(exactly({ tolerations: [{ operator: 'Exists' }] }), [tainted])).toBe('t')
  expect(
    allocate(exactly({}), [{}, { pool: { ...pool, generation: 2 }, devices: [gpu('z', 0)] }]),
  ).toBe('z')
})

it('ends a search that would take too long', () => {
  const devices = Array.from({ length: 30 }, (_, i) => gpu(`d${i}`, 0))
  expect(allocate(exactly({ count: 15 }, where('false')), [{ devices }])).toBe(
    'node n: timed out trying to allocate devices',
  )
})
