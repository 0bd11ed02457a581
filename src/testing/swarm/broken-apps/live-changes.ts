// The changes to the live objects of a running app, including those that its controllers own.
import type { Pod } from '#engine/api/generated/core-v1'
import type { KubeObject } from '#engine/api/object'
import type { Evidence } from '../../checkers/statements/evidence'
import { nameOf } from '../../checkers/statements/witness'
import { rootKinds, withTypo } from './slips'

export interface LiveChange {
  readonly name: string
  /** Returns the command line for the app in a namespace. Undefined if its object doesn't exist. */
  lineFor(e: Evidence, namespace: string): string | undefined
}

/** Returns a command line. `target` is such as `pod/web-0`. */
type Edit = (target: string, object: KubeObject) => string
type Edits = Readonly<Record<string, Edit>>

const patch = (target: string, body: object): string =>
  `kubectl patch ${target} --type merge -p '${JSON.stringify(body)}'`

const replace = (target: string, path: string, value: unknown): string =>
  `kubectl patch ${target} --type json -p '${JSON.stringify([{ op: 'replace', path, value }])}'`

const remove: Edit = (target) => `kubectl delete ${target} --wait=false`

function hold(target: string, object: KubeObject): string {
  const finalizers = [...(object.metadata.finalizers ?? []), 'example.com/keep']
  return `${patch(target, { metadata: { finalizers } })} && ${remove(target, object)}`
}

function relabel(change: (value: string) => string | null): Edit {
  return (target, { metadata: { labels = {} } }) => {
    const keys = Object.keys(labels)
    const key = keys.find((one) => /^app$|service-name$/.test(one)) ?? keys[0] ?? 'app'
    return patch(target, { metadata: { labels: { [key]: change(labels[key] ?? 'web') } } })
  }
}

const holding: Edits = { 'is deleted, and has a finalizer': hold }
const deleting: Edits = { ...holding, 'is deleted': remove }
const labelling: Edits = {
  'loses a label': relabel(() => null),
  'gets a typo in a label': relabel(withTypo),
}
const ofAnyOwned: Edits = {
  ...deleting,
  ...labelling,
  'loses its owner': (target) => patch(target, { metadata: { ownerReferences: null } }),
}

const editsOfOwned: Readonly<Record<string, Edits>> = {
  Pod: {
    ...ofAnyOwned,
    'gets a typo in its image': (target, pod) =>
      replace(target, '/spec/containers/0/image', `x${(pod as Pod).spec.containers[0]?.image}`),
  },
  ReplicaSet: {
    ...ofAnyOwned,
    'is scaled to 0': (target) => `kubectl scale ${target} --replicas 0`,
    'is scaled to 3': (target) => `kubectl scale ${target} --replicas 3`,
    'gets another image': (target) =>
      replace(target, '/spec/template/spec/containers/0/image', 'nginx:0.0'),
  },
  EndpointSlice: {
    ...ofAnyOwned,
    'loses its endpoints': (target) => patch(target, { endpoints: [] }),
    'gets another port': (target) => replace(target, '/ports/0/port', 81),
  },
}

const ownedKinds: Readonly<Record<string, readonly string[]>> = {
  Deployment: ['ReplicaSet', 'Pod'],
  ReplicaSet: ['Pod'],
  StatefulSet: ['Pod'],
  DaemonSet: ['Pod'],
  Service: ['EndpointSlice'],
}

/** Returns the changes to the first object of a kind that is `root`, or belongs to it. */
function changesTo(kind: string, root: KubeObject, edits: Edits): readonly LiveChange[] {
  const rootName = `${root.kind}/${root.metadata.name}`
  return Object.entries(edits).map(([how, edit]) => ({
    name: `${kind === root.kind ? '' : `the ${kind} of `}${rootName} ${how}`,
    lineFor(e, namespace) {
      const object = e.list(kind).find((one) => e.belongs(one, { ...nameOf(root), namespace }))
      return object && edit(`${kind}/${object.metadata.name}`, object)
    },
  }))
}

export function liveChangesOf(objects: readonly KubeObject[]): readonly LiveChange[] {
  return objects.flatMap((root) => {
    const { kind = '', metadata } = root
    const edits = {
      ...(rootKinds.test(kind) ? holding : deleting),
      ...(metadata.labels && labelling),
    }
    return [
      ...changesTo(kind, root, edits),
      ...(ownedKinds[kind] ?? []).flatMap((one) => changesTo(one, root, editsOfOwned[one] ?? {})),
    ]
  })
}
