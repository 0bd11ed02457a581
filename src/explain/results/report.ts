// Words the narrator's two places from one diagnosis: what happened, and what is wrong now.
import { type Alarm, alarmsOf, appAlarms, isAlarm, machineOf } from '../../lab/diagnosis/alarms'
import { traitsOf } from '../../lab/diagnosis/causes'
import type { Diagnosis, Entry } from '../../lab/diagnosis/diagnosis'
import { longText } from '../../lab/diagnosis/text'
import {
  type ActionReport,
  type Problem,
  placesText,
  sentencesOf,
  wholeLine,
} from '../../lab/explanations/result'
import type { Micros } from '../../sim/time'
import type { Facts } from '../diagnosis/facts'
import { type ActionGroup, isRelieved } from './action-group'
import { contrastText } from './change-outcomes'
import { inputsText } from './inputs-text'
import { type InterimNotes, interimOf } from './interim'
import { leadOf } from './lead'
import type { Outcome } from './outcome'
import { outcomeOf } from './outcomes'
import { longWaitsText, type Phases, spentText } from './phases'
import { podAccount } from './pod-account'
import { workloadsOf } from './progress'
import { warningsOf } from './remarks'
import { requestAccount } from './request-account'

export interface Present {
  /** It can be a moment ahead of the latest assessment. */
  readonly diagnosis: Diagnosis
  readonly now: Micros
  readonly notes: InterimNotes | undefined
  readonly phases: Phases
  facts(): Facts
}

export function reportOf(group: ActionGroup, present: Present): Omit<ActionReport, 'action'> {
  const { diagnosis, now, phases } = present
  const problems = group.problemsIn(diagnosis)
  const alarms = rankedAlarms(group, problems, present)
  const outcome = presentOutcome(group, problems, present)
  const summary = outcome ?? interimOf(group, { ...present, alarms })
  const { headline, counts = [], counted = [], notes = [], details } = summary
  const isStuck = group.obstaclesAmong(problems).some(({ state }) => state === 'stuck')
  const isOpen = outcome
    ? group.isOpen || !group.outcome
    : !isStuck || problems.some(({ wait }) => wait)
  const spent = outcome?.period ? phases.spentIn(outcome.period) : []
  const namesToleration = spent.some(({ setting }) => setting?.startsWith('tolerationSeconds'))
  const pods = podAccount(group, { counted, diagnosis, namesToleration })
  const requests = requestAccount(group, outcome, now)
  const warnings = warningsOf(group, diagnosis).filter(
    ({ cause }) => outcome || traitsOf(cause).warns === 'always',
  )
  const isExplained = alarms.some(({ entry }) => entry.type !== 'machine')
  const rejection =
    outcome && (group.laterVisits.rejectionText(now) ?? group.visits.rejectionText(now))
  const failing =
    requests.failing?.recentText(!isExplained && outcome?.type !== 'cause') ?? rejection
  const warningTexts = warnings.map((entry) => longText(entry, now))
  const contrast = contrastText(group, diagnosis)
  const statements = [
    headline,
    ...counts,
    ...pods.statements,
    ...warningTexts,
    contrast,
    group.ruleOn('admission')?.text,
    isExplained && sentencesOf(failing ?? '')[0],
    requests.failures,
    ...notes,
    spentText(spent),
    ...details,
    !isOpen && outcome?.noEffect,
    !rejection && requests.aside,
  ]
  const first = wholeLine([
    headline || pods.statements[0] || alarms[0]?.text || inputsText(group),
    ...statements,
  ])
  const lead = leadOf(group, {
    summary: { ...summary, headline: headline || first.text },
    outcome: outcome && isOpen ? { ...outcome, noEffect: undefined } : outcome,
    effects: pods.statements,
    contrast,
    warnings: warningTexts,
    longWaits: [longWaitsText(spent)],
    requests: [requests.failures, !rejection && requests.aside],
  })
  const unsaid = alarms.filter(({ text }) => !placesText(first).includes(text))
  // A port-forward is outside the cluster, so its end says nothing about the result.
  const appAlarm = appAlarms(diagnosis.entries).find(({ type }) => type !== 'port-forward')
  const isWarning = outcome
    ? failing || warnings[0] || appAlarm || outcome.tone === 'warn'
    : problems.some(
        (one) =>
          isAlarm(one) && !group.isPreempted(one) && (one.state === 'stuck' || group.incident),
      )
  return {
    ...first,
    lead,
    problem: problemOf(
      unsaid,
      problems.filter((one) => !group.isPreempted(one)),
      isExplained ? undefined : failing,
    ),
    tone: isStuck ? 'bad' : isWarning ? 'warn' : outcome && !isOpen ? outcome.tone : 'busy',
    isOpen,
    outcome: outcome?.type,
    hasRemark: outcome?.hasRemark,
    entries: [...(outcome ? group.restoredIn(diagnosis) : []), ...problems].map(({ id }) => id),
    step: group.step.id,
    actedAt: group.step.time,
    micros: outcome?.period && outcome.period.to - outcome.period.from,
    spent,
    waits: problems.flatMap(({ wait }) => wait ?? []),
    retryAt: present.notes?.tries?.retryAt,
    failedVisits: requests.failedCount,
    effects: group.effects.all.map((effect) => {
      const { pods: _, workloads, controller, nodes, ...happening } = effect
      return { ...happening, mention: pods.mentions.get(effect) }
    }),
  }
}

/** Undefined while the group is held up, or while it is too early to be sure. */
function presentOutcome(
  group: ActionGroup,
  problems: readonly Entry[],
  { diagnosis, facts }: Present,
): Outcome | undefined {
  const { incident, touched, outcome } = group
  if (group.obstaclesAmong(problems).length > 0) return undefined
  // A container that has only just started may still crash.
  const mayChange =
    incident?.harm.every(({ id }) => touched.has(id)) || workloadsOf(group, diagnosis).length > 0
  if ((group.isOpen || !outcome) && mayChange && !outcome?.isPending) return undefined
  return outcome ?? outcomeOf(group, diagnosis, facts())
}

/** The group's own causes come before older ones, and machines come last. */
function rankedAlarms(
  { booted }: ActionGroup,
  problems: readonly Entry[],
  { diagnosis, now }: Present,
): readonly Alarm[] {
  // A machine starts one process after the other, which would change the words several times a second.
  const asBooting = (entry: Entry): Entry => {
    const machine = machineOf(entry)
    const isBooting = entry.type === 'machine' && entry.wait?.type === 'boot' && booted.has(machine)
    return isBooting ? { ...entry, cause: { type: 'booting', machine } } : entry
  }
  const rank = ({ entry }: Alarm) =>
    entry.type === 'machine' ? 2 : problems.includes(entry) ? 0 : 1
  const entries = diagnosis.entries.filter((one) => !isRelieved(one)).map(asBooting)
  return alarmsOf(entries, now).toSorted((a, b) => rank(a) - rank(b))
}

/** `failing` is about requests that fail although the app has no alarm. */
function problemOf(
  alarms: readonly Alarm[],
  own: readonly Entry[],
  failing: string | undefined,
): Problem | undefined {
  const texts = alarms.map(({ text }) => text)
  if (failing) return { ...wholeLine([failing]), more: texts, tone: 'warn' }
  if (!alarms[0]) return undefined
  const { entry, text } = alarms[0]
  const isStuck = entry.state === 'stuck' && entry.type !== 'machine'
  const isPort = entry.cause?.type === 'notListening' || entry.cause?.type === 'onlyLoopback'
  return {
    ...wholeLine([text]),
    more: texts.slice(1),
    tone: isStuck && own.includes(entry) ? 'bad' : 'warn',
    source: isStuck && entry.source?.type === 'object' ? entry.source : undefined,
    guessedPod: entry.isGuess && isPort ? entry.pod : undefined,
  }
}
