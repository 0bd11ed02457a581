import { afterEach, describe, expect, it, vi } from 'vitest'
import { Backoff } from '#engine/node/kubelet/backoff'
import { PodWorker } from '#engine/node/kubelet/pod-worker'
import { ProbeWorker } from '#engine/node/kubelet/probes/probe-worker'
import { unacceptedDifferences } from './accepted'
import { playSimulated } from './play-simulated'
import { readRecording, summarize } from './recording'
import { scripts } from './scenarios/all'

function play(name: string): string[] {
  const script = scripts[name]!
  const simulated = summarize(name, script, playSimulated(name, script))
  return unacceptedDifferences(name, script, { real: readRecording(name), simulated })
}

it.each(Object.keys(scripts))('%s matches the real workers', (name) => {
  expect(play(name)).toEqual([])
})

describe('the comparison finds a kubelet that', () => {
  afterEach(() => vi.restoreAllMocks())

  it('assumes that a new container passes its probes', () => {
    const { update } = ProbeWorker.prototype
    vi.spyOn(ProbeWorker.prototype, 'update').mockImplementation(function (
      this: ProbeWorker,
      target,
      hasStarted,
    ) {
      update.call(this, target, hasStarted, true)
    })
    expect(play('probe-timers').join()).toContain('timer: ready behind a startup')
  })

  it("doesn't double the back-off", () => {
    const { next } = Backoff.prototype
    vi.spyOn(Backoff.prototype, 'next').mockImplementation(function (this: Backoff, ...args) {
      this.forget(args[0])
      next.apply(this, args)
    })
    expect(play('crash-loop').join()).toContain('back-off 20s')
  })

  it('shortens the grace period', () => {
    const { terminate } = PodWorker.prototype
    vi.spyOn(PodWorker.prototype, 'terminate').mockImplementation(function (
      this: PodWorker,
      grace,
      orphan,
    ) {
      terminate.call(this, Math.min(grace, 20), orphan)
    })
    expect(play('grace-period').join()).toContain('timer: a program that ignores')
  })
})
