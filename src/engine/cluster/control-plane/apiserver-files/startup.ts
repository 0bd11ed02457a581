import type { PkiFileReader } from '../../../api/pki/files'
import { ConfigError } from '../../../api/schema/config-file'
import type { ProcessEnv } from '../../../sim/process'
import { machineFiles } from '../../../userland/files/machine-files'
import { root } from '../../../userland/files/user'
import type { HostPathOf } from '../command'
import type { ComponentFlags } from '../flags'

/** The process, flags and container files of an API server that is starting. */
export interface Startup {
  readonly env: ProcessEnv
  readonly flags: ComponentFlags
  readonly open: PkiFileReader
  readonly hostPathOf: HostPathOf | undefined
}

/** Reads a file in the container. Throws Go's error, passed through `wrap`. */
export function readFile(
  { env, open, hostPathOf }: Startup,
  path: string,
  wrap: (error: string) => string,
): string {
  const content = open(path)
  if (content !== undefined) return content.toString()
  const isDirectory = machineFiles(env)
    .for(root)
    .list(hostPathOf?.(path) ?? '').ok
  const error = isDirectory
    ? `read ${path}: is a directory`
    : `open ${path}: no such file or directory`
  throw new ConfigError(wrap(error))
}
