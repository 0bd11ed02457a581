import { beforeAll } from 'vitest'
import { isReady } from '#engine/api/machinery/conditions'
import { GATEWAYCLASSES, GATEWAYS, PODS } from '#engine/api/resources'
import { minutes } from '#engine/sim/time'
import { workstationAt } from '../workstation/workstation'
import { type Scenario, scenario } from './scenario'

interface IngressCluster {
  readonly c: Scenario
  /** Runs a command line on the workstation, and returns its stdout followed by its stderr. */
  run(line: string): string
  /** Creates the Gateway `gate` with an HTTP listener, and returns its address. */
  createGateway(): string | undefined
}

/**
 * A small cluster with ingress-nginx and a GatewayClass, shared by the tests of one file. Before the
 * first test it boots, runs the `setup` command lines, and waits until their pods are Ready.
 */
export function ingressCluster(setup: readonly string[]): IngressCluster {
  const c = scenario({ masters: 1, workers: 1, ingress: true })

  function run(line: string): string {
    const { stdout, stderr } = workstationAt(c).type(line)
    return stdout + stderr
  }

  function createGateway(): string | undefined {
    c.apply(`
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: { name: gate }
spec:
  gatewayClassName: ${c.list(GATEWAYCLASSES)[0]?.metadata.name}
  listeners: [{ name: http, port: 80, protocol: HTTP }]`)
    c.advance(minutes(1))
    return c.get(GATEWAYS, 'default/gate')?.status?.addresses?.[0]?.value
  }

  beforeAll(() => {
    c.boot()
    for (const line of setup) run(line)
    c.until('the pods are ready', () => c.list(PODS, 'default').every(isReady))
  }, 120_000)

  return { c, run, createGateway }
}
