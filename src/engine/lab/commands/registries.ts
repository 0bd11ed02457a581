export const registryStates = ['up', 'down', 'rate-limited'] as const
export type RegistryState = (typeof registryStates)[number]

/** What the lab command `setRegistry` sets. */
export interface RegistrySetting {
  /** The registry's host, as in image names: `docker.io`. Undefined for all registries. */
  readonly registry?: string
  readonly state: RegistryState
}

/** A later setting overrides an earlier one. */
export function stateOfRegistry(settings: readonly RegistrySetting[], host: string): RegistryState {
  return settings.findLast(({ registry = host }) => registry === host)?.state ?? 'up'
}

const predicates = { up: 'is up', down: 'is down', 'rate-limited': 'rate-limits pulls' } as const

/** Returns the subject and the predicate of a sentence about a setting. */
export function describeRegistry({ registry, state }: RegistrySetting): [string, string] {
  return [registry ? `The registry ${registry}` : 'Every registry', predicates[state]]
}

/** Explains a pull error. Undefined unless the registry or the network caused it. */
export function registryTrouble(message: string): string | undefined {
  if (message.includes('503 Service Unavailable')) return `its registry ${predicates.down}`
  if (message.includes('toomanyrequests')) return `its registry ${predicates['rate-limited']}`
  const isUnreachable = /"https:\/\/(?!localhost|127\.).*(timeout|refused)/.test(message)
  return isUnreachable ? "the node can't reach its registry" : undefined
}
