import type { Micros } from '../../../sim/time'
import { FileSystem, type UserFiles } from '../../../userland/files/file-system'
import { makePath } from '../../../userland/files/make-path'
import {
  type Directory,
  type FileNode,
  newDirectory,
  newFile,
  newProgram,
} from '../../../userland/files/node'
import { FileTree } from '../../../userland/files/tree'
import { root, type User } from '../../../userland/files/user'
import { absolute } from '../../../userland/files/walk'
import { globMatcher, type TextTest } from '../../../userland/regex/glob'
import type { Stage } from './stage'

/** The files that COPY reads from: the build context, another build stage, or an image. */
export interface Source {
  readonly files: Directory
  /**
   * The unsimulated tools that ran in the source stage. They may have created files that `files`
   * lacks.
   */
  readonly unknownTools?: ReadonlySet<string>
  /**
   * Whether the source has no directories, like files from the editor. `src/app.py` then also
   * matches `app.py`.
   */
  readonly isFlat?: boolean
}

export interface Copying {
  readonly sources: readonly string[]
  readonly target: string
  readonly owner?: User | undefined
  readonly mode?: number | undefined
  readonly now: Micros
}

interface Found {
  readonly name: string
  readonly node: FileNode
  readonly isAssumed?: boolean
}

/** Names that build tools commonly give to output directories, and never to a program. */
const folderNames =
  /^(_site|build|dist|html|lib|node_modules|out|packages|public|publish|site|site-packages|static|target|vendor|venv|www|\..+)$/

export interface Copied {
  /** The source paths that don't exist. If there are any, nothing was copied. */
  readonly missing: readonly string[]
  /**
   * The source paths that an unsimulated tool is assumed to have created. A placeholder was copied
   * for each.
   */
  readonly assumed: readonly string[]
}

/** Copies files into a build stage, for a Dockerfile's COPY or ADD. */
export function copyInto(stage: Stage, from: Source, copying: Copying): Copied {
  const { sources, target, now } = copying
  const found = sources.map((source) => foundAt(from, source, now))
  const missing = sources.filter((_, i) => found[i]?.length === 0)
  if (missing.length > 0) return { missing, assumed: [] }
  const assumed = sources.filter((_, i) => found[i]?.[0]?.isAssumed)
  const tree = new FileTree(stage.image.files())
  const system = new FileSystem([{ at: '', tree }], () => now)
  const files = system.for(root, stage.folder)
  const all = found.flat()
  const path = absolute(stage.folder, target)
  const there = files.stat(path)
  const isFolder =
    /(^|\/)\.?$/.test(target) || all.length > 1 || (there.ok && there.value.type === 'folder')
  for (const { name, node } of all) {
    if (node.type === 'folder') putFolder(tree, system, makePath(files, path), node, copying)
    else {
      const [folder, file] = isFolder ? [path, name] : splitPath(path)
      putNode(tree, system, makePath(files, folder), [file, node], copying)
    }
  }
  stage.setFiles(tree.root, tree.written)
  return { missing, assumed }
}

function splitPath(path: string): readonly [folder: string, file: string] {
  const end = path.lastIndexOf('/')
  return [path.slice(0, end) || '/', path.slice(end + 1)]
}

/**
 * Returns the files and directories that a source path or glob matches, such as `.`, `src/` or
 * `*.txt`.
 */
function foundAt(from: Source, source: string, now: Micros): readonly Found[] {
  const steps = source.split('/').filter((step) => step !== '' && step !== '.')
  const files = new FileSystem([{ at: '', tree: new FileTree(from.files) }], () => now).for(root)
  const last = steps.at(-1) ?? ''
  const paths = steps.reduce(
    (before, step) => before.flatMap((path) => namedIn(files, path, globMatcher(step))),
    ['/'],
  )
  const found = paths.flatMap((path) => {
    const there = files.stat(path)
    return there.ok ? [{ name: path.split('/').at(-1) ?? '', node: there.value }] : []
  })
  if (found.length > 0) return found
  if (from.isFlat && steps.length > 1) return foundAt(from, last, now)
  if (!from.unknownTools?.size || /[*?[]/.test(last)) return []
  const node = madeByTools(last, source.endsWith('/'), from.unknownTools)
  return [{ name: last, node, isAssumed: true }]
}

/**
 * Returns the paths of a directory's entries that match. The directory may be a symlink, as `/bin`
 * often is.
 */
function namedIn(files: UserFiles, folder: string, matches: TextTest): readonly string[] {
  const names = files.list(folder)
  const fitting = names.ok ? names.value.filter(matches) : []
  return fitting.map((name) => `${folder === '/' ? '' : folder}/${name}`)
}

/**
 * Returns a placeholder for the unknown output of an unsimulated tool: a program, or a directory
 * with one web page.
 */
function madeByTools(name: string, isFolder: boolean, tools: ReadonlySet<string>): FileNode {
  if (!isFolder && !folderNames.test(name)) return newProgram('guess')
  const page = `<p>Simulated: this page stands for what ${[...tools].join(', ')} made.</p>\n`
  return newDirectory({}, [['index.html', newFile(page)]])
}

type Named = readonly [name: string, node: FileNode]

function putFolder(
  tree: FileTree,
  system: FileSystem,
  path: string,
  folder: Directory,
  copying: Copying,
): void {
  for (const [name, node] of folder.entries) {
    if (node.type === 'folder') {
      const inner = makePath(system.for(root), `${path}/${name}`)
      putFolder(tree, system, inner, node, copying)
    } else putNode(tree, system, path, [name, node], copying)
  }
}

/**
 * Adds a copy of a file node to the tree, so that a later write to the copy doesn't change the
 * original.
 */
function putNode(
  tree: FileTree,
  system: FileSystem,
  folder: string,
  [name, node]: Named,
  { owner, mode, now }: Copying,
): void {
  const found = system.for(root).find(folder || '/')
  if (!found.ok || node.type === 'device') return
  const { uid = 0, gid = 0 } = owner ?? {}
  const own = { uid, gid, mode: mode ?? node.mode, modified: now }
  tree.put(found.value.segments, name, { ...node, ...own } as FileNode)
}
