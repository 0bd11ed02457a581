// The checks of ingress-nginx's admission webhook: `CheckIngress` and `CheckWarning`.
import type { HTTPIngressPath, Ingress } from '../../../api/generated/networking-v1'
import { keyOf } from '../../../api/object'
import { annotationPrefix as prefix } from './support'

/** The controller's state that the checks read. */
export interface CheckContext {
  /** The Ingresses that the controller serves. */
  readonly served: readonly Ingress[]
  /** The data of the controller's ConfigMap. */
  readonly options: { readonly [name: string]: string }
  /** `--disable-catch-all`. */
  readonly isCatchAllDisabled: boolean
}

/** The groups of the annotations whose risk is `Critical`. */
const criticalAnnotations: ReadonlyMap<string, string> = new Map([
  [`${prefix}auth-snippet`, 'ExternalAuth'],
  [`${prefix}configuration-snippet`, 'ConfigurationSnippet'],
  [`${prefix}modsecurity-snippet`, 'ModSecurity'],
  [`${prefix}server-snippet`, 'ServerSnippet'],
  [`${prefix}stream-snippet`, 'StreamSnippet'],
])

/** Returns why the controller refuses an Ingress of its class. Undefined if it accepts it. */
export function checkIngress(ingress: Ingress, context: CheckContext): string | undefined {
  const { options, isCatchAllDisabled } = context
  if (isCatchAllDisabled && ingress.spec?.defaultBackend) {
    return "this deployment is trying to create a catch-all ingress while DisableCatchAll flag is set to true. Remove '.spec.defaultBackend' or set DisableCatchAll flag to false"
  }
  const invalidPaths = pathTypeErrors(ingress)
  if (invalidPaths.length > 0 && options['strict-validate-path-type'] !== 'false') {
    return `ingress contains invalid paths: ${invalidPaths.join('\n')}`
  }
  return checkAnnotations(ingress, options) ?? checkOverlap(ingress, context.served)
}

function pathsOf({ spec }: Ingress): (HTTPIngressPath & { readonly host: string })[] {
  return (spec?.rules ?? []).flatMap(({ host = '_', http }) =>
    (http?.paths ?? []).map((path) => ({ ...path, host })),
  )
}

/** Only an `ImplementationSpecific` path may be a regular expression. */
export function pathTypeErrors(ingress: Ingress): string[] {
  return pathsOf(ingress)
    .filter(({ path, pathType }) => pathType !== 'ImplementationSpecific' && path)
    .filter(({ path = '' }) => !/^\/[\w./-]*$/.test(path))
    .map(({ path, pathType }) => `path ${path} cannot be used with pathType ${pathType}`)
}

function checkAnnotations(
  { metadata }: Ingress,
  options: CheckContext['options'],
): string | undefined {
  const annotations = Object.entries(metadata.annotations ?? {})
  const blocklist = options['annotation-value-word-blocklist']?.trim()
  for (const [key, value] of annotations) {
    const word = blocklist?.split(',').find((it) => value.includes(it.trim()))
    if (word && key.startsWith(prefix)) return `${key} annotation contains invalid word ${word}`
    if (key.endsWith('-snippet') && options['allow-snippet-annotations'] !== 'true') {
      return `${key} annotation cannot be used. Snippet directives are disabled by the Ingress administrator`
    }
  }
  if (options['annotations-risk-level']?.toLowerCase() === 'critical') return undefined
  const [group] = annotations.flatMap(([key]) => criticalAnnotations.get(key) ?? [])
  return (
    group && `annotation group ${group} contains risky annotation based on ingress configuration`
  )
}

/** A canary shares the host and path of its main Ingress, and has no location of its own. */
const isCanary = ({ metadata }: Ingress): boolean =>
  metadata.annotations?.[`${prefix}canary`] === 'true'

function checkOverlap(ingress: Ingress, served: readonly Ingress[]): string | undefined {
  if (isCanary(ingress)) return undefined
  const others = served.filter((other) => keyOf(other) !== keyOf(ingress) && !isCanary(other))
  for (const { host, path = '/', backend } of pathsOf(ingress)) {
    if (!backend?.service) continue
    const owner = others.find((other) =>
      pathsOf(other).some((it) => it.host === host && (it.path ?? '/') === path),
    )
    if (owner) {
      return `host "${host}" and path "${path}" is already defined in ingress ${keyOf(owner)}`
    }
  }
  return undefined
}
