// `crictl ps`, `inspect`, `stop` and `rm`, after cmd/crictl/container.go in
// kubernetes-sigs/cri-tools.
import { formatMicroTime } from '../../../api/machinery/time'
import { argvOf } from '../../../node/runtime/command'
import type { ContainerStatus, Cri, SandboxConfig } from '../../../node/runtime/cri'
import { noPid } from '../../../node/runtime/resources/memory-cgroup'
import { wait } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { CliFailure } from '../../cobra/failure'
import { formatColumns } from '../programs/columns'
import { shimOf } from '../system-processes'
import {
  type CrictlCall,
  type CrictlCommand,
  type CrictlLabels,
  containersOf,
  findById,
  formatAge,
  hasTableOutput,
  limitOf,
  matchesLabels,
  matchesPattern,
  printLines,
  printObject,
  requireOperands,
  truncateId,
} from './call'

const stateNames = { created: 'Created', running: 'Running', exited: 'Exited' }

const podOf = (cri: Cri, { podUid, sandboxId }: ContainerStatus): SandboxConfig | undefined =>
  cri.pod(podUid).sandboxes.find(({ id }) => id === sandboxId)?.config

export function labelsOf(cri: Cri, status: ContainerStatus): CrictlLabels {
  const pod = podOf(cri, status)
  return {
    'io.kubernetes.container.name': status.config.name,
    'io.kubernetes.pod.name': pod?.name,
    'io.kubernetes.pod.namespace': pod?.namespace,
    'io.kubernetes.pod.uid': status.podUid,
  }
}

/** The flags with which `ps` and `inspect` select containers. */
const filters = {
  short: 'aln:p:s:',
  long: {
    all: 'a',
    image: ':',
    label: ':',
    last: 'n',
    latest: 'l',
    name: ':',
    namespace: ':',
    pod: 'p',
    state: 's',
  },
}

function selectContainers({ cri, options }: CrictlCall): readonly ContainerStatus[] {
  const limit = limitOf(options)
  const state = options.value('s')?.toLowerCase() ?? (options.has('a') ? undefined : 'running')
  if (state !== undefined && !/^(created|running|exited|unknown)$/.test(state)) {
    throw new CliFailure('--state should be one of created, running, exited or unknown')
  }
  const image = options.value('image')
  const isSelected = (status: ContainerStatus) =>
    (limit !== undefined || state === undefined || status.state === state) &&
    status.id.startsWith(options.value('id') ?? '') &&
    status.sandboxId.startsWith(options.value('p') ?? '') &&
    (image === undefined || cri.image(image)?.id === cri.image(status.config.image)?.id) &&
    matchesPattern(options.value('name'), status.config.name) &&
    matchesPattern(options.value('namespace'), podOf(cri, status)?.namespace) &&
    matchesLabels(options, labelsOf(cri, status))
  return containersOf(cri).filter(isSelected).slice(0, limit)
}

function summaryOf(cri: Cri, status: ContainerStatus) {
  const { id, config, state, imageName, imageId } = status
  return {
    id,
    metadata: { attempt: config.attempt, name: config.name },
    state: `CONTAINER_${state.toUpperCase()}`,
    image: { image: imageName },
    imageRef: imageId,
    labels: labelsOf(cri, status),
    annotations: config.annotations,
  }
}

const ps: CrictlCommand = {
  rules: {
    short: `${filters.short}o:qrv`,
    long: {
      ...filters.long,
      id: ':',
      'no-trunc': '',
      output: 'o',
      quiet: 'q',
      'resolve-image-path': 'r',
      verbose: 'v',
    },
    ignored: 'v',
    usage: '[command options]',
  },
  *run(call) {
    const { process, cri, options } = call
    const selected = selectContainers(call)
    if (!hasTableOutput(options)) {
      const containers = selected.map((status) => ({
        ...summaryOf(cri, status),
        podSandboxId: status.sandboxId,
        createdAt: `${status.createdAt}000`,
      }))
      return yield* printObject(call, { containers })
    }
    if (options.has('q'))
      return yield* printLines(
        call,
        selected.map(({ id }) => id),
      )
    const format = (id: string) =>
      options.has('no-trunc') ? id.replace(/^.*@/, '') : truncateId(id)
    const rows = selected.map((status) => [
      format(status.id),
      options.has('r') ? status.imageName : format(status.imageId),
      formatAge(status.createdAt, process.computer.now()),
      stateNames[status.state],
      status.config.name,
      String(status.config.attempt),
      format(status.sandboxId),
      podOf(cri, status)?.name ?? '',
      podOf(cri, status)?.namespace ?? '',
    ])
    const titles = ['CONTAINER', 'IMAGE', 'CREATED', 'STATE', 'NAME', 'ATTEMPT', 'POD ID', 'POD']
    yield* process.print(formatColumns([[...titles, 'NAMESPACE'], ...rows]))
  },
}

function statusOf(cri: Cri, status: ContainerStatus): object {
  const { config, createdAt, startedAt, finishedAt, exitCode, reason, message } = status
  const pod = podOf(cri, status)
  const time = (at: number) => (at === 0 ? '0001-01-01T00:00:00Z' : formatMicroTime(at))
  return {
    ...summaryOf(cri, status),
    createdAt: time(createdAt),
    startedAt: time(startedAt),
    finishedAt: time(finishedAt),
    exitCode,
    reason,
    message,
    logPath: `/var/log/pods/${pod?.namespace}_${pod?.name}_${pod?.uid}/${config.name}/${config.attempt}.log`,
    mounts: (config.mounts ?? []).map(({ path, hostPath, readOnly }) => ({
      containerPath: path,
      hostPath,
      readonly: readOnly,
    })),
  }
}

/** Returns the runtime's verbose information about a container. */
function infoOf({ host }: CrictlCall, { id, sandboxId, config }: ContainerStatus): object {
  const running = shimOf(host)?.container(id)
  const variables = Object.entries(config.env)
  const process = running && {
    args: argvOf(running.image, config),
    env: variables.map(([name, value]) => `${name}=${value}`),
  }
  const envs = variables.map(([key, value]) => ({ key, value }))
  return {
    config: { command: config.command, args: config.args, envs },
    pid: running?.machinePidOf(noPid) ?? 0,
    runtimeSpec: { process },
    runtimeType: 'io.containerd.runc.v2',
    sandboxID: sandboxId,
  }
}

const inspect: CrictlCommand = {
  rules: {
    short: `${filters.short}o:q`,
    long: { ...filters.long, output: 'o', quiet: 'q', template: ':' },
    usage: '[command options] CONTAINER-ID [CONTAINER-ID...]',
  },
  *run(call) {
    const { cri, options } = call
    const named = options.operands.map((id) => findById(containersOf(cri), id, 'container'))
    const objects = (named.length > 0 ? named : selectContainers(call)).map((status) => ({
      ...(options.has('q') ? {} : { info: infoOf(call, status) }),
      status: statusOf(cri, status),
    }))
    if (objects.length === 1 || options.has('template')) {
      for (const object of objects) yield* printObject(call, object)
    } else yield* printObject(call, objects)
  },
}

/** Returns the IDs on the command line, or with `--all` those of all containers. */
const targetsOf = (call: CrictlCall): readonly string[] =>
  call.options.has('a') ? containersOf(call.cri).map(({ id }) => id) : requireOperands(call)

const stop: CrictlCommand = {
  rules: {
    short: 'at:',
    long: { all: 'a', timeout: 't' },
    usage: '[command options] CONTAINER-ID [CONTAINER-ID...]',
  },
  *run(call) {
    const grace = seconds(Math.max(0, Math.floor(Number(call.options.value('t')))) || 0)
    for (const prefix of targetsOf(call)) {
      const { id } = findById(containersOf(call.cri), prefix, 'container')
      yield* wait(call.cri.stopContainer(id, grace))
      yield* call.process.print(`${prefix}\n`)
    }
  },
}

const rm: CrictlCommand = {
  rules: {
    short: 'afk',
    long: { all: 'a', force: 'f', 'keep-logs': 'k' },
    ignored: 'k',
    usage: '[command options] CONTAINER-ID [CONTAINER-ID...]',
  },
  *run(call) {
    const { cri, options, process } = call
    const errors: string[] = []
    for (const prefix of targetsOf(call)) {
      const { id, state } = findById(containersOf(cri), prefix, 'container')
      if (state === 'running' && !options.has('f')) {
        errors.push(`container "${prefix}" is running, please stop it first`)
        continue
      }
      yield* wait(cri.stopContainer(id, 0))
      yield* wait(cri.removeContainer(id))
      yield* process.print(`${prefix}\n`)
    }
    if (errors.length > 0) throw new CliFailure(errors.join(', '))
  },
}

export const containerCommands = { inspect, ps, rm, stop }
