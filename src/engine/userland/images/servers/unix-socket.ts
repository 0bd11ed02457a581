// Unix sockets, as in unix(7). The socket's file decides whether a client can connect. The messages
// then go to the server's TCP port.
import { type FileResult, fail } from '../../files/errno'
import type { Device } from '../../files/node'
import { hasPermission, writeAccess } from '../../files/user'
import type { Computer, Process } from '../../shell/process'
import { livenessOf } from './data-files'

export interface HostAndPort {
  readonly host: string
  readonly port: number
}

/** The server of each socket file. */
const servers = new WeakMap<Device, { computer: Computer; port: number; isAlive: () => boolean }>()

/** Creates or replaces a server's socket file. Only a server that is killed leaves it behind. */
export function bindSocket(
  process: Process,
  path: string,
  { port, mode = 0o777 }: { readonly port: number; readonly mode?: number },
): FileResult {
  const { files, computer, pid } = process
  const device: Device = { isSocket: true, read: () => '', write() {}, openError: () => 'ENXIO' }
  files.remove(path)
  const made = files.makeDevice(path, device, mode)
  if (!made.ok) return made
  servers.set(device, { computer, port, isAlive: livenessOf(process) })
  const running = computer.processes.find(pid)
  running?.exited.onDone(() => running.terminatedBy ?? files.remove(path))
  return made
}

/** Returns where a client sends its messages: to the server of `socket` if given, or else to `tcp`. */
export function findEndpoint(
  process: Process,
  socket: string | undefined,
  tcp: HostAndPort,
): FileResult<HostAndPort> {
  if (socket === undefined) return { ok: true, value: tcp }
  const found = findServer(process, socket)
  const call = { host: 'localhost', port: tcp.port, isDatabase: true, isSocket: true }
  if (!found.ok) process.computer.network.noteFailedCall?.({ ...call, error: 'refused' })
  return found
}

function findServer({ files, computer }: Process, socket: string): FileResult<HostAndPort> {
  const found = files.stat(socket)
  if (!found.ok) return found
  if (!hasPermission(files.user, found.value, writeAccess)) return fail('EACCES')
  const server = found.value.type === 'device' ? servers.get(found.value.device) : undefined
  // A network volume shares the file with other machines, but not the socket.
  if (!server?.isAlive() || server.computer.kernel !== computer.kernel) return fail('ECONNREFUSED')
  const { address } = server.computer.network
  const host = address === computer.network.address ? '127.0.0.1' : address
  return { ok: true, value: { host, port: server.port } }
}
