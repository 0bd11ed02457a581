import type { TarMember } from '../../../../../std/tar-format'
import { formatDate } from '../../../dates'
import type { Options } from '../../../getopt'
import { matches } from '../../../language/pattern'
import type { Process } from '../../../process'
import { formatPermissions } from '../file-attributes'

/**
 * Whether a path matches one of tar's `--exclude` patterns. A pattern can match the trailing
 * components of a path at any depth.
 */
export function isExcluded(path: string, patterns: readonly string[]): boolean {
  const parts = path.replace(/\/+$/, '').split('/')
  return patterns.some((pattern) => {
    const trimmed = pattern.replace(/\/+$/, '')
    return parts.some((_, from) => matches(trimmed, parts.slice(from).join('/')))
  })
}

const typeLetters = { file: '-', folder: 'd', link: 'l', 'hard link': 'h', other: 'c' }

/**
 * Formats a member's line for `tar t`: only its path, or with `isLong` a line like that of `ls -l`.
 */
export function formatMemberLine(member: TarMember, isLong: boolean, isGnu: boolean): string {
  const { path, type, mode, user, uid, group, gid, content, modified, target } = member
  if (!isLong) return `${path}\n`
  const owner = `${user || uid}/${group || gid}`
  const size = String(content.length).padStart(isGnu ? Math.max(0, 18 - owner.length) : 9)
  const date = formatDate(modified, isGnu ? '%F %R' : '%F %T')
  const arrow =
    type === 'link'
      ? ` -> ${target}`
      : type === 'hard link'
        ? `${isGnu ? ' link to' : ' ->'} ${target}`
        : ''
  return `${isGnu ? typeLetters[type] : typeLetters[type].replace('h', '-')}${formatPermissions(mode)} ${owner} ${size} ${date} ${path}${arrow}\n`
}

export function readLines({ files }: Process, path: string): readonly string[] {
  const content = files.read(path)
  return content.ok ? content.value.split('\n').filter((line) => line !== '') : []
}

/** Returns the patterns of `--exclude`, and those in the files that `-X` names. */
export const excludePatterns = (process: Process, options: Options): readonly string[] => [
  ...options.values('exclude'),
  ...options.values('X').flatMap((path) => readLines(process, path)),
]
