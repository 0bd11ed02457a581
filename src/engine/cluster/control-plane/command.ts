import { ignoredOptions } from '../../api/machinery/not-simulated'
import type { FileContent, PkiFileReader } from '../../api/pki/files'
import type { ProcessProgramFactory } from '../../node/runtime/component'
import type { ContainerConfig, ContainerMount } from '../../node/runtime/cri'
import type { LazyModule } from '../../sim/lazy-module'
import { recordComponentGap, reportNotice } from '../../sim/notices'
import type { ProcessEnv, ProcessFactory } from '../../sim/process'
import { type Micros, millis } from '../../sim/time'
import { textOf } from '../../std/bytes'
import { goQuote } from '../../std/go-text'
import { lazyReader } from '../../userland/files/lazy-file'
import { machineFiles, machineFilesIfUsed } from '../../userland/files/machine-files'
import { root } from '../../userland/files/user'
import { changedGates } from './feature-gates'
import { flagSupport } from './flag-support'
import { type ComponentFlags, parseFlags } from './flags'
import { checkRequiredFiles } from './required-files'
import { commandFailed, type StartupFailure } from './startup-failure'
import { reportUnsimulatedFlags } from './unsimulated-flags'

/**
 * Reads a file that is mounted into a component's container. Returns undefined if there is no such
 * file.
 */
export type FileReader = (path: string) => string | undefined

/**
 * Creates a component's process from its flags and the files that they name, or returns why it
 * can't start. `open` is for certificates, keys and kubeconfigs, which `read` would have to sign.
 * `hostPathOf` returns where a path is on the machine, or undefined if it isn't in a hostPath volume.
 * A component that runs outside a container gets none.
 */
export type ComponentFactory = (
  flags: ComponentFlags,
  read: FileReader,
  open: PkiFileReader,
  hostPathOf?: HostPathOf,
) => ProcessFactory | StartupFailure

/** With `write`, the result is also undefined for a read-only mount. */
export type HostPathOf = (path: string, access?: 'write') => string | undefined

const defaultExitDelay: Micros = millis(200)
/** The `--v` level from which a component logs its flags at startup. */
const flagsVerbosity = 1

/**
 * Turns a component into a container program that parses the container's command and arguments. Bad
 * flags or missing files make it log the real binary's error and exit.
 */
export function componentProgram(name: string, factory: ComponentFactory): ProcessProgramFactory {
  return (container) => {
    const argv = [...(container.command ?? [name]), ...(container.args ?? [])]
    const parsed = parseFlags(name, argv.slice(1))
    if (!parsed.ok) {
      const output = name === 'etcd' ? parsed.error : `Error: ${parsed.error}`
      return failingProcess({ output, exitCode: name === 'etcd' ? 2 : 1 })
    }
    const { flags } = parsed
    return (env) => {
      const missing = checkRequiredFiles(name, flags, (path) => isMounted(env, container, path))
      const open = fileOpener(env, container)
      const program =
        missing ??
        factory(
          flags,
          (path) => open(path)?.toString(),
          open,
          (path, access) => hostPathOf(container, path, access),
        )
      if (typeof program !== 'function') return failingProcess(program)(env)
      env.note('program.version', container.image.slice(container.image.lastIndexOf(':') + 1))
      if ((flags.number('v') ?? 0) >= flagsVerbosity) logFlags(env, flags)
      reportUnsimulatedFlags(env, name, flags)
      return withFeatureGates(name, flags, program)(env)
    }
  }
}

/** Makes a component exit for an invalid feature gate, and report those that differ from the default. */
function withFeatureGates(
  name: string,
  flags: ComponentFlags,
  program: ProcessFactory,
): ProcessFactory {
  const entries = flags.list('feature-gates')
  if (entries.length === 0 || name === 'etcd' || !flagSupport[name]) return program
  const changed = changedGates(entries)
  if (typeof changed === 'string') return failingProcess(commandFailed(changed))
  return (env) => {
    reportNotice(env, ignoredOptions(changed, 'feature gate'))
    return program(env)
  }
}

/** A component that loads a module before it starts, or before it fails to start. */
export function withModule<T>(
  module: LazyModule<T>,
  create: (exports: T) => ProcessFactory | StartupFailure,
): ProcessFactory {
  return (env) => ({
    start: () =>
      env.whenDone(env.load(module), (exports) => {
        const program = create(exports)
        env.exec(typeof program === 'function' ? program : failingProcess(program))
      }),
  })
}

export function failingProcess({
  output,
  warnings = [],
  exitCode,
  error,
  gap,
  after = defaultExitDelay,
}: StartupFailure): ProcessFactory {
  return (env) => ({
    start: () => {
      for (const warning of warnings) env.note('program.output', warning)
      const end = () => {
        if (gap) recordComponentGap(env, gap)
        env.note('program.output', output)
        if (error) env.causes.decide({ saw: `couldn't start (${error.split('\n')[0]})` })
        env.exit(exitCode)
      }
      env.clock.after(after, end, 'program.end')
    },
  })
}

function logFlags(env: ProcessEnv, flags: ComponentFlags): void {
  for (const [name, value] of flags.all) {
    env.note('program.output', `I flags.go:64] FLAG: --${name}=${goQuote(value)}`)
  }
}

/** Whether a file is visible at `path` inside the container, through one of its mounts. */
function isMounted(env: ProcessEnv, container: ContainerConfig, path: string): boolean {
  const nearest = nearestMount(container, path)
  if (nearest?.hostPath === undefined) return nearest !== undefined
  const machinePath = nearest.hostPath + path.slice(nearest.path.length)
  return machineFiles(env).for(root).exists(machinePath)
}

/**
 * Returns a component's `open`, which caches the machine's files by path until its disk changes. API
 * servers reread their certificates every second, which took 7 % of an idle cluster's time.
 */
function fileOpener(env: ProcessEnv, container: ContainerConfig): PkiFileReader {
  const fileCache = new Map<string, FileContent | undefined>()
  let cachedVersion: number | undefined
  return (path) => {
    const version = machineFilesIfUsed(env)?.table.get('')?.tree.version
    if (version !== cachedVersion) fileCache.clear()
    cachedVersion = version
    if (fileCache.has(path)) return fileCache.get(path)
    const content = openMountedFile(env, container, path)
    if (hostPathOf(container, path) !== undefined) fileCache.set(path, content)
    return content
  }
}

function openMountedFile(
  env: ProcessEnv,
  container: ContainerConfig,
  path: string,
): FileContent | undefined {
  const nearest = nearestMount(container, path)
  if (!nearest) return undefined
  const { hostPath, configVolume, subPath } = nearest
  const rest = path.slice(nearest.path.length)
  if (hostPath === undefined) {
    const found = configVolume?.files[`${subPath ?? ''}${rest}`.replace(/^\//, '')]
    return typeof found === 'string' ? textOf(found) : found
  }
  return lazyReader(machineFiles(env).for(root))(`${hostPath}${rest}`)
}

function hostPathOf(
  container: ContainerConfig,
  path: string,
  access?: 'write',
): string | undefined {
  const nearest = nearestMount(container, path)
  if (access && nearest?.readOnly) return undefined
  return nearest?.hostPath && nearest.hostPath + path.slice(nearest.path.length)
}

function nearestMount({ mounts = [] }: ContainerConfig, path: string): ContainerMount | undefined {
  const isBelow = (mount: ContainerMount) =>
    path === mount.path || path.startsWith(`${mount.path}/`)
  return mounts.filter(isBelow).sort((a, b) => b.path.length - a.path.length)[0]
}
