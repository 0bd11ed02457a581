// Groups the findings of all experiments into weak spots, and ranks them.
import { groupBy } from '#engine/std/group-by'
import {
  type Experiment,
  type Finding,
  type FindingEvidence,
  type Flaw,
  placementsOf,
  type ReportRow,
  type TestedWorkload,
  type WeakSpot,
} from './report'

/** These flaws of a workload are one weak spot, because a fix of one uncovers the next. */
export const servingFlaws: readonly Flaw[] = [
  'one pod',
  'one node',
  'one zone',
  'no budget',
  'no probe',
  'early probe',
  'early stop',
]

export const spotKeyOf = ({ workload, flaw }: Pick<Finding, 'workload' | 'flaw'>): string =>
  `${workload} ${servingFlaws.includes(flaw) ? 'serving' : flaw}`

/** Blocked maintenance ranks like an outage of this length, and a longer one is serious. */
export const longOutageSeconds = 60

/** Orders harm: lost data, endangered data, no recovery, long outages, short ones. */
export function severityOf({ flaw, harm, seconds, isLasting }: Finding): number {
  if (harm === 'data') return flaw === 'lost data' ? 1e7 : 1e6
  if (harm === 'blocked') return longOutageSeconds
  return isLasting ? 1e5 : seconds
}

/** Nothing rolls a bad image back, and nothing heals without a quorum. */
export const needsRepair = ({ kind, losesQuorum = false }: Experiment): boolean =>
  kind === 'bad-image' || losesQuorum

/** An outage that needs a repair always lasts, so it leads only if there is no other. */
function compareEvidence(a: FindingEvidence, b: FindingEvidence): number {
  return (
    Number(needsRepair(a.experiment)) - Number(needsRepair(b.experiment)) ||
    Number(a.flaw === 'early stop') - Number(b.flaw === 'early stop') ||
    severityOf(b) - severityOf(a) ||
    a.experiment.machines.length - b.experiment.machines.length
  )
}

export function evidenceIn(rows: readonly ReportRow[]): readonly FindingEvidence[] {
  return rows
    .flatMap(placementsOf)
    .flatMap(
      ({ experiment, outcome }) =>
        outcome?.findings.map((finding) => ({ ...finding, experiment, outcome })) ?? [],
    )
    .sort(compareEvidence)
}

/** Returns the worst first. An outage of a minor workload ranks below all others. */
export function findWeakSpots(
  rows: readonly ReportRow[],
  workloads: readonly TestedWorkload[],
): readonly WeakSpot[] {
  const spots = [...groupBy(evidenceIn(rows), spotKeyOf)].flatMap<WeakSpot>(
    ([key, [worst, ...others]]) => {
      const workload = workloads.find(({ id }) => id === worst?.workload)
      return worst && workload ? { key, workload, evidence: [worst, ...others] } : []
    },
  )
  const isMinor = ({ workload, evidence }: WeakSpot) =>
    Number(workload.isMinor && (evidence[0].harm !== 'data' || evidence[0].flaw === 'guessed loss'))
  return spots.sort(
    (a, b) => isMinor(a) - isMinor(b) || severityOf(b.evidence[0]) - severityOf(a.evidence[0]),
  )
}
