// Prints a release, like Helm's `statusPrinter`.

import { parseTime } from '../../../api/machinery/time'
import type { Task } from '../../../sim/task'
import { formatDate } from '../../../userland/shell/dates'
import { yamlText } from '../../kubectl/printers/yaml'
import type { HelmCall } from '../call'
import { joinManifests } from '../chart/manifests'
import { printOutput } from '../output'
import { computedValues, type Release } from './release'

export const dryRunDescription = 'Dry run complete'

interface Sections {
  readonly hasChart?: boolean
  /** Whether to include the values, the hooks and the manifest. */
  readonly hasDetails?: boolean
  readonly hasNotes?: boolean
  readonly resources?: string
}

/** Prints the result of an install or an upgrade. */
export function printRelease(call: HelmCall, release: Release): Task<void> {
  const sections = { hasDetails: call.flags.is('debug'), hasNotes: !call.flags.is('hide-notes') }
  return printOutput(call, { ...release, labels: undefined }, formatRelease(release, sections))
}

export function formatRelease(release: Release, sections: Sections): string {
  const { hasChart, hasDetails, hasNotes = true, resources } = sections
  const { description = '', notes, status, last_deployed } = release.info
  const { name, version, appVersion = '' } = release.chart.metadata
  const lines = [
    `NAME: ${release.name}`,
    `LAST DEPLOYED: ${ansiTime(last_deployed)}`,
    `NAMESPACE: ${release.namespace}`,
    `STATUS: ${status}`,
    `REVISION: ${release.version}`,
    hasChart && `CHART: ${name}\nVERSION: ${version}\nAPP_VERSION: ${appVersion}`,
    `DESCRIPTION: ${description}`,
    resources && `RESOURCES:\n${resources}`,
    ...testLines(release),
    hasDetails && `USER-SUPPLIED VALUES:\n${yamlText(release.config ?? (hasChart ? null : {}))}`,
    hasDetails && `COMPUTED VALUES:\n${yamlText(computedValues(release))}`,
    (hasDetails || description === dryRunDescription) &&
      `HOOKS:\n${joinManifests(release.hooks ?? [])}MANIFEST:\n${release.manifest ?? ''}`,
    hasNotes && notes && `NOTES:\n${notes.trim()}`,
  ]
  return `${lines.filter(Boolean).join('\n')}\n`
}

function testLines({ hooks = [] }: Release): string[] {
  const tests = hooks.filter(({ events }) => events?.includes('test'))
  if (tests.length === 0) return ['TEST SUITE: None']
  return tests
    .filter(({ last_run }) => last_run?.started_at)
    .flatMap(({ name, last_run }) => [
      `TEST SUITE:     ${name}`,
      `Last Started:   ${ansiTime(last_run?.started_at)}`,
      `Last Completed: ${ansiTime(last_run?.completed_at)}`,
      `Phase:          ${last_run?.phase}`,
    ])
}

/** Formats a timestamp like Go's `time.ANSIC`, in UTC. */
export function ansiTime(timestamp = ''): string {
  const time = parseTime(timestamp)
  return time === undefined ? 'Mon Jan  1 00:00:00 0001' : formatDate(time, '%a %b %e %T %Y')
}

/** Returns the columns that `helm list` and `helm history` share. */
export function summaryOf({ info, chart: { metadata } }: Release) {
  return {
    status: info.status,
    chart: `${metadata.name}-${metadata.version}`,
    app_version: metadata.appVersion ?? '',
  }
}
