// Parses the names in a `Show` list. The parsers throw an `ErrorValue` that says what to write.
import { fail } from '#engine/api/cel/values'
import { formatRequirements } from '#engine/api/machinery/selectors'
import { parseGetArguments } from '#engine/lab/lesson-checks/get-arguments'
import type { CloseUp, ComponentId, StageTarget } from '#engine/lab/lessons/stage-direction'
import { resolveResource } from '#engine/lab/lessons/stage-targets'

const component = (id: ComponentId): StageTarget => ({ type: 'component', component: id })

/** The patterns match a lowercase name without spaces, dashes and a plural's "s". */
const fixedNames: readonly (readonly [RegExp, StageTarget])[] = [
  [/^(kube)?api(server)?$/, component('kube-apiserver')],
  [/^etcd(member)?$/, component('etcd')],
  [/^(kube)?controller(manager)?$/, component('kube-controller-manager')],
  [/^(kube)?scheduler$/, component('kube-scheduler')],
  [/^kubelet$/, component('kubelet')],
  [/^((container)?runtime|containerd|crio)$/, component('runtime')],
  [/^(kube)?proxy$/, component('kube-proxy')],
  [/^(master|controlplane)$/, { type: 'machines', role: 'master' }],
  [/^worker$/, { type: 'machines', role: 'worker' }],
  [/^(machine|node)$/, { type: 'machines' }],
  [/^(visitor|traffic)$/, { type: 'visitors' }],
  [/^(kubectl|you|yourcomputer|(api)?loadbalancer)$/, { type: 'kubectl' }],
  [/^cloud(provider)?$/, { type: 'cloud' }],
]

function findFixedName(text: string): StageTarget | undefined {
  const name = text.toLowerCase().replace(/^the |[\s-]|s$/g, '')
  return fixedNames.find(([pattern]) => pattern.test(name))?.[1]
}

const machineName = /^([a-z][a-z\d-]*-[a-z]*\d[\w.-]*|node\d+|controlplane\d*)$/

/** Parses a name that isn't an API object's, such as `worker-1/kubelet`. Undefined for any other. */
function parseNonObject(text: string): StageTarget | undefined {
  const fixed = findFixedName(text)
  if (fixed) return fixed
  const words = text.toLowerCase().split(/ on |[\s/]+/)
  const id = words.find((word) => machineName.test(word))
  if (id === undefined) return undefined
  const rest = findFixedName(words.filter((word) => word !== id).join(' ') || 'machine')
  if (rest?.type === 'component') return { ...rest, machine: id }
  return rest?.type === 'machines' ? { type: 'machines', id } : undefined
}

/** Splits a list of names at its commas, except those of a label selector. */
export function splitNames(text: string): readonly string[] {
  const names: string[] = []
  for (const part of text.split(/,(?![^(]*\))|;| and(?= )/)) {
    const [word = ''] = part.split(/[\s/]/)
    const isLabelKey = word !== '' && !parseNonObject(word) && !resolveResource(word.toLowerCase())
    const isTerm = isLabelKey || /^\s*(!|[\w./-]+(\s*!?=|\s+(not)?in\b))/.test(part)
    const continuesSelector = isTerm && /\s(-l|--selector)/.test(names.at(-1) ?? '')
    names.push(continuesSelector ? `${names.pop()},${part.trim()}` : part.trim())
  }
  return names.filter((name) => name !== '')
}

/** Parses one name of `focus`. As in kubectl, `pods a b` names several objects. */
export function parseTargets(text: string): readonly StageTarget[] {
  const target = parseNonObject(text)
  if (target) return [target]
  const args = parseGetArguments(text.replace(/^(the|(kubectl )?get) /i, ''))
  if (args.fields.length > 0) fail('select by name or with -l, not with --field-selector')
  const selector = formatRequirements(args.labels) || undefined
  const namespace =
    args.namespace === 'default' ? undefined : (args.namespace?.toLowerCase() ?? '*')
  return args.selections.map((selection) => {
    const [resource, name] = [selection.type.toLowerCase(), selection.name?.toLowerCase()]
    if (resource === 'all') fail('name the kinds instead, as in "pods, services"')
    if (resolveResource(resource)?.kind === 'Node' && name) return { type: 'machines', id: name }
    return { type: 'objects', resource, name, selector, namespace }
  })
}

/** The close-ups of components, and of the kinds of objects that have their own. */
const closeUpKinds: { readonly [componentOrKind: string]: CloseUp['kind'] } = {
  'kube-apiserver': 'api-server',
  etcd: 'etcd',
  'kube-controller-manager': 'controller',
  'kube-scheduler': 'scheduler',
  Pod: 'pod',
  Service: 'service',
  ConfigMap: 'configuration',
  Secret: 'configuration',
  PersistentVolumeClaim: 'claim',
}
const controlledKinds =
  /^(Deployment|(Replica|Stateful|Daemon)Set|(Cron)?Job|HorizontalPodAutoscaler)$/
const closeUpAdvice =
  'open one of etcd, API server, scheduler, controllers, a pod, a Service, a ConfigMap, a Secret, a claim, a workload or a custom object'

/** Parses the value of `open`: a component, an object, or a component and then its object. */
export function parseCloseUp(text: string): { open: CloseUp; targets: readonly StageTarget[] } {
  const words = text.split(' ')
  const prefixes = words.map((_, index) => parseNonObject(words.slice(0, index + 1).join(' ')))
  const end = prefixes.findLastIndex((target) => target?.type === 'component')
  const owner = prefixes[end]
  const rest = words.slice(end + 1).join(' ')
  const [objects, ...more] = splitNames(rest.replace(/^(for|of) /i, '')).flatMap(parseTargets)
  if (more.length > 0 || (objects && objects.type !== 'objects')) return fail(closeUpAdvice)
  const objectKind = (objects && resolveResource(objects.resource)?.kind) ?? ''
  const targets = [owner ?? [], objects ?? []].flat()
  if (owner?.type !== 'component') {
    const isCustom = objectKind === '' && objects?.name !== undefined && rest.includes('/')
    const kind =
      isCustom || controlledKinds.test(objectKind) ? 'controller' : closeUpKinds[objectKind]
    return { open: { kind: kind ?? fail(closeUpAdvice), objects }, targets }
  }
  const kind = closeUpKinds[owner.component] ?? fail(closeUpAdvice)
  if (objects && (kind === 'etcd' || kind === 'api-server')) {
    fail('this close-up takes no object, so name the object under "focus"')
  }
  if (kind === 'scheduler' && objects && objectKind !== 'Pod') {
    fail('name a pod, as in "scheduler pod/web" or "scheduler pods -l app=web"')
  }
  return { open: { kind, objects, machine: owner.machine }, targets }
}
