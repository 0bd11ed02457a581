// Why a process of a machine doesn't work. The machine's entry and the control plane's both say so.

import { capitalize } from '../explanations/words'
import { type Names, names, type On, quote } from './wording'

/** Why systemd doesn't start a unit at boot. */
export type UnitBlock = 'disabled' | 'masked'

export type ProcessFault =
  | { readonly type: UnitBlock }
  /** It has exited with an error. */
  | { readonly type: 'exited'; readonly logLine: string }
  /** An API server's connection to etcd fails. */
  | { readonly type: 'noEtcd'; readonly address: string; readonly logLine: string }
  | { readonly type: 'noManifest'; readonly directory: string }
  | { readonly type: 'invalidManifest'; readonly path: string; readonly error: string }
  /** The kubelet can't mount a volume of its static pod, pull the image or run the command. */
  | { readonly type: 'notStarted'; readonly message: string }
  /** It runs, but its startup or liveness probe can't pass. */
  | { readonly type: 'probeFails'; readonly message: string }

export type ProcessDown = On & {
  /** Such as `the kubelet`. */
  readonly process: string
  readonly isReturning: boolean
  /** Undefined if the process is returning, or was only stopped. */
  readonly fault?: ProcessFault | undefined
}

/** The process with which the control plane's trouble begins. `machine` is the first with a known fault. */
export type FaultOrigin = ProcessDown & {
  /** All machines on which this process is down. */
  readonly machines: Names
  /** Those of them that have the same fault. */
  readonly alike: Names
}

export function processDownWords({ isReturning, fault }: ProcessDown): string {
  if (fault?.type === 'noEtcd') return 'no etcd'
  return isReturning || fault?.type === 'probeFails' ? 'restarting' : 'stopped'
}

const subjectText = (process: string, machines: Names): string =>
  `${process.replace(/^the /, 'The ')} on ${names(machines, 'machine')}`

export function processDownText({ machine, process, isReturning, fault }: ProcessDown): string {
  const state = `${subjectText(process, [machine])} ${isReturning ? "isn't ready yet" : stateText(fault)}.`
  return fault ? `${state} ${capitalize(reasonText(fault))}.` : state
}

/** Continues a text that has already said which process doesn't run. Empty without a fault. */
export const faultOnMachinesText = (origin: FaultOrigin | undefined): string =>
  origin?.fault ? `On ${names(origin.alike, 'machine')}, ${reasonText(origin.fault)}.` : ''

/** Returns a sentence on where the process is down, and one on why. */
export function originTexts(origin: FaultOrigin): readonly [state: string, reason: string] {
  const { process, machines, alike, fault } = origin
  const subject = subjectText(process, machines)
  return fault && alike.length === machines.length
    ? [`${subject} ${stateText(fault)}.`, `${capitalize(reasonText(fault))}.`]
    : [`${subject} doesn't work.`, faultOnMachinesText(origin)]
}

function stateText(fault: ProcessFault | undefined): string {
  if (fault?.type === 'noEtcd') return `can't connect to etcd at ${fault.address}`
  const isProbed = fault?.type === 'probeFails'
  return isProbed ? "can't pass a probe, and will be restarted again and again" : "isn't running"
}

function reasonText(fault: ProcessFault): string {
  switch (fault.type) {
    case 'disabled':
      return "its service is disabled, so it doesn't start at boot"
    case 'masked':
      return 'its service is masked, so nothing can start it'
    case 'exited':
    case 'noEtcd':
      return `its log has ${quote(fault.logLine)}`
    case 'noManifest':
      return fault.directory
        ? `its manifest isn't in ${fault.directory}`
        : 'the kubelet has no staticPodPath'
    case 'invalidManifest':
      return `the kubelet rejects ${fault.path} with ${quote(fault.error)}`
    case 'notStarted':
    case 'probeFails':
      return `the kubelet reports ${quote(fault.message)}`
  }
}
