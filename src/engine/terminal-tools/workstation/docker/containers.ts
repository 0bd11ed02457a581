// Docker's commands for containers. The only containers are the nodes of kind or minikube.
import { dockerPlace } from '../../../lab/commands/docker'
import { type Task, wait } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { formatCommandLine } from '../../../std/command-line'
import { refusedGap } from '../../../std/gap'
import { TemplateError } from '../../../std/go-template/syntax'
import { defineFlags } from '../../../std/pflag/flags'
import { Expression } from '../../../std/regex/expression'
import { execProgram } from '../../../userland/shell/child'
import type { CommandTable } from '../../cobra/command'
import { CliFailure } from '../../cobra/failure'
import { goTemplatePrinter } from '../../kubectl/printers/go-template'
import { pollInterval } from '../installer/poll'
import { missingSubcommand } from '../missing-subcommands'
import {
  type DockerCall,
  daemonError,
  daemonOf,
  operandsFailure,
  operandsOf,
  printStatus,
  printTable,
} from './call'
import type { NodeContainer } from './host'

const addressTemplate = '{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}'
const defaultFormat =
  'table {{.ID}}\t{{.Image}}\t{{.Command}}\t{{.RunningFor}}\t{{.Status}}\t{{.Ports}}\t{{.Names}}'
const titles = Object.fromEntries(
  ['Image', 'Command', 'State', 'Status', 'Ports', 'Names'].map((name) => [
    name,
    name.toUpperCase(),
  ]),
)

function containersOf(call: DockerCall): readonly NodeContainer[] {
  if (daemonOf(call).place === dockerPlace) return call.host.containers()
  const advice = 'Run "minikube ssh", and then "sudo crictl ps".'
  throw missingSubcommand('containers after minikube docker-env', advice)
}

function missingText(reference: string, command: string | undefined): string {
  if (command === 'inspect') return `error: no such object: ${reference}`
  const prefix = command === 'kill' ? `cannot kill container: ${reference}: ` : ''
  return `${daemonError} ${prefix}No such container: ${reference}`
}

function find(call: DockerCall, reference: string, command?: string): NodeContainer {
  const found = containersOf(call).find(
    ({ name, id }) => name === reference || (reference && id.startsWith(reference)),
  )
  if (!found) throw new CliFailure(missingText(reference, command))
  return found
}

const isRunning = ({ machine }: NodeContainer) => machine.power !== 'off'
const stateOf = (container: NodeContainer) => (isRunning(container) ? 'running' : 'exited')
const notRunning = ({ id }: NodeContainer) => `container ${id} is not running`

/** Runs `action` for each operand, and prints its result or else the operand. */
const forEach = (name: string, action: (call: DockerCall, one: NodeContainer) => Task<unknown>) =>
  function* (call: DockerCall): Task<number> {
    const failed: string[] = []
    for (const reference of operandsOf(call, `docker ${name}`)) {
      try {
        const result = yield* action(call, find(call, reference, name))
        yield* call.process.print(`${result ?? reference}\n`)
      } catch (error) {
        if (!(error instanceof CliFailure) || error.gap) throw error
        yield* printStatus(call.process, error.message)
        failed.push(reference)
      }
    }
    if (name === 'start' && failed.length > 0)
      yield* printStatus(call.process, `failed to start containers: ${failed.join(', ')}`)
    return failed.length > 0 ? 1 : 0
  }

/** Shuts the node down, and cuts its power after the timeout. */
function* stop({ host, process, flags }: DockerCall, { machine }: NodeContainer): Task<void> {
  const timeout = flags.number(flags.has('time') ? 'time' : 'timeout')
  const deadline = process.computer.now() + seconds(timeout)
  if (machine.power !== 'off')
    host.perform({ type: 'powerOff', machine: machine.id, how: 'graceful' })
  while (machine.power === 'shutting-down' && (timeout < 0 || process.computer.now() < deadline))
    yield* wait(process.computer.sleep(pollInterval))
  if (machine.power === 'shutting-down') host.perform({ type: 'powerOff', machine: machine.id })
}

function* start({ host, process }: DockerCall, { machine }: NodeContainer): Task<void> {
  if (machine.power === 'off') host.perform({ type: 'powerOn', machine: machine.id })
  while (machine.power === 'booting') yield* wait(process.computer.sleep(pollInterval))
}

function* restart(call: DockerCall, container: NodeContainer): Task<void> {
  yield* stop(call, container)
  yield* start(call, container)
}

// biome-ignore lint/correctness/useYield: an action is a task, and a power cut takes no time.
function* kill({ host }: DockerCall, container: NodeContainer): Task<void> {
  if (!isRunning(container))
    throw new CliFailure(
      `${daemonError} cannot kill container: ${container.name}: ${notRunning(container)}`,
    )
  host.perform({ type: 'powerOff', machine: container.machine.id })
}

/** Runs the command through ssh, so the node must be reachable. */
function* exec(call: DockerCall): Task<number> {
  const { process, flags } = call
  const [reference = '', program, ...args] = flags.operands
  if (program === undefined) throw operandsFailure('docker exec', 'at least 2 arguments')
  const container = find(call, reference)
  if (!isRunning(container)) throw new CliFailure(`${daemonError} ${notRunning(container)}`)
  if (container.name !== container.machine.id)
    throw missingSubcommand(`docker exec ${reference}`, 'Use a node.')
  if (!/^(root|0)$/.test(flags.text('user'))) throw new CliFailure(refusedGap('option', '--user'))
  const variables = flags.list('env').flatMap((pair) => {
    const value = process.variables.get(pair)
    return pair.includes('=') ? pair : value === undefined ? [] : `${pair}=${value}`
  })
  const notFound = `OCI runtime exec failed: exec failed: unable to start container process: exec: "${program}": ${program.includes('/') ? `stat ${program}: no such file or directory` : 'executable file not found in $PATH'}`
  // The failed call records the missing program, which a test alone wouldn't.
  const script = `cd "$1" || exit 127; error=$2; program=$3; shift 3
which -s "$program" && exec env "$@"; env "$program" 2>/dev/null; echo "$error"; exit 127`
  const words = [flags.text('workdir'), notFound, program, ...variables, program, ...args]
  const options = [flags.is('tty') ? '-t' : '-T', ...(flags.is('interactive') ? [] : ['-n'])]
  const command = formatCommandLine(['exec', 'bash', '-c', script, 'docker', ...words])
  const result = yield* execProgram(process, ['/usr/bin/ssh', ...options, container.name, command])
  if (typeof result === 'number') return result
  throw new CliFailure(`ssh: ${result.why}`, result.code)
}

/** Executes a template of `--format`. An error may be a field or a function that is missing here. */
function format(template: string, fields: object): string {
  try {
    const { text, error } = goTemplatePrinter(template, false)(fields)
    if (!error) return text
  } catch (error) {
    if (!(error instanceof TemplateError)) throw error
  }
  throw new CliFailure(refusedGap('option', `--format ${template}`))
}

// biome-ignore lint/correctness/useYield: an action is a task, and this one only reads.
function* inspect({ flags }: DockerCall, container: NodeContainer): Task<string> {
  if (!flags.has('format'))
    throw missingSubcommand('docker inspect', `Use -f '${addressTemplate}' for a node's address.`)
  const IPAddress = isRunning(container) ? container.machine.ip : ''
  return format(flags.text('format'), {
    Id: container.id,
    Name: `/${container.name}`,
    State: { Running: isRunning(container), Status: stateOf(container) },
    NetworkSettings: { Networks: { [container.network]: { IPAddress } } },
  })
}

function matches(container: NodeContainer, key: string, value: string): boolean {
  if (key === 'status') return stateOf(container) === value
  if (key === 'ancestor') return container.image === value
  if (key === 'network') return container.network === value
  if (key === 'id') return container.id.startsWith(value)
  if (key === 'label') return container.labels.some((one) => `${one}=`.startsWith(`${value}=`))
  if (key !== 'name') throw new CliFailure(refusedGap('option', `--filter ${key}`))
  const pattern = Expression.compile(value, { kind: 're2' })
  return (
    pattern instanceof Expression && ['', '/'].some((slash) => pattern.exec(slash + container.name))
  )
}

function* list(call: DockerCall): Task<void> {
  const { host, flags, process } = call
  const filters = flags.list('filter').map((filter) => filter.split(/=(.*)/s) as [string, string?])
  const showsAll = flags.is('all') || filters.some(([key]) => key === 'status')
  // A container must match every label, but only one value of each other key.
  const isSelected = (container: NodeContainer) =>
    filters.every((filter) =>
      filters.some(
        ([key, value = '']) =>
          (key === 'label' ? value === filter[1] : true) &&
          key === filter[0] &&
          matches(container, key, value),
      ),
    )
  const rows = containersOf(call)
    .filter((container) => (showsAll || isRunning(container)) && isSelected(container))
    .map((container) => {
      const age = formatAge(host.now() - container.machine.powerSince)
      return {
        ID: container.id.slice(0, 12),
        Image: container.image,
        Command: `"${container.command}…"`,
        RunningFor: `${formatAge(host.now())} ago`,
        State: stateOf(container),
        Status: isRunning(container) ? `Up ${age}` : `Exited (137) ${age} ago`,
        Ports: isRunning(container) ? container.ports.join(', ') : '',
        Names: container.name,
      }
    })
  const given = flags.is('quiet')
    ? '{{.ID}}'
    : flags.text('format').replace(/^(table)?$/, defaultFormat)
  if (/^(json|\{\{ *json \. *\}\})$/.test(given))
    return yield* process.print(rows.map((row) => `${JSON.stringify(row)}\n`).join(''))
  const template = given
    .replace(/^table */, '')
    .replaceAll('\\t', '\t')
    .replaceAll('\\n', '\n')
  const lines = rows.map((row) => format(template, row))
  if (!given.startsWith('table'))
    return yield* process.print(lines.map((line) => `${line}\n`).join(''))
  yield* printTable(
    process,
    [format(template, { ...titles, ID: 'CONTAINER ID', RunningFor: 'CREATED' }), ...lines].map(
      (line) => line.split('\t'),
    ),
  )
}

/** go-units' `HumanDuration`, up to days. */
function formatAge(micros: number): string {
  const count = Math.floor(micros / seconds(1))
  const [minutes, hours] = [Math.floor(count / 60), Math.round(count / 3600)]
  if (count < 60) return ['Less than a second', '1 second'][count] ?? `${count} seconds`
  if (minutes < 60) return minutes === 1 ? 'About a minute' : `${minutes} minutes`
  if (hours < 48) return hours === 1 ? 'About an hour' : `${hours} hours`
  return `${Math.floor(hours / 24)} days`
}

const stopFlags = defineFlags({ int: 'time t|timeout=10' })

export const containerCommands: CommandTable<DockerCall> = {
  exec: {
    run: exec,
    flags: defineFlags({
      array: 'e|env',
      bool: 'i|interactive privileged t|tty',
      string: 'u|user=root w|workdir=/',
    }),
    flagParsing: 'leading',
  },
  inspect: { run: forEach('inspect', inspect), flags: defineFlags({ string: 'f|format' }) },
  kill: { run: forEach('kill', kill) },
  ps: {
    run: list,
    flags: defineFlags({ array: 'f|filter', bool: 'a|all q|quiet', string: 'format' }),
  },
  restart: { run: forEach('restart', restart), flags: stopFlags },
  start: { run: forEach('start', start) },
  stop: { run: forEach('stop', stop), flags: stopFlags },
}
