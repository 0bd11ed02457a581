import { describe, expect, it } from 'vitest'
import { scenario } from '../../../testing/scenario/scenario'
import { workstationAt } from '../../../testing/workstation/workstation'
import type { Connection } from '../../client/connection'
import type { ApiRequest } from '../../client/request'
import { shellPath } from '../../lab/lab'
import { type Micros, millis, seconds } from '../../sim/time'
import { processesMax } from '../../userland/shell/process-table'

const lab = scenario({ masters: 1, workers: 1 })
lab.boot()
const { type } = workstationAt(lab)
type('kubectl run box --image=ubuntu -- sleep 100000; kubectl wait --for=condition=Ready pod/box')

const query = { stdin: 'true', stdout: 'true', tty: 'true' }
const laptopShell: ApiRequest = { method: 'POST', path: shellPath, query }
const podShell: ApiRequest = {
  method: 'POST',
  path: '/api/v1/namespaces/default/pods/box/exec',
  query,
  command: ['bash'],
}

/** A terminal connection, opened the same way as by the page. */
class Terminal {
  #connection: Connection | undefined
  #output = ''

  constructor(request: ApiRequest) {
    lab.sim.inject('test.connect', () => {
      this.#connection = lab.cluster.connect(request, (frame) => {
        if (frame.type === 'bytes') this.#output += frame.bytes
      })
    })
    lab.advance(seconds(1))
  }

  /**
   * Sends keystrokes to the terminal and advances the clock by `duration`. Returns the terminal's
   * output and the number of simulation events handled meanwhile.
   */
  type(bytes: string, duration: Micros): { readonly output: string; readonly events: number } {
    const before = lab.sim.eventsHandled
    this.#output = ''
    lab.sim.inject('test.type', () => this.#connection?.send({ type: 'bytes', channel: 0, bytes }))
    lab.advance(duration)
    return { output: this.#output, events: lab.sim.eventsHandled - before }
  }

  /**
   * Presses Ctrl+C, and asserts that the shell prompt appears within 100 ms and that no more output
   * follows.
   */
  interrupt(): void {
    expect(this.type('\x03', millis(100)).output.slice(-20)).toMatch(/[$#] $/)
    expect(this.type('', seconds(2)).output).toBe('')
  }
}

describe('endless output', () => {
  it.each([
    ['yes', laptopShell],
    ['cat /dev/zero', laptopShell],
    ['while true; do echo hello; done', laptopShell],
    ['kubectl exec box -- yes', laptopShell],
    ['kubectl exec -it box -- yes', laptopShell],
    ['ssh worker-1 yes', laptopShell],
    ['ssh -t worker-1 yes', laptopShell],
    ['yes in a pod', podShell],
  ])('of `%s` is throttled, and ends with Ctrl+C', (line, shell) => {
    const terminal = new Terminal(shell)
    const { output } = terminal.type(`${line}\r`, seconds(30))
    expect(output.length).toBeGreaterThan(100_000)
    expect(output.length).toBeLessThan(50_000_000)
    expect(output.split('\n').length).toBeLessThan(4_000_000)
    terminal.interrupt()
  })

  it('reaches `kubectl logs -f` in few messages', () => {
    type("kubectl run noisy --image=busybox -- sh -c 'sleep 10; yes'; sleep 5")
    const terminal = new Terminal(laptopShell)
    const { output, events } = terminal.type('kubectl logs -f noisy\r', seconds(30))
    const lines = output.split('\n').length
    expect(lines).toBeGreaterThan(100_000)
    expect(lines).toBeLessThan(2_000_000)
    expect(events).toBeLessThan(lines / 50)
    terminal.interrupt()
    type('kubectl delete pod noisy --force')
  })

  it.each(['kubectl exec -i box --', 'ssh worker-1'])(
    'blocks on a slow reader of `%s`, and loses no output',
    (remote) => {
      const script = 'for i in $(seq 200); do head -c 100000 /dev/zero; done; touch /tmp/written'
      type(`${remote} tee /tmp/big.sh <<< '${script}'`)
      const check = `${remote} ls /tmp/written >/dev/null 2>&1 </dev/null || echo waiting`
      const { stdout } = type(
        `${remote} sh /tmp/big.sh </dev/null | { sleep 20; ${check}; wc -c; }`,
      )
      expect(stdout).toBe('waiting\n20000000\n')
    },
  )

  it('ends with Ctrl+C in a shell without a terminal', () => {
    const line = `yes ${'y'.repeat(100)}`
    expect(type(`${line}\n\x03`).exitCode).toBe(130)
  })
})

describe('a fork bomb', () => {
  it.each([
    [':(){ :|:& };:', laptopShell],
    ['b(){ b & b & wait; }; b', laptopShell],
    ['b(){ while :; do b & done; }; b', laptopShell],
    ["sh -c 'b(){ b|b& }; b'", podShell],
  ])('`%s` dies out at the process limit', (line, shell) => {
    const terminal = new Terminal(shell)
    const { output } = terminal.type(`${line}\r`, seconds(30))
    const failures = output.match(/fork/g)?.length
    expect(failures).toBeGreaterThan(0)
    expect(failures).toBeLessThan(8 * processesMax)
    terminal.interrupt()
    expect(terminal.type('', seconds(20)).output.length).toBe(0)
    // Fewer than 100 processes remain after the fork bomb has died out.
    expect(terminal.type('ls -d /proc/[0-9]* | wc -l\r', seconds(1)).output).toMatch(/^\d{1,2}\r$/m)
  })

  it('leaves its pod running', () => {
    const before = lab.sim.eventsHandled
    type("kubectl run bomb --image=ubuntu -- bash -c ':(){ :|:& };: ; sleep 1000'; sleep 10")
    expect(type('kubectl exec bomb -- echo alive').stdout).toBe('alive\n')
    expect(lab.sim.eventsHandled - before).toBeLessThan(20_000)
  })

  it('that stays below the process limit shares a few CPUs', () => {
    const terminal = new Terminal(podShell)
    const loops = 'for i in $(seq 300); do while :; do /bin/true; done & done; wait'
    terminal.type(`sh -c '${loops}'\r`, seconds(5))
    expect(terminal.type('', seconds(10)).events).toBeLessThan(10_000)
  })
})
