// Runs What if? in the test's own process.

import type { RunHistory } from '#engine/lab/runs/run'
import {
  type ClusterSpec,
  defaultSpec,
  newClusterDefaults,
  withoutAddOns,
} from '#engine/lab/spec/spec'
import { Engine } from '#hosts/worker/engine'
import { replyTo } from '#hosts/worker/trial-engine'
import { TrialPool } from '#teaching/what-if/pool'
import type { Report } from '#teaching/what-if/report'
import { type ReportOptions, runReport } from '#teaching/what-if/run-report'

/** The options of a tier that visitors can reach. */
export const exposed = { service: 'type: NodePort,' }
/** The spec of a cluster that boots quickly. */
export const small = { masters: 1, zones: [], storage: true }

export const localPool = (): TrialPool => new TrialPool(() => ({ run: replyTo, close() {} }), 1)

/** The cluster has only the add-ons that `changes` names, because every trial boots it again. */
export function startEngine(changes: Partial<ClusterSpec> = {}, past?: RunHistory): Engine {
  const spec = { ...defaultSpec, ...newClusterDefaults, ...withoutAddOns, ...changes }
  const onFailure = (message: string) => {
    throw new Error(message)
  }
  return new Engine({ spec, past, speed: 0, onFailure })
}

/** Returns the line's output. Throws if it fails. */
export async function type(engine: Engine, line: string): Promise<string> {
  const [result] = await engine.command([{ type: 'typeLine', session: 'test', line }])
  if (result?.ok && result.typed?.exitCode === 0) return result.typed.stdout
  throw new Error(`${line}: ${JSON.stringify(result)}`)
}

export async function startApp(manifest: string, spec?: Partial<ClusterSpec>): Promise<Engine> {
  const engine = startEngine(spec)
  await engine.command([{ type: 'writeFile', path: 'app.yaml', text: manifest }])
  await type(engine, 'kubectl apply -f app.yaml')
  await engine.command([{ type: 'settle' }])
  return engine
}

/** Throws if the app is refused. */
export async function reportOn(
  engine: Engine,
  options: Partial<ReportOptions> = {},
): Promise<Report> {
  const { spec, inputs, time } = await engine.run()
  const result = await runReport(localPool(), {
    spec,
    past: { inputs, time },
    skipsFixes: true,
    ...options,
  })
  if ('refusal' in result) throw new Error(result.refusal)
  return result
}

interface Tier {
  readonly image?: string
  readonly port?: number
  readonly replicas?: number
  readonly kind?: string
  /** Further fields in flow style, each followed by a comma. */
  readonly container?: string
  readonly pod?: string
  readonly spec?: string
  readonly service?: string
}

/** Returns a workload and its Service. By default, it is a stand-in with one replica. */
export function tier(name: string, options: Tier = {}): string {
  const { image = `acme/${name}:1`, port = 8080, replicas = 1, kind = 'Deployment' } = options
  const { container = '', pod = '', spec = '', service = '' } = options
  return `---
apiVersion: apps/v1
kind: ${kind}
metadata: {name: ${name}}
spec: {${spec} replicas: ${replicas}, selector: {matchLabels: {app: ${name}}}, template: {
  metadata: {labels: {app: ${name}}},
  spec: {${pod} containers: [{${container} name: main, image: '${image}', ports: [{containerPort: ${port}}]}]}}}
---
{apiVersion: v1, kind: Service, metadata: {name: ${name}}, spec: {${service} selector: {app: ${name}}, ports: [{port: ${port}}]}}
`
}
