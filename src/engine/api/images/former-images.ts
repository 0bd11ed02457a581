/** Each pattern applies to the result of the ones before it. */
const moves: readonly (readonly [former: RegExp, current: string])[] = [
  [/^(mirror\.gcr\.io|public\.ecr\.aws\/docker)\/library\//, 'docker.io/library/'],
  [/^gcr\.io\/google_samples\//, 'gcr.io/google-samples/'],
  [
    /^(k8s\.gcr\.io|(gcr\.io|registry\.([\w-]+\.)?aliyuncs\.com)\/google[-_]containers|\w+\.gcr\.io\/k8s-artifacts-prod)\//,
    'registry.k8s.io/',
  ],
  [/^gcr\.io\/kubernetes-(?=e2e-test-images\/)/, 'registry.k8s.io/'],
  [/^(registry\.k8s\.io\/.*)-amd64$/, '$1'],
  [/^registry\.k8s\.io\/(coredns|metrics-server)$/, '$&/$1'],
  [/^registry\.k8s\.io\/(?=cluster-autoscaler$)/, '$&autoscaling/'],
  [/^quay\.io\/coreos\/(kube-state-metrics)$/, 'registry.k8s.io/$1/$1'],
  [
    /^(quay\.io\/kubernetes-ingress-controller|registry\.k8s\.io)\/nginx-ingress-/,
    'registry.k8s.io/ingress-nginx/',
  ],
  [
    /^(docker\.io\/jettech|registry\.k8s\.io)\/(?=kube-webhook-certgen$)/,
    'registry.k8s.io/ingress-nginx/',
  ],
  [/^docker\.io\/metallb\//, 'quay.io/metallb/'],
  [
    /^(quay\.io\/coreos\/|docker\.io\/(flannelcni\/|rancher\/mirrored-flannelcni-))(?=flannel)/,
    'ghcr.io/flannel-io/',
  ],
]

/** Returns today's name of a repository that has moved or is mirrored. Both include the registry. */
export const currentRepository = (repository: string): string =>
  moves.reduce((name, [former, current]) => name.replace(former, current), repository)
