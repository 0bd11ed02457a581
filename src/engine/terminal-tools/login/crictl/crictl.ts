// The `crictl` program, after cmd/crictl/main.go in kubernetes-sigs/cri-tools. It uses urfave/cli,
// whose syntax and messages differ from cobra's.

import { optionNames, unreadGap } from '../../../api/machinery/not-simulated'
import { majorMinor } from '../../../api/machinery/releases'
import { type Cri, criServiceName, validateEndpoint } from '../../../node/runtime/cri'
import type { ProcessEnv } from '../../../sim/process'
import type { Task } from '../../../sim/task'
import { bytesOf, textOf } from '../../../std/bytes'
import { refusedGap } from '../../../std/gap'
import { Options, parseOptionsInto } from '../../../userland/shell/getopt'
import type { OptionRules } from '../../../userland/shell/options'
import type { Process, Program } from '../../../userland/shell/process'
import { CliFailure, exitCodeOf } from '../../cobra/failure'
import { type CrictlCommand, printLines, printObject } from './call'
import { containerCommands } from './containers'
import { imageCommands } from './images'
import { podCommands } from './pods'
import { stats } from './stats'
import { streamCommands } from './streams'

const globalRules: OptionRules = {
  short: '+c:Dhi:r:t:v',
  long: {
    config: 'c',
    debug: 'D',
    help: 'h',
    'image-endpoint': 'i',
    'runtime-endpoint': 'r',
    timeout: 't',
    version: 'v',
  },
  ignored: 'D',
  redundant: 't',
  usage: '[global options] command [command options]',
}

const info: CrictlCommand = {
  rules: {
    short: 'o:q',
    long: { output: 'o', quiet: 'q', template: ':' },
    redundant: 'q',
    usage: '[command options]',
  },
  run(call) {
    const { networkReady, networkReason: reason, networkMessage: message } = call.cri.status()
    const conditions = [
      { type: 'RuntimeReady', status: true, reason: '', message: '' },
      { type: 'NetworkReady', status: networkReady, reason, message },
    ]
    return printObject(call, { status: { conditions } })
  },
}

const version: CrictlCommand = {
  rules: { short: '', usage: '' },
  run: (call) =>
    printLines(call, [
      'Version:  0.1.0',
      `RuntimeName:  ${call.cri.name}`,
      `RuntimeVersion:  v${call.cri.version}`,
      'RuntimeApiVersion:  v1',
    ]),
}

const commands = new Map<string, CrictlCommand>(
  Object.entries({
    ...containerCommands,
    ...podCommands,
    ...imageCommands,
    ...streamCommands,
    info,
    stats,
    version,
  }),
)
const unsimulatedCommands =
  optionNames(`attach checkpoint completion config create events imagefsinfo
  metricdescs metricsp port-forward run runp runtime-config start statsp update update-runtime-config`)

function usageOf(name: string, { usage, long = {} }: OptionRules): string {
  const flags = Object.entries(long).map(([flag, short]) => {
    return `   --${flag}${/^\w/.test(short) ? `, -${short}` : ''}\n`
  })
  const list = name === '' ? `COMMANDS:\n   ${[...commands.keys()].sort().join(', ')}\n\n` : ''
  return `USAGE:\n   crictl ${`${name} ${usage}`.trim()}\n\n${list}OPTIONS:\n${flags.join('')}`
}

/**
 * Creates the `crictl` program, which calls the machine's container runtime through the CRI, as the
 * kubelet does.
 */
export function crictl(env: ProcessEnv): Program {
  return (process) =>
    exitCodeOf(process.computer, runCommand(env, process), ({ message }) =>
      process.errors.write(bytesOf(`FATA[0000] ${message.replaceAll('\n', ' ')}\n`)),
    )
}

function* parseFlags(process: Process, rules: OptionRules, args: readonly string[]): Task<Options> {
  const options = new Options()
  const error = parseOptionsInto(options, args, rules)?.busybox
  if (error !== undefined) {
    const reason = error.includes('requires') ? 'needs an argument' : 'provided but not defined'
    throw new CliFailure(`flag ${reason}: -${/: ([^=]*)/.exec(error)?.[1]}`)
  }
  const gap = unreadGap(options.entries, rules)
  if (gap) yield* process.errors.write(`WARN[0000] ${process.computer.recordGap(gap)}\n`)
  return options
}

function* runCommand(env: ProcessEnv, process: Process): Task<number> {
  const global = yield* parseFlags(process, globalRules, process.args.slice(1))
  const [word = 'help', ...args] = global.operands
  const name = /^(image|img)$/.test(word) ? 'images' : word
  const command = commands.get(name)
  if (unsimulatedCommands.includes(name)) {
    throw new CliFailure(refusedGap('program', `crictl ${name}`))
  }
  if (global.has('v') || global.has('h') || !command) {
    yield* process.print(
      global.has('v') ? `crictl version v${majorMinor}.0\n` : usageOf('', globalRules),
    )
    return command || name === 'help' ? 0 : 1
  }
  if (/^(help|-h|--help)$/.test(args[0] ?? '')) {
    yield* process.print(usageOf(name, command.rules))
    return 0
  }
  const options = yield* parseFlags(process, command.rules, args)
  yield* command.run({ process, host: env.host, cri: connect(env, process, global), options })
  return 0
}

/** Returns the runtime at the endpoint from the flags, the environment or the configuration file. */
function connect({ host }: ProcessEnv, { files, variables }: Process, global: Options): Cri {
  const file = files.read(global.value('c') ?? '/etc/crictl.yaml')
  const [, configured] =
    /^runtime-endpoint: *"?([^"\s]*)/m.exec(file.ok ? textOf(file.value) : '') ?? []
  const endpoint = global.value('r') ?? variables.get('CONTAINER_RUNTIME_ENDPOINT') ?? configured
  const cri = host.find<Cri>(criServiceName)
  if (!cri || files.user.uid !== 0) {
    const reason = cri ? 'permission denied' : 'connection refused'
    throw new CliFailure(`validate service connection: connect: ${reason}`)
  }
  const { socket } = cri
  const error =
    validateEndpoint(endpoint ?? '', socket) ?? validateEndpoint(global.value('i') ?? '', socket)
  if (error !== undefined) throw new CliFailure(error)
  return cri
}
