import path from 'node:path'
import { cacheDirectory, writePrivateFile } from './cache-directory'
import type { HostCertificates } from './host-certificates'

const base64 = (text: string) => Buffer.from(text).toString('base64')

/**
 * Formats a kubeconfig for one server as JSON, which kubectl accepts because JSON is valid YAML.
 */
function formatKubeconfig(server: string, { serving, admin }: HostCertificates): string {
  const name = 'kubarium'
  const user = {
    'client-certificate-data': base64(admin.cert),
    'client-key-data': base64(admin.key),
  }
  const config = {
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [{ name, cluster: { server, 'certificate-authority-data': base64(serving.cert) } }],
    users: [{ name, user }],
    contexts: [{ name, context: { cluster: name, user: name } }],
    'current-context': name,
  }
  return `${JSON.stringify(config, null, 2)}\n`
}

/**
 * Writes the admin's kubeconfig for the server at `url`, with TLS, and returns its path. The path
 * depends only on the port, so `KUBECONFIG` stays valid when the server restarts. The user's own
 * kubeconfig is not modified.
 */
export function writeKubeconfig(
  url: string,
  certificates: HostCertificates,
  directory: string = cacheDirectory(),
): string {
  const file = path.join(directory, `kubeconfig-${url.slice(url.lastIndexOf(':') + 1)}`)
  writePrivateFile(file, formatKubeconfig(url.replace(/^http:/, 'https:'), certificates))
  return file
}

/**
 * Returns the shell command that sets `KUBECONFIG` to this file. On Windows, Git Bash sets `MSYSTEM`
 * and cmd.exe sets `PROMPT`. npm starts cmd.exe from any shell, so PowerShell is recognized by the
 * user's module directory, which only it adds to `PSModulePath`.
 */
export function exportLine(
  file: string,
  platform: string = process.platform,
  { MSYSTEM, PROMPT, PSModulePath = '' }: NodeJS.ProcessEnv = process.env,
): string {
  if (platform === 'win32' && !MSYSTEM) {
    const isCmd = PROMPT !== undefined && !/\\Users\\/i.test(PSModulePath)
    return isCmd ? `set "KUBECONFIG=${file}"` : `$env:KUBECONFIG = '${file.replaceAll("'", "''")}'`
  }
  const isShellSafe = /^[\w@%+=:,./-]+$/.test(file)
  return `export KUBECONFIG=${isShellSafe ? file : `'${file.replaceAll("'", "'\\''")}'`}`
}
