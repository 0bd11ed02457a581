import type { Micros } from '../../../sim/time'
import { joinPath } from '../../../std/go-path'
import { globMatcher, type TextTest } from '../../../std/regex/glob'
import { parseTarArchive } from '../../../std/tar-format'
import { treeOf } from '../../../userland/files/build'
import { FileSystem, type UserFiles } from '../../../userland/files/file-system'
import { makePath } from '../../../userland/files/make-path'
import {
  type Directory,
  type FileNode,
  newDirectory,
  newFile,
  newLink,
  newProgram,
} from '../../../userland/files/node'
import { FileTree } from '../../../userland/files/tree'
import { root, type User } from '../../../userland/files/user'
import { absolute } from '../../../userland/files/walk'
import { gunzipBytes, isGzipped } from '../../../userland/shell/gzip'
import type { BuildStage } from './stage'

/** The files that COPY reads from: the build context, another build stage, or an image. */
export interface CopySource {
  readonly files: Directory
  /** The skipped steps that may have created files that `files` lacks. */
  readonly unknownTools?: ReadonlySet<string>
  /**
   * Whether the source has no directories, like files from the editor. `src/app.py` then also
   * matches `app.py`.
   */
  readonly isFlat?: boolean
}

export interface BuildCopyOptions {
  readonly sources: readonly string[]
  readonly target: string
  readonly owner?: User | undefined
  /** Returns a file's new mode, for `--chmod`. */
  readonly mode?: ((mode: number, isDirectory: boolean) => number) | undefined
  /** Whether a tar archive is copied as the directory that it contains, as ADD does. */
  readonly unpacks?: boolean
  readonly now: Micros
}

interface Match {
  readonly name: string
  readonly node: FileNode
  readonly isAssumed?: boolean
}

/** Names that build tools commonly give to output directories, and never to a program. */
const directoryNames =
  /^(_site|build|dist|html|lib|node_modules|out|packages|public|publish|site|site-packages|static|target|vendor|venv|www|\..+)$/

const webRoot = /\/(html|htdocs|www)\b/

export interface BuildCopyResult {
  /** The source paths that don't exist. If there are any, nothing was copied. */
  readonly missing: readonly string[]
  /** The source paths that a skipped step is assumed to have created. Each got a placeholder. */
  readonly assumed: readonly string[]
}

/** Copies files into a build stage, for a Dockerfile's COPY or ADD. */
export function copyInto(
  stage: BuildStage,
  from: CopySource,
  options: BuildCopyOptions,
): BuildCopyResult {
  const { sources, target, now } = options
  const found = sources.map((source) => matchSource(from, source, options))
  const isOptional = (source: string) => source.includes('*') && found.flat().length > 0
  const missing = sources.filter((source, i) => found[i]?.length === 0 && !isOptional(source))
  if (missing.length > 0) return { missing, assumed: [] }
  const assumed = sources.filter((_, i) => found[i]?.[0]?.isAssumed)
  const tree = new FileTree(stage.image.files())
  const system = new FileSystem([{ at: '', tree }], () => now)
  const files = system.for(root, stage.workingDir)
  const all = found
    .flat()
    .map(({ name, node }) => ({ name, node: (options.unpacks && unpack(node)) || node }))
  const path = absolute(stage.workingDir, target)
  const stat = files.stat(path)
  const isDirectory =
    /(^|\/)\.?$/.test(target) || all.length > 1 || (stat.ok && stat.value.type === 'folder')
  for (const { name, node } of all) {
    if (node.type === 'folder')
      putDirectory(tree, system, makeOwned(files, path, options), node, options)
    else {
      const [directory, file] = isDirectory ? [path, name] : splitPath(path)
      putNode(tree, system, makeOwned(files, directory, options), [file, node], options)
    }
  }
  // A directory may lack programs that a skipped step makes. Those in a web root don't run.
  if (all.some(({ node }) => node.type === 'folder') && !webRoot.test(path))
    for (const tool of from.unknownTools ?? []) stage.unknownTools.add(tool)
  stage.setFiles(tree.root, tree.written)
  return { missing, assumed }
}

/** Returns the contents of a plain or gzipped tar archive. Undefined for any other file. */
function unpack(node: FileNode): Directory | undefined {
  if (node.type !== 'file') return undefined
  const { members, error } = parseTarArchive(
    isGzipped(node.content) ? (gunzipBytes(node.content) ?? '') : node.content,
  )
  if (error || members.length === 0) return undefined
  const nodes = new Map<string, FileNode>()
  const clean = (path: string) => joinPath('/', path)
  for (const { path, type, content, target, mode, uid, gid } of members) {
    const linked = type === 'hard link' ? nodes.get(clean(target)) : undefined
    if (type === 'folder') nodes.set(clean(path), newDirectory({ mode, uid, gid }))
    else if (type === 'link') nodes.set(clean(path), newLink(target))
    else nodes.set(clean(path), linked ?? newFile(content, { mode, uid, gid }))
  }
  return treeOf(Object.fromEntries(nodes))
}

/** Creates a directory with its parents. If it is new, it belongs to the owner of `--chown`. */
function makeOwned(files: UserFiles, path: string, { owner }: BuildCopyOptions): string {
  const isNew = !files.exists(path)
  const made = makePath(files, path)
  if (isNew && owner) files.changeOwner(made, owner.uid, owner.gid)
  return made
}

function splitPath(path: string): readonly [directory: string, file: string] {
  const end = path.lastIndexOf('/')
  return [path.slice(0, end) || '/', path.slice(end + 1)]
}

/**
 * Returns the files and directories that a source path or glob matches, such as `.`, `src/` or
 * `*.txt`.
 */
function matchSource(
  from: CopySource,
  source: string,
  options: BuildCopyOptions,
): readonly Match[] {
  const { target, now } = options
  const segments = source.split('/').filter((segment) => segment !== '' && segment !== '.')
  const files = new FileSystem([{ at: '', tree: new FileTree(from.files) }], () => now).for(root)
  const last = segments.at(-1) ?? ''
  const paths = segments.reduce(
    (before, segment) => before.flatMap((path) => matchEntries(files, path, globMatcher(segment))),
    ['/'],
  )
  const found = paths.flatMap((path) => {
    const stat = files.stat(path)
    return stat.ok ? [{ name: path.split('/').at(-1) ?? '', node: stat.value }] : []
  })
  if (found.length > 0) return found
  if (from.isFlat && segments.length > 1) return matchSource(from, last, options)
  if (!from.unknownTools?.size) return []
  const isDirectory = /[/*]$|\.next\//.test(source) || (webRoot.test(target) && !last.includes('.'))
  const node = placeholderFor(last, isDirectory, from.unknownTools)
  return [{ name: last.replaceAll('*', 'app'), node, isAssumed: true }]
}

/**
 * Returns the paths of a directory's entries that match. The directory may be a symlink, as `/bin`
 * often is.
 */
function matchEntries(files: UserFiles, directory: string, matches: TextTest): readonly string[] {
  const names = files.list(directory)
  const matching = names.ok ? names.value.filter(matches) : []
  return matching.map((name) => `${directory === '/' ? '' : directory}/${name}`)
}

/**
 * Returns a placeholder for the unknown output of an unsimulated tool: a program, or a directory
 * with one web page.
 */
function placeholderFor(name: string, isDirectory: boolean, tools: ReadonlySet<string>): FileNode {
  if (!isDirectory && !directoryNames.test(name)) return newProgram('guess')
  const page = `<p>Simulated: this page stands for what ${[...tools].join(', ')} made.</p>\n`
  return newDirectory({}, [['index.html', newFile(page)]])
}

type Entry = readonly [name: string, node: FileNode]

function putDirectory(
  tree: FileTree,
  system: FileSystem,
  path: string,
  directory: Directory,
  options: BuildCopyOptions,
): void {
  for (const [name, node] of directory.entries) {
    if (node.type === 'folder') {
      const inner = makeOwned(system.for(root), `${path}/${name}`, options)
      putDirectory(tree, system, inner, node, options)
    } else putNode(tree, system, path, [name, node], options)
  }
}

/**
 * Adds a copy of a file node to the tree, so that a later write to the copy doesn't change the
 * original.
 */
function putNode(
  tree: FileTree,
  system: FileSystem,
  directory: string,
  [name, node]: Entry,
  { owner, mode, now }: BuildCopyOptions,
): void {
  const found = system.for(root).find(directory || '/')
  if (!found.ok || node.type === 'device') return
  const { uid, gid } = owner ?? node
  const attributes = { uid, gid, mode: mode?.(node.mode, false) ?? node.mode, modified: now }
  tree.put(found.value.segments, name, { ...node, ...attributes } as FileNode)
}
