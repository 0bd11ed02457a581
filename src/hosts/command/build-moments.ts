// Runs the built engine, and records the moments that a page draws while its own engine loads.
// `src/tools/plugins/moments-plugin.ts` puts them into the build.

import fs from 'node:fs'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { Worker } from 'node:worker_threads'
import type { KubeObject } from '#engine/api/object'
import type { Transport } from '#engine/client/transport'
import type { LabChannel } from '#engine/lab/lab'
import type { Moment, RecordedEffect } from '#engine/lab/runs/moment'
import type { RunHistory } from '#engine/lab/runs/run'
import { type ClusterSpec, defaultSpec } from '#engine/lab/spec/spec'
import { isSystemNamespace } from '#engine/lab/spec/system-namespaces'
import type { LabState } from '#engine/lab/state'
import { jsonEqual } from '#engine/std/json-equal'
import { stories } from '#teaching/lessons/catalog'
import { deployDemo } from '#teaching/lessons/demo/deploy'
import { parseLesson } from '#teaching/lessons/format/parse-lesson'
import { formatDuration, send } from '#teaching/lessons/play/send'
import { playStart, specForStart } from '#teaching/lessons/play/start'
import type { RecordedStory } from '#teaching/lessons/recorded-story'
import { EngineLink, labOver, transportOver } from '../worker/link'

/** The kinds that the stage draws by default. All kinds would be four times as large. */
const bootKinds = ['Node', 'Pod', 'Namespace', 'Lease', 'Service', 'EndpointSlice']
/** A story may begin with an app. Its other kinds are drawn when the engine has loaded. */
const storyKinds = [
  ...bootKinds,
  'Deployment',
  'ReplicaSet',
  'StatefulSet',
  'DaemonSet',
  'HorizontalPodAutoscaler',
  'Ingress',
]

/** Long enough for the Visitors card to have a rate. The page's engine has to replay it. */
const demoVisitsDuration = 2_000_000
const demoWriteDuration = 50_000

/** Gives the engine's script the global scope of a Web Worker. */
const workerSource = `
  const { parentPort, workerData: url } = require('node:worker_threads')
  // Node imports the scripts from disk, so they need no download.
  globalThis.fetch = async () => new Response()
  globalThis.self = { postMessage: (message) => parentPort.postMessage(message) }
  import(url).then(() => parentPort.on('message', (data) => self.onmessage({ data })))`

type ByName<T> = { readonly [name: string]: T }

type Start = (spec: ClusterSpec, past?: RunHistory) => LabChannel

/** `assets` has the engine's built scripts. One thread runs all clusters, so it compiles once. */
async function withEngine<T>(
  assets: string,
  record: (start: Start, link: EngineLink) => Promise<T>,
): Promise<T> {
  const script = fs.readdirSync(assets).find((file) => file.startsWith('engine.worker-'))!
  const url = pathToFileURL(path.join(assets, script)).href
  const worker = new Worker(workerSource, { eval: true, execArgv: [], workerData: url })
  const link = new EngineLink({ post: (message) => worker.postMessage(message), close: () => {} })
  worker.on('message', (message) => link.receive(message))
  worker.on('error', ({ message }) => link.fail(message))
  const start: Start = (spec, past) => {
    // A worker resumes its last cluster if that has gone through `past`, so replace that cluster first.
    if (past) link.post({ type: 'start', spec, speed: 0 })
    link.post({ type: 'start', spec, speed: 0, past })
    return labOver(link)
  }
  return record(start, link).finally(() => worker.terminate())
}

/** Records the end of each spec's boot, and the demo app in the cluster of the spec `demoBoot`. */
export function recordBoots(
  assets: string,
  specs: ByName<ClusterSpec>,
  demoBoot: string,
): Promise<{ readonly boots: ByName<Moment>; readonly demo: Moment }> {
  return withEngine(assets, async (start, link) => {
    const boots: Record<string, Moment> = {}
    for (const [name, spec] of Object.entries(specs)) {
      const moment = await recordKinds(start(spec), bootKinds)
      boots[name] = { ...moment, inspections: {}, responses: {} }
    }
    const { spec, captions } = boots[demoBoot]!
    const lab = start({ ...spec, lateAddOns: true }, untilNodesReady(captions))
    const demo = await recordDemo(lab, transportOver(link))
    return { boots, demo: { ...demo, effects: await recordPowerButtons(demo, start) } }
  })
}

/** Records each story's first moment, by the story's id. */
export function recordStories(assets: string): Promise<ByName<RecordedStory>> {
  return withEngine(assets, async (start) => {
    const recorded: Record<string, RecordedStory> = {}
    for (const { id, loadText } of stories) {
      recorded[id] = await recordStory({ id, text: await loadText() }, start)
    }
    return recorded
  })
}

/** A boot that doesn't wait for the add-ons, so that the page's engine has less to replay. */
function untilNodesReady(captions: Moment['captions']): RunHistory {
  const { time } = captions.find(({ reason }) => reason === 'Ready')!
  return { time, inputs: [{ at: time, command: { type: 'speed', speed: 0 } }] }
}

async function recordDemo(lab: LabChannel, transport: Transport): Promise<Moment> {
  const wait = (duration: number) => send(lab, { type: 'advance', by: formatDuration(duration) })
  // The clock is paused, and a write takes time.
  const sendInTime: Transport['send'] = async (request) => {
    const response = transport.send<never>(request)
    if (request.method !== 'GET') await wait(demoWriteDuration)
    return response
  }
  await lab.whenReady()
  await deployDemo({ lab, transport: { send: sendInTime } }, { wait })
  await wait(demoVisitsDuration)
  const moment = await recordKinds(lab, [...bootKinds, 'Deployment', 'ReplicaSet'])
  // From system namespaces, the first picture needs only CoreDNS and the leader election Leases.
  const isDrawn = ({ kind, metadata: { namespace, name, labels } }: KubeObject) =>
    !isSystemNamespace(namespace) ||
    (kind === 'Lease' && name.startsWith('kube-')) ||
    (kind !== 'Deployment' && kind !== 'ReplicaSet' && labels?.['k8s-app'] === 'kube-dns')
  const objects = moment.objects.filter(isDrawn)
  return { ...moment, objects, inspections: {}, responses: {} }
}

/** Replays the moment once for each node, and powers that node off. */
async function recordPowerButtons(moment: Moment, start: Start): Promise<RecordedEffect[]> {
  const effects: RecordedEffect[] = []
  for (const { id, role } of moment.state.machines) {
    if (role !== 'master' && role !== 'worker') continue
    const lab = start(moment.spec, moment.past)
    const command = { type: 'powerOff', machine: id, how: 'abrupt' } as const
    await send(lab, command)
    const changed = Object.entries((await lab.moment())!.state).filter(
      ([field, value]) => !jsonEqual(value, moment.state[field as keyof LabState]),
    )
    effects.push({ command, state: Object.fromEntries(changed) })
  }
  return effects
}

async function recordStory(source: RecordedStory['source'], start: Start): Promise<RecordedStory> {
  const parsed = parseLesson(source.text)
  if (!parsed.ok) throw new Error(`${source.id}: ${parsed.problems[0]?.message}`)
  const { lesson } = parsed
  const lab = start(specForStart(lesson.start, defaultSpec.seed))
  const problem = await playStart(lab, lesson.start)
  if (problem) throw new Error(`${source.id}: ${problem.message}`)
  // A story shows captions only after a visitor's change, which needs the engine.
  const firstMoment = { ...(await recordKinds(lab, storyKinds)), captions: [] }
  return { source, lesson, firstMoment }
}

async function recordKinds(lab: LabChannel, kinds: readonly string[]): Promise<Moment> {
  const moment = (await lab.moment())!
  return {
    ...moment,
    kinds,
    objects: moment.objects.filter(({ kind = '' }) => kinds.includes(kind)),
  }
}
