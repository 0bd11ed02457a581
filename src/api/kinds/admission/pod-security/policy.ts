// Parses a namespace's Pod Security labels (upstream's `PolicyToEvaluate`) and runs the checks of a
// level.
import { baselineRules } from './baseline-rules'
import type { PodParts, SecurityFault } from './faults'
import { restrictedRules } from './restricted-rules'

type Labels = { readonly [name: string]: string } | undefined

const levels = ['privileged', 'baseline', 'restricted'] as const
type Level = (typeof levels)[number]

/** A Pod Security level and the policy version it is pinned to (upstream's `LevelVersion`). */
export interface SecurityLevel {
  readonly level: Level
  /** The policy version: `latest`, or a Kubernetes version such as `v1.30`. */
  readonly version: string
}

/** The enforce and warn levels that a namespace's `pod-security.kubernetes.io` labels select. */
export interface SecurityPolicy {
  readonly enforce: SecurityLevel
  readonly warn: SecurityLevel
}

const start = 'pod-security.kubernetes.io/'

/** Parses a namespace's labels into a policy. Undefined if both enforce and warn are privileged. */
export function securityPolicyOf(labels: Labels): SecurityPolicy | undefined {
  if (!labels?.[`${start}enforce`] && !labels?.[`${start}warn`]) return undefined
  const said = (mode: string) => labels[start + mode]
  const isLevel = (text = ''): text is Level => (levels as readonly string[]).includes(text)
  const isVersion = (text = '') => /^(latest|v1\.(\d|[1-9]\d+))$/.test(text)
  const versionOf = (text: string | undefined) => (text && isVersion(text) ? text : 'latest')
  const named = said('enforce')
  // An invalid level counts as restricted for enforce, and as privileged for warn.
  const enforced = named === undefined ? 'privileged' : isLevel(named) ? named : 'restricted'
  const enforce = { level: enforced, version: versionOf(said('enforce-version')) }
  const warned = said('warn')
  const follows = warned === undefined && isLevel(named)
  const warn: SecurityLevel = {
    level: follows ? enforced : isLevel(warned) ? warned : 'privileged',
    version:
      follows && said('warn-version') === undefined
        ? enforce.version
        : versionOf(said('warn-version')),
  }
  return enforce.level === 'privileged' && warn.level === 'privileged'
    ? undefined
    : { enforce, warn }
}

export const isStricter = (a: SecurityLevel, b: SecurityLevel) =>
  levels.indexOf(a.level) > levels.indexOf(b.level)

/** Formats a level with its version, such as `restricted:latest`. */
export const levelText = ({ level, version }: SecurityLevel) => `${level}:${version}`

/** Returns all of a pod's violations of a Pod Security level. */
export function securityFaults(
  { level, version }: SecurityLevel,
  pod: PodParts,
): readonly SecurityFault[] {
  if (level === 'privileged') return []
  const minor = version === 'latest' ? Number.POSITIVE_INFINITY : Number(version.slice(3))
  const stricter = level === 'restricted' ? restrictedRules.filter((r) => r.since <= minor) : []
  const replaced = new Set(stricter.map(({ instead }) => instead))
  return [...baselineRules, ...stricter]
    .filter(({ name, since }) => since <= minor && !replaced.has(name))
    .flatMap(({ check }) => check(pod, minor) ?? [])
}

/** Formats violations as one list: `hostPort (container "a" uses hostPort 80), privileged (…)`. */
export const faultsText = (faults: readonly SecurityFault[]) =>
  faults.map(({ reason, detail }) => (detail ? `${reason} (${detail})` : reason)).join(', ')
