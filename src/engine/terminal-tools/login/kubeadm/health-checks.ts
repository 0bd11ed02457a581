// Waits for the kubelet and the control plane: `KubeWaiter` in cmd/kubeadm/app/util/apiclient.
import { healthPorts } from '../../../client/healthz'
import { kubeletPort } from '../../../client/kubelet-api'
import { type Task, wait } from '../../../sim/task'
import { type Micros, millis, minutes } from '../../../sim/time'
import { formatGoDuration } from '../../../std/go-duration'
import { createClient, isListening, type KubeadmCall, retry } from './call'

const timeout = minutes(4)
/** A real kubelet misses the first poll. */
const kubeletStartup = millis(500)

const since = ({ env }: KubeadmCall, start: Micros): string =>
  formatGoDuration((env.clock.monotonic() - start) * 1_000)

export function* awaitKubelet(call: KubeadmCall): Task<void> {
  const { process, env } = call
  const start = env.clock.monotonic()
  yield* process.print(
    '[kubelet-check] Waiting for a healthy kubelet at http://127.0.0.1:10248/healthz. This can take up to 4m0s\n',
  )
  yield* wait(process.computer.sleep(kubeletStartup))
  const unhealthy = `failed while waiting for the kubelet to start: context deadline exceeded
To troubleshoot, run 'systemctl status kubelet' and 'journalctl -xeu kubelet'`
  yield* retry(call, timeout, () => (isListening(call, kubeletPort) ? undefined : unhealthy))
  yield* process.print(`[kubelet-check] The kubelet is healthy after ${since(call, start)}\n`)
}

export function* awaitControlPlane(call: KubeadmCall): Task<void> {
  const start = call.env.clock.monotonic()
  const log = (text: string) => call.process.print(`[control-plane-check] ${text}\n`)
  const { ip } = call.host.machine
  const client = createClient(call, { server: `${ip}:6443` })
  const check = (name: string, port: number, path: string) => {
    const address = `${port === 6443 ? ip : '127.0.0.1'}:${port}`
    function* probe(): Task<string | undefined> {
      if (!isListening(call, port)) return `dial tcp ${address}: connect: connection refused`
      const result = port === 6443 ? yield* client.request({ method: 'GET', path }) : undefined
      // An API server without anonymous access is up too.
      return result?.ok === false && result.error.code !== 401 ? result.error.message : undefined
    }
    return { name, url: `https://${address}${path}`, probe }
  }
  const pending = new Set([
    check('kube-apiserver', 6443, '/livez'),
    check('kube-controller-manager', healthPorts['controller-manager'], '/healthz'),
    check('kube-scheduler', healthPorts.scheduler, '/livez'),
  ])
  yield* log('Waiting for healthy control plane components. This can take up to 4m0s')
  for (const { name, url } of pending) yield* log(`Checking ${name} at ${url}`)
  yield* retry(call, timeout, function* () {
    const errors: string[] = []
    for (const component of pending) {
      const error = yield* component.probe()
      if (error) errors.push(`${component.name} check failed at ${component.url}: ${error}`)
      else {
        pending.delete(component)
        yield* log(`${component.name} is healthy after ${since(call, start)}`)
      }
    }
    if (errors.length === 0) return undefined
    return `failed while waiting for the control plane to start: ${errors.join(', ')}
To troubleshoot, run 'crictl ps -a' and 'crictl logs CONTAINERID'`
  })
}
