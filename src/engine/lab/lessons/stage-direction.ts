// What the stage should show: the value of a lesson's `### Show`.
import type { MachineState } from '../state'
import type { CloseUpParts, PicturePart, WiresPart } from './mark'

/** The components in the order of the stage and the menus. `runtime` is the container runtime. */
export const componentIds = [
  'kube-apiserver',
  'etcd',
  'kube-controller-manager',
  'kube-scheduler',
  'kubelet',
  'runtime',
  'kube-proxy',
] as const

export type ComponentId = (typeof componentIds)[number]

/** API objects, as `kubectl get` selects them: `service/web`, `pods -l app=web -n shop`, `pods`. */
export interface ObjectsTarget {
  readonly type: 'objects'
  /** The resource as the author typed it, in lowercase: `deploy`, `pods`, `widgets.example.com`. */
  readonly resource: string
  readonly name?: string
  /** A label selector. */
  readonly selector?: string
  /** Undefined means `default`, and `*` all namespaces. Cluster-scoped resources ignore it. */
  readonly namespace?: string
}

/** One machine, the machines with a role, or all machines. */
export interface MachinesTarget {
  readonly type: 'machines'
  readonly id?: string
  readonly role?: MachineState['role']
}

export interface ComponentTarget {
  readonly type: 'component'
  readonly component: ComponentId
  /** Undefined means every machine that has the component. */
  readonly machine?: string
}

export type StageTarget =
  | ObjectsTarget
  | MachinesTarget
  | ComponentTarget
  | { readonly type: 'visitors' }
  /** The user's computer and the API load balancer. */
  | { readonly type: 'kubectl' }
  | { readonly type: 'cloud' }

interface CloseUpOfKind<Kind extends keyof CloseUpParts> {
  readonly kind: Kind
  /** What the close-up is about. Undefined lets the close-up choose. */
  readonly objects?: ObjectsTarget
  /** The machine whose component is opened. Undefined lets the close-up choose. */
  readonly machine?: string
  /** A field of `objects`. Undefined if nothing is marked. */
  readonly mark?: PicturePart<CloseUpParts[Kind]>
}

export type CloseUp<Kind extends keyof CloseUpParts = keyof CloseUpParts> = {
  [kind in Kind]: CloseUpOfKind<kind>
}[Kind]

/** A rule of an Ingress, a route or a NetworkPolicy, whose wires App marks. */
export interface RuleMark {
  readonly objects: ObjectsTarget
  readonly mark: PicturePart<WiresPart>
}

/** A line of a lesson's file, which the editor marks. */
export interface ShownLine {
  readonly file: string
  /** The texts that `findLine` takes. */
  readonly search: readonly string[]
  /** The line of the lesson that names it. */
  readonly line: number
  /** The file's text in that step. Undefined until the whole lesson is parsed. */
  readonly fileText?: string | undefined
}

export interface StageDirection {
  /** Undefined keeps the user's view. */
  readonly view?: 'machines' | 'app'
  /** Empty if nothing is folded or dimmed. */
  readonly focus: readonly StageTarget[]
  readonly open?: CloseUp
  /** A close-up of the same kind, which stands to the left of `open`. */
  readonly beside?: CloseUp
  readonly rule?: RuleMark
  /** Without `open`, the stage shows the pictures of these lines. */
  readonly lines?: readonly ShownLine[]
}
