import { expect } from 'vitest'
import type { Pod } from '../../api/generated/core-v1'
import { isReady } from '../../api/machinery/conditions'
import { minutes, seconds } from '../../sim/time'
import { availablePods, nodeOf } from '../scenario/queries'
import { lastEnd, restarts, waiting } from './container-state'
import { type Learner, nameOf } from './learner'
import type { Promises } from './promise'

/**
 * Waits until the container of an app's only pod has a last termination state, and returns the pod.
 */
function untilEnded(me: Learner, app: string): Pod {
  me.until('the container exits', () => lastEnd(me.pods(app)[0]) !== undefined)
  return me.pods(app)[0]!
}

export const healing: Promises = {
  heal(me) {
    const before = me.ready('steady', 3).map(nameOf)
    me.delete(before[0]!)
    const isNew = (pod: Pod) => !before.includes(nameOf(pod))
    me.until('a replacement pod exists', () => me.pods('steady').some(isNew), seconds(1))
    const fresh = nameOf(me.pods('steady').find(isNew)!)
    expect(me.told('steady-')).toContain(`SuccessfulCreate: Created pod: ${fresh}`)
    expect(me.ready('steady', 3).map(nameOf)).toContain(fresh)
  },

  eviction(me) {
    const lost = nodeOf(me.ready('nimble', 3)[0]!)
    me.c.machine(lost).powerOff('abrupt')
    me.until('the node is NotReady', () => !isReady(me.node(lost)), minutes(2))
    const began = me.c.now
    me.until(
      'the pod of the lost node is replaced',
      () => me.pods('nimble').length === 4,
      minutes(1),
    )
    const waited = (me.c.now - began) / seconds(1)
    expect(waited).toBeGreaterThanOrEqual(10)
    expect(waited).toBeLessThan(12)
    const elsewhere = () => availablePods(me.c, 'nimble').filter((pod) => nodeOf(pod) !== lost)
    me.until('three pods run on other nodes', () => elsewhere().length === 3, seconds(30))
  },

  crash(me) {
    const starts: number[] = []
    me.until(
      'the container has started nine times',
      () => {
        const began = me.pods('crash')[0]?.status.containerStatuses?.[0]?.state?.running?.startedAt
        const at = Date.parse(began ?? '') / 1000
        if (began && starts.at(-1) !== at) starts.push(at)
        return starts.length === 9
      },
      minutes(40),
    )
    // The container runs for 5 s each time, and its first restart has no back-off.
    const waits = starts.slice(2).map((start, n) => start - starts[n + 1]! - 5)
    for (const [n, least] of [10, 20, 40, 80, 160, 300, 300].entries()) {
      expect(waits[n]).toBeGreaterThanOrEqual(least - 1)
      expect(waits[n]).toBeLessThan(least + 45)
    }
    const pod = me.pods('crash')[0]!
    expect(lastEnd(pod)).toMatchObject({ exitCode: 1, reason: 'Error' })
    expect(me.told('crash-')).toMatch(
      /BackOff: Back-off restarting failed container main in pod crash-/,
    )
  },

  async 'no-image'(me) {
    const reason = () => waiting(me.pods('typo')[0])?.reason
    me.until('the pull fails', () => reason() === 'ErrImagePull')
    me.until('the pull backs off', () => reason() === 'ImagePullBackOff')
    const events = me.told('typo-')
    expect(events).toMatch(/Failed: Failed to pull image "nginx:no-such-tag": .*not found/)
    expect(events).toContain('BackOff: Back-off pulling image "nginx:no-such-tag"')
    await me.change('no-such-tag', '1.27')
    const [pod] = me.ready('typo')
    expect(me.page(`http://${pod?.status.podIP}/`)).toContain('Welcome to nginx!')
  },

  'no-command'(me) {
    const { reason, message, exitCode } = lastEnd(untilEnded(me, 'lost'))!
    expect([reason, exitCode]).toEqual(['StartError', 128])
    expect(message).toContain(
      'exec: "/bin/launch-everything": stat /bin/launch-everything: no such file or directory',
    )
  },

  oom(me) {
    const pod = untilEnded(me, 'greedy')
    expect(lastEnd(pod)).toMatchObject({ reason: 'OOMKilled', exitCode: 137 })
    expect(me.log(pod, '', { previous: 'true' })).toContain('dispatching hogs: 0 cpu, 0 io, 1 vm')
    me.until('the container is killed again', () => restarts(me.pod(nameOf(pod))) >= 2)
    expect(lastEnd(me.pod(nameOf(pod)))).toMatchObject({ reason: 'OOMKilled', exitCode: 137 })
  },

  graceful(me) {
    const [victim, other] = me.served('polite', 2)
    const address = me.pod(victim!)?.status.podIP
    me.delete(victim!)
    const began = me.c.now
    me.until(
      'the pod leaves the endpoints',
      () => !me.endpoints('polite').includes(victim!),
      seconds(1),
    )
    me.wait(seconds(1))
    while (me.c.now - began < seconds(14)) {
      const answered = [...me.c.responsesByPod('http://polite.default/', 5).keys()]
      expect(answered).not.toContain(`default/${victim}`)
      // The terminating pod still serves requests that are sent directly to its IP.
      expect(me.page(`http://${address}/`, other)).toContain('Welcome to nginx!')
      me.wait(seconds(2))
    }
    me.until('the pod is deleted', () => me.pod(victim!) === undefined, seconds(4))
  },

  deaf(me) {
    me.until('the pod runs', () => me.pod('deaf')?.status.phase === 'Running')
    me.delete('deaf')
    me.wait(seconds(19))
    expect(me.print('deaf', 'cat /proc/1/cmdline')).toContain('sleep')
    me.until('the pod is deleted', () => me.pod('deaf') === undefined, seconds(3))
  },
}
