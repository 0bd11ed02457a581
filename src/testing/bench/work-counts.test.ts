// Counts the engine's work. Unlike times, counts are exact, so added work shows up in a diff.
import { expect, it, onTestFinished, vi } from 'vitest'
import { PODS } from '#engine/api/resources'
import { RequestMetrics } from '#engine/control-plane/apiserver/metrics/request-metrics'
import { minutes, seconds } from '#engine/sim/time'
import { traceEntriesMax } from '#engine/sim/trace'
import { type Scenario, scenario } from '../scenario/scenario'

const pod = `
apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  containers: [{name: server, image: 'nginx:1.27'}]
`

type Counts = Map<string, number>

/** Counts the work in the minute that starts with `action`. */
function countMinute(c: Scenario, action?: () => void): Counts {
  const requests = vi.spyOn(RequestMetrics.prototype, 'seriesOf')
  const commitIndex = () => Math.max(...c.state.etcd.map((member) => member.commitIndex))
  const start = { time: c.now, index: commitIndex(), entry: c.sim.trace(0, traceEntriesMax).at(-1) }
  requests.mockClear()
  action?.()
  c.advance(start.time + minutes(1) - c.now)
  const entries = c.sim.trace(start.entry?.id ?? 0, traceEntriesMax)
  const counts: Counts = new Map([
    ['etcd proposals', commitIndex() - start.index],
    ['trace, in total', entries.length],
  ])
  const add = (name: string) => counts.set(name, (counts.get(name) ?? 0) + 1)
  for (const { kind } of entries) add(`trace: ${kind}`)
  for (const [{ info }] of requests.mock.calls) {
    add(`request: ${info.verb} ${info.resource}${info.subresource && `/${info.subresource}`}`)
  }
  return counts
}

function formatTable(idle: Counts, withPod: Counts): string {
  const row = (name: string, ...cells: (string | number)[]) =>
    `${name.padEnd(44)}${cells.map((cell) => String(cell).padStart(12)).join('')}\n`
  const names = [...new Set([...idle.keys(), ...withPod.keys()])].sort()
  const rows = names.map((name) => {
    const idleCount = idle.get(name) ?? 0
    return row(name, idleCount, (withPod.get(name) ?? 0) - idleCount)
  })
  return row('', 'idle minute', 'a pod adds') + rows.join('')
}

/** Every call returns the same state, so the periodic work of two clusters cancels out. */
function idleCluster(): Scenario {
  const c = scenario({}, { freezes: false })
  c.boot()
  c.advance(minutes(1))
  return c
}

it('does the recorded work in an idle minute, and from creating a pod to deleting it', async () => {
  onTestFinished(() => void vi.restoreAllMocks())
  const idle = countMinute(idleCluster())
  const c = idleCluster()
  const withPod = countMinute(c, () => {
    c.apply(pod)
    c.advance(seconds(30))
    c.delete(PODS, 'default/web')
  })
  expect(c.get(PODS, 'default/web')).toBeUndefined()
  await expect(formatTable(idle, withPod)).toMatchFileSnapshot('testdata/work-counts.txt')
})
