import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'

/** For kubectl, in the format that it reads: JSON is YAML. */
function kubeconfigOf(server: string): string {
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
 * Writes a configuration for one cluster, readable by its owner only, and gives its path. The same
 * port has the same path, so that a terminal need not be told again. What the user's own
 * configuration says stays as it is.
 */
export function writeKubeconfig(
  server: string,
  folder: string = process.env.XDG_CACHE_HOME || path.join(os.homedir(), '.cache'),
): string {
  const own = path.join(folder, 'kubarium')
  const file = path.join(own, `kubeconfig-${new URL(server).port}`)
  fs.mkdirSync(own, { recursive: true, mode: 0o700 })
  // Put there whole: neither a link nor an older file's mode decides who may read it.
  const fresh = `${file}.${process.pid}`
  fs.writeFileSync(fresh, kubeconfigOf(server), { mode: 0o600, flag: 'wx' })
  fs.renameSync(fresh, file)
  return file
}

/** The line that makes a terminal use it. */
export function exportLine(file: string, platform: string = process.platform): string {
  if (platform === 'win32') return `$env:KUBECONFIG = '${file}'`
  const isPlain = /^[\w@%+=:,./-]+$/.test(file)
  return `export KUBECONFIG=${isPlain ? file : `'${file.replaceAll("'", "'\\''")}'`}`
}
