// Shortens the long names that cloud providers give their machines.
import type { MachineState } from '#engine/lab/state'

/** A name of up to this many characters fits on a card. */
const SHORT_MAX = 18
const IP_ADDRESS = /^[\d.]+$/
/** The hash of an instance group or scale set, between the pool's name and the instance's. */
const GROUP_HASH = /-(?=[a-f]*\d)[\da-f]{8,}-/
const DEFAULT_POOL = /^default-(?=pool)/
const PROVIDER_PREFIX = /^(gke|gk3|aks)-/

/**
 * Drops the parts of a name that don't help to find a machine: `ip-10-0-9-7.ec2.internal` becomes
 * `ip-10-0-9-7`, and `aks-user-12345678-vmss000000` becomes `user…vmss000000`.
 */
export function shortMachineName(name: string): string {
  const host = IP_ADDRESS.test(name) ? name : name.replace(/\..*/, '')
  if (host.length <= SHORT_MAX) return host
  return host.replace(PROVIDER_PREFIX, '').replace(GROUP_HASH, '…').replace(DEFAULT_POOL, '')
}

/**
 * Caches the short names that several machines share, keyed weakly by the list of machines. Without
 * this cache, labelling all machines takes quadratic time.
 */
const sharedNamesCache = new WeakMap<readonly MachineState[], ReadonlySet<string>>()

function sharedNames(machines: readonly MachineState[]): ReadonlySet<string> {
  const cached = sharedNamesCache.get(machines)
  if (cached) return cached
  const [seen, shared] = [new Set<string>(), new Set<string>()]
  for (const { id } of machines) {
    const name = shortMachineName(id)
    if (seen.has(name)) shared.add(name)
    seen.add(name)
  }
  sharedNamesCache.set(machines, shared)
  return shared
}

/** Returns a machine's short name, or its full name if another machine has the same short name. */
export function machineLabel(id: string, machines: readonly MachineState[]): string {
  const name = shortMachineName(id)
  return name !== id && sharedNames(machines).has(name) ? id : name
}

/** Whether a label is longer than any of the simulator's numbered names. */
export const isLongName = (label: string): boolean => label.length > 'worker-5000'.length

/** Replaces the machines' long names in a text with the labels that their cards have. */
export const withShortNames = (text: string, machines: readonly MachineState[]): string =>
  text.replace(/[\w.-]*\w/g, (word) =>
    word.length > SHORT_MAX && machines.some(({ id }) => id === word)
      ? machineLabel(word, machines)
      : word,
  )
