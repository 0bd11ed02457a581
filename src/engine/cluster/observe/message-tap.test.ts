import { describe, expect, it } from 'vitest'
import { createCluster } from '../../../testing/fixtures/create-cluster'
import type { LinkMessage } from '../../lab/inspections/inspection'
import { defaultSpec } from '../../lab/spec/spec'
import { seconds } from '../../sim/time'

describe('the message tap', () => {
  it('reports the quiesced heartbeats of idle masters, although they are not simulation events', () => {
    const { sim, tap } = createCluster({ ...defaultSpec, workers: 0 })
    sim.runUntil(seconds(60))
    tap.open = true
    const captured: LinkMessage[] = []
    for (let second = 61; second <= 70; second++) {
      sim.runUntil(seconds(second))
      captured.push(...tap.take())
    }
    const byLabel = (label: string) => captured.filter((message) => message.label === label)
    const [heartbeats, responses] = [byLabel('MsgHeartbeat'), byLabel('MsgHeartbeatResp')]
    // The etcd leader sends ten Raft heartbeats a second to each of its two followers, and more for
    // linearizable reads.
    expect(heartbeats.length).toBeGreaterThanOrEqual(198)
    expect(Math.abs(heartbeats.length - responses.length)).toBeLessThanOrEqual(2)
    const leader = heartbeats[0]?.from
    expect(heartbeats.every(({ from, to }) => from === leader && to !== leader)).toBe(true)
    expect(responses.every(({ from, to }) => to === leader && from !== leader)).toBe(true)
  })
})
