import { type Gap, refusedGap } from '../../../std/gap'

// Bash's history expansion, for `!!` and `!$` anywhere and for `!12`, `!-2` and `!name` at the start
// of a command. Any other `!` stays text, as in the password `secret!123`.

/**
 * Returns the command that an event names. The event is what follows the `!`, so `!` is the previous
 * command. Undefined if there is none.
 */
export type FindEvent = (event: string) => string | undefined

/** `!! !!` doubles a line each time that it is typed. */
const expandedLengthMax = 1024 * 1024

const eventAtStart = /^\s*(!(?:-?\d+|[A-Za-z][\w.-]*))/
/** An escaped character, the start of a comment, `$!`, `${!`, `[!$`, a designator, or one character. */
const tokenPattern = /\\.|(?<!\S)#|\$\{?!|\[!(?=\$.*\])|\$\(|![!$]|./gsu
/** A word as the history library splits a line: with its quotes, and an operator counts too. */
const wordPattern =
  /\d*[<>]&[\d-]*|(?:\\.|'[^']*'|"(?:\\.|[^"\\])*"|`[^`]*`|[$<>]\((?:[^()]|\([^()]*\))*\)|[^\s;&|<>()])+|&&|\|\||\S/gs

/**
 * Expands the designators in a typed line. `earlierLines` are the lines of the same command before it.
 * A failure has bash's message.
 */
export function expandHistory(
  line: string,
  findEvent: FindEvent,
  earlierLines = '',
): string | { readonly error: string | Gap } {
  const mayBeHereDocument = /(?<!<)<<(?!<)/.test(earlierLines)
  if (!line.includes('!') || mayBeHereDocument) return line
  let expanded = ''
  let end = 0
  for (const { designator, index } of findDesignators(line, earlierLines)) {
    const command = findEvent(designator === '!$' ? '!' : designator.slice(1))
    if (command === undefined) return { error: `${designator}: event not found` }
    expanded += line.slice(end, index)
    expanded += designator === '!$' ? (command.match(wordPattern)?.at(-1) ?? '') : command
    end = index + designator.length
    const [suffix] = (designator === '!$' ? /^:\S*/ : /^[:^$*%-]\S*/).exec(line.slice(end)) ?? []
    if (suffix)
      return {
        error: refusedGap(
          'operand',
          suffix,
          `${designator}${suffix}: "${suffix}" is not simulated`,
        ),
      }
    if (expanded.length > expandedLengthMax) return { error: `${designator}: line too long` }
  }
  return expanded + line.slice(end)
}

/** Yields the designators of a line that are neither escaped, in single quotes nor in a comment. */
function* findDesignators(line: string, earlierLines: string) {
  const [start = '', first] = (earlierLines === '' && eventAtStart.exec(line)) || []
  if (first) yield { designator: first, index: start.length - first.length }
  const text = earlierLines + line
  /** A stack of the unclosed double quotes and parentheses. `$(…)` has its own quoting. */
  const open: string[] = []
  let skippedUntil = 0
  for (const { 0: token, index } of text.matchAll(tokenPattern)) {
    if (index < skippedUntil) continue
    const isInDoubleQuotes = open.at(-1) === '"'
    if (token === '!!' || token === '!$') {
      if (index >= earlierLines.length)
        yield { designator: token, index: index - earlierLines.length }
    } else if (token === (isInDoubleQuotes ? '"' : ')')) open.pop()
    else if (token === '"' || token === '$(') open.push(token)
    else if (isInDoubleQuotes) continue
    else if (token === '(') open.push(token)
    else if (token === "'" || token === '#')
      skippedUntil = text.indexOf(token === '#' ? '\n' : "'", index + 1) + 1 || text.length
  }
}
