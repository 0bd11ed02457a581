export const watches = {
  for: 'podsets.example.com',
  owns: ['pods'],
}

export async function reconcile({ namespace, name }, k8s) {
  const set = await k8s.get('podsets', name, { namespace })
  if (!set || set.metadata.deletionTimestamp) return
  const labels = { app: name, podset: name }
  const all = await k8s.list('pods', { namespace, labelSelector: labels })
  const pods = all.filter(isActive)

  // One step is enough, because each change of a pod queues its owner.
  // A stale cache can cause a step too many, which a later one undoes.
  if (pods.length < set.spec.replicas) {
    await k8s.create({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { generateName: name + '-', labels },
      spec: { containers: [{ name: 'app', image: set.spec.image }] },
    }, { owner: set })
  } else if (pods.length > set.spec.replicas) {
    await k8s.delete('pods', pods.at(-1).metadata.name, { namespace })
  }
}

const isActive = (pod) =>
  !pod.metadata.deletionTimestamp && pod.status.phase !== 'Failed'
