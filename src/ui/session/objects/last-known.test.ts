// A page that opens during a control-plane outage shows the same as the page that watched it begin.
import { expect, it, onTestFinished, vi } from 'vitest'
import { Cluster } from '#engine/cluster/cluster'
import * as extras from '#engine/cluster/extras'
import { ApiProbe } from '#engine/cluster/observe/api-probe'
import type { LabCommand } from '#engine/lab/commands/commands'
import type { RunHistory } from '#engine/lab/runs/run'
import { type ClusterSpec, defaultSpec } from '#engine/lab/spec/spec'
import type { ApiHealth } from '#engine/lab/state'
import { seconds } from '#engine/sim/time'
import { Engine } from '#hosts/worker/engine'
import { openSession } from '../open-session'
import type { Session } from '../owners/session'
import { emptyTables, pageFixture } from '../owners/session-fixture'
import { waitForReplay } from '../runs/wait-for-replay'
import type { ClusterTables } from './cluster-store'

const MANIFEST = '/etc/kubernetes/manifests/kube-apiserver.yaml'
const CRD = `{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition,
  metadata: {name: notes.example.com}, spec: {group: example.com, scope: Namespaced,
  names: {kind: Note, plural: notes},
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}`

const type = (line: string): LabCommand => ({ type: 'typeLine', session: 'test', line })
const off = (machine: string): LabCommand => ({ type: 'powerOff', machine })
const advance = (by: string): LabCommand => ({ type: 'advance', by })
const until = (assertion: () => unknown) =>
  vi.waitFor(assertion, { timeout: 30_000, interval: 100 })

function startEngine(spec: ClusterSpec, past?: RunHistory): Engine {
  const loadExtras = async () => extras
  return new Engine({ spec, past, speed: 0, loadExtras, onFailure: expect.fail })
}

async function openPage(lab: Engine): Promise<Session> {
  const client = { lab, transport: lab.transport, onFailure() {}, close: () => lab.close() }
  const page = openSession(pageFixture(), client, { spec: lab.cluster.spec })
  onTestFinished(() => page.close())
  await waitForReplay(page)
  return page
}

async function perform(engine: Engine, commands: readonly LabCommand[]): Promise<void> {
  const results = await engine.command(commands)
  expect(results.filter((result) => !result.ok || result.typed?.exitCode)).toEqual([])
}

async function startAuthor(changes?: Partial<ClusterSpec>) {
  const engine = startEngine({ ...defaultSpec, masters: 1, workers: 1, ...changes })
  await perform(engine, [
    { type: 'writeFile', path: 'crd.yaml', text: `---\n${CRD}` },
    type('kubectl apply -f crd.yaml && kubectl create deployment web --image=nginx:1.27'),
    type('kubectl rollout status deployment web && kubectl autoscale deployment web --max=2'),
    type(
      `echo '{"apiVersion":"example.com/v1","kind":"Note","metadata":{"name":"a"}}' > note.json`,
    ),
    type('kubectl apply -f note.json'),
  ])
  const author = await openPage(engine)
  await until(() => expect(author.cluster.customObjects.all()).toHaveLength(1))
  return { engine, author }
}

function pictureOf({ cluster, api, lab }: Session) {
  const names = Object.keys(emptyTables()) as (keyof ClusterTables)[]
  const tables = Object.fromEntries(names.map((name) => [name, cluster[name].all()]))
  return { tables, api: api.get(), traceHash: lab.get()?.traceHash }
}

const phasesOf = ({ cluster }: Session) =>
  cluster.pods
    .all()
    .flatMap(({ metadata, status }) => (metadata.namespace === 'default' ? status.phase : []))

interface Outage {
  readonly spec?: Partial<ClusterSpec>
  commands(leader: string): readonly LabCommand[]
  /** Undefined if it is `silent`. An outage is `answering` until the first probe has failed. */
  readonly state?: ApiHealth['state']
}

const OUTAGES: Record<string, Outage> = {
  'a lost quorum': {
    spec: { masters: 3 },
    commands: () => [off('master-1'), off('master-2'), advance('20s')],
  },
  'an election': { spec: { masters: 3 }, commands: (leader) => [off(leader)], state: 'answering' },
  'a dead master that the balancer still lists': {
    spec: { masters: 3 },
    commands: (leader) => [off(leader), advance('2s')],
    state: 'answering',
  },
  'a split that leaves the balancer with the minority': {
    spec: { masters: 3 },
    commands: () => [
      {
        type: 'splitNetwork',
        groups: [
          ['lb-1', 'master-1', 'worker-1'],
          ['master-2', 'master-3'],
        ],
      },
      advance('70s'),
    ],
  },
  'a balancer that is off': { spec: { masters: 3 }, commands: () => [off('lb-1'), advance('70s')] },
  'all masters off': { commands: () => [off('master-1'), advance('20s')] },
  'all masters off this instant': { commands: () => [off('master-1')], state: 'answering' },
  'external etcd off': {
    spec: { etcdMachines: 1 },
    commands: () => [off('etcd-1'), advance('20s')],
  },
  'a stopped API server': {
    commands: () => [type(`ssh master-1 sudo mv ${MANIFEST} /root`), advance('40s')],
  },
  'a crash-looping API server': {
    commands: () => [
      type(`ssh master-1 sudo sed -i s/--secure-port/--typo/ ${MANIFEST}`),
      advance('40s'),
    ],
  },
  'expired certificates': {
    commands: () => [
      type(`ssh master-1 "sudo date -s '+366 days'"`),
      { type: 'crashProcess', machine: 'master-1', process: 'kube-apiserver' },
      advance('40s'),
    ],
  },
  'a forbidden administrator': {
    commands: () => [
      type('kubectl delete clusterrolebinding kubeadm:cluster-admins --wait=false'),
      advance('5s'),
    ],
    state: 'forbidden',
  },
}

it.each(Object.entries(OUTAGES))('shows the same paused cluster with %s', async (_, outage) => {
  const { spec, commands, state = 'silent' } = outage
  const { engine, author } = await startAuthor(spec)
  const leader = (await engine.state()).etcd.find(({ role }) => role === 'leader')!
  await perform(engine, commands(leader.machine))
  const run = await engine.run()
  const [reconnected, replayed, restored] = await Promise.all([
    openPage(engine),
    openPage(startEngine(run.spec, run)),
    // Another seed stands in for another engine.
    openPage(startEngine({ ...run.spec, seed: 7 }, { ...run, restore: { ...run, mentions: '' } })),
  ])
  await until(() => {
    expect(pictureOf(reconnected)).toEqual(pictureOf(author))
    expect(pictureOf(replayed)).toEqual(pictureOf(author))
  })
  for (const page of [author, restored]) {
    expect([page.api.get().state, phasesOf(page)]).toEqual([state, ['Running']])
  }
})

it('follows the API again after the outage in which the page opened', async () => {
  const { engine } = await startAuthor({ masters: 3 })
  await perform(engine, [off('lb-1'), advance('20s')])
  const page = await openPage(engine)
  expect(page.cluster.deployments.get('default/web')).toBeDefined()
  await perform(engine, [
    { type: 'powerOn', machine: 'lb-1' },
    advance('15s'),
    type('kubectl delete deployment web'),
    advance('3s'),
  ])
  await until(() => expect(page.cluster.deployments.get('default/web')).toBeUndefined())
  expect(page.api.get().state).toBe('answering')
})

it('has the same trace with and without the probe', () => {
  const create = () => new Cluster({ ...defaultSpec, workers: 1 }, () => extras.extras)
  const [plain, probed] = [create(), create()]
  const probe = new ApiProbe(probed)
  for (const cluster of [plain, probed]) {
    cluster.sim.runUntil(seconds(20))
    for (const machine of ['master-1', 'master-2']) {
      cluster.sim.inject('lab.command', () => cluster.perform(off(machine)))
    }
    cluster.sim.runUntil(seconds(40))
  }
  expect(probe.health.state).toBe('silent')
  expect(probed.sim.traceHash()).toBe(plain.sim.traceHash())
})
