import { type MachineHttp, machineHttpName } from '../../../client/machine-http'
import type { ProcessEnv } from '../../../sim/process'
import { type Micros, seconds } from '../../../sim/time'

const interval: Micros = seconds(8)
const timeout: Micros = seconds(1)
const unhealthyThreshold = 3

export interface HealthCheckTarget {
  readonly host: string
  readonly port: number
  readonly path: string
}

interface Check extends HealthCheckTarget {
  isHealthy: boolean
  failures: number
  isStopped: boolean
}

const keyOf = ({ host, port, path }: HealthCheckTarget) => `${host}:${port}${path}`

/**
 * Runs the load balancers' periodic HTTP health checks. Load balancers that check the same host,
 * port and path share one check.
 */
export class HealthChecker {
  readonly #env: ProcessEnv
  readonly #onChange: (host: string, isHealthy: boolean) => void
  readonly #checks = new Map<string, Check>()

  constructor(env: ProcessEnv, onChange: (host: string, isHealthy: boolean) => void) {
    this.#env = env
    this.#onChange = onChange
  }

  /**
   * Sets the load balancer targets to health-check: starts checks for new targets, and stops those
   * of targets that are no longer listed.
   */
  watch(all: readonly HealthCheckTarget[]): void {
    const desired = new Map(all.map((target) => [keyOf(target), target]))
    for (const [key, check] of this.#checks) {
      if (desired.has(key)) continue
      check.isStopped = true
      this.#checks.delete(key)
    }
    for (const [key, { host, port, path }] of desired) {
      if (this.#checks.has(key)) continue
      const check = { host, port, path, isHealthy: false, failures: 0, isStopped: false }
      this.#checks.set(key, check)
      this.#probe(check)
    }
  }

  isHealthy(target: HealthCheckTarget): boolean {
    return this.#checks.get(keyOf(target))?.isHealthy ?? false
  }

  #probe(check: Check): void {
    const { host, port, path } = check
    const { clock } = this.#env
    const probeAgain = () => {
      if (!check.isStopped) this.#probe(check)
    }
    const http = { method: 'GET', path, headers: { host: `${host}:${port}` }, body: '' }
    const network = this.#env.host.find<MachineHttp>(machineHttpName)
    const response = network?.send('node', { host, port }, { http }, timeout)
    response?.onDone(({ status }) => {
      if (check.isStopped) return
      check.failures = status === 200 ? 0 : check.failures + 1
      const isHealthy = status === 200 || (check.isHealthy && check.failures < unhealthyThreshold)
      const changed = isHealthy !== check.isHealthy
      check.isHealthy = isHealthy
      if (changed) this.#onChange(host, isHealthy)
    })
    clock.after(interval, probeAgain, 'cloud.health')
  }
}
