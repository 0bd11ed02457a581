// Converts between the methods of the lab channel and calls as data.
import { type LabCalls, type LabMethod, labMethods } from '#engine/lab/lab'
import { assert } from '#engine/std/assert'

export type LabCall = {
  [Method in LabMethod]: { readonly method: Method; readonly args: Parameters<LabCalls[Method]> }
}[LabMethod]

/** Implements every method by passing its call to `forward`. */
export function forwardCalls(forward: (call: LabCall) => Promise<unknown>): LabCalls {
  const methods = Object.entries(labMethods).map(([method, kind]) => [
    method,
    (...args: unknown[]) => {
      const result = forward({ method, args } as LabCall)
      // A setting's caller has no promise to handle, and `onFailure` reports a failed engine.
      return kind === 'setting' ? void result.catch(() => {}) : result
    },
  ])
  return Object.fromEntries(methods)
}

/** Calls the method, and returns its result. Throws if the lab channel has no such method. */
export function invoke(lab: LabCalls, { method, args }: LabCall): unknown {
  assert(Object.hasOwn(labMethods, method), `the lab channel has no method "${method}"`)
  return Reflect.apply(lab[method], lab, args)
}
