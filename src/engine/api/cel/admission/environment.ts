// The variables of admission expressions, and their types: apiserver's `admission/plugin/cel`
// compiler and `CompositedCompiler`.
import type { Variable } from '../../generated/admissionregistration-v1'
import { AUTHORIZER, RESOURCE_CHECK } from '../library/authorization'
import { typeOfType } from '../library/library'
import { type CelProgram, compile } from '../program'
import {
  BOOL,
  type CelType,
  DYN,
  formatType,
  INT,
  isSameType,
  listOf,
  mapOf,
  NULL,
  STRING,
  simpleType,
  structOf,
  TIMESTAMP,
} from '../types'
import { runtimeTypeName } from '../values'

const strings = (...names: readonly string[]): { [name: string]: CelType } =>
  Object.fromEntries(names.map((name) => [name, STRING]))

const KIND = structOf('kubernetes.GroupVersionKind', strings('group', 'version', 'kind'))
const RESOURCE = structOf(
  'kubernetes.GroupVersionResource',
  strings('group', 'version', 'resource'),
)

const REQUEST = structOf('kubernetes.AdmissionRequest', {
  ...strings('subResource', 'requestSubResource', 'name', 'namespace', 'operation'),
  kind: KIND,
  resource: RESOURCE,
  requestKind: KIND,
  requestResource: RESOURCE,
  userInfo: structOf('kubernetes.UserInfo', {
    ...strings('username', 'uid'),
    groups: listOf(STRING),
    extra: mapOf(STRING, listOf(STRING)),
  }),
  dryRun: BOOL,
  options: DYN,
})

const NAMESPACE = structOf('kubernetes.Namespace', {
  metadata: structOf('kubernetes.NamespaceMetadata', {
    ...strings('name', 'generateName', 'namespace', 'UID', 'resourceVersion'),
    labels: mapOf(STRING, STRING),
    annotations: mapOf(STRING, STRING),
    creationTimestamp: TIMESTAMP,
    deletionGracePeriodSeconds: INT,
    deletionTimestamp: TIMESTAMP,
    generation: INT,
    finalizers: listOf(STRING),
  }),
  spec: structOf('kubernetes.NamespaceSpec', { finalizers: listOf(STRING) }),
  status: structOf('kubernetes.NamespaceStatus', {
    phase: STRING,
    conditions: listOf(
      structOf('kubernetes.NamespaceCondition', {
        ...strings('status', 'type', 'message', 'reason'),
        lastTransitionTime: TIMESTAMP,
      }),
    ),
  }),
})

const JSON_PATCH = structOf('JSONPatch', { ...strings('op', 'path', 'from'), value: DYN })

/** `Object` and `Object.spec` accept any field. The API server checks them when it merges. */
const objectType = (name: string): CelType => ({ name, params: [], field: () => DYN })

/** What an expression is for, which decides its variables and its result type. */
interface Usage {
  /** Undefined if any type is allowed. */
  readonly results?: readonly CelType[]
  readonly lacks?: 'authorizer' | 'variables'
  readonly buildsPatches?: true
}

const USAGES = {
  variable: {},
  matchCondition: { results: [BOOL], lacks: 'variables' },
  validation: { results: [BOOL] },
  message: { results: [STRING], lacks: 'authorizer' },
  auditAnnotation: { results: [STRING, NULL] },
  applyConfiguration: { results: [objectType('Object')], buildsPatches: true },
  jsonPatch: { results: [listOf(JSON_PATCH)], buildsPatches: true },
} as const satisfies { readonly [name: string]: Usage }

export type UsageName = keyof typeof USAGES

export interface CompiledExpression {
  readonly source: string
  /** The program, or the error that the API server reports. */
  readonly program: CelProgram | string
}

export interface InputTypes {
  readonly object: CelType
  /** Undefined if there are no parameters. */
  readonly params: CelType | undefined
}

/** Compiles the expressions of one policy or webhook, each once. */
export class Compiler {
  /** The policy's variables in their order, each compiled with those before it. */
  readonly variables = new Map<string, CompiledExpression>()
  readonly #types: InputTypes
  readonly #compiled = new Map<string, CompiledExpression>()

  constructor(types: InputTypes, variables: readonly Variable[] = []) {
    this.#types = types
    for (const { name, expression = '' } of variables) {
      this.variables.set(name, { source: expression, program: this.#compile(expression, {}) })
    }
  }

  compile(source: string, usage: UsageName): CompiledExpression {
    const key = `${usage} ${source}`
    const compiled = this.#compiled.get(key) ?? {
      source,
      program: this.#compile(source, USAGES[usage]),
    }
    this.#compiled.set(key, compiled)
    return compiled
  }

  #compile(source: string, usage: Usage): CelProgram | string {
    const program = compile(source, (name) => this.#typeOf(name, usage))
    if (typeof program === 'string') return program
    const { results } = usage
    if (!results || results.some((type) => isSameType(type, program.type))) return program
    const [actual, ...names] = [program.type, ...results].map((type) =>
      runtimeTypeName(formatType(type)),
    )
    const expected = names.length === 1 ? names[0] : `one of [${names.join(' ')}]`
    return `must evaluate to ${expected} but got ${actual}`
  }

  #typeOf(name: string, { lacks, buildsPatches }: Usage): CelType | undefined {
    const root = name.split('.', 1)[0]
    if (root === lacks) return undefined
    if (buildsPatches && root === 'Object') return typeOfType(objectType(name))
    switch (name) {
      case 'object':
      case 'oldObject':
        return this.#types.object
      case 'params':
        return this.#types.params
      case 'request':
        return REQUEST
      case 'namespaceObject':
        return NAMESPACE
      case 'authorizer':
        return simpleType(AUTHORIZER)
      case 'authorizer.requestResource':
        return simpleType(RESOURCE_CHECK)
      case 'variables':
        return { name: 'kubernetes.variables', params: [], field: (key) => this.#variableType(key) }
      default:
        return buildsPatches && name === 'JSONPatch' ? typeOfType(JSON_PATCH) : undefined
    }
  }

  #variableType(name: string): CelType | undefined {
    const program = this.variables.get(name)?.program
    return program === undefined
      ? undefined
      : typeof program === 'string'
        ? DYN
        : erase(program.type)
  }
}

/** A variable keeps only built-in types: upstream's `convertCelTypeToDeclType`. */
function erase(type: CelType): CelType {
  if (type.name === 'list' || type.name === 'map')
    return { ...type, params: type.params.map(erase) }
  return /^(bool|bytes|double|duration|u?int|null|string|timestamp)$/.test(type.name) ? type : DYN
}

/** The part of a policy's spec, or of a webhook, that declares variables. */
export interface ExpressionOwner {
  readonly paramKind?: object
  readonly variables?: readonly Variable[]
  readonly matchConditions?: readonly { readonly name: string; readonly expression: string }[]
}

/**
 * Compilers by the identity of a stored policy spec or webhook, for as long as it is in use.
 * Without it, every matching request would compile the expressions again.
 */
const compilerCache = new WeakMap<ExpressionOwner, Compiler>()

export function compilerOf(owner: ExpressionOwner): Compiler {
  const compiler =
    compilerCache.get(owner) ??
    new Compiler({ object: DYN, params: owner.paramKind && DYN }, owner.variables)
  compilerCache.set(owner, compiler)
  return compiler
}
