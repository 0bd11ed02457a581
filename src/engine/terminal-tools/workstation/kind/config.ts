// kind's configuration file, `kind.x-k8s.io/v1alpha4`.

import { type Fields, isPlainObject } from '../../../std/plain-object'
import { parseYaml } from '../../../std/yaml-text'
import { CliFailure } from '../../cobra/failure'

export interface KindNode {
  readonly isMaster: boolean
  readonly labels: { readonly [key: string]: string }
  readonly ports: readonly {
    readonly hostPort: number
    readonly port: number
    readonly address: string
  }[]
}

export interface KindConfig {
  readonly name?: string | undefined
  /** The masters, and then the workers. */
  readonly nodes: readonly KindNode[]
  /** The fields that have no effect. */
  readonly ignored: readonly string[]
}

export const defaultConfig: KindConfig = {
  nodes: [{ isMaster: true, labels: {}, ports: [] }],
  ignored: [],
}

/** The fields of each of kind's types. */
const types = {
  Cluster: {
    simulated: 'apiVersion kind name networking nodes',
    unsimulated:
      'containerdConfigPatches containerdConfigPatchesJSON6902 featureGates kubeadmConfigPatches kubeadmConfigPatchesJSON6902 runtimeConfig',
  },
  Networking: {
    simulated: '',
    unsimulated:
      'apiServerAddress apiServerPort disableDefaultCNI dnsSearch ipFamily kubeProxyMode podSubnet serviceSubnet',
  },
  Node: {
    simulated: 'extraPortMappings kubeadmConfigPatches labels role',
    unsimulated: 'extraMounts image kubeadmConfigPatchesJSON6902',
  },
  PortMapping: { simulated: 'containerPort hostPort protocol', unsimulated: 'listenAddress' },
}

const portMax = 65_535
const anyAddress = '0.0.0.0'

export const invalid = (reason: string) => new CliFailure(`failed to create cluster: ${reason}`)

export function decode(text: string): Fields {
  const parsed = parseYaml(text)
  if (!parsed.ok) throw invalid(`unable to decode config: ${parsed.error}`)
  return mapOf(parsed.value)
}

export function parseConfig(document: Fields): KindConfig {
  const { apiVersion = '', kind = '' } = document
  if (apiVersion !== 'kind.x-k8s.io/v1alpha4') throw invalid(`unknown apiVersion: ${apiVersion}`)
  if (kind !== 'Cluster') throw invalid(`unknown kind ${kind} for apiVersion: ${apiVersion}`)
  const ignored: string[] = []
  const cluster = checkFields(document, 'Cluster', ignored)
  checkFields(cluster.networking, 'Networking', ignored)
  const listed = listOf(cluster.nodes).map((node) => parseNode(node, ignored))
  const nodes = listed.length > 0 ? listed : defaultConfig.nodes
  const masters = nodes.filter(({ isMaster }) => isMaster)
  if (masters.length === 0) throw invalid('must have at least one control-plane node')
  const bound = new Map<number, readonly string[]>()
  for (const { hostPort, address } of nodes.flatMap(({ ports }) => ports)) {
    const others = bound.get(hostPort) ?? []
    if (others.some((other) => other === address || [other, address].includes(anyAddress)))
      throw invalid(`Bind for ${address}:${hostPort} failed: port is already allocated`)
    bound.set(hostPort, [...others, address])
  }
  const name = cluster.name ? String(cluster.name) : undefined
  return { name, nodes: [...masters, ...nodes.filter(({ isMaster }) => !isMaster)], ignored }
}

function parseNode(value: unknown, ignored: string[]): KindNode {
  const { role = 'control-plane', ...node } = checkFields(value, 'Node', ignored)
  if (role !== 'control-plane' && role !== 'worker')
    throw invalid(`"${role}" is not a valid node role`)
  const labels = [
    ...Object.entries(mapOf(node.labels)),
    ...listOf(node.kubeadmConfigPatches).flatMap((patch) =>
      patchedLabels(String(patch), role, ignored),
    ),
  ]
  return {
    isMaster: role === 'control-plane',
    labels: Object.fromEntries(labels.map(([key, text]) => [key, String(text ?? '')])),
    ports: listOf(node.extraPortMappings).flatMap((mapping) => parseMapping(mapping, ignored)),
  }
}

/** Returns the pairs of the kubelet's `--node-labels` in a kubeadm patch. */
function patchedLabels(patch: string, role: string, ignored: string[]): string[][] {
  const { kind, apiVersion: _, nodeRegistration, ...otherFields } = decode(patch)
  // A worker never runs `kubeadm init`.
  if (kind === 'InitConfiguration' && role === 'worker') return []
  const { kubeletExtraArgs: args, ...otherSettings } = mapOf(nodeRegistration)
  // kubeadm's v1beta4 has a list where v1beta3 has a map.
  const { 'node-labels': labels, ...otherArgs } = Array.isArray(args)
    ? Object.fromEntries(args.map(mapOf).map(({ name, value }) => [name, value]))
    : mapOf(args)
  ignored.push(...Object.keys({ ...otherFields, ...otherSettings, ...otherArgs }))
  return labels
    ? String(labels)
        .split(',')
        .map((pair) => pair.trim().split('='))
    : []
}

function parseMapping(value: unknown, ignored: string[]): KindNode['ports'] {
  const mapping = checkFields(value, 'PortMapping', ignored)
  const [hostPort = 0, port = 0] = [mapping.hostPort ?? 0, mapping.containerPort ?? 0].map(
    (number) => {
      if (
        typeof number === 'number' &&
        Number.isInteger(number) &&
        number >= -1 &&
        number <= portMax
      )
        return number
      throw invalid(`invalid port number: ${number}`)
    },
  )
  const protocol = String(mapping.protocol ?? 'TCP').toUpperCase()
  const address = String(mapping.listenAddress || anyAddress).replace(/^::$/, anyAddress)
  if (protocol === 'TCP' && hostPort > 0 && port > 0) return [{ hostPort, port, address }]
  ignored.push(protocol === 'TCP' ? 'a mapping without both ports' : `a ${protocol} mapping`)
  return []
}

/** Rejects unknown fields as kind does, and adds the unsimulated ones to `ignored`. */
function checkFields(value: unknown, type: keyof typeof types, ignored: string[]): Fields {
  const fields = mapOf(value)
  for (const name of Object.keys(fields)) {
    if (types[type].unsimulated.split(' ').includes(name)) ignored.push(name)
    else if (!types[type].simulated.split(' ').includes(name)) {
      throw invalid(`unable to decode config: field ${name} not found in type v1alpha4.${type}`)
    }
  }
  return fields
}

function mapOf(value: unknown): Fields {
  const map = value ?? {}
  if (isPlainObject(map)) return map
  throw invalid(`unable to decode config: ${JSON.stringify(value)} is not a map`)
}

function listOf(value: unknown): readonly unknown[] {
  const list = value ?? []
  if (Array.isArray(list)) return list
  throw invalid(`unable to decode config: ${JSON.stringify(value)} is not a list`)
}
