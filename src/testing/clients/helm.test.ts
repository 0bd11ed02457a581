// Alternates between the real Helm, whose path is in $HELM, and the terminal's on one release.

import { execFile } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { promisify } from 'node:util'
import { expect, it } from 'vitest'
import { type ServedTestCluster, serveCluster } from './served-cluster'

const helmPath = process.env.HELM
const chartScript = new URL(
  '../../engine/terminal-tools/helm/release/testdata/create-chart.sh',
  import.meta.url,
)

/** Runs a command line, and returns its stdout. Throws if it fails. */
type Shell = (line: string) => Promise<string>

function realShell({ kubeconfig }: ServedTestCluster): Shell {
  const cwd = path.dirname(kubeconfig)
  const env = {
    PATH: process.env.PATH,
    HELM: helmPath,
    HOME: cwd,
    KUBECONFIG: kubeconfig,
    TZ: 'UTC',
  }
  return async (line) => {
    const script = line.replace(/^helm/, '"$HELM"')
    return (await promisify(execFile)('sh', ['-c', script], { cwd, env })).stdout
  }
}

function simulatedShell({ session }: ServedTestCluster): Shell {
  return async (line) => {
    const [result] = await session.command([{ type: 'typeLine', session: 'helm', line }])
    if (result?.ok && result.typed?.exitCode === 0) return result.typed.stdout
    throw new Error(`${line}: ${JSON.stringify(result)}`)
  }
}

/** Each command, and the Deployment's replicas after it. */
const steps = [
  ['helm install web ./app --set hooks.check.event=test,extra.name=settings --wait', '1'],
  ['helm upgrade web ./app --reuse-values --set replicas=3 --wait', '3'],
  ['helm test web', '3'],
  ['helm upgrade web ./app --set replicas=2 --wait', '2'],
  ['helm rollback web 2 --wait', '3'],
  ['helm rollback web 1 --wait', '1'],
] as const

it.for(['real', 'simulated'])(
  'shares a release that the %s Helm installs',
  async (installer, { skip, onTestFinished }) => {
    skip(!helmPath, 'set HELM to the absolute path of Helm 4')
    const cluster = await serveCluster({ workers: 1 })
    onTestFinished(() => cluster.close())
    const [real, simulated] = [realShell(cluster), simulatedShell(cluster)]
    const createChart = `echo ${fs.readFileSync(chartScript, 'base64')} | base64 -d | sh`
    await Promise.all([real(createChart), simulated(createChart)])
    const [first, second] = installer === 'real' ? [real, simulated] : [simulated, real]

    for (const [index, [line, replicas]] of steps.entries()) {
      await (index % 2 === 0 ? first : second)(line)
      expect(await simulated('kubectl get deploy web -o jsonpath={.status.replicas}')).toBe(
        replicas,
      )
      for (const query of ['list --time-format 15:04:05', 'history web', 'get all web']) {
        expect(await simulated(`helm ${query}`), line).toBe(await real(`helm ${query}`))
      }
    }
    await first('helm uninstall web --wait')
    expect(await second('helm list -q')).toBe('')
    expect(await simulated('kubectl get deploy,secret,cm -o name')).toBe(
      'configmap/kube-root-ca.crt\n',
    )
  },
)
