// Reads a build's context, without what `.dockerignore` excludes: moby/patternmatcher.
import type { ContextFile } from '../../../lab/commands/docker'
import { refusedGap } from '../../../std/gap'
import { joinPath } from '../../../std/go-path'
import { globMatcher, type TextTest } from '../../../std/regex/glob'
import type { UserFiles } from '../../../userland/files/file-system'
import { CliFailure, unwrapFile } from '../../cobra/failure'

/** The limits of a context, because the run stores the files of each build. */
const filesMax = 5_000
const mebibytesMax = 8

/** Returns a test of whether a pattern matches a path or one of its parent directories. */
export function contextMatcher(pattern: string): TextTest {
  const parts = joinPath('/', pattern).match(/[^/]+/g) ?? []
  const tests = parts.map((part) => (part === '**' ? undefined : globMatcher(part)))
  return (path) => {
    const names = path.split('/')
    // The numbers of names that the parts so far can have consumed, in ascending order.
    let ends = [0]
    for (const test of tests) {
      const [first = names.length] = ends
      ends = test
        ? ends.flatMap((end) => (end < names.length && test(names[end]!) ? end + 1 : []))
        : [...names.keys()].slice(first)
    }
    return ends.length > 0
  }
}

/** A link to a file is read as that file, and other links are left out. */
export function readContext(files: UserFiles, root: string, ignoreText: string): ContextFile[] {
  const rules = ignoreText
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => /^[^#]/.test(line) && line !== '.')
    .map((line) => ({ keeps: line[0] === '!', matches: contextMatcher(line.replace(/^!\s*/, '')) }))
  const hasExceptions = rules.some(({ keeps }) => keeps)
  const context: ContextFile[] = []
  let bytes = 0
  const directories = ['']
  for (const directory of directories) {
    for (const name of unwrapFile(files.list(`${root}/${directory}`), `open ${directory}`)) {
      const path = directory + name
      const isKept = rules.findLast(({ matches }) => matches(path))?.keeps ?? true
      const [own, target] = [false, true].map((follow) => files.stat(`${root}/${path}`, follow))
      if (own?.ok && own.value.type === 'folder') {
        if (isKept || hasExceptions) directories.push(`${path}/`)
        if (isKept) context.push({ path, mode: own.value.mode })
      } else if (isKept && target?.ok && target.value.type === 'file') {
        const content = unwrapFile(files.read(`${root}/${path}`), `open ${path}`)
        context.push({ path, mode: target.value.mode, content })
        bytes += content.length
      }
      if (context.length <= filesMax && bytes <= mebibytesMax * 2 ** 20) continue
      throw new CliFailure(
        refusedGap(
          'operand',
          root,
          `Kubarium builds from at most ${filesMax} files and ${mebibytesMax} MiB. List the others in .dockerignore.`,
        ),
      )
    }
  }
  return context
}
