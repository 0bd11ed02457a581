import { timeZone } from '../../cron/time-zones'
import { parseZonedSchedule } from '../../cron/zoned-schedule'
import type {
  CronJob,
  CronJobSpec,
  Job,
  JobSpec,
  PodFailurePolicyRule,
} from '../../generated/batch-v1'
import { hasCondition } from '../../machinery/conditions'
import { type FieldError, invalid, notSupported, Path, required } from '../../machinery/field'
import { selectorMatches } from '../../machinery/selectors'
import { semanticEqual } from '../../machinery/semantic-equal'
import { templateWithDefaults } from '../apps/replicas'
import {
  checkLabelSelector,
  checkNonNegative,
  checkOneOf,
  checkOptionalOneOf,
  FIELD_IMMUTABLE,
} from '../checks'
import { fillEmpty, fillUnset, mapField, mapItems, put } from '../copy-on-write'
import { internalForm } from '../internal-form'
import { podTemplateDefaults } from '../pod/defaults'
import { validateTemplate } from '../pod/template'
import { type KindStrategy, strategyOf } from '../strategy'
import { validateJobPolicies } from './job-policies'

const SPEC = Path.of('spec')
const CONTROLLER_UID = 'batch.kubernetes.io/controller-uid'
const JOB_NAME = 'batch.kubernetes.io/job-name'
const int32Max = 2 ** 31 - 1
const cronJobNameMax = 52
const NON_NEGATIVE_FIELDS = [
  'parallelism',
  'completions',
  'activeDeadlineSeconds',
  'backoffLimit',
  'backoffLimitPerIndex',
  'maxFailedIndexes',
  'ttlSecondsAfterFinished',
] as const
const IMMUTABLE_FIELDS = [
  'completions',
  'selector',
  'template',
  'completionMode',
  'podFailurePolicy',
  'backoffLimitPerIndex',
  'managedBy',
  'successPolicy',
] as const

/** The Job strategy (`pkg/registry/batch/job`), with `SetDefaults_Job` and `ValidateJob`. */
export const jobStrategy: KindStrategy<Job> = strategyOf<Job>({
  hasStatus: true,
  hasGeneration: true,
  defaults: (job) => put(job, 'spec', jobDefaults(job.spec ?? ({} as JobSpec))),
  prepareForCreate: (job) => ({ ...withGeneratedSelector(job), status: {} }),
  validate(job, errors) {
    validateGeneratedSelector(job, errors)
    validateJobSpec(job.spec, SPEC, errors)
    validateSelector(job.spec, errors)
  },
  validateUpdate(next, old, errors) {
    if (next.spec === old.spec) return
    validateJobSpec(next.spec, SPEC, errors)
    validateSelector(next.spec, errors)
    checkImmutableFields(next, old, errors)
  },
  validateStatusUpdate(next, _old, errors) {
    for (const field of ['active', 'succeeded', 'failed', 'ready', 'terminating'] as const) {
      checkNonNegative(next.status?.[field], Path.of('status'), field, errors)
    }
  },
})

const failureRuleDefaults = (rule: PodFailurePolicyRule) =>
  mapField(rule, 'onPodConditions', (patterns) =>
    mapItems(patterns, (pattern) => fillEmpty(pattern, { status: 'True' })),
  )

function jobDefaults(input: JobSpec): JobSpec {
  let spec = input
  if (spec.completions === undefined && spec.parallelism === undefined) {
    spec = { ...spec, completions: 1, parallelism: 1 }
  }
  const perIndex = spec.backoffLimitPerIndex !== undefined
  spec = fillUnset(spec, {
    parallelism: 1,
    backoffLimit: perIndex ? int32Max : 6,
    completionMode: 'NonIndexed',
    suspend: false,
    manualSelector: false,
    podReplacementPolicy: spec.podFailurePolicy ? 'Failed' : 'TerminatingOrFailed',
  })
  spec = mapField(spec, 'podFailurePolicy', (policy) =>
    mapField(policy, 'rules', (rules) => mapItems(rules, failureRuleDefaults)),
  )
  return put(spec, 'template', templateWithDefaults(spec.template))
}

/**
 * Generates a Job's selector and pod labels from its UID and name, unless `manualSelector` is set
 * (upstream's `generateSelector`).
 */
function withGeneratedSelector(job: Job): Job {
  if (job.spec.manualSelector) return job
  const uid = job.metadata.uid ?? ''
  const template = job.spec.template
  const labels = { ...generatedLabels(job), ...template.metadata?.labels }
  const selector = job.spec.selector ?? {}
  const hasNoLabels = Object.keys(job.metadata.labels ?? {}).length === 0
  return {
    ...job,
    metadata: hasNoLabels ? { ...job.metadata, labels } : job.metadata,
    spec: {
      ...job.spec,
      selector: { ...selector, matchLabels: { [CONTROLLER_UID]: uid, ...selector.matchLabels } },
      template: { ...template, metadata: { ...template.metadata, labels } },
    },
  }
}

function generatedLabels({ metadata: { uid = '', name = '' } }: Job): { [key: string]: string } {
  return { 'controller-uid': uid, 'job-name': name, [CONTROLLER_UID]: uid, [JOB_NAME]: name }
}

/**
 * Kubernetes' `validateGeneratedSelector`: rejects a selector or labels that weren't generated for
 * this Job, such as those in an exported manifest.
 */
function validateGeneratedSelector(job: Job, errors: FieldError[]): void {
  const { manualSelector, selector, template } = job.spec
  if (manualSelector) return
  const expected = generatedLabels(job)
  const labels = template.metadata?.labels
  for (const [key, value] of Object.entries(expected)) {
    if (labels?.[key] === value) continue
    const path = SPEC.child('template', 'metadata', 'labels').key(key)
    errors.push(invalid(path, labels, `must be '${value}'`))
  }
  if (selectorMatches(selector, expected)) return
  errors.push(invalid(SPEC.child('selector'), selector, '`selector` not auto-generated'))
}

function validateJobSpec(spec: JobSpec, path: Path, errors: FieldError[]): void {
  for (const field of NON_NEGATIVE_FIELDS) checkNonNegative(spec[field], path, field, errors)
  const modes = ['Indexed', 'NonIndexed']
  checkOptionalOneOf(spec.completionMode, modes, path.child('completionMode'), errors)
  if (spec.completionMode === 'Indexed' && spec.completions === undefined) {
    errors.push(required(path.child('completions'), 'when completion mode is Indexed'))
  }
  validateJobPolicies(spec, path, errors)
  const template = path.child('template')
  validateTemplate(spec.template ?? {}, template, errors)
  const policy = spec.template?.spec?.restartPolicy ?? ''
  const at = template.child('spec', 'restartPolicy')
  const allowed = ['OnFailure', 'Never']
  if (policy === '' || policy === 'Always') {
    errors.push(required(at, 'valid values: "OnFailure", "Never"'))
  } else if (!allowed.includes(policy)) errors.push(notSupported(at, policy, allowed))
  else if (spec.podFailurePolicy && policy !== 'Never') {
    errors.push(invalid(at, policy, 'only "Never" is supported when podFailurePolicy is specified'))
  }
}

function validateSelector(spec: JobSpec, errors: FieldError[]): void {
  const at = SPEC.child('selector')
  if (!spec.selector) errors.push(required(at))
  else checkLabelSelector(spec.selector, at, errors)
  const labels = spec.template.metadata?.labels
  if (selectorMatches(spec.selector, labels)) return
  const detail = '`selector` does not match template `labels`'
  errors.push(invalid(SPEC.child('template', 'metadata', 'labels'), labels ?? null, detail))
}

function checkImmutableFields(next: Job, old: Job, errors: FieldError[]): void {
  const elastic =
    next.spec.completionMode === 'Indexed' && next.spec.completions === next.spec.parallelism
  for (const field of IMMUTABLE_FIELDS) {
    if (semanticEqual(next.spec[field], old.spec[field])) continue
    if (field === 'completions' && elastic) continue
    if (field === 'template' && isAtRest(old)) checkSuspendedTemplate(next.spec, old.spec, errors)
    else errors.push(invalid(SPEC.child(field), next.spec[field] ?? null, FIELD_IMMUTABLE))
  }
}

/** Whether a Job is suspended and has no pods, so that parts of its template may change. */
function isAtRest({ spec, status }: Job): boolean {
  const hasStopped = hasCondition({ status }, 'Suspended')
  return Boolean(spec.suspend && !status?.active && (hasStopped || !status?.startTime))
}

/** A suspended Job may change where its pods run and their resources, but not what they run. */
function checkSuspendedTemplate(next: JobSpec, old: JobSpec, errors: FieldError[]): void {
  const fixedPart = ({ template: { spec } }: JobSpec) => ({
    ...spec,
    affinity: { ...spec?.affinity, nodeAffinity: undefined },
    nodeSelector: undefined,
    tolerations: undefined,
    schedulingGates: undefined,
    containers: spec?.containers?.map((container) => put(container, 'resources', undefined)),
    initContainers: spec?.initContainers?.map((container) =>
      put(container, 'resources', undefined),
    ),
  })
  if (semanticEqual(fixedPart(next), fixedPart(old))) return
  errors.push(
    invalid(
      SPEC.child('template', 'spec'),
      internalForm('PodSpec', next.template.spec),
      FIELD_IMMUTABLE,
    ),
  )
}

/** The CronJob strategy (`pkg/registry/batch/cronjob`), with `SetDefaults_CronJob`. */
export const cronJobStrategy: KindStrategy<CronJob> = strategyOf<CronJob>({
  hasStatus: true,
  hasGeneration: true,
  defaults(cron) {
    let spec = fillEmpty(cron.spec ?? ({} as CronJobSpec), { concurrencyPolicy: 'Allow' })
    spec = fillUnset(spec, {
      suspend: false,
      successfulJobsHistoryLimit: 3,
      failedJobsHistoryLimit: 1,
    })
    const job = spec.jobTemplate ?? {}
    const template = podTemplateDefaults(job.spec?.template ?? {})
    const jobSpec = put(job.spec ?? ({} as JobSpec), 'template', template)
    return put(cron, 'spec', put(spec, 'jobTemplate', put(job, 'spec', jobSpec)))
  },
  prepareForCreate: (cron) => ({ ...cron, status: {} }),
  validate(cron, errors) {
    const at = Path.of('metadata', 'name')
    if (cron.metadata.name.length > cronJobNameMax) {
      const detail = `must be no more than ${cronJobNameMax} characters`
      errors.push(invalid(at, cron.metadata.name, detail))
    }
    validateCronJob(cron.spec, undefined, errors)
  },
  validateUpdate: (next, old, errors) => validateCronJob(next.spec, old.spec, errors),
})

function validateCronJob(
  spec: CronJobSpec,
  old: CronJobSpec | undefined,
  errors: FieldError[],
): void {
  if (!spec.schedule) errors.push(required(SPEC.child('schedule')))
  else checkSchedule(spec, old, errors)
  checkNonNegative(spec.startingDeadlineSeconds, SPEC, 'startingDeadlineSeconds', errors)
  const policies = ['Allow', 'Forbid', 'Replace']
  checkOneOf(spec.concurrencyPolicy, policies, SPEC.child('concurrencyPolicy'), errors)
  if (spec.timeZone !== undefined && spec.timeZone !== old?.timeZone) {
    checkTimeZone(spec.timeZone, errors)
  }
  validateJobSpec(spec.jobTemplate.spec!, SPEC.child('jobTemplate', 'spec'), errors)
  for (const field of ['successfulJobsHistoryLimit', 'failedJobsHistoryLimit'] as const) {
    checkNonNegative(spec[field], SPEC, field, errors)
  }
}

/**
 * Validates a cron schedule. A `TZ` or `CRON_TZ` prefix is allowed only if the stored schedule
 * already has one and `timeZone` is unset.
 */
function checkSchedule(
  { schedule, timeZone: zone }: CronJobSpec,
  old: CronJobSpec | undefined,
  errors: FieldError[],
): void {
  const at = SPEC.child('schedule')
  const parsed = parseZonedSchedule(schedule)
  if (typeof parsed === 'string') errors.push(invalid(at, schedule, parsed))
  if (!schedule.includes('TZ')) return
  if (!old?.schedule.includes('TZ')) {
    const detail = 'cannot use TZ or CRON_TZ in schedule, use timeZone field instead'
    errors.push(invalid(at, schedule, detail))
  } else if (zone !== undefined) {
    const detail = 'cannot use both timeZone field and TZ or CRON_TZ in schedule'
    errors.push(invalid(at, schedule, detail))
  }
}

function checkTimeZone(zone: string, errors: FieldError[]): void {
  const at = SPEC.child('timeZone')
  if (zone === '') {
    errors.push(invalid(at, zone, 'timeZone must be nil or non-empty string'))
  } else if (zone.toLowerCase() === 'local') {
    const detail =
      'timeZone must be an explicit time zone as defined in https://www.iana.org/time-zones'
    errors.push(invalid(at, zone, detail))
  } else if (!timeZone(zone)) errors.push(invalid(at, zone, `unknown time zone ${zone}`))
}
