// The first and the last lines of a report.
import { visitTimeoutSeconds } from '#engine/lab/commands/commands'
import { formatCount, formatList } from '#engine/lab/explanations/words'
import { addsSecondCopy, keepsState } from '../fixes/propose'
import { nameOf, type Report, type TestedWorkload, type Untested, type WeakSpot } from '../report'
import { longOutageSeconds } from '../weak-spots'
import { lengthText, outcomeText, titleOf } from './spot-text'

const namesOf = (workloads: readonly TestedWorkload[]) =>
  formatList([...new Set(workloads.map(({ name }) => name))])

export function headline({ weakSpots, rows, phase }: Report): string {
  const count = weakSpots.length > 0 ? formatCount(weakSpots.length, 'weak spot') : 'no weak spot'
  const ended = formatCount(rows.filter(({ outcome }) => outcome).length, 'experiment')
  return `${ended} found ${count}${phase === 'experiments' ? ' so far' : ''}.`
}

/** Says which weak spots remain with all fixes. Empty until that is known, and without fixes. */
export function remainingText(report: Report): string {
  const { weakSpots, remaining, phase } = report
  const count = weakSpots.filter(({ fix }) => fix).length
  if (count === 0 || phase !== 'done') return ''
  if (!remaining) return "The fixes couldn't be measured together."
  const fixes = ['the fix', 'both fixes'][count - 1] ?? `all ${count} fixes`
  const doubled = weakSpots.filter((spot) => spot.workload.isStandIn && addsSecondCopy(spot))
  const condition = doubled[0]
    ? ` That assumes that ${namesOf(doubled.map(({ workload }) => workload))} can run as two copies, which wasn't checked.`
    : ''
  if (remaining.length === 0) return `With ${fixes}, none remains.${condition}`
  const flawsOf = (key: string) =>
    weakSpots.find((one) => one.key === key)?.evidence.map(({ flaw }) => flaw)
  const isNew = ({ key, evidence }: WeakSpot) => !flawsOf(key)?.includes(evidence[0].flaw)
  const titles = remaining.map((spot) => titleOf(spot, report) + (isNew(spot) ? ' (new)' : ''))
  return `With ${fixes}, ${titles.length} ${titles.length === 1 ? 'remains' : 'remain'}: ${titles.join('; ')}.${condition}`
}

/** Also has the workloads that no experiment hit. */
export function untestedIn({ untested, workloads, rows, phase }: Report): readonly Untested[] {
  const hit = rows.flatMap(({ experiment, outcome }) =>
    outcome || phase === 'experiments' ? experiment.workloads : [],
  )
  const spared = workloads.filter(({ id }) => !hit.includes(id))
  return [...untested, ...spared.map(({ id }) => ({ id, reason: 'was in no experiment' }))]
}

/** Returns the workloads that seem to have data, but got no record. */
export const uncheckedIn = ({ workloads, stores }: Report): readonly TestedWorkload[] =>
  workloads.filter((one) => {
    const store = stores.find(({ workload }) => workload === one.id)
    return store ? !store.record : keepsState(one)
  })

/** Returns a sentence for everything that the weak spots don't cover. */
export function omissionsIn(report: Report): readonly string[] {
  const { rows, phase, stores, omissions } = report
  const untested = untestedIn(report).map(
    ({ id, reason }) => `the ${id.split('/')[1]} ${nameOf(id)}${reason && `, which ${reason}`}`,
  )
  const stateful = uncheckedIn(report).filter(
    ({ id }) =>
      !stores.some((one) => one.workload === id) &&
      !report.weakSpots.some(
        ({ workload, evidence }) => workload.id === id && evidence[0].flaw === 'guessed loss',
      ),
  )
  const unknownCount = phase === 'experiments' ? 0 : rows.filter(({ outcome }) => !outcome).length
  const unexplained = rows.find(
    ({ outcome }) =>
      outcome?.common[0] &&
      outcome.findings.every(({ harm }) => harm === 'data' || harm === 'closed') &&
      (!outcome.finished || !outcome.recovered || outcome.outageSeconds > 2 * longOutageSeconds),
  )
  return [
    untested.length > 0 && `Not tested: ${untested.join('; ')}.`,
    unknownCount > 0 && `${formatCount(unknownCount, 'experiment')} had no result.`,
    ...omissions,
    ...stores.map(({ note }) => note),
    stateful.length > 0 &&
      `${namesOf(stateful)} may keep data in memory or files. Whether a new pod has it wasn't checked.`,
    unexplained?.outcome &&
      (unexplained.experiment.losesOnlyNode
        ? unexplained.outcome.common.join(' ')
        : `Something else fails if ${unexplained.experiment.title}. ${outcomeText({ ...unexplained, outcome: unexplained.outcome })} ${unexplained.outcome.common.join(' ')}`),
  ].flatMap((text) => text || [])
}

/** Says how far the measurements reach. */
export function scopeText(report: Report): string {
  const untested = untestedIn(report)
  const tested = report.workloads.filter(({ id }) => !untested.some((one) => one.id === id))
  const unvisited = tested.filter(({ use }) => use !== 'required')
  const checked = tested.filter(({ id }) =>
    report.stores.some(({ workload, record }) => workload === id && record),
  )
  const total = formatCount(tested.length + untested.length, 'workload')
  const data =
    checked.length > 0
      ? `Data was checked only in ${namesOf(checked)}.`
      : 'No stored data was checked.'
  const rest = `No simulated visit needs ${namesOf(unvisited)}, but real ones may. There, only pods and Services were checked.`
  const code = tested.some(({ isStandIn }) => isStandIn)
    ? " Your own code didn't run, so what it does to data or after an error is unknown."
    : ''
  return `Tested ${tested.length} of ${total}, on ${formatCount(report.workerCount, 'simulated worker')}. ${data}${code} ${unvisited.length > 0 ? rest : ''}`.trim()
}

/** Returns the parts that are folded at first. */
export function appendixOf({ rows, notes, visit, workloads }: Report) {
  const outcomes = rows.flatMap(({ outcome }) => outcome ?? [])
  const healing = rows.flatMap(
    ({ experiment, outcome }) => (!experiment.losesQuorum && outcome) || [],
  )
  const deadSeconds = Math.max(0, ...healing.flatMap((one) => Object.values(one.deadEndpoints)))
  const { url, otherUrls = [], from } = visit
  const standIns = workloads.filter(({ isStandIn }) => isStandIn)
  const common = [...new Set(outcomes.flatMap((outcome) => outcome.common))]
  const dead =
    deadSeconds > 0 ? `, such as requests to a dead worker for ${lengthText(deadSeconds)}` : ''
  return [
    { title: `What any app on this cluster has${dead}`, lines: common },
    {
      title: 'Method and guesses',
      lines: [
        `Visitors request ${formatList([url, ...otherUrls])}${from === 'internet' ? '' : ' from inside the cluster'}, up to twice a second, and wait for ${visitTimeoutSeconds} s. Services are checked every second, and their pods whenever a node's rules change.`,
        standIns.length > 0 &&
          `Stand-ins replace ${namesOf(standIns)}. Real programs may start more slowly, crash, retry, fail to reconnect, or keep data of their own.`,
        ...new Set(workloads.map(({ guess }) => guess)),
      ].flatMap((text) => text || []),
    },
    { title: formatCount(notes.length, 'note'), lines: notes },
  ].filter(({ lines }) => lines.length > 0)
}
