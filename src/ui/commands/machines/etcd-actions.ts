// The actions of an etcd member. Back up and Restore run etcdctl and etcdutl in the terminal.
import { DatabaseBackup, Download, HardDrive } from 'lucide-react'
import { backupLines, restoreLines, snapshotFile } from '#engine/lab/commands/etcd-commands'
import type { MachineState } from '#engine/lab/state'
import { formatList } from '../../base/words'
import { componentSubject } from '../../kinds/machine/component-catalog'
import { etcdMachines } from '../../kinds/machine/etcd'
import type { Session } from '../../session/owners/session'
import { notify } from '../../session/view/ui-state'
import type { ObjectAction } from '../action'
import { setDialog } from '../dialog-state'
import { shellStore } from '../shell/shell-state'
import { runLabAction, undoWith } from './machine-commands'

const SLOW_DISK_MS = 200

/** The actions of the etcd member on a machine. None if the provider runs etcd. */
export function etcdActions(session: Session, machine: MachineState): readonly ObjectAction[] {
  const lab = session.lab.get()
  const member = lab?.etcd.find((one) => one.machine === machine.id)
  if (!lab || !member || session.spec.hosted) return []
  const members = etcdMachines(lab).filter(({ power }) => power === 'on')
  return [
    {
      id: 'etcd-backup',
      opensPanel: true,
      label: 'Back up',
      icon: Download,
      section: 'object',
      primary: true,
      disabled: member.role === 'down' ? 'Not running' : undefined,
      run: () => void runScript(session, 'etcd-backup.sh', backupLines(machine.id)),
    },
    {
      id: 'etcd-restore',
      opensPanel: true,
      label: 'Restore…',
      icon: DatabaseBackup,
      section: 'object',
      primary: true,
      danger: true,
      disabled: members.length === 0 ? 'All machines are off' : undefined,
      run: () => void confirmRestore(session, members),
    },
    diskAction(session, machine),
  ]
}

/** Slows a machine's disk down, or repairs a slow one. */
function diskAction(session: Session, { id, diskLatencyMicros = 0 }: MachineState): ObjectAction {
  const setLatency = (millis: number) => ({
    commands: [{ type: 'slowDisk', machine: id, latency: `${millis}ms` }] as const,
    text:
      millis > 0
        ? `Slowed the disk of ${id} to ${millis} ms per sync.`
        : `Repaired the disk of ${id}.`,
    subject: componentSubject(id, 'etcd'),
  })
  const isSlow = diskLatencyMicros > 0
  const undoes = `${isSlow ? 'slow' : 'repair'} the disk of ${id}`
  const undo = undoWith(session, undoes, setLatency(diskLatencyMicros / 1000))
  return {
    id: 'etcd-disk',
    label: isSlow ? 'Repair disk' : 'Slow disk',
    icon: HardDrive,
    section: 'object',
    primary: isSlow,
    run: () => void runLabAction(session, { ...setLatency(isSlow ? 0 : SLOW_DISK_MS), undo }),
  }
}

async function confirmRestore(session: Session, members: readonly MachineState[]): Promise<void> {
  const found = await session.engine.lab.inspect({ kind: 'files' }).catch(() => undefined)
  if (found?.kind !== 'files' || !found.files.some(({ name }) => name === snapshotFile)) {
    notify(session.page, `Your home directory has no ${snapshotFile}. Back up etcd first.`, 'bad')
    return
  }
  const names = formatList(members.map(({ id }) => id))
  setDialog(session.page, {
    kind: 'confirm',
    title: `Restore etcd from ${snapshotFile}?`,
    text: `Every change to the API since the backup is lost. The API is down while a new etcd cluster starts on ${names}. Containers keep running. You can't undo this, but the old data stays in /var/lib/etcd.old.`,
    submitLabel: 'Restore',
    run: () => void runScript(session, 'etcd-restore.sh', restoreLines(members)),
  })
}

/** Saves a script on the user's computer, and runs it in a new shell. `-x` prints each command. */
async function runScript(session: Session, path: string, lines: readonly string[]): Promise<void> {
  const text = `${lines.join('\n')}\n`
  const [result] = await session.engine.lab.command([{ type: 'writeFile', path, text }])
  if (result?.ok) shellStore(session).getState().add(`bash -ex ${path}`)
  else notify(session.page, `Couldn't write ${path}. ${result?.error ?? ''}`, 'bad')
}
