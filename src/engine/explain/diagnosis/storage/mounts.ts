// Volumes that are mounted, but don't do what they are for.

import type {
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
  Volume,
} from '../../../api/generated/core-v1'
import { isWithin, locateData, mountsOf, settingsText } from '../../../lab/calls/data-directory'
import { mountedFilesOf } from '../../../lab/calls/settings'
import { findServer } from '../../../lab/calls/store-products'
import type { Verdict } from '../../../lab/diagnosis/diagnosis'
import { commandLineOf, type PodContainer, podContainers } from '../containers/containers'
import type { CrashReason } from '../containers/crash-reasons'
import { lastErrorIn } from '../containers/log-lines'
import { callerOf, variablesIn } from '../containers/variables'
import type { DiagnosisContext } from '../context'
import { remark } from '../verdict'

/** A shell's exit code for a file that can't be executed. */
const notExecutableCode = 126
const otherPurpose = /backup|archive|\blogs?\b|conf|cert|tls|init/i
const deniedAccess = /permission denied|on a read-only directory/i

const isPersistent = (volume: Volume) =>
  volume.persistentVolumeClaim ?? volume.hostPath ?? volume.nfs

/** Finds a database whose pod has a persistent volume, but whose data directory isn't on one. */
export function dataRemark(context: DiagnosisContext, pod: Pod): Verdict | undefined {
  // A pod that runs to completion uses a database's image only for its tools, as for a backup.
  if (pod.spec.restartPolicy !== 'Always' || !pod.spec.volumes?.some(isPersistent)) return undefined
  const server = findServer(pod.spec.containers)
  if (!server) return undefined
  const containers = podContainers(pod)
  const own = containers.find(({ spec }) => spec === server.container)!
  const env = variablesIn(context, own).map(({ key, value }) => ({ name: key, value }))
  const config = mountedFilesOf(callerOf(context.objects, own))
    .map(({ text }) => text)
    .join('\n')
  const configured = { ...server, container: { ...own.spec, env }, config }
  const data = locateData(pod.spec, configured)
  if (!data || data.volume) return undefined
  const { path, hiddenMount: hidden } = data
  const lasting = mountsOf(pod.spec, own.spec).filter(({ isLasting }) => isLasting)
  const suspects = lasting.filter(({ name, at }) =>
    hidden ? at === hidden : !otherPurpose.test(`${name} ${at}`),
  )
  // If a setting mentions the mount, it may move the data there in a way that `locateData` doesn't know.
  const words = settingsText(configured).split(/[\s="':;]+/)
  if (!hidden && suspects.some(({ at }) => words.some((word) => isWithin(word, at))))
    return undefined
  const [mount] = suspects
  const used = containers.flatMap(({ spec }) => spec.volumeMounts ?? []).map(({ name }) => name)
  const volume =
    mount ??
    pod.spec.volumes.find((one) => isPersistent(one) && !used.includes(one.name)) ??
    lasting[0]
  if (!volume) return undefined
  const index = own.spec.volumeMounts?.findIndex((one) => one.mountPath === mount?.mountPath) ?? -1
  const workload = context.workloadOf(pod).metadata.name
  return remark(
    { type: 'dataOffVolume', workload, path, volume: volume.name, hidden },
    context.podSource(pod, [...own.path, 'volumeMounts', index, 'mountPath']),
  )
}

/** Undefined unless a run's last error is a denied access to a path on a persistent volume. */
export function deniedVolume(
  { objects }: DiagnosisContext,
  { pod, spec }: PodContainer,
  { exitCode, output }: { readonly exitCode: number; readonly output: string },
): CrashReason | undefined {
  const line = lastErrorIn(output) ?? ''
  const needsOwner = line.includes('could not change permissions')
  if (exitCode === notExecutableCode || !(needsOwner || deniedAccess.test(line))) return undefined
  const [, directory = spec.workingDir] = /.*\bcd ([^\s;&]+)/s.exec(commandLineOf(spec)) ?? []
  // A path at the start of the line is the program that logs the error, and not the denied file.
  const subject = line.match(/(?<=[\s'"‘])\/[^\s'"’:]+/g)?.at(-1) ?? directory ?? ''
  const { volume } = mountsOf(pod.spec, spec).find(({ at }) => isWithin(subject, at)) ?? {}
  if (!volume || !isPersistent(volume)) return undefined
  const key = `${pod.metadata.namespace}/${volume.persistentVolumeClaim?.claimName}`
  const claim = objects.get<PersistentVolumeClaim>('PersistentVolumeClaim', key)
  const bound = objects.get<PersistentVolume>('PersistentVolume', claim?.spec.volumeName ?? '')
  const { hostPath, nfs } = bound?.spec ?? volume
  // Where fsGroup applies, `crashReasonOf` has the better advice.
  if (needsOwner && !hostPath && !nfs) return undefined
  const { runAsUser, fsGroup } = { ...pod.spec.securityContext, ...spec.securityContext }
  const user = runAsUser === undefined ? 'its user' : `user ${runAsUser}`
  const chown = "Change the directory's owner"
  const usual = fsGroup === undefined ? "Set fsGroup in the pod's securityContext." : `${chown}.`
  return {
    cause: `${user} has no permission for ${subject} on volume ${volume.name}`,
    fix:
      hostPath || nfs
        ? `${chown}, since fsGroup doesn't apply to ${nfs ? 'NFS' : 'a hostPath'}.`
        : usual,
    fields: ['securityContext.runAsUser', 'volumeMounts'],
    subject,
    mayPass: false,
  }
}
