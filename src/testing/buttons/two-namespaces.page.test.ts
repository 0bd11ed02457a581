// Two namespaces have the same objects, and kubectl's current namespace changes at random. The test
// presses every button of one namespace's objects, and then Undo. Nothing may reach the other namespace,
// and no disk may be deleted while the test declines every question. KUBARIUM_SEED selects other choices.
import { readFileSync } from 'node:fs'
import { beforeAll, expect, it } from 'vitest'
import { parseAllDocuments } from 'yaml'
import type { PersistentVolume, PersistentVolumeClaim } from '#engine/api/generated/core-v1'
import type { KubeObject } from '#engine/api/object'
import type { LabCommand } from '#engine/lab/commands/commands'
import { randomStream } from '#engine/sim/random'
import { sampleOf } from '../../tools/test-run/landing'
import { actionsFor, type ObjectAction } from '../../ui/commands/actions'
import { subjectOf } from '../../ui/session/objects/object-path'
import { ObjectTable } from '../../ui/session/objects/table'
import { openCloseUp } from '../../ui/session/view/direction-state'
import { showManifest } from '../../ui/session/view/panel-order'
import { uiStore } from '../../ui/session/view/ui-state'
import { actAs } from '../../ui/session/work/acting-user'
import { renderPage, type TestPage } from '../page/page'
import { frameMs } from '../page/page-time'

const random = randomStream(Number(process.env.KUBARIUM_SEED ?? 1), 'two namespaces')
const NAMESPACES = ['default', 'prod']
const anyNamespace = () => NAMESPACES[random.below(NAMESPACES.length)]!
const text = readFileSync('src/testing/buttons/objects.yaml', 'utf8')
const objects: readonly KubeObject[] = parseAllDocuments(text).map((document) => document.toJS())
const definition = {
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: 'notes.example.com' },
  spec: {
    group: 'example.com',
    scope: 'Namespaced',
    names: { kind: 'Note', plural: 'notes' },
    versions: [
      { name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } },
    ],
  },
}

let page: TestPage
/** The number of questions that the page has asked about data. */
let questionCount = 0
let undoCount = 0
let kubectlsNamespace = 'default'

/** Runs a lab command, and lets only as much page time pass as one render needs. */
async function command(one: LabCommand): Promise<void> {
  await page.session.engine.lab.command([one])
  await page.session.cluster.flush()
  await page.wait(3 * frameMs)
}
const type = (line: string) => command({ type: 'typeLine', session: 'test', line })
const inputCount = async () => (await page.session.engine.lab.run()).inputs.length
const listed = (): readonly KubeObject[] =>
  Object.values(page.session.cluster).flatMap((table) =>
    table instanceof ObjectTable && table !== page.session.cluster.events ? table.all() : [],
  )
const inNamespace = (object: KubeObject, namespace: string) => ({
  ...object,
  metadata: { ...object.metadata, namespace },
})
const manifestOf = (...all: readonly object[]) =>
  all.map((one) => JSON.stringify(one)).join('\n---\n')
const named = (kind: string, name: string) =>
  objects.find((one) => one.kind === kind && one.metadata.name === name)!

/** Applies objects with a typed command, which asks nothing. */
async function restore(...all: readonly object[]): Promise<void> {
  await type(
    `echo '${JSON.stringify({ apiVersion: 'v1', kind: 'List', items: all })}' | kubectl apply -f -`,
  )
  await command({ type: 'advance', by: '15s' })
}

/** Describes what users write of a namespace's objects, and how often each container has restarted. */
function stateOf(namespace: string): readonly string[] {
  return listed()
    .filter(({ metadata }) => metadata.namespace === namespace)
    .map((object) => {
      const { status, metadata, ...rest } = object as KubeObject & { status?: object }
      const { name, uid, labels, deletionTimestamp } = metadata
      const restarts = JSON.stringify(status ?? {}).match(/"restartCount":\d+/g)
      return JSON.stringify({ name, uid, labels, deletionTimestamp, restarts, ...rest })
    })
}

function boundDisks(): readonly string[] {
  const { persistentVolumeClaims, persistentVolumes } = page.session.cluster
  const all: readonly (PersistentVolume | PersistentVolumeClaim)[] = [
    ...persistentVolumeClaims.all(),
    ...persistentVolumes.all(),
  ]
  return all
    .filter(({ metadata, status }) => status?.phase === 'Bound' && !metadata.deletionTimestamp)
    .map(({ kind, metadata }) => `${kind} ${metadata.namespace}/${metadata.name} ${metadata.uid}`)
}

type Answer = 'decline' | 'confirm'

/** Fills in and submits a form. Then answers a question, which is an alert dialog. */
async function answerDialogs(answer: Answer): Promise<void> {
  await page.wait(3 * frameMs)
  const dialog = document.querySelector<HTMLElement>('[role="alertdialog"], [role="dialog"]')
  if (!dialog) return
  const isQuestion = dialog.role === 'alertdialog'
  if (page.has('data-loss')) questionCount += 1
  const field = dialog.querySelector<HTMLInputElement>(
    'input[type="number"], input[role="combobox"]',
  )
  if (field) await page.fill(field, field.type === 'number' ? '1' : 'nginx:1.28')
  const submit = dialog.querySelector<HTMLButtonElement>(
    '[type="submit"], [data-testid="confirm-delete"]',
  )
  if (!submit || submit.disabled || (isQuestion && answer === 'decline'))
    await page.press('{Escape}')
  else await page.click(submit)
  await answerDialogs(answer)
}

async function pressUndo(): Promise<void> {
  undoCount += 1
  await page.click('undo')
}

/**
 * Presses a button of `namespace`, and then its Undo. It sets a random kubectl namespace before each.
 * Returns whether the press changed that namespace.
 */
async function check(label: string, namespace: string, answer: Answer, press: () => unknown) {
  const others = NAMESPACES.filter((one) => one !== namespace)
  const [own, untouched] = [stateOf(namespace), others.map(stateOf)]
  let hasChanged = false
  for (const step of [press, pressUndo]) {
    const disks = boundDisks()
    await chooseNamespace()
    const inputsBefore = await inputCount()
    await step()
    await answerDialogs(answer)
    // Most entries only show something, and then the cluster has nothing to do.
    if ((await inputCount()) === inputsBefore) break
    await command({ type: 'advance', by: '8s' })
    await page.wait(6 * frameMs)
    hasChanged ||= stateOf(namespace).join() !== own.join()
    expect(others.map(stateOf), `${label} in ${namespace}`).toEqual(untouched)
    if (answer === 'decline')
      expect(boundDisks(), label).toEqual(expect.arrayContaining([...disks]))
    if (!page.has('undo')) break
  }
  return hasChanged
}

async function chooseNamespace(): Promise<void> {
  const next = anyNamespace()
  if (next !== kubectlsNamespace)
    await type(`kubectl config set-context --current --namespace=${next}`)
  kubectlsNamespace = next
}

const leavesOf = (action: ObjectAction): readonly ObjectAction[] =>
  action.children?.flatMap(leavesOf) ?? [action]

/** Runs each entry of an object's menu. Returns the ids of those that changed `namespace`. */
async function runMenu(object: KubeObject, namespace: string, answer: Answer): Promise<string[]> {
  const menu = () => actionsFor(page.session, subjectOf(object)).flatMap(leavesOf)
  const effective: string[] = []
  for (const { id } of menu()) {
    const action = menu().find((one) => one.id === id)
    if (!action || action.disabled) continue
    if (await check(`${object.kind}: ${action.label}`, namespace, answer, action.run))
      effective.push(id)
    if (id === 'evict' || id === 'delete') await restore(object)
    // These would affect or slow down the next entries.
    actAs(page.session, undefined)
    uiStore(page.owner.run).setState({ selection: undefined })
    if (page.session.lab.get()?.traffic?.[0]) await command({ type: 'stopTraffic' })
  }
  openCloseUp(page.owner, undefined)
  return effective
}

beforeAll(async () => {
  page = await renderPage({
    spec: { masters: 1, workers: 1, storage: true },
    settings: { editorOpen: false, timelineOpen: false },
  })
  await type('kubectl create namespace prod')
  await restore(definition)
  await restore(...NAMESPACES.flatMap((one) => objects.map((object) => inNamespace(object, one))))
  await page.until(() => expect(boundDisks()).toHaveLength(12))
})

it.each(sampleOf(objects, 2))(
  'keeps the menu of a $kind in its namespace, and asks about data',
  async (object) => {
    const namespace = anyNamespace()
    const undosBefore = undoCount
    const effective = await runMenu(inNamespace(object, namespace), namespace, 'decline')
    const holdsData = object.kind === 'StatefulSet' || object.kind === 'PersistentVolumeClaim'
    expect(effective.includes('delete')).toBe(!holdsData)
    if (!holdsData) expect(undoCount).toBeGreaterThan(undosBefore)
  },
)

it('asks before it deletes a volume, a namespace or a CRD', async () => {
  const [volume] = page.session.cluster.persistentVolumes.all()
  for (const object of [volume!, page.session.cluster.namespaces.get('prod')!, definition]) {
    const before = questionCount
    const remove = actionsFor(page.session, subjectOf(object)).find(({ id }) => id === 'delete')!
    await check(remove.label, '', 'decline', remove.run)
    expect(questionCount, remove.label).toBe(before + 1)
  }
})

it.each<[string, Answer]>([
  [anyNamespace(), 'decline'],
  ['default', 'confirm'],
])("keeps the editor's buttons in %s, if the user chooses to %s", async (namespace, answer) => {
  const own = (object: KubeObject, spec = {}) => {
    const merged = { ...object, spec: { ...(object as { spec?: object }).spec, ...spec } }
    return inNamespace(merged, namespace)
  }
  const [claim, set] = [named('PersistentVolumeClaim', 'data'), named('StatefulSet', 'db')]
  const reader = own(named('Pod', 'reader'))
  const apply = async (...all: readonly object[]) => {
    await page.apply(manifestOf(...all))
    await page.advance('2s')
  }
  const press = (name: RegExp) =>
    page
      .shows(() => page.role('button', name))
      .then((one) => page.click(one))
      .then(() => page.advance('2s'))
  const second = { ...claim, metadata: { name: `new-${answer}` } }
  const secondReader = JSON.parse(
    JSON.stringify(reader)
      .replace('"claimName":"data"', `"claimName":"new-${answer}"`)
      .replace('"name":"reader"', `"name":"reader-${answer}"`),
  )
  const buttons: { readonly [label: string]: () => Promise<unknown> } = {
    'Apply of a new claim': () => apply(own(second), secondReader),
    'Apply that scales down': () => apply(own(set, { replicas: 1 })),
    async 'Delete and apply'() {
      await apply(own(claim, { accessModes: ['ReadWriteOncePod'] }), reader)
      await press(/^Delete and apply/)
    },
    async 'Delete it'() {
      await page.write(manifestOf(own(set, answer === 'confirm' ? { replicas: 1 } : {})))
      await page.advance('2s')
      await page.write(manifestOf(reader))
      await press(/^Delete it$/)
    },
    async 'Delete these objects'() {
      await page.write(manifestOf(own(claim), reader))
      await page.choose('apply-menu', 'delete')
      await page.advance('2s')
    },
  }
  for (const [label, run] of Object.entries(buttons)) {
    const [questionsBefore, disks] = [questionCount, boundDisks()]
    showManifest(page.owner)
    await page.wait()
    await page.click('new-tab')
    await check(label, namespace, answer, run)
    expect(questionCount, `${label} asks`).toBe(questionsBefore + 1)
    if (answer === 'decline' || label === 'Apply of a new claim') continue
    expect(boundDisks(), `${label} deletes`).not.toEqual(expect.arrayContaining([...disks]))
    expect(page.has('undo'), `${label} has no Undo`).toBe(false)
  }
})
