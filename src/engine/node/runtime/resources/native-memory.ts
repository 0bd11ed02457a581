// The memory of the programs that run as simulation processes, and so allocate none themselves.

/** Typical working sets in a small, idle cluster, in MiB, by the last part of the image's name. */
const mebibytesByName: ReadonlyMap<string, number> = new Map([
  ['kube-apiserver', 250],
  ['kube-controller-manager', 48],
  ['kube-scheduler', 20],
  ['etcd', 42],
  ['cluster-autoscaler', 40],
  ['ingress-nginx/controller', 64],
  ['metrics-server', 18],
])
/** The working set of a small Go program, such as kube-proxy or CoreDNS. */
const defaultMebibytes = 13

export function nativeMemoryBytes(repository: string): number {
  const found = [...mebibytesByName].find(([name]) => repository.endsWith(`/${name}`))
  return (found?.[1] ?? defaultMebibytes) * 2 ** 20
}
