import type {
  GRPCRoute,
  HTTPPathMatch,
  HTTPPathModifier,
  HTTPRoute,
  HTTPRouteFilter,
  HTTPRouteRule,
  ParentReference,
} from '../../generated/gateway-v1'
import { type FieldError, invalid, Path } from '../../machinery/field'

type Expect = (path: Path, type: string, message: string, holds: boolean) => void

/** Applies the CEL rules (`x-kubernetes-validations`) of the HTTPRoute and GRPCRoute CRDs. */
export function checkRoute({ spec }: HTTPRoute | GRPCRoute, errors: FieldError[]): void {
  const expect: Expect = (path, type, message, holds) => {
    if (!holds) errors.push(invalid(path, type, message))
  }
  checkParents(spec?.parentRefs ?? [], expect)
  const rules = (spec?.rules ?? []) as readonly HTTPRouteRule[]
  rules.forEach((rule, i) => {
    checkRule(rule, Path.of('spec', 'rules').index(i), expect)
  })
}

function checkParents(parents: readonly ParentReference[], expect: Expect): void {
  const path = Path.of('spec', 'parentRefs')
  const same = (a: ParentReference, b: ParentReference) =>
    a !== b && a.kind === b.kind && a.name === b.name && (a.namespace ?? '') === (b.namespace ?? '')
  const pairs = parents.flatMap((a) => parents.filter((b) => same(a, b)).map((b) => [a, b]))
  const sections = pairs.map(([a, b]) => [a?.sectionName ?? '', b?.sectionName ?? ''])
  const when = 'when parentRefs includes 2 or more references to the same parent'
  const areSectionsSpecified = sections.every(([a, b]) => (a === '') === (b === ''))
  expect(path, 'array', `sectionName must be specified ${when}`, areSectionsSpecified)
  const areSectionsUnique = sections.every(([a, b]) => a !== b)
  expect(path, 'array', `sectionName must be unique ${when}`, areSectionsUnique)
}

function checkRule(rule: HTTPRouteRule, path: Path, expect: Expect): void {
  const { matches = [], filters = [], backendRefs = [] } = rule
  const redirects = filters.some(({ requestRedirect }) => requestRedirect)
  const redirectMessage = 'RequestRedirect filter must not be used together with backendRefs'
  expect(path, 'object', redirectMessage, !redirects || backendRefs.length === 0)
  const isOnePrefix = matches.length === 1 && matches[0]?.path?.type === 'PathPrefix'
  for (const [name, pathModifierOf] of prefixFilters) {
    const isUsed = filters.some((filter) => pathModifierOf(filter)?.type === 'ReplacePrefixMatch')
    const message = `When using ${name} filter with path.replacePrefixMatch, exactly one PathPrefix match must be specified`
    expect(path, 'object', message, !isUsed || isOnePrefix)
  }
  matches.forEach((match, i) => {
    const at = path.child('matches').index(i).child('path')
    // A GRPCRoute matches on methods and has no `path`.
    if (match.path) checkPath(match.path, at, expect)
  })
  checkFilters(filters, path.child('filters'), expect)
  backendRefs.forEach((backend, i) => {
    const at = path.child('backendRefs').index(i)
    const isService = !backend.group && backend.kind === 'Service'
    const hasPort = !isService || backend.port !== undefined
    expect(at, 'object', 'Must have port for Service reference', hasPort)
    checkFilters(backend.filters ?? [], at.child('filters'), expect)
  })
}

const prefixFilters: readonly (readonly [
  string,
  (filter: HTTPRouteFilter) => HTTPPathModifier | undefined,
])[] = [
  ['RequestRedirect', ({ requestRedirect }) => requestRedirect?.path],
  ['URLRewrite', ({ urlRewrite }) => urlRewrite?.path],
]

const whenExactOrPrefix = "when type one of ['Exact', 'PathPrefix']"
const characters = "^(?:[-A-Za-z0-9/._~!$&'()*+,;=:@]|[%][0-9a-fA-F]{2})+$"
const charactersPattern = new RegExp(characters)

function checkPath({ type, value = '' }: HTTPPathMatch, path: Path, expect: Expect): void {
  if (type === 'RegularExpression') return
  const absoluteMessage = `value must be an absolute path and start with '/' ${whenExactOrPrefix}`
  expect(path, 'object', absoluteMessage, value.startsWith('/'))
  for (const part of ['//', '/./', '/../', '%2f', '%2F', '#']) {
    expect(path, 'object', `must not contain '${part}' ${whenExactOrPrefix}`, !value.includes(part))
  }
  for (const end of ['/..', '/.']) {
    expect(path, 'object', `must not end with '${end}' ${whenExactOrPrefix}`, !value.endsWith(end))
  }
  const charactersMessage = `must only contain valid characters (matching ${characters}) for types ['Exact', 'PathPrefix']`
  expect(path, 'object', charactersMessage, charactersPattern.test(value))
}

/** The filter field that must be set for each filter type. */
const filterFields = {
  RequestHeaderModifier: 'requestHeaderModifier',
  ResponseHeaderModifier: 'responseHeaderModifier',
  RequestMirror: 'requestMirror',
  RequestRedirect: 'requestRedirect',
  URLRewrite: 'urlRewrite',
  CORS: 'cors',
  ExtensionRef: 'extensionRef',
} as const

const repeatableFilters = ['RequestMirror', 'ExtensionRef']

function checkFilters(filters: readonly HTTPRouteFilter[], path: Path, expect: Expect): void {
  const has = (type: string) => filters.some((filter) => filter.type === type)
  const conflictMessage =
    'May specify either httpRouteFilterRequestRedirect or httpRouteFilterRequestRewrite, but not both'
  expect(path, 'array', conflictMessage, !(has('RequestRedirect') && has('URLRewrite')))
  for (const type of Object.keys(filterFields)) {
    if (repeatableFilters.includes(type)) continue
    const count = filters.filter((filter) => filter.type === type).length
    expect(path, 'array', `${type} filter cannot be repeated`, count <= 1)
  }
  filters.forEach((filter, i) => {
    for (const [type, field] of Object.entries(filterFields)) {
      const isSet = filter[field] !== undefined
      const matchesType = filter.type === type
      const at = path.index(i)
      const mustBeNilMessage = `filter.${field} must be nil if the filter.type is not ${type}`
      expect(at, 'object', mustBeNilMessage, matchesType || !isSet)
      const requiredMessage = `filter.${field} must be specified for ${type} filter.type`
      expect(at, 'object', requiredMessage, !matchesType || isSet)
    }
  })
}
