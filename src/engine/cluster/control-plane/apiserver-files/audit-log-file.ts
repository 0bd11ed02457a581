import { formatMicroTime } from '../../../api/machinery/time'
import type { AuditSink } from '../../../control-plane/apiserver/audit/auditor'
import { recordComponentGap } from '../../../sim/notices'
import type { ProcessEnv } from '../../../sim/process'
import { type Micros, minutes } from '../../../sim/time'
import { bytesOf } from '../../../std/bytes'
import { ignoredGap } from '../../../std/gap'
import { errorText } from '../../../userland/files/errno'
import { machineFiles } from '../../../userland/files/machine-files'
import { makePath } from '../../../userland/files/make-path'
import type { OpenFile } from '../../../userland/files/open-file'
import { root } from '../../../userland/files/user'

/** Kubarium's limits, which hold whatever the flags are, because the files are in the tab's memory. */
const fileMiBMax = 8
const backupsMiBMax = 24

/** `--audit-log-maxsize`, `--audit-log-maxbackup` and `--audit-log-maxage`. Zero means no limit. */
type Limits = Readonly<Record<'sizeMiB' | 'backups' | 'ageDays', number>>

/** The audit log on a machine's disk, rotated as upstream's lumberjack library does. */
export class AuditLogFile implements AuditSink {
  readonly eventLengthMax = 256 * 1024
  readonly #env: ProcessEnv
  readonly #path: string
  readonly #directory: string
  readonly #limits: Limits
  /** Undefined if the file couldn't be opened. */
  #file: OpenFile | undefined

  constructor(env: ProcessEnv, path: string, limits: Limits) {
    this.#env = env
    this.#path = path
    this.#directory = path.replace(/[^/]*$/, '')
    this.#limits = limits
  }

  /** Creates the file and its directory if needed. Returns Go's error text, or undefined. */
  open(): string | undefined {
    const files = machineFiles(this.#env).for(root)
    makePath(files, this.#directory)
    const opened = files.open(this.#path, 'append', 0o600)
    this.#file = opened.ok ? opened.value : undefined
    return opened.ok ? undefined : errorText(opened.error).toLowerCase()
  }

  /** An event is lost if the disk is full. */
  write(line: string): void {
    const bytes = bytesOf(`${line}\n`)
    const sizeMiB = Math.min(this.#limits.sizeMiB || fileMiBMax, fileMiBMax)
    if (!this.#file) this.open()
    else if (this.#file.size + bytes.length > sizeMiB * 2 ** 20) this.#rotate(sizeMiB)
    this.#file?.write(bytes)
  }

  #rotate(sizeMiB: number): void {
    const files = machineFiles(this.#env).for(root)
    const now = this.#env.clock.wall()
    const newest = this.#backupPath(now)
    files.rename(this.#path, newest)
    const { backups, ageDays } = this.#limits
    const kept = Math.min(backups || Infinity, Math.floor(backupsMiBMax / sizeMiB))
    if (sizeMiB !== this.#limits.sizeMiB || kept !== backups) {
      const notice = `Kubarium keeps at most ${kept} old audit logs of ${sizeMiB} MiB, to save memory`
      const gap = ignoredGap('option', '--audit-log-maxbackup', notice)
      this.#env.note('program.output', recordComponentGap(this.#env, gap))
    }
    const oldest = this.#backupPath(ageDays ? Math.max(0, now - minutes(ageDays * 24 * 60)) : 0)
    const withoutTime = (path: string) => path.replace(/\d{4}-\d\d-\d\dT[\d.-]{12}/, '*')
    const names = files.list(this.#directory)
    const paths = (names.ok ? names.value : []).map((name) => this.#directory + name)
    const newestFirst = paths.filter((path) => withoutTime(path) === withoutTime(newest)).reverse()
    for (const [index, path] of newestFirst.entries()) {
      if (index >= kept || path < oldest) files.remove(path)
    }
    this.open()
  }

  /** Inserts a time before the extension: `audit-2026-01-02T15-04-05.000.log`. */
  #backupPath(time: Micros): string {
    const stamp = formatMicroTime(time).slice(0, 23).replaceAll(':', '-')
    return this.#path.replace(/(\.[^./]*)?$/, `-${stamp}$&`)
  }
}
