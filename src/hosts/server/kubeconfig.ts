import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'

/**
 * Formats a kubeconfig for one server as JSON, which kubectl accepts because JSON is valid YAML.
 */
function formatKubeconfig(server: string): string {
  const name = 'kubarium'
  const config = {
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [{ name, cluster: { server } }],
    users: [{ name, user: {} }],
    contexts: [{ name, context: { cluster: name, user: name } }],
    'current-context': name,
  }
  return `${JSON.stringify(config, null, 2)}\n`
}

/**
 * Writes a kubeconfig for one cluster, readable only by its owner, and returns its path. The path
 * depends only on the port, so `KUBECONFIG` stays valid when the server restarts. The user's own
 * kubeconfig is not modified.
 */
export function writeKubeconfig(
  server: string,
  cacheDirectory: string = process.env.XDG_CACHE_HOME || path.join(os.homedir(), '.cache'),
): string {
  const directory = path.join(cacheDirectory, 'kubarium')
  const file = path.join(directory, `kubeconfig-${new URL(server).port}`)
  fs.mkdirSync(directory, { recursive: true, mode: 0o700 })
  // Write a new file and rename it, so that a symlink or an older file's mode can't make the
  // kubeconfig readable by other users.
  const temporaryFile = `${file}.${process.pid}`
  fs.writeFileSync(temporaryFile, formatKubeconfig(server), { mode: 0o600, flag: 'wx' })
  fs.renameSync(temporaryFile, file)
  return file
}

/**
 * Returns the shell command that sets `KUBECONFIG` to this file, in PowerShell syntax on Windows.
 */
export function exportLine(file: string, platform: string = process.platform): string {
  if (platform === 'win32') return `$env:KUBECONFIG = '${file}'`
  const isShellSafe = /^[\w@%+=:,./-]+$/.test(file)
  return `export KUBECONFIG=${isShellSafe ? file : `'${file.replaceAll("'", "'\\''")}'`}`
}
