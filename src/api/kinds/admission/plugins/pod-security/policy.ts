// Parses a namespace's Pod Security labels (upstream's `PolicyToEvaluate`) and runs the checks of a
// level.
import { baselineRules } from './baseline-rules'
import { restrictedRules } from './restricted-rules'
import type { PodParts, SecurityViolation } from './violations'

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

const labelPrefix = 'pod-security.kubernetes.io/'

/** Parses a namespace's labels into a policy. Undefined if both enforce and warn are privileged. */
export function securityPolicyOf(labels: Labels): SecurityPolicy | undefined {
  if (!labels?.[`${labelPrefix}enforce`] && !labels?.[`${labelPrefix}warn`]) return undefined
  const labelOf = (mode: string) => labels[labelPrefix + mode]
  const isLevel = (text = ''): text is Level => (levels as readonly string[]).includes(text)
  const isVersion = (text = '') => /^(latest|v1\.(\d|[1-9]\d+))$/.test(text)
  const versionOf = (text: string | undefined) => (text && isVersion(text) ? text : 'latest')
  const enforceLabel = labelOf('enforce')
  // An invalid level counts as restricted for enforce, and as privileged for warn.
  const enforceLevel =
    enforceLabel === undefined ? 'privileged' : isLevel(enforceLabel) ? enforceLabel : 'restricted'
  const enforce = { level: enforceLevel, version: versionOf(labelOf('enforce-version')) }
  const warnLabel = labelOf('warn')
  const warnFollowsEnforce = warnLabel === undefined && isLevel(enforceLabel)
  const warn: SecurityLevel = {
    level: warnFollowsEnforce ? enforceLevel : isLevel(warnLabel) ? warnLabel : 'privileged',
    version:
      warnFollowsEnforce && labelOf('warn-version') === undefined
        ? enforce.version
        : versionOf(labelOf('warn-version')),
  }
  return enforce.level === 'privileged' && warn.level === 'privileged'
    ? undefined
    : { enforce, warn }
}

export const isStricter = (a: SecurityLevel, b: SecurityLevel) =>
  levels.indexOf(a.level) > levels.indexOf(b.level)

/** Formats a level with its version, such as `restricted:latest`. */
export const formatLevel = ({ level, version }: SecurityLevel) => `${level}:${version}`

/** Returns all of a pod's violations of a Pod Security level. */
export function securityViolations(
  { level, version }: SecurityLevel,
  pod: PodParts,
): readonly SecurityViolation[] {
  if (level === 'privileged') return []
  const minor = version === 'latest' ? Number.POSITIVE_INFINITY : Number(version.slice(3))
  const stricter = level === 'restricted' ? restrictedRules.filter((r) => r.since <= minor) : []
  const overridden = new Set(stricter.map(({ overrides }) => overrides))
  return [...baselineRules, ...stricter]
    .filter(({ name, since }) => since <= minor && !overridden.has(name))
    .flatMap(({ check }) => check(pod, minor) ?? [])
}

/** Formats violations as one list: `hostPort (container "a" uses hostPort 80), privileged (…)`. */
export const formatViolations = (violations: readonly SecurityViolation[]) =>
  violations.map(({ reason, detail }) => (detail ? `${reason} (${detail})` : reason)).join(', ')
