// A weak spot and an experiment in words, for the page, the command and the saved file.
import { splitKey } from '#engine/api/object'
import { durationText, formatCount, formatList } from '#engine/lab/explanations/words'
import { seconds } from '#engine/sim/time'
import { changesText } from '../fixes/changes'
import { adviceFor } from '../fixes/propose'
import {
  type FindingEvidence,
  type Fix,
  labelOf,
  nameOf,
  type Report,
  type TrialMeasurement,
  type WeakSpot,
} from '../report'
import {
  evidenceIn,
  longOutageSeconds,
  needsRepair,
  servingFlaws,
  severityOf,
  spotKeyOf,
} from '../weak-spots'
import { flawsText } from './flaws'

export const lengthText = (count: number): string => durationText(seconds(count))

export const isSerious = ({ evidence: [worst] }: WeakSpot): boolean =>
  severityOf(worst) >= longOutageSeconds

export function titleOf({ workload, evidence }: WeakSpot, { workloads }: Report): string {
  const flaws = [...new Set(evidence.map(({ flaw }) => flaw))]
    .sort((a, b) => servingFlaws.indexOf(a) - servingFlaws.indexOf(b))
    .filter((flaw, at) => at === 0 || flaw !== 'early stop')
    .slice(0, 2)
  return `${labelOf(workload, workloads)} ${evidence[0].loss?.title ?? flawsText(flaws, workload)}`
}

function harmText({ flaw, harm, seconds, isLasting, loss, experiment }: FindingEvidence): string {
  if (loss?.isLeftBehind) return 'its data is left behind'
  if (flaw === 'guessed loss') return 'the files there are deleted'
  if (harm === 'data') return flaw === 'lost data' ? 'its data is lost' : 'two servers at once'
  if (harm === 'blocked') return `the ${experiment.kind} doesn't finish`
  const state = { down: 'down', errors: 'some visits fail', closed: 'a pod refuses connections' }[
    harm
  ]
  if (!isLasting) return `${state} for ${seconds > 0 ? lengthText(seconds) : 'a moment'}`
  if (needsRepair(experiment)) return `${state} until a repair`
  const minutes = Math.round(seconds / 60)
  return minutes > 0 ? `${state} for ${minutes} min or more` : `${state} in the end`
}

function effectText(evidence: FindingEvidence): string {
  const { title, placement } = evidence.experiment
  const dependsOnPlacement =
    evidence.flaw === 'shared directory' || evidence.flaw === 'stuck rollout'
  const place = placement && dependsOnPlacement ? `, and the scheduler prefers ${placement}` : ''
  return `If ${title}${place}: ${harmText(evidence)}`
}

/** Says what the workload went through in the same failure, with its fix. */
function afterText({ key, workload, evidence: [worst] }: WeakSpot, { after }: Fix): string {
  const own = evidenceIn([after]).filter((one) => one.workload === workload.id)
  const same = own.find((one) => spotKeyOf(one) === key)
  if (worst.flaw === 'lost data') return 'the data is kept'
  if (same?.harm === 'down' || same?.harm === worst.harm) return harmText(same)
  const deadSeconds = after.outcome.deadEndpoints[workload.id]
  const rest = deadSeconds
    ? `its dead pod gets requests for ${lengthText(deadSeconds)}`
    : own[0] && harmText(own[0])
  const gain = {
    data: 'one server at a time',
    blocked: 'no longer blocked by it',
    down: 'stays up',
    errors: `none fails at ${workload.name}`,
    closed: 'each ready pod listens',
  }[worst.harm]
  return rest ? `${gain}, but ${rest}` : gain
}

/** Returns the texts of a weak spot. Only `title`, `effect` and `fix` have no final period. */
export function spotText(spot: WeakSpot, report: Report) {
  const { fix, workload, evidence } = spot
  const [worst] = evidence
  const worse =
    fix?.worse
      .filter((one) => one.experiment.kind !== worst.experiment.kind)
      .filter((one, at) => at === 0 || one.experiment.kind === 'bad-image') ?? []
  const cost = worse.length > 0 ? ` It has a cost. ${worse.map(effectText).join('. ')}.` : ''
  return {
    title: titleOf(spot, report),
    effect: effectText(worst),
    cause: worst.cause,
    fix: fix && changesText(fix.changes, workload),
    measured:
      fix &&
      `Measured${workload.isStandIn ? ' with a stand-in' : ''}: ${harmText(worst)} → ${afterText(spot, fix)}.${cost}`,
    advice: adviceFor(spot, report),
  }
}

/** Says what an experiment measured, in sentences. */
export function outcomeText(
  { experiment, outcome }: TrialMeasurement,
  sentencesMax?: number,
): string {
  const { failed, slow, outageSeconds, servicesDown, lostData, unreadData } = outcome
  const down = Object.entries(servicesDown).map(
    ([key, count]) => `${splitKey(key).name} for ${lengthText(count)}`,
  )
  const names = (ids: readonly string[]) => formatList(ids.map(nameOf))
  return [
    failed > 1 && `Visits failed during ${lengthText(outageSeconds)}`,
    failed <= 1 && `${failed || 'No'} visit failed`,
    slow > 0 && `${formatCount(slow, 'visit')} ${slow === 1 ? 'was' : 'were'} slow`,
    down.length > 0 && `Down: ${formatList(down)}`,
    !outcome.recovered && "The app hadn't recovered at the end",
    !outcome.finished && `The ${experiment.kind} didn't finish`,
    lostData.length > 0 && `The data of ${names(lostData)} was lost`,
    unreadData.length > 0 && `The data of ${names(unreadData)} couldn't be read afterwards`,
  ]
    .flatMap((text) => (text ? `${text}.` : []))
    .slice(0, sentencesMax)
    .join(' ')
}
