import { treeOf } from '../../userland/files/build'
import { lazyImageDirectory, once, programsIn } from '../../userland/images/bases/base'
import { debian, debianPrograms } from '../../userland/images/bases/debian'

export { journalPath } from '../../userland/shell/journal-path'

/** What an image has no use for, and every server has. */
const tools = `journalctl vi less curl wget free kill pgrep pidof pkill ps top uptime vmstat w watch
  ip ss ping sudo`

/** The system that machines are installed with: one tree for all of them. */
export const machineSystem = once(() => {
  const programs = lazyImageDirectory(() => programsIn('', tools, 'gnu/'), debianPrograms)
  return treeOf({ 'usr/bin': programs }, debian().files())
})
