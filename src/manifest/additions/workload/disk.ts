import type { Deployment, StatefulSet } from '#engine/api/generated/apps-v1'
import type { CronJob, Job } from '#engine/api/generated/batch-v1'
import type { StorageClass } from '#engine/api/generated/storage-v1'
import { defaultClassOf, noProvisioner } from '#engine/api/storage/claims'
import {
  dataDirectoryOf,
  defaultDirectory,
  isBitnami,
  isWithin,
  mountsOf,
} from '#engine/lab/calls/data-directory'
import { type WebServer, webImageOf, webServerOf } from '#engine/lab/calls/web-servers'
import type { FieldEdit } from '../addition'
import type { AppIndex } from '../app-index'
import { claim, claimSpec } from '../builders'
import {
  type AdditionEntry,
  append,
  type DraftObject,
  type EditableText,
  noted,
  tabStop,
  unknown,
} from '../draft'
import { type FileWorkload, freeMount, withClaimTemplates } from '../workload'
import { editWorkload, recreateStrategy } from './edit-workload'

const bitnamiUser = 1001

const parentOf = (path: string) => path.replace(/\/[^/]*$/, '')

/**
 * Returns where to mount a web server's disk: at its document root if it saves files there. Otherwise the disk goes
 * beside the root, because an empty disk would hide the pages.
 */
export const diskPathOf = ({ root, saves }: WebServer) => (saves ? root : `${parentOf(root)}/data`)

/** Returns the image's data directory, and the volume mount that contains it now. Undefined if the path is unknown. */
export function dataOf(workload: FileWorkload) {
  const spec = withClaimTemplates(workload)
  const server = webServerOf(workload.main)
  const data = server ? undefined : dataDirectoryOf(spec)
  const path = server ? diskPathOf(server) : data?.path
  if (!path) return undefined
  const mount = mountsOf(spec, workload.main).find(({ at }) => isWithin(path, at))
  return { path, mount: data?.hiddenMount ? undefined : mount }
}

/** Returns where to mount a new disk for a data folder. The image's documented place is preferred. */
function mountPathFor({ store, main }: FileWorkload, path: string): string {
  const usual = store && defaultDirectory({ product: store, container: main })
  const place = usual && isBitnami(main) ? parentOf(usual) : usual
  return place && isWithin(path, place) ? place : path
}

/**
 * Returns a `subPath` or a variable such as `PGDATA` that keeps a database out of the disk's root, which has
 * `lost+found`. The kubelet creates a `subPath` as root, so a server that must own its directory gets the variable.
 */
function subfolderFor({ store, main, mainPath }: FileWorkload, path: string) {
  if (!store || store.family === 'redis' || store.family === 'mongo') return {}
  const name = store.subdirectoryBy
  if (!name) return { subPath: noted("A subfolder, without the disk's lost+found", 'data') }
  // Since version 18, PostgreSQL creates a subfolder itself.
  if (store.directory && path === parentOf(store.directory)) return {}
  const variable = noted('The database creates this subfolder of the disk', {
    name,
    value: `${path}/${name.toLowerCase()}`,
  })
  const at = main.env?.findLastIndex((one) => one.name === name) ?? -1
  const env = [...mainPath, 'env']
  return {
    edits: at < 0 ? append(env, main.env, variable) : [{ path: [...env, at], value: variable }],
  }
}

/**
 * Returns the volume's name, and the edits that mount the claim (or a claim template, if `claimName` is undefined). The
 * disk replaces an emptyDir that has the data, or becomes the volume of a mount whose volume is missing.
 */
export function mountDisk(workload: FileWorkload, claimName?: EditableText) {
  const { main, mainPath, spec, specPath } = workload
  const data = dataOf(workload)
  const old = data
    ? data.mount
    : mountsOf(withClaimTemplates(workload), main).find(({ volume }) => !volume)
  const free = freeMount(workload, 'data', '/data')
  const name = old?.name ?? tabStop(free.name)
  const mountPath = old?.at ?? (data && mountPathFor(workload, data.path))
  const { subPath, edits = [] } =
    data && mountPath === data.path ? subfolderFor(workload, data.path) : {}
  const volume =
    claimName &&
    noted('Gives the claimed disk to the pod', { name, persistentVolumeClaim: { claimName } })
  const [mounts, volumes] = [
    [...mainPath, 'volumeMounts'],
    [...specPath, 'volumes'],
  ]
  const added = volume ? append(volumes, spec.volumes, volume) : []
  if (old) {
    const at = main.volumeMounts?.findIndex((one) => one.mountPath === old.mountPath) ?? 0
    const hasSubPath = old.subPath || old.subPathExpr
    const inner =
      subPath && !hasSubPath ? [{ path: [...mounts, at, 'subPath'], value: subPath }] : []
    // A claim template takes the place of the volume of its name.
    const replaced = old.volume && [
      { path: [...volumes, spec.volumes?.indexOf(old.volume) ?? 0], value: volume },
    ]
    return { name, edits: [...edits, ...inner, ...(replaced ?? added)] }
  }
  const mount = mountPath
    ? noted('The disk appears as this folder', { name, mountPath, subPath })
    : noted('Type the folder where your program saves files', {
        name,
        mountPath: unknown(free.path),
      })
  return { name, edits: [...edits, ...append(mounts, main.volumeMounts, mount), ...added] }
}

/** Returns the edits that keep two pods from needing the disk at once. */
function onePodAtATime(workload: FileWorkload): readonly FieldEdit[] {
  const { kind, object } = workload
  if (kind === 'Deployment') return recreateStrategy(workload)
  const { concurrencyPolicy = 'Allow' } = (object as CronJob).spec
  if (kind !== 'CronJob' || concurrencyPolicy !== 'Allow') return []
  const value = noted('Only one Job at a time runs', 'Forbid')
  return [{ path: ['spec', 'concurrencyPolicy'], value }]
}

/** Returns the edit that sets `fsGroup` for a container that isn't root, because a new disk belongs to root. */
function writableByUser({ main, spec, specPath, store }: FileWorkload): readonly FieldEdit[] {
  const { runAsUser, fsGroup } = { ...spec.securityContext, ...main.securityContext }
  const user = runAsUser ?? (isBitnami(main) ? bitnamiUser : (store ?? webImageOf(main))?.user)
  if (!user || fsGroup !== undefined) return []
  const value = noted("Lets the pod's user write to the disk", user)
  return [{ path: [...specPath, 'securityContext', 'fsGroup'], value }]
}

/** Undefined if the default class will do, or if no class creates disks. */
function classNameOf(appIndex: AppIndex): string | undefined {
  const classes = appIndex.all<StorageClass>('StorageClass')
  if (defaultClassOf(classes)) return undefined
  return classes.find(({ provisioner }) => provisioner !== noProvisioner)?.metadata.name
}

function draftDisk(appIndex: AppIndex, workload: FileWorkload): DraftObject {
  const { kind, name, namespace, object } = workload
  const className = classNameOf(appIndex)
  const others = [...onePodAtATime(workload), ...writableByUser(workload)]
  if (kind === 'StatefulSet') {
    const mount = mountDisk(workload)
    const template = { metadata: { name: mount.name }, spec: claimSpec(className) }
    const templates = append(
      ['spec', 'volumeClaimTemplates'],
      (object as StatefulSet).spec.volumeClaimTemplates,
      noted('Each pod gets a disk of its own', template),
    )
    const edits = [...others, ...mount.edits, ...templates]
    return editWorkload(appIndex, workload, { noun: 'a disk', edits })
  }
  const metadata = appIndex.metadata(`${name}-data`, ['PersistentVolumeClaim'], namespace)
  const needed = [noted('Asks for a disk that outlives the pod', claim(metadata, className))]
  const edits = [...others, ...mountDisk(workload, metadata.name).edits]
  return editWorkload(appIndex, workload, { noun: 'a disk', edits, needed })
}

function refusalOf(appIndex: AppIndex, workload: FileWorkload): string | false {
  const { kind, object, store } = workload
  const data = dataOf(workload)
  const hasOther =
    store &&
    !data &&
    mountsOf(withClaimTemplates(workload), workload.main).some((one) => one.volume && one.isLasting)
  const volume = data?.mount?.volume
  if (hasOther || (volume && !volume.emptyDir)) return 'It has a disk already'
  if (kind === 'StatefulSet') return false
  if (kind === 'DaemonSet' || appIndex.referrers('HorizontalPodAutoscaler', object).length > 0)
    return "Pods on different nodes can't share a disk"
  const job = kind === 'CronJob' ? (object as CronJob).spec.jobTemplate : (object as Job)
  const count = (object as Deployment).spec.replicas ?? job.spec?.parallelism ?? 1
  return count > 1 && `${count} pods on different nodes can't share a disk`
}

export const disk = (appIndex: AppIndex, workload: FileWorkload): AdditionEntry => ({
  id: 'disk',
  label: 'A disk',
  term: 'PersistentVolumeClaim',
  kinds: ['PersistentVolumeClaim'],
  disabled: refusalOf(appIndex, workload),
  draft: () => draftDisk(appIndex, workload),
})
