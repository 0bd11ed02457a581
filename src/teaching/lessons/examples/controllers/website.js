const SPARE_PODS = 0

export const watches = {
  for: 'websites.example.com',
  owns: ['deployments', 'services'],
}

export async function reconcile({ namespace, name }, k8s) {
  const site = await k8s.get('websites', name, { namespace })
  if (!site || site.metadata.deletionTimestamp) return
  const labels = { app: name }

  const deployment = await k8s.apply({
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name },
    spec: {
      replicas: site.spec.replicas + SPARE_PODS,
      selector: { matchLabels: labels },
      template: {
        metadata: { labels },
        spec: { containers: [{ name: 'web', image: site.spec.image }] },
      },
    },
  }, { owner: site })

  await k8s.apply({
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name },
    spec: { selector: labels, ports: [{ port: 80 }] },
  }, { owner: site })

  const ready = deployment.status.readyReplicas ?? 0
  if (site.status?.ready === ready) return
  await k8s.updateStatus({ ...site, status: { ready } })
  console.log(name, 'ready pods:', ready)
}
