// The output of `kubarium what-if --json`. Programs read it, so fields may only be added.
import type { Report, ReportRow, VisitOutcome, WeakSpot } from '#teaching/what-if/report'
import { omissionsIn, untestedIn } from '#teaching/what-if/text/report-text'
import { spotText, titleOf } from '#teaching/what-if/text/spot-text'
import { severityOf } from '#teaching/what-if/weak-spots'

const outcomeFields = [
  'sent',
  'failed',
  'slow',
  'outageSeconds',
  'servicesDown',
  'recovered',
  'finished',
  'lostData',
  'unreadData',
  'cause',
  'guesses',
] as const

const fieldsOf = (outcome: VisitOutcome | undefined) =>
  Object.fromEntries(outcomeFields.map((field) => [field, outcome?.[field]]))

export function reportJson(report: Report): string {
  const weakSpots = report.weakSpots.map((spot) => spotJson(spot, report))
  const harmOf = ({ outcome }: ReportRow) =>
    Math.max(outcome?.outageSeconds ?? 0, ...(outcome?.findings.map(severityOf) ?? []))
  const experiments = report.rows
    .toSorted((a, b) => harmOf(b) - harmOf(a))
    .map(({ experiment: { id }, outcome, error }) => {
      const own = weakSpots.filter((spot) => spot.experiments.includes(id))
      const advice = [...new Set(own.flatMap((spot) => spot.advice ?? []))].join(' ') || undefined
      const { fix } = own.find((spot) => spot.fix && spot.experiments[0] === id) ?? {}
      return { id, ...fieldsOf(outcome), error, advice, fix }
    })
  const json = {
    url: report.visit.url,
    weakSpots,
    remaining: report.remaining?.map((spot) => ({
      workload: spot.workload.id,
      title: titleOf(spot, report),
    })),
    experiments,
    notTested: untestedIn(report).map(({ id }) => id),
    notes: [...omissionsIn(report), ...report.notes],
  }
  // `stringify` leaves these as they are, and a terminal would interpret them.
  return JSON.stringify(json, undefined, 2).replace(
    /[\u007f-\u009f\u2028\u2029\p{Bidi_Control}]/gu,
    (sign) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, '0')}`,
  )
}

function spotJson(spot: WeakSpot, report: Report) {
  const { workload, evidence, fix } = spot
  const text = spotText(spot, report)
  return {
    workload: workload.id,
    title: text.title,
    effect: text.effect,
    experiments: [...new Set(evidence.map(({ experiment }) => experiment.id))],
    advice: text.advice || undefined,
    fix: fix && {
      text: text.fix,
      changes: fix.changes,
      after: { id: fix.after.experiment.id, ...fieldsOf(fix.after.outcome) },
      worse: fix.worse.map(({ experiment: { title }, outcome }) => ({
        title,
        ...fieldsOf(outcome),
      })),
    },
  }
}
