// Turns a KubeSchedulerConfiguration into the scheduler's settings: kube-scheduler's
// `Options.ApplyTo`. This directory is loaded on first use.
import {
  aggregateMessages,
  type FieldError,
  fieldErrorText,
  invalid,
  Path,
} from '../../../api/machinery/field'
import { optionEntries } from '../../../api/machinery/not-simulated'
import { seconds } from '../../../sim/time'
import { formatGoDuration, parseGoDuration } from '../../../std/go-duration'
import type { SchedulerSettings } from '../kube-scheduler'
import { defaultProfile } from '../profile'
import { buildProfile, ignoredPluginSets, profileError } from './build-profile'
import { decodeConfiguration } from './decode'
import { schedulerFieldSupport } from './fields'
import type { LeaderElectionFields, SchedulerConfig } from './types'
import { validatePercentage, validateProfiles } from './validation'

export interface LoadedConfiguration extends SchedulerSettings {
  readonly clientConnection?: SchedulerConfig['clientConnection']
  /** The paths of the file's fields that have no effect. */
  readonly unsimulated?: readonly string[]
}

/**
 * `text` is undefined without `--config`. The leader election flags override the file. Returns
 * kube-scheduler's error message if it can't start.
 */
export function loadConfiguration(
  text: string | undefined,
  flags: LeaderElectionFields = {},
): LoadedConfiguration | string {
  const file = text === undefined ? {} : decodeConfiguration(text)
  if (typeof file === 'string') return file
  const election = electionOf(file.leaderElection ?? {}, flags)
  if (typeof election === 'string') return election
  const { podInitialBackoffSeconds: initial = 1, podMaxBackoffSeconds: max = 10 } = file
  const { profiles: given = [], percentageOfNodesToScore: percentage, parallelism = 16 } = file
  const profiles = given.length > 1 ? given : [{ schedulerName: defaultProfile.name, ...given[0] }]
  const errors: FieldError[] = []
  const checkMin = (field: string, [value, min]: readonly [number, number], detail: string) => {
    if (value < min) errors.push(invalid(field, value, detail))
  }
  checkMin('clientConnection.burst', [file.clientConnection?.burst ?? 0, 0], 'must be non-negative')
  checkMin('parallelism', [parallelism, 1], 'should be an integer value greater than zero')
  errors.push(...validateProfiles(profiles), ...validatePercentage(Path.root, percentage))
  checkMin('podInitialBackoffSeconds', [initial, 1], 'must be greater than 0')
  const atLeastInitial = 'must be greater than or equal to PodInitialBackoffSeconds'
  checkMin('podMaxBackoffSeconds', [max, initial], atLeastInitial)
  if (errors.length > 0) return aggregateMessages(errors.map(fieldErrorText))
  for (const profile of profiles) {
    const error = profileError(profile)
    if (error === undefined) continue
    return `initializing profiles: creating profile for scheduler name ${profile.schedulerName}: ${error}`
  }
  return {
    election,
    profiles: profiles.map((profile) => buildProfile(profile, percentage)),
    backoff: { initial: seconds(initial), max: seconds(max) },
    clientConnection: file.clientConnection,
    unsimulated: [...unsimulatedFields(file), ...profiles.flatMap(ignoredPluginSets)],
  }
}

/** client-go's `JitterFactor`. */
const jitterFactor = 1.2

function electionOf(
  file: LeaderElectionFields,
  flags: LeaderElectionFields,
): SchedulerSettings['election'] | string {
  if ((flags.leaderElect ?? file.leaderElect) === false) return false
  const error = (field: string, value: string, detail: string) =>
    fieldErrorText(invalid(`leaderElection.${field}`, value, detail))
  const format = (micros: number) => formatGoDuration(micros * 1000)
  const timing = { leaseDuration: seconds(15), renewDeadline: seconds(10), retryPeriod: seconds(2) }
  for (const field of ['leaseDuration', 'renewDeadline', 'retryPeriod'] as const) {
    const duration = parseGoDuration(flags[field] ?? file[field] ?? '0')
    if (typeof duration === 'string') return duration
    if (duration < 0) return error(field, format(duration), 'must be greater than zero')
    if (duration > 0) timing[field] = duration
  }
  const { leaseDuration, renewDeadline, retryPeriod } = timing
  if (leaseDuration <= renewDeadline) {
    return error('leaseDuration', format(renewDeadline), 'must be greater than `RenewDeadline`')
  }
  const lock = flags.resourceLock || file.resourceLock || 'leases'
  if (lock !== 'leases') return error('resourceLock', lock, 'resourceLock value must be "leases"')
  if (renewDeadline <= retryPeriod * jitterFactor) {
    return "couldn't create leader elector: renewDeadline must be greater than retryPeriod*JitterFactor"
  }
  const name = flags.resourceName || file.resourceName || 'kube-scheduler'
  const namespace = flags.resourceNamespace || file.resourceNamespace || 'kube-system'
  return { ...timing, name, namespace }
}

function unsimulatedFields(file: SchedulerConfig): string[] {
  const given = Object.entries(file)
  for (const { name, args = {} } of file.profiles?.flatMap((p) => p.pluginConfig ?? []) ?? []) {
    given.push([`${name}Args`, args])
    for (const [field, value] of Object.entries(args)) given.push([`${name}Args.${field}`, value])
  }
  const exempt = optionEntries(schedulerFieldSupport.ignored)
  return given.flatMap(([path, value]) =>
    exempt.get(path)?.includes(JSON.stringify(value)) === false ? path : [],
  )
}
