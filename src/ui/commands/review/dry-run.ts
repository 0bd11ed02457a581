// Interprets the server-side dry run of a write: what it would change, and whether it may be confirmed.
import { requestInfo } from '#engine/api/machinery/request-info'
import type { KubeObject } from '#engine/api/object'
import type { ObjectOutcome } from '#engine/client/connection'
import { definitionIn } from '#manifest/parse/new-definitions'
import { kindOfPlural } from '../../session/objects/object-path'
import { type ProgramExit, parseStderr } from '../program'
import { isSecret, withWrittenValues } from './secrets'
import type { ReviewedWrite } from './write'

/** What a write would do to one object. */
export interface DryRunChange
  extends Pick<ObjectOutcome, 'index' | 'operation' | 'before' | 'after'> {
  /** The object's kind and name: `Deployment web`. */
  readonly title: string
  /** Empty for a cluster-scoped object, or if the kind is unknown. */
  readonly namespace: string
  /** The API server's reason to refuse the change. */
  readonly error?: string
  /** The object of the same manifest that must exist before a dry run can check this one. */
  readonly waitsFor?: string
}

export interface DryRunResult {
  readonly changes: readonly DryRunChange[]
  /** The warnings of kubectl and of the API server's admission. */
  readonly warnings: readonly string[]
  /** kubectl's error, if it isn't about one object. */
  readonly error?: string
  readonly isConfirmable: boolean
}

/** The start of the error for an invalid patch, which quotes the whole patch before the reason. */
const QUOTED_PATCH = /^ ?"" is invalid: patch: Invalid value: "(?:[^"\\]|\\.)*": /

export function interpretDryRun(
  write: ReviewedWrite,
  outcomes: readonly ObjectOutcome[],
  { code, stderr }: ProgramExit,
): DryRunResult {
  const { warnings, error } = parseStderr(stderr)
  const changes = outcomes
    .toSorted((a, b) => a.index - b.index)
    .flatMap((outcome) => changeOf(write, outcome, outcomes) ?? [])
  const hasErrors = changes.some((change) => change.error !== undefined)
  // An expected failure explains the exit code only if kubectl got as far as every object.
  const isExpectedFailure =
    changes.some(({ waitsFor }) => waitsFor) && changes.length === write.manifest?.objects.length
  const hasFailed = code !== 0 && !hasErrors && !isExpectedFailure
  const hasEffect = changes.some(({ operation }) => operation !== 'unchanged')
  return {
    changes,
    warnings,
    ...(hasFailed && { error: error || 'The dry run ended without a result.' }),
    isConfirmable: hasEffect && !hasErrors && !hasFailed,
  }
}

/** Undefined for an object that `--ignore-not-found` skips. */
function changeOf(
  write: ReviewedWrite,
  outcome: ObjectOutcome,
  all: readonly ObjectOutcome[],
): DryRunChange | undefined {
  const { index, path = '', operation, before, failure } = outcome
  if (failure?.reason === 'NotFound' && write.args.includes('--ignore-not-found')) return undefined
  const isApply = write.args[0] === 'apply'
  const written = (isApply ? write.manifest?.objects[index]?.value : write.edited) as KubeObject
  const after =
    isSecret(outcome.after) && isSecret(written)
      ? withWrittenValues(outcome.after, written)
      : outcome.after
  const { group, resource, namespace, name } = requestInfo('GET', path)
  const { kind, metadata } = before ?? after ?? written ?? {}
  const label = kind && kind !== 'Scale' ? kind : (kindOfPlural(resource, group) ?? resource)
  const change = {
    index,
    title: `${label} ${metadata?.name ?? name}`,
    namespace: resource === 'namespaces' ? '' : namespace,
  }
  if (!failure) return { ...change, operation, before, after }
  const waitsFor = isApply ? prerequisiteOf(write, outcome, all) : undefined
  if (waitsFor) return { ...change, waitsFor, after: isSecret(written) ? undefined : written }
  // An eviction's Status names the PodDisruptionBudget only in its causes.
  const budgets = failure.details?.causes?.filter(({ reason }) => reason === 'DisruptionBudget')
  const messages = [failure, ...(budgets ?? [])].map(({ message }) => message)
  return { ...change, before, error: messages.join(' ').replace(QUOTED_PATCH, '') }
}

/** The Namespace or CRD whose absence failed an object's dry run, if the manifest creates it in time. */
function prerequisiteOf(
  { manifest }: ReviewedWrite,
  { index, failure }: ObjectOutcome,
  all: readonly ObjectOutcome[],
): string | undefined {
  const created = all.filter(({ operation }) => operation === 'created')
  const { reason, details } = failure ?? {}
  if (reason === 'NotFound' && details?.kind === 'namespaces') {
    const path = `/api/v1/namespaces/${details.name}`
    const isCreatedFirst = created.some((other) => other.path === path && other.index < index)
    return isCreatedFirst ? `Namespace ${details.name}` : undefined
  }
  const object = manifest?.objects[index]?.value
  if (reason !== 'NoKindMatch' || !object) return undefined
  const definitions = created.flatMap(({ after }) => after ?? [])
  const definition = definitionIn(definitions, object)
  return definition && `CustomResourceDefinition ${definition}`
}
