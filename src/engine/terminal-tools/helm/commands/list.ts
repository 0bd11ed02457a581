import { matchesLabels, parseLabelSelector } from '../../../api/machinery/selectors'
import { parseTime } from '../../../api/machinery/time'
import { compareText } from '../../../std/go-text'
import type { Flags } from '../../../std/pflag/flags'
import { compileGoRegexp } from '../../../std/regex/go-regexp'
import type { HelmCommand } from '../call'
import { HelmError } from '../chart/error'
import { boolFlag, stringFlag } from '../flags'
import { formatTable, outputFlag, printOutput } from '../output'
import { summaryOf } from '../release/print'
import type { Release } from '../release/release'
import { listRevisions } from '../release/storage'
import { formatLayout } from '../templates/sprig/time-layout'

const heading = ['NAME', 'NAMESPACE', 'REVISION', 'UPDATED', 'STATUS', 'CHART', 'APP VERSION']
const states = ['deployed', 'failed', 'pending', 'superseded', 'uninstalled', 'uninstalling']

export const list: HelmCommand = {
  name: 'list',
  aliases: ['ls'],
  short: 'list the releases in a namespace, whatever their status',
  flags: [
    outputFlag,
    ...states.map((state) => boolFlag(state, `list the releases that are ${state}`)),
    boolFlag('all-namespaces', 'list the releases in all namespaces', { short: 'A' }),
    boolFlag('date', 'sort by the time of the last change', { short: 'd' }),
    stringFlag('filter', 'a regular expression for the names', { short: 'f' }),
    stringFlag('max', 'how many to list', { kind: 'int', short: 'm', default: '256' }),
    boolFlag('no-headers', "don't print the table's heading"),
    stringFlag('offset', 'how many to skip', { kind: 'int' }),
    boolFlag('reverse', 'sort in descending order', { short: 'r' }),
    stringFlag('selector', "a selector for the releases' labels", { short: 'l' }),
    boolFlag('short', 'print only the names', { short: 'q' }),
    stringFlag('time-format', 'a Go time layout, such as 2006-01-02'),
  ],
  *run(call) {
    const { flags } = call
    yield* call.serverVersion()
    const namespace = flags.is('all-namespaces') ? '' : call.namespace
    const releases = selectReleases(yield* listRevisions(call, namespace), flags)
    if (flags.is('short')) {
      const names = releases.map(({ name }) => name)
      return yield* printOutput(call, names, names.map((name) => `${name}\n`).join(''))
    }
    const layout = flags.text('time-format') || '2006-01-02 15:04:05.999999999 -0700 MST'
    const entries = releases.map((release) => ({
      name: release.name,
      namespace: release.namespace ?? '',
      revision: String(release.version),
      updated: formatLayout(updatedAt(release), layout),
      ...summaryOf(release),
    }))
    const rows = entries.map((entry) => Object.values(entry))
    yield* printOutput(
      call,
      entries,
      formatTable(flags.is('no-headers') ? rows : [heading, ...rows]),
    )
  },
}

const updatedAt = ({ info }: Release) => parseTime(info.last_deployed ?? '') ?? 0

/** Filters and sorts like Helm's `List.Run`. `revisions` must be in ascending order. */
function selectReleases(revisions: readonly Release[], flags: Flags): Release[] {
  const filter = compileGoRegexp(flags.text('filter'))
  if (typeof filter === 'string') throw new HelmError(filter)
  const parsed = parseLabelSelector(flags.text('selector'))
  if (!parsed.ok) throw new HelmError(parsed.error)
  const wanted = states.filter((state) => flags.is(state))
  const latest = new Map(
    revisions.map((release) => [`${release.namespace}/${release.name}`, release]),
  )
  const releases = (wanted.join() === 'superseded' ? revisions : [...latest.values()])
    .filter(
      ({ info }) => wanted.length === 0 || wanted.some((state) => info.status.startsWith(state)),
    )
    .filter(({ name, labels }) => filter.test(name) && matchesLabels(parsed.selector, labels))
    .sort((a, b) => (flags.is('date') ? updatedAt(a) - updatedAt(b) : compareText(a.name, b.name)))
  if (flags.is('reverse')) releases.reverse()
  return releases.slice(flags.number('offset')).slice(0, flags.number('max') || undefined)
}
