import type { LabCommand } from '#engine/lab/commands/commands'
import { defaultSpec } from '#engine/lab/spec/spec'
import { minutes, seconds } from '#engine/sim/time'
import { createCluster } from '../fixtures/create-cluster'
import { fleet } from './fleet'
import { type Measurement, measureCost, measureRepeatedly, sized } from './measurement'

const PODS = 30
const interval = sized(minutes(5), seconds(30))
const path = '/apis/apps/v1/namespaces/default/deployments'

/**
 * Ten fault and recovery commands, one every five minutes. A machine that is powered off or
 * disconnected is restored by the next command.
 */
const faults: readonly (readonly LabCommand[])[] = [
  [{ type: 'powerOff', machine: 'worker-1' }],
  [{ type: 'powerOn', machine: 'worker-1' }],
  [{ type: 'powerOff', machine: 'master-1' }],
  [{ type: 'powerOn', machine: 'master-1' }],
  [{ type: 'isolate', machine: 'worker-2' }],
  [{ type: 'reconnect', machine: 'worker-2' }],
  [{ type: 'crashProcess', machine: 'master-2', process: 'etcd' }],
  [{ type: 'slowLinks', machine: 'master-3', latency: '30ms' }],
  [{ type: 'reconnect', machine: 'master-3' }],
  [{ type: 'restart', machine: 'worker-3' }],
]

/**
 * Measures the replay of a typical one-hour lesson, which is the cost of reloading the page with a
 * new engine.
 */
export function lessonReplay(): Promise<Measurement[]> {
  return measureRepeatedly('lesson-hour-replay', () =>
    measureCost(() => {
      const cluster = createCluster(defaultSpec)
      const { sim } = cluster
      sim.runUntil(seconds(30))
      for (const body of fleet(PODS)) {
        sim.injectInput('client.request', () => {
          cluster.outside.send({ method: 'POST', path, body })
        })
      }
      for (const [index, commands] of faults.entries()) {
        sim.runUntil(interval * (index + 1))
        for (const command of commands)
          sim.injectInput('lab.command', () => cluster.perform(command))
      }
      sim.runUntil(12 * interval)
    }),
  )
}
