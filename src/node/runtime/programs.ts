import type { Program } from '../../userland/shell/process'
import { filePrograms } from '../../userland/shell/programs/files'
import { networkPrograms } from '../../userland/shell/programs/network'
import { shellPrograms } from '../../userland/shell/programs/shell'
import { systemPrograms } from '../../userland/shell/programs/system'
import { textPrograms } from '../../userland/shell/programs/text'

/** What the files of images name, by that name. */
export const programs: { readonly [name: string]: Program } = {
  ...filePrograms,
  ...networkPrograms,
  ...shellPrograms,
  ...systemPrograms,
  ...textPrograms,
}
