// The unit files that a machine is installed with.

import type { ProcessEnv, ProcessFactory } from '../../sim/process'
import {
  type UnitFile,
  vendorDirectory,
  wantsDirectory,
} from '../../terminal-tools/login/unit-files'
import type { FileList } from '../../userland/files/build'
import type { UserFiles } from '../../userland/files/file-system'
import { newLink } from '../../userland/files/node'

export interface Unit {
  readonly name: string
  /** The name of the unit's process. Undefined if that is `name`. */
  readonly program?: string
  /** Creates the unit's process. `args` is its command line, after the unit files were applied. */
  readonly factory: (env: ProcessEnv, args: readonly string[]) => ReturnType<ProcessFactory>
  /**
   * Whether the unit is a one-off job, which is restarted only if it fails. Other units are always
   * restarted.
   */
  readonly once?: boolean
  /** The unit's description, as `systemctl` shows it. */
  readonly description?: string
  /**
   * The unit's command line as installed. Undefined for a part of the system, which has no unit
   * file and no process in `ps`.
   */
  readonly command?: string
  /** A drop-in that supplies the flags in `command`. Undefined if `factory` ignores its `args`. */
  readonly dropIn?: UnitFile
  /** Returns why systemd can't execute the program at `path`. Undefined if it can. */
  execError?(files: UserFiles, path: string): string | undefined
}

export const restartSeconds = 10

export function installedUnitFiles({ name, description, command, dropIn }: Unit): UnitFile[] {
  if (command === undefined) return []
  const text = `[Unit]
Description=${description ?? name}
After=network-online.target

[Service]
ExecStart=${dropIn ? command.split(' ')[0] : command}
Restart=always
RestartSec=${restartSeconds}

[Install]
WantedBy=multi-user.target
`
  return [{ path: `${vendorDirectory}/${name}.service`, text }, ...(dropIn ? [dropIn] : [])]
}

/** Returns the files of the units, and the symbolic links that enable them. */
export function unitFileList(units: readonly Unit[]): FileList {
  const entries = units.flatMap((unit) => {
    const files = installedUnitFiles(unit)
    const link = ({ path }: UnitFile) => [`${wantsDirectory}/${unit.name}.service`, newLink(path)]
    return [...files.map(({ path, text }) => [path, text]), ...files.slice(0, 1).map(link)]
  })
  return Object.fromEntries(entries)
}
