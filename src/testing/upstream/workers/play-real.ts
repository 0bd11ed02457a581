// Plays a scenario on a real cluster, through kubectl and the user's command for its machines.
import { execFile, execFileSync, spawn } from 'node:child_process'
import { createInterface } from 'node:readline'
import { setTimeout } from 'node:timers/promises'
import { resourcePath } from '#engine/api/object'
import {
  faultyNode,
  type ScriptStep,
  stepText,
  type WorkerObservation,
  type WorkerScript,
  watchedResources,
} from './script'

export interface RealCluster {
  readonly kubeconfig: string
  /** A program that takes `power-off`, `power-on`, `cut` or `heal` and a node, or `on NODE LINE`. */
  readonly machines: string
}

const stepTimeoutMs = 600_000
/** How long the watches get to deliver the first and the last changes. */
const watchDelayMs = 2_000
const now = () => performance.now() / 1_000

export async function playReal(
  name: string,
  script: WorkerScript,
  cluster: RealCluster,
): Promise<WorkerObservation[]> {
  const observations: WorkerObservation[] = []
  const flags = ['--kubeconfig', cluster.kubeconfig]
  // This fails if the namespace exists, so that the clean-up deletes only what the scenario made.
  execFileSync('kubectl', [...flags, 'create', 'namespace', name])
  const watches = watchedResources.map((resource) => {
    const watch = spawn('kubectl', [...flags, 'get', '--raw', `${resourcePath(resource)}?watch=1`])
    createInterface(watch.stdout).on('line', (line) => {
      const { type, object } = JSON.parse(line)
      observations.push({ at: now(), object, isDeleted: type === 'DELETED' })
    })
    return watch
  })
  try {
    await setTimeout(watchDelayMs)
    for (const step of script.steps) {
      const at = now()
      const output = await run(step, name, cluster)
      console.log(`${name}: ${stepText(step).slice(0, 80)}\n${output}`)
      observations.push({ at, step, output })
    }
    await setTimeout(watchDelayMs)
    if (watches.some(({ exitCode }) => exitCode !== null))
      throw new Error(`A watch ended during ${name}. Check the API server, and record it again.`)
    return [...observations]
  } finally {
    for (const watch of watches) watch.kill()
    for (const step of [...(script.cleanUp ?? []), `kubectl delete namespace ${name}`])
      await run(step, name, cluster)
  }
}

/** Returns a step's output. Lines with kubectl may fail, but the command for machines may not. */
function run(
  step: ScriptStep,
  namespace: string,
  { kubeconfig, machines }: RealCluster,
): Promise<string> {
  const isLine = typeof step === 'string' || 'ask' in step
  const prefix = `exec 2>&1; kubectl() { command kubectl -n ${namespace} "$@"; }`
  const [file, ...args]: [string, ...string[]] = isLine
    ? ['bash', '-c', `${prefix}; ${stepText(step)}`]
    : 'fault' in step
      ? [machines, step.fault, faultyNode]
      : [machines, 'on', faultyNode, step.onNode]
  const options = { env: { ...process.env, KUBECONFIG: kubeconfig }, timeout: stepTimeoutMs }
  return new Promise((resolve, reject) => {
    execFile(file, args, options, (error, output) =>
      error && (error.killed || !isLine) ? reject(error) : resolve(output),
    ).stdin?.end()
  })
}
