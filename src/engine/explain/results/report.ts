// Builds the narrator's result line (what happened) and problem line (what is wrong now) from one diagnosis.
import { type Alarm, alarmsOf, isOutage, machineOf } from '../../lab/diagnosis/alarms'
import { traitsOf } from '../../lab/diagnosis/causes'
import type { Diagnosis, Entry } from '../../lab/diagnosis/diagnosis'
import { longText, nameIndexOf } from '../../lab/diagnosis/text'
import type { ActionReport, ProblemLine } from '../../lab/explanations/result'
import type { Micros } from '../../sim/time'
import { jsonEqual } from '../../std/json-equal'
import type { Facts } from '../diagnosis/facts'
import { withDistinctSubjects } from '../statements/distinct-subjects'
import {
  canBeHeadline,
  type ResultSentences,
  type Sentence,
  selectResultLine,
} from '../statements/select'
import {
  type MaybeStatement,
  rankOf,
  type Statement,
  statementsOf,
  topicOf,
  wordsOf,
} from '../statements/statement'
import { type ActionGroup, isRelieved } from './action-group'
import { contrastOf } from './change-outcomes'
import { hookStatement } from './helm-hooks'
import { inputOf } from './inputs'
import { type InterimNotes, interimOf } from './interim'
import type { Outcome } from './outcome'
import { outcomeOf } from './outcomes'
import { waitStatements } from './phases'
import { summarizePods } from './pod-statements'
import { workloadsOf } from './progress'
import { warningsOf } from './remarks'
import { summarizeRequests } from './request-statements'
import { isOutdated, toneOf } from './tone'
import type { VisitTally } from './visit-tally'

export interface Present {
  /** The diagnosis that the page shows. It can be slightly newer than that of the latest assessment. */
  readonly diagnosis: Diagnosis
  readonly now: Micros
  readonly notes: InterimNotes | undefined
  /** All visits, whichever action they followed. The Visitors card counts the most recent of them. */
  readonly visits: VisitTally
  /** The writes that were refused since the group began. */
  readonly refusals: readonly Statement[]
  facts(): Facts
}

type Worded = 'text' | 'detail' | 'rest' | 'lead' | 'topics' | 'problem' | 'action'

/** A report before it is put into words. */
export interface ResultSummary extends Omit<ActionReport, Worded> {
  /** The time from which the statements count pods, waits and requests. */
  readonly from: Micros
  /** The time of the action group's first input. Later than `from` if the group took over an earlier incident. */
  readonly ownFrom: Micros
  /** All statements of the result, also those that don't fit the result line. `lab result` begins with the first. */
  readonly statements: readonly Statement[]
  readonly lead: ResultSentences
  /** Undefined while all is well, and during an ordinary start. */
  readonly problem: ProblemStatements | undefined
}

export interface ProblemStatements extends Pick<ProblemLine, 'tone' | 'source' | 'guessedPod'> {
  readonly statements: readonly Statement[]
  readonly others: readonly Statement[]
}

export function summarizeResult(group: ActionGroup, present: Present): ResultSummary {
  const { diagnosis, now } = present
  const problems = group.problemsIn(diagnosis)
  const alarms = rankedAlarms(group, problems, present)
  const outcome = presentOutcome(group, problems, present)
  const summary = outcome ?? interimOf(group, { ...present, alarms })
  const isStuck = group.obstaclesAmong(problems).some(({ state }) => state === 'stuck')
  const isOpen = outcome
    ? group.isOpen || !group.outcome
    : !isStuck || problems.some(({ wait }) => wait)
  const spent = outcome?.period ? group.phases.spentIn(outcome.period) : []
  const namesToleration = spent.some(({ setting }) => setting?.startsWith('tolerationSeconds'))
  const pods = summarizePods(group, { counted: summary.counted ?? [], diagnosis, namesToleration })
  const requests = summarizeRequests(group, outcome, present)
  const warnings = warningsOf(group, diagnosis).filter(
    ({ cause }) => outcome || traitsOf(cause).warns === 'always',
  )
  const isExplained = alarms.some(({ entry }) => entry.type !== 'machine')
  const failing =
    requests.failing?.recentStatements(!isExplained && outcome?.type !== 'cause') ??
    statementsOf([requests.rejection])
  const losses = present.notes?.losses ?? []
  const found = statementsOf([
    outcome && group.isRestored && { kind: 'restored' },
    present.notes?.reversal,
    hookStatement(group),
    requests.lostVisits,
    ...summary.statements.filter((one) => !isOutdated(one, group, diagnosis)),
    ...pods.statements,
    ...warnings.map((entry): Statement => ({ kind: 'warning', entry, text: longText(entry, now) })),
    ...present.refusals,
    contrastOf(group, diagnosis),
    group.mutation && { kind: 'mutated', ...group.mutation },
    isExplained && failing[0],
    requests.failures,
    ...waitStatements(spent),
    outcome && group.constraint,
    ...(isOpen || losses.some(Boolean) ? [] : (outcome?.noEffect ?? [])),
    !requests.rejection && requests.aside,
  ])
  const opening = summary.opening ?? (found.some(canBeHeadline) ? undefined : inputOf(group))
  const all = statementsOf([...losses, opening, ...found])
  const lead = selectResultLine(all)
  const shown = [opening, lead.headline.statement, lead.detail?.statement]
  const isBackground = (one: Statement) => rankOf(one) === 'background'
  const sorted = all.toSorted((a, b) => Number(isBackground(a)) - Number(isBackground(b)))
  const statements = [...new Set(statementsOf([...shown, ...sorted]))]
  const own = problems.filter((one) => !group.isPreempted(one))
  const isCardRed = present.visits.hasRecentFailure(now) || !!present.visits.rejection(now)
  const evidence = { diagnosis, problems, outcome, isOpen, statements, isCardRed }
  return {
    from: Math.min(group.from, group.incident?.from ?? group.from),
    ownFrom: group.from,
    statements,
    lead,
    problem: problemOf(unstated(alarms, statements), own, isExplained ? [] : failing),
    tone: toneOf(group, { ...evidence, isFailing: failing.length > 0 }),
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

/** Builds the result for a refused or blocked request. The problem line still shows what is wrong in the cluster. */
export function summarizeRefusal(
  { diagnosis, now }: Pick<Present, 'diagnosis' | 'now'>,
  { statements, step, actedAt }: Pick<ResultSummary, 'statements' | 'step' | 'actedAt'>,
): ResultSummary {
  const alarms = alarmsOf(
    diagnosis.entries.filter((one) => !isRelieved(one)),
    now,
  )
  return {
    from: actedAt,
    ownFrom: actedAt,
    statements,
    lead: selectResultLine(statements),
    problem: problemOf(alarms, [], []),
    tone: 'warn',
    isOpen: false,
    outcome: 'cause',
    step,
    actedAt,
    entries: [],
    spent: [],
    waits: [],
    effects: [],
  }
}

const topicsOf = (statements: readonly MaybeStatement[]): string =>
  statementsOf(statements).map(topicOf).join()

/** Puts a summary into words. */
export function reportOf(
  { from: _, ownFrom: __, statements, lead, problem, ...rest }: ResultSummary,
  { entries }: Diagnosis,
): Omit<ActionReport, 'action'> {
  const names = nameIndexOf(entries)
  const sentencesOf = (one: Statement) => wordsOf(withDistinctSubjects(one, names))
  const textOf = ({ statement, index }: Sentence) => sentencesOf(statement)[index] ?? ''
  const sentences = statements.flatMap((statement) =>
    sentencesOf(statement).map((text, index) => ({ statement, index, text })),
  )
  const isShown = ({ statement, index }: (typeof sentences)[number]) =>
    [lead.headline, lead.detail].some((one) => one?.statement === statement && one.index === index)
  const line = ([text = '', ...others]: readonly string[]) => ({ text, detail: others.join(' ') })
  const { statement: headline } = lead.headline
  const { statements: causes = [], others = [], ...place } = problem ?? {}
  return {
    ...rest,
    ...line(sentences.map(({ text }) => text)),
    lead: { text: textOf(lead.headline), detail: lead.detail ? textOf(lead.detail) : '' },
    ...(headline.kind === 'stoppedAtEdge' && { stoppedAddress: headline.address }),
    topics: {
      headline: topicsOf([headline]),
      detail: topicsOf([lead.detail?.statement]),
      problem: topicsOf(causes),
    },
    rest: sentences.flatMap((one) => (isShown(one) ? [] : one.text)).join(' '),
    problem: problem && {
      ...place,
      ...line(causes.flatMap(wordsOf)),
      tone: problem.tone,
      more: others.map((one) => wordsOf(one).join(' ')),
    },
  }
}

/** Returns the outcome to show now. Undefined while a problem holds up the action, or it is too early to be sure. */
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

/** Sorts the problems: a control-plane outage, then this action's problems, then older ones, and machines last. */
function rankedAlarms(
  { booted }: ActionGroup,
  problems: readonly Entry[],
  { diagnosis, now }: Present,
): readonly Alarm[] {
  // A booting machine gets one fixed cause. Naming each process that starts would change the text several times a
  // second.
  const asBooting = (entry: Entry): Entry => {
    const machine = machineOf(entry)
    const isBooting = entry.type === 'machine' && entry.wait?.type === 'boot' && booted.has(machine)
    return isBooting ? { ...entry, cause: { type: 'booting', machine } } : entry
  }
  // A control plane that can't be used matters more than any action's own problem.
  const rank = ({ entry }: Alarm) =>
    isOutage(entry) ? -1 : entry.type === 'machine' ? 2 : problems.includes(entry) ? 0 : 1
  const entries = diagnosis.entries.filter((one) => !isRelieved(one)).map(asBooting)
  return alarmsOf(entries, now).toSorted((a, b) => rank(a) - rank(b))
}

/** Returns the problems that the result's statements don't already mention. */
function unstated(alarms: readonly Alarm[], statements: readonly Statement[]): readonly Alarm[] {
  const stated = statements.flatMap((one) => ('entry' in one ? one.entry : []))
  const isSame = (a: Entry, b: Entry) =>
    jsonEqual(a.cause, b.cause) && (a.id === b.id || jsonEqual(a.source, b.source))
  return alarms.filter(({ entry }) => !stated.some((one) => isSame(one, entry)))
}

/** Builds the problem line. `failing` reports requests that fail although the diagnosis finds no cause. */
function problemOf(
  alarms: readonly Alarm[],
  own: readonly Entry[],
  failing: readonly Statement[],
): ProblemStatements | undefined {
  const causes = alarms.map((alarm): Statement => ({ kind: 'alarm', ...alarm }))
  if (failing[0]) return { statements: failing, others: causes, tone: 'warn' }
  if (!alarms[0]) return undefined
  const { entry } = alarms[0]
  const isStuck = entry.state === 'stuck' && entry.type !== 'machine'
  const isPort = entry.cause?.type === 'notListening' || entry.cause?.type === 'onlyLoopback'
  return {
    statements: causes.slice(0, 1),
    others: causes.slice(1),
    tone: isStuck && own.includes(entry) ? 'bad' : 'warn',
    source: isStuck && entry.source?.type === 'object' ? entry.source : undefined,
    guessedPod: entry.isGuess && isPort ? entry.pod : undefined,
  }
}
