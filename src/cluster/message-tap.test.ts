import { describe, expect, it } from 'vitest'
import type { WireMessage } from '../lab/inspection'
import { defaultSpec } from '../lab/spec'
import { seconds } from '../sim/time'
import { createCluster } from './create-cluster'

describe('who listens in on the wires', () => {
  it('sees the heartbeats of idle masters, which are no events', () => {
    const { sim, tap } = createCluster({ ...defaultSpec, workers: 0 })
    sim.runUntil(seconds(60))
    tap.open = true
    const heard: WireMessage[] = []
    for (let second = 61; second <= 70; second++) {
      sim.runUntil(seconds(second))
      heard.push(...tap.take())
    }
    const byLabel = (label: string) => heard.filter((message) => message.label === label)
    const [beats, answers] = [byLabel('MsgHeartbeat'), byLabel('MsgHeartbeatResp')]
    // Two followers, ten times a second, and what reads ask for.
    expect(beats.length).toBeGreaterThanOrEqual(198)
    expect(Math.abs(beats.length - answers.length)).toBeLessThanOrEqual(2)
    const leader = beats[0]?.from
    expect(beats.every(({ from, to }) => from === leader && to !== leader)).toBe(true)
    expect(answers.every(({ from, to }) => to === leader && from !== leader)).toBe(true)
  })
})
