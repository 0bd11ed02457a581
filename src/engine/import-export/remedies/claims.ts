// The claims and volumes that need another cluster's storage.

import type {
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
  Service,
} from '../../api/generated/core-v1'
import type { StorageClass } from '../../api/generated/storage-v1'
import { controllerOf, keyOf } from '../../api/object'
import {
  capacityBytes,
  claimKeysOf,
  classNameOf,
  localProvisioner,
  noProvisioner,
  requestedBytes,
  storageAnnotations,
} from '../../api/storage/claims'
import { provisionerOf } from '../../api/storage/local-provisioners'
import { fileServer, storageDriverOf } from '../../lab/spec/storage-driver'
import { groupBy } from '../../std/group-by'
import { isPlainObject } from '../../std/plain-object'
import { isMisspelledObject } from './missing-objects'
import { ssh } from './mounts'
import {
  createLine,
  type IndexedApp,
  kubectl,
  listNames,
  type Obstacle,
  patchLine,
  replacePodLines,
  workloadOf,
} from './obstacle'

type Claim = PersistentVolumeClaim

const onFileServer = "A directory on the site's NFS server can take its place."

export function claimObstacles(app: IndexedApp): readonly Obstacle[] {
  const claims = app.own<Claim>('PersistentVolumeClaim')
  const pending = claims.filter(
    (claim) => claim.status?.phase === 'Pending' && !hasVolume(app, claim),
  )
  const lacksClass = (claim: Claim) =>
    classNameOf(claim) !== '' &&
    !app.find('StorageClass', classNameOf(claim)) &&
    canProvision(ownProvisioner(app), claim)
  const directories = freeDirectories(app)
  return [
    ...[...groupBy(pending.filter(lacksClass), classNameOf)].map(([name, own]) =>
      classObstacle(app, name, own),
    ),
    ...pending
      .filter((claim) => !lacksClass(claim))
      .flatMap((claim) => unboundObstacle(app, claim, directories)),
    ...claims.flatMap((claim) => foreignVolumeObstacle(app, claim, directories)),
    ...inlineShareObstacles(app, directories),
  ]
}

/** Whether an existing volume is meant for a claim, so that the binder has only to bind it. */
function hasVolume(app: IndexedApp, claim: Claim): boolean {
  return app.all<PersistentVolume>('PersistentVolume').some((volume) => {
    const { claimRef, accessModes = [] } = volume.spec
    if (claim.spec.volumeName) return volume.metadata.name === claim.spec.volumeName
    if (claimRef)
      return (
        `${claimRef.namespace}/${claimRef.name}` === keyOf(claim) &&
        volume.status?.phase !== 'Released'
      )
    return (
      classNameOf(volume) === classNameOf(claim) &&
      capacityBytes(volume) >= requestedBytes(claim) &&
      (claim.spec.accessModes ?? []).every((mode) => accessModes.includes(mode))
    )
  })
}

const sharedModeOf = ({ spec }: Claim) => spec.accessModes?.find((mode) => mode.endsWith('Many'))

/** The provisioner that the cluster was created with. Undefined for none. */
const ownProvisioner = ({ state: { spec } }: IndexedApp): string | undefined =>
  spec.storage ? storageDriverOf(spec).name : spec.localStorage?.provisioner

/** Whether a provisioner could create a volume for a claim. minikube's accepts any access mode. */
function canProvision(provisioner: string | undefined, claim: Claim): boolean {
  if (!provisioner || claim.spec.volumeName) return false
  return provisioner === 'k8s.io/minikube-hostpath' || !(sharedModeOf(claim) || claim.spec.selector)
}

function classObstacle(app: IndexedApp, name: string, claims: readonly Claim[]): Obstacle {
  const { storage } = app.state.spec
  const isLocal = storage && localProvisioner.test(name)
  const storageClass = {
    apiVersion: 'storage.k8s.io/v1',
    kind: 'StorageClass',
    metadata: { name },
    provisioner: isLocal ? 'kubarium.io/local' : ownProvisioner(app),
    volumeBindingMode: 'WaitForFirstConsumer',
    allowVolumeExpansion: storage,
  }
  const names = listNames(claims.map(({ metadata }) => metadata.name))
  return {
    id: `StorageClass ${name}`,
    title: `StorageClass ${name} doesn't exist.`,
    detail: `No volume is created for ${names}. ${isLocal ? 'As its name suggests, the new class keeps each volume on one worker.' : `The new class uses ${storage ? "this cluster's disks" : 'directories on a node'}.`}`,
    remedy: isMisspelledObject(app, 'StorageClass', name)
      ? undefined
      : { label: 'Create class', lines: [createLine(storageClass)] },
  }
}

/** Returns the file server's directories that no volume uses. A caller removes those that it takes. */
function freeDirectories(app: IndexedApp): string[] {
  const volumes = [
    ...app.all<PersistentVolume>('PersistentVolume').map(({ spec }) => spec),
    ...app.own<Pod>('Pod').flatMap(({ spec }) => spec.volumes ?? []),
  ]
  return fileServer.directories.filter((path) => !volumes.some(({ nfs }) => nfs?.path === path))
}

const shareAt = (path: string) => ({ nfs: { server: fileServer.ip, path } })

function volumeLine(claim: Claim, source: PersistentVolume['spec']): string {
  const { namespace, name, uid } = claim.metadata
  const { accessModes, resources, volumeName = `${source.nfs ? 'nfs' : 'pvc'}-${uid}` } = claim.spec
  const spec = {
    storageClassName: classNameOf(claim),
    accessModes,
    capacity: resources?.requests,
    claimRef: { namespace, name, uid },
    ...source,
  }
  return createLine({
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: { name: volumeName },
    spec,
  })
}

/** Does a local provisioner's work, once the scheduler has chosen a Node for the claim's pod. */
function localObstacle(claim: Claim): readonly Obstacle[] {
  const { name, uid, annotations } = claim.metadata
  const node = annotations?.[storageAnnotations.selectedNode]
  if (!node) return []
  // Not the hostname label, which another remedy may change.
  const onNode = { key: 'kubarium.io/node', operator: 'In', values: [node] } as const
  const path = `/opt/local-volumes/${uid}`
  const line = volumeLine(claim, {
    hostPath: { path, type: 'DirectoryOrCreate' },
    nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: [onNode] }] } },
  })
  return [
    {
      id: `claim ${uid}`,
      title: `No provisioner here creates the local volume of ${name}.`,
      detail: `A directory on ${node} can be that volume. Its pod can then run only there.`,
      remedy: {
        label: 'Create local volume',
        lines: [
          ssh(node, ['mkdir', '-p', '-m', '777', path]),
          kubectl('label', 'node', node, `${onNode.key}=${node}`, '--overwrite'),
          line,
        ],
      },
    },
  ]
}

function unboundObstacle(
  app: IndexedApp,
  claim: Claim,
  directories: string[],
): readonly Obstacle[] {
  const { name } = claim.metadata
  const { provisioner = noProvisioner, volumeBindingMode } =
    app.find<StorageClass>('StorageClass', classNameOf(claim)) ?? {}
  const isOurs =
    provisioner === ownProvisioner(app) ||
    app.all<Pod>('Pod').some((pod) => provisionerOf(pod) === provisioner)
  if (isOurs && canProvision(provisioner, claim)) return []
  const isLocal = localProvisioner.test(provisioner) && volumeBindingMode === 'WaitForFirstConsumer'
  if (isLocal && canProvision(ownProvisioner(app), claim)) return localObstacle(claim)
  const mode = sharedModeOf(claim)
  const title =
    !isOurs && provisioner !== noProvisioner
      ? `This cluster lacks the provisioner ${provisioner}.`
      : mode && (isOurs || app.state.spec.storage)
        ? `The ${app.state.spec.storage ? 'disks' : 'local volumes'} here don't offer ${mode}.`
        : `No volume matches the claim ${name}.`
  const path = claim.spec.volumeMode === 'Block' ? undefined : directories.shift()
  return [
    {
      id: `claim ${claim.metadata.uid}`,
      title,
      detail: `The claim ${name} stays Pending. ${path ? onFileServer : 'Create a PersistentVolume for it.'}`,
      remedy: path
        ? { label: 'Create NFS volume', lines: [volumeLine(claim, shareAt(path))] }
        : undefined,
    },
  ]
}

/** Returns the storage system of a volume that can't be mounted here. Undefined if it can. */
function foreignSourceOf(
  app: IndexedApp,
  { spec }: Pick<PersistentVolume, 'spec'>,
): string | undefined {
  if (spec.hostPath || spec.local) return undefined
  if (spec.nfs) {
    const { server } = spec.nfs
    const isService = app.state.objects.some((one) => (one as Service).spec?.clusterIP === server)
    return server === fileServer.ip || isService ? undefined : `the NFS server ${server}`
  }
  if (spec.csi)
    return app.find('CSIDriver', spec.csi.driver) ? undefined : `the driver ${spec.csi.driver}`
  return Object.entries(spec).find(
    ([field, value]) => isPlainObject(value) && !/^(capacity|claimRef|nodeAffinity)$/.test(field),
  )?.[0]
}

function foreignVolumeObstacle(
  app: IndexedApp,
  claim: Claim,
  directories: string[],
): readonly Obstacle[] {
  const volume = app.find<PersistentVolume>('PersistentVolume', claim.spec.volumeName ?? '')
  const source = volume && foreignSourceOf(app, volume)
  if (!volume || !source) return []
  const { name } = volume.metadata
  const users = app.own<Pod>('Pod').filter((pod) => claimKeysOf(pod).includes(keyOf(claim)))
  const path = directories.shift()
  // A volume's source can't be changed. The claim stays, and binds to the new volume of that name.
  const lines = path && [
    kubectl('delete', 'pv', name, '--wait=false'),
    patchLine('pv', volume, { metadata: { finalizers: null } }),
    volumeLine(claim, shareAt(path)),
    ...replacePodLines(users),
  ]
  return [
    {
      id: `volume ${volume.metadata.uid}`,
      title: `Volume ${name} needs ${source}.`,
      detail: `It can't be mounted here. ${path ? `${onFileServer} Later applies then can't change it.` : ''}`,
      remedy: lines ? { label: 'Replace volume', lines } : undefined,
    },
  ]
}

/** Finds the workloads whose own spec names another site's NFS server. */
function inlineShareObstacles(app: IndexedApp, directories: string[]): readonly Obstacle[] {
  const paths = new Map<string, string | undefined>()
  const byOwner = groupBy(app.waitingPods(), (pod) => controllerOf(pod)?.uid)
  return [...byOwner].flatMap(([uid, pods]) => {
    const [pod] = pods as [Pod]
    const workload = workloadOf(pod)
    if (!/^(Deployment|StatefulSet|DaemonSet)$/.test(workload.kind)) return []
    const volumes = (pod.spec.volumes ?? []).flatMap(({ name, nfs }) => {
      if (!nfs || !foreignSourceOf(app, { spec: { nfs } })) return []
      const share = `${nfs.server}:${nfs.path}`
      paths.set(share, paths.get(share) ?? directories.shift())
      return { name, nfs: { server: fileServer.ip, path: paths.get(share) } }
    })
    if (volumes.length === 0) return []
    const patch = JSON.stringify({ spec: { template: { spec: { volumes } } } })
    const flags = ['-n', pod.metadata.namespace ?? '']
    const lines = [
      kubectl('patch', workload.kind.toLowerCase(), workload.name, ...flags, '-p', patch),
      // The old pods would block the rollout, or keep a disk attached to their node.
      ...(workload.kind === 'Deployment'
        ? [kubectl('delete', 'replicaset', controllerOf(pod)?.name ?? '', ...flags)]
        : replacePodLines(pods)),
    ]
    return {
      id: `shares ${uid}`,
      title: `${workload.name} needs another NFS server for ${listNames(volumes.map(({ name }) => name))}.`,
      detail: `It can't be mounted here. ${onFileServer}`,
      remedy: volumes.every(({ nfs }) => nfs.path) ? { label: 'Replace server', lines } : undefined,
    }
  })
}
