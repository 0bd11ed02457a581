import { expect, it } from 'vitest'
import { type AttachedDevice, BlockDevice } from './block-device'
import { FileSystem } from './file-system'
import { FileTree } from './tree'
import { root } from './user'

it('a detached disk fails with EIO, also in an open file, and keeps its files for the next machine', () => {
  let now = 0
  const disk = new BlockDevice('disk', 2 ** 30, () => ++now)
  const tree = new FileTree()
  const mountOn = (id: string) => {
    const devices = new Map<string, object>([['/dev/sdb', {}]])
    const device = devices.get(disk.attach({ id, devices })) as AttachedDevice
    expect(device.path).toBe('/dev/sdc')
    return new FileSystem([{ at: '', tree, device }], () => 0).for(root)
  }
  const first = mountOn('one')
  const opened = first.open('/log', 'append')
  if (!opened.ok) throw new Error(opened.error)
  opened.value.write('a')

  disk.detach('one')
  const second = mountOn('two')
  second.write('/other', 'b')
  const failure = { ok: false, error: 'EIO' }
  expect(opened.value.write('c')).toEqual(failure)
  expect(first.read('/log')).toEqual(failure)
  expect(second.read('/log')).toEqual({ ok: true, value: 'a' })
  const [earlier, later] = disk.writePeriods
  expect([earlier?.machine, later?.machine]).toEqual(['one', 'two'])
  expect(earlier?.lastAt).toBeLessThan(later?.firstAt ?? 0)
})
