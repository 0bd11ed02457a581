// Runs whole engines under Auto, on a fake wall clock.

import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import type { Pod } from '#engine/api/generated/core-v1'
import { resourcePath } from '#engine/api/object'
import type { ApiRequest } from '#engine/client/request'
import { ownUserAgent } from '#engine/client/request'
import { topologyOf } from '#engine/cluster/create-stories'
import { AutoPauseQueue, changedPodsMax } from '#engine/explain/auto/auto-pause-queue'
import { ActionWatcher, type PacedAction } from '#engine/explain/auto/user-actions'
import type { LabCommand } from '#engine/lab/commands/commands'
import type { AutoPause } from '#engine/lab/explanations/auto'
import { newsKeyOf } from '#engine/lab/explanations/result'
import { type ClusterSpec, defaultSpec } from '#engine/lab/spec/spec'
import { randomStream } from '#engine/sim/random'
import { seconds } from '#engine/sim/time'
import { idleSkipTicksMax } from '../../testing/checkers/diagnosis-exemptions'
import { randomFault, randomWrite } from '../../testing/fixtures/random-inputs'
import { refOf } from '../../testing/scenario/scenario'
import { app, cloudFaults, edits, faults, repairs } from '../../testing/swarm/diagnosis/actions'
import { pick } from '../../testing/swarm/faults'
import { sampleOf } from '../../tools/test-run/landing'
import { Engine } from './engine'

const tickMs = 50
const open: Engine[] = []
beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] }))
afterEach(() => {
  for (const engine of open.splice(0)) engine.close()
  vi.useRealTimers()
})

/** An engine under Auto, and what a page would have seen of it. */
class Watched {
  readonly engine: Engine
  readonly autoPauses: { readonly autoPause: AutoPause; readonly time: number }[] = []
  /** The auto-pauses' labels and the skips' types, in order. */
  readonly shown: string[] = []

  constructor(spec: Partial<ClusterSpec> = {}) {
    this.engine = new Engine({
      spec: { ...defaultSpec, ...spec },
      speed: 0,
      onFailure: expect.fail,
    })
    open.push(this.engine)
    let skipFrom: number | undefined
    this.engine.subscribe(({ auto: { autoPause, wait } = {}, time }) => {
      if (autoPause && autoPause !== this.autoPauses.at(-1)?.autoPause) {
        this.autoPauses.push({ autoPause, time })
        this.shown.push(
          `${autoPause.actor} ${autoPause.text}`.replace(/(worker|master)-\d|…\w+/g, '…'),
        )
      }
      if (wait?.from !== undefined && wait.from !== skipFrom) this.shown.push(`skip ${wait.type}`)
      skipFrom = wait?.from
    })
  }

  get now(): number {
    return this.engine.cluster.sim.now
  }

  get report() {
    const { cluster } = this.engine
    return cluster.results.report(cluster.recentDiagnosis)
  }

  get nodeOfWeb(): string {
    const isWeb = ({ kind, metadata }: Pod) => kind === 'Pod' && metadata.labels?.app === 'web'
    return (this.engine.cluster.objects() as Pod[]).find(isWeb)!.spec.nodeName!
  }

  /** Boots, runs `setup` at full speed, and turns Auto on. */
  async start(setup = 'true'): Promise<this> {
    await this.engine.command([{ type: 'typeLine', session: 'setup', line: setup }])
    await this.engine.command([{ type: 'advance', by: '30s' }])
    this.engine.pace({ type: 'configure', holdsAutoPauses: true, skipsWaits: 'always' })
    await this.perform({ type: 'speed', speed: 1 })
    return this
  }

  async perform(command: LabCommand): Promise<void> {
    await this.engine.command([command])
  }

  /** Runs a program without the lab's fast-forward, as the page's terminal does. */
  run(line: string): void {
    const request = { method: 'POST', path: '/lab/v1/shell', command: ['sh', '-c', line] } as const
    this.engine.transport.connect(request, () => {})
  }

  send(request: ApiRequest): void {
    void this.engine.transport.send(request)
  }

  /** Lets wall time pass, and returns what was shown meanwhile. */
  async watch(wallSeconds: number, onTick?: (ms: number) => void) {
    const from = this.shown.length
    for (let ms = 0; ms < wallSeconds * 1000; ms += tickMs) {
      for (let turn = 0; turn < 3; turn++) await new Promise(setImmediate)
      vi.advanceTimersByTime(tickMs)
      onTick?.(ms)
    }
    return { shown: this.shown.slice(from) }
  }

  /** Like `watch`, and also returns when the last auto-pause or skip ended. */
  async measure(wallSeconds: number) {
    let lastSeconds = 0
    const { shown } = await this.watch(wallSeconds, (ms) => {
      const { autoPause, wait } = this.engine.driver.state().auto ?? {}
      if (autoPause || wait?.state === 'skipping') lastSeconds = ms / 1000
    })
    return { shown, lastSeconds }
  }
}

const web =
  'kubectl create deploy web --image=nginx:1.27 --replicas=3; kubectl expose deploy web --port=80'

it('shows an Apply, a rollout, a dead worker and a dead master in a few beats each', async () => {
  const run = await new Watched().start()
  run.run(web)
  const applied = await run.measure(12)
  run.run('kubectl set image deploy/web nginx=nginx:1.28')
  const rolledOut = await run.measure(20)
  await run.perform({ type: 'powerOff', machine: run.nodeOfWeb })
  const healed = await run.measure(30)
  const { machine } = run.engine.driver.state().etcd.find(({ role }) => role === 'leader')!
  await run.perform({ type: 'powerOff', machine })
  const elected = await run.watch(25)
  const stories = [applied, rolledOut, healed, elected]
  await expect(stories.map(({ shown }) => `${shown.join('\n')}\n`).join('\n')).toMatchFileSnapshot(
    'testdata/beats.txt',
  )
  expect(applied.lastSeconds).toBeLessThan(8)
  expect(rolledOut.lastSeconds).toBeLessThan(15)
  expect(healed.lastSeconds).toBeLessThan(24)
})

it("folds the pods of a dead worker's workloads into one beat for each decision", async () => {
  const create = (name: string) => `kubectl create deploy ${name} --image=nginx:1.27 --replicas=3`
  const run = await new Watched().start(['web', 'api', 'db'].map(create).join('; '))
  await run.perform({ type: 'powerOff', machine: run.nodeOfWeb })
  const { shown } = await run.watch(25)
  const count = Number(/evicted (\d+) pods/.exec(shown.join())?.[1])
  expect(count).toBeGreaterThan(2)
  expect(shown).toContain(`ReplicaSet controller created ${count} pods`)
  expect(shown).toContain(`Scheduler chose a node for each of ${count} pods`)
})

it("shows nothing of Kubarium's own writes", async () => {
  const run = await new Watched().start('kubectl create deploy demo --image=busybox -- sleep 999')
  const path = '/apis/apps/v1/namespaces/default/deployments/demo'
  run.send({ method: 'DELETE', path, userAgent: ownUserAgent })
  await run.watch(5)
  expect(run.engine.cluster.objects().some((one) => one.metadata.deletionTimestamp)).toBe(true)
  expect(run.engine.driver.state().auto?.wait).toBeUndefined()
  await run.watch(30)
  expect(run.shown).toEqual([])
})

it.each([
  ['robot', 0],
  ['other', 1],
])('shows only a refusal that outlasts its Apply, with the account %s', async (name, count) => {
  const run = await new Watched().start()
  const print = '--dry-run=client -o yaml; echo ---'
  const objects = [
    `kubectl create deploy web --image=nginx --dry-run=client -o yaml | sed 's/^    spec:/&\\n      serviceAccountName: robot/'; echo ---`,
    `for n in 1 2 3 4 5 6 7 8; do kubectl create cm c$n ${print}; done`,
    `kubectl create sa ${name} ${print}`,
  ]
  const verbs = new Set<string>()
  run.engine.cluster.sim.causes.subscribe(({ actor, verb }) => verbs.add(`${actor} ${verb}`))
  run.run(`(${objects.join('; ')}) | kubectl apply -f -`)
  const { shown } = await run.watch(15)
  expect(verbs).toContain('replicaset-controller refuse')
  expect(shown.filter((text) => text.includes('refused'))).toHaveLength(count)
})

it('skips nothing for a busy user until they ask, and nothing that they want to watch', async () => {
  const run = await new Watched().start(web)
  run.engine.pace({ type: 'configure', holdsAutoPauses: true, skipsWaits: 'onRequest' })
  await run.perform({ type: 'powerOff', machine: run.nodeOfWeb })
  expect((await run.watch(10)).shown).toEqual([])
  run.engine.pace({ type: 'skip' })
  const skipped = (await run.watch(15)).shown
  expect(skipped.filter((text) => text.startsWith('skip'))).toEqual(['skip nodeNotReady'])

  run.engine.pace({ type: 'configure', holdsAutoPauses: true, skipsWaits: 'always' })
  expect((await run.watch(3.5)).shown).toEqual(['skip podEviction'])
  run.engine.pace({ type: 'watch' })
  await run.watch(0.1)
  const before = run.now
  expect((await run.watch(10)).shown).toEqual([])
  expect((run.now - before) / seconds(10)).toBeCloseTo(1, 1)
})

const skipsOf = ({ shown }: { shown: string[] }) => shown.filter((one) => one.startsWith('skip'))

it.each([
  ['boot', 'lab addWorker'],
  ['schedule', 'kubectl create cronjob tick --image=busybox --schedule="*/5 * * * *" -- date'],
  [
    'start',
    `kubectl run slow --image=nginx --overrides='{"spec":{"initContainers":[{"name":"a","image":"busybox","command":["sleep","90"]}]}}'`,
  ],
])('skips the %s that holds up an action, and no more', async (type, line) => {
  const run = await new Watched({ provider: 'cloud', masters: 1 }).start()
  run.run(line)
  expect(skipsOf(await run.watch(25))).toEqual([`skip ${type}`])
  expect(run.report?.isOpen).toBe(false)
  expect(run.engine.driver.state().auto?.wait).toBeUndefined()
})

it('skips a queue of pulls, although each of them is short', async () => {
  const run = await new Watched({ masters: 1, workers: 1 }).start()
  const images = 'node python golang ruby php mysql mongo rust gcc perl postgres wordpress'
  run.run(`for i in ${images}; do kubectl create deploy $i --image=$i -- sleep 999; done`)
  expect(skipsOf(await run.watch(30))).not.toEqual([])
  expect(run.report?.text).toMatch(/^Running after/)
})

it.each([true, false])(
  'holds a fleeting line only where it holds beats: %s',
  async (holdsAutoPauses) => {
    const run = await new Watched().start(web)
    run.engine.pace({ type: 'configure', holdsAutoPauses, skipsWaits: 'always' })
    await run.perform({ type: 'restart', machine: run.nodeOfWeb })
    const ticks = new Map<string, number>()
    await run.watch(15, () => {
      const wording = run.report?.isOpen && newsKeyOf(run.report)
      if (wording) ticks.set(wording, (ticks.get(wording) ?? 0) + 1)
    })
    expect(ticks.size).toBeGreaterThan(0)
    expect(Math.min(...ticks.values()) * tickMs >= 1150).toBe(holdsAutoPauses)
  },
)

describe('a deadline that is canceled', () => {
  it.each([
    [5, 'nodeNotReady'],
    [14, 'podEviction'],
  ])('ends the skip when the worker is on again after %i s', async (wallSeconds, type) => {
    const run = await new Watched().start(web)
    const machine = run.nodeOfWeb
    await run.perform({ type: 'powerOff', machine })
    await run.watch(wallSeconds)
    expect(run.engine.driver.state().auto?.wait).toMatchObject({ type, state: 'skipping' })
    const before = run.now
    await run.perform({ type: 'powerOn', machine })
    expect(skipsOf(await run.watch(30))).toEqual([])
    expect(run.now - before).toBeLessThan(seconds(31))
  })

  it("isn't skipped to once the load balancer is on again", async () => {
    const run = await new Watched().start(web)
    await run.perform({ type: 'powerOff', machine: 'lb-1' })
    await run.perform({ type: 'advance', by: '70s' })
    await run.perform({ type: 'powerOn', machine: 'lb-1' })
    expect(skipsOf(await run.watch(40)).filter((one) => one !== 'skip boot')).toEqual([])
  })

  it("isn't even offered for a kubelet that restarts", async () => {
    const run = await new Watched().start(web)
    await run.perform({ type: 'crashProcess', machine: run.nodeOfWeb, process: 'kubelet' })
    for (let second = 0; second < 20; second++) {
      await run.watch(1)
      expect(run.engine.driver.state().auto?.wait).toBeUndefined()
    }
  })
})

it("skips toward the goals of a lesson's step, and no further", async () => {
  const run = await new Watched().start(web)
  run.engine.pace({
    type: 'configure',
    holdsAutoPauses: true,
    skipsWaits: 'always',
    isInLesson: true,
  })
  const goals = ["get('deploy web').status.readyReplicas < 3"]
  await run.perform({ type: 'beginStep', step: 0, goals, mistakes: [], choices: [] })
  await run.perform({ type: 'powerOff', machine: run.nodeOfWeb })
  const skips = async () => (await run.watch(20)).shown.filter((text) => text.startsWith('skip'))
  expect(new Set(await skips())).toEqual(new Set(['skip nodeNotReady', 'skip goal']))

  const later = ['lab.stepSeconds >= 60']
  await run.perform({ type: 'beginStep', step: 1, goals: later, mistakes: [], choices: [] })
  expect(await skips()).toEqual([])
  const before = run.now
  run.engine.pace({ type: 'skipToGoal' })
  expect(await skips()).toEqual(['skip podEviction'])
  expect(run.now - before).toBeLessThan(seconds(60))

  run.engine.pace({ type: 'configure', holdsAutoPauses: true, skipsWaits: 'always' })
  expect(await skips()).toEqual(['skip podEviction'])
})

it('skips toward a goal that no timer names, once the learner has done their part', async () => {
  const run = await new Watched().start(web)
  const options = {
    type: 'configure',
    holdsAutoPauses: true,
    skipsWaits: 'always',
    isInLesson: true,
  } as const
  run.engine.pace({ ...options, awaitsLearner: true })
  const goals = ['lab.stepSeconds >= 120']
  await run.perform({ type: 'beginStep', step: 0, goals, mistakes: [], choices: [] })
  await run.perform({ type: 'stopTraffic' })
  expect((await run.watch(10)).shown).toEqual([])
  run.engine.pace(options)
  expect((await run.watch(15)).shown).toContain('skip goal')
  expect(run.engine.cluster.stepStatuses?.[0]?.doneAt).toBeDefined()
})

const backgrounds = {
  'a crash loop': 'kubectl create deploy bad --image=busybox -- false',
  'a CronJob of every minute':
    'kubectl create cronjob tick --image=busybox --schedule="* * * * *" -- date',
  'an autoscaler under load': [
    'kubectl create deploy php --image=registry.k8s.io/hpa-example',
    'kubectl set resources deploy php --requests=cpu=200m',
    'kubectl expose deploy php --port=80 --type=NodePort',
    'kubectl autoscale deploy php --cpu=50% --max=5',
    'lab startTraffic --from worker-3 --url http://$(kubectl get svc php -o jsonpath={.spec.clusterIP}) --per-second 3',
  ].join('; '),
  'a pod that stays Pending': `kubectl run stuck --image=nginx --overrides='{"spec":{"nodeSelector":{"a":"b"}}}'`,
  '300 pods': 'kubectl create deploy many --image=registry.k8s.io/pause:3.10 --replicas=300',
}
const seedCount = Number(process.env.KUBARIUM_AUTO_SEEDS ?? 1)

describe.each(sampleOf(Object.entries(backgrounds), 3))(
  'random actions beside %s',
  (name, background) => {
    const seeds = Array.from({ length: seedCount }, (_, index) => name.length + 100 * index)
    it.each(seeds)('are only paced, with seed %i', async (seed) => {
      const run = await new Watched({ seed }).start()
      const { causes } = run.engine.cluster.sim
      const decisions = recordDecisions(run.engine)
      const random = randomStream(seed, name)
      run.run(background)
      for (let count = 0; count < 10; count++) {
        await run.watch(1 + random.below(12))
        if (random.chance(300)) run.engine.pace({ type: 'interrupt' })
        if (random.chance(500)) run.send(randomWrite(random))
        else await run.perform(randomFault(random, defaultSpec.masters))
      }

      // Each action has a limited number of auto-pauses and skips, so a quiet stretch must come.
      const isRealTime = async () => {
        const before = run.now
        const { shown } = await run.watch(70)
        return shown.length === 0 && Math.abs(run.now - before - seconds(70)) < seconds(1)
      }
      for (let tries = 0; !(await isRealTime()); tries++) expect(tries).toBeLessThan(8)

      for (const { autoPause, time } of run.autoPauses) {
        const delay = time - causes.step(autoPause.step)!.time
        expect(delay, `${autoPause.actor} ${autoPause.text}`).toBeLessThan(seconds(1.1))
      }
      const held = new Set(run.autoPauses.map(({ autoPause }) => autoPause.step))
      const passed = [...decisions].filter(
        ([id, { size }]) => !held.has(id) && size <= changedPodsMax,
      )
      expect(passed.map(([id]) => causes.step(id))).toEqual([])
      expect([...held].filter((id) => !decisions.has(id))).toEqual([])

      const { spec, inputs, time, traceHash } = await run.engine.run()
      const replay = new Engine({ spec, speed: 0, past: { inputs, time }, onFailure: expect.fail })
      open.push(replay)
      expect((await replay.run()).traceHash).toBe(traceHash)
      expect(
        inputs.filter((input) => 'command' in input && input.command.type === 'speed'),
      ).toHaveLength(2)
    })
  },
)

const skipSeeds = Array.from({ length: seedCount + 1 }, (_, index) => index + 7)

it.each(sampleOf(skipSeeds, 2))(
  'DG14: skips only while something is waiting, with seed %i',
  async (seed) => {
    const isCloud = seed % 3 === 0
    const options = { seed, masters: seed % 2 ? 1 : 3, storage: true, calls: true }
    const run = await new Watched({ ...options, ...(isCloud && { provider: 'cloud' }) }).start()
    const { cluster, driver } = run.engine
    for (const body of app) {
      const ref = refOf(body)
      const namespace = body.metadata.namespace ?? (ref.namespaced ? 'default' : undefined)
      run.send({ method: 'POST', path: resourcePath(ref, { namespace }), body })
    }
    await run.perform({ type: 'advance', by: '60s' })
    const random = randomStream(seed, 'DG14')
    const groups = [faults, isCloud ? cloudFaults : faults, edits, repairs]
    let [skippedTicks, idleTicks] = [0, 0]
    const check = () => {
      const { wait } = driver.state().auto ?? {}
      const isSkipping = wait?.state === 'skipping'
      if (isSkipping) skippedTicks++
      const isIdle =
        isSkipping && cluster.diagnose().entries.every(({ state }) => state !== 'waiting')
      idleTicks = isIdle ? idleTicks + 1 : 0
      expect(idleTicks, `skips ${wait?.type} at ${run.now}`).toBeLessThanOrEqual(idleSkipTicksMax)
    }
    for (let count = 0; count < 20; count++) {
      const action = pick(random, pick(random, groups))
      for (const input of [
        action({ cluster, sim: cluster.sim, spec: cluster.spec }, random),
      ].flat()) {
        if ('type' in input) await run.perform(input)
        else run.send(input)
      }
      await run.watch(1 + random.below(20), check)
    }
    expect(skippedTicks).toBeGreaterThan(0)
  },
)

/** Collects the steps that deserve an auto-pause, whatever the clock does, each with its action. */
function recordDecisions({ cluster }: Engine): ReadonlyMap<number, PacedAction> {
  const actions = new ActionWatcher()
  const queue = new AutoPauseQueue({
    actions,
    topology: topologyOf(cluster.spec),
    votersOf: () => [],
  })
  const decisions = new Map<number, PacedAction>()
  cluster.sim.causes.subscribe((step) => {
    const action = actions.read(step)
    queue.read(step, action)
    if (queue.pending.length > 0) decisions.set(step.id, action)
    queue.clear()
  })
  return decisions
}
