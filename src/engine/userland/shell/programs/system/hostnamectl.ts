// systemd's `hostnamectl`.
import type { Task } from '../../../../sim/task'
import { hardwareOf } from '../../hardware'
import { hostnameOf } from '../../namespaces'
import { parseOptions, reportGap, unknownGap } from '../../options'
import type { Process } from '../../process'
import { setHostname } from './machine'

export function* hostnamectl(process: Process): Task<number> {
  const options = yield* parseOptions(process, {
    short: '',
    long: { static: '', transient: '' },
    operandsMax: 2,
    usage: '[--static] [status | hostname [NAME]]',
  })
  if (typeof options === 'number') return options
  const [verb = 'status', newName] = options.operands
  if (/^(set-)?hostname$/.test(verb) && newName) return yield* setHostname(process, newName)
  if (verb !== 'status' && verb !== 'hostname') {
    yield* reportGap(process, unknownGap('program', `hostnamectl ${verb}`))
    return 1
  }
  const { kernel, architecture } = hardwareOf(process.computer)
  const release = process.files.read('/etc/os-release')
  const status = ` Static hostname: ${hostnameOf(process)}
Operating System: ${/^PRETTY_NAME="(.*)"/m.exec(release.ok ? release.value : '')?.[1] ?? 'Linux'}
          Kernel: Linux ${kernel}
    Architecture: ${architecture === 'x86_64' ? 'x86-64' : 'arm64'}`
  const isNameOnly = verb === 'hostname' || options.has('static') || options.has('transient')
  yield* process.print(`${isNameOnly ? hostnameOf(process) : status}\n`)
  return 0
}
