import { FileSystem, type UserFiles } from '../../userland/files/file-system'
import { FileTree } from '../../userland/files/tree'
import { root, type User } from '../../userland/files/user'
import { absolute } from '../../userland/files/walk'
import type { ImageFallback } from '../../userland/images/fallback'
import { type Image, isPartial } from '../../userland/images/image'
import { defaultPath, type Executable, findExecutable } from '../../userland/shell/execute'
import type { Computer } from '../../userland/shell/process'
import { argvOf } from './command'
import type { ContainerConfig } from './cri'
import type { Userland } from './userland'

export type Launch =
  | { readonly ok: true; readonly value: Executable }
  | {
      readonly ok: false
      /**
       * Whether the file exists but has an invalid format or lacks its interpreter, so that the
       * container starts and exits immediately.
       */
      readonly isBroken: boolean
      readonly why: string
    }

export interface LaunchContext {
  readonly computer: Pick<Computer, 'program' | 'files' | 'fallback'>
  readonly image: Image
  readonly config: ContainerConfig
  readonly user: User
  /** The working directory of the new process. */
  readonly workingDir: string
  /** A running container's files, which may differ from its image's. Undefined if they can't. */
  readonly liveFiles?: FileSystem
}

/** Resolves a command to the executable that it runs in a container, or to runc's error message. */
export function resolveCommand(context: LaunchContext, args: readonly string[]): Launch {
  const { computer, image, config } = context
  const [name = ''] = args
  const path = config.env.PATH ?? image.variables?.PATH ?? defaultPath
  const files = filesToSearch(context, name, path)
  const found = findExecutable(computer as Computer, files, new Map([['PATH', path]]), args)
  if (found.ok) return found
  const { why, badScript } = found
  if (badScript)
    return { ok: false, isBroken: true, why: `exec ${badScript.path}: no such file or directory` }
  const isBroken = why === 'Exec format error'
  if (isBroken) return { ok: false, isBroken, why: `exec ${name}: exec format error` }
  return { ok: false, isBroken, why: `exec: "${name}": ${reasonOf(name, why)}` }
}

function reasonOf(name: string, reason: string): string {
  if (reason !== 'not found') return reason.toLowerCase()
  return name.includes('/')
    ? `stat ${name}: no such file or directory`
    : 'executable file not found in $PATH'
}

/**
 * Returns the files in which to look up a command. Uses the image's files unless they may have
 * changed or a mount could hide the command, so that the container's file system stays lazy.
 */
function filesToSearch(context: LaunchContext, name: string, path: string): UserFiles {
  const { computer, image, config, user, workingDir, liveFiles } = context
  if (liveFiles) return liveFiles.for(user, workingDir)
  const searchPaths = name.includes('/') ? [absolute(workingDir, name)] : path.split(':')
  const isUnrelated = (mount: string) =>
    ![...searchPaths, '/usr/bin', '/bin'].some(
      (item) => isWithin(item, mount) || isWithin(mount, item),
    )
  if (!(config.mounts ?? []).every((mount) => isUnrelated(mount.path))) {
    return computer.files.for(user, workingDir)
  }
  return imageFileSystem(image).for(user, workingDir)
}

export function imageFileSystem(image: Image): FileSystem {
  return new FileSystem([{ at: '', tree: new FileTree(image.files()) }], () => 0)
}

function isWithin(path: string, directory: string): boolean {
  return path === directory || path.startsWith(`${directory.replace(/\/$/, '')}/`)
}

/**
 * Returns why a container's command cannot start, judging only by its image. Undefined if it can.
 */
export function validateCommand(image: Image, config: ContainerConfig): string | undefined {
  if (isPartial(image)) return undefined
  // Check only that the command's file is executable. If its program isn't simulated, that is
  // detected later, when it runs.
  const launch = resolveInitCommand(image, config, { program: (name) => image.programs?.[name] })
  return launch.ok || launch.isBroken ? undefined : launch.why
}

export function resolveInitCommand(
  image: Image,
  config: ContainerConfig,
  programs: Pick<Computer, 'program' | 'fallback'>,
): Launch {
  const computer = { ...programs, files: imageFileSystem(image) }
  const context = { computer, image, config, user: root, workingDir: config.workingDir ?? '/' }
  return resolveCommand(context, argvOf(image, config))
}

export function createFallback(
  { ImageFallback }: Userland,
  container: Pick<LaunchContext, 'image' | 'config'> & {
    readonly computer: Pick<Computer, 'program'>
  },
): ImageFallback {
  const { image, config, computer } = container
  const configMounts = config.mounts?.filter(({ configVolume }) => configVolume) ?? []
  const configDirectories = configMounts.map(({ path }) => path.replace(/\/$/, ''))
  return new ImageFallback({ image, computer, configDirectories })
}
