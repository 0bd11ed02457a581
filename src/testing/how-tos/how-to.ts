// Parses the how-tos: the sections of the pages in docs/develop that add a source file.
import fs from 'node:fs'
import path from 'node:path'

export const root = path.resolve(import.meta.dirname, '../../..')

/** A change to an existing file. `before` and `after` are whole lines, including the context. */
interface Hunk {
  readonly file: string
  readonly before: string
  readonly after: string
}

/** One `##` section. Its paths are relative to the repository. */
export interface HowTo {
  readonly title: string
  /** The `ts` and `tsx` blocks whose first line is `// PATH`, without that line. */
  readonly newFiles: readonly { readonly file: string; readonly text: string }[]
  /** From the `diff` blocks, in which `--- PATH` begins a file and `@@` its next hunk. */
  readonly hunks: readonly Hunk[]
  /** From the `console` blocks: each line after `$ `, with its stdout and stderr. */
  readonly commands: readonly { readonly line: string; readonly output: string }[]
}

export function readHowTos(): readonly HowTo[] {
  const directory = path.join(root, 'docs/develop')
  return fs
    .readdirSync(directory)
    .flatMap((page) => splitAt(/^## /m, fs.readFileSync(path.join(directory, page), 'utf8')))
    .map(([title, section]) => parseHowTo(title, section))
    .filter(({ newFiles }) => newFiles.length > 0)
}

function parseHowTo(title: string, section: string): HowTo {
  const parts = (language: RegExp, marker: RegExp) =>
    splitAt(/^```/m, section).flatMap(([info, code]) =>
      language.test(info) ? splitAt(marker, code) : [],
    )
  return {
    title,
    newFiles: parts(/^tsx?$/, /^\/\/ (?=src\/)/).map(([file, text]) => ({ file, text })),
    hunks: parts(/^diff$/, /^--- /m).flatMap(([file, diff]) =>
      diff.split(/^@@\n/m).map((hunk) => ({
        file,
        before: hunk.replace(/^(\+.*\n|.)/gm, ''),
        after: hunk.replace(/^(-.*\n|.)/gm, ''),
      })),
    ),
    commands: parts(/^console$/, /^\$ /m).map(([line, output]) => ({ line, output })),
  }
}

/** For each match of `marker`, returns the rest of its line and the text up to the next match. */
function splitAt(marker: RegExp, text: string): readonly (readonly [string, string])[] {
  const [, ...parts] = text.split(marker)
  return parts.map((part) => {
    const [first = '', ...rest] = part.split('\n')
    return [first, rest.join('\n')]
  })
}

/**
 * Returns the text of each file that the how-tos add or change, by absolute path. Writes nothing.
 * Throws unless every hunk matches exactly once.
 */
export function changedFiles(howTos: readonly HowTo[]): ReadonlyMap<string, string> {
  const texts = new Map<string, string>()
  for (const { title, newFiles, hunks } of howTos) {
    for (const { file, text } of newFiles) texts.set(path.join(root, file), text)
    for (const { file, before, after } of hunks) {
      const target = path.join(root, file)
      const around = `\n${texts.get(target) ?? fs.readFileSync(target, 'utf8')}`.split(
        `\n${before}`,
      )
      if (around.length !== 2) {
        throw new Error(
          `Update "${title}": ${file} has ${around.length - 1} matches of:\n${before}`,
        )
      }
      texts.set(target, around.join(`\n${after}`).slice(1))
    }
  }
  return texts
}

/** Rewrites the relative imports of a module that moves from one directory to another. */
export function relocate(text: string, from: string, to: string): string {
  return text.replace(
    /(?<=from ')\.[^']+/g,
    (specifier) =>
      `./${path.relative(to, path.resolve(from, specifier)).replaceAll(path.sep, '/')}`,
  )
}
