const pick = (names) => names.at(0)

export const watches = { for: 'pods' }

export async function reconcile({ namespace, name }, k8s) {
  const pod = await k8s.get('pods', name, { namespace })
  if (pod?.spec.schedulerName !== 'packer' || pod.spec.nodeName) return

  // Cordoned and unready nodes have taints. Free CPU and memory aren't checked.
  const names = (await k8s.list('nodes'))
    .filter((node) => !node.spec.taints?.length)
    .map((node) => node.metadata.name)
  if (names.length === 0) return { requeueAfter: '10s' }

  const nodeName = pick(names.sort())
  await k8s.bind(pod, nodeName)
  await k8s.event(pod, 'Scheduled', 'Packed onto ' + nodeName)
}
