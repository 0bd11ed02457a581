import type { EmbeddedKubeconfig } from '../../api/pki/kubeconfig'
import type { Connection, HiddenReason } from '../../client/connection'
import type { ApiRequest } from '../../client/request'
import type { LabCommand, TypedLine, TypedLineResult } from '../../lab/commands/commands'
import type { DirectoryFile } from '../../lab/inspections/charts'
import type {
  CarryOver,
  CompletionInspection,
  FilesInspection,
} from '../../lab/inspections/inspection'
import type { ProgramBody } from '../../lab/lab'
import type { HomeFile } from '../../lab/runs/outcome'
import { isExam } from '../../lab/spec/spec'
import type { UserImages } from '../../node/runtime/images/user-images'
import type { Machine } from '../../sim/machine'
import type { ProcessEnv } from '../../sim/process'
import type { Future } from '../../sim/task'
import { bytesOf, textOf } from '../../std/bytes'
import type { HostComputer } from '../../terminal-tools/login/host-computer'
import { examBashrc } from '../../terminal-tools/login/installed-tools'
import { type LoginOptions, machineComputer } from '../../terminal-tools/login/machine-computer'
import type { DockerHost } from '../../terminal-tools/workstation/docker/host'
import { examHelp, workstationHelp } from '../../terminal-tools/workstation/help-program'
import type { InstallerState } from '../../terminal-tools/workstation/installer/host'
import { editableSizeMax, isSyncedFile } from '../../terminal-tools/workstation/synced-files'
import { userTools } from '../../terminal-tools/workstation/user-tools'
import { createWorkstation, home, owner } from '../../terminal-tools/workstation/workstation'
import { errorText, type FileResult } from '../../userland/files/errno'
import type { UserFiles } from '../../userland/files/file-system'
import { makePath } from '../../userland/files/make-path'
import type { Program } from '../../userland/shell/process'
import { masterName } from '../addresses'
import { BrowserLauncher } from '../browser/launcher'
import { type LabHost, labProgram } from '../lab-program/lab-program'
import { machineNetwork } from '../machine-network'
import { listFiles } from '../user-actions/home-files'
import { copyHome, outlivesCluster } from './carry-over'
import { ContextNamespace } from './context-namespace'
import { dockerHost } from './docker-host'
import { Downloads, recordFailure } from './downloads'
import { hostAdvice } from './host-advice'
import { kubectlDial } from './kubectl-dial'
import { MachineConsole } from './machine-console'
import { minikubeFiles, minikubeHost } from './minikube-host'
import { PortForwards } from './port-forwards'
import { type RootSession, rootSession } from './root-session'
import { exitFrame, type OnFrame, Shells } from './shells'
import { fileAt, Uploads, uploadIn } from './uploads'
import { workstationPlugin } from './workstation-network'

interface LaptopOptions {
  readonly images: UserImages
  readonly kubeconfig: EmbeddedKubeconfig
  /** The settings of a login on the first master. */
  readonly masterLogin: () => LoginOptions
}

/**
 * The user's shells and home directory. They are on the workstation, or in an exam cluster on the
 * first master.
 */
export class Laptop {
  readonly downloads = new Downloads()
  readonly installer: InstallerState = {}
  readonly browser: BrowserLauncher
  readonly forwards: PortForwards
  readonly uploads: Uploads
  readonly #env: ProcessEnv
  readonly #kubeconfig: EmbeddedKubeconfig
  /** Undefined unless this is an exam cluster. */
  readonly #console: MachineConsole | undefined
  #workstation: { readonly computer: HostComputer; readonly shells: Shells } | undefined
  readonly #lab: LabHost
  readonly #docker: DockerHost
  readonly #contextNamespace = new ContextNamespace()
  /** The content that the page last uploaded to each top-level file, by name. */
  readonly #uploaded = new Map<string, string>()
  /**
   * The `hiddenReason` of the latest input to any shell. It is shared by all of them, so that it also
   * applies to background jobs and over ssh.
   */
  #hiddenReason: HiddenReason | undefined

  constructor(env: ProcessEnv, { kubeconfig, images, masterLogin }: LaptopOptions, lab: LabHost) {
    this.#lab = lab
    this.uploads = new Uploads(lab.sim)
    this.#docker = dockerHost(env, lab, { images, state: this.installer })
    this.#env = env
    this.#kubeconfig = kubeconfig
    const network = () => this.#startWorkstation().computer.network
    const localNetwork = () => (this.#console ? this.#console.network : network())
    this.forwards = new PortForwards(lab)
    const lostForwards = this.forwards.lost
    this.browser = new BrowserLauncher({ env, lab, network, localNetwork, lostForwards })
    if (!isExam(lab.spec)) return
    // Like an uploaded file, the installed one needs saving only after a change.
    this.#uploaded.set('.bashrc', examBashrc)
    const machine = lab.sim.machine(masterName(lab.spec, 1)) as Machine
    this.#console = new MachineConsole(env, {
      machine,
      logIn: () => this.logIn(machine.id, masterLogin),
      workstation: () => this.#startWorkstation().shells,
    })
  }

  type(line: TypedLine): Future<TypedLineResult> {
    this.#hiddenReason = undefined
    return this.#shells.type(line)
  }

  closeShell(session: string): void {
    const shells = this.#console ?? this.#workstation?.shells
    shells?.closeShell(session)
  }

  /**
   * Writes a file in the user's home directory, and creates the missing directories of a relative
   * path. `command` is undefined for the file of a button's command. Returns an error message on
   * failure.
   */
  write(path: string, text: string, command?: LabCommand): string | undefined {
    return this.#changeHome((files) => {
      if (!path.includes('/')) this.#uploaded.set(path, bytesOf(text))
      makeParents(files, path)
      return writeError(path, this.uploads.write(files, path, text, command))
    })
  }

  /** Creates a new directory in the user's home directory. Returns an error message on failure. */
  writeDirectory(path: string, contents: readonly DirectoryFile[]): string | undefined {
    return this.#changeHome((files) => {
      const made = files.makeDirectory(path)
      if (!made.ok) return `${path}: ${errorText(made.error)}`
      for (const { name, data } of contents) {
        const filePath = `${path}/${name}`
        makeParents(files, filePath)
        const error = writeError(filePath, files.write(filePath, data))
        if (error) return error
      }
      return undefined
    })
  }

  #changeHome(change: (files: UserFiles) => string | undefined): string | undefined {
    if (this.#console) return this.#console.changeHome(change)
    return change(this.#startWorkstation().computer.files.for(owner, home))
  }

  /** Undefined until the user's computer is first used. */
  get homeDirectory(): UserFiles | undefined {
    return this.#console ? this.#console.home() : this.#workstation?.computer.files.for(owner, home)
  }

  /** The namespace of the current context in `~/.kube/config`. Empty if the user's kubectl may use another. */
  get kubectlNamespace(): string {
    if ((this.#console ?? this.#workstation?.shells)?.exportsKubeconfig) return ''
    const files = this.homeDirectory
    return files ? this.#contextNamespace.read(files) : 'default'
  }

  /** Reads a file in the user's home directory. Undefined if there is no such file. */
  read(path: string): string | undefined {
    const content = this.homeDirectory?.read(path)
    return content?.ok ? content.value : undefined
  }

  /**
   * Lists the files that commands wrote in the home directory. Top-level files that the page
   * uploaded are omitted, because the run's journal and the editor's tabs have them.
   */
  describeFiles(): readonly HomeFile[] {
    const files = this.homeDirectory
    return files ? listFiles(files, (path, content) => this.#uploaded.get(path) !== content) : []
  }

  /** Whether a file is the user's own, and has a text from the page that nothing has read. */
  hasUnreadText(path: string): boolean {
    const files = this.homeDirectory
    const upload = files && uploadIn(fileAt(files, path))
    return upload?.isOwn === true && !upload.isUsed
  }

  /**
   * Lists the user's home directory, with the content of the files that the page's editor can open.
   * The list is empty until the user's computer is first used.
   */
  homeFiles(): FilesInspection {
    const files = this.homeDirectory
    const names = files?.list('.')
    const listed = names?.ok ? names.value.filter((name) => !name.startsWith('.')) : []
    return {
      kind: 'files',
      files: listed.map((name) => {
        const read = isSyncedFile(name) ? files?.read(name) : undefined
        if (!read?.ok || read.value.length > editableSizeMax) return { name }
        return { name, text: textOf(read.value) }
      }),
    }
  }

  carryOver(): CarryOver {
    const files = this.homeDirectory
    const images = this.#lab.actions.setup.commands.filter(outlivesCluster)
    return { kind: 'carryOver', commands: [...(files ? copyHome(files) : []), ...images] }
  }

  /** Opens an interactive shell on a terminal. */
  open({ query, guesses }: Pick<ApiRequest, 'query' | 'guesses'>, onFrame: OnFrame): Connection {
    onFrame({ type: 'open' })
    const commands = this.#lab.actions.terminalCommands
    const request = { name: query?.shell ?? '', resumes: query?.resume === 'true', commands }
    const terminal = this.#shells.open(
      { ...request, directory: query?.directory, guesses },
      onFrame,
    )
    return {
      send: (input) => {
        if (input.type === 'bytes') this.#hiddenReason = input.hiddenReason
        terminal.send(input)
      },
      isWaiting: () => terminal.isWaiting?.() ?? true,
    }
  }

  /** Undefined if no interactive shell with that name is open. */
  complete(shell: string, line: string): Future<CompletionInspection> | undefined {
    const machines = this.#lab.sim.machines.map(({ id }) => id)
    return (this.#console ?? this.#workstation?.shells)?.complete(shell, line, machines)
  }

  /** Writes a request's files, and runs its command without a terminal. */
  run(request: ApiRequest, onFrame: OnFrame): Connection {
    onFrame({ type: 'open' })
    const { files = {} } = (request.body ?? {}) as ProgramBody
    for (const [path, text] of Object.entries(files)) {
      const error = this.write(path, String(text))
      if (error === undefined) continue
      onFrame({ type: 'bytes', channel: 2, bytes: `${error}\n` })
      onFrame(exitFrame(1))
      return { send: () => {} }
    }
    return this.#shells.run(request, onFrame)
  }

  /** Returns root's session on a running machine of an exam cluster, for the console or for sshd. */
  logIn(machine: string, options: () => LoginOptions): RootSession {
    return rootSession(this.#lab.sim.machine(machine) as Machine, (env) =>
      machineComputer(env, options(), this.#tools(env, examHelp)),
    )
  }

  get #shells(): MachineConsole | Shells {
    return this.#console ?? this.#startWorkstation().shells
  }

  #tools(env: ProcessEnv, help: Program) {
    const { actions, trafficDeps, commandLog } = this.#lab
    const tools = userTools(env, {
      dial: kubectlDial(env, actions),
      onExit: (args, error) => actions.recordKubectl(args, error),
      onWriteEnd: (end) =>
        actions.recordWrite(end, env.causes.currentAction?.id ?? 0, env.clock.monotonic()),
      onForward: (pod, { local, remote }) => this.forwards.add(pod, local, remote),
      lab: labProgram(this.#lab, () => this.#hiddenReason),
      docker: this.#docker,
      help,
      open: (process) => this.browser.open(process, process.args.slice(1)),
      adviceForHost: (url, program) => hostAdvice(url, program, trafficDeps.ingressHosts),
      download: (url, exited) => recordFailure(env, url, this.downloads.request(url, exited)),
    })
    return { ...tools, commands: commandLog }
  }

  #startWorkstation() {
    if (this.#workstation) return this.#workstation
    const env = this.#env
    const { actions, spec } = this.#lab
    const computer = createWorkstation(env, {
      ...this.#tools(env, workstationHelp),
      kubeconfig: this.#kubeconfig,
      network: machineNetwork(env, workstationPlugin(env)),
      minikubeFiles: minikubeFiles(spec, this.#kubeconfig),
      minikube: {
        ...minikubeHost(this.#lab, {
          dial: kubectlDial(env, actions),
          kubeconfig: this.#kubeconfig,
          state: this.installer,
        }),
        docker: this.#docker,
        openPage: (process, url) => this.browser.open(process, [url]),
      },
    })
    const variables = { HOME: home, USER: 'user', ...(!this.#console && { PS1: '\\w $ ' }) }
    const shells = new Shells(env, { env, computer, user: owner, variables })
    this.#workstation = { computer, shells }
    return this.#workstation
  }
}

/** Creates the missing directories of a relative path. */
function makeParents(files: UserFiles, path: string): void {
  const end = path.lastIndexOf('/')
  if (end > 0 && !path.startsWith('/')) makePath(files, `${files.cwd}/${path.slice(0, end)}`)
}

const writeError = (path: string, written: FileResult): string | undefined =>
  written.ok ? undefined : `${path}: ${errorText(written.error)}`
