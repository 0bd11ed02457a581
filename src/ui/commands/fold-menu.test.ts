import { describe, expect, it } from 'vitest'
import type { Deployment } from '#engine/api/generated/apps-v1'
import type { Node } from '#engine/api/generated/core-v1'
import type { MachineState } from '#engine/lab/state'
import { lab, machine } from '../kinds/machine/lab-fixture'
import { sessionFixture } from '../session/owners/session-fixture'
import type { Subject } from '../session/subject'
import { actionsFor, type ObjectAction } from './actions'
import { foldMenu } from './fold-menu'

const running = (...names: readonly string[]): Partial<MachineState> => ({
  processes: names.map((name) => ({ name, state: 'running' })),
})
const base = ['systemd', 'sshd', 'containerd-shim', 'kube-proxy', 'kubelet']
const controlPlane = ['etcd', 'kube-scheduler', 'kube-apiserver', 'kube-controller-manager']
const machines = [
  machine('master-1', running(...base, 'containerd', ...controlPlane)),
  machine('worker-1', running(...base, 'crio')),
  machine('lb-1', running('systemd', 'load-balancer')),
]
const { session } = sessionFixture(lab(machines), { spec: {} })
for (const name of ['master-1', 'worker-1'])
  session.cluster.nodes.put({ metadata: { name }, spec: {} } as Node)
session.cluster.deployments.put({
  metadata: { name: 'web', namespace: 'default' },
  spec: { replicas: 3 },
} as Deployment)
session.cluster.nodes.flush()
session.cluster.deployments.flush()

const master: Subject = { kind: 'machine', key: 'master-1' }
const web: Subject = { kind: 'deployment', key: 'default/web' }
const menuOf = (subject: Subject) => foldMenu(actionsFor(session, subject))
const labels = (actions: readonly ObjectAction[] = []) => actions.map(({ label }) => label)
const leafIds = (actions: readonly ObjectAction[]): string[] =>
  actions.flatMap(({ id, children }) => (children ? leafIds(children) : [id])).sort()

describe('a long menu', () => {
  it("lists a machine's common actions, then More", () => {
    expect(labels(menuOf(master))).toEqual([
      'Show details',
      'Explain this machine',
      'Power off',
      'Cut off from network',
      'Cordon',
      'Drain',
      'Kill component',
      'More',
    ])
  })

  it("lists a Deployment's common actions, then More", () => {
    expect(labels(menuOf(web))).toEqual([
      'Show details',
      'Open close-up',
      'Show labels',
      'Explain this Deployment',
      'Scale web to 4',
      'Scale web to 2',
      'Set image of web…',
      'Restart web',
      'Roll back web',
      'More',
    ])
  })

  it.each([master, web])('keeps every action of $key', (subject) => {
    expect(leafIds(menuOf(subject))).toEqual(leafIds(actionsFor(session, subject)))
  })
})

it('leaves a short menu whole', () => {
  expect(labels(menuOf({ kind: 'component', key: 'worker-1/runtime' }))).toEqual([
    'Show details',
    'Stop',
    'Kill',
  ])
})

it.each([
  [
    'master-1',
    ['kube-apiserver', 'etcd', 'kube-controller-manager', 'kube-scheduler', 'kubelet'],
    ['containerd', 'containerd-shim', 'kube-proxy', 'sshd'],
  ],
  ['worker-1', ['kubelet', 'crio', 'kube-proxy'], ['containerd-shim', 'sshd']],
  ['lb-1', [], ['load-balancer']],
])('lists the components of %s apart from its other processes', (key, components, others) => {
  const actions = actionsFor(session, { kind: 'machine', key })
  const killed = (menu: string) =>
    labels(actions.find(({ id }) => id === menu)?.children).map((label) =>
      label.replace('Kill ', ''),
    )
  expect(killed('kill')).toEqual(components)
  expect(killed('kill-process')).toEqual(others)
})
