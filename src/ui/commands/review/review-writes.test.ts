import fs from 'node:fs'
import path from 'node:path'
import { beforeEach, describe, expect, it, vi } from 'vitest'
import type { KubeObject } from '#engine/api/object'
import type { ObjectOutcome } from '#engine/client/connection'
import type { ApiRequest } from '#engine/client/request'
import type { Transport } from '#engine/client/transport'
import type { AttachedProgramBody } from '#engine/lab/host/attached-program'
import { redactedValue } from '#engine/lab/host/attachment'
import { parseManifest } from '#manifest/parse/parse-manifest'
import { lab, machine } from '../../kinds/machine/lab-fixture'
import { withoutDirectWrites } from '../../session/attached/direct-writes'
import { pathOf, subjectOf } from '../../session/objects/object-path'
import type { Page } from '../../session/owners/page'
import { pageFixture, sessionFixture } from '../../session/owners/session-fixture'
import { noticeStore } from '../../session/view/ui-state'
import { actionsFor } from '../actions'
import { clusterActions } from '../cluster-actions'
import { kubectl, startReviewed } from '../kubectl'
import { drainsStore } from '../machines/drain'
import { sendAsUser } from '../requests'
import { undoHistoryStore } from '../undo-history'
import { type Review, reviewStore } from './review-state'

let page: Page
beforeEach(() => {
  page = pageFixture()
})

const object = (apiVersion: string, kind: string, fields: object = {}) =>
  ({ apiVersion, kind, metadata: { name: 'tea', namespace: 'default' }, ...fields }) as KubeObject
const spec = { template: { spec: { containers: [{ name: 'tea' }] } }, containers: [] }
const deployment = object('apps/v1', 'Deployment', { spec })
const cronJob = object('batch/v1', 'CronJob', { spec })
const pod = object('v1', 'Pod', { spec })
const node = object('v1', 'Node', { metadata: { name: 'worker-1' }, spec: {} })
const secret = object('v1', 'Secret', {
  metadata: { name: 'tea', namespace: 'default', resourceVersion: '7' },
  data: { milk: redactedValue, sugar: redactedValue },
})
const objects = [deployment, cronJob, pod, node, secret]

/** A session on a real cluster, whose kubectl reports `outcome`. `writes` are all but dry runs. */
function attach(
  allowsWrites = true,
  outcome: Partial<ObjectOutcome> = { operation: 'configured' },
) {
  const writes: ApiRequest[] = []
  const dryRuns: ApiRequest[] = []
  const transport: Partial<Transport> = {
    async send<T>(request: ApiRequest) {
      if (request.method !== 'GET') writes.push(request)
      const body = objects.find((one) => pathOf(one) === request.path) as T
      return { status: body ? 200 : 404, body }
    },
    connect(request, onFrame) {
      ;((request.body as AttachedProgramBody).isDryRun ? dryRuns : writes).push(request)
      onFrame({ type: 'outcome', outcome: { index: 0, ...outcome } })
      onFrame({ type: 'done', response: { status: 200, body: { code: 0 } } })
      return { send: () => {} }
    },
  }
  const attachment = {
    context: 'prod',
    server: 'prod:6443',
    defaultNamespace: 'shop',
    allowsWrites,
  }
  const members = { page, attachment, capabilities: new Set(), engine: { transport } }
  const { session } = sessionFixture(lab([machine('worker-1')]), members)
  const { deployments, cronJobs, pods, nodes } = session.cluster
  for (const [index, table] of [deployments, cronJobs, pods, nodes].entries()) {
    table.put(objects[index] as never)
    table.flush()
  }
  return { session, writes, dryRuns }
}

/** Waits until the review has everything that it will show. */
const settled = (isDryRun = true): Promise<Review> =>
  vi.waitFor(
    () => {
      const { review } = reviewStore(page.shown).getState()
      expect(isDryRun ? review?.dryRun : review?.problems).toBeDefined()
      return review as Review
    },
    { interval: 1, timeout: 60_000 },
  )

const offered = [
  [
    deployment,
    'scale-up scale-down scale autoscale set-image restart roll-back revisions pause edit-yaml delete',
  ],
  [pod, 'delete delete-now evict edit-yaml'],
  [node, 'cordon drain edit-yaml'],
] as const

it('offers only the actions that the Kubernetes API can carry out', () => {
  const { session } = attach()
  for (const [subject, ids] of offered) {
    const actions = actionsFor(session, subjectOf(subject)).filter(
      ({ section }) => section !== 'look',
    )
    expect(actions.map(({ id }) => id)).toEqual(ids.split(' '))
  }
  expect(clusterActions(session).filter(({ needs }) => !needs)).toEqual([])
})

describe.each([
  [deployment, 'scale-up', 'scale deployment/tea -n default --replicas=2'],
  [deployment, 'restart', 'rollout restart deployment/tea -n default'],
  [deployment, 'pause', 'rollout pause deployment/tea -n default'],
  [deployment, 'delete', 'delete deployment tea -n default --wait=false'],
  [
    cronJob,
    'pause',
    `patch cronjob tea -n default --type=strategic -p '{"spec":{"suspend":true}}'`,
  ],
  [cronJob, 'run-now', "create -n default -f - <<'EOF'"],
  [pod, 'delete-now', 'delete pod tea -n default --force --wait=false'],
  [
    pod,
    'evict',
    "create --raw=/api/v1/namespaces/default/pods/tea/eviction -n default -f - <<'EOF'",
  ],
  [node, 'cordon', 'cordon worker-1'],
  [node, 'drain', 'drain worker-1 --ignore-daemonsets --delete-emptydir-data'],
])('action %#', (subject, id, line) => {
  const start = (allowsWrites: boolean) => {
    const attached = attach(allowsWrites)
    actionsFor(attached.session, subjectOf(subject))
      .find((action) => action.id === id)
      ?.run()
    return attached
  }

  it(`only shows \`${line}\` in read-only mode`, async () => {
    const { writes, dryRuns } = start(false)
    const { script, confirm, cancel } = await settled(false)
    expect(script.split('\n')[0]).toBe(`kubectl --context prod ${line}`)
    confirm()
    cancel()
    await new Promise(setImmediate)
    expect([...writes, ...dryRuns, ...drainsStore(page.shown).getState().drains]).toEqual([])
    expect(noticeStore(page).getState().notice).toBeUndefined()
  })

  it('writes once, after Confirm, what the dry run has checked', async () => {
    const { writes, dryRuns } = start(true)
    const { confirm } = await settled()
    expect(writes).toEqual([])
    confirm()
    confirm()
    await new Promise(setImmediate)
    expect(writes.map(({ command }) => command)).toEqual(dryRuns.map(({ command }) => command))
    expect(writes).toHaveLength(1)
    expect(undoHistoryStore(page.shown).getState().actions).toEqual([])
  })
})

it("can't confirm a failed dry run, even if kubectl exits with 0", async () => {
  const { session, writes } = attach(true, { failure: { message: 'forbidden' } })
  const result = kubectl(session, ['cordon', 'worker-1'])
  const { confirm, cancel } = await settled()
  confirm()
  cancel()
  expect([await result, writes]).toEqual([false, []])
})

it('writes nothing after Cancel or a stop, and declines a second write meanwhile', async () => {
  const { session, writes } = attach()
  const running = startReviewed(session, { args: ['cordon', 'worker-1'] }, {})
  const { confirm } = await settled()
  expect(await kubectl(session, ['uncordon', 'worker-1'])).toBe(false)
  running.stop()
  confirm()
  expect([await running.ended, writes]).toMatchObject([{ isDeclined: true }, []])
})

describe('a live Secret', () => {
  it.each([
    [`data: {milk: ${redactedValue}, sugar: bm8=}`, 'still contains <redacted>'],
    ['', 'could lose its hidden values for milk and sugar'],
    ['data:', 'could lose its hidden values for milk and sugar'],
    ['stringData: {milk: oat, sugar: null}', 'could lose its hidden value for sugar'],
  ])("isn't applied with `%s`", async (fields, problem) => {
    const { session, dryRuns } = attach()
    const text = `apiVersion: v1\nkind: Secret\nmetadata: {name: tea, namespace: default}\n${fields}`
    const manifest = { text, objects: parseManifest(text).documents, newDefinitions: [] }
    startReviewed(session, { args: ['apply', '-f', '-'], manifest }, {})
    expect((await settled(false)).problems).toEqual([expect.stringContaining(problem)])
    expect(dryRuns).toEqual([])
  })

  it('is edited with a patch of the changed value alone', async () => {
    const { session } = attach(true, { operation: 'configured', before: secret, after: secret })
    const body = { ...secret, data: { milk: 'b2F0', sugar: redactedValue } }
    void sendAsUser(session, { method: 'PUT', path: pathOf(secret), body }, secret)
    const { script, dryRun } = await settled()
    expect(script).toContain(`-p '{"metadata":{"resourceVersion":"7"},"data":{"milk":"b2F0"}}'`)
    const data = { milk: '<your value>', sugar: redactedValue }
    expect(dryRun?.changes).toMatchObject([{ after: { data } }])
  })
})

it('is the only way for the actions and the editor to start a program', () => {
  const root = path.join(import.meta.dirname, '../..')
  const sources = fs
    .readdirSync(root, { recursive: true, encoding: 'utf8' })
    .filter((file) => /(?<!\.test)\.tsx?$/.test(file) && !file.startsWith('session'))
    .map((file) => [file.replaceAll(path.sep, '/'), fs.readFileSync(path.join(root, file), 'utf8')])
  const filesWith = (pattern: RegExp) =>
    sources.flatMap(([file, text = '']) => (pattern.test(text) ? [file] : [])).sort()
  expect(filesWith(/transport\.connect\(/)).toEqual([
    'commands/program.ts',
    'commands/shell/shell-connection.ts',
  ])
  expect(filesWith(/= connectProgram\(|return connectProgram\(/)).toEqual([
    'commands/kubectl.ts',
    'commands/review/review-writes.ts',
  ])
})

it("doesn't let the page send a write past the review", async () => {
  const { session, writes } = attach()
  const { send } = withoutDirectWrites(session.engine.transport)
  expect(await send({ method: 'GET', path: pathOf(pod) })).toMatchObject({ status: 200 })
  expect(await send({ method: 'DELETE', path: pathOf(pod) })).toMatchObject({ status: 405 })
  expect(writes).toEqual([])
})
