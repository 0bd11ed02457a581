// The inspector's sections about disks: for a claim or volume, a pod, and a machine.
import type { KubeObject } from '#engine/api/object'
import { memoryText } from '../kinds/machine/capacity'
import { type DiskItem, diskOfObject, disksOf } from '../kinds/storage/disks'
import { backendDiskOf, diskMismatch } from '../kinds/storage/mismatch'
import { ToneIcon } from '../marks/tone-icon'
import { subjectOf, subjectOfPath } from '../session/objects/object-path'
import { useSession } from '../session/owners/contexts'
import { derive } from '../session/sources/derive'
import { useAll, useDerived, useValue } from '../session/sources/hooks'
import { ApiMismatch } from './api-mismatch'
import { ExpandableList, type Fact, Facts, Section, SubjectLink } from './parts'

/** Shows where the disk of a claim or volume is attached, and how full it is. */
export function DiskDetails({ object }: { readonly object: KubeObject }) {
  const session = useSession()
  const { volume, actual, mismatch } = useDerived(
    () =>
      derive([disksOf(session), session.lab], () => {
        const [disk, lab] = [diskOfObject(session, object), session.lab.get()]
        if (!disk || !lab) return {}
        const { volume } = disk
        return { volume, actual: backendDiskOf(disk, lab), mismatch: diskMismatch(disk, lab) }
      }),
    [session, object],
  )
  const attachments = useAll(session.cluster.volumeAttachments).filter(
    ({ spec }) => spec.source.persistentVolumeName === volume,
  )
  const facts = attachments.map(
    (attachment): Fact => [
      `On ${attachment.spec.nodeName}`,
      <SubjectLink key={attachment.metadata.name} subject={subjectOf(attachment)}>
        VolumeAttachment
      </SubjectLink>,
    ],
  )
  if (actual?.zone) facts.unshift(['Zone', actual.zone])
  if (actual) {
    facts.unshift(['Used', `${bytesText(actual.usedBytes)} of ${memoryText(actual.sizeBytes)}`])
  }
  if (facts.length === 0 && !mismatch) return null
  return (
    <Section title="Disk">
      <ApiMismatch mismatch={mismatch} />
      <Facts facts={facts} />
    </Section>
  )
}

/** Unlike memory, a disk often holds only a few bytes. */
function bytesText(bytes: number): string {
  if (bytes >= 2 ** 20) return memoryText(bytes)
  return bytes >= 1024 ? `${Math.round(bytes / 1024)} KiB` : `${bytes} B`
}

interface ListProps {
  /** The key of the pod whose disks are listed. Undefined to list those of `node`. */
  readonly pod?: string
  readonly node?: string
}

/** Lists the disks of a pod or a node. Renders nothing if it has none. */
export function DiskList({ pod, node }: ListProps) {
  const isListed = (disk: DiskItem) => (pod ? disk.pods.includes(pod) : disk.node === node)
  const disks = useValue(disksOf(useSession())).filter(isListed)
  if (disks.length === 0) return null
  return (
    <Section title={`Disks (${disks.length})`}>
      <ExpandableList items={disks} what="disks">
        {({ path, name, size, tone, brief }) => (
          <li key={path} className="flex items-center gap-1.5">
            <ToneIcon tone={tone} size={13} />
            <SubjectLink subject={subjectOfPath(path)}>{name}</SubjectLink>
            <span className="text-muted">{size}</span>
            <span className="ml-auto shrink-0 text-xs text-muted">{brief}</span>
          </li>
        )}
      </ExpandableList>
    </Section>
  )
}
