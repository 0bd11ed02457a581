import { treeOf } from '../../userland/files/build'
import { lazyImageDirectory, once, programsIn } from '../../userland/images/bases/base'
import { debian, debianPrograms } from '../../userland/images/bases/debian'

export { journalPath } from '../../userland/shell/journal-path'

/** The programs that a Debian server has in addition to those of the Debian container image. */
const tools = `journalctl vi vim less curl wget free kill killall pgrep pidof pkill ps top uptime vmstat w watch
  hexdump hostnamectl ip ss ping sudo dig host nslookup nc strings`

/** Returns the root file tree that machines are installed with. All machines share one tree. */
export const machineSystem = once(() => {
  const programs = lazyImageDirectory(() => programsIn('', tools, 'gnu/'), debianPrograms)
  return treeOf({ 'usr/bin': programs }, debian().files())
})
