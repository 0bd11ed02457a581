// `crictl pods`, `inspectp`, `stopp` and `rmp`, after cmd/crictl/sandbox.go in
// kubernetes-sigs/cri-tools.
import { formatMicroTime } from '../../../api/machinery/time'
import type { SandboxStatus } from '../../../node/runtime/cri'
import { wait } from '../../../sim/task'
import { CliFailure } from '../../cobra/failure'
import { formatColumns } from '../programs/columns'
import { shimOf } from '../system-processes'
import {
  type CrictlCall,
  type CrictlCommand,
  type CrictlLabels,
  findById,
  formatAge,
  hasTableOutput,
  limitOf,
  matchesLabels,
  matchesPattern,
  printLines,
  printObject,
  requireOperands,
  sandboxesOf,
  truncateId,
} from './call'

const labelsOf = ({ config }: SandboxStatus): CrictlLabels => ({
  ...config.labels,
  'io.kubernetes.pod.name': config.name,
  'io.kubernetes.pod.namespace': config.namespace,
  'io.kubernetes.pod.uid': config.uid,
})

/** The flags that `pods` and `inspectp` share. */
const filters = {
  short: 'ln:o:qs:',
  long: {
    label: ':',
    last: 'n',
    latest: 'l',
    name: ':',
    namespace: ':',
    output: 'o',
    quiet: 'q',
    state: 's',
  },
}

function selectSandboxes({ cri, options }: CrictlCall): readonly SandboxStatus[] {
  const state = options.value('s')?.toLowerCase()
  if (state !== undefined && state !== 'ready' && state !== 'notready') {
    throw new CliFailure('--state should be ready or notready')
  }
  const isSelected = (sandbox: SandboxStatus) =>
    (state === undefined || sandbox.ready === (state === 'ready')) &&
    sandbox.id.startsWith(options.value('id') ?? '') &&
    matchesPattern(options.value('name'), sandbox.config.name) &&
    matchesPattern(options.value('namespace'), sandbox.config.namespace) &&
    matchesLabels(options, labelsOf(sandbox))
  return sandboxesOf(cri).filter(isSelected).slice(0, limitOf(options))
}

function summaryOf(sandbox: SandboxStatus) {
  const { name, namespace, uid, attempt, handler = '' } = sandbox.config
  return {
    id: sandbox.id,
    metadata: { attempt, name, namespace, uid },
    state: sandbox.ready ? 'SANDBOX_READY' : 'SANDBOX_NOTREADY',
    labels: labelsOf(sandbox),
    runtimeHandler: handler,
  }
}

const pods: CrictlCommand = {
  rules: {
    short: `${filters.short}v`,
    long: { ...filters.long, id: ':', 'no-trunc': '', verbose: 'v' },
    ignored: 'v',
    usage: '[command options]',
  },
  *run(call) {
    const { process, options } = call
    const selected = selectSandboxes(call)
    if (!hasTableOutput(options)) {
      const items = selected.map((pod) => ({ ...summaryOf(pod), createdAt: `${pod.createdAt}000` }))
      return yield* printObject(call, { items })
    }
    if (options.has('q'))
      return yield* printLines(
        call,
        selected.map(({ id }) => id),
      )
    const rows = selected.map(({ id, ready, createdAt, config }) => [
      options.has('no-trunc') ? id : truncateId(id),
      formatAge(createdAt, process.computer.now()),
      ready ? 'Ready' : 'NotReady',
      config.name,
      config.namespace,
      String(config.attempt),
      config.handler || '(default)',
    ])
    const titles = ['POD ID', 'CREATED', 'STATE', 'NAME', 'NAMESPACE', 'ATTEMPT', 'RUNTIME']
    yield* process.print(formatColumns([titles, ...rows]))
  },
}

const inspectp: CrictlCommand = {
  rules: {
    short: filters.short,
    long: { ...filters.long, template: ':' },
    usage: '[command options] POD-ID [POD-ID...]',
  },
  *run(call) {
    const { cri, host, options } = call
    const named = options.operands.map((id) => findById(sandboxesOf(cri), id, 'sandbox'))
    const objects = (named.length > 0 ? named : selectSandboxes(call)).map((sandbox) => {
      const { id, ip, secondIp, createdAt, config } = sandbox
      const shimPid = shimOf(host)?.sandboxes.get(id)?.pid
      const additionalIps = secondIp && !config.hostNetwork ? [{ ip: secondIp }] : []
      const network = { additionalIps, ip: config.hostNetwork ? '' : ip }
      return {
        ...(options.has('q') ? {} : { info: { pid: shimPid === undefined ? 0 : shimPid + 1 } }),
        status: { ...summaryOf(sandbox), createdAt: formatMicroTime(createdAt), network },
      }
    })
    if (objects.length === 1 || options.has('template')) {
      for (const object of objects) yield* printObject(call, object)
    } else yield* printObject(call, objects)
  },
}

const stopp: CrictlCommand = {
  rules: { short: '', usage: 'POD-ID [POD-ID...]' },
  *run(call) {
    for (const prefix of requireOperands(call)) {
      yield* wait(call.cri.stopPodSandbox(findById(sandboxesOf(call.cri), prefix, 'sandbox').id))
      yield* call.process.print(`Stopped sandbox ${prefix}\n`)
    }
  },
}

const rmp: CrictlCommand = {
  rules: {
    short: 'af',
    long: { all: 'a', force: 'f' },
    usage: '[command options] POD-ID [POD-ID...]',
  },
  *run(call) {
    const { cri, options, process } = call
    const prefixes = options.has('a') ? sandboxesOf(cri).map(({ id }) => id) : requireOperands(call)
    const errors: string[] = []
    for (const prefix of prefixes) {
      const { id, ready } = findById(sandboxesOf(cri), prefix, 'sandbox')
      if (ready && !options.has('f')) {
        errors.push(`pod sandbox "${prefix}" is running, please stop it first`)
        continue
      }
      if (ready) {
        yield* wait(cri.stopPodSandbox(id))
        yield* process.print(`Stopped sandbox ${prefix}\n`)
      }
      yield* wait(cri.removePodSandbox(id))
      yield* process.print(`Removed sandbox ${prefix}\n`)
    }
    if (errors.length > 0) throw new CliFailure(errors.join(', '))
  },
}

export const podCommands = { inspectp, pods, rmp, stopp }
