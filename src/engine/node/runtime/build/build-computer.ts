import type { LazyModule } from '../../../sim/lazy-module'
import { recordComponentGap } from '../../../sim/notices'
import type { ProcessEnv } from '../../../sim/process'
import { Future, type Task } from '../../../sim/task'
import type { Micros } from '../../../sim/time'
import { type Gap, guessedGap, refusedGap } from '../../../std/gap'
import { FileSystem } from '../../../userland/files/file-system'
import type { FileTree } from '../../../userland/files/tree'
import { ImageFallback } from '../../../userland/images/fallback'
import type { Image } from '../../../userland/images/image'
import { addExecutable } from '../../../userland/images/packages/install'
import { describedProgramName } from '../../../userland/images/stand-ins/guessed-service'
import { TcpConnection } from '../../../userland/net/connection'
import type { NetworkResult, SocketNetwork } from '../../../userland/net/network'
import type { Cgroup } from '../../../userland/shell/cpu/cgroup'
import type { Computer, Process, Program } from '../../../userland/shell/process'
import { ProcessTable } from '../../../userland/shell/process-table'
import { containerFiles } from '../container-files'
import type { ContainerConfig } from '../cri'
import { findProgram } from '../programs'
import { createUserCgroup } from '../resources/machine-cpu'
import { SandboxFiles } from '../sandbox-files'

/** A container config with no settings, for code that needs one during a build. */
export const emptyConfig: ContainerConfig = {
  name: 'build',
  image: '',
  attempt: 0,
  env: {},
  ports: [],
  annotations: {},
}

/** Matches the programs of real base images that their descriptions lack. */
const undescribedProgram =
  /^(a2(en|dis)\w+|chpasswd|corepack|docker-php-.*|dpkg.*|(group|user)(mod|del)|ldconfig|pecl|update-.*)$/
/** Matches the files of a distribution, of which a description has only a few. */
const systemFile = /^\/(etc|usr\/(lib|local|share)|var\/(cache|lib|log))\/(?!s?bin\/)/

/**
 * The environment in which a Dockerfile's RUN instructions execute: on the user's workstation,
 * without a network.
 */
export class BuildComputer implements Computer {
  readonly hostname = 'buildkitsandbox'
  readonly network: SocketNetwork = offlineNetwork((host) => {
    this.recordGap(refusedGap('download', host, 'A build has no network here.'))
  })
  /** The latest missing file that the real base image may have. Undefined if there was none. */
  missingSystemFile: string | undefined
  /** Whether a package, a download or a tool was only taken as done. */
  hasSkippedWork = false
  readonly files: FileSystem
  readonly processes: ProcessTable
  readonly cgroup: Cgroup
  /** What ran but isn't simulated, so that the files that it would have created are unknown. */
  readonly #unknownTools: Set<string>
  readonly #env: ProcessEnv
  readonly #image: Image
  readonly #fallback: ImageFallback

  constructor(env: ProcessEnv, image: Image, unknownTools: Set<string>) {
    this.#unknownTools = unknownTools
    const partial = { ...image, guess: true }
    this.#fallback = new ImageFallback({ image: partial, computer: this, configDirectories: [] })
    this.#env = env
    this.#image = image
    this.cgroup = createUserCgroup(env)
    const space = { availableBytes: Number.POSITIVE_INFINITY, charge: () => {} }
    const sandboxFiles = new SandboxFiles({ hostname: this.hostname }, space)
    this.files = containerFiles({
      computer: this,
      image: image.files,
      declaredVolumes: [],
      config: emptyConfig,
      workingDir: '/',
      sandboxFiles: () => sandboxFiles,
      machine: () => new FileSystem([], () => 0),
      imageFiles: () => undefined,
      layerSpace: space,
      memory: undefined,
      onMountAccess: () => {},
      onMissing: (path) => {
        if (systemFile.test(path)) this.missingSystemFile = path
      },
    })
    this.processes = new ProcessTable(this, (process) => void env.spawn(process.run()))
  }

  /** The root file tree: the image's files plus everything that the command wrote. */
  get tree(): FileTree {
    return this.files.mounts.find(({ at }) => at === '')?.tree as FileTree
  }

  /** Undefined until a step is skipped, which may have installed any program. */
  get fallback(): ImageFallback | undefined {
    return this.#unknownTools.size > 0 ? this.#fallback : undefined
  }

  noteMissingProgram(name: string): void {
    if (undescribedProgram.test(name)) this.#unknownTools.add(name)
  }

  recordGap(gap: Gap): string {
    const { handling, kind, name } = gap
    this.hasSkippedWork ||= handling !== 'ignored'
    const isSystemPackage =
      kind === 'package' && /^ap[tk]/.test(this.processes.current?.args[0] ?? '')
    if (handling === 'refused' || (isSystemPackage && !/^lib|-dev$/.test(name)))
      this.#unknownTools.add(kind === 'download' ? `the download from ${name}` : name)
    return recordComponentGap(this.#env, gap)
  }

  now(): Micros {
    return this.#env.clock.wall()
  }

  sleep(delay: Micros): Future<void> {
    return this.#env.clock.sleep(delay, 'build.sleep')
  }

  load<T>(module: LazyModule<T>): Future<T> {
    return this.#env.load(module)
  }

  random(bound: number): number {
    return this.#env.random.below(bound)
  }

  program(name: string): Program {
    const found = name === describedProgramName ? undefined : findProgram(this.#image, name)
    return found ?? ((process) => this.#runUnknownTool(process))
  }

  chargeMemory(): void {}

  onException(name: string, error: unknown): string {
    return this.#env.reportProgramError(name, error)
  }

  /**
   * Stands in for a tool that isn't simulated, such as a compiler or package manager. It succeeds,
   * and creates only the file that `-o` names.
   */
  *#runUnknownTool(process: Process): Task<number> {
    const { args } = process
    const name = args[0]?.split('/').at(-1) ?? ''
    this.#unknownTools.add(name)
    const output = args[args.indexOf('-o') + 1]
    if (args.includes('-o') && output && !output.endsWith('/')) addExecutable(process, output)
    const line = [name, ...args.slice(1)].join(' ')
    yield* process.print(
      this.recordGap(guessedGap('program', name, `simulated: ${line} is taken as done\n`)),
    )
    return 0
  }
}

function offlineNetwork(onAttempt: (host: string) => void): SocketNetwork {
  const fail = <T>(host: string): Future<NetworkResult<T>> => {
    onAttempt(host)
    return Future.resolved({ ok: false, fault: 'name' })
  }
  return {
    address: '127.0.0.1',
    resolve: fail,
    connect: fail,
    http: fail,
    sendMessage: fail,
    openConnection: () => new TcpConnection(''),
    drain: () => Future.resolved(undefined),
    listen: () => true,
    close: () => {},
    sockets: [],
  }
}
