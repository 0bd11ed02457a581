// Records lessons in the real engine, with the inputs that the page sends, and lets the bot play them.
import fs from 'node:fs'
import { expect, it, onTestFinished } from 'vitest'
import { presets, specOf } from '#engine/lab/spec/presets'
import { hasMarks, presetOf } from '#teaching/lessons/recording/recording'
import { writeDraft } from '#teaching/lessons/recording/write-draft'
import { playLesson } from './play-lesson'
import { openGoals, single, Teacher } from './recording-teacher'

function newTeacher(): Teacher {
  const teacher = new Teacher()
  onTestFinished(() => teacher.lab.close())
  return teacher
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
  const teacher = newTeacher()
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
      'Job edited uses the image busybox',
      'Job edited runs true',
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

const shop = `apiVersion: v1
kind: ConfigMap
metadata: {name: shop-config}
data: {GREETING: hello}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  replicas: 2
  selector: {matchLabels: {app: shop}}
  template:
    metadata: {labels: {app: shop}}
    spec:
      containers:
      - name: shop
        image: nginx:1.27
        ports: [{containerPort: 80}]
        envFrom: [{configMapRef: {name: shop-config}}]
`

it('judges results: wrong answers fail, and other right ones pass', async () => {
  const expose = 'kubectl expose deployment shop --port=80'
  const patch = `kubectl patch cm shop-config -p '{"data":{"GREETING":"hi"}}'`
  const restart = 'kubectl rollout restart deployment shop'
  const http = '{httpGet: {path: /, port: 80}}'
  const probe = (value: string) =>
    `kubectl scale deploy shop --replicas=3\nkubectl patch deploy shop -p 'spec: {template: {spec: {containers: [{name: shop, readinessProbe: ${value}}]}}}'`
  const stale = `${shop.replace('replicas: 2', 'replicas: 3')}        readinessProbe: ${http}\n`
  const teacher = newTeacher()
  await teacher.click('kubectl apply -f web.yaml', { 'web.yaml': shop })
  await teacher.steps([expose], [patch, restart], [])
  await teacher.click('kubectl apply -f web.yaml', { 'web.yaml': stale.replace('hello', 'hi') })
  const { draft, warnings } = await teacher.finish()
  expect(warnings).toEqual([])
  const play = (...scripts: string[]) => openGoals(writeDraft(draft), scripts)
  const service = [
    'The ClusterIP Service shop leads to the pods of shop on port 80',
    'Service shop is healthy',
  ]
  const greeting = 'The running pods of shop have the current GREETING from shop-config'
  expect(
    await play(
      'kubectl expose deployment shop --port=9999 --selector=app=typo',
      `${restart}\nkubectl rollout status deploy shop\n${patch}`,
      probe('{exec: {command: ["true"]}}'),
    ),
  ).toEqual([service, [greeting], [expect.stringContaining('readinessProbe')]])
  expect(
    await play(
      'kubectl create service clusterip shop --tcp=80',
      `kubectl create cm shop-config --from-literal=GREETING=hi --dry-run=client -o yaml | kubectl apply -f -\n${restart}`,
      probe(http),
    ),
  ).toEqual([[], [], []])
  expect(
    await play(
      `${expose} --target-port=81`,
      `${patch}\nkubectl delete pods -l app=shop`,
      `kubectl apply -f - <<END\n${stale}END`,
    ),
  ).toEqual([
    service,
    [],
    [
      'The other objects are intact',
      `Still true: ${greeting}`,
      'Still true: ConfigMap shop-config has the key GREETING set to hi',
    ],
  ])
})

it('checks the main fields of new objects, and that an account gains no more', async () => {
  const role = (verbs: string) => `kubectl create role reader --verb=${verbs} --resource=pods`
  const bind = (name: string, flag: string) =>
    `kubectl create rolebinding ${name} --${flag} --serviceaccount=default:app`
  const policy = (rest: string) =>
    `echo '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny}, spec: {podSelector: {}, ${rest}}}' | kubectl create -f -`
  const deploy = 'kubectl create deployment web --replicas=2 --image=nginx'
  const reader = bind('reader', 'role=reader')
  const teacher = newTeacher()
  await teacher.steps([role('get,list')], [reader], [`${deploy}:1.27`], [policy('')])
  const { draft, warnings } = await teacher.finish()
  expect(warnings).toEqual([])
  const play = async (...scripts: string[]) =>
    (await openGoals(writeDraft(draft), scripts)).map(({ length }) => length)
  expect(
    await play(
      role('list,get'),
      reader,
      `kubectl apply -f - <<END\n${app(2)}END`,
      policy('ingress: []'),
    ),
  ).toEqual([0, 0, 0, 0])
  expect(
    await play(
      role('get'),
      `${bind('more', 'clusterrole=view')}\n${reader}`,
      deploy,
      policy('ingress: [{}]'),
    ),
  ).toEqual([1, 1, 1, 1])
})

it("ties a mount to its volume's source, whatever the volume's name", async () => {
  const create = (mounted: string, volumes: string) =>
    `echo '{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {volumes: [${volumes}], containers: [{name: a, image: nginx, volumeMounts: [{name: ${mounted}, mountPath: /data}]}]}}' | kubectl create -f -`
  const volume = (name: string) => `{name: ${name}, configMap: {name: kube-root-ca.crt}}`
  const teacher = newTeacher()
  await teacher.steps([create('v', volume('v'))])
  const lesson = writeDraft((await teacher.finish()).draft)
  expect(await openGoals(lesson, [create('w', volume('w'))])).toEqual([[]])
  expect(await openGoals(lesson, [create('e', `${volume('v')}, {name: e, emptyDir: {}}`)])).toEqual(
    [['Pod a has the mount /data']],
  )
})

it('compares by meaning, and refuses extra settings, extra objects and damage', async () => {
  const create = (api: string, kind: string, name: string, spec: string) =>
    `echo '{apiVersion: ${api}, kind: ${kind}, metadata: {name: ${name}}, spec: {${spec}}}' | kubectl create -f -`
  const cron = (name: string, spec: string, container: string, pod = '') =>
    create(
      'batch/v1',
      'CronJob',
      name,
      `schedule: "0 0 * * *", ${spec} jobTemplate: {spec: {template: {spec: {restartPolicy: Never, ${pod} containers: [{name: c, image: busybox, ${container}}]}}}}`,
    )
  const mount = (more: string) =>
    cron('b', '', `volumeMounts: [{name: v, mountPath: /v, ${more}}]`, 'volumes: [{name: v}],')
  const policy = (name: string, rule: string) =>
    create('networking.k8s.io/v1', 'NetworkPolicy', name, `podSelector: {}, ingress: [{${rule}}]`)
  const allow = (selector: string) => policy('p', `from: [{podSelector: {${selector}}}]`)
  const quota = (name: string, size: string) => `kubectl create quota ${name} --hard=memory=${size}`
  const fromWeb = allow('matchLabels: {app: web}')
  const teacher = newTeacher()
  await teacher.click('kubectl create sa app')
  await teacher.steps(
    [cron('a', '', 'args: [echo, hi]')],
    [mount('')],
    [fromWeb],
    [quota('q', '1Gi')],
  )
  const { draft, warnings } = await teacher.finish()
  expect(warnings).toEqual([])
  const play = (...scripts: string[]) => openGoals(writeDraft(draft), scripts)
  expect(
    await play(
      'kubectl create cronjob a --image=busybox:latest --schedule=@daily -- /bin/sh -c "echo hi"',
      mount('readOnly: false'),
      allow('matchExpressions: [{key: app, operator: In, values: [web]}]'),
      quota('q', '1073741824'),
    ),
  ).toEqual([[], [], [], []])
  expect(
    await play(
      cron('a', 'suspend: true,', 'command: [echo, hi], args: [more]'),
      mount('readOnly: true'),
      `${fromWeb}; ${policy('all', '')}`,
      `${quota('q', '1Gi')}; ${quota('more', '9Gi')}; kubectl delete sa app`,
    ),
  ).toEqual([
    ['CronJob a runs with the arguments echo hi', expect.stringContaining('no other settings')],
    [expect.stringContaining('no other settings')],
    [expect.stringContaining('the required connections')],
    ['The other objects are intact', 'The namespace default has no extra ResourceQuota'],
  ])
})

it('records what the shell ran, merges a step without goals, and warns of an old file', async () => {
  const teacher = await teacherWithApp()
  await teacher.type('COUNT=3\r')
  await teacher.steps(['echo web', 'kubectl scale --replicas=$COUNT deploy !$'])
  await teacher.type('cat > note.txt\r', 'hello world\r', '\x04')
  await teacher.steps(['kubectl apply -f web.yaml'])
  const { draft, warnings } = await teacher.finish()
  expect(draft.steps[0]!.moves.filter((move) => move !== 'lab settle --within 1m')).toEqual([
    'COUNT=3',
    'echo web',
    'kubectl scale --replicas=$COUNT deploy web',
    "cat > note.txt <<'END_OF_FILE'\nhello world\nEND_OF_FILE",
  ])
  expect(warnings).toEqual([expect.stringContaining('2 replicas” undoes an earlier step')])
})

it("finds each preset by its spec, and none for a user's own settings", () => {
  expect(presets.map((preset) => presetOf(specOf(preset, 5)))).toEqual(presets.map(({ id }) => id))
  expect(presetOf({ ...single, workers: 4 })).toBeUndefined()
})

it("passes the example of the teachers' guide", async () => {
  const guide = fs.readFileSync('docs/teach/writing-lessons.md', 'utf8')
  expect(await playLesson(/````markdown\n(.*?)````/s.exec(guide)![1]!)).toEqual([])
})
