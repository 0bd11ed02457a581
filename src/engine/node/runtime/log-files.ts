import type { ProcessEnv } from '../../sim/process'
import { bytesOf } from '../../std/bytes'
import type { FileSystem } from '../../userland/files/file-system'
import { type FileNode, newLink, newLiveDirectory, newLiveFile } from '../../userland/files/node'
import { FileTree } from '../../userland/files/tree'
import { isoTime } from '../../userland/images/servers/times'
import type { ContainerLogs } from './container-logs'
import type { ContainerStatus, LogLine } from './cri'
import { containersOnDisk, sandboxOnDisk } from './record-files'

const podLogs = '/var/log/pods'
const containerLogs = '/var/log/containers'

/**
 * Mounts live views of a machine's container logs at `/var/log/pods` and `/var/log/containers`,
 * where log agents read them.
 */
export function mountLogDirectories(
  machine: FileSystem,
  env: ProcessEnv,
  logs: ContainerLogs,
): void {
  if (machine.mounts.some(({ at }) => at === podLogs)) return
  const mountLive = (at: string, list: () => Map<string, FileNode>) =>
    machine.mount({
      at,
      tree: new FileTree(newLiveDirectory(list, { mode: 0o755 })),
      source: '/dev/sda1',
      isHidden: true,
    })
  mountLive(podLogs, () => podLogEntries(env, logs))
  mountLive(containerLogs, () => containerLogLinks(env))
}

function podLogEntries(env: ProcessEnv, logs: ContainerLogs): Map<string, FileNode> {
  const pods = new Map<string, Map<string, Map<string, FileNode>>>()
  for (const status of containersOnDisk(env)) {
    const location = logLocation(env, status)
    if (!location) continue
    const pod = pods.get(location.pod) ?? new Map<string, Map<string, FileNode>>()
    const files = pod.get(location.container) ?? new Map<string, FileNode>()
    pods.set(location.pod, pod.set(location.container, files))
    const text = () => (logs.read(status.id) ?? []).map(formatCriLine).join('')
    files.set(
      location.file,
      newLiveFile(() => bytesOf(text()), { mode: 0o640 }),
    )
  }
  const directory = (entries: Map<string, FileNode>) =>
    newLiveDirectory(() => entries, { mode: 0o755 })
  const podDirectory = (containers: Map<string, Map<string, FileNode>>) =>
    directory(new Map([...containers].map(([name, files]) => [name, directory(files)])))
  return new Map([...pods].map(([name, containers]) => [name, podDirectory(containers)]))
}

function containerLogLinks(env: ProcessEnv): Map<string, FileNode> {
  const found = new Map<string, FileNode>()
  for (const status of containersOnDisk(env)) {
    const location = logLocation(env, status)
    if (!location) continue
    const { pod, container, file } = location
    const [namespace, name] = pod.split('_')
    const link = newLink(`${podLogs}/${pod}/${container}/${file}`)
    found.set(`${name}_${namespace}_${container}-${status.id}.log`, link)
  }
  return found
}

function logLocation(env: ProcessEnv, { sandboxId, config }: ContainerStatus) {
  const pod = sandboxOnDisk(env, sandboxId)?.config
  if (!pod) return undefined
  const { namespace, name, uid } = pod
  return {
    pod: `${namespace}_${name}_${uid}`,
    container: config.name,
    file: `${config.attempt}.log`,
  }
}

/**
 * Formats a line in the CRI log format. The stream is always `stdout`, because logs don't record
 * which stream a line came from.
 */
function formatCriLine({ at, text, isPartial }: LogLine): string {
  return `${isoTime(at, 9)} stdout ${isPartial ? 'P' : 'F'} ${text}\n`
}
