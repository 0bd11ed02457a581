// `authorizer.group('apps').resource('deployments').check('get').allowed()`: Kubernetes'
// `library.Authz` and `library.AuthzSelectors`.
import { isDNS1123Label, isDNS1123Subdomain } from '../../machinery/names'
import { Boxed, fail } from '../values'
import { define, type Overload, traversal } from './overload'

/** What an expression asks the authorizer. It has either a `path` or a `resource`. */
export interface AccessCheck {
  /** The ServiceAccount to ask about. Undefined for the user of the request. */
  readonly serviceAccount?: { readonly namespace: string; readonly name: string }
  readonly path?: string
  readonly group?: string
  readonly resource?: string
  readonly subresource?: string
  readonly namespace?: string
  readonly name?: string
  readonly fieldSelector?: string
  readonly labelSelector?: string
}

interface Decision {
  readonly allowed: boolean
  readonly reason: string
}

export type Authorize = (verb: string, check: AccessCheck) => Decision

type Builder = Boxed<{ readonly authorize: Authorize; readonly check: AccessCheck }>

declare module './overload' {
  interface NativeTypes {
    'kubernetes.authorization.Authorizer': Builder
    'kubernetes.authorization.PathCheck': Builder
    'kubernetes.authorization.GroupCheck': Builder
    'kubernetes.authorization.ResourceCheck': Builder
    'kubernetes.authorization.Decision': Boxed<Decision>
  }
}

export const AUTHORIZER = 'kubernetes.authorization.Authorizer'
export const RESOURCE_CHECK = 'kubernetes.authorization.ResourceCheck'
const PATH_CHECK = 'kubernetes.authorization.PathCheck'
const GROUP_CHECK = 'kubernetes.authorization.GroupCheck'
const DECISION = 'kubernetes.authorization.Decision'

/** An expression can make two checks within its cost limit. */
const CHECKS = { cost: () => 350_000 }
const PARSES_SELECTOR = {
  cost: (_: number, size: number) => 10 + traversal(size) + 50 * Math.ceil(size / 2),
}

export function accessCheck(type: string, authorize: Authorize, check: AccessCheck): Builder {
  return new Boxed(type, { authorize, check })
}

const extend = ({ value }: Builder, type: string, fields: AccessCheck): Builder =>
  accessCheck(type, value.authorize, { ...value.check, ...fields })

const check = ([{ value }, verb]: readonly [Builder, string]): Boxed<Decision> =>
  new Boxed(DECISION, value.authorize(verb, value.check))

const nonEmpty = (text: string, name: string): string =>
  text.trim() === '' ? fail(`${name} must not be empty`) : text

function asServiceAccount([authorizer, namespace, name]: readonly [
  Builder,
  string,
  string,
]): Builder {
  if (isDNS1123Subdomain(name).length > 0) return fail('Invalid service account name')
  if (isDNS1123Label(namespace).length > 0) return fail('Invalid service account namespace')
  return extend(authorizer, AUTHORIZER, { serviceAccount: { namespace, name } })
}

export const authorization = (): readonly Overload[] => [
  define(`(${AUTHORIZER}) serviceAccount(string, string) ${AUTHORIZER}`, asServiceAccount),
  define(`(${AUTHORIZER}) path(string) ${PATH_CHECK}`, ([builder, path]) =>
    extend(builder, PATH_CHECK, { path: nonEmpty(path, 'path') }),
  ),
  define(`(${AUTHORIZER}) group(string) ${GROUP_CHECK}`, ([builder, group]) =>
    extend(builder, GROUP_CHECK, { group }),
  ),
  define(`(${GROUP_CHECK}) resource(string) ${RESOURCE_CHECK}`, ([builder, resource]) =>
    extend(builder, RESOURCE_CHECK, { resource: nonEmpty(resource, 'resource') }),
  ),
  ...['subresource', 'namespace', 'name', 'fieldSelector', 'labelSelector'].map((field) =>
    define(
      `(${RESOURCE_CHECK}) ${field as '_'}(string) ${RESOURCE_CHECK}`,
      ([builder, value]) => extend(builder, RESOURCE_CHECK, { [field]: value }),
      field.endsWith('Selector') ? PARSES_SELECTOR : {},
    ),
  ),
  define(`(${PATH_CHECK}) check(string) ${DECISION}`, check, CHECKS),
  define(`(${RESOURCE_CHECK}) check(string) ${DECISION}`, check, CHECKS),
  define(`(${DECISION}) allowed() bool`, ([{ value }]) => value.allowed),
  define(`(${DECISION}) reason() string`, ([{ value }]) => value.reason),
  // The Node and RBAC authorizers never return an error.
  define(`(${DECISION}) errored() bool`, () => false),
  define(`(${DECISION}) error() string`, () => ''),
]
