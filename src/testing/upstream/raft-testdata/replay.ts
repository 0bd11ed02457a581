import { readdirSync, readFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { ConfChangeRun } from './confchange'
import { parseDirectives, type TestDirective } from './datadriven'
import { InteractionRun } from './interaction'
import { handleQuorum } from './quorum'

export type TestSection = 'quorum' | 'confchange' | 'interaction'

interface Mismatch {
  readonly line: number
  readonly command: string
  readonly expected: string
  readonly actual: string
}

export interface FileReport {
  /** The file's path, relative to the replayed directory. */
  readonly file: string
  readonly section: TestSection
  readonly total: number
  readonly passed: number
  readonly mismatches: readonly Mismatch[]
}

/** Replays every `.txt` file under `directory`, in order of path. */
export function replayDirectory(directory: string): FileReport[] {
  return readdirSync(directory, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.txt'))
    .sort()
    .map((file) => replayFile(directory, join(directory, file)))
}

function replayFile(directory: string, path: string): FileReport {
  const directives = parseDirectives(readFileSync(path, 'utf8'))
  const section = sectionOf(directives)
  const handle = handlerOf(section)
  const mismatches: Mismatch[] = []
  for (const directive of directives) {
    const actual = withNewline(runCatching(handle, directive))
    if (actual === directive.expected) continue
    mismatches.push({
      line: directive.line,
      command: directive.name,
      expected: directive.expected,
      actual,
    })
  }
  return {
    file: relative(directory, path).replaceAll('\\', '/'),
    section,
    total: directives.length,
    passed: directives.length - mismatches.length,
    mismatches,
  }
}

/** Infers a file's section from its first command, so that the file's location doesn't matter. */
function sectionOf(directives: readonly TestDirective[]): TestSection {
  const name = directives[0]?.name
  if (name === 'committed' || name === 'vote') return 'quorum'
  const changes = ['simple', 'enter-joint', 'leave-joint']
  return name !== undefined && changes.includes(name) ? 'confchange' : 'interaction'
}

function handlerOf(section: TestSection): (directive: TestDirective) => string {
  if (section === 'quorum') return handleQuorum
  const run = section === 'confchange' ? new ConfChangeRun() : new InteractionRun()
  return (directive) => run.handle(directive)
}

/**
 * Turns an exception in the Raft code into output, so that the report shows which directive caused
 * it.
 */
function runCatching(
  handle: (directive: TestDirective) => string,
  directive: TestDirective,
): string {
  try {
    return handle(directive)
  } catch (error) {
    return `panic: ${error instanceof Error ? error.message : String(error)}`
  }
}

function withNewline(text: string): string {
  return text === '' || text.endsWith('\n') ? text : `${text}\n`
}
