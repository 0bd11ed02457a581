// Searches and ranks the commands of the command palette.

import type { Answer } from '#teaching/lessons/search/search-index'
import { readSetting, writeSetting } from '../base/saved-data'
import type { PageAction } from '../commands/action'
import { DOUBTFUL_HEADING, type FoundAnswers, openAnswer } from '../commands/answers'
import type { Page } from '../session/owners/page'
import type { Session } from '../session/owners/session'
import { fuzzyScore, isWordByWord, wordsOf } from './fuzzy'
import {
  actionCommands,
  asksForActionOn,
  goCommand,
  type PaletteCommand,
  type PaletteTarget,
  scaleCommands,
} from './targets'

const SHOWN_MAX = 60
const GO_MAX = 30
/** How many commands may come before the answers. */
const NAMED_MAX = 4
const ADDITIONS_MAX = 3
/** A longer query is a question or a pasted text, in characters. */
const COMMAND_LENGTH_MAX = 300
const RECENT_MAX = 8
const RECENT_POINTS = 30
/**
 * The score adjustment for "Go to" commands. A one-word query is probably a name to go to; a longer
 * query is probably an action.
 */
const GO_POINTS = { singleWord: 5, multipleWords: -10 }

const ADDITION_POINTS = -50

/** Results whose match score is below this fraction of the best score are dropped. */
const RELATIVE_SCORE_MIN = 0.4

export interface PaletteResult {
  readonly command: PaletteCommand
  /** The heading of the palette section that lists the command. */
  readonly heading: string
  /** True if each word of the query begins a word of the command, which then comes before any answer. */
  readonly isNamed?: boolean
  /** Undefined unless the command opens an answer of the search. */
  readonly answer?: Answer
  readonly isDoubtful?: boolean
}

interface Answers extends Pick<FoundAnswers, 'answers' | 'sections' | 'isDoubtful'> {
  /** The commands that write what the query asks for. */
  readonly additions: readonly PageAction[]
}

/**
 * Maps old command ids, which may still be stored in a browser's recent list, to their current ids.
 */
const LEGACY_IDS: { readonly [id: string]: string } = {
  twin: 'tables',
  'arrange ownership': 'arrange app',
  'arrange traffic': 'arrange app',
}

export function recentIds(): readonly string[] {
  const stored = readSetting('recentCommands')
  // Explain has the id `why`, and has also replaced the object action `follow`.
  const currentId = (id: string) => LEGACY_IDS[id] ?? id.replace(/^(do \S+ \S+) follow$/, '$1 why')
  return [...new Set(stored.map(currentId))]
}

/** Moves a command to the front of the stored list of recently used commands. */
export function recordRecentCommand(id: string): void {
  const others = recentIds().filter((other) => other !== id)
  writeSetting('recentCommands', [id, ...others].slice(0, RECENT_MAX))
}

interface SearchOptions {
  readonly commands: readonly PageAction[]
  readonly targets: readonly PaletteTarget[]
  readonly query: string
  readonly recent: readonly string[]
}

/**
 * Returns the commands that match a query, best first. An empty query returns the recent commands,
 * followed by all page actions.
 */
export function searchCommands(
  session: Session,
  { commands, targets, query, recent }: SearchOptions,
): PaletteResult[] {
  if (query.length > COMMAND_LENGTH_MAX) return []
  const words = wordsOf(query)
  if (words.length === 0) return defaultResults(session, commands, targets, recent)
  const recencyBonus = new Map(recent.map((id, index) => [id, RECENT_POINTS - index]))
  const scored: { command: PageAction; matchScore: number; points: number }[] = []
  const add = (command: PageAction, bonus: number) => {
    const matchScore = fuzzyScore(
      `${command.label} ${command.group} ${command.keywords ?? ''}`,
      words,
    )
    if (matchScore === undefined) return
    const points =
      matchScore + bonus + (command.disabled ? -200 : 0) + (recencyBonus.get(command.id) ?? 0)
    scored.push({ command, matchScore, points })
  }
  // Without that word, a question about disks or pods would get an addition first.
  const asksToAdd = words.includes('add')
  for (const command of commands) add(command, command.addition && !asksToAdd ? ADDITION_POINTS : 0)
  for (const command of actionCommands(session, targets, words)) add(command, 0)
  for (const command of goCommands(session.page, targets, words))
    add(command, words.length === 1 ? GO_POINTS.singleWord : GO_POINTS.multipleWords)
  const best = scored.reduce((most, { matchScore }) => Math.max(most, matchScore), 0)
  const ranked = scored
    .filter(({ matchScore }) => matchScore >= best * RELATIVE_SCORE_MIN)
    .sort((a, b) => b.points - a.points)
    .map(({ command, matchScore }) => ({
      command,
      isNamed:
        isWordByWord(matchScore, words) &&
        !command.id.startsWith('example ') &&
        (!command.addition || asksToAdd),
    }))
  const scaling = scaleCommands(session, query).map((command) => ({ command, isNamed: true }))
  return [...scaling, ...ranked]
    .slice(0, SHOWN_MAX)
    .map((result) => ({ ...result, heading: 'Actions' }))
}

/**
 * Puts the answers after the commands that the query names, and before all others. Doubtful answers come after
 * all commands, as the manual does if nothing else was found.
 */
export function withAnswers(
  page: Page,
  commands: readonly PaletteResult[],
  { answers, sections, isDoubtful, additions }: Answers,
): readonly PaletteResult[] {
  const resultOf = (answer: Answer, heading: string): PaletteResult => {
    const id = `answer ${answer.kind} ${answer.id}`
    const run = () => openAnswer(page, answer)
    const command = { id, label: answer.title, group: heading, run }
    return { command, heading, answer, isDoubtful: heading === DOUBTFUL_HEADING }
  }
  const shown = answers.map((answer) =>
    resultOf(answer, isDoubtful ? DOUBTFUL_HEADING : 'Examples and lessons'),
  )
  const offered = additions
    .filter((addition) => !commands.some(({ command }) => command === addition))
    .slice(0, ADDITIONS_MAX)
    .map((command) => ({ command, heading: 'Add to your file' }))
  const manual = sections.map((section) => resultOf(section, 'Manual'))
  if (isDoubtful || shown.length === 0) return [...commands, ...offered, ...shown, ...manual]
  const firstLoose = commands.findIndex(({ isNamed }) => !isNamed)
  const count = Math.min(NAMED_MAX, firstLoose < 0 ? commands.length : firstLoose)
  return commands.toSpliced(count, 0, ...offered, ...shown, ...manual)
}

/** Whether Enter may run the first result. An action on an object needs that object's name. */
export function preselectsFirst([first]: readonly PaletteResult[], query: string): boolean {
  if (first?.isDoubtful) return false
  const { target, objectName, addition } = first?.command ?? {}
  const words = wordsOf(query)
  if (addition && !words.includes('add')) return false
  return target ? asksForActionOn(target, words) : !objectName || words.includes(objectName)
}

function goCommands(
  page: Page,
  targets: readonly PaletteTarget[],
  words: readonly string[],
): PageAction[] {
  const found: { target: PaletteTarget; points: number }[] = []
  for (const target of targets) {
    const points = fuzzyScore(`go to ${target.title} ${target.namespace}`, words)
    if (points !== undefined) found.push({ target, points })
  }
  return found
    .sort((a, b) => b.points - a.points)
    .slice(0, GO_MAX)
    .map(({ target }) => goCommand(page, target))
}

function defaultResults(
  session: Session,
  commands: readonly PageAction[],
  targets: readonly PaletteTarget[],
  recent: readonly string[],
): PaletteResult[] {
  const recentResults = recent.flatMap((id) => {
    const command =
      commands.find((action) => action.id === id) ?? targetCommandById(session, targets, id)
    return command ? [{ command, heading: 'Recent' }] : []
  })
  const used = new Set(recentResults.map(({ command }) => command.id))
  const rest = commands
    .filter(({ id, addition }) => !used.has(id) && !addition)
    .map((command) => ({ command, heading: command.group }))
  return [...recentResults, ...rest]
}

/**
 * Resolves a stored command id such as `do machine worker-2 power-off`. Undefined if its target or
 * action no longer exists.
 */
function targetCommandById(
  session: Session,
  targets: readonly PaletteTarget[],
  id: string,
): PageAction | undefined {
  const [verb, kind, key] = id.split(' ')
  const target = targets.find(({ subject }) => subject.kind === kind && subject.key === key)
  if (!target) return undefined
  if (verb === 'go') return goCommand(session.page, target)
  return actionCommands(session, [target], [target.name]).find((command) => command.id === id)
}
