// Finds what in an export is specific to the simulator, and needs attention on a real cluster.
import { gatewayGroup } from '../../api/gateway-group'
import type { CustomResourceDefinition } from '../../api/generated/apiextensions-v1'
import { API_GROUPS } from '../../api/machinery/discovery'
import { type KubeObject, keyOf } from '../../api/object'
import type { UserObjectsInspection } from '../../lab/runs/user-objects'
import { isPlainObject } from '../../std/plain-object'
import type { CopyNote } from '../copy/plan'
import { without } from '../manifests/fields'
import { groupKindOf, groupOf } from '../manifests/group-kind'

/** The text of each note, in the order in which they are shown. */
const noteTexts = {
  secret: "The file includes Secrets' values. Don't commit or share real ones.",
  secondApply: 'Apply the file twice. kubectl finds a custom kind only after its CRD exists.',
  image: 'These images may exist only in Kubarium. Push them to a registry, or replace them.',
  driver: 'These drivers and controllers exist only in Kubarium. Use those of your cluster.',
  storageClass: 'Your cluster may have other StorageClasses. Check with kubectl get storageclass.',
  ingressClass: 'Your cluster needs an ingress controller. Check with kubectl get ingressclass.',
  gatewayClass: 'Your cluster may have other GatewayClasses. Check with kubectl get gatewayclass.',
  definition: 'Install the CRDs of these API groups first.',
  node: "These names are the simulator's nodes. Replace them with your own.",
  zone: 'Your nodes may be in other zones, or have no zone labels.',
  nodeLabel: 'Your nodes need these labels.',
  address: 'These IP addresses may be invalid or taken in your network.',
  changed: "The cluster created these objects, so your changes to them aren't included.",
} as const

type Topic = keyof typeof noteTexts
type Finding = readonly [topic: Topic, subject: string]
type Context = Pick<UserObjectsInspection, 'changed' | 'ownImages'>

/** The fields that name a class, with the kind of that class. */
const classFields: ReadonlyMap<string, readonly [Topic, string]> = new Map([
  ['storageClassName', ['storageClass', 'StorageClass']],
  ['ingressClassName', ['ingressClass', 'IngressClass']],
  ['gatewayClassName', ['gatewayClass', 'GatewayClass']],
])
const driverFields = ['provisioner', 'driver', 'controllerName']
const addressFields = ['clusterIP', 'loadBalancerIP', 'externalIPs', 'ip', 'addresses', 'cidr']
/** The fields whose lists of requirements apply to the labels of nodes. */
const nodeTermFields = ['nodeSelectorTerms', 'preference', 'allowedTopologies']
const zoneLabel = /\/(zone|region)$/

/** Returns the notes on some manifests. Each subject is a value, such as a class name or an image. */
export function exportNotes(
  manifests: readonly KubeObject[],
  context: Context,
): readonly CopyNote[] {
  const exported = new Set(manifests.map(labelOf))
  const definedGroups = new Set(
    manifests
      .filter((each) => groupKindOf(each) === 'CustomResourceDefinition.apiextensions.k8s.io')
      .map((each) => (each as CustomResourceDefinition).spec.group),
  )
  const findings: readonly Finding[] = [
    ...manifests.flatMap((manifest) => [
      ...kindFindings(manifest, definedGroups),
      ...fieldsIn((manifest as { spec?: unknown }).spec ?? topLevelOf(manifest), []).flatMap(
        (field) => fieldFindings(field, exported, context),
      ),
    ]),
    ...context.changed.map((object): Finding => ['changed', labelOf(object)]),
  ]
  return Object.entries(noteTexts).flatMap(([topic, text]) => {
    const subjects = findings.filter(([found]) => found === topic).map(([, subject]) => subject)
    return subjects.length > 0 ? [{ text, subjects: [...new Set(subjects)] }] : []
  })
}

const labelOf = (object: KubeObject) => `${object.kind} ${keyOf(object)}`

/** The fields of a kind that has no `spec`, without the user's own keys. */
function topLevelOf(manifest: KubeObject): object {
  return without(manifest, (name) => ['data', 'binaryData', 'stringData'].includes(name)) ?? {}
}

function kindFindings(manifest: KubeObject, definedGroups: ReadonlySet<string>): Finding[] {
  const group = groupOf(manifest)
  const { spec } = manifest as { spec?: { ingressClassName?: string } }
  const hasValues = 'data' in manifest || 'stringData' in manifest
  if (groupKindOf(manifest) === 'Secret' && hasValues) return [['secret', keyOf(manifest)]]
  if (groupKindOf(manifest) === 'Ingress.networking.k8s.io' && !spec?.ingressClassName) {
    return [['ingressClass', 'the default class']]
  }
  if (definedGroups.has(group)) return [['secondApply', manifest.kind ?? '']]
  const isBuiltIn = group !== gatewayGroup && API_GROUPS.some(({ name }) => name === group)
  return isBuiltIn ? [] : [['definition', group]]
}

/** A field anywhere in a manifest. `parents` has the names of the fields that contain it. */
interface Field {
  readonly name: string
  readonly value: unknown
  readonly parents: readonly string[]
}

function fieldsIn(value: unknown, parents: readonly string[]): readonly Field[] {
  if (Array.isArray(value)) return value.flatMap((item) => fieldsIn(item, parents))
  if (!isPlainObject(value)) return []
  return Object.entries(value)
    .filter(([name]) => name !== 'metadata' && name !== 'openAPIV3Schema')
    .flatMap(([name, field]) => [
      { name, value: field, parents },
      ...fieldsIn(field, [...parents, name]),
    ])
}

function fieldFindings(field: Field, exported: ReadonlySet<string>, context: Context): Finding[] {
  const { name, value, parents } = field
  const isNodeTerm = parents.some((parent) => nodeTermFields.includes(parent))
  if (isNodeTerm && name.startsWith('match') && Array.isArray(value)) {
    return value.flatMap((term) => nodeLabelFindings(String(term?.key), term?.values))
  }
  if (addressFields.includes(name)) {
    const addresses = [value].flat().filter((each) => typeof each === 'string')
    return addresses.filter(isPrivateAddress).map((address) => ['address', address])
  }
  if (typeof value !== 'string' || value === '') return []
  if (parents.at(-1) === 'nodeSelector') return nodeLabelFindings(name, [value])
  const [topic, kind] = classFields.get(name) ?? []
  if (topic) return exported.has(`${kind} ${value}`) ? [] : [[topic, value]]
  if (name === 'image' && isOwnImage(value, context)) return [['image', value]]
  if (driverFields.includes(name) && value.includes('kubarium')) return [['driver', value]]
  if (name === 'topologyKey' && zoneLabel.test(value)) return [['zone', value]]
  return name === 'nodeName' ? [['node', value]] : []
}

function nodeLabelFindings(key: string, values: unknown): Finding[] {
  const names = Array.isArray(values) ? values.map(String) : []
  const isName = key === 'kubernetes.io/hostname' || key === 'metadata.name'
  if (isName) return names.map((name) => ['node', name])
  if (zoneLabel.test(key)) return names.map((name) => ['zone', name])
  if (key === 'kubernetes.io/os' || key === 'kubernetes.io/arch') return []
  return [['nodeLabel', names.length > 0 ? `${key}=${names.join(',')}` : key]]
}

function isPrivateAddress(address: string): boolean {
  return /^(10\.|192\.168\.|172\.(1[6-9]|2\d|3[01])\.|203\.0\.113\.|fd[\da-f]{2}:)/.test(address)
}

function isOwnImage(image: string, { ownImages }: Context): boolean {
  const repository = repositoryOf(image)
  return repository.startsWith('kubarium/') || ownImages.map(repositoryOf).includes(repository)
}

/** An image's name without the default registry, the tag and the digest. */
function repositoryOf(image: string): string {
  return image.replace(/^docker\.io\/(library\/)?|@.*$/g, '').replace(/:[^:/]*$/, '')
}
