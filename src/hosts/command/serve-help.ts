import { presets } from '#engine/lab/spec/presets'
import {
  expanderNames,
  managedNames,
  mastersMax,
  providerNames,
  workersMax,
} from '#engine/lab/spec/spec'

const flags: readonly (readonly [flag: string, about: string])[] = [
  ['--port N', 'port on 127.0.0.1; default 8001; 0 picks a free port'],
  ['--preset NAME', 'a preset from the list below; other flags override it'],
  ['--masters N', `1 to ${mastersMax}`],
  ['--workers N', `0 to ${workersMax}`],
  ['--etcd N', 'machines that run only etcd; default 0, which runs etcd on the masters'],
  ['--hosted', 'a provider runs the masters, which are not Nodes'],
  ['--managed P', `like --hosted, modeled on ${managedNames.slice(1).join(', ')}`],
  ['--bare-metal', 'start without ingress, a StorageClass or metrics-server'],
  ['--provider P', `source of load balancer addresses: ${providerNames.join(', ')}`],
  ['--region NAME', 'region of the provider'],
  ['--zones A,B', 'zones; machines are assigned to them round-robin'],
  ['--own-workers N', 'in a cloud: how many of the workers are your own machines'],
  ['--node-groups G', 'additional worker sizes: "big=16,64Gi,3 small=2,4Gi,5"'],
  ['--expander E', `autoscaler expander: ${expanderNames.join(', ')}`],
  ['--latency MS', 'latency between two machines, one way, in milliseconds; default 0.5'],
  ['--edge-latency MS', 'extra latency to and from workers, one way'],
  ['--dual-stack', 'IPv4 and IPv6 addresses for nodes, pods and Services'],
  ['--cluster-name NAME', "minikube's profile, or the name of kind's cluster"],
  ['--seed N', 'seed of all random choices; default 1'],
  ['--speed X', 'virtual seconds per second, or max; default 1'],
  ['--allow-downloads', 'let kubectl, curl and wget in the terminal fetch public HTTPS URLs'],
  ['--mirror PREFIX=URL', 'fetch URLs that start with PREFIX from URL; can be repeated'],
]

const flagWidth = 21
const nameWidth = 16

/** Formats the presets for the help text, one per line. */
export const presetList = (): string =>
  presets.map(({ id, about }) => `  ${id.padEnd(nameWidth)}${about}`).join('\n')

/** Returns the text of `kubarium serve --help`. */
export function serveHelp(command: string): string {
  const flagLines = flags.map(([flag, about]) => `  ${flag.padEnd(flagWidth)}${about}`)
  return `usage: ${command} [flags]
run a cluster without the page, for kubectl

${flagLines.join('\n')}

presets:
${presetList()}`
}
