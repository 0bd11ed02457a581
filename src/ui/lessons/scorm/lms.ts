// The SCORM 1.2 run-time API, which a learning management system (LMS) puts in one of its windows.

import { randomUuid } from '../../base/random-uuid'
import { scopeStorage } from '../../base/saved-data'

type Method = `LMS${'Initialize' | 'GetValue' | 'SetValue' | 'Commit' | 'Finish'}`
type Api = { readonly [name in Method]: (...args: readonly string[]) => unknown }

/** Values by the name of their element in the data model, such as `cmi.core.score.raw`. */
export type CmiValues = { readonly [element: string]: string }

export interface Lms {
  /** Begins `cmi.suspend_data`, so another student or a new attempt in the LMS has another id. */
  readonly attemptId: string
  get(element: string): string
  /** Sets values for the next commit. False if the LMS rejects one. */
  set(values: CmiValues): boolean
  /** Sets and commits values. True doesn't prove that they arrived: see `createConfirmedCommit`. */
  commit(values: CmiValues): boolean
  finish(): void
}

/** Searches a window, its parents, and then the opener of a pop-up. */
function findApi(start: Window): Api | undefined {
  const windows = new Set<Window & { readonly API?: Api }>([start])
  for (const candidate of windows) {
    try {
      if (candidate.API?.LMSInitialize) return candidate.API
    } catch {
      // This window has another origin, but the next one may not.
    }
    const next = candidate.parent === candidate ? candidate.opener : candidate.parent
    if (next) windows.add(next)
  }
  return undefined
}

/** Begins the session, and scopes browser storage to its attempt. Undefined without an LMS. */
export function connectToLms(): Lms | undefined {
  const api = findApi(window)
  const call = (method: Method, ...args: readonly string[]): string => {
    try {
      return String(api?.[method](...args) ?? '')
    } catch (error) {
      reportError(error)
      return ''
    }
  }
  const get = (element: string) => call('LMSGetValue', element)
  // After a reload of the frame, an LMS may refuse a new session but still identify the student.
  if (call('LMSInitialize', '') !== 'true' && get('cmi.core.student_id') === '') return undefined
  const attemptId = /^([\da-f-]{36})\./.exec(get('cmi.suspend_data'))?.[1] ?? randomUuid()
  scopeStorage(attemptId)
  const set = (values: CmiValues) =>
    Object.entries(values)
      .map((entry) => call('LMSSetValue', ...entry))
      .every((result) => result === 'true')
  const commit = (values: CmiValues) => {
    const isSet = set(values)
    return call('LMSCommit', '') === 'true' && isSet
  }
  return { attemptId, get, set, commit, finish: () => call('LMSFinish', '') }
}
