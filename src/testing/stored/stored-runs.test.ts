// Opens runs that released versions wrote. Never change or re-record a file in `testdata`: if a test here
// fails, users' stored work breaks too.
import fs from 'node:fs'
import path from 'node:path'
import { describe, expect, it } from 'vitest'
import {
  type RecordedRun,
  type RunHistory,
  type RunInput,
  withoutHistory,
} from '#engine/lab/runs/run'
import { parseRun, serializeRun } from '#engine/lab/runs/run-file'
import { type ClusterSpec, defaultSpec, newClusterDefaults } from '#engine/lab/spec/spec'
import { seconds } from '#engine/sim/time'
import { Engine } from '#hosts/worker/engine'
import { version } from '../../../package.json'
import { historyFacts, outcomeFacts, runLesson } from './lesson'
import { SimulatedUser } from './user'

const testdata = path.join(import.meta.dirname, 'testdata')
const typo = 'kubectl label namespace typo a=b'

async function start(spec: ClusterSpec, past?: RunHistory): Promise<Engine> {
  const session = new Engine({ spec, past, speed: 0, onFailure: (reason) => expect.fail(reason) })
  await session.booted
  return session
}

function parse(text: string): RecordedRun {
  const parsed = parseRun(text, 'this engine')
  if (!parsed.ok) expect.fail(parsed.error)
  return parsed.run
}

const stored = (format: number) =>
  parse(fs.readFileSync(path.join(testdata, `run-${format}.json`), 'utf8'))
const targetOf = ({ objects, state }: RecordedRun) => ({ objects, state, mentions: '' })
const restore = (run: RecordedRun, spec = run.spec) =>
  start(spec, { ...run, restore: targetOf(run) })

async function problemsOf(session: Engine) {
  return (await session.restoreReport())?.problems
}

async function expectFacts(session: Engine, facts: { readonly [line: string]: string }) {
  const { machines } = await session.state()
  expect(machines.filter(({ power }) => power === 'off').map(({ id }) => id)).toEqual(['worker-2'])
  expect(machines.flatMap(({ id, links }) => links.map(({ to }) => `${id} ${to}`))).toEqual([
    'master-1 master-3',
  ])
  const user = new SimulatedUser(session)
  const found: { [line: string]: string } = {}
  for (const line of Object.keys(facts)) found[line] = await user.output(line)
  expect(found).toEqual(facts)
  session.close()
}

const allFacts = { ...outcomeFacts, ...historyFacts }

it('has a recording in the format that this version writes', async () => {
  const session = await start({ ...defaultSpec, ...newClusterDefaults })
  await runLesson(new SimulatedUser(session))
  const run = await session.run()
  const text = serializeRun({ ...run, engine: 'recorded', version })
  const file = path.join(testdata, `run-${JSON.parse(text).format}.json`)
  if (process.env.KUBARIUM_RECORD && !fs.existsSync(file)) fs.writeFileSync(file, text)
  expect(fs.existsSync(file), 'record it with KUBARIUM_RECORD=1').toBe(true)
  await expectFacts(session, allFacts)

  // Restoring the run on an engine that differs only in its version string must give the same time
  // and state.
  const again = await restore(parse(text))
  expect(await again.run()).toMatchObject({ time: run.time, state: run.state })
  again.close()
})

/**
 * The problems that restoring a run should report. It contains a mistyped kubectl command, and format
 * 1 doesn't record that it failed originally too.
 */
const expectedProblems = (format: number) =>
  format === 1 ? [expect.objectContaining({ what: typo, mayBeOld: true })] : []

it.each([1, 2, 3])('restores a run of format %i, and then replays it exactly', async (format) => {
  const session = await restore(stored(format))
  expect(await problemsOf(session)).toEqual(expectedProblems(format))
  const run = parse(serializeRun({ ...(await session.run()), engine: 'this engine' }))
  await expectFacts(session, allFacts)

  const again = await start(run.spec, run)
  expect(await again.run()).toMatchObject({ traceHash: run.traceHash, state: run.state })
  again.close()
})

// Outside lessons, format 3 only adds the version.
describe.each([1, 2])('a run of format %i', (format) => {
  const expected = expectedProblems(format)

  it('is restored completely when all generated names differ and latency is higher', async () => {
    const run = stored(format)
    const session = await restore(run, { ...run.spec, seed: 7, latencyMicros: 40_000 })
    expect(await problemsOf(session)).toEqual(expected)
    await expectFacts(session, allFacts)
  })

  it('waits when the cluster is not ready for an input', async () => {
    const run = stored(format)
    // Send the recorded inputs 20 times sooner, as if the cluster had become 20 times slower. Leave
    // a minute at the end for Nodes to become NotReady.
    const inputs = run.inputs.map((input) => ({ ...input, at: Math.ceil(input.at / 20) }))
    const session = await restore({ ...run, inputs, time: (inputs.at(-1)?.at ?? 0) + seconds(70) })
    expect(await problemsOf(session)).toEqual(expected)
    await expectFacts(session, allFacts)
  })

  it('maps pods whose template hash has changed', async () => {
    const text = fs.readFileSync(path.join(testdata, `run-${format}.json`), 'utf8')
    const [, hash = ''] = /label pod web-(\w+)-/.exec(text) ?? []
    const other = '4'.repeat(hash.length)
    const run = parse(text.replaceAll(hash, other))
    // The recorded user typed one pod name key by key, so the hash in that name must be replaced
    // one keystroke input at a time.
    const keys = run.inputs.findIndex((input) => JSON.stringify(input).includes('"bytes":"w"')) + 4
    const inputs = run.inputs.map((input, index): RunInput => {
      const bytes = other[index - keys]
      return bytes ? ({ ...input, said: { type: 'bytes', channel: 0, bytes } } as RunInput) : input
    })
    const session = await restore({ ...run, inputs })
    expect(await session.restoreReport()).toMatchObject({
      problems: expected,
      renamed: { [other]: expect.any(String) },
    })
    await expectFacts(session, allFacts)
  })

  it('repairs the objects of a lost input, and reports an input that is rejected', async () => {
    const run = stored(format)
    const inputs = run.inputs.flatMap((input): RunInput[] => {
      const text = JSON.stringify(input)
      if (text.includes('"PUT"')) return []
      return [JSON.parse(text.replace('"crashContainer"', '"teleport"'))]
    })
    const session = await restore({ ...run, inputs })
    const rejected = { why: expect.stringContaining('unknown command type "teleport"') }
    expect(await problemsOf(session)).toMatchObject([rejected, ...expected])
    await expectFacts(session, outcomeFacts)
  })
})

describe('the outcome of a run', () => {
  it('is restored without the history', async () => {
    const run = stored(2)
    const session = await start(run.spec, withoutHistory(run, targetOf(run)))
    expect(await problemsOf(session)).toEqual([])
    await expectFacts(session, outcomeFacts)
  })

  it('is not repaired when the replay reproduces it', async () => {
    const session = await start({ ...defaultSpec, masters: 1, workers: 1 })
    const exported = 'kubectl create cm a; kubectl get cm a -o yaml > a.yaml'
    await new SimulatedUser(session).output(
      `${exported}; kubectl delete cm a; kubectl apply -f a.yaml`,
    )
    const run = await session.run()
    const again = await restore(run)
    expect((await again.run()).traceHash).toBe(run.traceHash)
    for (const item of [session, again]) item.close()
  })

  it('contains no status, and nothing that controllers wrote', () => {
    const { objects, state } = stored(2)
    const text = JSON.stringify([objects, state])
    expect(text).not.toMatch(/"(status|uid|resourceVersion|clusterIP)"|node\.kubernetes\.io\/unsch/)
    expect(state?.changes).toContainEqual({
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name: 'coredns', namespace: 'kube-system' },
      spec: { replicas: 1 },
    })
  })

  it('reports an object that this version rejects, and the command that sent it', async () => {
    const text = fs.readFileSync(path.join(testdata, 'run-2.json'), 'utf8')
    const session = await restore(parse(text.replaceAll('greeting', 'no key')))
    const invalid = expect.stringContaining('a valid config key must consist of')
    expect(await problemsOf(session)).toEqual(
      expect.arrayContaining([
        { what: 'ConfigMap shop/texts', why: invalid },
        { what: 'kubectl apply -f tab.yaml', why: invalid },
      ]),
    )
    session.close()
  })
})

it("replays an exam cluster exactly, and restores root's files without the history", async () => {
  const session = await start({ ...defaultSpec, exam: true, masters: 1, workers: 1 })
  const user = new SimulatedUser(session)
  await user.command({ type: 'restart', machine: 'controlplane' })
  await user.output('mkdir a; hostname > a/b; echo "set et" > .vimrc')
  const run = parse(serializeRun({ ...(await session.run()), engine: 'recorded', version }))
  const replayed = await start(run.spec, run)
  expect((await replayed.run()).traceHash).toBe(run.traceHash)
  const restored = await start(run.spec, withoutHistory(run, targetOf(run)))
  expect(await new SimulatedUser(restored).output('cat /root/a/b .vimrc')).toMatch(
    /^controlplane\nset et/,
  )
  for (const item of [session, replayed, restored]) item.close()
})

it('restores an exam cluster with a chart and its release', async () => {
  const session = await restore(
    parse(fs.readFileSync(path.join(testdata, 'run-helm.json'), 'utf8')),
  )
  expect(await problemsOf(session)).toEqual([])
  const line = 'helm history c; grep ^replicaCount /root/web/values.yaml'
  expect(await new SimulatedUser(session).output(line)).toMatch(/\n2 .*deployed.*\nreplicaCount: 3/)
  session.close()
})

it('restores a run with listed nodes, and then replays it exactly', async () => {
  const sample = parse(fs.readFileSync(path.join(testdata, 'run-nodes.json'), 'utf8'))
  const session = await restore(sample)
  expect(await problemsOf(session)).toEqual([])
  const run = parse(serializeRun({ ...(await session.run()), engine: 'this engine' }))
  expect(run.spec).toEqual(sample.spec)
  const columns = 'a:.metadata.name,b:.status.allocatable.cpu,c:.spec.unschedulable'
  const line = `kubectl get nodes --no-headers -o custom-columns=${columns}`
  expect((await new SimulatedUser(session).output(line)).trim().split(/\s+/).join(' ')).toBe(
    'cp.example.com 4 <none> ip-10-0-1-23.ec2.internal 1930m true',
  )
  session.close()

  const again = await start(run.spec, run)
  expect(await again.run()).toMatchObject({ traceHash: run.traceHash, state: run.state })
  again.close()
})

it('restores the copy of a real cluster, with its stand-ins and disks', async () => {
  const sample = parse(fs.readFileSync(path.join(testdata, 'run-copy.json'), 'utf8'))
  const session = await restore(sample)
  expect(await problemsOf(session)).toEqual([])
  expect(await new SimulatedUser(session).output('kubectl logs -n shop db-0')).toContain(
    'stands in for it',
  )
  session.close()
})

it('restores a run with calls, in which an app fails without its database', async () => {
  const session = await restore(
    parse(fs.readFileSync(path.join(testdata, 'run-calls.json'), 'utf8')),
  )
  expect(await problemsOf(session)).toEqual([])
  const [visit] = await session.command([
    { type: 'request', from: 'outside', url: 'http://notes.default:8080' },
  ])
  expect(visit).toMatchObject({ response: { status: 500 } })
  session.close()
})

it("keeps a run's actions, and still has a result for a run without marks", async () => {
  const text = fs.readFileSync(path.join(testdata, 'run-actions.json'), 'utf8')
  for (const [file, action] of [
    [text, 3],
    [text.replace(/,"action":"\w+"/g, ''), 2],
  ] as const) {
    const session = await restore(parse(file))
    expect(await problemsOf(session)).toEqual([])
    const { cluster } = session
    expect(cluster.results.report(cluster.diagnose())).toMatchObject({
      action,
      text: expect.stringMatching(/worker-[12]/),
    })
    session.close()
  }
})

it("restores kind's name, port mapping, images and files, and the open browser", async () => {
  const run = parse(fs.readFileSync(path.join(testdata, 'run-kind.json'), 'utf8'))
  const restored = await restore(run, { ...run.spec, seed: 7 })
  expect((await restored.state()).browser).toMatchObject({ keepsReloading: true })
  for (const session of [restored, await start(run.spec, withoutHistory(run, targetOf(run)))]) {
    const line = 'sleep 5; kind get nodes -A; curl -s localhost:8080; ls site; docker images'
    expect(await problemsOf(session)).toEqual([])
    expect(await new SimulatedUser(session).output(line)).toMatch(
      /^demo-control-plane\s+mine\s+Dockerfile.*me\/site/s,
    )
    session.close()
  }
})

it("restores Killercoda's network device and pod addresses", async () => {
  const run = parse(fs.readFileSync(path.join(testdata, 'run-killercoda.json'), 'utf8'))
  const session = await restore(run, { ...run.spec, seed: 7 })
  expect(await problemsOf(session)).toEqual([])
  expect(
    await new SimulatedUser(session).output('ip -br addr; kubectl get pod web -o wide'),
  ).toMatch(/enp1s0.*192\.168\.128\./s)
  session.close()
})

it("restores a run whose Ingress started the demo's late controllers", async () => {
  const run = parse(fs.readFileSync(path.join(testdata, 'run-late-add-ons.json'), 'utf8'))
  const session = await restore(run)
  expect(await problemsOf(session)).toEqual([])
  expect(await new SimulatedUser(session).output('kubectl get ingress web')).toContain(
    '192.168.0.80',
  )
  session.close()
})

it('restores a build with --no-cache as an image of its own', async () => {
  const run = parse(fs.readFileSync(path.join(testdata, 'run-no-cache.json'), 'utf8'))
  for (const session of [
    await restore(run),
    await start(run.spec, withoutHistory(run, targetOf(run))),
  ]) {
    expect(await problemsOf(session)).toEqual([])
    const line = "docker images | awk '/site/ {print $3}' | sort -u | wc -l"
    expect(await new SimulatedUser(session).output(line)).toBe('2')
    session.close()
  }
})
