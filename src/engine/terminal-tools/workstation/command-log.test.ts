import { beforeAll, expect, it } from 'vitest'
import { scenario } from '../../../testing/scenario/scenario'
import type { Connection } from '../../client/connection'
import { shellPath } from '../../lab/lab'
import { CauseRecord } from '../../sim/causes'
import { seconds } from '../../sim/time'
import { CommandLog } from './command-log'

const lab = scenario({ masters: 1, workers: 1 })
const { sim } = lab.cluster
let terminal: Connection

function type(bytes: string) {
  sim.inject('test.type', () => terminal.send({ type: 'bytes', channel: 0, bytes }))
  lab.advance(seconds(2))
}

const ran = (prefix: string) => lab.cluster.commandLog.find(prefix.split(' '))

beforeAll(() => {
  lab.boot()
  sim.inject('test.open', () => {
    terminal = lab.cluster.connect({ method: 'POST', path: shellPath }, () => {})
  })
})

it('records a lab command from the page like a typed one', () => {
  expect(ran('lab powerOff')).toBeUndefined()
  lab.perform({ type: 'powerOff', machine: 'worker-1', how: 'abrupt' })
  lab.perform({ type: 'powerOn', machine: 'worker-1' })
  expect(ran('lab powerOff worker-1')?.code).toBe(0)
  expect(ran('lab powerOff master-1')).toBeUndefined()
})

it("records a command in the page's terminal only when it has ended", () => {
  type('k get nodes -w\r')
  expect(ran('kubectl get nodes')).toBeUndefined()
  type('\x03')
  expect(ran('kubectl get nodes')?.output).toContain('worker-1')
})

it("records a page action's program", () => {
  const command = ['kubectl', 'cordon', 'worker-1']
  sim.inject('test.run', () => {
    lab.cluster.connect({ method: 'POST', path: shellPath, command }, () => {})
  })
  lab.advance(seconds(2))
  expect(ran('kubectl cordon')).toEqual({ code: 0, output: 'node/worker-1 cordoned\n' })
})

it("doesn't undo a line's permanent redirection", () => {
  type('exec 3>&1 >log\recho hello\rexec >&3\rcat log\r')
  expect(ran('cat log')?.output).toBe('hello\n')
})

it('prefers whole words, and drops the oldest of many commands', () => {
  const log = new CommandLog(new CauseRecord(() => 0).gaps)
  log.recordProgram(['curl', 'web']).finish(1)
  log.recordProgram(['curl', 'web2']).finish(2)
  expect([['curl', 'web'], ['curl', 'we'], ['cur']].map((words) => log.find(words)?.code)).toEqual([
    1,
    2,
    undefined,
  ])
  for (let n = 0; n < 200; n++) log.recordProgram(['sleep', String(n)]).finish(0)
  expect(log.find(['curl'])).toBeUndefined()
})
