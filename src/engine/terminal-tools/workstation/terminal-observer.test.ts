// KUBARIUM_CASES=2000 types more random commands, and KUBARIUM_SEED selects different ones.

import { afterEach, beforeAll, expect, it, vi } from 'vitest'
import { scenario } from '../../../testing/scenario/scenario'
import type { Connection, Listing, PodStream } from '../../client/connection'
import { shellPath } from '../../lab/lab'
import { type Random, randomStream } from '../../sim/random'
import { seconds } from '../../sim/time'
import { TerminalObserver } from './terminal-observer'

const cases = Number(process.env.KUBARIUM_CASES ?? 150)
const seed = Number(process.env.KUBARIUM_SEED ?? 1)

/** Each object is named after its namespace and its resource, so that the output identifies it. */
const setup = `for ns in default dev; do for app in a b; do
kubectl -n $ns run $ns-pods-$app --image=nginx -l app=$app
kubectl -n $ns create configmap $ns-configmaps-$app; kubectl -n $ns label cm $ns-configmaps-$app app=$app
kubectl -n $ns expose pod $ns-pods-$app --port 80 --name $ns-services-$app
done; done`

function openTerminal() {
  const lab = scenario({ masters: 1, workers: 1 })
  const { sim } = lab.cluster
  const seen = { output: '', listings: [] as Listing[], streams: [] as readonly PodStream[] }
  let terminal: Connection
  lab.boot()
  sim.inject('test.open', () => {
    terminal = lab.cluster.connect({ method: 'POST', path: shellPath }, (frame) => {
      if (frame.type === 'bytes') seen.output += frame.bytes
      else if (frame.type === 'listing') seen.listings.push(frame.listing)
      else if (frame.type === 'streams') seen.streams = frame.streams
    })
  })
  const press = (bytes: string, waitSeconds = 1) => {
    Object.assign(seen, { output: '', listings: [] })
    sim.inject('test.type', () => terminal.send({ type: 'bytes', channel: 0, bytes }))
    lab.advance(seconds(waitSeconds))
    return { ...seen, paths: seen.listings.flatMap(({ paths }) => paths) }
  }
  press(`kubectl create ns dev; kubectl create ns empty; sleep 1; ${setup}\r`, 30)
  return { press, traceHash: () => lab.cluster.physicalState().traceHash }
}

function randomCommand(random: Random) {
  const pick = (...list: string[]) => list[random.below(list.length)] as string
  const kind = () => pick('pods', 'services', 'configmaps')
  const name = (of: string) => `${pick('default', 'dev')}-${of}-${pick('a', 'b', 'c')}`
  const [first, second] = [kind(), kind()]
  const selector = pick('', '', '-l app=a', '-l "app in (b,c)"', '-l app=c')
  const objects = pick(
    `${first} ${selector}`,
    `${first},${second} ${selector}`,
    `${first} ${name(first)} ${name(first)}`,
    `${first}/${name(first)} ${second}/${name(second)}`,
  )
  const formats = ['wide', 'name', 'yaml', 'json', 'custom-columns=N:.metadata.name']
  const get = pick('', '--chunk-size=1', '--sort-by=.metadata.name', '--server-print=false')
  const verb = pick('describe', `get ${get}`, `get -o ${pick(...formats)}`)
  const command = `kubectl ${verb} ${objects} ${pick('', '-n dev', '-n empty', '-A')} 2>/dev/null`
  const line = pick(command, command, command, `${command} | cat`, `echo "$(${command})"`)
  return { line, isDirect: line === command }
}

let terminal: ReturnType<typeof openTerminal>
beforeAll(() => {
  terminal = openTerminal()
})
afterEach(() => void vi.restoreAllMocks())

it('reports the objects that random commands print to the terminal', () => {
  const random = randomStream(seed, 'listings')
  let reportedCount = 0
  for (let index = 0; index < cases; index++) {
    const { line, isDirect } = randomCommand(random)
    const { output, paths } = terminal.press(`${line}\r`)
    const printed = [...output.matchAll(/\b(default|dev)-(pods|services|configmaps)-[ab]\b/g)].map(
      ([name, namespace, resource]) => `/api/v1/namespaces/${namespace}/${resource}/${name}`,
    )
    const own = paths.filter((path) => /-[ab]$/.test(path))
    expect(new Set(own), line).toEqual(new Set(isDirect ? printed : []))
    for (const path of paths) expect(output, line).toContain(path.split('/').at(-1))
    reportedCount += own.length
  }
  expect(reportedCount).toBeGreaterThan(cases / 4)
})

it('reports nothing for a file, or for a template over a list', () => {
  const paths = (line: string) => terminal.press(`${line}\r`).paths
  expect(paths('kubectl get pods > out')).toEqual([])
  expect(paths('kubectl get pods -o jsonpath={.items[0].metadata.name}')).toEqual([])
  expect(paths('k get node worker-1 -o jsonpath={.spec}')).toEqual(['/api/v1/nodes/worker-1'])
})

it('reports where a command found nothing, unless it was refused', () => {
  const miss = (line: string) => terminal.press(`${line}\r`).listings[0]?.miss
  const pods = { namespace: 'empty', sought: [{ kind: 'Pod' }] }
  for (const command of ['get pods', 'get pods -o yaml', 'describe pods', 'get pod web'])
    expect(miss(`kubectl -n empty ${command}`), command).toMatchObject(pods)
  expect(miss('kubectl get pods -A -l app=c')).toBeUndefined()
  expect(miss('kubectl get pods --as alice')).toBeUndefined()
})

it('reports a stream for as long as it is open', () => {
  const { press } = terminal
  const pod = 'dev/dev-pods-a'
  for (const [command, flags, end] of [
    ['exec', '-it dev-pods-a -- sh', 'exit\r'],
    ['attach', 'dev-pods-a', '\x03'],
    ['logs', '-f dev-pods-a', '\x03'],
  ] as const) {
    expect(press(`kubectl -n dev ${command} ${flags}\r`).streams).toEqual([{ command, pod }])
    expect(press(end).streams).toEqual([])
  }
  expect(press('kubectl -n dev logs -f dev-pods-a >/dev/null &\r').streams).toHaveLength(1)
  expect(press('kubectl -n dev delete pod dev-pods-a\r', 10).streams).toEqual([])
})

it('leaves the trace and the output as they are without the hooks', () => {
  const play = () => {
    const { press, traceHash } = openTerminal()
    const random = randomStream(seed, 'trace')
    const lines = Array.from({ length: 20 }, () => `${randomCommand(random).line}\r`)
    const streams = ['k exec -it default-pods-a -- sh\r', 'exit\r', 'k logs -f default-pods-a\r']
    const all = [...lines, ...streams, '\x03', 'k get pods -w\r'].map((keys) => press(keys))
    const reportCount = all.flatMap(({ listings, streams }) => [...listings, ...streams]).length
    return { reportCount, run: [traceHash(), ...all.map(({ output }) => output)] }
  }
  const observed = play()
  vi.spyOn(TerminalObserver.prototype, 'hooksFor').mockImplementation((_, { dial }) => ({ dial }))
  expect(observed.reportCount).toBeGreaterThan(0)
  expect(play()).toEqual({ reportCount: 0, run: observed.run })
})
