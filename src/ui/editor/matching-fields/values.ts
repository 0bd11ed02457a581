// The values that a field can have: those that it must agree with, quantities and images.
import type { KubeObject } from '#engine/api/object'
import { agreementsOf, type LinkedField, wordOf } from '#engine/explain/references/agreements'
import { typeOf } from '#engine/explain/references/object-type'
import { valueAt } from '#engine/explain/references/parts'
import { containersAt } from '#engine/explain/references/pod-template'
import type { FieldPath } from '#engine/lab/diagnosis/diagnosis'
import knownImages from '../../../engine/lab/calls/known-images.json'
import type { CompletionValue } from './surface'

/** The field that is being typed. If that is its key, the path's last step is arbitrary. */
interface Blank {
  readonly object: KubeObject
  readonly path: FieldPath
  readonly isKey: boolean
}

const QUANTITIES = new Map([
  ['cpu', ['100m', '250m', '500m', '1', '2']],
  ['memory', ['64Mi', '128Mi', '256Mi', '512Mi', '1Gi', '2Gi']],
  ['storage', ['1Gi', '5Gi', '10Gi']],
  ['ephemeral-storage', ['500Mi', '1Gi', '2Gi']],
])
/** The maps of quantities in containers, claims, volumes, quotas and LimitRanges. */
const QUANTITY_MAPS = /^(requests|limits|capacity|hard|default|defaultRequest|min|max)$/
const HOST_VARIABLE = /(^|_)(HOST|HOSTNAME|ADDR|ADDRESS|SERVER)$/i

/** Returns each value once, those from the first of `objects` first. */
export function valuesFor(
  blank: Blank,
  objects: readonly KubeObject[],
): readonly CompletionValue[] {
  const { object } = blank
  const inNamespace = (namespace: string | undefined) =>
    objects.filter(({ metadata }) => !namespace || metadata.namespace === namespace)
  const list = (type: string, namespace: string) =>
    inNamespace(namespace).filter((one) => typeOf(one) === type)
  const path = (blank.isKey ? blank.path.slice(0, -1) : blank.path).join('.')
  const choices = [...agreementsOf(object, list)]
    .filter(({ field }) => field.path.join('.') === path)
    .flatMap(({ choices }) => choices)
  const values = blank.isKey
    ? keysFor(blank, choices)
    : [
        ...choices.flatMap(valueOfField),
        ...quantitiesFor(blank),
        ...containerValuesFor(blank, inNamespace(object.metadata.namespace)),
      ]
  return values.filter(({ text }, at) => values.findIndex((one) => one.text === text) === at)
}

const detailOf = ({ kind, metadata }: KubeObject): string => `${kind} ${metadata.name}`

/** Quotes a string that YAML 1.1 could read as another type. */
function scalar(value: unknown): string {
  const text = String(value)
  const isPlain =
    /^[a-z][\w./:@-]*$/i.test(text) && !/^(y|n|yes|no|on|off|true|false|null)$/i.test(text)
  return isPlain ? text : JSON.stringify(value)
}

function valueOfField(field: LinkedField): readonly CompletionValue[] {
  const word = wordOf(field)
  const isName = field.path.join('.') === 'metadata.name'
  const detail = isName ? (field.object.kind ?? '') : detailOf(field.object)
  return word ? [{ text: scalar(word), detail }] : []
}

/** Returns the labels or the resources that a map lacks. */
function keysFor(
  { object, path }: Blank,
  choices: readonly LinkedField[],
): readonly CompletionValue[] {
  const isNew = (key: string | number) => valueAt(object, path.with(-1, key)) === undefined
  const labels = choices
    .filter((label) => label.part === 'pair' && isNew(label.path.at(-1)!))
    .map((label) => ({
      text: `${label.path.at(-1)}: ${scalar(wordOf(label))}`,
      detail: detailOf(label.object),
    }))
  if (!/\.(resources\.(requests|limits)|capacity)$/.test(path.slice(0, -1).join('.'))) return labels
  const isContainer = containersAt(object).some(([, at]) => at.join() === path.slice(0, -3).join())
  const resources = isContainer ? ['cpu', 'memory', 'ephemeral-storage'] : ['storage']
  return resources.filter(isNew).map((name) => ({ text: `${name}: `, detail: 'resource' }))
}

function quantitiesFor({ path }: Blank): readonly CompletionValue[] {
  if (!QUANTITY_MAPS.test(String(path.at(-2)))) return []
  // A quota has keys such as `requests.cpu`.
  const resource = String(path.at(-1)).split('.').at(-1)!
  return (QUANTITIES.get(resource) ?? []).map((text) => ({ text, detail: 'quantity' }))
}

/** Returns the images for a container, or the Services for a variable that holds a host. */
function containerValuesFor(
  { object, path }: Blank,
  neighbors: readonly KubeObject[],
): readonly CompletionValue[] {
  const [, at] =
    containersAt(object).find(([, at]) => at.every((step, index) => step === path[index])) ?? []
  const field = at && path.slice(at.length).join('.')
  if (field === 'image') {
    const used = neighbors.flatMap((one) =>
      containersAt(one).flatMap(([, at]) =>
        valueOfField({ object: one, path: [...at, 'image'], part: 'value' }),
      ),
    )
    // Docker's official images have no slash.
    const known = knownImages
      .filter((name) => !name.includes('*'))
      .sort((a, b) => Number(a.includes('/')) - Number(b.includes('/')))
    return [...used, ...known.map((text) => ({ text, detail: 'known image' }))]
  }
  const isVariable = /^env\.\d+\.value$/.test(field ?? '')
  if (!isVariable || !HOST_VARIABLE.test(String(valueAt(object, path.with(-1, 'name'))))) return []
  return neighbors
    .filter((one) => typeOf(one) === 'Service')
    .flatMap((one) => valueOfField({ object: one, path: ['metadata', 'name'], part: 'value' }))
}
