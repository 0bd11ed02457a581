// Finds the app in a set of files, and copies it to the user's simulated computer.
import { textOf } from '../../../std/bytes'
import { decodeText } from '../../../std/decode-text'
import { type Candidate, findCandidates, pathsToClassify } from '../../../transfer/app/candidates'
import { classifyFile, type FileClass } from '../../../transfer/app/classify'
import { composeAdvice } from '../../../transfer/app/compose'
import { type HomeDirectory, homeDirectoryOf } from '../../../transfer/app/home-directory'
import { checkStoredSizes, fileBytesMax, OpenError } from '../../../transfer/app/limits'
import { baseName, isBelow, isYamlOrJson } from '../../../transfer/app/paths'
import { formatCount } from '../../base/words'
import { supports } from '../../session/capabilities'
import type { Page } from '../../session/owners/page'
import type { Session } from '../../session/owners/session'
import { arrangementStore } from '../../session/view/arrangement-state'
import { showManifest } from '../../session/view/panel-order'
import { notify } from '../../session/view/ui-state'
import { chartsStore, type LeftOutFile } from '../chart/charts'
import { openInEditor } from '../editor-commands'
import { isBuildOrScript } from '../files/limits'
import type { NamedFile } from '../files/open-files'
import { hasUserContent, tabsStore } from '../tabs/tabs'
import { type FileSet, isArchive, listFileSet } from './file-set'
import type { Progress } from './opening'

type Classes = ReadonlyMap<string, FileClass>

/**
 * Resolves to false if the files belong in separate tabs: a single file, the files of a build or a
 * controller, or files without an app. Throws an `OpenError` if an archive has no app.
 */
export async function openApp(
  session: Session,
  files: readonly NamedFile[],
  progress: Progress,
): Promise<boolean> {
  const { page } = session
  const hasArchive = files.some(isArchive)
  const isLoose = !hasArchive && files.every(({ name }) => !name.includes('/'))
  if (isLoose && (files.length === 1 || files.some(isBuildOrScript))) return false
  const set = await listFileSet(files, progress)
  const { root, sizes } = set
  const classes = await classify(set, progress)
  const candidates = findCandidates(root, [...sizes.keys()], classes)
  const [first] = candidates
  if (!first && hasArchive) throw new OpenError(describeMissingApp(set, classes))
  if (!first || (isLoose && candidates.every((one) => one.files.length === 1))) return false
  const chosen = candidates.length > 1 ? await progress.ask({ root, candidates }) : first
  checkStoredSizes(chosen.files, (path) => sizes.get(path)!)
  progress.begin('Copying the files…')
  const directory = homeDirectoryOf(root, chosen, await set.read(chosen.files))
  const leftOut = leftOutFiles(set, classes, chosen)
  const opened = supports(session, 'terminal')
    ? await copyToHome(session, directory, { leftOut, signal: progress.signal })
    : openAsOneTab(page, chosen, directory)
  const rest = leftOut.length > 0 ? ` Left out ${formatCount(leftOut.length, 'other file')}.` : ''
  notify(page, `Opened ${formatCount(chosen.files.length, 'file')} in ${opened}.${rest}`)
  arrangementStore(page).getState().set('app')
  showManifest(page)
  return true
}

async function classify({ sizes, read }: FileSet, progress: Progress): Promise<Classes> {
  progress.begin('Looking for manifests…')
  const contents = await read(pathsToClassify(sizes))
  const classes = new Map<string, FileClass>()
  for (const [path, content] of contents) {
    const decoded = decodeText(content)
    if ('text' in decoded) classes.set(path, classifyFile(path, decoded.text))
    await progress.report(classes.size / contents.size)
  }
  return classes
}

function describeMissingApp({ sizes }: FileSet, classes: Classes): string {
  const [compose] = [...classes].find(([, { kind }]) => kind === 'compose') ?? []
  if (compose) return `Its ${baseName(compose)} is a Docker Compose file. ${composeAdvice}`
  const [large] = [...sizes].find(([path, size]) => isYamlOrJson(path) && size > fileBytesMax) ?? []
  if (large) return `Its ${baseName(large)} is too large to read. Split that file.`
  return 'It has no manifest, kustomization or chart. Check that it has YAML files with a kind.'
}

/** Lists the files with a reason first, because the user may have expected those. */
function leftOutFiles(
  { root, sizes }: FileSet,
  classes: Classes,
  chosen: Candidate,
): LeftOutFile[] {
  const used = new Set(chosen.files)
  const reasonOf = (path: string) => {
    const kind = classes.get(path)?.kind
    if (kind === 'compose') return 'Compose file'
    if (kind) return kind === 'other' ? 'not a manifest' : 'not chosen'
    return isYamlOrJson(path) && sizes.get(path)! > fileBytesMax ? 'too large' : undefined
  }
  return [...sizes.keys()]
    .filter((path) => !used.has(path))
    .map((path) => ({
      path: isBelow(path, root) ? path.slice(root.length + 1) : baseName(path),
      reason: reasonOf(path),
    }))
    .sort((a, b) => Number(!a.reason) - Number(!b.reason))
}

/** Writes a new directory, whose name no file and no tab with the user's text has. Returns its path. */
async function copyToHome(
  { page, engine: { lab } }: Session,
  { name, files }: HomeDirectory,
  { leftOut, signal }: { readonly leftOut: readonly LeftOutFile[]; readonly signal: AbortSignal },
): Promise<string> {
  const home = await lab.inspect({ kind: 'files' })
  signal.throwIfAborted()
  const existing = [
    ...(home?.kind === 'files' ? home.files : []),
    ...tabsStore(page).getState().tabs.filter(hasUserContent),
  ]
  const taken = new Set(existing.map((entry) => entry.name.split('/')[0]))
  let path = name
  for (let number = 2; taken.has(path); number += 1) path = `${name}-${number}`
  chartsStore(page.run).setState({ latest: { path, leftOut } })
  const [result] = await lab.command([{ type: 'writeDirectory', path, files }])
  if (result?.ok === false) throw new OpenError(`${result.error}.`)
  return `~/${path}`
}

/** A real cluster has no simulated computer. One tab lets one review cover all the manifests. */
function openAsOneTab(page: Page, { kind }: Candidate, { name, files }: HomeDirectory): string {
  if (kind !== 'manifests') throw new OpenError(`A ${kind} opens only in a simulated cluster.`)
  const parts = files
    .filter((file) => isYamlOrJson(file.name))
    .map((file) => `# Source: ${file.name}\n${textOf(file.data).trimEnd()}\n`)
  if (openInEditor(page, `${name}.yaml`, parts.join('---\n'))) return 'one tab'
  throw new OpenError('Too many tabs are open. Close one of them.')
}
