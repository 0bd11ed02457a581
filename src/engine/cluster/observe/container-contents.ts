// Reads a running container's ports and files. It never wakes an idle container or generates a
// live directory, because either could change the run.
import type { ContainerInspection } from '../../lab/inspections/inspection'
import type { RunningContainer } from '../../node/runtime/container'
import { isOnLoopback, type Listener } from '../../node/runtime/network/sockets'
import { type Shim, shimName } from '../../node/runtime/shim'
import type { Machine } from '../../sim/machine'
import { type Micros, seconds } from '../../sim/time'
import { machineFilesIfCreated } from '../../userland/files/machine-files'
import type { Directory, FileNode } from '../../userland/files/node'
import { root } from '../../userland/files/user'
import { programOf } from './programs'

/** Earlier changes are left out, because an idle container doesn't keep its startup's files. */
const startupDuration: Micros = seconds(0.25)
const namesMax = 4
const generatedPaths = /^\/(proc|sys|dev|var\/log)(\/|$)/

interface Change {
  readonly path: string
  readonly modified: Micros
  readonly isDeleted: boolean
}

/** Yields the files that differ from the image. A tree shares its unchanged nodes with the image. */
function* changesIn(directory: Directory, image: FileNode | undefined, at = ''): Generator<Change> {
  const original = image?.type === 'folder' ? image.entries : new Map<string, FileNode>()
  for (const [name, node] of directory.entries) {
    if (node === original.get(name) || node.isLive) continue
    const path = `${at}/${name}`
    if (node.type === 'folder') yield* changesIn(node, original.get(name), path)
    else yield { path, modified: node.modified, isDeleted: false }
  }
  for (const name of original.keys()) {
    if (directory.entries.has(name)) continue
    yield { path: `${at}/${name}`, modified: directory.modified, isDeleted: true }
  }
}

/** Lists the newest entries of a directory on a machine. A directory's name ends in a slash. */
function entriesAt(machine: Machine, path: string | undefined): readonly string[] {
  if (path === undefined || generatedPaths.test(path)) return []
  const found = machineFilesIfCreated(machine)?.for(root).find(path)
  const node = found?.ok ? found.value.node : undefined
  if (node?.type !== 'folder' || node.isLive) return []
  return [...node.entries]
    .sort(([, a], [, b]) => b.modified - a.modified)
    .slice(0, namesMax)
    .map(([name, { type }]) => (type === 'folder' ? `${name}/` : name))
}

const portText = ({ port, protocol }: Listener) =>
  protocol === 'tcp' ? `${port}` : `${port}/${protocol}`

export function contentsOf(
  machine: Machine,
  container: RunningContainer,
): ContainerInspection['contents'] {
  const { loadedFiles, image, startedAt, config } = container
  const loadedRoot = loadedFiles?.mounts.find(({ at }) => at === '')?.tree.root
  const sandboxes = [...(programOf<Shim>(machine, shimName)?.sandboxes.values() ?? [])]
  const sandbox = sandboxes.find(({ containers }) => containers.includes(container))
  const listeners = sandbox?.sockets.all.filter(({ owner }) => owner === container) ?? []
  return {
    ports: listeners.map(portText),
    loopbackPorts: listeners.filter(isOnLoopback).map(portText),
    isComponent: container.component !== undefined,
    changes: (loadedRoot ? [...changesIn(loadedRoot, image.files())] : [])
      .filter(({ modified }) => modified > startedAt + startupDuration)
      .sort((a, b) => b.modified - a.modified)
      .slice(0, namesMax)
      .map(({ path, isDeleted }) => ({ path, isDeleted })),
    mounts: Object.fromEntries(
      (config.mounts ?? []).map(({ path, hostPath }) => [path, entriesAt(machine, hostPath)]),
    ),
  }
}
