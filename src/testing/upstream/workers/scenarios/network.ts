// Services and DNS. The scenarios that stop kube-proxy or CoreDNS need the cluster for themselves.
import type { WorkerScripts } from '../script'
import {
  allReady,
  apply,
  ask,
  client,
  inClient,
  namedServer,
  pod,
  request,
  service,
  spec,
  victim,
} from './parts'

const here = pod('here', spec(namedServer), 'web')
const there = pod('there', victim(namedServer), 'web')
const servers = inClient('for i in $(seq 16); do wget -T 5 -qO- $WEB_SERVICE_HOST; done | sort -u')
const byAddress = ask(inClient(request('$WEB_SERVICE_HOST')))
const patch = (spec: object) =>
  `kubectl patch service web -p '${JSON.stringify({ spec })}'; sleep 5`
const nodePortOf = (node: string) =>
  ask(
    `curl -sm 4 $(kubectl get node ${node} -o jsonpath='{.status.addresses[0].address}'):30080; echo exit $?`,
  )
const system = 'kubectl -n kube-system'
const selectProxyNodes = (value: string) =>
  `${system} patch daemonset kube-proxy -p '{"spec":{"template":{"spec":{"nodeSelector":{"absent":${value}}}}}}'`

export const networkScripts: WorkerScripts = {
  'session-affinity': {
    steps: [
      apply(service('web'), here, there, client),
      allReady,
      ask(servers),
      patch({ sessionAffinity: 'ClientIP' }),
      ask(`${servers} | wc -l`),
      patch({ sessionAffinity: 'None' }),
      ask(servers),
    ],
  },
  'traffic-policies': {
    steps: [
      apply(
        service('web', { type: 'NodePort', ports: [{ port: 80, nodePort: 30080 }] }),
        here,
        there,
        client,
      ),
      allReady,
      patch({ internalTrafficPolicy: 'Local' }),
      ask(servers),
      'kubectl delete pod here; sleep 5',
      byAddress,
      nodePortOf('worker-1'),
      patch({ externalTrafficPolicy: 'Local' }),
      nodePortOf('worker-1'),
      nodePortOf('worker-2'),
      'kubectl delete pod there; sleep 5',
      byAddress,
    ],
  },
  'stopped-kube-proxy': {
    watchesNode: true,
    steps: [
      apply(service('web'), here, client),
      allReady,
      `${selectProxyNodes('"yes"')}; sleep 12`,
      apply(there),
      allReady,
      ask(servers),
      'kubectl delete pod here; sleep 55',
      byAddress,
      `${selectProxyNodes('null')}; sleep 25`,
      ask(servers),
    ],
  },
  'dead-coredns': {
    steps: [
      apply(service('web'), here, client),
      allReady,
      ask(inClient(request('web'))),
      `${system} scale deployment coredns --replicas 0; sleep 15`,
      ask(inClient('wget -qO- web')),
      ask(inClient('nslookup web.dead-coredns.svc.cluster.local')),
      byAddress,
      `${system} scale deployment coredns --replicas 2; sleep 2`,
      `${system} rollout status deployment coredns --timeout 200s; sleep 5`,
      ask(inClient(request('web'))),
    ],
  },
}
