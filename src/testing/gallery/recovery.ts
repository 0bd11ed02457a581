import { expect } from 'vitest'
import { CONFIGMAPS, DEPLOYMENTS, NAMESPACES } from '../../api/resources'
import { createNarration } from '../../cluster/create-narration'
import { backupLines, restoreLines } from '../../lab/commands/etcd-commands'
import { minutes, seconds } from '../../sim/time'
import { deletionHolds } from '../../ui/kinds/objects/deletion-holds'
import { workstationAt } from '../workstation/workstation'
import type { ExampleChecks } from './example-checks'
import { nameOf } from './learner'

export const recovery: ExampleChecks = {
  finalizer(learner) {
    const { scenario } = learner
    learner.deleteObject(NAMESPACES, 'shop')
    learner.wait(seconds(30))
    const orders = { ...learner.get(CONFIGMAPS, 'shop/orders'), kind: 'ConfigMap' }
    const shop = { ...learner.get(NAMESPACES, 'shop'), apiVersion: 'v1', kind: 'Namespace' }
    const context = { objects: [orders], nodeReady: {} }
    expect(deletionHolds(shop, context)).toMatchObject([
      { sentence: expect.stringContaining('example.com/archive in 1'), objects: [orders] },
    ])
    expect(deletionHolds(orders, context)).toMatchObject([
      {
        foreignFinalizer: 'example.com/archive',
        sentence: expect.stringContaining('added by kubectl-client-side-apply'),
      },
    ])
    scenario.patch(CONFIGMAPS, 'shop/orders', { metadata: { finalizers: null } })
    learner.until('the namespace is gone', () => !scenario.view(NAMESPACES).get('shop'))
  },

  'etcd-restore'(learner) {
    const { scenario } = learner
    const { type } = workstationAt(scenario)
    const narration = createNarration(scenario.cluster)
    const run = (lines: readonly string[]) => {
      scenario.perform({ type: 'writeFile', path: 'run.sh', text: lines.join('\n') })
      expect(type('bash -e run.sh').exitCode).toBe(0)
    }
    const before = learner.waitForReady('precious', 2).map(nameOf)
    run(backupLines('master-1'))
    learner.deleteObject(DEPLOYMENTS, 'precious')
    learner.until('the pods are gone', () => learner.pods('precious').length === 0)
    run(restoreLines(scenario.state.machines.filter(({ role }) => role === 'master')))
    expect(learner.waitForReady('precious', 2, minutes(3)).map(nameOf)).toEqual(before)
    learner.until('a caption reports the restore', () =>
      narration.captions.all().some(({ reason }) => reason === 'Restored'),
    )
  },
}
