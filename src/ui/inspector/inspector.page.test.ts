// The inspector, by keyboard alone.

import { beforeAll, describe, expect, it } from 'vitest'
import { crashingPod, web } from '../../testing/page/manifests'
import { renderPage, type TestPage } from '../../testing/page/page'
import { type Queries, textOf } from '../../testing/page/queries'
import { closedTabs } from '../editor/tabs/closed-tabs'
import { setExercise } from '../session/teaching/spoilers'

const largePod = `apiVersion: v1
kind: Pod
metadata:
  name: large
spec:
  containers:
    - name: main
      image: nginx:1.27
      resources:
        requests:
          cpu: "6"
`

const postgresWithoutPassword = `apiVersion: v1
kind: Pod
metadata: { name: db }
spec: { containers: [{ name: db, image: postgres }] }
`

const secret = `apiVersion: v1
kind: Secret
metadata:
  name: key
  labels:
    app: web
data:
  password: c2VjcmV0
`

let page: TestPage
let inspector: Queries

async function start(): Promise<void> {
  page = await renderPage()
  inspector = page.within('inspector')
}

async function inspect(target: HTMLElement): Promise<void> {
  await page.press('{Enter}', target)
  await chooseEntry(/^Show details/)
}

async function chooseEntry(name: RegExp): Promise<void> {
  if (page.roles('menuitem', name).length === 0) await page.press('{End}{ArrowRight}')
  await page.moveFocus('{ArrowDown}', page.role('menuitem', name))
  await page.press('{Enter}')
}

function tabTo(control: HTMLElement): Promise<void> {
  const isAhead =
    document.activeElement!.compareDocumentPosition(control) & Node.DOCUMENT_POSITION_FOLLOWING
  return page.moveFocus(isAhead ? '{Tab}' : '{Shift>}{Tab}{/Shift}', control)
}

/** Tabs to a control, or to the one with that test id, and presses a key. */
async function activate(target: HTMLElement | string, key = '{Enter}'): Promise<void> {
  await tabTo(typeof target === 'string' ? inspector.get(target) : target)
  await page.press(key)
}

async function showTab(name: string): Promise<void> {
  await tabTo(inspector.select('[role="tab"][aria-selected="true"]'))
  await page.moveFocus('{ArrowRight}', inspector.get(`tab-${name}`))
  expect(inspector.get(`tab-${name}`).ariaSelected).toBe('true')
}

const inspectedKey = () => page.get('inspector').dataset.key
const yamlField = () => inspector.get('yaml-text') as HTMLTextAreaElement
const closedTexts = () => closedTabs(page.owner).map(({ tab }) => tab.text)
const withText = (testId: string, text: string) =>
  inspector.all(testId).filter((element) => textOf(element).includes(text))

describe('objects', () => {
  beforeAll(async () => {
    await start()
    await page.click('apply')
    await page.untilReady('web-', 3)
  })

  it("shows the scheduler's node scores and the state of probes", async () => {
    const pod = page.readyPods('web-')[0]!
    await inspect(pod)
    await showTab('overview')
    expect({ ...inspector.get('probe').dataset }).toMatchObject({
      type: 'readiness',
      passing: 'true',
    })
    await showTab('scheduling')
    expect(inspector.get('decision').dataset.node).toBe(pod.dataset.node)
    expect(inspector.all('score', { total: /^\d+$/ })).toHaveLength(3)
  })

  it('navigates to owners and back, and filters by a label', async () => {
    await inspect(page.readyPods('web-')[0]!)
    await showTab('overview')
    const podKey = inspectedKey()
    await activate(inspector.within('owners').role('button', /^web-[0-9a-z]+$/))
    expect(inspectedKey()).toContain('/replicasets/web-')
    expect(inspector.get('owned').dataset.count).toBe('3')
    expect(inspector.text('verdict')).toContain('All 3 pods are ready')
    await activate(inspector.within('owners').role('button', 'web'))
    expect(inspectedKey()).toBe('default/web')
    expect(inspector.text('verdict')).toContain('All 3 replicas are available')
    await activate('inspector-back')
    await activate('inspector-back')
    expect(inspectedKey()).toBe(podKey)

    await activate(inspector.role('button', /^Labels/))
    const label = withText('label', 'app=web')[0]!
    await activate(label)
    expect(label.ariaPressed).toBe('true')
    await activate(label)
    expect(label.ariaPressed).toBe('false')
  })

  it('explains why a pod is pending and what would have to change', async () => {
    await page.apply(largePod)
    await inspect(await page.until(() => page.get('pod', { name: 'large', word: 'Unschedulable' })))
    await showTab('overview')
    expect(inspector.text('verdict')).toContain('Insufficient cpu')
    expect(textOf(withText('needed', 'worker-1, worker-2, worker-3')[0]!)).toContain(
      'is too small: 6 cpu requested, 4 in total',
    )

    await showTab('scheduling')
    expect(inspector.text('decision')).toContain('None of the 6 nodes fits.')
    expect(inspector.all('rejected')).toHaveLength(6)
    expect(textOf(withText('rejected', 'master-1')[0]!)).toContain('TaintToleration')
  })

  it('shows the log of a crashing container and counts down its back-off', async () => {
    await page.apply(crashingPod)
    await inspect(await page.until(() => page.get('pod', { name: 'crash', state: 'backing-off' })))
    await showTab('overview')
    expect(inspector.text('next')).toContain('restarts container main in')
    expect(inspector.text('container')).toContain('exit code 3')
    await showTab('logs')
    expect(inspector.text('log')).toContain('cannot reach db:5432')
    await activate('log-previous', ' ')
    expect(inspector.get('log-previous')).toHaveProperty('checked', true)
    expect(inspector.text('log')).toContain('cannot reach db:5432')
  })

  it("gives a known crash's reason and fix, except in an exercise", async () => {
    setExercise(page.owner, 0)
    await page.apply(postgresWithoutPassword)
    await inspect(await page.until(() => page.get('pod', { name: 'db', state: 'backing-off' })))
    await showTab('overview')
    const reason = 'because PostgreSQL has no password. Set POSTGRES_PASSWORD'
    await page.shows(() => expect(inspector.text('container')).toContain('Next restart'))
    expect(textOf(document.body)).not.toContain(reason)
    setExercise(page.owner, undefined)
    await page.shows(() => expect(inspector.text('verdict')).toContain(reason))
    await page.shows(() => expect(page.text('result')).toContain(reason))
    const [restartAt] = /at \d\d:\d\d:\d\d/.exec(inspector.text('next')) ?? []
    expect(inspector.text('verdict')).toContain(restartAt)
  })

  it('hides the values of a Secret until the user reveals them', async () => {
    await page.apply(secret)
    await activate(page.within('messages').role('button', /secret\/key created/))
    expect(page.text('inspector')).toContain('••••••••')
    await activate(inspector.role('button', 'Show values'))
    expect(textOf(inspector.select('pre'))).toBe('base64: c2VjcmV0 decoded: secret')
  })

  it('shows validation and syntax errors for edited YAML', async () => {
    await inspect(page.get('service', { name: 'web' }))
    await showTab('yaml')
    await activate('yaml-edit')
    await page.fill(yamlField(), yamlField().value.replace('port: 80', 'port: 800000'))
    await page.press('{Control>}{Enter}{/Control}')
    await page.advance('1s')
    expect(inspector.text('yaml-refused')).toContain('must be between 1 and 65535')
    await page.fill(yamlField(), 'a: [')
    await page.press('{Control>}{Enter}{/Control}')
    expect(inspector.text('yaml-refused')).toContain('Line 1')
    expect(closedTexts()).toEqual([yamlField().value])
    await activate('yaml-discard')
    expect(closedTexts()).toEqual([])
    expect(inspector.has('yaml')).toBe(true)
  })

  it("edits live YAML, and keeps the user's text through a conflict", async () => {
    await inspect(page.get('deployment'))
    await showTab('yaml')
    await activate('yaml-edit')
    const edited = yamlField().value.replace('replicas: 3', 'replicas: 5')
    await page.fill(yamlField(), edited)

    await showTab('overview')
    await activate(inspector.select('[data-action="scale-up"]'))
    await page.untilReady('web-', 4)
    expect(inspector.text('comparison')).toContain('4')
    await showTab('yaml')
    expect(yamlField().value).toBe(edited)
    expect(inspector.text('yaml-changed')).toContain('Changed by someone else')
    expect(inspector.text('yaml-editor')).toContain('spec.replicas: 3 → 4')
    await activate('yaml-apply')
    await page.advance('1s')
    expect(inspector.text('yaml-changed')).toContain('the object has been modified')
    await activate('yaml-keep')
    expect(yamlField().value).toBe(edited)
    expect(document.activeElement).toBe(yamlField())
    await page.press('{Control>}{Enter}{/Control}')
    await page.advance('1s')
    expect(inspector.has('yaml')).toBe(true)
    await page.untilReady('web-', 5)
  })
})

describe('machines', () => {
  beforeAll(async () => {
    await start()
    await page.apply(web(3, 'nginx:1.27'))
    // By then, each kubelet has renewed its Lease.
    await page.advance('15s')
  })

  it("shows a component's job and latest actions, kills it, and asks why", async () => {
    await inspect(page.select('[data-subject="component:worker-1/kubelet"]'))
    expect(inspector.text('definition')).toContain('The kubelet keeps the containers')
    const starts = () => withText('component-action', 'started container nginx')
    expect(starts()).toHaveLength(1)

    await activate(inspector.role('button', /^Kill/))
    expect(inspector.text('verdict')).toContain('Containers keep running')
    expect(inspector.texts('component-action')[0]).toContain('was killed')
    await activate(page.within(starts()[0]!).role('button', /^Explain this/))
    expect(page.text('follow')).toContain('chose worker-1')
    await page.press('{Escape}')
  })

  it("shows where the API differs from reality, and keeps a deleted pod's last state", async () => {
    await inspect(page.pods({ node: 'worker-2' })[0]!)
    await page.act(page.machine('worker-2'), 'Power off')
    expect(inspector.text('api-mismatch')).toContain('worker-2 is off, so')
    await inspect(page.machine('worker-2'))
    expect(inspector.text('api-mismatch')).toContain('Node worker-2 is Ready.')
    expect(inspector.text('lease')).toContain('renewed')
    await activate('inspector-back')
    await activate(inspector.select('[data-action="more"]'))
    await chooseEntry(/^Force delete/)
    expect(inspector.text('gone')).toMatch(/Deleted at 00:\d\d:\d\d/)
    expect(inspector.text('container')).toContain('nginx:1.27')
  })

  it('shows the new etcd leader and its Raft log after the old leader is powered off', async () => {
    const leader = () => page.get('machine', { etcdRole: 'leader' })
    const old = { ...leader().dataset }
    await page.act(leader(), 'Power off')
    await page.until(() => expect(leader().dataset.name).not.toBe(old.name))
    await inspect(leader())
    await showTab('etcd')
    expect(inspector.text('members')).toBe('3 members, quorum 2, tolerates 1 failure')
    expect(inspector.text('etcd')).toContain('2 of 3 members are connected. If another one fails')
    expect(inspector.all('follower')).toHaveLength(2)
    const { role, term } = inspector.get('etcd').dataset
    expect(role).toBe('leader')
    expect(Number(term)).toBeGreaterThan(Number(old.etcdTerm))
    await page.click(inspector.get('raft-log'))
    await page.until(() => expect(page.text('raft-tally')).toContain('2 of 3 in contact'))
    expect(page.text('close-up')).toContain(`won term ${term} with 2 votes`)
  })
})
