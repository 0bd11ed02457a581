// Chooses what the narrator's first place shows: the rule that acted, and one more sentence.
import { type Lead, sentencesOf } from '../../lab/explanations/result'
import { durationText, formatCount, formatList, pluralize } from '../../lab/explanations/words'
import { minutes } from '../../sim/time'
import { effectText } from '../effects/effect-text'
import type { ActionGroup } from './action-group'
import { comparedRules } from './change-outcomes'
import { inputsText } from './inputs-text'
import type { Outcome, Statements, Summary } from './outcome'

/** A second sentence that would make the place longer stays under More. */
const wordsMax = 32
const namedPodsMax = 3
/** From this length on, an autoscaler's wait says more than its figures. */
const mainWaitMin = minutes(2)

/** The statements of a result's whole account, by what they are about. */
export interface Accounts {
  readonly summary: Summary
  /** Undefined while the action is held up. */
  readonly outcome: Outcome | undefined
  readonly effects: Statements
  /** Undefined unless some of the action's workloads work, and others don't. */
  readonly contrast: string | undefined
  readonly warnings: Statements
  readonly longWaits: Statements
  readonly requests: Statements
}

const sentencesIn = (statements: Statements) => [
  ...new Set(statements.flatMap((one) => sentencesOf(one || ''))),
]

export function leadOf(group: ActionGroup, accounts: Accounts): Lead {
  const { summary, outcome, effects, contrast, warnings, longWaits, requests } = accounts
  const { counts = [], notes = [], details } = summary
  const [text = '', ...reasons] = sentencesIn(pointOf(group, accounts))
  const { from = 0, to = 0 } = outcome?.period ?? {}
  const isInput = text === inputsText(group)
  const detail = sentencesIn([
    ...warnings,
    contrast,
    group.ruleOn('admission')?.text,
    ...notes,
    ...(outcome?.type === 'scaled' && to - from >= mainWaitMin ? longWaits : []),
    ...reasons,
    ...(outcome
      ? [...longWaits, group.ruleOn('placement')?.text]
      : [isInput && group.ruleOn('update')?.text]),
    ...counts.map((one) => one && waitSentence(one, text)),
    ...(outcome?.type === 'healed' ? requests : []),
    ...(summary.lead && outcome?.type === 'effect' ? [] : effects),
    ...details,
    outcome?.noEffect?.replace(/^No[^.]* was (affected|restarted)\. (?=.)/, ''),
    ...requests,
    outcome && text === effects[0] && group.ruleOn('replacement')?.text,
  ]).find((one) => one !== text)
  const fits = detail && `${text} ${detail}`.split(' ').length <= wordsMax
  return { text, detail: fits ? detail : '' }
}

/** A line of progress ends with what it waits for. A pronoun there needs its subject in the headline. */
function waitSentence(progress: string, headline: string): string | undefined {
  const [first, ...rest] = sentencesOf(progress)
  const last = rest.at(-1) ?? first
  return first !== headline && /^Its?\b/.test(last ?? '') ? first : last
}

/** Returns the headline, and the statements that give its reason. */
function pointOf(group: ActionGroup, accounts: Accounts): Statements {
  const { summary, outcome, effects, contrast } = accounts
  const { headline, lead, counts = [], notes = [], details } = summary
  if (outcome && group.isRestored)
    return ["etcd's data was replaced, so the cluster has the objects of that data.", effects[0]]
  const own = (outcome && replacementLead(group, outcome)) ?? lead
  if (own) return own
  if (!outcome) return [(headline === inputsText(group) && (effects[0] || contrast)) || headline]
  if (outcome.type === 'deleted') return [headline]
  // A duration, or a list of the inputs, is no point. What followed is, or why nothing did.
  const candidates = outcome.period ? [...counts, ...notes, ...details] : notes
  const lastInit = group.effects.of('initialized').at(-1)
  return [(lastInit && effectText(lastInit)) || effects[0] || candidates.find(Boolean) || headline]
}

/** Undefined unless controllers have replaced pods that were lost with a node, or have an identity. */
function replacementLead(group: ActionGroup, { type, period }: Outcome): Statements | undefined {
  const [added] = group.effects.of('added', 'replacement')
  if (!added || type !== 'healed' || !period) return undefined
  const { pods, controller } = added
  const [lost] = group.effects.of('ended', 'nodeLost')
  if (lost) {
    const which = lost.count === 1 ? 'lost pod was' : `${formatCount(lost.count, 'lost pod')} were`
    return [`The ${which} replaced after ${durationText(period.to - period.from)}.`]
  }
  const rules = added.workloads.flatMap(({ name }) => group.ruleOn('replacement', name) ?? [])
  const [rule, other] = rules
  if (other) return comparedRules(rules)
  if (!rule || controller !== 'StatefulSet' || pods.length > namedPodsMax) return undefined
  const names = formatList(pods.toSorted())
  return [`${names} ${pluralize(pods.length, 'is')} back, ${rule.how}.`, rule.text]
}
