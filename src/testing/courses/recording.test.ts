// Records lessons in the real engine, with the inputs that the page sends, and lets the bot play them.
import fs from 'node:fs'
import { expect, it, onTestFinished } from 'vitest'
import type { Connection, ConnectionInput } from '../../client/connection'
import { Engine } from '../../hosts/engine/engine'
import { shellPath } from '../../lab/lab'
import { presets, specOf } from '../../lab/spec/presets'
import type { ClusterSpec } from '../../lab/spec/spec'
import { specForStart } from '../../lessons/play/start'
import { draftLesson, rehearse } from '../../lessons/recording/draft'
import { hasMarks, type Mark, markRun, presetOf } from '../../lessons/recording/recording'
import { writeDraft } from '../../lessons/recording/write-draft'
import { playLesson } from './play-lesson'

const single = specOf(presets.find(({ id }) => id === 'single')!, 77)

function startEngine(spec: ClusterSpec): Engine {
  const engine = new Engine({ spec, speed: 0, onFailure: expect.fail })
  onTestFinished(() => engine.close())
  return engine
}

class Teacher {
  readonly lab = startEngine(single)
  readonly marks: Mark[] = []
  #terminal: Connection | undefined

  async wait(by = '10s'): Promise<void> {
    await this.lab.command([{ type: 'advance', by }])
  }

  async click(line: string, files?: { readonly [path: string]: string }): Promise<void> {
    await this.lab.whenReady()
    const request = {
      method: 'POST',
      path: shellPath,
      command: line.split(' '),
      body: { files },
    } as const
    this.lab.transport.connect(request, () => {})
    await this.wait()
  }

  async send(input: ConnectionInput): Promise<void> {
    await this.lab.whenReady()
    const query = { stdin: 'true', stdout: 'true', tty: 'true', shell: 'a' }
    this.#terminal ??= this.lab.transport.connect(
      { method: 'POST', path: shellPath, query },
      () => {},
    )
    await this.wait('1s')
    this.#terminal.send(input)
    await this.wait('5s')
  }

  async type(...keys: readonly string[]): Promise<void> {
    for (const bytes of keys) await this.send({ type: 'bytes', channel: 0, bytes })
  }

  async podNames(): Promise<readonly string[]> {
    const pods = await this.lab.objects(['Pod'])
    return pods.map(({ metadata }) => metadata.name).filter((name) => name.startsWith('web-'))
  }

  async mark(): Promise<void> {
    this.marks.push(await markRun(this.lab))
  }

  /** The marks pass through JSON, as in a reload. */
  async finish() {
    await this.mark()
    const recorded = draftLesson(await this.lab.run(), JSON.parse(JSON.stringify(this.marks)))
    const draft = await rehearse(
      startEngine(specForStart({ ...recorded, moves: [], line: 1 }, 1)),
      recorded,
    )
    return {
      draft,
      goals: draft.steps.map(({ goals }) => goals.map(({ sentence }) => sentence)),
      warnings: [draft.start, ...draft.steps].flatMap(({ warnings }) => warnings),
    }
  }
}

const app = (replicas: number, env = '[]') => `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: ${replicas}
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: "nginx:1.27", env: ${env}}]}
---
{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {type: NodePort, selector: {app: web}, ports: [{port: 80}]}}
`

async function teacherWithApp(): Promise<Teacher> {
  const teacher = new Teacher()
  await teacher.click('kubectl apply -f web.yaml', { 'web.yaml': app(2), 'other.yaml': 'unused' })
  await teacher.mark()
  return teacher
}

/** The bot plays with another seed than the teacher and the rehearsal. */
async function expectSoundLesson(teacher: Teacher, expected: readonly (readonly string[])[]) {
  const { draft, goals, warnings } = await teacher.finish()
  const text = writeDraft(draft)
  expect({ goals, warnings }).toEqual({ goals: expected, warnings: [] })
  expect(await playLesson(text, { seeds: [2] })).toEqual([])
  return text
}

it('records changes to an app, and looks up the names of its pods', async () => {
  const teacher = await teacherWithApp()
  const [first, second] = await teacher.podNames()
  await teacher.click(`kubectl delete pod ${first} --wait=false`)
  await teacher.click(`kubectl delete pod ${second} --wait=false`)
  await teacher.mark()
  await teacher.click('kubectl apply -f web.yaml', {
    'web.yaml': app(3, '[{name: COLOR, value: blue}]'),
  })
  await teacher.mark()
  await teacher.type('k set image deploy/web web=nginx:1.28\r', 'kubectl get pods -w\r', '\x03')
  await teacher.mark()
  await teacher.click('kubectl rollout undo deployment web')
  await teacher.mark()
  await teacher.type('kubectl set env deploy/web COLOR-\r', 'kubectl label svc web tier=front\r')
  await teacher.mark()
  await teacher.type(`kubectl logs ${(await teacher.podNames())[0]}\r`)
  const text = await expectSoundLesson(teacher, [
    ['2 pods of web have been replaced'],
    [
      'Deployment web asks for 3 replicas',
      'Deployment web has the variable COLOR set to blue',
      'web has 3 ready replicas',
      'web has rolled out its new pods',
    ],
    ['Deployment web uses the image nginx:1.28', 'web has rolled out its new pods'],
    ['Deployment web uses the image nginx:1.27', 'web has rolled out its new pods'],
    [
      'Deployment web no longer has the variable COLOR',
      'web has rolled out its new pods',
      'Service web has the label tier set to front',
    ],
    ['You have run kubectl logs'],
  ])
  expect(text).toContain(
    "POD2=$(kubectl get pods -l app=web -o jsonpath='{.items[1].metadata.name}')",
  )
  expect(text).not.toMatch(new RegExp(`${first}|other.yaml`))
})

it('records machines, visitors and API requests', async () => {
  const teacher = await teacherWithApp()
  const { lab } = teacher
  const [nodePort] = /(?<="nodePort":)\d+/.exec(
    JSON.stringify(
      teacher.marks[0]!.objects.find(
        ({ kind, metadata }) => kind === 'Service' && metadata.name === 'web',
      ),
    ),
  )!
  await lab.command([
    { type: 'startTraffic', from: 'internet', url: `http://any-worker:${nodePort}`, perSecond: 1 },
  ])
  await teacher.mark()
  const [name] = await teacher.podNames()
  const body = {
    apiVersion: 'policy/v1',
    kind: 'Eviction',
    metadata: { name, namespace: 'default' },
  }
  void lab.transport.send({
    method: 'POST',
    path: `/api/v1/namespaces/default/pods/${name}/eviction`,
    body,
  })
  await teacher.wait('30s')
  await teacher.mark()
  await teacher.click('kubectl delete service web --wait=false')
  await teacher.wait('20s')
  await teacher.mark()
  await lab.command([{ type: 'stopTraffic' }])
  await teacher.click('kubectl drain worker-1 --ignore-daemonsets --delete-emptydir-data')
  await teacher.mark()
  await lab.command([{ type: 'powerOff', machine: 'worker-1' }])
  await teacher.mark()
  await lab.command([{ type: 'powerOn', machine: 'worker-1' }])
  await teacher.click('kubectl uncordon worker-1')
  await expectSoundLesson(teacher, [
    ['Visitors get answers'],
    ['A pod of web has been replaced'],
    ['Service web is deleted', 'Visitors get errors'],
    ['worker-1 is cordoned', 'worker-1 is drained', 'No visitors are sent'],
    ['worker-1 is powered off', 'worker-1 is NotReady'],
    ['worker-1 is powered on', 'worker-1 is no longer cordoned', 'worker-1 is Ready'],
  ])
})

it('records here-documents and kubectl edit, and lets a mistyped command fail in the Start', async () => {
  const teacher = new Teacher()
  await teacher.type(
    'kubectl creat x\r',
    'kubectl apply -f - <<END\r',
    '{apiVersion: v1, kind: ConfigMap, metadata: {name: c}, data: {a: b}}\r',
    'END\r',
  )
  await teacher.mark()
  await teacher.type('kubectl edit configmap c\r')
  const map = (await teacher.lab.objects(['ConfigMap'])).find(
    ({ metadata }) => metadata.name === 'c',
  )
  await teacher.send({
    type: 'edited',
    id: 1,
    text: JSON.stringify({ ...map, data: { 'x.conf': 'one\ntwo' } }),
  })
  const { draft, goals, warnings } = await teacher.finish()
  expect(goals).toEqual([['ConfigMap c no longer has the key a', 'ConfigMap c has the key x.conf']])
  expect(warnings).toEqual([expect.stringContaining('“kubectl creat x” fails')])
  expect(await playLesson(writeDraft(draft))).toEqual([])
})

it('records an edit of a generated file, a patch, a taint, a crash and a restart', async () => {
  const teacher = await teacherWithApp()
  const { lab } = teacher
  await teacher.type(
    'kubectl create job once --image=busybox --dry-run=client -o yaml -- true > job.yaml\r',
  )
  const text = `{apiVersion: batch/v1, kind: Job, metadata: {name: edited}, spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: busybox, command: ["true"]}]}}}}`
  await lab.command([{ type: 'writeFile', path: 'job.yaml', text }])
  await teacher.type(
    'kubectl apply -f job.yaml\r',
    'kubectl taint node worker-2 team=a:NoSchedule\r',
  )
  const body = { spec: { selector: { app: 'other' } } }
  const contentType = 'application/merge-patch+json'
  void lab.transport.send({
    method: 'PATCH',
    path: '/api/v1/namespaces/default/services/web',
    contentType,
    body,
  })
  await teacher.wait()
  await lab.command([{ type: 'crashContainer', pod: (await teacher.podNames())[0]! }])
  await teacher.mark()
  await lab.command([
    { type: 'restart', machine: 'worker-3' },
    { type: 'slowLinks', machine: 'worker-2', latency: '20ms' },
  ])
  const { goals, warnings } = await teacher.finish()
  expect(warnings).toEqual([])
  expect(goals).toEqual([
    [
      'A container of web has restarted',
      'Service web has the selector app set to other',
      'worker-2 has the taint team set to a',
      'worker-2 has the taint team with the effect NoSchedule',
      'Job edited exists',
      'Job edited is complete',
    ],
    ['worker-3 has restarted', 'A network link is cut or slow'],
  ])
})

it('says that an interactive session is missing, and which outcome is missing with it', async () => {
  const teacher = await teacherWithApp()
  await teacher.type('ssh worker-1\r', 'sudo poweroff', '\r')
  const { goals, warnings } = await teacher.finish()
  expect(goals).toEqual([[]])
  expect(warnings.slice(0, 2)).toEqual([
    "“ssh worker-1” is interactive, so it isn't recorded. Use ssh MACHINE COMMAND.",
    "In a new cluster, the recorded commands don't lead to “worker-1 is powered off”.",
  ])
  const run = await teacher.lab.run()
  expect(hasMarks(run, teacher.marks)).toBe(true)
  expect(hasMarks({ ...run, inputs: run.inputs.slice(0, -1) }, teacher.marks)).toBe(false)
})

it("finds each preset by its spec, and none for a user's own settings", () => {
  expect(presets.map((preset) => presetOf(specOf(preset, 5)))).toEqual(presets.map(({ id }) => id))
  expect(presetOf({ ...single, workers: 4 })).toBeUndefined()
})

it("passes the example of the teachers' guide", async () => {
  const guide = fs.readFileSync('docs/teach/writing-lessons.md', 'utf8')
  expect(await playLesson(/````markdown\n(.*?)````/s.exec(guide)![1]!)).toEqual([])
})
