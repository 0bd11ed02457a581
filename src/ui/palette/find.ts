// Searches and ranks the commands of the command palette.
import { readSetting, writeSetting } from '../base/settings'
import type { PageAction } from '../commands/action'
import type { Session } from '../session/session'
import { score, wordsOf } from './fuzzy'
import { actionCommands, goCommand, type PaletteTarget, scaleCommands } from './targets'

const SHOWN_MAX = 60
const GO_MAX = 30
const RECENT_MAX = 8
const RECENT_POINTS = 30
/**
 * The score adjustment for "Go to" commands. A one-word query is probably a name to go to; a longer
 * query is probably an action.
 */
const GO_POINTS = { alone: 5, among: -10 }

/** Results whose match score is below this fraction of the best score are dropped. */
const LIKE_PART = 0.4

export interface Found {
  readonly command: PageAction
  /** The heading of the palette section that lists the command. */
  readonly heading: string
}

/**
 * Maps old command ids, which may still be stored in a browser's recent list, to their current ids.
 */
const KEPT_AS: { readonly [id: string]: string } = { twin: 'tables' }

export function recentIds(): readonly string[] {
  return readSetting<readonly string[]>('palette.recent', []).map((id) => KEPT_AS[id] ?? id)
}

/** Moves a command to the front of the stored list of recently used commands. */
export function remember(id: string): void {
  const others = recentIds().filter((other) => other !== id)
  writeSetting('palette.recent', [id, ...others].slice(0, RECENT_MAX))
}

interface Sought {
  readonly commands: readonly PageAction[]
  readonly things: readonly PaletteTarget[]
  readonly query: string
  readonly recent: readonly string[]
}

/**
 * Returns the commands that match a query, best first. An empty query returns the recent commands,
 * followed by all page actions.
 */
export function find(session: Session, { commands, things, query, recent }: Sought): Found[] {
  const words = wordsOf(query)
  if (words.length === 0) return unasked(session, commands, things, recent)
  const known = new Map(recent.map((id, index) => [id, RECENT_POINTS - index]))
  const scored: { command: PageAction; likeness: number; points: number }[] = []
  const add = (command: PageAction, more: number) => {
    const likeness = score(`${command.label} ${command.group}`, words)
    if (likeness === undefined) return
    const points = likeness + more + (command.disabled ? -200 : 0) + (known.get(command.id) ?? 0)
    scored.push({ command, likeness, points })
  }
  for (const command of commands) add(command, 0)
  for (const command of actionCommands(session, things, words)) add(command, 0)
  for (const command of goCommands(things, words))
    add(command, words.length === 1 ? GO_POINTS.alone : GO_POINTS.among)
  const best = scored.reduce((most, { likeness }) => Math.max(most, likeness), 0)
  const liked = scored
    .filter(({ likeness }) => likeness >= best * LIKE_PART)
    .sort((a, b) => b.points - a.points)
    .map(({ command }) => command)
  return [...scaleCommands(session, query), ...liked]
    .slice(0, SHOWN_MAX)
    .map((command) => ({ command, heading: 'Found' }))
}

function goCommands(things: readonly PaletteTarget[], words: readonly string[]): PageAction[] {
  const found: { thing: PaletteTarget; points: number }[] = []
  for (const thing of things) {
    const points = score(`go to ${thing.title} ${thing.namespace}`, words)
    if (points !== undefined) found.push({ thing, points })
  }
  return found
    .sort((a, b) => b.points - a.points)
    .slice(0, GO_MAX)
    .map(({ thing }) => goCommand(thing))
}

function unasked(
  session: Session,
  commands: readonly PageAction[],
  things: readonly PaletteTarget[],
  recent: readonly string[],
): Found[] {
  const lately = recent.flatMap((id) => {
    const command = commands.find((one) => one.id === id) ?? commandOfThing(session, things, id)
    return command ? [{ command, heading: 'Recent' }] : []
  })
  const used = new Set(lately.map(({ command }) => command.id))
  const rest = commands
    .filter(({ id }) => !used.has(id))
    .map((command) => ({ command, heading: command.group }))
  return [...lately, ...rest]
}

/**
 * Resolves a stored command id such as `do machine worker-2 power-off`. Undefined if its target or
 * action no longer exists.
 */
function commandOfThing(
  session: Session,
  things: readonly PaletteTarget[],
  id: string,
): PageAction | undefined {
  const [verb, kind, key] = id.split(' ')
  const thing = things.find(({ subject }) => subject.kind === kind && subject.key === key)
  if (!thing) return undefined
  if (verb === 'go') return goCommand(thing)
  return actionCommands(session, [thing], [thing.name]).find((command) => command.id === id)
}
