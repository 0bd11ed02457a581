import type { Deployment, StatefulSet } from '../../../api/generated/apps-v1'
import type { CronJob, Job } from '../../../api/generated/batch-v1'
import type { StorageClass } from '../../../api/generated/storage-v1'
import { defaultClassOf, noProvisioner } from '../../../api/storage/claims'
import { dataDirectoryOf, isBitnami, isWithin, mountsOf } from '../../../lab/calls/data-directory'
import type { FieldEdit } from '../addition'
import { claim, claimSpec } from '../builders'
import { append, blank, type Draft, type Entry, noted, type Text, unknown } from '../draft'
import { webServerOf } from '../images'
import type { Survey } from '../survey'
import { freeMount, type Workload, withClaimTemplates } from '../workload'
import { editWorkload } from './edit-workload'

const bitnamiUser = 1001

/** Undefined unless the image keeps its data in a known folder. `volume` is the one that has it now. */
function dataOf(workload: Workload) {
  const spec = withClaimTemplates(workload)
  const path = webServerOf(workload.main)?.diskPath
  if (!path) return dataDirectoryOf(spec)
  const mount = mountsOf(spec, workload.main).find(({ at }) => isWithin(path, at))
  return { path, volume: mount?.volume }
}

/**
 * Returns the edits that mount a claim, or without one a claim template, with the volume's name. An
 * emptyDir that has the data is replaced.
 */
export function mountDisk(workload: Workload, claimName?: Text) {
  const { main, mainPath, spec, specPath, store } = workload
  const data = dataOf(workload)
  const old = data?.volume
  const free = freeMount(workload, 'data', '/data')
  const name = old?.name ?? blank(free.name)
  const volume =
    claimName &&
    noted('Gives the claimed disk to the pod', { name, persistentVolumeClaim: { claimName } })
  const isPicky = store && store.family !== 'redis' && store.family !== 'mongo'
  const subPath = isPicky
    ? noted('A subfolder, because the database needs it empty', 'data')
    : undefined
  const mounts = [...mainPath, 'volumeMounts']
  if (old) {
    const at = main.volumeMounts?.findIndex((mount) => mount.name === old.name) ?? 0
    const needsSubPath = subPath && !main.volumeMounts?.[at]?.subPath
    // A claim template takes the place of the volume of its name.
    const replaced = {
      path: [...specPath, 'volumes', spec.volumes?.indexOf(old) ?? 0],
      value: volume,
    }
    const hidden = needsSubPath ? [{ path: [...mounts, at, 'subPath'], value: subPath }] : []
    return { name, edits: [...hidden, replaced] }
  }
  const mount = data
    ? noted('The disk appears as this folder', { name, mountPath: data.path, subPath })
    : noted('Type the folder where your program saves files', {
        name,
        mountPath: unknown(free.path),
      })
  const volumes = volume ? append([...specPath, 'volumes'], spec.volumes, volume) : []
  return { name, edits: [...append(mounts, main.volumeMounts, mount), ...volumes] }
}

/** Returns the edits that keep two pods from needing the disk at once. */
function onePodAtATime({ kind, object }: Workload): readonly FieldEdit[] {
  const { strategy } = (object as Deployment).spec
  if (kind === 'Deployment' && strategy?.type !== 'Recreate') {
    const value = noted('The old pod frees the disk first', { type: 'Recreate' })
    return [{ path: ['spec', 'strategy'], value }]
  }
  const { concurrencyPolicy = 'Allow' } = (object as CronJob).spec
  if (kind !== 'CronJob' || concurrencyPolicy !== 'Allow') return []
  const value = noted('Only one Job at a time runs', 'Forbid')
  return [{ path: ['spec', 'concurrencyPolicy'], value }]
}

/** A new disk belongs to root. */
function writableByUser({ main, spec, specPath }: Workload): readonly FieldEdit[] {
  const { runAsUser, fsGroup } = { ...spec.securityContext, ...main.securityContext }
  const user = runAsUser ?? (isBitnami(main) ? bitnamiUser : 0)
  if (!user || fsGroup !== undefined) return []
  const value = noted("Lets the pod's user write to the disk", user)
  return [{ path: [...specPath, 'securityContext', 'fsGroup'], value }]
}

/** Undefined if the default class will do, or if no class creates disks. */
function classNameOf(survey: Survey): string | undefined {
  const classes = survey.all<StorageClass>('StorageClass')
  if (defaultClassOf(classes)) return undefined
  return classes.find(({ provisioner }) => provisioner !== noProvisioner)?.metadata.name
}

function draftDisk(survey: Survey, workload: Workload): Draft {
  const { kind, name, namespace, object } = workload
  const className = classNameOf(survey)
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
    return editWorkload(survey, workload, { noun: 'a disk', edits })
  }
  const metadata = survey.metadata(`${name}-data`, ['PersistentVolumeClaim'], namespace)
  const needed = [noted('Asks for a disk that outlives the pod', claim(metadata, className))]
  const edits = [...others, ...mountDisk(workload, metadata.name).edits]
  return editWorkload(survey, workload, { noun: 'a disk', edits, needed })
}

function refusalOf(survey: Survey, workload: Workload): string | false {
  const { kind, object, store } = workload
  const data = dataOf(workload)
  const hasOther =
    store &&
    !data &&
    mountsOf(withClaimTemplates(workload), workload.main).some(({ isLasting }) => isLasting)
  if (hasOther || (data?.volume && !data.volume.emptyDir)) return 'It has a disk already'
  if (kind === 'StatefulSet') return false
  if (kind === 'DaemonSet' || survey.referrers('HorizontalPodAutoscaler', object).length > 0)
    return "Pods on different nodes can't share a disk"
  const job = kind === 'CronJob' ? (object as CronJob).spec.jobTemplate : (object as Job)
  const count = (object as Deployment).spec.replicas ?? job.spec?.parallelism ?? 1
  return count > 1 && `${count} pods on different nodes can't share a disk`
}

export const disk = (survey: Survey, workload: Workload): Entry => ({
  id: 'disk',
  label: 'A disk',
  term: 'PersistentVolumeClaim',
  kinds: ['PersistentVolumeClaim'],
  disabled: refusalOf(survey, workload),
  draft: () => draftDisk(survey, workload),
})
