// Finds the rules of a route that are valid, but lead no ordinary request to a Service.

import type { HTTPRoute } from '../../../api/generated/gateway-v1'
import type { Ingress } from '../../../api/generated/networking-v1'
import type { Verdict } from '../../../lab/diagnosis/diagnosis'
import type { DiagnosisContext } from '../context'
import { fieldSource, remark } from '../verdict'
import { isForNginx } from './ingress-class'

/** With one of these annotations, a controller answers for a host that has no paths. */
const hostAnnotation = /redirect|snippet|app-root|default-backend|mergeable-ingress-type/
/** With one of these, ingress-nginx takes all paths of the host as regular expressions. */
const regexAnnotation = /use-regex|path-regex|rewrite-target/

const hasAnnotation = ({ metadata }: Ingress, name: RegExp): boolean =>
  Object.entries(metadata.annotations ?? {}).some(
    ([key, value]) => name.test(key) && value !== 'false',
  )

/** Returns `/api` for `/api/*`. Undefined unless the only pattern is a wildcard at the end. */
function prefixOf(path: string): string | undefined {
  const prefix = path.replace(/\/?\.?\*\*?$/, '')
  return /[*(]/.test(prefix) || prefix === path ? undefined : prefix || '/'
}

export function ingressRemark(context: DiagnosisContext, ingress: Ingress): Verdict | undefined {
  const rules = ingress.spec?.rules ?? []
  for (const [index, { host, http }] of rules.entries()) {
    // A controller merges the rules that all Ingresses have for one host.
    const sharing = () =>
      context.objects
        .list<Ingress>('Ingress')
        .filter(({ spec }) => spec?.rules?.some((rule) => rule.host === host))
    if (host && !http && !sharing().some((one) => servesHost(one, host))) {
      const isLoose = (at: number) => rules[at]?.http && !rules[at].host
      const stray = isLoose(index + 1) ? 'http' : isLoose(index - 1) ? 'host' : undefined
      const source = fieldSource(ingress, ['spec', 'rules', index, 'host'])
      return remark({ type: 'noPaths', host, stray }, source)
    }
    for (const [at, { path = '', pathType }] of (http?.paths ?? []).entries()) {
      if (!/[*(]/.test(path)) continue
      // Another controller may have wildcards, as those of AWS and Google do.
      const isNginx = context.machinery && isForNginx(context, ingress)
      if (pathType === 'ImplementationSpecific' && !isNginx) continue
      if (sharing().some((one) => hasAnnotation(one, regexAnnotation))) continue
      const prefix = prefixOf(path)
      const fix = prefix
        ? `Write ${prefix} with pathType: Prefix`
        : 'Use pathType: ImplementationSpecific with the annotation nginx.ingress.kubernetes.io/use-regex: "true"'
      const source = fieldSource(ingress, ['spec', 'rules', index, 'http', 'paths', at, 'path'])
      return remark({ type: 'literalPath', path, fix }, source)
    }
  }
  return undefined
}

const servesHost = (ingress: Ingress, host: string): boolean =>
  !!ingress.spec?.defaultBackend ||
  hasAnnotation(ingress, hostAnnotation) ||
  !!ingress.spec?.rules?.some((rule) => rule.host === host && rule.http)

export function httpRouteRemark(route: HTTPRoute): Verdict | undefined {
  for (const [index, { matches = [] }] of (route.spec.rules ?? []).entries()) {
    for (const [at, { path: { type, value: path = '' } = {} }] of matches.entries()) {
      const prefix = type !== 'RegularExpression' && prefixOf(path)
      if (!prefix) continue
      const source = fieldSource(route, ['spec', 'rules', index, 'matches', at, 'path', 'value'])
      const fix = `Write ${prefix} with type: PathPrefix`
      return remark({ type: 'literalPath', path, fix }, source)
    }
  }
  return undefined
}
