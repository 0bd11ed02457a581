import { expect, it } from 'vitest'
import type { LinkMessage } from '#engine/lab/inspections/inspection'
import { contains, inflate } from '../../base/rect'
import type { Palette } from '../../session/view/palette'
import { layOutTiles } from '../layout/tiles-layout'
import type { StageModel } from '../stage-model'
import { messageDots } from './message-dots'

const machines = {
  clients: ['client'],
  balancers: ['lb-1'],
  masters: ['master-1', 'master-2'],
  etcd: ['etcd-1'],
  workers: ['worker-1', 'worker-2'],
}
const rest = { width: 1200, height: 700, zones: new Map(), services: [], masterLines: 0 }
const layout = layOutTiles({ ...machines, ...rest })
const model = { ...machines, hidden: ['worker-3'] } as Partial<StageModel> as StageModel
const scene = { stage: { model, layout }, palette: { red: 'red' } as Palette, zoom: 1 }

function frameOf(from: string, to: string, { progress = 0, lostMs = 0 } = {}) {
  const message = { from, to, kind: 'api' } as LinkMessage
  return messageDots([{ message, progress, lostMs }], scene)
}

it.each([
  ['client', 'lb-1', 0],
  ['lb-1', 'master-2', 0],
  ['master-1', 'etcd-1', 0],
  ['master-1', 'master-2', 1],
  ['master-1', 'worker-2', 1],
  ['worker-1', 'worker-2', 1],
])('moves a message between %s and %s in either direction, with %d trails', (a, b, trails) => {
  for (const [from, to] of [
    [a, b],
    [b, a],
  ] as const) {
    for (const [progress, machine] of [from, to].entries()) {
      const { x, y } = frameOf(from, to, { progress }).dots[0]!
      expect(contains(inflate(layout.machines.get(machine)!, 1), x, y)).toBe(true)
    }
    expect(frameOf(from, to).trails).toHaveLength(trails)
  }
})

it('marks a lost message in red, and draws none for a machine that a focus leaves out', () => {
  expect(frameOf('worker-1', 'lb-1', { lostMs: 1 }).dots).toMatchObject([{ color: 'red' }])
  expect(frameOf('worker-3', 'lb-1').dots).toEqual([])
})
