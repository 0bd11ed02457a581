// `kubectl cp`, which runs `tar` in the container through the exec subresource. Mirrors
// `CopyOptions.copyToPod` and `copyFromPod` in k8s.io/kubectl.
import type { Pod } from '../../../api/generated/core-v1'
import { resourcePath } from '../../../api/object'
import { PODS } from '../../../api/resources'
import type { Task } from '../../../sim/task'
import type { Bytes } from '../../../std/bytes'
import { encodeTarMember, parseTarArchive, type TarMember } from '../../../std/tar-format'
import type { FileNode } from '../../../userland/files/node'
import { inputOf, type Output, outputTo } from '../../../userland/shell/streams'
import { CliFailure } from '../../cobra/failure'
import type { Call, Command } from '../call'
import { interfaceOf } from '../interface/interface'
import { containerOf } from '../pods/find-pod'
import { checkRemoteExitCode, streamRemoteCommand } from '../pods/remote-command'
import { streamQuery } from './exec'

interface FileSpec {
  readonly pod?: string
  readonly namespace: string
  readonly path: string
}

/** The two zero-filled blocks that end a tar archive. */
const tarTrailer = '\0'.repeat(1024)

export const cp: Command = {
  ...interfaceOf('cp'),
  *run(call) {
    if (call.args.length !== 2) throw call.usageError('source and destination are required')
    const [from, to] = call.args.map((arg) => parseFileSpec(call, arg)) as [FileSpec, FileSpec]
    if (from.pod && to.pod) {
      throw new CliFailure('one of src or dest must be a local file specification')
    }
    if (from.path === '' || to.path === '') throw new CliFailure('filepath can not be empty')
    if (to.pod) yield* copyToPod(call, from.path, to)
    else if (from.pod) yield* copyFromPod(call, from, to.path)
    else throw new CliFailure('one of src or dest must be a remote file specification')
  },
}

/** Parses a `cp` argument: `namespace/pod:path`, `pod:path` or a local path. */
function parseFileSpec({ namespace }: Call, arg: string): FileSpec {
  const colon = arg.indexOf(':')
  if (colon < 0) return { namespace, path: arg }
  const path = arg.slice(colon + 1)
  const parts = arg.slice(0, colon).split('/')
  if (parts.length === 1 && parts[0]) return { namespace, pod: parts[0], path }
  if (parts.length === 2 && parts[0] && parts[1]) {
    return { namespace: parts[0], pod: parts[1], path }
  }
  throw new CliFailure('filespec must match the canonical format: [[namespace/]pod:]file/path')
}

const basename = (path: string) => path.replace(/\/+$/, '').split('/').at(-1) ?? ''
const dirname = (path: string) => {
  const trimmed = path.replace(/(.)\/+$/, '$1')
  const slash = trimmed.lastIndexOf('/')
  return slash < 0 ? '.' : trimmed.slice(0, slash) || '/'
}

interface Streams {
  readonly input?: Bytes
  readonly output?: Output
  readonly errors?: Output
}

/** Runs a command in the pod's container and returns its exit code. */
function* execute(
  call: Call,
  { namespace, pod }: FileSpec,
  command: readonly string[],
  { input, output = discardOutput(), errors = discardOutput() }: Streams,
): Task<number> {
  const found: Pod = yield* call.client.get(PODS, { namespace, name: pod as string })
  const container = yield* containerOf(call, found)
  const request = {
    method: 'POST',
    path: resourcePath(PODS, { namespace, name: pod as string, subresource: 'exec' }),
    query: streamQuery(container, input !== undefined, false),
    command,
  } as const
  const stdin = input === undefined ? undefined : inputOf(input)
  return yield* streamRemoteCommand(call, request, { input: stdin, output, errors })
}

const discardOutput = () => outputTo(() => {})

function* copyToPod(call: Call, local: string, to: FileSpec): Task<void> {
  const { files } = call.env
  if (!files.exists(local)) throw new CliFailure(`${local} doesn't exist in local filesystem`)
  const isDirectory = (yield* execute(call, to, ['test', '-d', to.path], {})) === 0
  const path = isDirectory ? `${to.path.replace(/\/+$/, '')}/${basename(local)}` : to.path
  const archive = archiveOf(call, local, basename(path)) + tarTrailer
  const noPreserveFlags = call.flags.is('no-preserve')
    ? ['--no-same-permissions', '--no-same-owner']
    : []
  const command = ['tar', ...noPreserveFlags, '-xmf', '-', '-C', dirname(path)]
  const { output, errors } = call.env
  checkRemoteExitCode(yield* execute(call, to, command, { input: archive, output, errors }))
}

/**
 * Encodes a local file, or a directory and everything under it, as tar members rooted at `name`.
 * The tar trailer is not included.
 */
function archiveOf(call: Call, path: string, name: string): Bytes {
  const { files } = call.env
  const found = files.stat(path)
  if (!found.ok) return ''
  const node = found.value
  const member = memberOf(node, name)
  if (node.type !== 'folder') {
    const content = node.type === 'file' ? files.read(path) : undefined
    return encodeTarMember({ ...member, content: content?.ok ? content.value : '' }, true)
  }
  const names = files.list(path)
  const children = names.ok ? names.value : []
  return (
    encodeTarMember(member, true) +
    children.map((child) => archiveOf(call, `${path}/${child}`, `${name}/${child}`)).join('')
  )
}

function memberOf(node: FileNode, name: string): TarMember {
  const { mode, uid, gid, modified } = node
  return {
    mode,
    uid,
    gid,
    modified,
    user: '',
    group: '',
    content: '',
    path: node.type === 'folder' ? `${name}/` : name,
    type: node.type === 'device' ? 'other' : node.type,
    target: node.type === 'link' ? node.target : '',
  }
}

function* copyFromPod(call: Call, from: FileSpec, local: string): Task<void> {
  let archive = ''
  const output = outputTo((bytes) => {
    archive += bytes
  })
  // Upstream kubectl exits as soon as the archive is complete, so later messages from tar and its
  // exit code are ignored.
  const isArchiveComplete = () => archive.endsWith(tarTrailer)
  const errors: Output = {
    write: (bytes) => (isArchiveComplete() ? discardOutput() : call.env.output).write(bytes),
  }
  const code = yield* execute(call, from, ['tar', 'cf', '-', from.path], { output, errors })
  if (!isArchiveComplete()) checkRemoteExitCode(code)
  const { files } = call.env
  const stat = files.stat(local)
  const isDirectory = stat.ok && stat.value.type === 'folder'
  const target = isDirectory ? `${local.replace(/\/+$/, '')}/${basename(from.path)}` : local
  const prefix = from.path.replace(/^\/+|\/+$/g, '')
  for (const member of parseTarArchive(archive).members) {
    const rest = member.path.replace(/^\/+/, '').slice(prefix.length).replace(/\/$/, '')
    const path = target + rest
    if (member.type === 'folder') files.makeDirectory(path)
    else if (member.type === 'file') {
      const written = files.write(path, member.content, member.mode)
      if (!written.ok) throw new CliFailure(`open ${path}: ${written.error}`)
    } else if (member.type === 'link') {
      yield* call.printError(
        `warning: skipping symlink: "${path}" -> "${member.target}" (consider using "kubectl exec -n "${from.namespace}" "${from.pod}" -- tar cf - "${from.path}" | tar xf -")`,
      )
    }
  }
}
