import { isNamedAbsent } from '../../../userland/images/absent-names'
import { isNearMiss } from '../../../userland/images/near-miss'

const wellKnownHosts: readonly string[] = [
  'docker.io',
  'gcr.io',
  'ghcr.io',
  'icr.io',
  'k8s.gcr.io',
  'kubarium.local',
  'mcr.microsoft.com',
  'public.ecr.aws',
  'quay.io',
  'registry.gitlab.com',
  'registry.k8s.io',
]

/** Matches the names that public DNS never resolves: RFC 2606, RFC 6762 and common private ones. */
const privateName =
  /(^|\.)(invalid|test|example|localhost|local|internal|lan|corp|home|svc|arpa|example\.(com|net|org))$/
const publicName = /\.[a-z]{2,}$/

/**
 * Whether a registry's host name resolves. Every public name does, unless it is reserved, is meant
 * not to exist, or is a typo of a well-known registry.
 */
export function registryExists(hostname: string): boolean {
  if (wellKnownHosts.includes(hostname)) return true
  if (!publicName.test(hostname) || privateName.test(hostname)) return false
  return !isNamedAbsent(hostname) && !wellKnownHosts.some((host) => isNearMiss(hostname, host))
}
