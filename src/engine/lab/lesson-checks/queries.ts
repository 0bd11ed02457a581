// Declares the functions that read the cluster, and parses their arguments.
import { fail } from '../../api/cel/values'
import type { Labels } from '../../api/machinery/selectors'
import { parseAddress } from '../../api/networking/address-range'
import { isPort } from '../../std/ports'
import { type GetArguments, parseFlags, parseGetArguments } from './get-arguments'

export interface CheckQuery {
  /** The parameter types of each overload. A `dyn` argument is passed on as JSON. */
  readonly overloads: readonly string[]
  readonly result: string
  /** A parser for each argument, which throws an `ErrorValue` if the argument is malformed. */
  readonly parsers?: readonly ((text: string) => unknown)[]
  /** The fields of the result, or of its items. Undefined if they aren't fixed. */
  readonly fields?: string
  /** Set if the result depends on more than API objects. */
  readonly readsMachines?: true
}

const ofObjects = { overloads: ['string'], parsers: [parseGetArguments] }
const ofFile = { overloads: ['string', 'string, string'], readsMachines: true } as const

const declarations = {
  get: { ...ofObjects, result: 'dyn' },
  old: { ...ofObjects, result: 'dyn' },
  changes: { ...ofObjects, result: 'list<dyn>', fields: 'kind namespace name type field' },
  damage: {
    ...ofObjects,
    overloads: ['', 'string'],
    result: 'list<dyn>',
    fields: 'kind namespace name aspect',
  },
  machineDamage: {
    overloads: [''],
    result: 'list<dyn>',
    fields: 'machine name aspect',
    readsMachines: true,
  },
  workloads: {
    ...ofObjects,
    result: 'list<dyn>',
    fields: 'kind namespace name template pods ready isRolledOut isDurable securityLevel',
  },
  serves: { ...ofObjects, overloads: ['string, string'], result: 'bool', readsMachines: true },
  printenv: { ...ofObjects, overloads: ['string, string'], result: 'dyn', readsMachines: true },
  diagnosis: { overloads: ['string'], result: 'dyn', fields: 'state source', readsMachines: true },
  can: { overloads: ['string'], result: 'bool', parsers: [parseAccessArguments] },
  newRights: {
    overloads: [''],
    result: 'list<dyn>',
    fields: 'subject namespace verb group resource name',
  },
  newPrivileges: {
    overloads: [''],
    result: 'list<dyn>',
    fields: 'kind namespace name reason detail',
  },
  connection: {
    overloads: ['string, string', 'string, string, int', 'string, string, string'],
    result: 'string',
    parsers: [parsePeer, parsePeer, parsePort],
  },
  connectsLike: { overloads: ['string, dyn'], result: 'bool' },
  differences: { ...ofObjects, overloads: ['string, dyn'], result: 'list<dyn>' },
  meaning: { overloads: ['string, dyn'], result: 'string' },
  policiesAllow: { overloads: ['string'], result: 'bool' },
  auditRule: {
    overloads: ['string, string'],
    result: 'dyn',
    fields: 'level omitStages',
    readsMachines: true,
  },
  kubeletConfig: { overloads: ['string'], result: 'dyn', readsMachines: true },
  file: { ...ofFile, result: 'dyn' },
  yaml: { overloads: ['string'], result: 'dyn' },
  certificate: { overloads: ['string'], result: 'dyn', fields: 'notAfter names' },
  snapshot: { ...ofFile, result: 'dyn', fields: 'revision keys' },
  release: {
    overloads: ['string'],
    result: 'dyn',
    parsers: [parseNamespaced],
    fields: 'revision status chart version values',
  },
} satisfies { readonly [name: string]: CheckQuery }

export type QueryName = keyof typeof declarations

export const queries: ReadonlyMap<string, CheckQuery> = new Map(Object.entries(declarations))

interface AccessArguments {
  readonly verb: string
  /** `TYPE`, `TYPE/NAME` or a URL path. */
  readonly target: string
  readonly subresource: string
  /** Empty for all namespaces. */
  readonly namespace: string
  readonly user: string
  readonly groups: readonly string[]
}

/** Parses the arguments of `kubectl auth can-i`. */
export function parseAccessArguments(text: string): AccessArguments {
  const { operands, flags } = parseFlags(text, {
    values: ['namespace', 'subresource', 'as', 'as-group'],
    booleans: ['all-namespaces'],
  })
  const [verb, target, ...more] = operands
  const user = flags.get('as')
  if (!verb || !target || !user || more.length > 0) {
    return fail("write a verb, a resource and a user, as in can('list pods --as=jane')")
  }
  return {
    verb,
    target,
    subresource: flags.get('subresource') ?? '',
    namespace: flags.get('all-namespaces') === 'true' ? '' : flags.get('namespace') || 'default',
    user,
    groups: flags.get('as-group')?.split('\n') ?? [],
  }
}

/** Parses `NAME [-n NAMESPACE]`. */
export function parseNamespaced(text: string): { name: string; namespace: string } {
  const { operands, flags } = parseFlags(text, { values: ['namespace'], booleans: [] })
  if (operands.length !== 1) fail(`expected one word and an optional -n, but found "${text}"`)
  return { name: operands[0]!, namespace: flags.get('namespace') || 'default' }
}

type Peer =
  | { readonly address: string }
  | { readonly labels: Labels; readonly namespace: string }
  | GetArguments

/** Parses one end of a connection: an IP address, a future pod's labels, or `get`'s arguments. */
export function parsePeer(text: string): Peer {
  if (parseAddress(text) !== undefined) return { address: text }
  if (!/^\w[^\s=]*=/.test(text)) return parseGetArguments(text)
  const { name, namespace } = parseNamespaced(text)
  const pairs = name.split(',').map((pair) => {
    const match = /^([\w./-]+)=([\w.-]*)$/.exec(pair)
    return match?.slice(1) ?? fail(`"${pair}" is not a label such as app=web`)
  })
  return { labels: Object.fromEntries(pairs), namespace }
}

export function parsePort(text: string): { port: number; protocol: string } {
  const [, digits, protocol = 'TCP'] = /^(\d+)(?:\/(TCP|UDP|SCTP))?$/.exec(text.toUpperCase()) ?? []
  const port = Number(digits)
  if (isPort(port)) return { port, protocol }
  return fail(`"${text}" is not a port such as 80 or '53/UDP'`)
}
