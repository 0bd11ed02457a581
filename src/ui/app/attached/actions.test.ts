// @vitest-environment jsdom
// Runs every action that an attached page offers, against an engine that stands in for the cluster.
import { afterAll, beforeAll, expect, it, vi } from 'vitest'
import * as extras from '#engine/cluster/extras'
import { defaultSpec } from '#engine/lab/spec/spec'
import { Engine } from '#hosts/worker/engine'
import type { ObjectAction, UiAction } from '../../commands/action'
import { actionsFor } from '../../commands/actions'
import { actionDialogStore } from '../../commands/dialog-state'
import { shellStore } from '../../commands/shell/shell-state'
import { providerSubject } from '../../kinds/cluster/provider'
import { componentSubject } from '../../kinds/machine/component-catalog'
import { openLesson } from '../../lessons/opening'
import { paletteTargets } from '../../palette/targets'
import { openAttachedSession } from '../../session/attached/session'
import { Run } from '../../session/owners/run'
import { Session } from '../../session/owners/session'
import { pageFixture } from '../../session/owners/session-fixture'
import type { Store } from '../../session/owners/stores'
import type { Subject } from '../../session/subject'
import { dialogStore, HOMEWORK_DIALOGS, uiStore } from '../../session/view/ui-state'
import { xrayStore } from '../../session/view/xray-state'
import { actingUserStore } from '../../session/work/acting-user'
import { connectionTestStore } from '../../session/work/connection-test'
import { allActions } from '../actions'
import { commonFeatures } from '../common-features'

vi.mock('../../lessons/opening')

const SIMULATOR_DIALOGS: readonly (string | undefined)[] = [
  ...HOMEWORK_DIALOGS,
  'set-up',
  'runs',
  'share',
  'compare',
  'learn',
  'export',
  'slow',
  'add-worker',
  'split',
  'act-as',
  'describe-image',
  'build-image',
  'reset',
]

const engine = new Engine({
  spec: { ...defaultSpec, masters: 1, workers: 1 },
  speed: 1,
  loadExtras: async () => extras,
  onFailure: expect.fail,
})
const attached = openAttachedSession(pageFixture({ createFeatures: commonFeatures }), {
  attachment: {
    context: 'test',
    server: '127.0.0.1:6443',
    namespaces: [],
    defaultNamespace: 'default',
    allowsWrites: true,
  },
  transport: {
    // Writes are dropped, so that every action finds the same objects.
    send: async (request) =>
      request.method === 'GET' ? engine.transport.send(request) : { status: 0, body: {} as never },
    watch: (request, sink) => engine.transport.watch(request, sink),
    connect: () => ({ send: () => {}, close: () => {} }),
  },
  state: () => 'open',
  subscribe: () => () => {},
  close: () => engine.close(),
})
const { page } = attached
page.run = new Run({ spec: attached.spec, id: undefined }, attached)
/** The lab's methods, which record their calls and never respond. */
const labCalls = (['command', 'run', 'nextRow', 'cancel'] as const).map((method) =>
  vi.spyOn(attached.engine.lab, method).mockImplementation(() => new Promise<never>(() => {})),
)

const CLAIMS_PATH = '/api/v1/namespaces/default/persistentvolumeclaims'

beforeAll(async () => {
  const { cluster, lab } = attached
  const wait = { timeout: 50_000, interval: 10 }
  await vi.waitFor(() => expect(cluster.deployments.all()).not.toEqual([]), wait)
  const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } }
  const body = { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name: 'data' }, spec }
  await engine.transport.send({ method: 'POST', path: CLAIMS_PATH, body })
  await vi.waitFor(() => {
    expect(cluster.persistentVolumeClaims.all()).toHaveLength(1)
    expect(lab.get()?.machines).toHaveLength(2)
  }, wait)
})

afterAll(() => attached.close())

function subjectsOf(session: Session): readonly Subject[] {
  return [
    ...paletteTargets(session).map(({ subject }) => subject),
    ...(['etcd', 'kubelet'] as const).map((name) => componentSubject('master-1', name)),
    providerSubject,
    { kind: 'object', key: '/api/v1/namespaces/default/serviceaccounts/default' },
    { kind: 'wire', key: 'kubelet:worker-1>master-1' },
    { kind: 'wire', key: 'endpoint:kube-system/kube-dns>kube-system/coredns' },
  ]
}

const leavesOf = (actions: readonly ObjectAction[]): readonly UiAction[] =>
  actions.flatMap((action) => (action.children ? leavesOf(action.children) : [action]))

function reset<T>(store: Store<T>): void {
  store.setState(store.getInitialState(), true)
}

/** Runs an action and confirms it. Returns whether it used the lab, or opened something that would. */
async function usesSimulation(session: Session, action: UiAction): Promise<boolean> {
  vi.clearAllMocks()
  reset(uiStore(page.run))
  reset(actionDialogStore(session))
  reset(shellStore(session))
  reset(connectionTestStore(session))
  reset(xrayStore(session))
  reset(actingUserStore(session))
  action.run()
  await vi.dynamicImportSettled()
  const { dialog } = actionDialogStore(session).getState()
  if (dialog?.kind === 'confirm') return usesSimulation(session, { ...action, run: dialog.run })
  return (
    [...labCalls, vi.mocked(openLesson)].some(({ mock }) => mock.calls.length > 0) ||
    [dialog?.kind, dialogStore(page).getState().dialog].some((name) =>
      SIMULATOR_DIALOGS.includes(name),
    ) ||
    shellStore(session).getState().isOpen ||
    connectionTestStore(session).getState().isOpen ||
    xrayStore(session).getState().on ||
    actingUserStore(session).getState().actingAs !== undefined
  )
}

/** The ids of the offered actions that use the simulation. */
async function simulationActions(session: Session): Promise<readonly string[]> {
  page.run = new Run({ spec: session.spec, id: undefined }, session)
  const ofSubjects = subjectsOf(session).flatMap((subject) => actionsFor(session, subject))
  const found = new Set<string>()
  for (const action of [...allActions(session), ...leavesOf(ofSubjects)]) {
    if (await usesSimulation(session, action)) found.add(action.id)
  }
  return [...found]
}

it('offers no action that uses the simulation', async () => {
  expect(await simulationActions(attached)).toEqual([])
})

it('would offer such actions with the capabilities of the simulator', async () => {
  const session = new Session({ ...attached, capabilities: { has: () => true } })
  expect(await simulationActions(session)).toEqual(
    expect.arrayContaining(['pause', 'crash', 'shell', 'xray', 'add-worker', 'share']),
  )
})
