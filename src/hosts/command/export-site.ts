// `kubarium export DIR`: writes the page as a static site or a SCORM package. It never deletes a file.

import { createHash } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { CommandError, parseArguments, parseIntegerFlag, UsageError } from './command-line'
import { withMeta } from './page-with-meta'
import { packWorkshops, workshopFlag } from './served-workshops'

/**
 * The file that lists the exported files, in `sha256sum` format. The next export may overwrite a
 * file whose checksum is listed.
 */
const checksumsFile = '.kubarium-export'
/**
 * Pages and the service worker are written last, so that a site that is served during the export never
 * references a missing file.
 */
const writeOrder = (name: string) => ['.html', 'offline.js'].findIndex((end) => name.endsWith(end))

export type SiteFiles = ReadonlyMap<string, Buffer>

const checksumLine = (name: string, content: Buffer) =>
  `${createHash('sha256').update(content).digest('hex')}  ${name}`

/** Runs `kubarium export`. `cwd` is the directory in which the user ran the command. */
export async function exportCommand(args: string[], dist: string, cwd: string): Promise<void> {
  const flags = {
    ...workshopFlag,
    scorm: { type: 'string' },
    'no-solutions': { type: 'boolean' },
    'no-review': { type: 'boolean' },
    'pass-mark': { type: 'string' },
  } as const
  const { values, positionals } = parseArguments(args, flags)
  const [target] = positionals
  if (!target || positionals.length > 1) throw new UsageError('export takes one directory')
  const directory = path.resolve(cwd, target)
  const hidesSolutions = values['no-solutions'] === true
  const hidesReview = values['no-review'] === true
  const mark = values['pass-mark']
  const passMark =
    typeof mark === 'string' ? parseIntegerFlag('pass-mark', mark, 1, 100) : undefined
  if (typeof values.scorm === 'string') {
    if (values.workshop) throw new UsageError("a workshop has no grades, so --scorm can't take it")
    const { scormPackage } = await import('./scorm-package')
    const options = { cwd, hidesSolutions, hidesReview, passMark }
    const [name, zip] = await scormPackage(readSite(dist), values.scorm, options)
    exportSite(dist, directory, new Map([[name, zip]]))
    console.log(`Exported ${path.join(directory, name)}`)
    console.log('  Upload it to your learning platform as a SCORM 1.2 package.')
    if (!hidesSolutions && !hidesReview) {
      console.log('  Students can see its solutions. --no-solutions hides them.')
    }
    return
  }
  if (hidesSolutions) throw new UsageError('--no-solutions needs --scorm LESSON')
  if (hidesReview) throw new UsageError('--no-review needs --scorm EXAM')
  if (passMark) throw new UsageError('--pass-mark needs --scorm EXAM')
  const workshops = await packWorkshops(values, cwd)
  const site = new Map([...workshops.archives, ...readSite(dist)])
  site.set('index.html', Buffer.from(withMeta(String(site.get('index.html')), workshops.meta)))
  const count = exportSite(dist, directory, site)
  console.log(`Exported ${count} files to ${directory}`)
  console.log('  Upload them to any static host, at any path.')
  workshops.printLinks('https://YOUR-SITE')
}

/**
 * Writes the built page, or `site`, to `directory` and returns the number of files. Throws without
 * writing anything if that would overwrite a file that the user created or edited.
 */
export function exportSite(
  dist: string,
  directory: string,
  site: SiteFiles = readSite(dist),
): number {
  if (isWithin(directory, dist)) {
    throw new CommandError(`cannot export to ${directory}: the next build or update erases it`)
  }
  try {
    const conflicts = findConflicts(site, directory)
    if (conflicts.length > 0) {
      throw new Error(
        `these files are yours, or were edited after the last export: ${conflicts.join(', ')}. ` +
          'Move them away, or choose another directory. Nothing was written.',
      )
    }
    writeSite(site, directory)
    return site.size
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException
    const reason =
      code === 'ENOTDIR' ? `a file is in the place of a directory (${message})` : message
    throw new CommandError(`cannot export to ${directory}: ${reason}`)
  }
}

/**
 * Whether `directory`, which need not exist, is `parent` or below it. Real paths are compared, because
 * a link gives a directory a second path, and so does another letter case on Windows and macOS.
 */
function isWithin(directory: string, parent: string): boolean {
  if (!fs.existsSync(directory)) {
    return directory !== path.dirname(directory) && isWithin(path.dirname(directory), parent)
  }
  const realPath = (file: string) => path.join(fs.realpathSync.native(file), path.sep)
  return realPath(directory).startsWith(realPath(parent))
}

function readSite(dist: string): SiteFiles {
  const names = fs
    .readdirSync(dist, { recursive: true, encoding: 'utf8' })
    .filter((name) => fs.statSync(path.join(dist, name)).isFile())
    .map((name) => name.replaceAll(path.sep, '/'))
    .sort((a, b) => writeOrder(a) - writeOrder(b))
  return new Map(names.map((name) => [name, fs.readFileSync(path.join(dist, name))]))
}

function readChecksums(directory: string): readonly string[] {
  const file = path.join(directory, checksumsFile)
  return fs.existsSync(file) ? (fs.readFileSync(file, 'utf8').match(/.+/g) ?? []) : []
}

function findConflicts(site: SiteFiles, directory: string): string[] {
  const exported = readChecksums(directory)
  const isReplaceable = (name: string, content: Buffer) => {
    const file = path.join(directory, name)
    const stats = fs.lstatSync(file, { throwIfNoEntry: false })
    if (!stats?.isFile()) return stats === undefined
    const existing = fs.readFileSync(file)
    return existing.equals(content) || exported.includes(checksumLine(name, existing))
  }
  return [...site].filter(([name, content]) => !isReplaceable(name, content)).map(([name]) => name)
}

function writeSite(site: SiteFiles, directory: string): void {
  for (const [name, content] of site) {
    const file = path.join(directory, name)
    fs.mkdirSync(path.dirname(file), { recursive: true })
    fs.writeFileSync(file, content)
  }
  // `.nojekyll` makes GitHub Pages publish the files as they are, without running Jekyll.
  if (site.has('index.html')) fs.appendFileSync(path.join(directory, '.nojekyll'), '')
  const lines = [...site].map(([name, content]) => checksumLine(name, content))
  const others = readChecksums(directory).filter((line) => !site.has(line.replace(/^\w+ {2}/, '')))
  fs.writeFileSync(path.join(directory, checksumsFile), [...others, ...lines, ''].join('\n'))
}
