// Starts credential plugins as client-go's `exec.Authenticator` does. client-node neither sets
// `KUBERNETES_EXEC_INFO` nor lets a plugin prompt.
import { type ChildProcess, spawn } from 'node:child_process'
import fs from 'node:fs'
import type { ClusterEntry, ExecEntry } from './context'

/** How long a plugin may run, which includes the user's login in a browser. */
const pluginTimeoutMs = 5 * 60_000

/** The signature of client-node's `ExecAuth.execFn`. */
export type SpawnPlugin = (
  command: string,
  args: readonly string[] | null | undefined,
  options: { readonly env?: NodeJS.ProcessEnv },
) => ChildProcess

/** Returns a function that starts the plugin with the terminal's input, and its errors shown there. */
export function pluginSpawner(exec: ExecEntry, cluster: ClusterEntry): SpawnPlugin {
  return (command, args, { env = process.env }) => {
    const interactive = exec.interactiveMode !== 'Never' && process.stdin.isTTY === true
    if (exec.interactiveMode === 'Always' && !interactive) {
      throw new Error(`the credential plugin ${command} needs a terminal`)
    }
    const spec = { interactive, ...(exec.provideClusterInfo && { cluster: clusterInfo(cluster) }) }
    const info = { kind: 'ExecCredential', apiVersion: exec.apiVersion, spec }
    const plugin = spawn(command, args ?? [], {
      env: { ...env, KUBERNETES_EXEC_INFO: JSON.stringify(info) },
      stdio: [interactive ? 'inherit' : 'ignore', 'pipe', 'pipe'],
      signal: AbortSignal.timeout(pluginTimeoutMs),
    })
    plugin.stderr?.on('data', (text) => process.stderr.write(text))
    return plugin
  }
}

/** Explains a plugin's failure without its output, which may hold a credential. */
export function describePluginFailure({ command, installHint }: ExecEntry, error: Error): string {
  const plugin = `the credential plugin ${command}`
  if ((error as NodeJS.ErrnoException).code === 'ENOENT') {
    return `${plugin} isn't installed${installHint ? `\n\n${installHint}` : ''}`
  }
  if (error.message === `${plugin} needs a terminal`) return error.message
  if (error.name === 'ExecCredentialPluginDeniedError') return error.message
  if (error.name === 'AbortError') return `${plugin} timed out`
  if (error instanceof SyntaxError || error instanceof TypeError) {
    return `${plugin} didn't print an ExecCredential`
  }
  return `${plugin} failed`
}

function clusterInfo(cluster: ClusterEntry): object {
  const caFile = cluster['certificate-authority']
  const extension = cluster.extensions?.find(
    ({ name }) => name === 'client.authentication.k8s.io/exec',
  )
  return {
    server: cluster.server,
    'tls-server-name': cluster['tls-server-name'],
    'insecure-skip-tls-verify': cluster['insecure-skip-tls-verify'],
    'certificate-authority-data': caFile
      ? fs.readFileSync(caFile, 'base64')
      : cluster['certificate-authority-data'],
    'proxy-url': cluster['proxy-url'],
    config: extension?.extension ?? null,
  }
}
