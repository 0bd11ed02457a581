// `crictl logs` and `exec`, after cmd/crictl/logs.go and exec.go in kubernetes-sigs/cri-tools.

import { formatMicroTime, parseTime } from '../../../api/machinery/time'
import { ReceiveBuffer } from '../../../client/receive-buffer'
import type { ContainerStatus, ExecSession, LogLine } from '../../../node/runtime/cri'
import { firstOf, type Task, wait } from '../../../sim/task'
import type { Micros } from '../../../sim/time'
import { type Bytes, bytesOf } from '../../../std/bytes'
import { parseGoDuration } from '../../../std/go-duration'
import type { Process } from '../../../userland/shell/process'
import { CliFailure } from '../../cobra/failure'
import { BackgroundRead } from '../../kubectl/pods/background-read'
import { type CrictlCall, type CrictlCommand, containersOf, findById } from './call'

/** Returns the time that `--since` names, as a duration or a timestamp. */
function sinceOf({ options, process }: CrictlCall): Micros {
  const text = options.value('since')
  if (!text) return 0
  const duration = parseGoDuration(text)
  if (typeof duration === 'number') return process.computer.now() - duration
  const time = parseTime(text) ?? parseTime(`${text}Z`)
  if (time === undefined)
    throw new CliFailure(`failed to parse value as time or duration: "${text}"`)
  return time
}

function findLogSource({ cri, options }: CrictlCall): ContainerStatus {
  const all = containersOf(cri)
  const found = findById(all, options.operands[0], 'container')
  if (!options.has('p')) return found
  const { name, attempt } = found.config
  const previous = all.find(
    ({ podUid, config }) =>
      podUid === found.podUid && config.name === name && config.attempt === attempt - 1,
  )
  if (!previous) throw new CliFailure(`previous terminated container ${name} not found`)
  return previous
}

const logs: CrictlCommand = {
  rules: {
    short: 'fprs:t',
    long: {
      follow: 'f',
      'limit-bytes': ':',
      previous: 'p',
      reopen: 'r',
      since: ':',
      stream: 's',
      tail: ':',
      timestamps: 't',
    },
    ignored: 'r s',
    usage: '[command options] CONTAINER-ID',
  },
  *run(call) {
    const { process, cri, options } = call
    const { id, state } = findLogSource(call)
    const since = sinceOf(call)
    const countOf = (text = '') => (/^\d+$/.test(text) ? Number(text) : Number.POSITIVE_INFINITY)
    const format = ({ at, text, isPartial }: LogLine) =>
      `${options.has('t') ? `${formatMicroTime(at)} ` : ''}${text}${isPartial ? '' : '\n'}`
    const encode = (lines: readonly LogLine[]) =>
      bytesOf(lines.flatMap((line) => (line.at >= since ? format(line) : [])).join(''))
    const stored = cri.logs(id) ?? []
    const buffer = new ReceiveBuffer<Bytes | undefined>()
    buffer.push(encode(stored.slice(Math.max(0, stored.length - countOf(options.value('tail'))))))
    const follower = {
      // Drop log lines while the buffer is full. A slow reader also loses lines when a real log is
      // rotated.
      lines: (added: readonly LogLine[]) => {
        const bytes = encode(added)
        if (!buffer.isFull) buffer.push(bytes, bytes.length)
      },
      end: () => buffer.push(undefined),
    }
    const stop = options.has('f') && state === 'running' ? cri.followLogs(id, follower) : undefined
    if (!stop) follower.end()
    try {
      for (let left = countOf(options.value('limit-bytes')); left > 0;) {
        const bytes = yield* wait(buffer.receive())
        if (bytes === undefined) return
        yield* process.write(bytes.slice(0, left))
        left -= bytes.length
      }
    } finally {
      stop?.()
    }
  },
}

/** Connects a process's streams to an exec session, and returns the command's exit code. */
function* relay(process: Process, session: ExecSession, hasInput: boolean): Task<number> {
  type Message = readonly [stream: 'stdout' | 'stderr', bytes: Bytes] | number
  const received = new ReceiveBuffer<Message>(({ type }) => session.setPaused(type === 'pause'))
  session.onOutput = (stream, bytes) => received.push([stream, bytes], bytes.length)
  session.exited.onDone((code) => received.push(code))
  let read = hasInput ? new BackgroundRead(process.input) : undefined
  for (let next = received.receive(); ;) {
    while (read?.bytes !== undefined) {
      const bytes: Bytes = read.bytes
      if (bytes === '') session.closeInput()
      else session.write(bytes)
      read = bytes === '' ? undefined : new BackgroundRead(process.input)
    }
    yield* wait(firstOf(next, ...(read?.blockedOn ? [read.blockedOn] : [])))
    read?.resume()
    if (!next.done) continue
    const message = next.value as Message
    if (typeof message === 'number') return message
    next = received.receive()
    yield* (message[0] === 'stderr' ? process.errors : process.output).write(message[1])
  }
}

const exec: CrictlCommand = {
  rules: {
    short: '+ist',
    long: { interactive: 'i', sync: 's', timeout: ':', tty: 't' },
    ignored: 'timeout',
    redundant: 's',
    usage: '[command options] CONTAINER-ID COMMAND [ARG...]',
  },
  *run({ process, cri, options }) {
    const [prefix, ...command] = options.operands
    const { id } = findById(containersOf(cri), prefix, 'container')
    if (command.length === 0) throw new CliFailure('please specify a command to execute')
    const [stdin, tty] = [options.has('i'), options.has('t')]
    const opened = cri.openExec(id, { command, stdin, tty, guesses: !process.isTyped })
    const context = `execing command in container ${prefix}`
    if (!opened.ok) throw new CliFailure(`${context}: ${opened.error}`)
    const terminal = tty && stdin ? process.terminal : undefined
    if (terminal) {
      terminal.isRaw = true
      opened.value.resize(terminal.columns, terminal.rows)
    }
    try {
      const code = yield* relay(process, opened.value, stdin)
      if (code !== 0) throw new CliFailure(`${context}: command terminated with exit code ${code}`)
    } finally {
      if (terminal) terminal.isRaw = false
      if (!opened.value.exited.done) opened.value.kill()
    }
  },
}

export const streamCommands = { exec, logs }
