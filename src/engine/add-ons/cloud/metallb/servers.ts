// The HTTP servers that MetalLB's own manifests rely on.
import { guessHeader } from '../../../api/machinery/guess-header'
import { ignoredOptions } from '../../../api/machinery/not-simulated'
import type { PodProgramContext } from '../../../node/runtime/pod-program'
import { recordComponentGap } from '../../../sim/notices'
import type { ProcessEnv } from '../../../sim/process'
import { textOf } from '../../../std/bytes'
import { ignoredGap } from '../../../std/gap'
import { parseJson } from '../../../std/json'
import type { HttpRequest, HttpResponse } from '../../../userland/net/network'
import { parsePools } from './pool'
import type { MetallbObject } from './resources'

const healthPort = 17_472
const webhookPort = 9443
const simulatedField = /^(addresses|autoAssign|avoidBuggyIPs|ipAddressPools)$/

interface Review {
  readonly request?: { readonly uid?: string; readonly object?: MetallbObject }
}

/** Earlier versions are probed at `/metrics`, and later ones on a port of their own. */
export function serveProbes(env: ProcessEnv, { args, network }: PodProgramContext): void {
  const port = Number(/--port[= ](\d+)/.exec(args.join(' '))?.[1] ?? 7472)
  const http = ({ path, headers }: HttpRequest): HttpResponse => {
    if (path !== '/metrics' || headers['user-agent']?.startsWith('kube-probe/'))
      return { status: /^\/(metrics|healthz|readyz)$/.test(path) ? 200 : 404, body: '' }
    const notice = recordComponentGap(env, ignoredGap('operand', "MetalLB's /metrics"))
    return { status: 200, body: `# ${notice}\n` }
  }
  for (const each of [port, healthPort]) network.listen(each, 1, { name: 'metallb', http })
}

/** The webhook has no certificate. It rejects an invalid pool, and warns of what is ignored. */
export function serveWebhook(
  env: ProcessEnv,
  { network, container }: PodProgramContext,
  pools: () => Iterable<MetallbObject>,
): void {
  const http = ({ body }: HttpRequest): HttpResponse => {
    const parsed = parseJson(textOf(body))
    const { uid, object } = (parsed.ok && (parsed.value as Review | null)?.request) || {}
    const ignored = /^(IPAddressPool|L2Advertisement)$/.test(object?.kind ?? '')
      ? Object.keys(object?.spec ?? {}).filter((name) => !simulatedField.test(name))
      : [object?.kind ?? []].flat()
    const gap = ignoredOptions(ignored, undefined, 'field')
    const others = [...pools()].filter(({ metadata }) => metadata.name !== object?.metadata?.name)
    const config =
      object?.kind === 'IPAddressPool' && object.metadata && parsePools([...others, object])
    const response =
      typeof config === 'string'
        ? { uid, allowed: false, status: { code: 403, reason: 'Forbidden', message: config } }
        : { uid, allowed: true, warnings: gap && [recordComponentGap(env, gap)] }
    const review = { apiVersion: 'admission.k8s.io/v1', kind: 'AdmissionReview', response }
    const headers = { 'content-type': 'application/json', [guessHeader]: container.image }
    return { status: 200, headers, body: JSON.stringify(review) }
  }
  network.listen(webhookPort, 1, { name: 'controller', http })
}
