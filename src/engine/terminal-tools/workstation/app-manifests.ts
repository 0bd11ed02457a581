// Reads an app as `kubectl apply` would, for the page's editor. Nothing here changes the run.
import type { AppManifests, AppTarget, ChartSource } from '../../lab/inspections/charts'
import { bytesOf, textOf } from '../../std/bytes'
import { joinPath } from '../../std/go-path'
import type { UserFiles } from '../../userland/files/file-system'
import type { Call } from '../kubectl/call'
import { buildKustomization } from '../kubectl/kustomize/build'
import { filesAt } from '../kubectl/manifest'

export function readAppManifests(
  home: UserFiles,
  { chart: directory, edits }: ChartSource,
  { kind, path }: AppTarget,
): AppManifests {
  const files = withEdits(home, edits)
  const target = joinPath(directory, path)
  const sources = filesAt(files, kind === 'manifests' ? target : directory, true).map((file) => {
    const read = files.read(file)
    return { path: file, text: read.ok ? textOf(read.value) : '' }
  })
  const built = kind === 'kustomization' ? build(files, target) : undefined
  return { kind: 'appManifests', target: { kind, path }, sources, built }
}

/** A view of the home directory in which the editor's unsaved texts replace their files. */
function withEdits(home: UserFiles, edits: ChartSource['edits']): UserFiles {
  const files = home.copy()
  files.read = (path) => {
    const absolute = (one: string) => joinPath(one.startsWith('/') ? '' : home.cwd, one)
    const edit = edits.find((candidate) => absolute(candidate.path) === absolute(path))
    return edit ? { ok: true, value: bytesOf(edit.text) } : home.read(path)
  }
  return files
}

/** Undefined if the build fails or needs a download. The real command then prints the reason. */
function build(files: UserFiles, directory: string): AppManifests['built'] {
  // Without a network, kustomize only reads files and flags and prints warnings, so it never waits.
  const call = { env: { files }, flags: { text: () => '' }, *printError() {} } as unknown as Call
  try {
    const step = buildKustomization(call, directory).next()
    return step.done ? step.value : undefined
  } catch {
    return undefined
  }
}
