// `npm run workers`: compares simulated workers with the recordings of real ones, or records those.
//
// Recording needs:
// - bash, curl and kubectl, on a computer that reaches the nodes.
// - Two workers named worker-1 and worker-2, with 2 GiB of memory, and the images busybox:1.37,
//   nginx:1.27 and nginx:1.28. Keep CoreDNS on worker-1.
// - A program for --machines. It is called with `power-off NODE`, `power-on NODE`, `cut NODE`,
//   `heal NODE`, or `on NODE LINE` to run a shell line as root.
// Record disk-pressure last, because the kubelet then deletes the images. Then run `npm run format`.
import type { Node } from '#engine/api/generated/core-v1'
import { parseArguments, parseIntegerFlag, UsageError } from '#hosts/command/command-line'
import { unacceptedDifferences } from './accepted'
import { playReal, type RealCluster } from './play-real'
import { playSimulated } from './play-simulated'
import { readRecording, summarize, writeRecording } from './recording'
import { scripts } from './scenarios/all'
import type { WorkerScript } from './script'

const usage = `usage: npm run workers -- [SCENARIO…] [--seed N]
       npm run workers -- SCENARIO… --kubeconfig FILE --machines PROGRAM
The scenarios are ${Object.keys(scripts).join(', ')}.`

async function record(name: string, script: WorkerScript, cluster: RealCluster): Promise<void> {
  const observations = await playReal(name, script, cluster)
  const [info] = observations.flatMap((one) =>
    'object' in one && one.object.kind === 'Node' ? (one.object as Node).status.nodeInfo : [],
  )
  const source = `Kubernetes ${info?.kubeletVersion}, ${info?.containerRuntimeVersion}`
  writeRecording(name, summarize(name, script, observations), source)
}

/** Prints a scenario's timers and its differences that aren't accepted. Returns whether it has none. */
function report(name: string, script: WorkerScript, seed: number): boolean {
  const real = readRecording(name)
  const simulated = summarize(name, script, playSimulated(name, script, seed))
  const differences = unacceptedDifferences(name, script, { real, simulated })
  console.log(`${differences.length === 0 ? 'ok  ' : 'FAIL'} ${name}`)
  for (const [what, length] of Object.entries(real.timers))
    console.log(`     ${what}: real ${length} s, simulated ${simulated.timers[what]} s`)
  for (const difference of differences) console.log(`     ${difference}`)
  return differences.length === 0
}

async function main(args: readonly string[]): Promise<void> {
  const { values, positionals } = parseArguments(args, {
    kubeconfig: { type: 'string' },
    machines: { type: 'string' },
    seed: { type: 'string', default: '1' },
  })
  const { kubeconfig, machines } = values
  const seed = parseIntegerFlag('seed', `${values.seed}`, 0, 2 ** 31)
  const unknown = positionals.find((name) => !Object.hasOwn(scripts, name))
  if (unknown !== undefined) throw new UsageError(`There is no scenario "${unknown}".`)
  if ((kubeconfig || machines) && !(kubeconfig && machines && positionals.length > 0))
    throw new UsageError('To record, give scenarios, --kubeconfig and --machines.')
  for (const name of positionals.length > 0 ? positionals : Object.keys(scripts)) {
    const script = scripts[name] as WorkerScript
    if (kubeconfig)
      await record(name, script, { kubeconfig: `${kubeconfig}`, machines: `${machines}` })
    if (!report(name, script, seed)) process.exitCode = 1
  }
}

await main(process.argv.slice(2)).catch((error) => {
  console.error(error instanceof UsageError ? `${error.message}\n${usage}` : error)
  process.exitCode = 2
})
