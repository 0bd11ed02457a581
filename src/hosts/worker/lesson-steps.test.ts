import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { extras } from '#engine/cluster/extras'
import type { LabCommand, TypedLineResult } from '#engine/lab/commands/commands'
import type { StepChecks, StepStatus } from '#engine/lab/lessons/lesson-step'
import { type RecordedRun, type RunHistory, withoutHistory } from '#engine/lab/runs/run'
import { defaultSpec } from '#engine/lab/spec/spec'
import { seconds } from '#engine/sim/time'
import { Engine } from './engine'

const open: Engine[] = []
afterAll(() => {
  for (const session of open) session.close()
})

async function startSession(past?: RunHistory): Promise<Engine> {
  const onFailure = (message: string) => {
    throw new Error(message)
  }
  const loadExtras = async () => ({ extras })
  const session = new Engine({ spec: defaultSpec, speed: 0, past, onFailure, loadExtras })
  open.push(session)
  await session.booted
  return session
}

let session: Engine

async function type(line: string): Promise<TypedLineResult> {
  const [result] = await session.command([{ type: 'typeLine', session: 'test', line }])
  if (!result?.ok || !result.typed) throw new Error(JSON.stringify(result))
  return result.typed
}

/** Returns what `lab eval` prints, or its error. */
async function evaluate(check: string): Promise<string> {
  const { stdout, stderr } = await type(`lab eval '${check.replaceAll("'", '"')}'`)
  return (stdout + stderr).trim()
}

async function begin(checks: Partial<StepChecks>): Promise<void> {
  const step = (await session.state()).steps?.length ?? 0
  const command: LabCommand = { type: 'beginStep', step, goals: [], mistakes: [], choices: [] }
  expect(await session.command([{ ...command, ...checks }])).toMatchObject([{ ok: true }])
}

const status = async () => (await session.state()).steps?.at(-1) as StepStatus

const widgets = `kubectl apply -f - <<EOF
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: widgets.example.com }
spec:
  group: example.com
  scope: Namespaced
  names: { plural: widgets, kind: Widget, shortNames: [wg] }
  versions:
  - { name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object } } }
EOF
sleep 3; echo '{apiVersion: example.com/v1, kind: Widget, metadata: {name: a}}' > widget.yaml
kubectl apply -f widget.yaml`

beforeAll(async () => {
  session = await startSession()
  await type(`kubectl create deployment web --image=nginx --replicas=2
kubectl create service nodeport web --tcp=80 --node-port=30080
kubectl rollout status deployment web; sleep 5
lab startTraffic --from internet --url http://192.168.1.1:30080 --per-second=2
${widgets}`)
})

describe('get()', () => {
  it.each([
    'deploy web',
    'deployments.apps/web',
    'po -l app=web',
    'deploy/web svc/web',
    'deploy,svc web',
    'ns default kube-system',
    'pods -A -l k8s-app=kube-dns --field-selector status.phase=Running',
    'cm --namespace=kube-system --sort-by=.metadata.uid',
    'all',
    'hpa',
    'wg',
    'widgets.example.com a',
  ])('returns what `kubectl get %s -o json` prints', async (args) => {
    const { stdout } = await type(`kubectl get ${args} -o json`)
    expect(JSON.parse(await evaluate(`get('${args} -o json')`))).toEqual(JSON.parse(stdout))
  })

  it.each([
    ["get('pods -l app in (web, db)').items.size()", '2'],
    ["get('pod none')", 'lab: pods "none" not found'],
    ["get('pod none --ignore-not-found')", 'null'],
    ["get('pdos')", 'lab: etcd stores no resource type "pdos"'],
    ["old('pods')", 'lab: old() reads the start of a step, and no step has begun'],
  ])('evaluates %s', async (check, printed) => {
    expect(await evaluate(check)).toBe(printed)
  })
})

describe('ran()', () => {
  it.each([
    ['kubectl get pod none; sleep 1', 'kubectl get', 1, 'NotFound'],
    ['true && kubectl get svc | grep -c absent', 'kubectl get svc', 0, 'NodePort'],
    ['kubectl get svc | grep -c absent', 'kubectl get svc | grep', 1, '0'],
    ['for n in a b; do x=$(/usr/local/bin/kubectl get ns $n); done', 'kubectl get ns', 1, '"b"'],
    ['alias k=kubectl\nk get nodes >/dev/null', 'kubectl get node', 0, 'master-1'],
    ['echo "a  b"', 'echo', 0, 'a  b'],
    ['ssh worker-1 sudo crictl ps', 'crictl ps', 0, 'CONTAINER'],
    ['k9s info', 'k9s', 127, 'has no k9s'],
  ])('finds a command in %j', async (line, prefix, code, output) => {
    await type(line)
    const ran = JSON.parse(await evaluate(`ran('${prefix}')`))
    expect(ran).toEqual({ code, output: expect.stringContaining(output) })
  })
})

describe('the lab program', () => {
  it('sends a request, and counts traffic by status', async () => {
    const { stdout, exitCode } = await type('lab request internet --url http://192.168.1.1:30080/x')
    expect([stdout, exitCode]).toEqual([expect.stringMatching(/^HTTP 404 from default\/web-/), 1])
    const check = "lab.traffic.all(t, t.recent.statuses['200'] > 0 && t.statuses[503] == 0)"
    expect(await evaluate(check)).toBe('true')
  })

  it.each([
    ['lab powerOff master-9', 1, 'there is no machine "master-9"'],
    ['lab powerOff', 2, 'a machine is required'],
    ['lab speed 10', 2, 'sleep'],
    ['lab beginStep', 2, 'only a lesson'],
  ])('refuses %s', async (line, exitCode, error) => {
    expect(await type(line)).toMatchObject({ exitCode, stderr: expect.stringContaining(error) })
  })
})

describe('a step', () => {
  it('forgets the commands of earlier steps', async () => {
    await begin({ goals: ["ran('kubectl').code == 0"] })
    expect((await status()).goals).toEqual([{ holds: false, error: expect.any(String) }])
    const [result] = await session.command([{ type: 'awaitStep', within: '3s' }])
    expect(result).toMatchObject({ ok: false, error: "the step isn't done after 3s" })
  })

  it('is done at a whole second, while a line still runs', async () => {
    await begin({
      goals: ["get('deploy web').status.readyReplicas == 3", 'lab.settled'],
      mistakes: ["get('deploy web').spec.replicas > 2", 'lab.traffic[0].failed > 0'],
      choices: ["old('deploy web').spec.replicas == 2", 'lab.atStart.time == lab.time'],
    })
    const line = 'kubectl scale deploy web --replicas=3; sleep 1000'
    await session.command([{ type: 'typeLine', session: 'other', line, endsWithStep: true }])
    const { doneAt = 1, beganAt, ...rest } = await status()
    expect(doneAt % seconds(1)).toBe(0)
    expect((await session.state()).time - beganAt).toBeLessThan(seconds(60))
    expect(rest).toMatchObject({ mistakesMade: [0], choices: [{ holds: true }, { holds: false }] })
  })

  it('reads objects while no etcd member runs', async () => {
    await begin({
      goals: ["lab.etcd.all(m, m.role == 'down')", "get('pods').items.size() == 3"],
      choices: ['lab.machines.exists(m, m.pods.exists(p, p.name.startsWith("web-")))'],
    })
    const captions: string[] = []
    session.subscribeCaptions((all) => captions.push(JSON.stringify(all)))
    await type('for n in 1 2 3; do lab powerOff master-$n; done')
    await session.command([{ type: 'awaitStep', within: '10s' }])
    expect((await status()).choices).toEqual([{ holds: true }])
    expect(captions.at(-1)).toMatch(/"mark":"fault".*master-3 were powered off/)
    expect(captions.at(-1)).not.toMatch(/beginStep/)
    const run = await session.run()
    expect(run.state?.machines.filter(({ isOff }) => isOff)).toHaveLength(3)
    expect([...(run.state?.failed ?? [])]).toEqual(['powerOff master-9'])
  })
})

describe('a replay', () => {
  let run: RecordedRun
  beforeAll(async () => {
    run = await session.run()
  })

  it('gives the same statuses', async () => {
    const replayed = await (await startSession(run)).state()
    expect(replayed.steps).toEqual((await session.state()).steps)
  })

  it('restores typed faults and traffic without the history', async () => {
    const restored = await startSession(withoutHistory(run, { ...run, mentions: '' }))
    const { machines, traffic } = await restored.state()
    expect(machines.filter(({ power }) => power === 'off')).toHaveLength(3)
    expect(traffic).toMatchObject([{ perSecond: 2 }])
  })

  it('gives the same trace with other checks', async () => {
    const inputs = run.inputs.map((input) =>
      'command' in input && input.command.type === 'beginStep'
        ? { ...input, command: { ...input.command, goals: ["get('nodes').items == []", '('] } }
        : input,
    )
    const { traceHash, steps } = await (await startSession({ ...run, inputs })).state()
    expect(steps?.map(({ doneAt }) => doneAt)).toEqual([undefined, undefined, undefined])
    expect(traceHash).toBe(run.traceHash)
  })
})
