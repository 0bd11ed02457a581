import type { KubeletResponse } from '../../../client/kubelet-api'
import type { ProcessEnv } from '../../../sim/process'
import { textOf } from '../../../std/bytes'
import { peekMachineFiles } from '../../../userland/files/machine-files'
import { root } from '../../../userland/files/user'
import { type LogMounter, logMounterName } from '../../runtime/cri'
import { notFound } from './endpoints'
import type { KubeletServerHost } from './server-host'

const header = '<!doctype html>\n<meta name="viewport" content="width=device-width">\n'

const escapeHtml = (text: string) => text.replace(/[&<>"']/g, (sign) => `&#${sign.charCodeAt(0)};`)

/** Serves a path below /var/log, as Go's `http.FileServer` does for the kubelet's `/logs/`. */
export function serveSystemLog(
  env: ProcessEnv,
  { options }: KubeletServerHost,
  path: string,
): KubeletResponse {
  if (!options.configuration.enableSystemLogHandler)
    return { status: 405, body: 'logs endpoint is disabled.\n' }
  if (path.split('/').includes('..')) return notFound
  const machine = peekMachineFiles(env)
  env.host.find<LogMounter>(logMounterName)?.(machine)
  const files = machine.for(root)
  const found = files.stat(`/var/log${path}`)
  if (!found.ok || found.value.type !== 'folder') {
    const content = files.read(`/var/log${path}`)
    return content.ok ? { status: 200, body: textOf(content.value) } : notFound
  }
  const links = [...found.value.entries]
    .map(([name, { type }]) => escapeHtml(textOf(name)) + (type === 'folder' ? '/' : ''))
    .sort()
    .map((name) => `<a href="${name.includes(':') ? './' : ''}${name}">${name}</a>\n`)
  const body = `${header}<pre>\n${links.join('')}</pre>\n`
  return { status: 200, body, contentType: 'text/html; charset=utf-8' }
}
