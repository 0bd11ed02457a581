import { scriptDigest } from '../../lab/inspections/scripts'
import type { PodProgramContext } from '../../node/runtime/pod-program'
import type { EventCause } from '../../sim/causes'
import type { ProcessEnv, Timer } from '../../sim/process'
import { Channel, Future, type Task, wait } from '../../sim/task'
import { millis, seconds } from '../../sim/time'
import { toByteArray } from '../../std/bytes'
import { decodeText } from '../../std/decode-text'
import { parseJson } from '../../std/json'
import { budgetSeconds, describeFault } from './faults'
import type { ScriptLog } from './log'
import { Sandbox, type Turn } from './sandbox/sandbox'
import { CallError, fieldsOf, type ScriptFields, stringOf } from './values'

/** The simulated CPU is several times slower than a host, so a busy script can't stall the clock. */
const fuelPerMicro = 10
const budgetFuel = seconds(budgetSeconds) * fuelPerMicro
const timerDelayMsMax = 2 ** 31 - 1
/** The fuel for comparing one cached object with one term of a selector. */
const scanFuel = 100
const pendingMax = 10_000
export const mainPid = 1

/** A call of a method of `k8s`. */
export interface K8sCall {
  readonly name: string
  readonly args: readonly unknown[]
  /** Counts a search of a cache as the script's work. Throws a `CallError` beyond its budget. */
  chargeScan(comparisons: number): void
}

export interface ScriptHost {
  readonly log: ScriptLog
  /** Runs a method of `k8s`. It may throw a `CallError`. */
  call(call: K8sCall): Task<unknown>
}

/** What the script returned, or the text and stack of what it threw. */
export type CallOutcome = { readonly value: ScriptFields } | { readonly error: string }

interface Command {
  /** The subject of an error message: `The reconcile of default/blog`. */
  readonly title: string
  readonly completion: Future<CallOutcome>
  fuel: number
}

/**
 * The event loop of a user's module. It sends `guest.js` one message at a time, lets the CPU time for
 * it pass, and then carries out what the script asked for. After a fault, it ends the container.
 */
export class ScriptLoop {
  readonly #env: ProcessEnv
  readonly #context: PodProgramContext
  readonly #host: ScriptHost
  readonly #sandbox: Sandbox
  readonly #inbox = new Channel<{ readonly message: object; readonly cause: EventCause }>()
  readonly #timers = new Map<unknown, Timer>()
  #pendingCalls = 0
  #chargedBytes = 0
  /** The engine's work for the script since its last turn. */
  #owedFuel = 0
  #command: Command | undefined

  constructor(env: ProcessEnv, context: PodProgramContext, host: ScriptHost) {
    this.#env = env
    this.#context = context
    this.#host = host
    this.#sandbox = new Sandbox({
      seed: env.random.below(2 ** 31),
      nowMs: () => Math.floor(env.clock.wall() / millis(1)),
      readModule: this.#readModule,
    })
    env.spawn(this.#loop())
  }

  readonly #readModule = (path: string): string | undefined => {
    const file = this.#context.files.read(path)
    const decoded = file.ok ? decodeText(toByteArray(file.value)) : undefined
    return decoded && 'text' in decoded ? decoded.text : undefined
  }

  /** Undefined if the file can't be read. */
  digestOf(path: string): string | undefined {
    const text = this.#readModule(path)
    return text === undefined ? undefined : scriptDigest(text)
  }

  /** Runs a command of `guest.js`. Wait for it before the next. */
  run(type: 'load' | 'reconcile', value: unknown, title: string): Future<CallOutcome> {
    this.#command = { title, completion: new Future(), fuel: budgetFuel }
    this.#post({ type, value })
    return this.#command.completion
  }

  #post(message: object): void {
    this.#inbox.send({ message, cause: this.#env.causes.current })
  }

  *#loop(): Task<void> {
    const { cpu, memory } = this.#context
    for (;;) {
      const { message, cause } = yield* wait(this.#inbox.receive())
      this.#env.causes.current = cause
      const turn = this.#runTurn(message)
      const sent = turn.sent.map(parseMessage)
      for (const { type, text } of sent) if (type === 'log') this.#host.log.print(stringOf(text))
      const busy = cpu.serve(Math.ceil(turn.usedFuel / fuelPerMicro))
      if (busy) yield* wait(busy)
      if (turn.fault) return this.#endWithFault(turn, sent)
      for (const request of sent) this.#handle(request)
      const pending = this.#pendingCalls + this.#timers.size + this.#inbox.length
      if (pending > pendingMax) {
        this.#logFatal(`left over ${pendingMax} calls and timers pending. Is an await missing?`)
        return this.#env.exit(1)
      }
      if (this.#command && pending === 0) {
        this.#logFatal('awaits a promise that never settles: no call and no timer is pending.')
        return this.#env.exit(1)
      }
      memory.charge(mainPid, this.#sandbox.grownBytes - this.#chargedBytes)
      this.#chargedBytes = this.#sandbox.grownBytes
      // A charge can kill the container, and a task of a dead process only stops when it waits.
      yield* wait(this.#env.clock.sleep(0, 'script.turn'))
    }
  }

  #runTurn(message: object): Turn {
    const fuel = this.#command?.fuel ?? budgetFuel
    const owed = Math.min(this.#owedFuel, fuel)
    this.#owedFuel = 0
    const turn = this.#sandbox.run(JSON.stringify(message), fuel - owed)
    const usedFuel = owed + turn.usedFuel
    if (this.#command) this.#command.fuel -= usedFuel
    return { ...turn, usedFuel }
  }

  readonly #chargeScan = (comparisons: number): void => {
    this.#owedFuel += comparisons * scanFuel
    if (this.#owedFuel > budgetFuel) throw new CallError('too many objects were listed at once')
  }

  #handle({ type, id, text, value }: ScriptFields): void {
    if (type === 'call') this.#env.spawn(this.#call(id, stringOf(text), value))
    else if (type === 'uncaught') this.#host.log.error('Uncaught exception', stringOf(text))
    else if (type === 'setTimer' || type === 'clearTimer') {
      this.#timers.get(id)?.cancel()
      this.#timers.delete(id)
      if (type === 'setTimer') this.#setTimer(id, typeof value === 'number' ? value : 0)
    } else if (type === 'returned' || type === 'threw') {
      const completion = type === 'threw' ? { error: stringOf(text) } : { value: fieldsOf(value) }
      this.#command?.completion.resolve(completion)
      this.#command = undefined
    }
  }

  #setTimer(id: unknown, delayMs: number): void {
    const delay = millis(Math.min(Math.max(1, Math.floor(delayMs)), timerDelayMsMax))
    const fire = () => {
      this.#timers.delete(id)
      this.#post({ type: 'settle', id })
    }
    this.#timers.set(id, this.#env.clock.after(delay, fire, 'script.timer'))
  }

  *#call(id: unknown, name: string, args: unknown): Task<void> {
    this.#pendingCalls++
    try {
      if (!Array.isArray(args)) throw new CallError(`the request is too large: ${stringOf(args)}`)
      const value = yield* this.#host.call({ name, args, chargeScan: this.#chargeScan })
      this.#post({ type: 'settle', id, value })
    } catch (error) {
      if (!(error instanceof CallError)) throw error
      this.#post({ type: 'settle', id, error })
    }
    this.#pendingCalls--
  }

  #endWithFault({ fault = 'abort', stack }: Turn, sent: readonly ScriptFields[]): void {
    // An interrupt unwinds the stack, and then surfaces as an exception.
    const thrown = sent.findLast(({ type }) => type === 'threw' || type === 'uncaught')
    this.#logFatal(describeFault(fault, `${stringOf(thrown?.text)}\n${stack}`, this.#readModule))
    if (fault === 'memory') this.#context.memory.kill('limit')
    else this.#env.exit(1)
  }

  #logFatal(predicate: string): void {
    this.#host.log.error('Fatal error', `${this.#command?.title ?? 'A callback'} ${predicate}`)
  }
}

/** A message that is too long or too deep keeps its type and id, with the reason as its content. */
function parseMessage(text: string): ScriptFields {
  const parsed = parseJson(text)
  if (parsed.ok) return fieldsOf(parsed.value)
  const [, type, id] = /^\{"type":"(\w+)"(?:,"id":(\d+))?/.exec(text) ?? []
  return { type, id: Number(id), text: `(too large: ${parsed.error})`, value: parsed.error }
}
