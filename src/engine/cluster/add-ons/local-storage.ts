// The manifests of minikube's storage-provisioner and of Rancher's local-path-provisioner.
import {
  CLUSTERROLES,
  CONFIGMAPS,
  DEPLOYMENTS,
  NAMESPACES,
  PODS,
  ROLEBINDINGS,
  ROLES,
  SERVICEACCOUNTS,
  STORAGECLASSES,
} from '../../api/resources'
import type { ClusterSpec } from '../../lab/spec/spec'
import { account, clusterBinding, read, rule } from './rbac-manifests'
import { type Manifests, masterToleration } from './shared-manifests'

/** The default class of `spec.localStorage`, and its provisioner. Empty without that field. */
export function localStorageAddOn({ localStorage, installer }: ClusterSpec): Manifests {
  if (!localStorage) return []
  const { className: name, provisioner } = localStorage
  const isMinikube = provisioner === 'k8s.io/minikube-hostpath'
  const storageClass = {
    metadata: { name, annotations: { 'storageclass.kubernetes.io/is-default-class': 'true' } },
    provisioner,
    volumeBindingMode: isMinikube ? 'Immediate' : 'WaitForFirstConsumer',
  }
  const build = installer === 'kind' ? kindBuild : rancherBuild
  return [[STORAGECLASSES, storageClass], ...(isMinikube ? hostPath() : localPath(build))]
}

function hostPath(): Manifests {
  const [namespace, name] = ['kube-system', 'storage-provisioner']
  const labels = { 'addonmanager.kubernetes.io/mode': 'Reconcile', 'integration-test': name }
  const image = `gcr.io/k8s-minikube/${name}:v5`
  const volumeMounts = [{ name: 'tmp', mountPath: '/tmp' }]
  const spec = {
    serviceAccountName: name,
    hostNetwork: true,
    // minikube needs no selector, because it creates this pod before any other node joins.
    nodeSelector: { [masterToleration.key]: '' },
    containers: [{ name, image, command: [`/${name}`], volumeMounts }],
    volumes: [{ name: 'tmp', hostPath: { path: '/tmp', type: 'Directory' } }],
  }
  return [
    [SERVICEACCOUNTS, { metadata: { name, namespace } }],
    clusterBinding(name, 'system:persistent-volume-provisioner', [account(namespace, name)]),
    [PODS, { metadata: { name, namespace, labels }, spec }],
  ]
}

const rancherBuild = {
  image: 'docker.io/rancher/local-path-provisioner:v0.0.37',
  helperImage: 'docker.io/library/busybox',
  directory: '/opt/local-path-provisioner',
}
const kindBuild = {
  image: 'docker.io/kindest/local-path-provisioner:v20260820-69b56db7',
  helperImage: 'docker.io/kindest/local-path-helper:v20260131-7181c60a',
  directory: '/var/local-path-provisioner',
}

function localPath(build: typeof rancherBuild): Manifests {
  const [namespace, name] = ['local-path-storage', 'local-path-provisioner']
  const [role, binding, config] = [`${name}-role`, `${name}-bind`, 'local-path-config']
  const subject = account(namespace, `${name}-service-account`)
  const metadata = (own: string) => ({ metadata: { name: own, namespace } })
  const write = `${read} create patch update delete`
  const rules = [
    rule(read, 'nodes persistentvolumeclaims configmaps pods pods/log'),
    rule(write, 'persistentvolumes'),
    rule('create patch', 'events'),
    rule(read, 'storage.k8s.io: storageclasses'),
  ]
  const container = {
    name,
    image: build.image,
    command: [name, '--debug', 'start', '--config', '/etc/config/config.json'],
    volumeMounts: [{ name: 'config-volume', mountPath: '/etc/config/' }],
  }
  const labels = { app: name }
  const spec = {
    serviceAccountName: subject.name,
    tolerations: [masterToleration],
    containers: [container],
    volumes: [{ name: 'config-volume', configMap: { name: config } }],
  }
  const template = { metadata: { labels }, spec }
  const roleRef = { kind: 'Role', name: role }
  return [
    [NAMESPACES, { metadata: { name: namespace } }],
    [SERVICEACCOUNTS, metadata(subject.name)],
    [ROLES, { ...metadata(role), rules: [rule(write, 'pods')] }],
    [ROLEBINDINGS, { ...metadata(binding), roleRef, subjects: [subject] }],
    [CLUSTERROLES, { metadata: { name: role }, rules }],
    clusterBinding(binding, role, [subject]),
    [CONFIGMAPS, { ...metadata(config), data: localPathConfig(build) }],
    [DEPLOYMENTS, { ...metadata(name), spec: { selector: { matchLabels: labels }, template } }],
  ]
}

function localPathConfig({ directory, helperImage }: typeof rancherBuild) {
  const nodePathMap = [{ node: 'DEFAULT_PATH_FOR_NON_LISTED_NODES', paths: [directory] }]
  return {
    'config.json': JSON.stringify({ nodePathMap }, undefined, 2),
    setup: 'mkdir -p -m 0777 "$VOL_DIR"',
    teardown: 'rm -rf "$VOL_DIR"',
    'helperPod.yaml': `metadata: {name: helper-pod}
spec:
  priorityClassName: system-node-critical
  tolerations: [{operator: Exists}]
  containers: [{name: helper-pod, image: "${helperImage}", imagePullPolicy: IfNotPresent}]`,
  }
}
