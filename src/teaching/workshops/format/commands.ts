// Finds the commands in a code block, between its prompts, comments and sample output.
import { isComplete } from '#engine/userland/shell/language/source'
import { clusterTools, programs, shellWords } from './first-words'
import { findPlaceholders, maskPlaceholders } from './placeholders'
import { continuationPrompt, prompt, withoutTypography } from './prompts'
import { documentStart } from './shell-text'
import type { Block } from './workshop'

/** Each line parses its command again. Beyond this total, the command takes the rest of the block. */
const parsedLengthMax = 200_000
/** `PS C:\> `, `> `, `% ` or `# `. Each has another meaning too, so a known program must follow. */
const weakPrompt = /^\s*(?:(?:PS )?(?:[A-Z]:\\[^>]*)?>|[%#])\s*/
/** `Ex: `, `e.g. ` or `Solution 2: `, before a command. */
export const exampleLabel =
  /^\s*(?:(?:ex|eg|ej|e[xj][ae]mpl[eo]|esempio|beispiel|hint|solution|answer|step|例如?)(?: ?\d+)? ?[:：.]|e\.g\.[:,]?)\s*/i
const assignment = /^[A-Za-z_]\w*=/
/** Other text can begin with a program's name too. Each has an example. */
const outputShapes = Object.values({
  'mysql   ClusterIP   1m': /^[^#"'|]*\S {3,}[^\s#\\-][^#"']*\S {2,}[^\s#\\-]/,
  'vault  Running': /^[\w-]+ {2,}[A-Z\d<]/,
  'kubeadm version: v1': /^[\w-]+ ([\w-]+: |=|: (?!;)|\| +\d)/,
  'http {': /^\w+ (\w+ struct )?\{( |$)/,
  'mysql> select 1;': /^(?!cat)\w+> /,
  'if ($a -eq 1) {': /^(if|for|while) \(\$/,
  'command terminated with exit code 1': /^[\w-]+ (is|are|was|has|controls|failed|not|terminated) /,
})
/** In a block with a shell's tag, these are commands even without a known program. */
const callShapes = Object.values({
  'crane digest --full-ref nginx': /^(\/[\w/]*bin\/)?[a-z][\w-]*( [\w./-]+){0,3} --?[a-z]/,
  'crio config | sudo tee crio.conf': /^[a-z][\w-]*( [\w./-]+){1,4} \| (sudo|grep|tee|kubectl) /,
  '$ENGINE run nginx': /^"?\$\{?[A-Z_]+\}?"? [a-z]/,
  'cleanup() {': /^[\w-]+\(\) *\{/,
})
/** Only this much of a line is compared with the shapes, which take cubic time. */
const shapeLengthMax = 120
const comment = /^\s*(#|\/\/|$)/

interface Options {
  /** The line of the block's first line of text. */
  readonly line: number
  /** Whether the author has marked all of it as commands. */
  readonly isAnnotated: boolean
  readonly hasShellTag: boolean
}

export const firstWord = (line: string): string => /^\s*([^\s;|&<>]*)/.exec(line)![1]!

export function startsCommand(line: string): boolean {
  const word = firstWord(line)
  const head = line.trim().slice(0, shapeLengthMax)
  if (outputShapes.some((shape) => shape.test(head))) return false
  if (clusterTools.has(word)) return head !== word || /^kube(ctx|ns)$/.test(word)
  // `for i in 1 2; do`, but not `for each pod`.
  if (/^(for|while|until|if|case)$/.test(word)) return /[;[$]|\bin\b|\btrue\b/.test(line)
  // `source env.sh`, but not `source` alone.
  if (/^(\.|source|test|type|set|read|time|open|host|code|go|file)$/.test(word))
    return head !== word
  if (/^(\W+|do|done|then|else|elif|fi|esac|true|false|return|local|let)$/.test(word)) return false
  return (
    programs.has(word) ||
    shellWords.has(word) ||
    // `./setup`, or `bin/setup.sh`.
    /^(\.\/[\w/-]+|[\w~./-]*\/[\w.-]+\.sh)$/.test(word)
  )
}

export function splitBlock(text: string, options: Options): Block['parts'] {
  const lines = text
    .replace(/[^\P{Cc}\n\t]/gu, '')
    .replace(/^\$(?=(docker|helm|kubectl|minikube) )/gm, '$ ')
    .split('\n')
  const { ownPrompt, allowsBare } = findPrompt(lines.map(withoutTypography), options)
  const parts: Block['parts'][number][] = []
  let isInOutput = false
  for (let index = 0; index < lines.length;) {
    const raw = withoutTypography(lines[index]!)
    const example = raw.replace(exampleLabel, '').replace(/^\$ /, '')
    const isExample = exampleLabel.test(raw) && startsCommand(example)
    const start = isExample ? example : raw.replace(ownPrompt, '')
    const isStart =
      start === raw
        ? allowsBare && isBareStart(start, isInOutput, options)
        : ownPrompt === prompt || startsCommand(start)
    if (!isStart || comment.test(start)) {
      const before = typeof parts.at(-1) === 'string' ? `${parts.pop()}\n` : ''
      parts.push(before + lines[index++])
      isInOutput = raw.trim() !== '' && (isInOutput || !comment.test(raw))
      continue
    }
    const taken = takeCommand(start, lines.slice(index + 1))
    const command = taken.join('\n').trim()
    const placeholders = findPlaceholders(command, options.isAnnotated)
    parts.push({ text: command, line: options.line + index, placeholders })
    index += taken.length
    const listsNames = /\b(env|printenv|ls)\b/.test(command) && taken.length === 1
    isInOutput = (start !== raw && !isExample) || (listsNames && !options.hasShellTag)
  }
  if (parts.every((part) => typeof part === 'string')) return []
  return parts.filter((part) => typeof part !== 'string' || part.trim() !== '')
}

/** A block that begins without a prompt may go on at the prompt of a pod. */
function findPrompt(lines: readonly string[], { isAnnotated }: Options) {
  const first = lines.findIndex((line) => prompt.test(line))
  const bare = lines.findIndex((line) => !prompt.test(line) && startsCommand(line))
  if (first >= 0) return { ownPrompt: prompt, allowsBare: bare >= 0 && bare < first }
  const isWeak =
    bare < 0 &&
    !isAnnotated &&
    lines.some(
      (line) => weakPrompt.test(line) && clusterTools.has(firstWord(line.replace(weakPrompt, ''))),
    )
  return { ownPrompt: isWeak ? weakPrompt : prompt, allowsBare: !isWeak }
}

function isBareStart(line: string, isInOutput: boolean, options: Options): boolean {
  const text = line.trim()
  if (options.isAnnotated) return true
  // In output, only a line such as `ls /etc` counts.
  if (isInOutput) return /^[a-z][\w-]* \S|^exit$/.test(line) && startsCommand(line)
  // Only the output of `env` sets the path without referring to it.
  if (/^PATH=[^$]*$/.test(text)) return false
  // Without a shell's tag, `A=1` may be output, unlike `A=$(date)`.
  if (assignment.test(text)) return options.hasShellTag || /\$\(|`| (kubectl|etcdctl) /.test(text)
  return (
    startsCommand(text) || (options.hasShellTag && callShapes.some((shape) => shape.test(text)))
  )
}

/** Returns the lines up to the end of the command. If it never ends, that is all of them. */
function takeCommand(first: string, rest: readonly string[]): readonly string[] {
  const [indent = ''] = /^\s*/.exec(first) ?? []
  // `> done` has a prompt, but `> out.txt` is a redirection.
  const hasPrompts = continuationPrompt.test(rest[0] ?? '') && !/^> *[\w/~.-]+\.\w+$/.test(rest[0]!)
  const trimEscape = (line: string) => line.replace(/ \\ +$/, ' \\')
  const taken = [trimEscape(first)]
  const isInDocument = documentStart.test(first)
  let parsedLength = 0
  for (const line of rest) {
    const last = taken.at(-1)!
    // These lines can't be the last of a command or a here-document, so they need no parsing.
    const goesOn = last.endsWith(' \\') || (isInDocument && last !== first && /^ |: |^$/.test(last))
    if (!goesOn && parsedLength < parsedLengthMax) {
      const command = taken.join('\n')
      // The parser reads a nested substitution once for each level.
      parsedLength += command.length * Math.ceil(command.split('(').length / 10)
      if (parsedLength < parsedLengthMax && isComplete(`${maskPlaceholders(command)}\n`)) break
    }
    const own = line.startsWith(indent) ? line.slice(indent.length) : line
    const next = hasPrompts ? own.replace(continuationPrompt, '') : own
    taken.push(isInDocument ? next.replaceAll('\u00a0', ' ') : trimEscape(withoutTypography(next)))
  }
  return taken
}
