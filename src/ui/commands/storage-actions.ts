// The actions for claims, for the storage backend, and for a dead node that keeps its disks.

import { CircleCheck, CircleOff, HardDrive, Hourglass, Maximize2, Unplug } from 'lucide-react'
import { classNameOf } from '#engine/api/storage/claims'
import type { LabCommand } from '#engine/lab/commands/commands'
import { readyStatusOf } from '../kinds/machine/state'
import { needing } from '../session/capabilities'
import { partsOfPath, subjectOfPath } from '../session/objects/object-path'
import type { Session } from '../session/owners/session'
import type { Subject } from '../session/subject'
import type { ObjectAction } from './action'
import { setDialog } from './dialog-state'
import { kubectl } from './kubectl'
import { runLabAction, subjectOfMachine, undoWith } from './machines/machine-commands'
import { notifyDone } from './undo-history'

const OUT_OF_SERVICE = 'node.kubernetes.io/out-of-service'
const SLOW_ATTACH_DELAY = '1m'

/** The actions for a claim, a volume or a StorageClass. Empty for the path of any other object. */
export function storageActions(session: Session, path: string): readonly ObjectAction[] {
  const { resource = '', namespace, name } = partsOfPath(path) ?? {}
  if (!/^(persistentvolume(claim)?s|storageclasses)$/.test(resource)) return []
  const { persistentVolumeClaims, storageClasses, volumeAttachments } = session.cluster
  const faults = needing('faults', storageFaultActions(session, subjectOfPath(path)))
  const claim = persistentVolumeClaims.get(`${namespace}/${name}`)
  if (!claim) return faults
  const isExpandable = storageClasses.get(classNameOf(claim))?.allowVolumeExpansion
  const expand: ObjectAction = {
    id: 'expand',
    label: 'Expand…',
    icon: Maximize2,
    section: 'scale',
    primary: true,
    disabled: isExpandable ? undefined : "Its class doesn't allow it",
    run: () => setDialog(session.page, { kind: 'expand', claim }),
  }
  const { volumeName } = claim.spec
  const holder = volumeAttachments
    .all()
    .find(({ spec }) => spec.source.persistentVolumeName === volumeName)?.spec.nodeName
  const taint = holder ? outOfServiceActions(session, holder, true) : []
  return [...taint, ...(volumeName ? [expand] : []), ...faults]
}

/**
 * The action that adds the out-of-service taint to a Node that isn't Ready, or removes the taint.
 * With `namesNode`, the label names the Node, for the menu of another object.
 */
export function outOfServiceActions(
  session: Session,
  name: string,
  namesNode = false,
): readonly ObjectAction[] {
  const node = session.cluster.nodes.get(name)
  const target = namesNode ? ` ${name}` : ''
  if (node?.spec.taints?.some(({ key }) => key === OUT_OF_SERVICE)) {
    const label = `Return${target} to service`
    const run = () => void setOutOfService(session, name, false)
    return [
      {
        id: 'in-service',
        needs: 'faults',
        label,
        icon: CircleCheck,
        section: 'node',
        primary: true,
        run,
      },
    ]
  }
  if (!node || readyStatusOf(node) === 'True') return []
  const confirm = () =>
    setDialog(session.page, {
      kind: 'confirm',
      title: `Mark ${name} out of service?`,
      text: `The taint ${OUT_OF_SERVICE} force deletes the pods on ${name}, and detaches its disks immediately. Use it only if the machine is off, because a running pod can lose writes. Remove the taint when ${name} is back.`,
      submitLabel: 'Mark out of service',
      run: () => void setOutOfService(session, name, true),
    })
  return [
    {
      id: 'out-of-service',
      needs: 'faults',
      label: `Mark${target} out of service…`,
      icon: CircleOff,
      section: 'node',
      danger: true,
      primary: session.cluster.volumeAttachments.all().some(({ spec }) => spec.nodeName === name),
      run: confirm,
    },
  ]
}

async function setOutOfService(session: Session, node: string, isOut: boolean): Promise<void> {
  const taint = isOut ? `${OUT_OF_SERVICE}=nodeshutdown:NoExecute` : `${OUT_OF_SERVICE}-`
  if (!(await kubectl(session, ['taint', 'node', node, taint]))) return
  const text = `node/${node} ${isOut ? 'tainted' : 'untainted'}`
  notifyDone(session, { text, subject: subjectOfMachine(node) })
}

/** A lab command, with the label of its action and the text of its notice. */
interface Setting {
  readonly command: LabCommand
  readonly label: string
  readonly text: string
}

const FAILING: Setting = {
  command: { type: 'setStorageBackend', state: 'failing' },
  label: 'Fail storage API',
  text: 'The storage API is failing. Attached disks keep working.',
}
const WORKING: Setting = {
  command: { type: 'setStorageBackend', state: 'ok' },
  label: 'Restore storage API',
  text: 'The storage API works again.',
}
const SLOW: Setting = {
  command: { type: 'slowAttach', delay: SLOW_ATTACH_DELAY },
  label: 'Slow down attaching',
  text: 'Attaching a disk now takes 1 min longer.',
}
const FAST: Setting = {
  command: { type: 'slowAttach', delay: '0s' },
  label: 'Restore attach speed',
  text: 'Disks attach at their normal speed again.',
}

/** The faults of the storage backend. Empty if the cluster has no CSI driver. */
function storageFaultActions(session: Session, subject: Subject): readonly ObjectAction[] {
  const storage = session.lab.get()?.storage
  if (!storage) return []
  const toggle = (id: string, [fault, repair]: readonly [Setting, Setting], isOn: boolean) => {
    const [next, previous] = isOn ? [repair, fault] : [fault, repair]
    const inverse = { commands: [previous.command], text: previous.text, subject }
    const undoes = previous.label.replace(/^./, (first) => first.toLowerCase())
    const undo = undoWith(session, undoes, inverse)
    const run = () =>
      void runLabAction(session, { commands: [next.command], text: next.text, subject, undo })
    return { id, label: next.label, section: 'network', danger: !isOn, primary: isOn, run } as const
  }
  const { isFailing, attachDelayMicros } = storage
  return [
    {
      ...toggle('storage-api', [FAILING, WORKING], isFailing),
      icon: isFailing ? HardDrive : Unplug,
    },
    { ...toggle('slow-attach', [SLOW, FAST], attachDelayMicros > 0), icon: Hourglass },
  ]
}
