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

export const modes = ['enforce', 'audit', 'warn'] as const
type Mode = (typeof modes)[number]

/** The levels that a namespace's `pod-security.kubernetes.io` labels select. */
export type SecurityPolicy = { readonly [mode in Mode]: SecurityLevel }

export const labelPrefix = 'pod-security.kubernetes.io/'
const privileged: SecurityLevel = { level: 'privileged', version: 'latest' }
export const privilegedPolicy = { enforce: privileged, audit: privileged, warn: privileged }

export const isLevel = (text = ''): text is Level => (levels as readonly string[]).includes(text)
export const isVersion = (text: string) => /^(latest|v1\.(\d|[1-9]\d+))$/.test(text)
export const isPrivileged = (policy: SecurityPolicy) =>
  modes.every((mode) => policy[mode].level === 'privileged')

/** Overrides the cluster's defaults with a namespace's labels. */
export function securityPolicyOf(labels: Labels = {}, defaults = privilegedPolicy): SecurityPolicy {
  if (!Object.keys(labels).some((name) => name.startsWith(labelPrefix))) return defaults
  const labelOf = (name: string) => labels[labelPrefix + name]
  const levelOf = (mode: Mode, fallback: SecurityLevel): SecurityLevel => {
    const level = labelOf(mode) ?? fallback.level
    const version = labelOf(`${mode}-version`) ?? fallback.version
    const ifInvalid = mode === 'enforce' ? 'restricted' : 'privileged'
    return {
      level: isLevel(level) ? level : ifInvalid,
      version: isVersion(version) ? version : 'latest',
    }
  }
  const enforce = levelOf('enforce', defaults.enforce)
  const warnFollowsEnforce =
    labelOf('warn') === undefined &&
    isLevel(labelOf('enforce')) &&
    isStricter(enforce, defaults.warn)
  const warn = levelOf('warn', warnFollowsEnforce ? enforce : defaults.warn)
  return { enforce, audit: levelOf('audit', defaults.audit), warn }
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
