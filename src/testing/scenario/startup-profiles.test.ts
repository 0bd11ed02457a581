import { describe, expect, it } from 'vitest'
import { seconds } from '#engine/sim/time'
import { podsOf } from './queries'
import { type Scenario, scenario } from './scenario'

const podNamed = (name: string, container: string) => `apiVersion: v1
kind: Pod
metadata: {name: ${name}, labels: {app: ${name}}}
spec: {nodeName: worker-1, containers: [{name: c, ${container}}]}
`

/** Starts two pods, the second after the first has finished its startup and is idle. */
function startTwo(first: string, second = first): Scenario {
  const c = scenario({ masters: 1, workers: 1 })
  c.boot()
  for (const [name, container] of Object.entries({ first, second })) {
    c.apply(podNamed(name, container))
    c.until(`${name} runs`, () => podsOf(c, name)[0]?.status.phase === 'Running')
    c.advance(seconds(1))
  }
  return c
}

/** Counts the containers that started from a startup profile instead of running their startup. */
const profiledStartCount = (c: Scenario) =>
  c.sim.trace(0, 1 << 16).filter(({ kind }) => kind === 'container.ports').length

function log(c: Scenario, pod: string, query = {}): string {
  const path = `/api/v1/namespaces/default/pods/${pod}/log`
  return String(c.sendRaw({ method: 'GET', path, query }).body)
}

const withoutTimes = (text: string) => text.replace(/\d{4}[-/]\d\d[-/]\d\d[T ][\d:.]+Z?/g, '')

/** Returns the time of each timestamped log line, in milliseconds after the first line. */
function delays(text: string): number[] {
  const times = text
    .trimEnd()
    .split('\n')
    .map((line) => Date.parse(line.slice(0, 30)))
  return times.map((time) => time - (times[0] as number))
}

describe("a container that runs its image's default command", () => {
  const nginx = "image: 'nginx:1.27'"

  it('starts from a startup profile if an identical container has started on the node', () => {
    expect(profiledStartCount(startTwo(nginx))).toBe(1)
  })

  it('has the same log as a container that runs its startup, with its own timestamps', () => {
    const c = startTwo(nginx)
    expect(profiledStartCount(c)).toBe(1)
    const hash = c.sim.traceHash()
    const timestamps = { timestamps: 'true' }
    const [first, second] = [log(c, 'first', timestamps), log(c, 'second', timestamps)]
    expect(c.sim.traceHash()).toBe(hash)
    expect(second).toContain('start worker process')
    expect(withoutTimes(second)).toBe(withoutTimes(first))
    expect(second.slice(0, 30) > first.slice(0, 30)).toBe(true)
    expect(delays(second)).toEqual(delays(first))
  })

  it('has a log even if it is killed before the log is first read', () => {
    const c = startTwo(nginx)
    const [name, container] = ['second', 'c']
    c.perform({ type: 'crashContainer', namespace: 'default', pod: name, container })
    const restarts = () => podsOf(c, name)[0]?.status.containerStatuses?.[0]?.restartCount
    c.until('the container restarts', () => restarts() === 1)
    expect(log(c, name, { previous: 'true' })).toContain('start worker process')
  })

  it('runs its startup if a script could behave differently in it', () => {
    const script = 'test "$HOSTNAME" = second || exec nginx -g "daemon off;"; sleep 1000'
    const c = startTwo(`${nginx}, command: [bash, -c, '${script}']`)
    expect(profiledStartCount(c)).toBe(0)
    expect(log(c, 'first')).toContain('start worker process')
    expect(log(c, 'second')).toBe('')
  })

  it('starts the same way regardless of earlier runs in this process', () => {
    const unknownImage = "image: 'quay.io/nobody/knows:1'"
    const other = `${nginx}, env: [{name: A, value: b}]`
    const hashes = [unknownImage, other, unknownImage].map((second) => {
      const c = startTwo(nginx.replace('1.27', '1.26'), second)
      return c.sim.traceHash()
    })
    expect(hashes[2]).toBe(hashes[0])
    expect(hashes[1]).not.toBe(hashes[0])
  })
})
