import { bytesOf, fromByteArray, textOf, toByteArray } from '../../../std/bytes'
import guestSource from './guest.js?raw'
import { initialMemoryBytes, instantiate, type Pointer, type QuickJs } from './quickjs'

export interface SandboxOptions {
  /** Seeds `Math.random`. */
  readonly seed: number
  nowMs(): number
  /** Returns a module's source. Undefined if there is no such file. */
  readModule(path: string): string | undefined
}

/** Why a sandbox can't go on. */
export type SandboxFault = 'fuel' | 'memory' | 'stack' | 'abort'

/** What the script did in response to one message. */
export interface Turn {
  readonly sent: readonly string[]
  readonly usedFuel: number
  readonly fault?: SandboxFault | undefined
  /** The script's call stack at the fault. Empty if it is unknown. */
  readonly stack: string
}

/** About 400 nested calls. The host's own stack must outlast this one, also in a Web Worker. */
const stackBytesMax = 80 * 1024
/** The fuel for the sandbox's own work: starting, unwinding an interrupt, and reading a stack. */
const reserveFuel = 5_000_000
/** The fuel that stands for the host's work on a message, besides one unit for each byte. */
const messageFuel = 5_000
/** `JS_EVAL_TYPE_GLOBAL | JS_EVAL_FLAG_STRICT` */
const strictScript = 8

/** A JavaScript realm that runs `guest.js`. Only strings go in and out, and all its work is counted. */
export class Sandbox {
  readonly #js: QuickJs
  readonly #runtime: Pointer
  readonly #context: Pointer
  readonly #receive: Pointer
  /** Room for one pointer, as an argument list or an out parameter. */
  readonly #slot: Pointer
  #sent: string[] = []
  #fault: SandboxFault | undefined

  constructor({ seed, nowMs, readModule }: SandboxOptions) {
    const js = instantiate({
      // QuickJS seeds `Math.random` from the clock while it creates the context.
      nowMs: () => (this.#context ? nowMs() : seed),
      onCall: (argument) => this.#onSend(argument),
      shouldInterrupt: () => js.fuel.value < reserveFuel,
      loadModule: (name) => {
        const path = this.#readCString(name)
        const source = readModule(path)
        js.fuel.value -= messageFuel + (source?.length ?? 0)
        if (source !== undefined) return this.#newCString(source)
        js.throwValue(this.#context, this.#newString(`Cannot find module '${path}'`))
        return 0
      },
      onOutOfMemory: () => {
        this.#fault ??= 'memory'
        throw new Error('out of memory')
      },
    })
    this.#js = js
    js.fuel.value = reserveFuel
    js.initialize()
    this.#slot = js.malloc(4)
    this.#runtime = js.newRuntime()
    this.#context = js.newContext(this.#runtime, 0)
    const source = guestSource.replaceAll('\r\n', '\n')
    const [code, name] = [this.#newCString(source), this.#newCString('<runtime>')]
    const install = js.evaluate(this.#context, code, bytesOf(source).length, name, 0, strictScript)
    this.#receive = this.#call(install, js.newFunction(this.#context, name, 1, 0, 1))
    js.setMaxStackSize(this.#runtime, stackBytesMax)
    js.enableInterruptHandler(this.#runtime)
    js.enableModuleLoader(this.#runtime, 0)
  }

  /** By how much the memory has grown. It never shrinks. */
  get grownBytes(): number {
    return this.#js.memory.buffer.byteLength - initialMemoryBytes
  }

  /** Delivers a message, and runs promise jobs until none is left. Don't call it after a fault. */
  run(message: string, fuel: number): Turn {
    const js = this.#js
    const sent: string[] = []
    this.#sent = sent
    js.fuel.value = reserveFuel + fuel - messageFuel
    try {
      const text = this.#newString(message)
      js.freeValue(this.#context, this.#call(this.#receive, text))
      js.freeValue(this.#context, text)
      while (js.isJobPending(this.#runtime)) {
        js.freeValue(this.#context, js.executePendingJobs(this.#runtime, -1, this.#slot))
      }
    } catch (error) {
      const isOverflow = /stack|recursion/i.test(String(error))
      const fault = this.#fault ?? (js.fuel.value < 0 ? 'fuel' : isOverflow ? 'stack' : 'abort')
      // The depth of the host's stack differs between hosts, so nothing that depends on it is used.
      if (fault === 'stack') return { sent: [], usedFuel: 0, fault, stack: '' }
      const usedFuel = Math.min(fuel, reserveFuel + fuel - js.fuel.value)
      return { sent, usedFuel, fault, stack: this.#readAbandonedStack() }
    }
    const usedFuel = Math.min(fuel, reserveFuel + fuel - js.fuel.value)
    return { sent, usedFuel, fault: usedFuel === fuel ? 'fuel' : undefined, stack: '' }
  }

  /** A trap leaves QuickJS's frames in its memory, so a new `Error` still lists them. */
  #readAbandonedStack(): string {
    this.#js.fuel.value = 2 * reserveFuel
    this.#sent = []
    try {
      return this.#readString(this.#call(this.#receive, this.#js.getUndefined()))
    } catch {
      // The trap may have interrupted an allocation.
      return ''
    }
  }

  #onSend(argument: Pointer): void {
    const text = this.#readString(argument)
    this.#js.fuel.value -= messageFuel + text.length
    this.#sent.push(text)
  }

  #call(callee: Pointer, argument: Pointer): Pointer {
    const js = this.#js
    new DataView(js.memory.buffer).setUint32(this.#slot, argument, true)
    return js.call(this.#context, callee, js.getUndefined(), 1, this.#slot)
  }

  #newCString(text: string): Pointer {
    const bytes = toByteArray(`${bytesOf(text)}\0`)
    const pointer = this.#js.malloc(bytes.length)
    new Uint8Array(this.#js.memory.buffer).set(bytes, pointer)
    return pointer
  }

  #newString(text: string): Pointer {
    const pointer = this.#newCString(text)
    const value = this.#js.newString(this.#context, pointer)
    this.#js.free(pointer)
    return value
  }

  #readCString(pointer: Pointer): string {
    const bytes = new Uint8Array(this.#js.memory.buffer, pointer)
    return textOf(fromByteArray(bytes.subarray(0, bytes.indexOf(0))))
  }

  #readString(value: Pointer): string {
    const pointer = this.#js.getString(this.#context, value)
    const text = this.#readCString(pointer)
    this.#js.freeCString(this.#context, pointer)
    return text
  }
}
