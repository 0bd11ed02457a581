// Runs credential plugins as client-go's `exec.Authenticator` does. client-node doesn't set
// `KUBERNETES_EXEC_INFO`, let a plugin prompt, read YAML or check the result.
import { once } from 'node:events'
import fs from 'node:fs'
import { text } from 'node:stream/consumers'
import { KubeConfig } from '@kubernetes/client-node'
import { checkExecCredentialPluginPolicy } from '@kubernetes/client-node/dist/exec_credential_policy.js'
import { spawn } from 'cross-spawn'
import { type ClusterEntry, type ExecEntry, type KubeContext, parseYaml } from './context'

/** How long a plugin may run, which includes the user's login in a browser. */
const pluginTimeoutMs = 5 * 60_000
/** One of the exit codes with which cmd.exe reports an unknown command. cross-spawn knows the other. */
const unknownCommandExitCode = 9009

export interface ExecCredentialStatus {
  readonly token?: string
  readonly clientCertificateData?: string
  readonly clientKeyData?: string
  readonly expirationTimestamp?: string
}

/** Undefined if there is no plugin, or the user has other credentials, which take precedence. */
export function pluginOf({ cluster, user }: KubeContext): ExecEntry | undefined {
  const certificate = user['client-certificate'] || user['client-certificate-data']
  const key = user['client-key'] || user['client-key-data']
  const hasOthers = user.token || user.tokenFile || user.username || (certificate && key)
  return hasOthers || cluster.server.startsWith('http:') ? undefined : user.exec
}

/** Runs a plugin in the terminal. No error quotes its output, which may hold a credential. */
export async function runPlugin(
  exec: ExecEntry,
  cluster: ClusterEntry,
): Promise<ExecCredentialStatus> {
  const policy = new KubeConfig().loadExecCredentialPluginPolicyFromKuberc()
  const command = checkExecCredentialPluginPolicy(policy, exec.command)
  const interactive = exec.interactiveMode !== 'Never' && process.stdin.isTTY === true
  if (exec.interactiveMode === 'Always' && !interactive) fail(exec, 'needs a terminal')
  const spec = { interactive, ...(exec.provideClusterInfo && { cluster: clusterInfo(cluster) }) }
  const info = { kind: 'ExecCredential', apiVersion: exec.apiVersion, spec }
  const env = Object.fromEntries((exec.env ?? []).map(({ name, value }) => [name, value]))
  // Node's own `spawn` can't start a `.cmd` file on Windows, which kubectl can.
  const plugin = spawn(command, exec.args ?? [], {
    env: { ...process.env, ...env, KUBERNETES_EXEC_INFO: JSON.stringify(info) },
    stdio: [interactive ? 'inherit' : 'ignore', 'pipe', 'inherit'],
    signal: AbortSignal.timeout(pluginTimeoutMs),
  })
  const missing = `isn't installed\n\n${exec.installHint ?? ''}`.trim()
  const exit = once(plugin, 'close').catch(({ code }: NodeJS.ErrnoException) => {
    if (code === 'ENOENT') fail(exec, missing)
    fail(exec, code === 'ABORT_ERR' ? 'timed out' : `failed (${code})`)
  })
  const [[exitCode], output] = await Promise.all([exit, text(plugin.stdout!)])
  if (exitCode === unknownCommandExitCode) fail(exec, missing)
  return exitCode === 0 ? parseCredential(exec, output) : fail(exec, 'failed')
}

function parseCredential(exec: ExecEntry, output: string): ExecCredentialStatus {
  let credential: { readonly apiVersion?: string; readonly status?: ExecCredentialStatus }
  try {
    credential = Object(parseYaml(output))
  } catch {
    fail(exec, "didn't print an ExecCredential")
  }
  const { apiVersion = exec.apiVersion, status } = credential
  if (!status) fail(exec, "didn't print an ExecCredential with a status")
  if (apiVersion !== exec.apiVersion) fail(exec, `didn't return the version ${exec.apiVersion}`)
  const { token, clientCertificateData: certificate, clientKeyData: key } = status
  if (!certificate !== !key) fail(exec, 'returned only certificate or key, not both')
  if (!token && !key) fail(exec, "didn't return a token or cert/key pair")
  return status
}

function fail({ command }: ExecEntry, problem: string): never {
  throw new Error(`the credential plugin ${command} ${problem}`)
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
