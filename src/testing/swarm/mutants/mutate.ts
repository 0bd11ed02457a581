import fs from 'node:fs'
import path from 'node:path'
import { bundle } from '../../bundle'

const src = path.resolve(import.meta.dirname, '../../..')

/** A source edit that injects a bug. `replace` must occur exactly once in `file`. */
export interface SourceEdit {
  /** The file to edit, as a path relative to `src`. */
  readonly file: string
  readonly replace: string
  readonly by: string
}

/**
 * Returns the file's contents with the edit applied. Throws unless the snippet occurs exactly once,
 * which means that the source has changed.
 */
export function applyEdit({ file, replace, by }: SourceEdit): string {
  const text = fs.readFileSync(path.join(src, file), 'utf8')
  const occurrences = text.split(replace).length - 1
  if (occurrences !== 1) {
    throw new Error(
      `${file} has ${occurrences} occurrences of "${replace}": adapt the mutant to the source`,
    )
  }
  return text.replace(replace, () => by)
}

/**
 * Bundles a module under `src` and its imports into one CommonJS string, with the edit applied.
 * `vitest` stays external, so that a test file can run under a different runner, which also
 * imports the lazy modules: CommonJS has no top-level `await`.
 */
export async function bundleMutant(entry: string, edit: SourceEdit | undefined): Promise<string> {
  const input = path.join(src, 'mutant-entry.ts')
  const files = new Map([[input, `import './${entry}'; export * from './engine/sim/lazy-module'`]])
  if (edit) files.set(path.join(src, edit.file), applyEdit(edit))
  const external = ['vitest', /\/all-modules$/]
  return (await bundle({ input, files, external, output: { format: 'cjs' } })).code
}
