// Finds the unsimulated fields that an object sets, for the editor, kubectl and the kubelet.
import { type Gap, ignoredGap } from '../../../std/gap'
import { podFieldSupport, type UnsimulatedFields } from './field-support'

type Steps = readonly (string | number)[]

export interface UnsimulatedField extends Pick<UnsimulatedFields, 'sentence' | 'isSimulatedIn'> {
  /** The path from the object's root, with list indexes. */
  readonly path: Steps
}

/** Rows as a tree of field names, so that a search visits only the fields that lead to a row. */
interface FieldTree {
  readonly fields: Map<string, FieldTree>
  row?: UnsimulatedFields
}

export function fieldTree(rows: readonly UnsimulatedFields[], prefix = ''): FieldTree {
  const root: FieldTree = { fields: new Map() }
  for (const row of rows) {
    for (const path of row.paths) (prefix + path).split('.').reduce(addField, root).row = row
  }
  return root
}

function addField({ fields }: FieldTree, name: string): FieldTree {
  const field = fields.get(name) ?? { fields: new Map() }
  fields.set(name, field)
  if (name === 'containers') fields.set('initContainers', field).set('ephemeralContainers', field)
  return field
}

const isSet = (value: unknown): boolean =>
  typeof value === 'object' ? Object.keys(value ?? {}).length > 0 : Boolean(value)

/** `value` may have any shape, because the editor passes manifests that haven't been validated. */
export function findFields(value: unknown, tree: FieldTree, manifest = value): UnsimulatedField[] {
  return fieldsBelow(value, tree, []).filter((field) => !field.isSimulatedIn?.(manifest))
}

function fieldsBelow(value: unknown, tree: FieldTree, path: Steps): UnsimulatedField[] {
  if (tree.row) {
    const { values, sentence, isSimulatedIn } = tree.row
    const matches = (item: unknown) => !values || (typeof item === 'string' && values.test(item))
    return isSet(value) && [value].flat().some(matches) ? [{ path, sentence, isSimulatedIn }] : []
  }
  if (typeof value !== 'object' || value === null) return []
  if (Array.isArray(value)) return value.flatMap((item, i) => fieldsBelow(item, tree, [...path, i]))
  let found: UnsimulatedField[] = []
  for (const name of Object.keys(value)) {
    const field = tree.fields.get(name)
    if (field) found = found.concat(fieldsBelow(Reflect.get(value, name), field, [...path, name]))
  }
  return found
}

const podSpecAt = (path: string) => fieldTree(podFieldSupport.unsimulated, `${path}.`)
const workload = podSpecAt('spec.template.spec')
const treesByKind = new Map<unknown, FieldTree>([
  ['Pod', podSpecAt('spec')],
  ['PodTemplate', podSpecAt('template.spec')],
  ['CronJob', podSpecAt('spec.jobTemplate.spec.template.spec')],
  ...['DaemonSet', 'Deployment', 'Job', 'ReplicaSet', 'ReplicationController', 'StatefulSet'].map(
    (kind) => [kind, workload] as const,
  ),
])

/** Returns the unsimulated fields of a pod or of an object's pod template. Empty for other kinds. */
export function unsimulatedPodFields(kind: unknown, object: unknown): UnsimulatedField[] {
  const tree = treesByKind.get(kind)
  return tree ? findFields(object, tree) : []
}

export function fieldText(path: Steps): string {
  return path
    .map((step, index) => (typeof step === 'number' ? `[${step}]` : index > 0 ? `.${step}` : step))
    .join('')
}

export function fieldGap({ path, sentence }: UnsimulatedField): Gap {
  const name = fieldText(path)
  return ignoredGap('field', name, `Kubarium doesn't simulate ${name}. ${sentence}`)
}
