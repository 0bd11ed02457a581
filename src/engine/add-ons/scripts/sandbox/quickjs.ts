// Instantiates quickjs-emscripten's WebAssembly build. Its own JavaScript binding starts
// asynchronously, and gives QuickJS the host's clock and time zone, so the engine can't use it.
// The short names are those of the pinned version's `emscripten-module.mjs`.
import binaryUrl from '@jitl/quickjs-wasmfile-release-sync/wasm?url&inline'
import { decodeBase64 } from '../../../std/base64'
import { toByteArray } from '../../../std/bytes'
import { addFuelMeter } from './meter'

export type Pointer = number

const exportNames = {
  initialize: 'u',
  malloc: 'v',
  throwValue: 'w',
  setMaxStackSize: 'D',
  getUndefined: 'E',
  newRuntime: 'K',
  free: 'M',
  newContext: 'N',
  freeValue: 'P',
  freeCString: 'S',
  newString: '_',
  getString: '$',
  isJobPending: 'fa',
  executePendingJobs: 'ga',
  call: 'ma',
  evaluate: 'pa',
  newFunction: 'Da',
  enableInterruptHandler: 'Fa',
  enableModuleLoader: 'Ha',
}

type NativeFunction = (...args: number[]) => number

/** The functions of quickjs-emscripten's `interface.c`, and the instance's state. */
export type QuickJs = Record<keyof typeof exportNames, NativeFunction> & {
  readonly memory: Memory
  readonly fuel: { value: number }
}

interface Memory {
  readonly buffer: ArrayBuffer
  grow(pages: number): number
}

/** The engine's type library has only ECMAScript. */
declare const WebAssembly: {
  readonly Memory: new (pages: { initial: number; maximum: number }) => Memory
  readonly Module: new (binary: Uint8Array) => object
  readonly Instance: new (module: object, imports: object) => { exports: Record<string, unknown> }
}

/** Everything that QuickJS can call. */
export interface Imports {
  nowMs(): number
  /** Handles a call of a function from `newFunction`, given its first argument. */
  onCall(argument: Pointer): void
  shouldInterrupt(): boolean
  /** Returns a C string from `malloc`, or 0 after `throwValue`. */
  loadModule(name: Pointer): Pointer
  onOutOfMemory(): never
}

const pageBytes = 2 ** 16
export const initialMemoryBytes = 16 * 2 ** 20
export const memoryBytesMax = 48 * 2 ** 20
/** The size of `struct tm` up to and including `tm_gmtoff`, the only field that QuickJS reads. */
const timeFieldsBytes = 40

/** The magic number and the version, which alone are a valid module. */
const emptyModule = Uint8Array.of(0, 0x61, 0x73, 0x6d, 1, 0, 0, 0)

/** False if a Content-Security-Policy forbids it, or the browser has WebAssembly turned off. */
export function canCompileWebAssembly(): boolean {
  try {
    new WebAssembly.Module(emptyModule)
    return true
  } catch {
    return false
  }
}

let compiled: object | undefined

/** Each instance has its own memory, which is garbage-collected as a whole. */
export function instantiate(imports: Imports): QuickJs {
  compiled ??= new WebAssembly.Module(
    addFuelMeter(toByteArray(decodeBase64(binaryUrl.slice(binaryUrl.indexOf(',') + 1)))),
  )
  const memory = new WebAssembly.Memory({
    initial: initialMemoryBytes / pageBytes,
    maximum: memoryBytesMax / pageBytes,
  })
  const clear = (at: Pointer, length: number) => new Uint8Array(memory.buffer, at, length).fill(0)
  const resizeHeap = (wanted: number) => {
    const bytes = wanted >>> 0
    if (bytes > memoryBytesMax) imports.onOutOfMemory()
    const { byteLength } = memory.buffer
    const size = Math.min(memoryBytesMax, Math.max(bytes, byteLength * 1.125))
    return memory.grow(Math.ceil((size - byteLength) / pageBytes))
  }
  const localTimeInUtc = (_time: bigint, fields: Pointer) => clear(fields, timeFieldsBytes)
  const ignore = () => 0
  const noEnvironment = () => 1
  const abort = () => {
    throw new Error('QuickJS aborted')
  }
  const functions = {
    // Assertions, files, signals and `exit`.
    ...Object.fromEntries(Array.from('bcdegjloqr', (name) => [name, abort])),
    a: memory,
    f: noEnvironment,
    h: (_runtime: Pointer, _context: Pointer, name: Pointer) => imports.loadModule(name),
    i: imports.shouldInterrupt,
    k: resizeHeap,
    m: localTimeInUtc,
    n: ignore, // tzset
    p: imports.nowMs,
    s: (...[, , , argv = 0]: number[]) => imports.onCall(argv),
    t: ignore, // freeHostRef
  }
  const { exports } = new WebAssembly.Instance(compiled, { a: functions })
  const named = Object.entries(exportNames).map(([name, short]) => [name, exports[short]])
  return { ...Object.fromEntries(named), memory, fuel: exports.fuel }
}
