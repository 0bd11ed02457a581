import { bytesOf } from '../../../std/bytes'
import type { Server } from './server'

/**
 * Appends to a log file. Images usually symlink the file to stdout or stderr. If a volume is
 * mounted over its directory, it is a regular file that other containers can read.
 */
export function writeLog(server: Server, path: string, text: string): void {
  const { files } = server.process
  const found = files.find(path, false)
  const node = found.ok ? found.value.node : undefined
  const target = node?.type === 'link' ? node.target : path
  if (/^\/(dev\/stdout|proc\/(self|1)\/fd\/1)$/.test(target)) server.print(text)
  else if (/^\/(dev\/stderr|proc\/(self|1)\/fd\/2)$/.test(target)) server.printError(text)
  else {
    const opened = files.open(path, 'append')
    if (opened.ok) opened.value.write(bytesOf(text))
  }
}
