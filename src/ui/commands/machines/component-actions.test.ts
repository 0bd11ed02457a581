import { expect, it, vi } from 'vitest'
import type { LabCommand } from '#engine/lab/commands/commands'
import { managedBy } from '#engine/lab/spec/presets'
import type { ClusterSpec } from '#engine/lab/spec/spec'
import { minutes } from '#engine/sim/time'
import { scenario } from '../../../testing/scenario/scenario'
import { componentIds, componentProcess } from '../../kinds/machine/component-catalog'
import { lab } from '../../kinds/machine/lab-fixture'
import { sessionFixture } from '../../session/owners/session-fixture'
import { componentActions } from './component-actions'

it.each<[string, Partial<ClusterSpec>, number]>([
  ['one master', { masters: 1, workers: 1 }, 10],
  [
    'external etcd, CRI-O and Docker',
    { masters: 1, etcdMachines: 1, workers: 2, runtimes: ['cri-o', 'docker'] },
    13,
  ],
  ['hosted masters', { ...managedBy('gke'), masters: 1, workers: 1 }, 7],
])(
  'Kill ends each component of a cluster with %s, and it comes back',
  async (_name, spec, count) => {
    const c = scenario(spec)
    c.boot()
    const command = async (commands: readonly LabCommand[]) =>
      commands.map((each) => ({ ok: c.tryPerform(each) === undefined }))
    const killed: string[] = []
    for (const { id } of c.state.machines) {
      for (const component of componentIds) {
        const stateOf = () => {
          const machine = c.state.machines.find((candidate) => candidate.id === id)
          return machine && componentProcess(machine, component)?.state
        }
        if (stateOf() === undefined) continue
        c.until(`${component} runs on ${id}`, () => stateOf() === 'running', minutes(2))
        const { session } = sessionFixture(lab(c.state.machines), {
          spec: c.spec,
          engine: { lab: { command } },
        })
        componentActions(session, `${id}/${component}`)
          .find((action) => action.id === 'kill')
          ?.run()
        expect(stateOf(), `${component} on ${id}`).toBe('crashed')
        c.until(`${component} is back on ${id}`, () => stateOf() === 'running', minutes(2))
        killed.push(component)
      }
    }
    expect(killed).toHaveLength(count)
    expect(new Set(killed)).toEqual(new Set(componentIds))
    c.until('the cluster is ready', () => c.cluster.ready())
    await vi.dynamicImportSettled()
  },
)
