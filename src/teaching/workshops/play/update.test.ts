import { expect, it, onTestFinished } from 'vitest'
import { toByteArray } from '#engine/std/bytes'
import { Engine } from '#hosts/worker/engine'
import { readWorkshop, workshopSpec } from '../format/read-workshop'
import { install } from './install'
import { checksumOf, installedFiles, readChecksum, replaceFile } from './update'

it('reads, replaces and removes a binary asset on both machines', async () => {
  const asset = [{ file: '*', target: '/opt/my files' }]
  const index = {
    details: { assets: { host01: asset, host02: asset } },
    backend: { imageid: 'kubernetes-kubeadm-2nodes' },
  }
  const files = new Map([
    ['index.json', toByteArray(JSON.stringify(index))],
    ['assets/data', toByteArray('\0\xff1')],
  ])
  const workshop = readWorkshop({ name: 's', files, warnings: [] }, '')
  const lab = new Engine({ spec: workshopSpec(workshop), speed: 0, onFailure: expect.unreachable })
  onTestFinished(() => lab.close())
  await lab.whenReady()
  await install(lab, workshop)

  expect([...installedFiles(workshop).keys()]).toContain('node01:/opt/my files/data')
  for (const [location, file] of installedFiles(workshop)) {
    expect(await readChecksum(lab, location), location).toBe(checksumOf(file))
    for (const next of [{ data: '\0\xff2' }, undefined]) {
      expect(await replaceFile(lab, location, next)).toBeUndefined()
      expect(await readChecksum(lab, location), location).toBe(checksumOf(next))
    }
  }
})
