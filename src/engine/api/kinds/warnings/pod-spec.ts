import type {
  AppArmorProfile,
  Container,
  EnvVar,
  PodAffinityTerm,
  PodSpec,
} from '../../generated/core-v1'
import type { ObjectMeta } from '../../generated/meta-v1'
import type { Path } from '../../machinery/field'
import { semanticEqual } from '../../machinery/semantic-equal'
import { warnOfIP } from './addresses'
import { warnOfNodeLabel, warnOfNodeTerm } from './node-labels'
import { type ContainerWithPath, warnOfPorts } from './pod-ports'
import { warnOfVolumes } from './pod-volumes'
import { warnOfOverhead, warnOfResources } from './quantities'

/** A pod or a pod template. */
interface PodLike {
  readonly metadata?: Pick<ObjectMeta, 'annotations'>
  readonly spec?: PodSpec
}

/**
 * Warns about pod fields that are valid but deprecated or probably mistakes (upstream's
 * `warningsForPodSpecAndMeta`). `path` is the template's field path, or the root for a pod.
 */
export function warnOfPod(pod: PodLike | undefined, path: Path, warnings: string[]): void {
  const { spec } = pod ?? {}
  if (!spec) return
  const at = path.child('spec')
  const annotations = pod?.metadata?.annotations ?? {}
  const containers = containersOf(spec, at)
  warnOfScheduling(spec, at, warnings)
  warnOfAnnotations(annotations, path, warnings)
  warnOfVolumes(spec.volumes ?? [], at.child('volumes'), warnings)
  warnOfDuplicates(spec, at, warnings)
  warnOfOverhead(spec.overhead, at.child('overhead'), warnings)
  warnOfSeccompAnnotation(spec, annotations, seccompPod, path, warnings)
  for (const { container, path: containerPath } of containers) {
    warnOfSeccompAnnotation(
      container,
      annotations,
      seccompContainer + container.name,
      path,
      warnings,
    )
    warnOfAppArmor(container, { spec, annotations, path }, warnings)
    warnOfResources(container.resources ?? {}, containerPath.child('resources'), warnings)
    warnOfEnvironment(container.env ?? [], containerPath.child('env'), warnings)
  }
  warnOfPorts(containers, warnings)
  if ((spec.terminationGracePeriodSeconds ?? 0) < 0) {
    const problem = 'must be >= 0; negative values are invalid and will be treated as 1'
    warnings.push(`${at.child('terminationGracePeriodSeconds')}: ${problem}`)
  }
  warnOfPodAffinity(spec, at.child('affinity'), warnings)
  spec.dnsConfig?.nameservers?.forEach((server, i) => {
    warnOfIP(server, at.child('dnsConfig', 'nameservers').index(i), warnings)
  })
  spec.hostAliases?.forEach(({ ip }, i) => {
    warnOfIP(ip, at.child('hostAliases').index(i).child('ip'), warnings)
  })
}

function containersOf(spec: PodSpec, path: Path): ContainerWithPath[] {
  const withPaths = (field: 'initContainers' | 'containers' | 'ephemeralContainers') =>
    (spec[field] ?? []).map((container, i) => ({
      container: container as Container,
      path: path.child(field).index(i),
    }))
  return [
    ...withPaths('initContainers'),
    ...withPaths('containers'),
    ...withPaths('ephemeralContainers'),
  ]
}

const NO_SELECTOR = 'a null labelSelector results in matching no pod'

function warnOfScheduling(spec: PodSpec, path: Path, warnings: string[]): void {
  for (const label of Object.keys(spec.nodeSelector ?? {})) {
    warnOfNodeLabel(label, path.child('nodeSelector').key(label), warnings)
  }
  const affinity = spec.affinity?.nodeAffinity
  const required = 'requiredDuringSchedulingIgnoredDuringExecution'
  const preferred = 'preferredDuringSchedulingIgnoredDuringExecution'
  const at = path.child('affinity', 'nodeAffinity')
  affinity?.[required]?.nodeSelectorTerms.forEach((term, i) => {
    warnOfNodeTerm(term, at.child(required, 'nodeSelectorTerms').index(i), warnings)
  })
  affinity?.[preferred]?.forEach(({ preference }, i) => {
    const itemPath = at.child(preferred).index(i).child('preference')
    warnOfNodeTerm(preference, itemPath, warnings, true)
  })
  spec.topologySpreadConstraints?.forEach(({ topologyKey, labelSelector }, i) => {
    const itemPath = path.child('topologySpreadConstraints').index(i)
    warnOfNodeLabel(topologyKey, itemPath.child('topologyKey'), warnings, true)
    if (!labelSelector) warnings.push(`${itemPath.child('labelSelector')}: ${NO_SELECTOR}`)
  })
}

type Annotations = { readonly [name: string]: string }

const SYSCTLS = 'non-functional in v1.11+; use the "sysctls" field instead'
const DEPRECATED_ANNOTATIONS: ReadonlyMap<string, string> = new Map([
  [
    'scheduler.alpha.kubernetes.io/critical-pod',
    'non-functional in v1.16+; use the "priorityClassName" field instead',
  ],
  ['security.alpha.kubernetes.io/sysctls', SYSCTLS],
  ['security.alpha.kubernetes.io/unsafe-sysctls', SYSCTLS],
])

function warnOfAnnotations(annotations: Annotations, path: Path, warnings: string[]): void {
  for (const [name, message] of DEPRECATED_ANNOTATIONS) {
    if (annotations[name] === undefined) continue
    warnings.push(`${path.child('metadata', 'annotations').key(name)}: ${message}`)
  }
}

/**
 * Warns about duplicate host aliases and image pull secrets, which apply would merge into one
 * entry, and about empty secret names.
 */
function warnOfDuplicates(spec: PodSpec, path: Path, warnings: string[]): void {
  const aliases = (spec.hostAliases ?? []).map(({ ip }) => ip)
  const secrets = (spec.imagePullSecrets ?? []).map(({ name }) => name ?? '')
  const report = (values: readonly string[], list: string, field: string) => {
    values.forEach((value, i) => {
      if (values.indexOf(value) === i) return
      warnings.push(`${path.child(list).index(i).child(field)}: duplicate ${field} "${value}"`)
    })
  }
  report(aliases, 'hostAliases', 'ip')
  report(secrets, 'imagePullSecrets', 'name')
  secrets.forEach((name, i) => {
    const at = path.child('imagePullSecrets').index(i).child('name')
    if (name === '') warnings.push(`${at}: invalid empty name ""`)
  })
}

const seccompPod = 'seccomp.security.alpha.kubernetes.io/pod'
const seccompContainer = 'container.seccomp.security.alpha.kubernetes.io/'

/** Warns about a seccomp annotation for a pod or container that has no `seccompProfile` field. */
function warnOfSeccompAnnotation(
  { securityContext }: Pick<PodSpec | Container, 'securityContext'>,
  annotations: Annotations,
  name: string,
  path: Path,
  warnings: string[],
): void {
  if (securityContext?.seccompProfile || annotations[name] === undefined) return
  const at = path.child('metadata', 'annotations').key(name)
  warnings.push(`${at}: non-functional in v1.27+; use the "seccompProfile" field instead`)
}

const appArmorPrefix = 'container.apparmor.security.beta.kubernetes.io/'

function warnOfAppArmor(
  container: Container,
  pod: { readonly spec: PodSpec; readonly annotations: Annotations; readonly path: Path },
  warnings: string[],
): void {
  const name = appArmorPrefix + container.name
  const annotation = pod.annotations[name]
  if (annotation === undefined || container.securityContext?.appArmorProfile) return
  const profile = profileOf(annotation)
  if (profile && semanticEqual(profile, pod.spec.securityContext?.appArmorProfile)) return
  const at = pod.path.child('metadata', 'annotations').key(name)
  warnings.push(`${at}: deprecated since v1.30; use the "appArmorProfile" field instead`)
}

function profileOf(annotation: string): AppArmorProfile | undefined {
  if (annotation === 'unconfined') return { type: 'Unconfined' }
  if (annotation === 'runtime/default') return { type: 'RuntimeDefault' }
  const [, localhostProfile] = /^localhost\/(.+)$/.exec(annotation) ?? []
  return localhostProfile ? { type: 'Localhost', localhostProfile } : undefined
}

/**
 * Warns about an environment variable that is defined twice, unless the later value extends the
 * earlier one through `$(NAME)`.
 */
function warnOfEnvironment(variables: readonly EnvVar[], path: Path, warnings: string[]): void {
  if (variables.length < 2) return
  const seen = new Set<string>()
  variables.forEach(({ name, value = '', valueFrom }, i) => {
    const reference = `$(${name})`
    const extendsPrevious = !valueFrom && value !== reference && value.includes(reference)
    if (seen.has(name) && !extendsPrevious) {
      const problem = `hides previous definition of "${name}", which may be dropped when using apply`
      warnings.push(`${path.index(i)}: ${problem}`)
    }
    seen.add(name)
  })
}

function warnOfPodAffinity({ affinity }: PodSpec, path: Path, warnings: string[]): void {
  const check = (term: PodAffinityTerm, at: Path) => {
    if (!term.labelSelector) warnings.push(`${at.child('labelSelector')}: ${NO_SELECTOR}`)
  }
  for (const kind of ['podAffinity', 'podAntiAffinity'] as const) {
    const required = 'requiredDuringSchedulingIgnoredDuringExecution'
    const preferred = 'preferredDuringSchedulingIgnoredDuringExecution'
    const at = path.child(kind)
    affinity?.[kind]?.[required]?.forEach((term, i) => {
      check(term, at.child(required).index(i))
    })
    affinity?.[kind]?.[preferred]?.forEach(({ podAffinityTerm }, i) => {
      check(podAffinityTerm, at.child(preferred).index(i).child('podAffinityTerm'))
    })
  }
}
