const shortNames: ReadonlyMap<string, string> = new Map(
  Object.entries({
    ConfigMap: 'cm',
    CronJob: 'cj',
    DaemonSet: 'ds',
    Deployment: 'deploy',
    HorizontalPodAutoscaler: 'hpa',
    Ingress: 'ing',
    Namespace: 'ns',
    NetworkPolicy: 'netpol',
    PersistentVolumeClaim: 'pvc',
    Pod: 'po',
    PodDisruptionBudget: 'pdb',
    ResourceQuota: 'quota',
    Service: 'svc',
    ServiceAccount: 'sa',
    StatefulSet: 'sts',
  }),
)

/** Returns a kind, and then the short name that kubectl accepts for it. */
export const namesOfKind = (kind: string): readonly string[] =>
  [kind, shortNames.get(kind) ?? []].flat()
