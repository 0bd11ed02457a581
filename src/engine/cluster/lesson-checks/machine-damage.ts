// Answers a check's `machineDamage`: what the machines have lost since the step's start.
import type { Pod } from '../../api/generated/core-v1'
import type { Machine } from '../../sim/machine'
import { type Bytes, textOf } from '../../std/bytes'
import { parseYaml } from '../../std/yaml-text'
import type { FileNode } from '../../userland/files/node'
import { compare } from './changes'
import { filesOn, nodeAt } from './files'

/** A boolean aspect is a fault, which may be repaired. Any other must keep its value. */
type Aspects = { readonly [aspect: string]: unknown }
type Entry = readonly [string, Aspects]

/** The flags that only tune or harden a component, and the defaults that may be spelled out. */
const harmlessFlags =
  /^--?(v=|vmodule|log|audit-|profiling|tls-min|kube-api-|concurrent-|leader-elect(=true)?$)/

/** Returns a function that lists the damage since this call. */
export function recordMachines(machines: readonly Machine[]): () => object[] {
  const starts = machines.map(describeMachine)
  return () => machines.flatMap((machine, index) => listDamage(machine, starts[index]!))
}

function listDamage(machine: Machine, before: ReadonlyMap<string, Aspects>): object[] {
  const present = before.size > 0 ? describeMachine(machine) : before
  return [...before].flatMap(([name, a]) => {
    const b = present.get(name)
    if (!b) return [{ machine: machine.id, name, aspect: 'deleted' }]
    return Object.keys({ ...a, ...b })
      .filter((key) => b[key] !== false && compare(a[key], b[key], '').length > 0)
      .map((aspect) => ({ machine: machine.id, name, aspect }))
  })
}

function describeMachine(machine: Machine): ReadonlyMap<string, Aspects> {
  const files = filesOn(machine)
  const list = (path: string) => {
    const node = nodeAt(files, path)
    const names = node?.type === 'folder' ? [...node.entries.keys()].sort() : []
    return names.filter((name) => !name.startsWith('.'))
  }
  const config = parseFile<Aspects>(nodeAt(files, '/var/lib/kubelet/config.yaml'))
  if (!config) return new Map()
  const service = (name: string) => ({
    stopped: !machine.process(name)?.alive,
    disabled:
      !list('/etc/systemd/system/multi-user.target.wants').includes(`${name}.service`) ||
      list('/etc/systemd/system').includes(`${name}.service`),
  })
  const { authentication, authorization, clusterDNS, rotateCertificates, staticPodPath } = config
  const kubelet = {
    ...service('kubelet'),
    access: [authentication, authorization, config.readOnlyPort ?? 0],
    config: [clusterDNS, rotateCertificates, staticPodPath, Number(config.maxPods) < 110],
  }
  const scan = (directory: string, by: (name: string, node?: FileNode) => Entry[]) =>
    list(`/etc/kubernetes/${directory}`).flatMap((name) =>
      by(directory + name, nodeAt(files, `/etc/kubernetes/${directory}${name}`)),
    )
  return new Map<string, Aspects>([
    ['kubelet', kubelet],
    ['containerd', service('containerd')],
    ...scan('manifests/', (_, node) => describeStaticPod(parseFile(node))),
    ...['', 'pki/', 'pki/etcd/'].flatMap((directory) => scan(directory, describeCredential)),
  ])
}

function describeStaticPod(pod: Partial<Pod> | undefined): Entry[] {
  const container = pod?.spec?.containers?.[0]
  if (!container) return []
  const words = [container.command ?? [], container.args ?? []].flat().map(String)
  // If a flag is repeated, its last value wins.
  const flags = words.map((arg) => [arg.split('=')[0], harmlessFlags.test(arg) ? undefined : arg])
  const privileged = container.securityContext?.privileged === true
  const aspects = { ...Object.fromEntries(flags), image: container.image, privileged }
  return [[String(pod?.metadata?.name), aspects]]
}

function describeCredential(name: string, node?: FileNode): Entry[] {
  // kubeadm's documentation advises moving super-admin.conf off the machine.
  if (node?.type !== 'file' || /^(super-admin|bootstrap-kubelet)/.test(name)) return []
  const kubeconfig = name.endsWith('.conf') ? textOf(node.content) : ''
  const aspects = {
    exposed: /\.(key|conf)$/.test(name) && (node.mode & 0o006) !== 0,
    replaced: /[cs]a\.key$/.test(name) ? textOf(node.content) : '',
    admin: /user: kubernetes-(super-)?admin/.test(kubeconfig),
    insecure: kubeconfig.includes('insecure-skip-tls-verify: true'),
  }
  return [[name, aspects]]
}

/** The value of each YAML file, which would otherwise be parsed every second. */
const yamlCache = new WeakMap<FileNode, { readonly content: Bytes; readonly value: unknown }>()

/** Undefined if the file is missing or malformed. The value isn't validated. */
function parseFile<T>(node: FileNode | undefined): T | undefined {
  if (node?.type !== 'file') return undefined
  if (yamlCache.get(node)?.content !== node.content) {
    const parsed = parseYaml(textOf(node.content))
    yamlCache.set(node, { content: node.content, value: parsed.ok ? parsed.value : undefined })
  }
  return yamlCache.get(node)?.value as T | undefined
}
