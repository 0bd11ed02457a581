import { expect, it } from 'vitest'
import type { ChangeKind, Experiment } from '../report'
import { possibleOrigins } from './measure-fixes'

const workload = 'default/Deployment/web'

/** Returns the experiments of the machines a, b and c, of which `hosts` run a pod of web. */
const experimentsWith = (hosts: string): readonly Experiment[] =>
  [...'abc'].map((id) => ({
    id,
    kind: 'power-off',
    title: '',
    event: '',
    commands: [],
    workloads: hosts.includes(id) ? [workload] : [],
  }))

it.each<[ChangeKind, string, string, string]>([
  ['pre-stop', 'ab', 'abc', 'ab'],
  ['pre-stop', 'abc', 'abc', ''],
  ['replicas', 'a', 'ac', ''],
  ['replicas', 'a', 'bc', 'a'],
])('if %s moves pods from %s to %s, the loss of c may inherit from "%s"', (kind, from, to, ids) => {
  const rows = experimentsWith(from).map((experiment) => ({ experiment }))
  const affected = experimentsWith(to).filter(({ workloads }) => workloads.length > 0)
  const origins = possibleOrigins(affected.at(-1)!, [{ workload, kind }], rows, affected)
  expect(origins.map(({ experiment }) => experiment.id).join('')).toBe(ids)
})
